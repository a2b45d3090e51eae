/** Lessons about Raft: texts that each wait for something to happen, whatever makes it happen. */
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import {
  candidateIn,
  doAllFollow,
  doLogsAgree,
  editsSince,
  holds,
  isWhole,
  knowsCommitted,
  latestTerm,
  leaderIn,
  nodeIn,
  sideOf,
  termOf,
  votesIn,
} from '../playback/queries.ts'
import {
  add,
  bringBack,
  called,
  doesOldLead,
  hasChallenger,
  hasSuccessor,
  isMajority,
  isOldAway,
  isOldFollowing,
  isSeen,
  oldLeader,
  type LessonButton,
  type Scenario,
  type Scene,
} from './scenario-steps.ts'
import type { DrawnNode, Edit, ClusterFrame, Participant } from '../../../shared/trace/types.ts'

const ELECTION: Scenario = {
  id: 'election',
  nodes: 5,
  begins: 'with nobody',
  isLucky: (end) => latestTerm(end) === 1,
  steps: [
    {
      text: ({ says }) => says.election.purpose,
      until: () => true,
    },
    {
      text: ({ says }) => says.election.timers,
      until: ({ now }) => candidateIn(now) !== null,
    },
    {
      text: (scene) => scene.says.election.candidate(called(scene, candidateIn(scene.now)), latestTerm(scene.now)),
      until: ({ now }) => [...votesIn(now).values()].some((voters) => voters.length > 1),
    },
    {
      text: ({ says }) => says.election.votes,
      until: ({ now }) => leaderIn(now) !== null,
    },
    {
      text: (scene) => scene.says.election.leader(called(scene, leaderIn(scene.now))),
      until: ({ now }) => doAllFollow(now),
    },
    { text: ({ says }) => says.election.heartbeats },
  ],
}

const ONE_EDIT: Scenario = {
  id: 'one-edit',
  nodes: 5,
  begins: 'with a leader',
  steps: [
    {
      text: ({ says }) => says.oneEdit.add,
      offers: (scene) => [
        add(
          scene,
          'Rope',
          scene.now.nodes.find(({ role, state }) => role === 'follower' && state === 'up'),
        ),
      ],
      // The leader's own edits need no message.
      until: (scene) => isSeen(scene, (edit) => isAtLeader(scene.now, edit, (leader) => edit.askedOf !== leader.id || holds(leader, edit))),
    },
    {
      text: (scene) => {
        const leader = leaderIn(scene.now)
        const sent = editsSince(scene.now, scene.began).find(({ askedOf }) => askedOf !== leader?.id)
        return scene.says.oneEdit.sends(called(scene, nodeIn(scene.now, sent?.askedOf ?? null)), called(scene, leader))
      },
      until: (scene) => isSeen(scene, (edit) => isAtLeader(scene.now, edit, holds)),
    },
    {
      text: (scene) => scene.says.oneEdit.written(called(scene, leaderIn(scene.now))),
      until: (scene) => isSeen(scene, (edit) => isAtLeader(scene.now, edit, knowsCommitted)),
    },
    {
      text: (scene) => {
        const [leader, { oneEdit, log, edit }] = [leaderIn(scene.now), scene.says]
        const who = called(scene, leader)
        const earlier = editsSince(scene.now, scene.began).find((one) => leader !== null && termOf(leader, one) < leader.term)
        return earlier === undefined ? oneEdit.committed(who) : log.commitsEarlier(who, edit(earlier.text, 1))
      },
      until: (scene) => isSeen(scene, (edit) => scene.now.nodes.every((node) => node.state !== 'up' || knowsCommitted(node, edit))),
    },
    { text: ({ says }) => says.oneEdit.known },
  ],
}

const LEADER_GONE: Scenario = {
  id: 'leader-gone',
  nodes: 5,
  begins: 'with a leader',
  isLucky: isSecondElectionClean,
  steps: [
    {
      text: (scene) => scene.says.leaderGone.stop(called(scene, leaderIn(scene.began))),
      offers: ({ began, name, says }) => {
        const old = leaderIn(began)
        return old === null ? [] : [{ label: says.offers.crash(name(old.id)), deeds: [{ do: 'crash', node: old.id }] }]
      },
      until: (scene) => isOldAway(scene) || hasChallenger(scene) || hasSuccessor(scene),
    },
    {
      text: (scene) => (hasLeft(scene) ? scene.says.leaderGone.farewell(called(scene, oldLeader(scene))) : scene.says.leaderGone.silence),
      until: (scene) => hasChallenger(scene) || hasSuccessor(scene) || isOldBack(scene),
    },
    {
      text: (scene) => scene.says.leaderGone.asks(called(scene, candidateIn(scene.now)), latestTerm(scene.now)),
      until: (scene) => hasSuccessor(scene) || isOldBack(scene),
    },
    {
      text: (scene) =>
        scene.says.leaderGone.bringBack(called(scene, leaderIn(scene.now)), latestTerm(scene.now), called(scene, leaderIn(scene.began))),
      offers: (scene) => bringBack(scene, oldLeader(scene)),
      until: isOldBack,
    },
    {
      text: (scene) => {
        const old = called(scene, oldLeader(scene))
        return doesOldLead(scene) ? scene.says.leaderGone.leadsStill(old, latestTerm(scene.now)) : scene.says.leaderGone.follows(old)
      },
    },
  ],
}

/** Two nodes campaign together only if their timers expire within this time. Otherwise the later one is asked for its vote first. */
const TOGETHER_MS: Millis = 15

const SPLIT_VOTE: Scenario = {
  id: 'split-vote',
  nodes: 4,
  begins: 'with nobody',
  // The second time one of them is alone, so that it is clear why it wins.
  isLucky: (end) => latestTerm(end) === 2 && votesIn(end).size === 1,
  isOnlyOnPaper: true,
  mayCome: ({ nodes }) => {
    const [first = 0, second = 0] = nodes.map(({ deadline }) => deadline ?? 0).toSorted((a, b) => a - b)
    return second - first < TOGETHER_MS
  },
  steps: [
    {
      text: ({ says }) => says.splitVote.together,
      until: ({ now }) =>
        leaderIn(now) !== null || now.nodes.filter(({ role, term }) => role === 'candidate' && term === latestTerm(now)).length === 2,
    },
    {
      text: ({ says }) => says.splitVote.both,
      until: ({ now }) => leaderIn(now) !== null || [...votesIn(now).values()].filter((voters) => voters.length === 2).length === 2,
    },
    {
      text: ({ says }) => says.splitVote.nobody,
      until: ({ now }) => leaderIn(now) !== null,
    },
    {
      text: (scene) => {
        const { now, began, says } = scene
        const say = latestTerm(now) === latestTerm(began) + 1 ? says.splitVote.notSplit : says.splitVote.won
        return say(called(scene, leaderIn(now)), latestTerm(now))
      },
    },
  ],
}

const CUT_IN_TWO: Scenario = {
  id: 'cut-in-two',
  nodes: 5,
  begins: 'with a leader',
  isLucky: isSecondElectionClean,
  steps: [
    {
      text: ({ says }) => says.cutInTwo.cut,
      offers: cutAround,
      until: (scene) => {
        const [here, there] = sidesOf(scene)
        return !isMajority(scene.now, here) && isMajority(scene.now, there) && isWhole(scene.now, there)
      },
    },
    {
      text: (scene) => scene.says.cutInTwo.silence(scene.says.list(sidesOf(scene)[1].map(scene.name)), called(scene, oldLeader(scene))),
      until: (scene) => (oldLeader(scene)?.role === 'leader' && hasSuccessor(scene)) || isMended(scene),
    },
    {
      text: ({ says }) => says.cutInTwo.twoLeaders,
      offers: (scene) => [
        {
          label: scene.says.offers.addBoth('Rope', 'Kite'),
          deeds: [...add(scene, 'Rope', leaderIn(scene.now)).deeds, ...add(scene, 'Kite', oldLeader(scene)).deeds],
        },
      ],
      until: (scene) => (ropeIn(scene) !== undefined && kiteIn(scene) !== undefined) || isMended(scene),
    },
    {
      text: (scene) => scene.says.cutInTwo.onlyOne(ropeIn(scene)?.text ?? '', kiteIn(scene)?.text ?? '', sidesOf(scene)[0].length),
      offers: ({ says }) => [{ label: says.offers.mend, deeds: [{ do: 'mend' }] }],
      until: (scene) => isOldFollowing(scene) || isMended(scene),
    },
    {
      text: (scene) => scene.says.cutInTwo.laterTerm(called(scene, leaderIn(scene.began))),
      until: (scene) => doLogsAgree(scene.now) || doesOldLead(scene),
    },
    {
      text: ({ now, began, says }) => says.cutInTwo.rolledBack(editsSince(now, began).find(({ agreed }) => !agreed)?.text ?? ''),
      until: (scene) => editsSince(scene.now, scene.began).every(({ agreed }) => agreed) || doesOldLead(scene),
    },
    {
      text: (scene) => {
        const { cutInTwo } = scene.says
        if (doesOldLead(scene)) return cutInTwo.leadsStill(called(scene, oldLeader(scene)))
        const count = editsSince(scene.now, scene.began).length
        return count < 2 ? cutInTwo.same : cutInTwo.onEveryList(count)
      },
    },
  ],
}

/** One candidate alone, and all votes for it: split votes have a scenario of their own. */
function isSecondElectionClean(end: ClusterFrame): boolean {
  return leaderIn(end)?.term === 2 && latestTerm(end) === 2 && votesIn(end).size === 1
}

function isAtLeader(now: ClusterFrame, edit: Edit, has: (node: DrawnNode, edit: Edit) => boolean): boolean {
  const leader = leaderIn(now)
  return leader !== null && has(leader, edit)
}

function hasLeft(scene: Scene): boolean {
  const old = oldLeader(scene)
  return scene.deeds.some((deed) => deed.do === 'leave' && deed.node === old?.id)
}

/** The first leader reaches a majority again, and leads or follows a leader. */
function isOldBack(scene: Scene): boolean {
  return !isOldAway(scene) && (isOldFollowing(scene) || (doesOldLead(scene) && doAllFollow(scene.now)))
}

/** All nodes reach each other and follow one leader. */
function isMended({ now }: Scene): boolean {
  return (
    isWhole(
      now,
      now.nodes.map(({ id }) => id),
    ) && doAllFollow(now)
  )
}

/** The old leader's side of the partition, and the other side. */
function sidesOf({ now, began }: Scene): readonly [here: readonly NodeId[], there: readonly NodeId[]] {
  const old = leaderIn(began)
  const here = old === null ? [] : sideOf(now, old.id)
  return [here, now.nodes.flatMap(({ id }) => (here.includes(id) ? [] : [id]))]
}

/** An edit that was agreed on the other side of the partition. */
function ropeIn(scene: Scene): Edit | undefined {
  const [, there] = sidesOf(scene)
  return editsSince(scene.now, scene.began).findLast(({ agreed, askedOf }) => agreed && there.includes(askedOf))
}

/** An edit that is in the old leader's log but not agreed. */
function kiteIn(scene: Scene): Edit | undefined {
  const [here] = sidesOf(scene)
  const old = oldLeader(scene)
  return editsSince(scene.now, scene.began).findLast(
    (edit) => !edit.agreed && here.includes(edit.askedOf) && old !== null && holds(old, edit),
  )
}

function cutAround({ now, began, says }: Scene): readonly LessonButton[] {
  const old = leaderIn(began)
  const companion = now.nodes.find(({ id }) => id !== old?.id)
  if (old === null || companion === undefined) return []
  const some = [old.id, companion.id]
  return [{ label: says.offers.cut, deeds: [{ do: 'cut', some, others: now.nodes.flatMap(({ id }) => (some.includes(id) ? [] : [id])) }] }]
}

// The scenario of a list that a server keeps (A17): the server leads, and nobody waits for a phone that sleeps.

/** The first lighthouse. */
const PHAROS: Participant = { node: 'pharos', person: 'pharos', name: 'Pharos' }

export const KEPT_LIST: Scenario = {
  id: 'kept-list',
  nodes: 4,
  keeper: PHAROS,
  begins: 'with a leader',
  isLucky: (end) => leaderIn(end)?.id === PHAROS.node && latestTerm(end) === 1,
  steps: [
    {
      text: (scene) => scene.says.keptList.leads(PHAROS.name, called(scene, awake(scene.now))),
      offers: sleep,
      until: ({ now }) => asleep(now).length > 0,
    },
    {
      text: (scene) => scene.says.keptList.noVote(called(scene, asleep(scene.now)[0] ?? null), called(scene, awake(scene.now))),
      offers: sleep,
      until: ({ now }) => asleep(now).length > 1,
    },
    {
      text: (scene) => scene.says.keptList.add(called(scene, awake(scene.now))),
      offers: (scene) => [add(scene, 'Rope', awake(scene.now))],
      until: (scene) => isSeen(scene, ({ agreed }) => agreed),
    },
    {
      text: ({ now, began, says }) => says.keptList.agreed(editsSince(now, began).find(({ agreed }) => agreed)?.text ?? ''),
      offers: wake,
      until: (scene) => isSeen(scene, (edit) => scene.now.nodes.every((node) => node.state === 'up' && knowsCommitted(node, edit))),
    },
    { text: ({ says }) => says.keptList.woken },
  ],
}

/** The first phone that is not asleep. */
function awake({ nodes }: ClusterFrame): DrawnNode | null {
  return nodes.find(({ id, state }) => id !== PHAROS.node && state === 'up') ?? null
}

/** The phones that sleep and have no vote. None while the leader waits for a majority to agree on that. */
function asleep(now: ClusterFrame): readonly DrawnNode[] {
  const leader = leaderIn(now)
  if (leader === null || leader.commitIndex < leader.log.first + leader.log.cells.length - 1) return []
  return now.nodes.filter(({ id, state }) => state !== 'up' && !leader.voters.includes(id))
}

function sleep({ now, says, name }: Scene): readonly LessonButton[] {
  const next = awake(now)
  return next === null ? [] : [{ label: says.offers.pause(name(next.id)), deeds: [{ do: 'pause', node: next.id }] }]
}

function wake({ now, says, name }: Scene): readonly LessonButton[] {
  const away = now.nodes.filter(({ state }) => state !== 'up')
  const label = says.offers.resume(says.list(away.map(({ id }) => name(id))))
  return [{ label, deeds: away.map(({ id, state }) => ({ do: state === 'paused' ? 'resume' : 'open', node: id })) }]
}

/** In the recommended order. */
export const SCENARIOS: readonly Scenario[] = [ELECTION, ONE_EDIT, LEADER_GONE, SPLIT_VOTE, CUT_IN_TWO, KEPT_LIST]
