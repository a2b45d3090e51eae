/** Checks the scenarios' questions against what the nodes did, and the verdict on the user's prediction. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { hasEdit, knowsCommitted, leaderIn, nodeIn } from '../../client/visualizer/playback/queries.ts'
import type { RecordingTimeline } from '../../client/visualizer/playback/timeline.ts'
import type { Run } from '../../client/visualizer/practice/run.svelte.ts'
import type { Scenario } from '../../client/visualizer/practice/scenario-steps.ts'
import { SCENARIOS } from '../../client/visualizer/practice/scenarios.ts'
import type { ClusterFrame, StepEvent } from '../../shared/trace/types.ts'
import { begin, settle, startInProcessWorker } from './practice-in-process.ts'

beforeAll(startInProcessWorker)
afterAll(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

/** What happened between a question and its verdict. */
interface Outcome {
  readonly timeline: RecordingTimeline
  readonly asked: ClusterFrame
  readonly shown: ClusterFrame
  readonly turns: readonly StepEvent[]
}

/**
 * For each answer, whether it came true. The scenarios that have a test file of their own check their answers there.
 */
const CAME_TRUE: { readonly [id in Scenario['id']]?: (outcome: Outcome) => Record<string, boolean> } = {
  election: ({ asked, turns }) => {
    const candidate = asked.nodes.find(({ role }) => role === 'candidate')!.id
    const others = turns.filter(({ node }) => node !== candidate)
    const replies = others
      .flatMap(({ said }) => said)
      .filter(({ type, to }) => type === 'RequestVoteReply' && to === candidate)
    return {
      Refuse: replies.some(({ yes }) => yes === false),
      'Vote for it': replies.some(({ yes }) => yes === true),
      'Campaign too': others.some(({ now }) => now.role === 'candidate'),
    }
  },
  'one-edit': ({ timeline, asked, turns }) => {
    const [leader, edit] = [leaderIn(asked)!.id, asked.edits[0]!]
    const committed = turns.find(({ at }) => knowsCommitted(nodeIn(timeline.frameAt(at), leader)!, edit))!.at
    const before = turns.filter(({ at }) => at <= committed)
    const heard = before.flatMap((turn) => (turn.node === leader ? turn.heard : []))
    const confirmations = before
      .flatMap(({ at, node, said }) => (hasEdit(nodeIn(timeline.frameAt(at), node)!, edit) ? said : []))
      .filter(({ from, key, yes }) => yes === true && heard.some((reply) => reply.from === from && reply.key === key))
    const count = new Set(confirmations.map(({ from }) => from)).size
    return { One: count === 1, Two: count === 2, 'All four': count === 4 }
  },
  'leader-gone': ({ asked, shown, turns }) => {
    const old = asked.nodes.find(({ state }) => state === 'gone')!.id
    const roles = turns.filter(({ node }) => node === old).map(({ now }) => now.role)
    return {
      'Lead again': roles.includes('leader'),
      Campaign: roles.includes('candidate'),
      Follow: nodeIn(shown, old)!.leader === leaderIn(asked)!.id,
    }
  },
  'split-vote': ({ timeline, asked, shown, turns }) => ({
    'A new term': asked.nodes.every(({ term }) => term < leaderIn(shown)!.term),
    'A changed vote': turns.some(({ at, node }) => {
      const [before, after] = [nodeIn(asked, node)!, nodeIn(timeline.frameAt(at), node)!]
      return after.term === before.term && after.votedFor !== before.votedFor
    }),
  }),
  'cut-in-two': ({ shown }) => {
    const count = shown.nodes.filter(({ role }) => role === 'leader').length
    return { None: count === 0, One: count === 1, Two: count === 2 }
  },
  'kept-list': ({ shown }) => {
    const [isAgreed, asleep] = [shown.edits[0]!.agreed, shown.nodes.filter(({ state }) => state === 'paused').length]
    return { 'Right away': isAgreed && asleep === 2, 'Once another phone wakes': isAgreed && asleep < 2 }
  },
}

const scenarioOf = (id: Scenario['id']): Scenario => SCENARIOS.find((one) => one.id === id)!

function beginAtQuestion(scenario: Scenario, rules: 'paper' | 'ours', jumps = false): Promise<Run> {
  const nth = scenario.steps.findIndex(({ question }) => question !== undefined)
  return begin(scenario, rules, jumps, nth)
}

async function press(run: Run): Promise<void> {
  run.next()
  await settle(run)
}

async function predict(run: Run, answer: number): Promise<void> {
  run.predict(answer)
  await settle(run)
}

const cases = SCENARIOS.flatMap(({ id, isOnlyOnPaper }) => [
  [id, 'paper', false] as const,
  ...(isOnlyOnPaper === true ? [] : [[id, 'ours', true] as const]),
])

test.each(cases)(
  'answering the question of %s under the %s rules shows its outcome (reduced motion: %s)',
  async (id, rules, jumps) => {
    const run = await beginAtQuestion(scenarioOf(id), rules, jumps)
    const [{ question, nth }, asked] = [run.chapter, run.playhead.frame]
    const { answers, right } = question!
    expect([2, 3]).toContain(new Set(answers).size)
    expect(run.verdict).toBeNull()
    await predict(run, right)
    expect([run.chapter.nth, run.verdict]).toEqual([nth + 1, { isRight: true, answer: answers[right] }])
    const [{ timeline }, shown] = [run.source, run.playhead.frame]
    const turns = timeline.events.flatMap((event) =>
      event.is === 'turn' && event.at > asked.at && event.at <= shown.at ? [event] : [],
    )
    const cameTrue = CAME_TRUE[id]?.({ timeline, asked, shown, turns })
    if (cameTrue !== undefined) {
      expect(cameTrue).toEqual(Object.fromEntries(answers.map((answer, k) => [answer, k === right])))
    }
    run.close()
  },
)

test('a wrong prediction is told the right answer, and a skipped question has no verdict', async () => {
  const run = await beginAtQuestion(scenarioOf('election'), 'paper')
  const { nth } = run.chapter
  while (run.chapter.nth === nth) await press(run)
  expect(run.verdict).toBeNull()
  while (run.question === null) run.playhead.back()
  await predict(run, 0)
  expect(run.verdict).toEqual({ isRight: false, answer: 'Vote for it' })
  run.close()
})

test('Play stops at a question', async () => {
  const run = await begin(scenarioOf('one-edit'), 'paper', false, 1)
  run.playhead.play()
  await settle(run)
  expect(run.question?.text).toMatch(/^How many followers/)
  run.close()
})

test('a prediction gets no verdict after a fault that the scenario did not ask for', async () => {
  const run = await beginAtQuestion(scenarioOf('election'), 'paper')
  await predict(run, 1)
  run.playhead.back()
  run.do([{ do: 'crash', node: run.playhead.frame.nodes.find(({ role }) => role === 'follower')!.id }])
  await settle(run)
  while (run.question === null) run.playhead.back()
  await predict(run, 1)
  expect([run.chapter.kind, run.verdict]).toEqual(['changed', null])
  run.close()
})
