/** The texts of scenarios. `next-step.long.test.ts` plays each one to its end. */
import { expect, test } from 'vitest'
import type { NodeId } from '../../../shared/raft/types.ts'
import { frameAt } from '../../../client/visualizer/playback/timeline.ts'
import { SCENARIOS } from '../../../client/visualizer/practice/scenarios.ts'
import type { Scenario } from '../../../client/visualizer/practice/scenario-steps.ts'
import { stagesOf } from '../../../client/visualizer/practice/scenario-progress.ts'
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
}

const begin = once(async (id: Scenario['id']): Promise<Begun> => {
  const scenario = SCENARIOS.find((one) => one.id === id)!
  const beginning = (await findSeed(scenario, 'paper'))!
  const { nodes } = frameAt(await recordPractice(beginning.practice, beginning.at), beginning.at)
  const inOrder = nodes.toSorted((a, b) => Number(b.role === 'leader') - Number(a.role === 'leader'))
  return { scenario, beginning, nodes: inOrder.map((node) => node.id) }
})

test('the leader-gone scenario mentions the farewell when the leader leaves gracefully', async () => {
  const { scenario, beginning, nodes } = await begin('leader-gone')
  const { practice, at } = beginning
  const left = await recordPractice(withActions(practice, at, [{ do: 'leave', node: nodes[0]! }]), at + 100)
  expect(stagesOf(scenario, left, at)[1]?.text).toMatch(
    /^\w+ named a successor before leaving\. That node does not have to wait for its timer\.$/,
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
      "The old entry for “Kite” was never committed, so it was rolled back. Its tab sends the edit again, as a new entry.",
      "Both are on every list, once, in the same order.",
    ]
  `)
})
