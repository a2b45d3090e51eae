/**
 * The texts of scenarios, also when the user does something else than they ask. `next-step.long.test.ts` plays each one
 * to its end.
 */
import { expect, test } from 'vitest'
import type { NodeId } from '../../../shared/raft/types.ts'
import { frameAt } from '../../../client/visualizer/playback/timeline.ts'
import { SCENARIOS } from '../../../client/visualizer/practice/scenarios.ts'
import type { Scenario } from '../../../client/visualizer/practice/scenario-steps.ts'
import { stagesOf } from '../../../client/visualizer/practice/scenario-progress.ts'
import type { UserAction } from '../../../shared/trace/types.ts'
import { findSeed } from '../../../client/visualizer/practice/find-seed.ts'
import type { ScenarioStart } from '../../../client/visualizer/practice/find-seed.ts'
import { recordPractice, withActions } from '../../../client/visualizer/practice/simulation.ts'
import { once } from '../once.ts'
import { CHECK_MS, play } from './play.ts'

test('no seed is found under our rules for a scenario that can only happen under those of the paper', async () => {
  const scenarios = SCENARIOS.filter(({ isOnlyOnPaper }) => isOnlyOnPaper === true)
  expect(scenarios).not.toEqual([])
  for (const scenario of scenarios) expect(await findSeed(scenario, 'ours')).toBeNull()
})

interface Begun {
  readonly scenario: Scenario
  readonly beginning: ScenarioStart
  /** All nodes, with the leader first if there is one. */
  readonly nodes: readonly NodeId[]
  readonly firstToTimeOut: NodeId
}

const begin = once(async (id: Scenario['id']): Promise<Begun> => {
  const scenario = SCENARIOS.find((one) => one.id === id)!
  const beginning = (await findSeed(scenario, 'paper'))!
  const { nodes } = frameAt(await recordPractice(beginning.practice, beginning.at), beginning.at)
  const inOrder = nodes.toSorted((a, b) => Number(b.role === 'leader') - Number(a.role === 'leader'))
  const [first] = nodes.toSorted((a, b) => (a.deadline ?? Infinity) - (b.deadline ?? Infinity))
  return { scenario, beginning, nodes: inOrder.map((node) => node.id), firstToTimeOut: first!.id }
})

/** The scenario's step and text after these user actions, each timed relative to its start. */
async function textAfter(
  { scenario, beginning }: Begun,
  ...done: readonly (readonly [after: number, ...actions: UserAction[]])[]
): Promise<string> {
  const { practice, at } = beginning
  const changed = done.reduce((sum, [after, ...actions]) => withActions(sum, at + after, actions), practice)
  const { nth, text } = stagesOf(scenario, await recordPractice(changed, at + 1_000), at).at(-1)!
  return `${nth + 1}: ${text}`
}

test('the leader-gone scenario advances whether the leader is paused, leaves or is partitioned, and however it returns', async () => {
  const begun = await begin('leader-gone')
  const [node = '', ...others] = begun.nodes
  const cutOff: UserAction = { do: 'cut', some: [node], others }
  expect(await textAfter(begun, [0, { do: 'crash', node: others[0]! }])).toMatch(/^1: \w+ leads as long as/)
  for (const action of [{ do: 'pause', node }, { do: 'leave', node }, cutOff] as const) {
    expect(await textAfter(begun, [0, action])).toMatch(/^4: \w+ leads term \d\. Bring \w+ back\.$/)
  }
  expect(await textAfter(begun, [0, cutOff], [500, { do: 'mend' }])).toMatch(
    /^5: \w+ is now a follower and catches up\. A cluster of five keeps working while three/,
  )
  expect(await textAfter(begun, [0, { do: 'pause', node }], [60, { do: 'resume', node }])).toMatch(
    /^5: \w+ returned before/,
  )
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

test('the one-edit scenario ends with a text about the running nodes if a node is crashed or paused', async () => {
  const begun = await begin('one-edit')
  const [, writer = '', node = ''] = begun.nodes
  const add: UserAction = { do: 'add', node: writer, text: 'Rope' }
  expect(await textAfter(begun, [0, add])).toMatch(/^5: Every node knows/)
  for (const stop of ['crash', 'pause'] as const) {
    expect(await textAfter(begun, [0, { do: stop, node }], [50, add])).toMatch(/^5: Every running node knows/)
  }
})

test('the one-edit scenario does not end when all nodes crash before the followers learn of the commit', async () => {
  const begun = await begin('one-edit')
  const stages = await play(begun.scenario, begun.beginning)
  const committedAfter = stages[3]!.since - begun.beginning.at
  const crashes = begun.nodes.map((node): UserAction => ({ do: 'crash', node }))
  expect(await textAfter(begun, [0, stages[0]!.offers[0]!.actions[0]!], [committedAfter, ...crashes])).toMatch(/^4: /)
})

test.each(['crashed', 'cut off'])(
  'the cut-in-two scenario ends with a text about the running, connected nodes if a node is %s',
  async (fault) => {
    const begun = await begin('cut-in-two')
    const [leader = '', node = '', ...others] = begun.nodes
    const split: UserAction = { do: 'cut', some: [leader, node], others }
    const absent = others.at(-1)!
    const rest = begun.nodes.filter((id) => id !== absent)
    const away: UserAction =
      fault === 'crashed' ? { do: 'crash', node: absent } : { do: 'cut', some: [absent], others: rest }
    const rope: UserAction = { do: 'add', node: others[0]!, text: 'Rope' }
    const kite: UserAction = { do: 'add', node: leader, text: 'Kite' }
    expect(await textAfter(begun, [0, split], [400, rope, kite], [550, { do: 'mend' }, away])).toBe(
      '7: Both are on the list of every node that is running and connected, once, in the same order.',
    )
  },
)

test('the cut-in-two scenario without edits does not say that all logs match if a node is crashed', async () => {
  const begun = await begin('cut-in-two')
  const [leader = '', node = '', ...others] = begun.nodes
  const split: UserAction = { do: 'cut', some: [leader, node], others }
  expect(await textAfter(begun, [0, split], [400, { do: 'crash', node }], [500, { do: 'mend' }])).toBe(
    '7: The nodes that are running and connected follow one leader again, and their logs match.',
  )
})

test('the split-vote step that says both candidates request votes shows the requests of both', async () => {
  const { scenario, beginning: start } = await begin('split-vote')
  const { since, text } = (await play(scenario, start))[1]!
  const { flights } = frameAt(await recordPractice(start.practice, since + CHECK_MS), since)
  expect(text).toMatch(/^Both request votes/)
  expect(new Set(flights.filter(({ type }) => type === 'RequestVote').map(({ from }) => from)).size).toBe(2)
})

test('the texts of the cut-in-two scenario name the nodes and edits involved', async () => {
  const { scenario, beginning } = await begin('cut-in-two')
  const stages = await play(scenario, beginning)
  const times = stages.map(({ since }) => since)
  expect(times).toEqual(times.toSorted((a, b) => a - b))
  expect(stages.map(({ text, offers }) => [text, ...offers.map(({ label }) => `[${label}]`)].join(' ')))
    .toMatchInlineSnapshot(`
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
