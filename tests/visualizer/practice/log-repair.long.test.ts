/** The sentences and the question of the log-repair scenario, checked against the nodes' logs and messages. */
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { leaderIn, nodeIn } from '../../../client/visualizer/playback/queries.ts'
import { LOG_REPAIR } from '../../../client/visualizer/practice/log-repair.ts'
import type { ReachedStep } from '../../../client/visualizer/practice/scenario-progress.ts'
import type { NodeId } from '../../../shared/raft/types.ts'
import type { ClusterFrame, Flight, MessageSummary, StepEvent } from '../../../shared/trace/types.ts'
import { begin, settle, startInProcessWorker } from '../practice-in-process.ts'

const PRESSES_MAX = 25

beforeAll(startInProcessWorker)
afterAll(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

/** A step, and the frame on screen when it appeared. */
type Shown = ReachedStep & { readonly frame: ClusterFrame }

const termsOf = (frame: ClusterFrame, id: NodeId): number[] => nodeIn(frame, id)!.log.cells.map(({ term }) => term)
const displayed = (id: NodeId): string => id[0]!.toUpperCase() + id.slice(1)

const inspectedMessage = ({ inspect }: Shown): Flight | null =>
  inspect !== null && 'message' in inspect ? inspect.message : null

describe.each(['paper', 'ours'] as const)(
  'the log-repair scenario, led through by Next under the %s rules',
  (rules) => {
    const steps: Shown[] = []
    let opening = ''
    let turns: readonly StepEvent[] = []
    let [leader, follower, Leader, Follower] = ['', '', '', '']

    const progressAt = ({ frame }: Shown): unknown =>
      nodeIn(frame, leader)!.progress!.find(({ node }) => node === follower)
    /** The AppendEntries of term 3 that the follower had received when the step appeared. */
    const receivedBy = ({ frame }: Shown): readonly MessageSummary[] =>
      turns
        .flatMap(({ node, at, heard }) => (node === follower && at <= frame.at ? heard : []))
        .filter(({ type }) => type === 'AppendEntries')

    beforeAll(async () => {
      const run = await begin(LOG_REPAIR, rules)
      for (let presses = 0; presses < PRESSES_MAX; presses++) {
        if (run.chapter.nth !== steps.at(-1)?.nth) steps.push({ ...run.chapter, frame: run.playhead.frame })
        if (run.chapter.isLast) break
        run.next()
        await settle(run)
      }
      turns = run.source.timeline.events.filter((event) => event.is === 'turn')
      opening = run.playhead.sentences[0]!.text
      run.close()
      const { frame } = steps[0]!
      leader = leaderIn(frame)!.id
      follower = frame.nodes.find(({ log }) => log.cells.some(({ text }) => text === 'Kite'))!.id
      ;[Leader, Follower] = [displayed(leader), displayed(follower)]
    })

    test('shows all seven steps, and asks one question', () => {
      expect(steps.map(({ nth }) => nth)).toEqual([0, 1, 2, 3, 4, 5, 6])
      expect(steps.filter(({ question }) => question !== null)).toEqual([steps[2]])
    })

    test('begins with uncommitted entries of term 1 where the others have entries of term 2', () => {
      const { text, frame } = steps[0]!
      expect(text).toBe(
        `${Follower} led term 1 and was cut off, so its entries 2 and 3 were never committed. The others have entries of term 2 at those indexes.`,
      )
      expect(nodeIn(frame, follower)).toMatchObject({ role: 'leader', term: 1, commitIndex: 1 })
      expect(frame.faults).toMatchObject([{ do: 'cut', some: [follower] }])
      for (const { id } of frame.nodes) expect(termsOf(frame, id)).toEqual(id === follower ? [1, 1, 1] : [1, 2, 2, 3])
    })

    test('names the leader of the latest term in the opening sentence', () => {
      expect(opening).toBe(`Five nodes. ${Leader} leads in term 3.`)
    })

    test('shows a leader whose nextIndex is beyond the conflict', () => {
      const step = steps[1]!
      expect(step.text).toBe(
        `${Leader} had three entries when it won term 3, and assumed that everyone has them: nextIndex began at 4. ${Follower} has not answered, so its matchIndex is still 0.`,
      )
      expect(nodeIn(step.frame, leader)!.term).toBe(3)
      expect(termsOf(step.frame, leader).filter((term) => term < 3)).toHaveLength(3)
      expect(progressAt(step)).toMatchObject({ nextIndex: 4, matchIndex: 0 })
      expect(step.inspect).toEqual({ node: leader })
    })

    test('inspects an AppendEntries and asks about it before the follower has received one', () => {
      const step = steps[2]!
      expect(step.text).toMatch(
        /just before nextIndex: here prevLogIndex 3, with prevLogTerm 2\. Repair the network\.$/,
      )
      expect(inspectedMessage(step)).toMatchObject({
        from: leader,
        to: follower,
        fields: { prevLogIndex: 3, prevLogTerm: 2 },
      })
      expect(receivedBy(step)).toEqual([])
      expect(step.question!.text).toContain(`${Follower}’s entry 3 has term ${termsOf(step.frame, follower)[2]}.`)
    })

    test('marks the answer right that describes what the follower does', () => {
      const [{ answers, right }, outcome] = [steps[2]!.question!, steps[3]!]
      const reply = turns
        .flatMap(({ said }) => said)
        .find(({ from, to, yes }) => from === follower && to === leader && yes !== null)!
      const hasKeptLog = termsOf(outcome.frame, follower).join() === '1,1,1'
      const isTrue: Readonly<Record<string, boolean>> = {
        'Accepts it: it has an entry 3': reply.yes === true,
        'Deletes entries 2 and 3 at once': !hasKeptLog,
        'Rejects it and keeps its log': reply.yes === false && hasKeptLog,
      }
      expect(answers.map((answer) => isTrue[answer])).toEqual(answers.map((_, nth) => nth === right))
      expect(outcome.outcomeOf).toEqual(steps[2]!.question)
    })

    test('inspects the rejected AppendEntries, whose reply has the hint', () => {
      const step = steps[3]!
      expect(step.text).toBe(
        `${Follower}, now a follower, rejects it and keeps its log: its entry 3 has term 1, not 2. The reply names that entry and its term as a hint.`,
      )
      expect(nodeIn(step.frame, follower)).toMatchObject({ role: 'follower', term: 3 })
      expect(receivedBy(step)).toMatchObject([{ fields: { prevLogIndex: 3, prevLogTerm: 2 } }])
      expect(inspectedMessage(step)).toMatchObject(receivedBy(step)[0]!)
      const reply = step.frame.flights.find(({ from, type }) => from === follower && type === 'AppendEntriesReply')
      expect(reply?.fields).toMatchObject({ success: false, hintIndex: 3, hintTerm: 1 })
    })

    test('shows the leader skipping all of term 2 after one rejection', () => {
      const step = steps[4]!
      expect(step.text).toMatch(
        new RegExp(`^${Leader} lowers nextIndex for ${Follower} from 4 to 2 and tries again\\..* all of term 2\\.$`),
      )
      expect([progressAt(steps[3]!), progressAt(step)]).toMatchObject([{ nextIndex: 4 }, { nextIndex: 2 }])
      expect(
        step.frame.flights.findLast(({ from, to }) => from === leader && to === follower)?.fields?.prevLogIndex,
      ).toBe(1)
      expect(receivedBy(steps[6]!).map(({ fields }) => fields?.prevLogIndex)).not.toContain(2)
      expect(step.inspect).toEqual({ node: leader })
    })

    test('shows the conflicting entries overwritten once the check passes', () => {
      const step = steps[5]!
      expect(step.text).toBe(
        `Both logs have entry 1 with term 1, so this time the check passes. ${Follower} deletes its entries from 2 on, and stores ${Leader}’s instead.`,
      )
      expect(receivedBy(step).at(-1)?.fields).toMatchObject({ prevLogIndex: 1, prevLogTerm: 1 })
      expect(termsOf(steps[4]!.frame, follower)).toEqual([1, 1, 1])
      expect(nodeIn(step.frame, follower)!.log).toEqual(nodeIn(steps[0]!.frame, leader)!.log)
      expect(inspectedMessage(step)).toMatchObject({ ...receivedBy(step).at(-1), entries: 3 })
    })

    test('ends with the new matchIndex, and the overwritten items as new entries', () => {
      const step = steps[6]!
      expect(step.text).toBe(
        `matchIndex for ${Follower} is now 4. Only uncommitted entries are ever overwritten. ${Follower}’s tab has sent its items again, and they became new entries.`,
      )
      expect(progressAt(step)).toMatchObject({ matchIndex: 4 })
      expect(nodeIn(steps[4]!.frame, follower)!.commitIndex).toBe(1)
      expect(nodeIn(step.frame, leader)!.log.cells.slice(4)).toMatchObject([
        { term: 3, text: 'Kite' },
        { term: 3, text: 'Map' },
      ])
    })
  },
)
