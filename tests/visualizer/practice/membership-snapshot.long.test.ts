/**
 * Walks the membership and snapshot scenarios by Next alone, and checks each text and answer against the nodes'
 * recorded steps.
 */
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { messageLabel, nodeStatus } from '../../../client/visualizer/descriptions.ts'
import { marksOf } from '../../../client/visualizer/lanes.ts'
import { stripOf } from '../../../client/visualizer/log-cells.ts'
import { legendKinds } from '../../../client/visualizer/messages.ts'
import { leaderIn, nodeIn } from '../../../client/visualizer/playback/queries.ts'
import type { RecordingTimeline } from '../../../client/visualizer/playback/timeline.ts'
import { MEMBERSHIP } from '../../../client/visualizer/practice/membership.ts'
import type { ReachedStep } from '../../../client/visualizer/practice/scenario-progress.ts'
import type { Scenario } from '../../../client/visualizer/practice/scenario-steps.ts'
import { SNAPSHOT } from '../../../client/visualizer/practice/snapshot.ts'
import { shapeOf } from '../../../client/visualizer/shape.ts'
import type { ClusterFrame, DrawnNode, StepEvent } from '../../../shared/trace/types.ts'
import { begin, settle, startInProcessWorker } from '../practice-in-process.ts'

const PRESSES_MAX = 200

beforeAll(startInProcessWorker)
afterAll(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

/** A step, with the frame in which the user first sees it. */
type SeenStep = ReachedStep & { readonly frame: ClusterFrame }

interface Walk {
  readonly steps: readonly SeenStep[]
  readonly sentences: readonly string[]
  readonly timeline: RecordingTimeline
  readonly turns: readonly StepEvent[]
}

/** Presses Next up to the last step. */
async function walk(scenario: Scenario, rules: 'paper' | 'ours'): Promise<Walk> {
  const run = await begin(scenario, rules, true)
  const steps: SeenStep[] = []
  for (let presses = 0; presses < PRESSES_MAX; presses++) {
    const isNew = steps.at(-1)?.nth !== run.chapter.nth
    if (isNew) steps.push({ ...run.chapter, frame: run.playhead.frame })
    if (run.chapter.isLast) break
    run.next()
    await settle(run)
  }
  const { timeline } = run.source
  const sentences = run.playhead.sentences.map(({ text }) => text)
  run.close()
  return { steps, sentences, timeline, turns: timeline.events.filter((event) => event.is === 'turn') }
}

const nameOf = (id: string): string => id[0]!.toUpperCase() + id.slice(1)
const lastIndex = ({ log }: DrawnNode): number => log.first + log.cells.length - 1

/**
 * The nodes from which the leader knew that they had stored `index` when it committed it, itself included, and before
 * that step.
 */
function acknowledged(
  { turns }: Walk,
  leader: string,
  index: number,
): { readonly before: number; readonly atCommit: readonly string[] } {
  const own = turns.filter(({ node }) => node === leader)
  const commit = own.findIndex(({ now }) => (now.commitIndex ?? 0) >= index)
  expect(commit).toBeGreaterThan(0)
  const upTo = (end: number): readonly string[] => {
    const replies = own
      .slice(0, end)
      .flatMap(({ heard }) => heard.filter(({ fields }) => (fields?.matchIndex ?? 0) >= index))
    return [...new Set([leader, ...replies.map(({ from }) => from)])]
  }
  return { before: upTo(commit).length, atCommit: upTo(commit + 1) }
}

describe.each(['paper', 'ours'] as const)('under the %s rules', (rules) => {
  test('each step of the membership scenario says what the nodes did', async () => {
    const walked = await walk(MEMBERSHIP, rules)
    const { steps, sentences, timeline } = walked
    expect(steps.map(({ nth }) => nth)).toEqual([0, 1, 2, 3, 4, 5, 6])
    const [open, joining, learner, caughtUp, appended, leave, removed] = steps as [SeenStep, ...SeenStep[]]
    const leader = leaderIn(open.frame)!.id
    const leaderAt = (step: SeenStep | undefined): DrawnNode => nodeIn(step!.frame, leader)!
    const dovAt = (step: SeenStep | undefined): DrawnNode => nodeIn(step!.frame, 'dov')!

    expect(open.text).toMatch(/^Three tabs vote, so a majority is 2 of 3\./)
    expect(open.frame.nodes.map(({ voters }) => voters.length)).toEqual([3, 3, 3])

    expect(joining!.text).toMatch(/^Dov has an empty log and is not a member yet\./)
    expect(lastIndex(dovAt(joining))).toBe(0)
    expect(leaderAt(joining).progress!.map(({ node }) => node)).not.toContain('dov')
    expect(nodeStatus(dovAt(joining), joining!.frame, nameOf)).toBe('Joining, no vote')
    expect(shapeOf(dovAt(joining), joining!.frame)).toBe('learner')

    expect(learner!.text).toMatch(/added Dov as a learner.* A majority is 2 of 3, so no commit waits for Dov/)
    expect(learner!.inspect).toEqual({ node: leader })
    expect(leaderAt(learner).log.cells.at(-1)!.kind).toBe('configuration')
    expect(leaderAt(learner).voters).not.toContain('dov')
    expect(leaderAt(learner).progress).toContainEqual(expect.objectContaining({ node: 'dov', matchIndex: 0 }))
    const admission = acknowledged(walked, leader, lastIndex(leaderAt(learner)))
    expect(admission.atCommit).toHaveLength(2)
    expect(admission.atCommit).not.toContain('dov')

    expect(caughtUp!.text).toMatch(/^Dov has caught up\./)
    expect(dovAt(caughtUp).log).toEqual(leaderAt(caughtUp).log)
    expect(nodeStatus(dovAt(caughtUp), caughtUp!.frame, nameOf)).toBe('Learner, no vote')

    const promotion = lastIndex(leaderAt(appended))
    const { before, atCommit } = acknowledged(walked, leader, promotion)
    const { answers, right } = caughtUp!.question!
    expect(answers[right]).toBe(`${atCommit.length} of ${leaderAt(appended).voters.length}`)
    // Two nodes, a majority of the old configuration, had stored the entry without committing it.
    expect(before).toBe(2)
    expect(appended!.outcomeOf).toEqual(caughtUp!.question)
    expect(appended!.text).toContain(`this entry already needs ${answers[right]}.`)
    expect(appended!.inspect).toEqual({ node: leader })
    expect(leaderAt(appended).voters).toContain('dov')
    expect(leaderAt(appended).commitIndex).toBe(promotion - 1)

    const leaver = leave!.frame.nodes.find(({ id }) => nodeIn(removed!.frame, id)!.state === 'gone')!.id
    expect(leave!.text).toBe(`The change is committed, and Dov is a voter. Now let ${nameOf(leaver)} leave.`)
    expect(leaderAt(leave).commitIndex).toBe(promotion)

    expect(removed!.text).toContain(
      `${nameOf(leaver)} is removed, and a majority is 2 of 3. Voters change one at a time`,
    )
    expect(leaderAt(removed).voters.toSorted()).toEqual(['ana', 'ben', 'chi', 'dov'].filter((id) => id !== leaver))
    expect(acknowledged(walked, leader, lastIndex(leaderAt(removed))).atCommit).toHaveLength(2)
    const changes = walked.turns.filter(({ node, now }) => node === leader && now.log !== undefined)
    const states = changes.map(({ at }) => nodeIn(timeline.frameAt(at), leader)!)
    expect(states.map((one) => [one.voters.length, lastIndex(one) - one.commitIndex])).toEqual([
      [3, 1],
      [4, 1],
      [3, 1],
    ])

    expect(sentences.join(' ').match(/\w+ (opens|restarts|appends)[^.]*\./g)).toEqual([
      'Dov opens the list for the first time.',
      ...['2 of 3', '3 of 4', '2 of 3'].map(
        (size) => `${nameOf(leader)} appends a new list of members, in which a majority is ${size}.`,
      ),
    ])
    expect(marksOf(timeline, Infinity).map(({ label }) => label)).toEqual(['opened', 'left'])
  })

  test('each step of the snapshot scenario says what the nodes did', async () => {
    const { steps, sentences, turns } = await walk(SNAPSHOT, rules)
    expect(steps.map(({ nth }) => nth)).toEqual([0, 1, 2, 3, 4, 5, 6])
    const [crash, away, compacted, restart, sends, installed, caughtUp] = steps as [SeenStep, ...SeenStep[]]
    const [leader, absent] = [leaderIn(crash.frame)!.id, away!.frame.nodes.find(({ state }) => state === 'gone')!.id]
    const [leaderName, who] = [nameOf(leader), nameOf(absent)]
    const leaderAt = (step: SeenStep | undefined): DrawnNode => nodeIn(step!.frame, leader)!
    const absentAt = (step: SeenStep | undefined): DrawnNode => nodeIn(step!.frame, absent)!

    expect(crash.text).toContain(`Crash ${who}.`)
    expect(away!.text).toContain(`${who} is away, and its log ends at entry 1.`)
    expect(lastIndex(absentAt(away))).toBe(1)

    expect(compacted!.text).toContain(`${leaderName} has replaced all entries up to 4 with a snapshot`)
    expect(leaderAt(compacted)).toMatchObject({ snapshotIndex: 4, log: { first: 5, cells: [] } })
    expect(stripOf(leaderAt(compacted), 19).cells[0]).toEqual({
      is: 'early',
      label: '1–4',
      last: 4,
      under: true,
      snapshot: 4,
    })

    expect(restart!.text).toContain(`${who} needs entry 2 next, but ${leaderName}’s log now begins at entry 5.`)
    expect([lastIndex(absentAt(restart)), leaderAt(restart).log.first]).toEqual([1, 5])

    const stored = turns.filter(({ node, heard, now }) => node === absent && heard.length > 0 && now.log !== undefined)
    expect(
      stored.map(({ heard, now }) => [heard.at(-1)!.type, now.log!.first, now.log!.cells.map(({ text }) => text)]),
    ).toEqual([
      ['InstallSnapshot', 5, []],
      ['AppendEntries', 5, ['Oats']],
    ])
    expect(restart!.question!.answers[restart!.question!.right]).toBe('Snapshot, then entries')
    expect(sends!.outcomeOf).toEqual(restart!.question)

    const flight = sends!.frame.flights.find(({ type }) => type === 'InstallSnapshot')!
    expect(flight).toMatchObject({ from: leader, to: absent, fields: { lastIncludedIndex: 4, done: true } })
    expect(sends!.text).toMatch(new RegExp(`^${leaderName} cannot send .* lastIncludedIndex, 4\\.$`))
    expect(sends!.inspect).toMatchObject({ message: { key: flight.key, left: flight.left } })
    expect(legendKinds(sends!.frame).map(messageLabel)).toContain('snapshot')

    expect(installed!.text).toContain(
      `${who} has replaced its log and its list with the snapshot. Its commitIndex jumps to 4`,
    )
    expect(installed!.inspect).toEqual({ node: absent })
    expect(absentAt(sends).commitIndex).toBeLessThanOrEqual(1)
    expect([absentAt(installed).commitIndex, lastIndex(absentAt(installed))]).toEqual([4, 4])

    expect(caughtUp!.text).toContain(`${who} has caught up. Entries after the snapshot`)
    expect(absentAt(caughtUp)).toMatchObject({ log: leaderAt(caughtUp).log, commitIndex: 5 })

    const transcript = sentences.join(' ')
    expect(transcript).toContain(`${leaderName} takes a snapshot up to entry 4.`)
    expect(transcript.match(/\w+ (asks how much|sends its snapshot|installs)[^.]*\./g)).toEqual([
      `${leaderName} asks how much of its snapshot ${who} already has.`,
      `${leaderName} sends its snapshot to ${who}.`,
      `${who} installs the snapshot up to entry 4.`,
    ])
  })
})
