/** Checks that pressing only Next completes every scenario and shows every sentence. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { Run } from '../../client/visualizer/practice/run.svelte.ts'
import { SCENARIOS } from '../../client/visualizer/practice/scenarios.ts'
import type { Scenario } from '../../client/visualizer/practice/scenario-steps.ts'
import { once } from './once.ts'
import { begin, settle, startInProcessWorker } from './practice-in-process.ts'

/** Limit on presses of Next, after which a user would give up. */
const PRESSES_MAX = 40

beforeAll(startInProcessWorker)
afterAll(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

const scenarioOf = (id: Scenario['id']): Scenario => SCENARIOS.find((one) => one.id === id)!
const sentenceOf = ({ playhead }: Run): string => playhead.sentences[playhead.sentence]!.text

async function press(run: Run): Promise<string> {
  run.next()
  await settle(run)
  return sentenceOf(run)
}

const shown = ({ chapter, playhead }: Run): unknown => [chapter.nth, chapter.text, playhead.frame, playhead.sentences]

/** What the page shows at the start, or after a press of Next. */
interface Stop {
  readonly chapter: Run['chapter']
  readonly sentence: string
  readonly hasQuestion: boolean
  readonly shown: unknown
}

/** Presses Next until the scenario ends: with animation under the paper's rules, and with reduced motion under ours. */
const walk = once(async (id: Scenario['id'], rules: 'paper' | 'ours') => {
  const run = await begin(scenarioOf(id), rules, rules === 'ours')
  const stop = (): Stop => ({
    chapter: run.chapter,
    sentence: sentenceOf(run),
    hasQuestion: run.question !== null,
    shown: shown(run),
  })
  const stops = [stop()]
  while (!run.chapter.isLast && stops.length <= PRESSES_MAX) {
    await press(run)
    stops.push(stop())
  }
  const sentences = run.playhead.sentences.map(({ text }) => text)
  run.close()
  return { stops, sentences }
})

const ids = SCENARIOS.map(({ id }) => id)
const cases = SCENARIOS.flatMap(({ id, isOnlyOnPaper }) => [
  [id, 'paper', false] as const,
  ...(isOnlyOnPaper === true ? [] : [[id, 'ours', true] as const]),
])

test.each(cases)('Next alone completes the scenario %s under the %s rules (reduced motion: %s)', async (id, rules) => {
  const { stops, sentences } = await walk(id, rules)
  const seen = stops.map(({ sentence }) => sentence)
  expect(stops.at(-1)!.chapter, seen.join('\n')).toMatchObject({ isLast: true, nth: scenarioOf(id).steps.length - 1 })
  // No sentence was skipped.
  expect(sentences.filter((text) => !seen.includes(text))).toEqual([])
  expect(stops.map(({ chapter }) => chapter.text).join('\n')).not.toMatch(/undefined|Nobody|Somebody/)
})

test.each(ids)('one press of Next goes past the question of %s', async (id) => {
  const { stops } = await walk(id, 'paper')
  const nth = scenarioOf(id).steps.findIndex(({ question }) => question !== undefined)
  const asked = stops.findIndex(({ chapter }) => chapter.nth === nth)
  expect(stops.slice(asked, asked + 2).map(({ hasQuestion }) => hasQuestion)).toEqual([true, false])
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
  const before = run.playhead.sentences.map(({ text }) => text)
  run.playhead.first()
  expect(run.due).toEqual([])
  await press(run)
  await press(run)
  run.playhead.last()
  expect(run.playhead.sentences.map(({ text }) => text)).toEqual(before)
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
  expect(run.chapter.text).toMatch(
    /^\w+ is a follower, so it cannot add to the log itself\. It sends the edit to the leader, \w+\.$/,
  )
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

test.each(ids)('a link to a step of %s shows what Next leads to, and Back returns to the start', async (id) => {
  const scenario = scenarioOf(id)
  const { stops } = await walk(id, 'paper')
  for (const nth of [2, scenario.steps.length - 1]) {
    const linked = await begin(scenario, 'paper', false, nth)
    expect(linked.isReady).toBe(true)
    expect(shown(linked)).toEqual(stops.find(({ chapter }) => chapter.nth === nth)?.shown)
    for (let presses = 0; presses < PRESSES_MAX; presses++) linked.playhead.back()
    expect(linked.chapter.nth).toBe(0)
    linked.close()
  }
})
