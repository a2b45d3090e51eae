/** Checks the sentences and the question of the figure-8 scenario against what the nodes did. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { FIGURE_8 } from '../../../client/visualizer/practice/figure-8.ts'
import { findSeed } from '../../../client/visualizer/practice/find-seed.ts'
import type { Run } from '../../../client/visualizer/practice/run.svelte.ts'
import type { ReachedStep } from '../../../client/visualizer/practice/scenario-progress.ts'
import { recordPractice } from '../../../client/visualizer/practice/simulation.ts'
import { frameAt } from '../../../client/visualizer/playback/timeline.ts'
import type { ClusterFrame, DrawnNode, MessageSummary } from '../../../shared/trace/types.ts'
import { begin, settle, startInProcessWorker } from '../practice-in-process.ts'

const PRESSES_MAX = 40

beforeAll(startInProcessWorker)
afterAll(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

/** A step, and the frame on screen when it first appears. */
type Shown = ReachedStep & { readonly frame: ClusterFrame }

/** Presses a control until the step with this index, or a later one, is shown. */
async function walk(run: Run, press: () => void, to = FIGURE_8.steps.length - 1): Promise<readonly Shown[]> {
  const shown = [{ ...run.chapter, frame: run.playhead.frame }]
  for (let presses = 0; presses < PRESSES_MAX && run.chapter.nth < to; presses++) {
    press()
    await settle(run)
    if (run.chapter.nth !== shown.at(-1)!.nth) shown.push({ ...run.chapter, frame: run.playhead.frame })
  }
  return shown
}

const node = ({ nodes }: ClusterFrame, id: string): DrawnNode => nodes.find((one) => one.id === id)!

/** Each log as the terms of its entries, each followed by its item if it has one. */
function logs({ nodes }: ClusterFrame): Record<string, string> {
  return Object.fromEntries(
    nodes.map(({ id, log }) => [id, log.cells.map(({ term, text }) => `${term}${text}`).join(' ')]),
  )
}

function cuts({ faults }: ClusterFrame): readonly string[] {
  return faults.map((fault) =>
    fault.do === 'cut' ? `${fault.some.toSorted().join()} | ${fault.others.toSorted().join()}` : fault.do,
  )
}

test('Next alone shows an entry on a majority being overwritten, and every sentence of the figure-8 scenario is true', async () => {
  const run = await begin(FIGURE_8, 'paper')
  const shown = await walk(run, () => run.next())
  expect(shown.map(({ nth }) => nth)).toEqual([0, 1, 2, 3, 4, 5, 6])
  const [minority, rival, again, majority, votes, overwritten, safe] = shown as [
    Shown,
    Shown,
    Shown,
    Shown,
    Shown,
    Shown,
    Shown,
  ]
  const { timeline } = run.source
  const turns = timeline.events.filter((event) => event.is === 'turn')
  const sent = turns.flatMap(({ said }) => said)
  const received = (from: number, to: number): readonly MessageSummary[] =>
    turns.flatMap(({ at, heard }) => (at > from && at <= to ? heard : []))
  const indexesSent = (to: string, term: number): readonly (readonly [number, number])[] =>
    received(0, Infinity).flatMap((one) =>
      one.to === to && one.term === term
        ? (one.fields?.entries ?? []).map((entry) => [entry.index, entry.term] as const)
        : [],
    )

  expect(minority.text).toMatch(
    /^Chi leads term 1, and the network is split: “Rope”, at index 2, has reached only Ana\. .* at most one entry/,
  )
  expect(node(minority.frame, 'chi')).toMatchObject({ role: 'leader', term: 1 })
  expect(cuts(minority.frame)).toEqual(['ana,chi | ben,dov,eve'])
  expect(logs(minority.frame)).toEqual({ ana: '1 1Rope', ben: '1', chi: '1 1Rope', dov: '1', eve: '1' })
  expect(Math.max(...sent.map(({ entries }) => entries))).toBe(1)

  expect(rival.text).toMatch(
    /^Eve wins term 2 .* a different entry at index 2\. It is cut off before anyone receives that entry/,
  )
  expect(node(rival.frame, 'eve')).toMatchObject({ role: 'leader', term: 2 })
  expect(logs(rival.frame)).toEqual({ ...logs(minority.frame), eve: '1 2' })
  expect(cuts(again.frame)).toEqual(['eve | ana,ben,chi,dov'])

  expect(again.text).toMatch(
    /^Chi leads again, in term 3, and writes an empty entry at index 3\. It must first copy “Rope” to Ben and Dov/,
  )
  expect(node(again.frame, 'chi')).toMatchObject({ role: 'leader', term: 3 })
  expect(node(again.frame, 'chi').log.cells[2]).toMatchObject({ term: 3, kind: 'noop' })
  expect(logs(again.frame)).toMatchObject({ ben: '1', dov: '1', eve: '1 2' })
  for (const voter of ['ben', 'dov']) expect(indexesSent(voter, 3)).toContainEqual([2, 1])

  expect(majority.text).toMatch(
    /^“Rope” is on a majority \(see matchIndex\), yet commitIndex stays 1: .* term 3 reaches Ben and Dov/,
  )
  expect(majority.inspect).toEqual({ node: 'chi' })
  expect(logs(majority.frame)).toEqual({
    ana: '1 1Rope 3',
    ben: '1 1Rope',
    chi: '1 1Rope 3',
    dov: '1 1Rope',
    eve: '1 2',
  })
  const matches = node(majority.frame, 'chi').progress!.map(({ matchIndex }) => matchIndex)
  expect(matches.filter((index) => index >= 2).length + 1).toBeGreaterThanOrEqual(3)
  expect(cuts(votes.frame)).toEqual(cuts(minority.frame))
  expect(logs(votes.frame)).toEqual(logs(majority.frame))

  expect(votes.text).toMatch(
    /^Eve asks with lastLogTerm 2, and the logs of Ben and Dov end in term 1\. .* both vote for Eve\.$/,
  )
  expect(votes.inspect).toMatchObject({
    message: { type: 'RequestVote', from: 'eve', to: 'ben', fields: { lastLogTerm: 2 } },
  })
  expect(votes.frame.flights).toContainEqual(expect.objectContaining({ type: 'RequestVote', from: 'eve', to: 'ben' }))
  const replies = received(votes.since, overwritten.since).filter(({ type }) => type === 'RequestVoteReply')
  expect(replies.map(({ from, to, yes }) => `${from} ${to} ${yes}`).toSorted()).toEqual([
    'ben eve true',
    'dov eve true',
  ])
  expect(majority.question!.text).toBe('Eve lacks “Rope”. Will Ben and Dov, who have it, vote for Eve?')
  expect(majority.question!.answers[majority.question!.right]).toMatch(/^Yes/)
  expect(votes.outcomeOf).toEqual(majority.question)

  expect(overwritten.text).toMatch(
    /^Eve leads and overwrites “Rope”.* never committed, so Chi’s tab still waits, and will send the edit again/,
  )
  expect(node(overwritten.frame, 'eve').role).toBe('leader')
  expect(logs(overwritten.frame)).toMatchObject({ ben: '1 2', dov: '1 2' })
  expect(overwritten.frame.edits).toMatchObject([{ text: 'Rope', askedOf: 'chi', agreed: false }])

  expect(safe.text).toMatch(/^Eve commits index 2 only now, with an entry of its own term on a majority\./)
  expect(turns.filter(({ at, now }) => at < safe.since && (now.commitIndex ?? 0) > 1)).toEqual([])
  expect(node(safe.frame, 'eve')).toMatchObject({ term: 4, commitIndex: 3 })
  expect(logs(safe.frame)).toMatchObject({ ben: '1 2 4', dov: '1 2 4', eve: '1 2 4' })

  for (let presses = 0; presses < PRESSES_MAX && !run.playhead.frame.edits[0]!.agreed; presses++) {
    run.next()
    await settle(run)
  }
  expect(new Set(Object.values(logs(run.playhead.frame)))).toEqual(new Set(['1 2 4 4Rope']))
  run.close()
})

test('had the entry of term 3 reached a majority, the rival would be refused and the item would stay at index 2', async () => {
  const { practice } = (await findSeed(FIGURE_8, 'paper'))!
  const splitAt = practice.actions.findLast(({ action }) => action.do === 'cut')!.at
  // The same run, but the second split comes a round trip later and stays.
  const actions = practice.actions
    .filter(({ at }) => at <= splitAt)
    .map((one) => (one.at === splitAt ? { ...one, at: splitAt + 40 } : one))
  const recording = await recordPractice({ ...practice, actions }, splitAt + 1_500)
  const replies = recording.events
    .flatMap((event) => (event.is === 'turn' && event.at > splitAt ? event.said : []))
    .filter(({ type, to }) => type === 'RequestVoteReply' && to === 'eve')
  expect(new Set(replies.map(({ from, yes }) => `${from} ${yes}`))).toEqual(new Set(['ben false', 'dov false']))
  for (const log of Object.values(logs(frameAt(recording, splitAt + 1_500)))) expect(log).toMatch(/^1 1Rope 3/)
})

test('the figure-8 scenario works with its first seed, so that it opens without a search', async () => {
  expect((await findSeed(FIGURE_8, 'paper'))!.practice.seed).toBe(FIGURE_8.script!.seed)
})

test('Play, and going back to the start, show the same steps of the figure-8 scenario as Next', async () => {
  const run = await begin(FIGURE_8, 'paper')
  const played = await walk(run, () => run.playhead.play())
  expect(played.map(({ nth }) => nth)).toEqual([0, 1, 2, 3, 4, 5, 6])
  run.playhead.first()
  expect((await walk(run, () => run.next())).map(({ text }) => text)).toEqual(played.map(({ text }) => text))
  run.close()
})
