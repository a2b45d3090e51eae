/**
 * The membership scenario: a tab joins as a learner and gets a vote, and another leaves. The autopilot makes each
 * change.
 */
import { majorityOf } from '../../../shared/raft/quorum.ts'
import type { NodeId } from '../../../shared/raft/types.ts'
import type { ClusterFrame, DrawnNode } from '../../../shared/trace/types.ts'
import { isJoining, leaderIn, nodeIn } from '../playback/queries.ts'
import { displayName, type Inspected, type Scenario, type ScenarioContext } from './scenario-steps.ts'

/** The last of four participants. With three voters before it, its vote changes the size of a majority. */
const NEWCOMER: NodeId = 'dov'

export const MEMBERSHIP: Scenario = {
  id: 'membership',
  nodes: 4,
  begins: 'with a leader',
  setup: { hasNewcomer: true },
  steps: [
    {
      text: ({ now, name, texts }) => texts.membership.open(...quorumIn(now), name(NEWCOMER)),
      offers: ({ name, texts }) => [
        { label: texts.membership.openButton(name(NEWCOMER)), actions: [{ do: 'open', node: NEWCOMER }] },
      ],
      until: ({ now }) => nodeIn(now, NEWCOMER) !== null,
    },
    {
      text: ({ name, texts }) => texts.membership.notMember(name(NEWCOMER)),
      until: ({ now }) => leaderIn(now)?.progress?.some(({ node }) => node === NEWCOMER) === true,
    },
    {
      text: ({ now, name, texts }) => texts.membership.learner(name(NEWCOMER), ...quorumIn(now)),
      inspect: inspectLeader,
      until: ({ now }) => hasVote(now) || isCaughtUp(now),
    },
    {
      text: ({ name, texts }) => texts.membership.caughtUp(name(NEWCOMER)),
      question: ({ texts: { membership } }) => ({
        text: membership.question,
        answers: [membership.someOf(2, 3), membership.someOf(3, 4), membership.someOf(4, 4)],
        right: 1,
      }),
      until: ({ now }) => hasVote(now),
    },
    {
      text: ({ now, texts }) => texts.membership.appended(...quorumIn(now)),
      inspect: inspectLeader,
      until: ({ now }) => hasVote(now) && isConfigurationCommitted(now),
    },
    {
      text: (context) =>
        context.texts.membership.leave(context.name(NEWCOMER), displayName(context, leaverIn(context.now))),
      offers: ({ now, name, texts }) => {
        const leaver = leaverIn(now)
        return leaver === null
          ? []
          : [{ label: texts.membership.leaveButton(name(leaver.id)), actions: [{ do: 'leave', node: leaver.id }] }]
      },
      until: (context) => removedVoters(context).length > 0 && isConfigurationCommitted(context.now),
    },
    {
      text: (context) =>
        context.texts.membership.removed(context.name(removedVoters(context)[0]!), ...quorumIn(context.now)),
    },
  ],
}

/** The size of a majority and the number of voters, in the leader's newest configuration. */
function quorumIn(frame: ClusterFrame): readonly [majority: number, voters: number] {
  const count = leaderIn(frame)?.voters.length ?? 0
  return [majorityOf(count), count]
}

function inspectLeader({ now }: ScenarioContext): Inspected | null {
  const leader = leaderIn(now)
  return leader && { node: leader.id }
}

function hasVote(frame: ClusterFrame): boolean {
  return leaderIn(frame)?.voters.includes(NEWCOMER) === true
}

/** True if the leader knows that the newcomer has stored every committed entry. */
function isCaughtUp(frame: ClusterFrame): boolean {
  const [leader, newcomer] = [leaderIn(frame), nodeIn(frame, NEWCOMER)]
  if (leader === null || newcomer === null || isJoining(newcomer)) return false
  return leader.progress?.some(({ node, matchIndex }) => node === NEWCOMER && matchIndex >= leader.commitIndex) === true
}

function isConfigurationCommitted(frame: ClusterFrame): boolean {
  const leader = leaderIn(frame)
  return (
    leader?.log.cells.every(({ kind }, k) => kind !== 'configuration' || leader.log.first + k <= leader.commitIndex) ===
    true
  )
}

/** The voter that is asked to leave: one of the first members, and a running one if possible. */
function leaverIn(frame: ClusterFrame): DrawnNode | null {
  const leader = leaderIn(frame)
  const others = frame.nodes.filter(
    ({ id }) => id !== NEWCOMER && id !== leader?.id && leader?.voters.includes(id) === true,
  )
  return others.findLast(({ state }) => state === 'up') ?? others.at(-1) ?? null
}

/** The first members that have no vote in the leader's newest configuration. */
function removedVoters({ now, began }: ScenarioContext): readonly NodeId[] {
  const leader = leaderIn(now)
  return leader === null ? [] : began.nodes.map(({ id }) => id).filter((id) => !leader.voters.includes(id))
}
