/**
 * The snapshot scenario: the leader compacts entries that an absent node needs, and sends it InstallSnapshot when it
 * returns.
 */
import type { Index, NodeId } from '../../../shared/raft/types.ts'
import type { DrawnNode, Flight, MessageSummary } from '../../../shared/trace/types.ts'
import { leaderIn, nodeIn } from '../playback/queries.ts'
import { addButton, displayName, restoreButtons, type Scenario, type ScenarioContext } from './scenario-steps.ts'

const ITEMS = ['Rope', 'Kite', 'Tent'] as const
/** Bytes of log. The last of `ITEMS` crosses this threshold. */
const SNAPSHOT_AFTER = 470

export const SNAPSHOT: Scenario = {
  id: 'snapshot',
  nodes: 5,
  begins: 'with a leader',
  setup: { snapshotAfter: SNAPSHOT_AFTER, settings: { logTail: 0 } },
  steps: [
    {
      text: (context) => context.texts.snapshot.crash(context.name(lastFollower(context))),
      offers: (context) => {
        const node = lastFollower(context)
        return [{ label: context.texts.offers.crash(context.name(node)), actions: [{ do: 'crash', node }] }]
      },
      until: (context) => absent(context)?.state !== 'up',
    },
    {
      text: (context) => context.texts.snapshot.away(absentName(context), lastIndexOf(absent(context))),
      offers: (context) => [
        {
          label: context.texts.snapshot.addButton,
          actions: ITEMS.flatMap((item) => addButton(context, item, leaderIn(context.now)).actions),
        },
      ],
      accepts: (action) => action.do === 'add',
      until: needsSnapshot,
    },
    {
      text: (context) =>
        context.texts.snapshot.compacted(leaderName(context), leaderIn(context.now)?.snapshotIndex ?? 0),
      offers: (context) => [addButton(context, 'Oats', leaderIn(context.now))],
      accepts: (action) => action.do === 'add',
      until: (context) => {
        const leader = leaderIn(context.now)
        return leader !== null && leader.commitIndex >= leader.log.first
      },
    },
    {
      text: (context) => {
        const [needed, first] = [lastIndexOf(absent(context)) + 1, leaderIn(context.now)?.log.first ?? 0]
        return context.texts.snapshot.restart(absentName(context), needed, leaderName(context), first)
      },
      offers: (context) => restoreButtons(context, absent(context)),
      question: (context) => {
        const { question, answers } = context.texts.snapshot
        return {
          text: question(absentName(context)),
          answers: [answers.entries, answers.nothing, answers.snapshot],
          right: 2,
        }
      },
      until: (context) => snapshotSent(context) !== null,
    },
    {
      text: (context) => {
        const { from, fields } = snapshotSent(context)!
        return context.texts.snapshot.sends(context.name(from), fields?.lastIncludedIndex ?? 0)
      },
      inspect: (context) => {
        const message = snapshotSent(context)
        return message && { message }
      },
      until: hasInstalled,
    },
    {
      text: (context) => context.texts.snapshot.installed(absentName(context), absent(context)?.snapshotIndex ?? 0),
      inspect: (context) => {
        const node = absent(context)
        return node && { node: node.id }
      },
      until: isCaughtUp,
    },
    {
      text: (context) => context.texts.snapshot.caughtUp(absentName(context)),
    },
  ],
}

function lastFollower({ began }: ScenarioContext): NodeId {
  return began.nodes.findLast(({ role }) => role !== 'leader')!.id
}

/** The node that the user is asked to crash, in its current state. */
function absent(context: ScenarioContext): DrawnNode | null {
  return nodeIn(context.now, lastFollower(context))
}

function absentName(context: ScenarioContext): string {
  return displayName(context, absent(context))
}

function leaderName(context: ScenarioContext): string {
  return displayName(context, leaderIn(context.now))
}

function lastIndexOf(node: DrawnNode | null): Index {
  return node === null ? 0 : node.log.first + node.log.cells.length - 1
}

/** True if the leader's log no longer has the entry that the absent node needs next. */
function needsSnapshot(context: ScenarioContext): boolean {
  const leader = leaderIn(context.now)
  return leader !== null && leader.log.first > lastIndexOf(absent(context)) + 1
}

function isCaughtUp(context: ScenarioContext): boolean {
  const [node, leader] = [absent(context), leaderIn(context.now)]
  return node?.state === 'up' && leader !== null && node.leader === leader.id && node.commitIndex >= leader.commitIndex
}

/** A transfer begins with an empty chunk. This snapshot is small, so the next chunk is all of it. */
function isLastChunk({ type, fields }: MessageSummary): boolean {
  return type === 'InstallSnapshot' && fields?.done === true
}

/** The newest message that carried a snapshot to the absent node. Its arrival time is not known yet when it is sent. */
function snapshotSent(context: ScenarioContext): Flight | null {
  const to = absent(context)?.id
  const sent = context.events.flatMap((event) =>
    event.is === 'turn'
      ? event.said.filter((one) => one.to === to && isLastChunk(one)).map((one) => ({ ...one, left: event.at }))
      : [],
  )
  const newest = sent.at(-1)
  return newest === undefined ? null : { ...newest, arrives: null }
}

function hasInstalled(context: ScenarioContext): boolean {
  const id = absent(context)?.id
  return context.events.some(
    (event) =>
      event.is === 'turn' &&
      event.node === id &&
      event.now.snapshotIndex !== undefined &&
      event.heard.some(isLastChunk),
  )
}
