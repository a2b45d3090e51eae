/** Every scenario reaches its end if the user presses its buttons. */
import { expect, test } from 'vitest'
import type { NodeId } from '../../../shared/raft/types.ts'
import { frameAt } from '../../../client/visualizer/playback/timeline.ts'
import { SCENARIOS } from '../../../client/visualizer/practice/scenarios.ts'
import type { Scenario } from '../../../client/visualizer/practice/scenario-steps.ts'
import { stagesOf } from '../../../client/visualizer/practice/scenario-progress.ts'
import type { ReachedStep } from '../../../client/visualizer/practice/scenario-progress.ts'
import type { UserAction } from '../../../shared/trace/types.ts'
import { findSeed } from '../../../client/visualizer/practice/find-seed.ts'
import type { ScenarioStart } from '../../../client/visualizer/practice/find-seed.ts'
import { recordPractice, withActions } from '../../../client/visualizer/practice/simulation.ts'

/** How many seeds are played per scenario. Split votes are rare, so finding them is slow. The default is the one seed that the page uses. */
const RUNS: Partial<Record<Scenario['id'], number>> = {
  election: 25,
  'one-edit': 25,
  'leader-gone': 25,
  'split-vote': 3,
  'cut-in-two': 25,
  'kept-list': 5,
}
const CHECK_MS = 500
const TIMEOUT_MS = 5_000

/** Plays a scenario, pressing each step's first button as soon as it appears. */
async function play(scenario: Scenario, { practice, at }: ScenarioStart): Promise<readonly ReachedStep[]> {
  let done = practice
  let pressed = 0
  let stages: readonly ReachedStep[] = []
  for (let until = at; until < at + TIMEOUT_MS; until += CHECK_MS) {
    stages = stagesOf(scenario, await recordPractice(done, until), at)
    const { since, offers, isLast } = stages.at(-1)!
    if (isLast) return stages
    if (stages.length === pressed) continue
    pressed = stages.length
    // Even an empty list of actions would cancel the rest of a script.
    if (offers[0] !== undefined) done = withActions(done, since, offers[0].actions)
    until = since
  }
  return stages
}

const cases = SCENARIOS.flatMap((scenario) => (['paper', 'ours'] as const).map((rules) => [scenario.id, rules, scenario] as const))

test.each(cases)('the scenario %s reaches its last step under the %s rules when its buttons are pressed', async (id, rules, scenario) => {
  const texts = new Set<string>()
  let from = 1
  for (let time = 0; time < (rules === 'paper' ? (RUNS[id] ?? 1) : Math.min(3, RUNS[id] ?? 1)); time++) {
    const beginning = await findSeed(scenario, rules, from)
    if (scenario.isOnlyOnPaper === true && rules === 'ours') return expect(beginning).toBeNull()
    from = beginning!.practice.seed + 1
    const stages = await play(scenario, beginning!)
    expect(stages.length, `seed ${from - 1}: ${stages.at(-1)!.text}`).toBe(scenario.steps.length)
    texts.add(stages.map(({ text }) => text).join('\n'))
  }
  expect([...texts].join('\n')).not.toMatch(/undefined|Nobody|Somebody/)
})

interface Begun {
  readonly scenario: Scenario
  readonly beginning: ScenarioStart
  /** All nodes, with the leader first if there is one. */
  readonly nodes: readonly NodeId[]
  readonly firstToTimeOut: NodeId
}

async function begin(id: Scenario['id']): Promise<Begun> {
  const scenario = SCENARIOS.find((one) => one.id === id)!
  const beginning = (await findSeed(scenario, 'paper'))!
  const { nodes } = frameAt(await recordPractice(beginning.practice, beginning.at), beginning.at)
  const inOrder = nodes.toSorted((a, b) => Number(b.role === 'leader') - Number(a.role === 'leader'))
  const [first] = nodes.toSorted((a, b) => (a.deadline ?? Infinity) - (b.deadline ?? Infinity))
  return { scenario, beginning, nodes: inOrder.map((node) => node.id), firstToTimeOut: first!.id }
}

/** The scenario's step and text after these user actions, each timed relative to its start. */
async function textAfter(
  { scenario, beginning }: Begun,
  ...done: readonly (readonly [after: number, action: UserAction])[]
): Promise<string> {
  const { practice, at } = beginning
  const changed = done.reduce((sum, [after, action]) => withActions(sum, at + after, [action]), practice)
  const { nth, text } = stagesOf(scenario, await recordPractice(changed, at + 1_000), at).at(-1)!
  return `${nth + 1}: ${text}`
}

test('the leader-gone scenario advances whether the leader is paused, leaves or is partitioned, and however it returns', async () => {
  const begun = await begin('leader-gone')
  const [node = '', ...others] = begun.nodes
  const cutOff: UserAction = { do: 'cut', some: [node], others }
  expect(await textAfter(begun, [0, { do: 'crash', node: others[0]! }])).toMatch(/^1: \w+ leads as long as/)
  for (const action of [{ do: 'pause', node }, { do: 'leave', node }, cutOff] as const)
    expect(await textAfter(begun, [0, action])).toMatch(/^4: \w+ leads term \d\. Bring \w+ back\.$/)
  expect(await textAfter(begun, [0, cutOff], [500, { do: 'mend' }])).toMatch(
    /^5: \w+ is now a follower and catches up\. A cluster of five keeps working while three/,
  )
  expect(await textAfter(begun, [0, { do: 'pause', node }], [60, { do: 'resume', node }])).toMatch(/^5: \w+ returned before/)
})

test('the leader-gone scenario mentions the farewell when the leader leaves gracefully', async () => {
  const { scenario, beginning, nodes } = await begin('leader-gone')
  const { practice, at } = beginning
  const left = await recordPractice(withActions(practice, at, [{ do: 'leave', node: nodes[0]! }]), at + 100)
  expect(stagesOf(scenario, left, at)[1]?.text).toMatch(
    /^\w+ named a successor before leaving\. That node does not have to wait for its timer\.$/,
  )
})

test('the split-vote and cut-in-two scenarios also end when the vote is not split or the cut is mended early', async () => {
  const split = await begin('split-vote')
  expect(await textAfter(split, [0, { do: 'crash', node: split.firstToTimeOut }])).toMatch(/^4: \w+ won term 1 at once/)
  const begun = await begin('cut-in-two')
  const [leader = '', ...others] = begun.nodes
  const cutOff: UserAction = { do: 'cut', some: [leader], others }
  expect(await textAfter(begun, [0, cutOff])).toMatch(/^3: Two leaders/)
  expect(await textAfter(begun, [0, cutOff], [50, { do: 'mend' }])).toMatch(/^7: .*\w+ still leads\.$/)
  expect(await textAfter(begun, [0, cutOff], [500, { do: 'mend' }])).toMatch(/^7: All nodes follow one leader again/)
})

test('the split-vote step that says both candidates request votes shows the requests of both', async () => {
  const scenario = SCENARIOS.find(({ id }) => id === 'split-vote')!
  const start = (await findSeed(scenario, 'paper'))!
  const { since, text } = (await play(scenario, start))[1]!
  const { flights } = frameAt(await recordPractice(start.practice, since + CHECK_MS), since)
  expect(text).toMatch(/^Both request votes/)
  expect(new Set(flights.filter(({ type }) => type === 'RequestVote').map(({ from }) => from)).size).toBe(2)
})

test('the texts of the cut-in-two scenario name the nodes and edits involved', async () => {
  const scenario = SCENARIOS.find(({ id }) => id === 'cut-in-two')!
  const stages = await play(scenario, (await findSeed(scenario, 'paper'))!)
  const times = stages.map(({ since }) => since)
  expect(times).toEqual(times.toSorted((a, b) => a - b))
  expect(stages.map(({ text, offers }) => [text, ...offers.map(({ label }) => `[${label}]`)].join(' '))).toMatchInlineSnapshot(`
    [
      "Split the network: the leader and one follower, and the other three. [Split]",
      "Chi, Dov and Eve receive no heartbeats from Ana. One of their timers will expire.",
      "Two leaders, in different terms. Add an item on each side. [Add “Rope” and “Kite”]",
      "“Rope” is committed: a majority of five has stored it. “Kite” is not: 2 of 5 is not a majority. Repair the network. [Repair]",
      "Ana saw a higher term and became a follower. Its log must match the new leader’s.",
      "“Kite” was not committed, so it was rolled back. The tab it was typed in has sent it again.",
      "Both are on every list, once, in the same order.",
    ]
  `)
})
