/** Checks that pressing only Next completes every scenario and shows every sentence. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { Run } from '../../client/visualizer/practice/run.svelte.ts'
import { SCENARIOS } from '../../client/visualizer/practice/scenarios.ts'
import type { Scenario } from '../../client/visualizer/practice/scenario-steps.ts'
import { begin, settle, startInProcessWorker } from './practice-in-process.ts'

/** Limit on presses of Next, after which a user would give up. */
const PRESSES_MAX = 40

beforeAll(startInProcessWorker)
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

test.each(cases)('Next alone completes the scenario %s under the %s rules (reduced motion: %s)', async (id, rules, jumps) => {
  const run = await begin(scenarioOf(id), rules, jumps)
  const seen = [sentenceOf(run)]
  while (!run.chapter.isLast && seen.length <= PRESSES_MAX) seen.push(await press(run))
  expect(run.chapter.isLast, seen.join('\n')).toBe(true)
  // No sentence was skipped.
  const told = run.playhead.told.map(({ text }) => text)
  expect(told.filter((text) => !seen.includes(text))).toEqual([])
  run.close()
})

test('after a tool is used, Next shows its consequences one sentence at a time', async () => {
  const run = await begin(scenarioOf('one-edit'), 'ours')
  const leader = run.playhead.frame.nodes.find(({ role }) => role === 'leader')!.id
  run.do([{ do: 'leave', node: leader }])
  await settle(run)
  expect(sentenceOf(run)).toMatch(/leaves and notifies the others\.$/)
  expect(await press(run)).toMatch(/is asked to take over as leader\. It requests votes for term 2\.$/)
  run.close()
})

test('Next after going back replays earlier actions without performing them again', async () => {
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

test('pressing Next twice in quick succession adds only one item', async () => {
  const run = await begin(scenarioOf('one-edit'), 'paper')
  run.next()
  run.next()
  await settle(run)
  expect(run.playhead.frame.edits.map(({ text }) => text)).toEqual(['Rope'])
  run.close()
})

test('the sleep button is disabled while the phone falls asleep, and enabled again after going back', async () => {
  const run = await begin(scenarioOf('kept-list'), 'ours')
  await press(run)
  expect(run.playhead.frame.nodes.map(({ state }) => state)).toEqual(['up', 'up', 'up', 'up'])
  expect(run.offers.map(({ done }) => done)).toEqual([true])
  run.playhead.first()
  expect(run.offers.map(({ done }) => done)).toEqual([false])
  run.close()
})

test('the one-edit scenario has a separate step for forwarding the edit to the leader', async () => {
  const run = await begin(scenarioOf('one-edit'), 'paper')
  await press(run)
  expect(run.chapter.text).toMatch(/^\w+ is a follower, so it cannot add to the log itself\. It sends the edit to the leader, \w+\.$/)
  expect(run.playhead.frame.flights.map(({ type }) => type)).toContain('Propose')
  run.close()
})

test('the election scenario starts with empty logs', async () => {
  const run = await begin(scenarioOf('election'), 'paper')
  expect(run.playhead.frame.nodes.map(({ log, commitIndex }) => [log, commitIndex])).toEqual(
    Array.from({ length: 5 }, () => [{ first: 1, cells: [] }, 0]),
  )
  run.close()
})

test.each(SCENARIOS.map(({ id }) => id))('a link to a step of %s shows what Next leads to, and Back returns to the start', async (id) => {
  const scenario = scenarioOf(id)
  const shown = ({ chapter, playhead }: Run): unknown => [chapter.nth, chapter.text, playhead.frame, playhead.told]
  const walked = await begin(scenario, 'paper')
  const expected = new Map<number, unknown>()
  for (let presses = 0; !walked.chapter.isLast && presses < PRESSES_MAX; presses++) {
    await press(walked)
    if (!expected.has(walked.chapter.nth)) expected.set(walked.chapter.nth, shown(walked))
  }
  walked.close()
  for (const nth of [2, scenario.steps.length - 1]) {
    const linked = await begin(scenario, 'paper', false, nth)
    expect(linked.isReady).toBe(true)
    expect(shown(linked)).toEqual(expected.get(nth))
    for (let presses = 0; presses < PRESSES_MAX; presses++) linked.playhead.back()
    expect(linked.chapter.nth).toBe(0)
    linked.close()
  }
})
