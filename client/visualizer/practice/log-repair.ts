/**
 * The log-repair scenario (Raft §5.3). It begins with these logs, written as the term of each entry:
 *
 *   index         1 2 3 4
 *   leader        1 2 2 3    nextIndex 4
 *   cut-off node  1 1 1
 *
 * Two elections are needed for that. The leader of term 2 starts with nextIndex 2, and would overwrite the conflict
 * without a rejection.
 */
import type { Index } from '../../../shared/raft/types.ts'
import { nameOf } from '../../../shared/trace/message-summary.ts'
import type { ClusterFrame, DrawnNode, Flight, FollowerProgress, UserAction } from '../../../shared/trace/types.ts'
import { hasEdit, latestTerm, leaderIn, nodeIn } from '../playback/queries.ts'
import { displayName, oldLeader, type Inspected, type Scenario, type ScenarioContext } from './scenario-steps.ts'
import type { Cue } from './script.ts'

/** The first index at which the two logs differ. */
const CONFLICT_INDEX: Index = 2

const PRELUDE: readonly Cue[] = [
  {
    when: () => true,
    expects: (now) => latestTerm(now) === 1,
    actions: (now, settled) => [
      { do: 'cut', some: [leaderIn(now)!.id], others: majorityIn(now, settled).map(({ id }) => id) },
      addAtLeader(now, 'Kite'),
      addAtLeader(now, 'Map'),
    ],
  },
  {
    when: (now, settled) => hasMajorityCommitted(now, settled, 2),
    expects: (now) => latestTerm(now) === 2,
    actions: (now) => [addAtLeader(now, 'Rope')],
  },
  {
    when: (now, settled) => hasMajorityCommitted(now, settled, 3),
    actions: (now) => [{ do: 'crash', node: leaderIn(now)!.id }],
  },
  {
    when: (now) => (leaderIn(now)?.term ?? 0) > 2,
    actions: ({ nodes }) => nodes.filter(({ state }) => state === 'gone').map(({ id }) => ({ do: 'open', node: id })),
  },
  {
    when: (now, settled) => hasMajorityCommitted(now, settled, 4),
    expects: (now) => latestTerm(now) === 3,
  },
]

export const LOG_REPAIR: Scenario = {
  id: 'log-repair',
  nodes: 5,
  begins: 'with a leader',
  script: { seed: 1, prelude: PRELUDE, cues: [] },
  steps: [
    {
      text: (context) => context.texts.logRepair.conflict(followerName(context)),
      until: () => true,
    },
    {
      text: (context) => context.texts.logRepair.guess(leaderName(context), followerName(context)),
      inspect: inspectLeader,
      until: (context) => requests(context).length > 0,
    },
    {
      // A message is not known to arrive when it is sent, so the question is about one that the partition drops.
      text: ({ texts: { logRepair, space } }) => logRepair.check + space + logRepair.mend,
      offers: ({ texts }) => [{ label: texts.offers.mend, actions: [{ do: 'mend' }] }],
      question: (context) => {
        const { question, accepts, deletes, rejects } = context.texts.logRepair
        return { text: question(followerName(context)), answers: [accepts, deletes, rejects], right: 2 }
      },
      inspect: (context) => inspectMessage(requests(context).at(-1)),
      until: hasRejected,
    },
    {
      text: (context) => context.texts.logRepair.rejected(followerName(context)),
      inspect: (context) => inspectMessage(lastReceived(context)),
      until: (context) => progressOf(context)?.nextIndex === CONFLICT_INDEX,
    },
    {
      text: (context) => context.texts.logRepair.stepsBack(leaderName(context), followerName(context)),
      inspect: inspectLeader,
      until: isOverwritten,
    },
    {
      text: (context) => context.texts.logRepair.overwritten(leaderName(context), followerName(context)),
      inspect: (context) => inspectMessage(lastReceived(context)),
      until: isRepaired,
    },
    {
      text: lastText,
      inspect: inspectLeader,
    },
  ],
}

/** All nodes but the leader of term 1. */
function majorityIn({ nodes }: ClusterFrame, settled: ClusterFrame): readonly DrawnNode[] {
  return nodes.filter(({ id }) => id !== leaderIn(settled)?.id)
}

function hasMajorityCommitted(now: ClusterFrame, settled: ClusterFrame, index: Index): boolean {
  return majorityIn(now, settled).every(({ commitIndex }) => commitIndex >= index)
}

function addAtLeader(now: ClusterFrame, text: string): UserAction {
  return { do: 'add', node: leaderIn(now)!.id, text }
}

/** The node with the conflicting entries, in its current state. */
function follower({ now, began }: ScenarioContext): DrawnNode | null {
  return nodeIn(now, began.nodes.find(({ term }) => term === 1)?.id ?? null)
}

function followerName(context: ScenarioContext): string {
  return displayName(context, follower(context))
}

function leaderName(context: ScenarioContext): string {
  return displayName(context, oldLeader(context))
}

function progressOf(context: ScenarioContext): FollowerProgress | undefined {
  const id = follower(context)?.id
  return oldLeader(context)?.progress?.find(({ node }) => node === id)
}

function isRepaired(context: ScenarioContext): boolean {
  return (progressOf(context)?.matchIndex ?? 0) > CONFLICT_INDEX
}

/** The messages that `from` has sent to `to` in the initial leader's term. Their arrival is not known here. */
function sentBetween(
  { events, began }: ScenarioContext,
  from: DrawnNode | null,
  to: DrawnNode | null,
): readonly Flight[] {
  const term = latestTerm(began)
  return events.flatMap((event) =>
    event.is === 'turn' && event.node === from?.id
      ? event.said
          .filter((sent) => sent.to === to?.id && sent.term === term)
          .map((sent) => ({ ...sent, left: event.at, arrives: null }))
      : [],
  )
}

function requests(context: ScenarioContext): readonly Flight[] {
  return sentBetween(context, oldLeader(context), follower(context)).filter(({ type }) => type === 'AppendEntries')
}

function lastReceived(context: ScenarioContext): Flight | undefined {
  const received = new Set(context.events.flatMap((event) => (event.is === 'turn' ? event.heard.map(nameOf) : [])))
  return requests(context).findLast((request) => received.has(nameOf(request)))
}

function hasRejected(context: ScenarioContext): boolean {
  return sentBetween(context, follower(context), oldLeader(context)).some(
    ({ type, yes }) => type === 'AppendEntriesReply' && yes === false,
  )
}

function isOverwritten(context: ScenarioContext): boolean {
  return follower(context)?.log.cells.some(({ term }) => term > 1) === true
}

function inspectMessage(message: Flight | undefined): Inspected | null {
  return message === undefined ? null : { message }
}

function inspectLeader(context: ScenarioContext): Inspected | null {
  const leader = oldLeader(context)
  return leader && { node: leader.id }
}

function lastText(context: ScenarioContext): string {
  const { logRepair, space } = context.texts
  const [leader, who] = [oldLeader(context)!, followerName(context)]
  const matches = logRepair.matches(who, progressOf(context)!.matchIndex)
  const overwritten = context.began.edits.filter(({ agreed }) => !agreed)
  return overwritten.every((edit) => hasEdit(leader, edit)) ? matches + space + logRepair.resent(who) : matches
}
