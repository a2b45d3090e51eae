/**
 * The membership scenario: a tab joins as a learner and gets a vote, and another leaves. The autopilot makes each
 * change.
 */
import { majorityOf } from '../../../shared/raft/quorum.ts'
import type { NodeId } from '../../../shared/raft/types.ts'
import type { ClusterFrame } from '../../../shared/trace/types.ts'
import { isJoining, leaderIn, nodeIn } from '../playback/queries.ts'
import type { Inspected, Scenario, ScenarioContext } from './scenario-steps.ts'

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
      text: ({ began, name, texts }) => texts.membership.leave(name(NEWCOMER), name(leaverIn(began))),
      offers: ({ began, name, texts }) => {
        const node = leaverIn(began)
        return [{ label: texts.membership.leaveButton(name(node)), actions: [{ do: 'leave', node }] }]
      },
      until: ({ now, began }) =>
        leaderIn(now)?.voters.includes(leaverIn(began)) === false && isConfigurationCommitted(now),
    },
    {
      text: ({ now, began, name, texts }) => texts.membership.removed(name(leaverIn(began)), ...quorumIn(now)),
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

/** The voter that is asked to leave: a follower among the first members. */
function leaverIn({ nodes }: ClusterFrame): NodeId {
  return nodes.findLast(({ id, role }) => id !== NEWCOMER && role !== 'leader')!.id
}
