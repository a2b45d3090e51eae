/** Whoever only ever presses Next comes to the end of every scenario, and reads every sentence on the way. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { Run } from '../../client/visualizer/practice/run.svelte.ts'
import { SCENARIOS } from '../../client/visualizer/practice/scenarios.ts'
import type { Scenario } from '../../client/visualizer/practice/scenario-steps.ts'
import { begin, settle, startWorkerHere } from './practice-in-process.ts'

/** A person who sees nothing new for longer gives up. */
const PRESSES_MAX = 40

beforeAll(startWorkerHere)
afterAll(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

const scenarioOf = (id: Scenario['id']): Scenario => SCENARIOS.find((one) => one.id === id)!
const sentenceOf = ({ playhead }: Run): string => playhead.told[playhead.sentence]!.text

async function press(run: Run): Promise<string> {
  run.next()
  await settle(run)
  return sentenceOf(run)
}

const cases = SCENARIOS.flatMap(({ id, isOnlyOnPaper }) => [
  [id, 'paper', false] as const,
  ...(isOnlyOnPaper === true ? [] : [[id, 'ours', true] as const]),
])

test.each(cases)('%s, by the rules of %s, comes to its end by Next alone (without motion: %s)', async (id, rules, leaps) => {
  const run = await begin(scenarioOf(id), rules, leaps)
  const seen = [sentenceOf(run)]
  while (!run.chapter.isLast && seen.length <= PRESSES_MAX) seen.push(await press(run))
  expect(run.chapter.isLast, seen.join('\n')).toBe(true)
  // No sentence was passed over.
  const told = run.playhead.told.map(({ text }) => text)
  expect(told.filter((text) => !seen.includes(text))).toEqual([])
  run.close()
})

test('after a tool was used, Next tells one thing after the other', async () => {
  const run = await begin(scenarioOf('one-edit'), 'ours')
  const leader = run.playhead.picture.nodes.find(({ role }) => role === 'leader')!.id
  run.do([{ do: 'leave', node: leader }])
  await settle(run)
  expect(sentenceOf(run)).toMatch(/leaves, and says farewell\.$/)
  expect(await press(run)).toMatch(/is told to lead next\. It asks for votes, term 2\.$/)
  run.close()
})

test('whoever went back goes on through what was done, and does nothing again', async () => {
  const run = await begin(scenarioOf('leader-gone'), 'paper')
  while (run.chapter.nth < 3) await press(run)
  const before = run.playhead.told.map(({ text }) => text)
  run.playhead.first()
  expect(run.due).toEqual([])
  await press(run)
  await press(run)
  run.playhead.last()
  expect(run.playhead.told.map(({ text }) => text)).toEqual(before)
  run.close()
})

test('a button that is pressed twice adds one item', async () => {
  const run = await begin(scenarioOf('one-edit'), 'paper')
  run.next()
  run.next()
  await settle(run)
  expect(run.playhead.picture.edits.map(({ text }) => text)).toEqual(['Rope'])
  run.close()
})

test('a phone that was put away is not offered again while it falls asleep, but is after going back', async () => {
  const run = await begin(scenarioOf('kept-list'), 'ours')
  await press(run)
  expect(run.playhead.picture.nodes.map(({ state }) => state)).toEqual(['up', 'up', 'up', 'up'])
  expect(run.offers.map(({ done }) => done)).toEqual([true])
  run.playhead.first()
  expect(run.offers.map(({ done }) => done)).toEqual([false])
  run.close()
})

test('one edit: its way to the leader is a step of its own', async () => {
  const run = await begin(scenarioOf('one-edit'), 'paper')
  await press(run)
  expect(run.chapter.text).toMatch(
    /^\w+ is a follower, so it writes nothing into its log by itself\. It sends the edit to the leader, \w+\.$/,
  )
  expect(run.playhead.picture.flights.map(({ type }) => type)).toContain('Propose')
  run.close()
})

test('the election begins with empty logs', async () => {
  const run = await begin(scenarioOf('election'), 'paper')
  expect(run.playhead.picture.nodes.map(({ log, commitIndex }) => [log, commitIndex])).toEqual(
    Array.from({ length: 5 }, () => [{ first: 1, cells: [] }, 0]),
  )
  run.close()
})
