/** Checks recorded reasons against the real core, which handles each message of a practice run again, one at a time. */
import { expect, vi } from 'vitest'
import { leaderIn } from '../../../client/visualizer/playback/queries.ts'
import { reasonOf } from '../../../client/visualizer/playback/reason.ts'
import type { Reason } from '../../../client/visualizer/playback/reason-types.ts'
import { frameAt, RecordingTimeline } from '../../../client/visualizer/playback/timeline.ts'
import { DetailedRecorder } from '../../../client/visualizer/practice/detailed-recorder.ts'
import {
  PARTICIPANTS,
  PracticeSimulation,
  recordPractice,
  type Practice,
} from '../../../client/visualizer/practice/simulation.ts'
import type { Transition } from '../../../shared/host/transition.ts'
import { handleRequestVote, handleVoteReply, isUpToDate } from '../../../shared/raft/election.ts'
import { handleFarewell } from '../../../shared/raft/farewell.ts'
import type { Message } from '../../../shared/raft/messages.ts'
import { configurationOf, type Progress, type RaftNode } from '../../../shared/raft/node.ts'
import { handlePropose, propose } from '../../../shared/raft/proposal.ts'
import { handleAppendEntries, handleAppendReply } from '../../../shared/raft/replication.ts'
import { handleInstallReply, handleInstallSnapshot } from '../../../shared/raft/snapshot.ts'
import { begin, type StepContext } from '../../../shared/raft/step-context.ts'
import { Prng } from '../../../shared/sim/prng.ts'
import { nameOf, summarizeMessage } from '../../../shared/trace/message-summary.ts'
import type { Flight, Recording, UserAction } from '../../../shared/trace/types.ts'

/** Practice does not draw its first three entries. */
const HIDDEN = 3
const UNTIL = 3_500

interface Handled {
  readonly message: Message
  /** The receiver just before and just after this message, and at the end of the step. */
  readonly before: RaftNode
  readonly after: RaftNode
  readonly end: RaftNode
  readonly reply: Message | undefined
}

export interface Run {
  readonly timeline: RecordingTimeline
  /** The same run as real tabs and older builds record it. */
  readonly plain: RecordingTimeline
  readonly flights: readonly Flight[]
  /** By the message's name. Repeated messages have the same name. */
  readonly handled: ReadonlyMap<string, readonly Handled[]>
}

export function practiceOf(seed: number): Practice {
  const prng = new Prng(seed, 'faults')
  const ids = PARTICIPANTS.map(({ node }) => node)
  const actions: { at: number; action: UserAction }[] = []
  for (let at = 300; at < UNTIL - 700; at += 700) {
    const [node, other] = [prng.pick(ids), prng.pick(ids)]
    const cut: UserAction = { do: 'cut', some: [node, other], others: ids.filter((id) => id !== node && id !== other) }
    const [fault, repair] = prng.pick<readonly [UserAction, UserAction]>([
      [cut, { do: 'mend' }],
      [cut, { do: 'mend' }],
      [{ do: 'cut', some: [node], others: [other] }, { do: 'mend' }],
      [{ do: 'lose', share: 0.4 }, { do: 'mend' }],
      [{ do: 'slow', node, by: 120 }, { do: 'mend' }],
      [
        { do: 'pause', node },
        { do: 'resume', node },
      ],
      [
        { do: 'crash', node },
        { do: 'open', node },
      ],
    ])
    actions.push({ at, action: fault })
    for (const [k, id] of ids.entries()) {
      actions.push({ at: at + 5 + 30 * k, action: { do: 'add', node: id, text: `Item ${at} ${k}` } })
    }
    actions.push({ at: at + 500, action: repair })
  }
  const setup = [
    {},
    { settings: { appendBytes: 1 } },
    { settings: { logTail: 1, chunkBytes: 200 }, snapshotAfter: 300 },
  ][seed % 3]!
  return { seed, nodes: 5, rules: seed % 2 === 0 ? 'paper' : 'ours', setup, actions }
}

/** Faults that depend on who leads, for the cases that random ones rarely produce. */
export async function directedPractices(): Promise<readonly Practice[]> {
  const base: Practice = { seed: 1, nodes: 5, rules: 'paper', actions: [] }
  const ids = PARTICIPANTS.map(({ node }) => node)
  const leaderAt = async (actions: Practice['actions'], at: number): Promise<string> =>
    leaderIn(frameAt(await recordPractice({ ...base, actions }, at), at))!.id
  const timed = (at: number, action: UserAction): Practice['actions'][number] => ({ at, action })
  const cutOff = (...some: string[]): UserAction => ({
    do: 'cut',
    some,
    others: ids.filter((id) => !some.includes(id)),
  })
  const adds = (at: number, node: string, count: number): Practice['actions'] =>
    Array.from({ length: count }, (_, k) => timed(at + 10 * k, { do: 'add', node, text: `Item ${k}` }))
  const leader = await leaderAt([], 600)
  const [follower, other] = ids.filter((id) => id !== leader) as [string, string]
  const isolated = [timed(600, cutOff(leader)), ...adds(605, leader, 3)]
  const conflict = [
    ...isolated,
    timed(1_300, { do: 'crash', node: await leaderAt(isolated, 1_300) }),
    timed(1_301, { do: 'mend' }),
  ]
  const inherited = [
    timed(600, cutOff(leader, follower)),
    ...adds(605, leader, 2),
    ...[leader, other].map((node) => timed(660, { do: 'crash', node })),
    timed(661, { do: 'mend' }),
  ]
  const absent = [
    timed(600, { do: 'crash', node: follower }),
    ...adds(1_000, leader, 40),
    timed(2_000, { do: 'open', node: follower }),
  ]
  return [
    { ...base, actions: conflict },
    { ...base, actions: inherited, setup: { settings: { appendBytes: 1 } } },
    { ...base, actions: absent, setup: { settings: { logTail: 1, chunkBytes: 200 }, snapshotAfter: 300 } },
    {
      ...base,
      actions: [...adds(600, follower, 3), ...adds(600, other, 3)],
      setup: { settings: { uncommittedMax: 1 } },
    },
  ]
}

function handle(turn: StepContext, message: Message): void {
  if (message.type === 'RequestVote') handleRequestVote(turn, message)
  else if (message.type === 'RequestVoteReply') handleVoteReply(turn, message)
  else if (message.type === 'AppendEntries') handleAppendEntries(turn, message)
  else if (message.type === 'AppendEntriesReply') handleAppendReply(turn, message)
  else if (message.type === 'InstallSnapshot') handleInstallSnapshot(turn, message)
  else if (message.type === 'InstallSnapshotReply') handleInstallReply(turn, message)
  else if (message.type === 'Propose') handlePropose(turn, message)
  else if (message.type === 'Farewell') handleFarewell(turn, message)
}

function handledIn(transition: Transition, now: number): readonly Handled[] {
  if (transition.type !== 'stepped') return []
  const turn = begin(transition.before, { now, random: 0.5 })
  const copy = ({ role, ...node }: RaftNode): RaftNode => ({
    ...node,
    role: role.name === 'leader' ? { ...role, progress: new Map(role.progress) } : role,
  })
  return transition.inputs.flatMap((input) => {
    if (input.type === 'proposal') propose(turn, input.commands)
    if (input.type !== 'message') return []
    const [before, sent] = [copy(turn.node), turn.sent.length]
    handle(turn, input.message)
    return [
      {
        message: input.message,
        before,
        after: copy(turn.node),
        end: transition.after,
        reply: turn.sent[sent]?.message,
      },
    ]
  })
}

function withoutDetails(recording: Recording): Recording {
  const details = ['fields', 'lastApplied', 'snapshotIndex', 'progress']
  return JSON.parse(
    JSON.stringify(recording, (key, value: unknown) => (details.includes(key) ? undefined : value)),
  ) as Recording
}

function flightsIn(timeline: RecordingTimeline): readonly Flight[] {
  const times = new Set(
    timeline.events.flatMap((event) => (event.is === 'turn' && event.said.length > 0 ? [event.at] : [])),
  )
  return [...times].flatMap((at) => timeline.frameAt(at).flights.filter(({ left }) => left === at))
}

export async function recordRun(practice: Practice): Promise<Run> {
  const spy = vi.spyOn(DetailedRecorder.prototype, 'handleTransition')
  const simulation = await PracticeSimulation.begin(practice)
  await simulation.runTo(UNTIL)
  expect(simulation.violation).toBeNull()
  const all = spy.mock.calls.flatMap(([transition, at]) => handledIn(transition, at))
  spy.mockRestore()
  const { timeline } = simulation
  const handled = new Map<string, readonly Handled[]>()
  for (const one of all) {
    const name = nameOf(summarizeMessage(one.message))
    handled.set(name, [...(handled.get(name) ?? []), one])
  }
  return {
    timeline,
    plain: new RecordingTimeline(withoutDetails(timeline.recording)),
    flights: flightsIn(timeline),
    handled,
  }
}

export const drawn = (index: number): number => Math.max(0, index - HIDDEN)

function isTrue(reason: Reason, { message, before, after, end, reply }: Handled): boolean {
  const progressIn = ({ role }: RaftNode): Progress | undefined =>
    role.name === 'leader' ? role.progress.get(message.from) : undefined
  const [was, known] = [progressIn(before), progressIn(after)]
  const isRejected = reply?.type === 'AppendEntriesReply' && !reply.result.success
  const isGranted = reply?.type === 'RequestVoteReply' && reply.granted
  const isAppend = message.type === 'AppendEntries' && message.term >= before.currentTerm
  const isRefusedVote = message.type === 'RequestVote' && message.term >= before.currentTerm && !isGranted
  const isAck = message.type === 'AppendEntriesReply' && message.result.success
  const isRejection = message.type === 'AppendEntriesReply' && !message.result.success
  const votesIn = ({ role }: RaftNode): number => ('granted' in role ? role.granted.size + 1 : 0)
  const needed = Math.floor(configurationOf(before).voters.length / 2) + 1
  const holders = (index: number): number =>
    after.role.name === 'leader'
      ? [...after.role.progress.values()].filter(({ matchIndex }) => matchIndex >= index + HIDDEN).length + 1
      : 0
  switch (reason.is) {
    case 'stale-term':
      return (
        message.term < before.currentTerm &&
        reason.currentTerm === before.currentTerm &&
        !isGranted &&
        after.log === before.log
      )
    case 'granted':
      return isGranted
    case 'already-voted':
      return isRefusedVote && before.currentTerm === message.term && before.votedFor === reason.votedFor
    case 'log-behind': {
      const isOwnLog = drawn(before.log.lastIndex) === reason.lastLogIndex && before.log.lastTerm === reason.lastLogTerm
      return isRefusedVote && !isUpToDate(message, before) && isOwnLog
    }
    case 'has-leader':
      return (
        isRefusedVote &&
        (before.role.name === 'leader' || (before.role.name === 'follower' && before.role.heardAt > -Infinity))
      )
    case 'no-entry':
      return (
        isAppend &&
        isRejected &&
        before.log.lastIndex < message.prevLogIndex &&
        drawn(before.log.lastIndex) === reason.lastLogIndex
      )
    case 'other-term':
      return (
        isAppend &&
        isRejected &&
        before.log.termAt(reason.prevLogIndex + HIDDEN) === reason.term &&
        reason.term !== message.prevLogTerm
      )
    case 'heartbeat':
      return isAppend && !isRejected && message.entries.length === 0
    case 'had-entries':
      return isAppend && !isRejected && message.entries.length > 0 && after.log === before.log
    case 'appended':
    case 'overwrote': {
      const from = after.log.divergence(before.log)
      const isChanged =
        after.log !== before.log && drawn(from) === reason.from && drawn(after.log.lastIndex) === reason.to
      return isChanged && from <= before.log.lastIndex === (reason.is === 'overwrote')
    }
    case 'snapshot-installed':
      return after.snapshot !== before.snapshot && drawn(after.snapshot!.index) === reason.lastIncludedIndex
    case 'snapshot-not-needed':
      return after.snapshot === before.snapshot && reply?.type === 'AppendEntriesReply'
    case 'snapshot-incomplete':
      return reason.offset === (reply?.type === 'InstallSnapshotReply' ? reply.offset : known?.sending?.offset)
    case 'stepped-down':
      return after.role.name === 'follower' && after.currentTerm === reason.term && reason.term > before.currentTerm
    case 'outdated':
      if (message.type !== 'RequestVoteReply') return was === undefined || message.term < before.currentTerm
      return (
        votesIn(before) >= needed || (votesIn(after) === votesIn(before) && after.currentTerm === before.currentTerm)
      )
    case 'vote-refused':
      return message.type === 'RequestVoteReply' && !message.granted && after.currentTerm === before.currentTerm
    case 'vote-counted':
      return reason.votes === votesIn(after) && reason.needed === needed && reason.votes < needed
    case 'majority':
      return (
        votesIn(before) === needed - 1 &&
        reason.votes === needed &&
        (end.role.name === 'leader' || after.currentTerm > before.currentTerm)
      )
    case 'matched':
      return isAck && known !== undefined && drawn(known.matchIndex) >= reason.matchIndex
    case 'confirmed':
      return (
        isAck &&
        known !== undefined &&
        drawn(known.matchIndex) === reason.matchIndex &&
        drawn(was!.matchIndex) === reason.matchIndex
      )
    case 'committed':
      return (
        drawn(end.commitIndex) === reason.commitIndex &&
        end.commitIndex > before.commitIndex &&
        holders(reason.commitIndex) >= needed
      )
    case 'earlier-term': {
      const isEarlier = after.log.termAt(reason.matchIndex + HIDDEN) === reason.term && reason.term < after.currentTerm
      return isEarlier && holders(reason.matchIndex) >= needed && drawn(end.commitIndex) < reason.matchIndex
    }
    case 'stepped-back':
      return isRejection && known !== undefined && drawn(known.nextIndex) === reason.nextIndex
    case 'rejection-ignored':
      return isRejection && known !== undefined && known.nextIndex >= was!.nextIndex
    case 'refused':
      return reply?.type === 'ProposeRefused'
    case 'campaigned':
      return message.type === 'TimeoutNow' && end.role.name === 'candidate'
    case 'received':
      return !/^(RequestVote|AppendEntries|InstallSnapshot$)/.test(message.type)
    case 'unknown':
      return true
    case 'lost':
    case 'in-flight':
      return false
  }
}

/** Checks every message, and counts the reasons of those that arrived or were lost. */
export function checkReasons(which: 'timeline' | 'plain', checked: readonly Run[]): ReadonlyMap<Reason['is'], number> {
  const counts = new Map<Reason['is'], number>()
  const wrong: string[] = []
  for (const [k, { handled, [which]: timeline }] of checked.entries()) {
    for (const flight of flightsIn(timeline)) {
      const reason = reasonOf(timeline, flight)
      if (flight.arrives !== null || reason.is === 'lost') counts.set(reason.is, (counts.get(reason.is) ?? 0) + 1)
      const copies = handled.get(nameOf(flight)) ?? []
      const isRight =
        flight.arrives === null ? ['lost', 'unknown'].includes(reason.is) : copies.some((one) => isTrue(reason, one))
      if (!isRight) wrong.push(`run ${k} at ${flight.arrives}: ${nameOf(flight)}: ${JSON.stringify(reason)}`)
    }
  }
  expect(wrong.slice(0, 20)).toEqual([])
  return counts
}
