/** The practice scenarios. Each step shows a text until its condition holds, however that comes about. */
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import {
  candidateIn,
  doAllFollow,
  doLogsAgree,
  editsSince,
  hasEdit,
  areConnected,
  knowsCommitted,
  latestTerm,
  leaderIn,
  nodeIn,
  sideOf,
  termOf,
  votesIn,
} from '../playback/queries.ts'
import {
  addButton,
  restoreButtons,
  displayName,
  doesOldLead,
  hasChallenger,
  hasSuccessor,
  isMajority,
  isOldAway,
  isOldFollowing,
  someEdit,
  oldLeader,
  type StepButton,
  type Scenario,
  type ScenarioContext,
} from './scenario-steps.ts'
import { LOG_REPAIR } from './log-repair.ts'
import { FIGURE_8 } from './figure-8.ts'
import { MEMBERSHIP } from './membership.ts'
import { SNAPSHOT } from './snapshot.ts'
import { isPreVote } from '../../../shared/trace/message-summary.ts'
import type { DrawnNode, Edit, ClusterFrame, Participant } from '../../../shared/trace/types.ts'

const ELECTION: Scenario = {
  id: 'election',
  nodes: 5,
  begins: 'with nobody',
  isLucky: (end) => latestTerm(end) === 1,
  steps: [
    {
      text: ({ texts }) => texts.election.purpose,
      until: () => true,
    },
    {
      text: ({ texts }) => texts.election.timers,
      until: (context) => campaigning(context).length > 0,
    },
    {
      text: (context) =>
        context.texts.election.candidate(displayName(context, candidateIn(context.now)), latestTerm(context.now)),
      question: ({ texts: { questions } }) => ({
        text: questions.election.text,
        answers: [questions.election.refuse, questions.election.grant, questions.election.compete],
        right: 1,
      }),
      until: ({ now }) => [...votesIn(now).values()].some((voters) => voters.length > 1),
    },
    {
      text: ({ texts }) => texts.election.votes,
      until: ({ now }) => leaderIn(now) !== null,
    },
    {
      text: (context) => context.texts.election.leader(displayName(context, leaderIn(context.now))),
      until: ({ now }) => doAllFollow(now),
    },
    { text: ({ texts }) => texts.election.heartbeats },
  ],
}

const ONE_EDIT: Scenario = {
  id: 'one-edit',
  nodes: 5,
  begins: 'with a leader',
  steps: [
    {
      text: ({ texts }) => texts.oneEdit.add,
      offers: (context) => [
        addButton(
          context,
          'Rope',
          context.now.nodes.find(({ role, state }) => role === 'follower' && state === 'up'),
        ),
      ],
      // The leader's own edits need no message.
      until: (context) =>
        someEdit(context, (edit) =>
          isAtLeader(context.now, edit, (leader) => edit.askedOf !== leader.id || hasEdit(leader, edit)),
        ),
    },
    {
      text: (context) => {
        const leader = leaderIn(context.now)
        const sent = editsSince(context.now, context.began).find(({ askedOf }) => askedOf !== leader?.id)
        return context.texts.oneEdit.sends(
          displayName(context, nodeIn(context.now, sent?.askedOf ?? null)),
          displayName(context, leader),
        )
      },
      until: (context) => someEdit(context, (edit) => isAtLeader(context.now, edit, hasEdit)),
    },
    {
      text: (context) => context.texts.oneEdit.written(displayName(context, leaderIn(context.now))),
      question: (context) => {
        const { text, one, two, all } = context.texts.questions.oneEdit
        return { text: text(displayName(context, leaderIn(context.now))), answers: [one, two, all], right: 1 }
      },
      until: (context) => someEdit(context, (edit) => isAtLeader(context.now, edit, knowsCommitted)),
    },
    {
      text: (context) => {
        const [leader, { oneEdit, log, edit }] = [leaderIn(context.now), context.texts]
        const who = displayName(context, leader)
        const earlier = editsSince(context.now, context.began).find(
          (one) => leader !== null && termOf(leader, one) < leader.term,
        )
        return earlier === undefined ? oneEdit.committed(who) : log.commitsEarlier(who, edit(earlier.text, 1))
      },
      until: (context) =>
        someEdit(context, (edit) => {
          const running = context.now.nodes.filter(({ state }) => state === 'up')
          return running.length > 0 && running.every((node) => knowsCommitted(node, edit))
        }),
    },
    { text: ({ now, texts }) => (areAllRunning(now) ? texts.oneEdit.known : texts.oneEdit.knownToRunning) },
  ],
}

const LEADER_GONE: Scenario = {
  id: 'leader-gone',
  nodes: 5,
  begins: 'with a leader',
  isLucky: isSecondElectionClean,
  steps: [
    {
      text: (context) => context.texts.leaderGone.stop(displayName(context, leaderIn(context.began))),
      offers: ({ began, name, texts }) => {
        const old = leaderIn(began)
        return old === null
          ? []
          : [{ label: texts.offers.crash(name(old.id)), actions: [{ do: 'crash', node: old.id }] }]
      },
      until: (context) => isOldAway(context) || hasChallenger(context) || hasSuccessor(context),
    },
    {
      text: (context) =>
        hasLeft(context)
          ? context.texts.leaderGone.farewell(displayName(context, oldLeader(context)))
          : context.texts.leaderGone.silence,
      until: (context) => hasChallenger(context) || hasSuccessor(context) || isOldBack(context),
    },
    {
      text: (context) =>
        context.texts.leaderGone.asks(displayName(context, candidateIn(context.now)), latestTerm(context.now)),
      until: (context) => hasSuccessor(context) || isOldBack(context),
    },
    {
      text: (context) =>
        context.texts.leaderGone.bringBack(
          displayName(context, leaderIn(context.now)),
          latestTerm(context.now),
          displayName(context, leaderIn(context.began)),
        ),
      offers: (context) => restoreButtons(context, oldLeader(context)),
      question: (context) => {
        const { text, leads, campaigns, follows } = context.texts.questions.leaderGone
        return { text: text(displayName(context, oldLeader(context))), answers: [leads, campaigns, follows], right: 2 }
      },
      until: isOldBack,
    },
    {
      text: (context) => {
        const old = displayName(context, oldLeader(context))
        return doesOldLead(context)
          ? context.texts.leaderGone.leadsStill(old, latestTerm(context.now))
          : context.texts.leaderGone.follows(old)
      },
    },
  ],
}

/**
 * Two nodes campaign together only if their timers expire within this time. Otherwise the later one is asked for its
 * vote first.
 */
const TOGETHER_MS: Millis = 15

const SPLIT_VOTE: Scenario = {
  id: 'split-vote',
  nodes: 4,
  begins: 'with nobody',
  // In the second term there is a single candidate, so that it is clear why it wins.
  isLucky: (end) => latestTerm(end) === 2 && votesIn(end).size === 1,
  isOnlyOnPaper: true,
  mayCome: ({ nodes }) => {
    const [first = 0, second = 0] = nodes.map(({ deadline }) => deadline ?? 0).toSorted((a, b) => a - b)
    return second - first < TOGETHER_MS
  },
  steps: [
    {
      text: ({ texts }) => texts.splitVote.together,
      until: (context) =>
        leaderIn(context.now) !== null ||
        campaigning(context).filter(({ term }) => term === latestTerm(context.now)).length === 2,
    },
    {
      text: ({ texts }) => texts.splitVote.both,
      until: ({ now }) =>
        leaderIn(now) !== null || [...votesIn(now).values()].filter((voters) => voters.length === 2).length === 2,
    },
    {
      text: ({ texts }) => texts.splitVote.nobody,
      question: ({ texts: { questions } }) => ({
        text: questions.splitVote.text,
        answers: [questions.splitVote.newTerm, questions.splitVote.changedVote],
        right: 0,
      }),
      until: ({ now }) => leaderIn(now) !== null,
    },
    {
      text: (context) => {
        const { now, began, texts } = context
        const say = latestTerm(now) === latestTerm(began) + 1 ? texts.splitVote.notSplit : texts.splitVote.won
        return say(displayName(context, leaderIn(now)), latestTerm(now))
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
      text: ({ texts }) => texts.cutInTwo.cut,
      offers: partitionButtons,
      until: (context) => {
        const [here, there] = sidesOf(context)
        return !isMajority(context.now, here) && isMajority(context.now, there) && areConnected(context.now, there)
      },
    },
    {
      text: (context) =>
        context.texts.cutInTwo.silence(
          context.texts.list(sidesOf(context)[1].map(context.name)),
          displayName(context, oldLeader(context)),
        ),
      question: ({ texts }) => {
        const { text, none, one, two } = texts.questions.cutInTwo
        return { text, answers: [none, one, two], right: 2 }
      },
      until: (context) => (oldLeader(context)?.role === 'leader' && hasSuccessor(context)) || isHealed(context),
    },
    {
      text: ({ texts }) => texts.cutInTwo.twoLeaders,
      offers: (context) => [
        {
          label: context.texts.offers.addBoth('Rope', 'Kite'),
          actions: [
            ...addButton(context, 'Rope', leaderIn(context.now)).actions,
            ...addButton(context, 'Kite', oldLeader(context)).actions,
          ],
        },
      ],
      until: (context) =>
        (agreedEdit(context) !== undefined && pendingEdit(context) !== undefined) || isHealed(context),
    },
    {
      text: (context) =>
        context.texts.cutInTwo.onlyOne(
          agreedEdit(context)?.text ?? '',
          pendingEdit(context)?.text ?? '',
          sidesOf(context)[0].length,
        ),
      offers: ({ texts }) => [{ label: texts.offers.mend, actions: [{ do: 'mend' }] }],
      until: (context) => isOldFollowing(context) || isHealed(context),
    },
    {
      text: (context) => context.texts.cutInTwo.laterTerm(displayName(context, leaderIn(context.began))),
      until: (context) => doLogsAgree(context.now) || doesOldLead(context),
    },
    {
      text: ({ now, began, texts }) =>
        texts.cutInTwo.rolledBack(editsSince(now, began).find(({ agreed }) => !agreed)?.text ?? ''),
      until: (context) => editsSince(context.now, context.began).every(({ agreed }) => agreed) || doesOldLead(context),
    },
    {
      text: (context) => {
        const { cutInTwo } = context.texts
        if (doesOldLead(context)) return cutInTwo.leadsStill(displayName(context, oldLeader(context)))
        const count = editsSince(context.now, context.began).length
        if (areAllRunning(context.now) && isHealed(context)) {
          return count < 2 ? cutInTwo.same : cutInTwo.onEveryList(count)
        }
        return count < 2 ? cutInTwo.sameIfConnected : cutInTwo.onConnectedLists(count)
      },
    },
  ],
}

/** True if term 2 had one candidate that got every vote. Split votes have their own scenario. */
function isSecondElectionClean(end: ClusterFrame): boolean {
  return leaderIn(end)?.term === 2 && latestTerm(end) === 2 && votesIn(end).size === 1
}

function isAtLeader(now: ClusterFrame, edit: Edit, has: (node: DrawnNode, edit: Edit) => boolean): boolean {
  const leader = leaderIn(now)
  return leader !== null && has(leader, edit)
}

function areAllRunning({ nodes }: ClusterFrame): boolean {
  return nodes.every(({ state }) => state === 'up')
}

function hasLeft(context: ScenarioContext): boolean {
  const old = oldLeader(context)
  return context.actions.some((action) => action.do === 'leave' && action.node === old?.id)
}

/** True if the initial leader reaches a majority again, and either leads or follows a leader. */
function isOldBack(context: ScenarioContext): boolean {
  return !isOldAway(context) && (isOldFollowing(context) || (doesOldLead(context) && doAllFollow(context.now)))
}

/** All nodes reach each other and follow one leader. */
function isHealed({ now }: ScenarioContext): boolean {
  return (
    areConnected(
      now,
      now.nodes.map(({ id }) => id),
    ) && doAllFollow(now)
  )
}

/** The old leader's side of the partition, and the other side. */
function sidesOf({ now, began }: ScenarioContext): readonly [here: readonly NodeId[], there: readonly NodeId[]] {
  const old = leaderIn(began)
  const here = old === null ? [] : sideOf(now, old.id)
  return [here, now.nodes.flatMap(({ id }) => (here.includes(id) ? [] : [id]))]
}

/**
 * The candidates whose vote requests have left. A candidate first saves its own vote, and a step about the requests
 * must show them.
 */
function campaigning({ now, events }: ScenarioContext): readonly DrawnNode[] {
  const requests = events
    .flatMap((event) => (event.is === 'turn' ? event.said : []))
    .filter((sent) => sent.type === 'RequestVote')
  return now.nodes.filter(
    ({ id, role, term, state }) =>
      role === 'candidate' &&
      state === 'up' &&
      requests.some((sent) => sent.from === id && sent.term === term && !isPreVote(sent)),
  )
}

/** The latest edit that was agreed on the side of the partition opposite the old leader. */
function agreedEdit(context: ScenarioContext): Edit | undefined {
  const [, there] = sidesOf(context)
  return editsSince(context.now, context.began).findLast(({ agreed, askedOf }) => agreed && there.includes(askedOf))
}

/** An edit that is in the old leader's log but not agreed. */
function pendingEdit(context: ScenarioContext): Edit | undefined {
  const [here] = sidesOf(context)
  const old = oldLeader(context)
  return editsSince(context.now, context.began).findLast(
    (edit) => !edit.agreed && here.includes(edit.askedOf) && old !== null && hasEdit(old, edit),
  )
}

function partitionButtons({ now, began, texts }: ScenarioContext): readonly StepButton[] {
  const old = leaderIn(began)
  const companion = now.nodes.find(({ id }) => id !== old?.id)
  if (old === null || companion === undefined) return []
  const some = [old.id, companion.id]
  return [
    {
      label: texts.offers.cut,
      actions: [{ do: 'cut', some, others: now.nodes.flatMap(({ id }) => (some.includes(id) ? [] : [id])) }],
    },
  ]
}

// The keeper scenario (A17): the keeper leads, and commits do not wait for sleeping phones.

/** The keeper, which is drawn as a lighthouse. */
const PHAROS: Participant = { node: 'pharos', person: 'pharos', name: 'Pharos' }

export const KEEPER_SCENARIO: Scenario = {
  id: 'kept-list',
  nodes: 4,
  keeper: PHAROS,
  begins: 'with a leader',
  isLucky: (end) => leaderIn(end)?.id === PHAROS.node && latestTerm(end) === 1,
  steps: [
    {
      text: (context) => context.texts.keptList.leads(PHAROS.name, displayName(context, awake(context.now))),
      offers: sleepButtons,
      until: ({ now }) => asleep(now).length > 0,
    },
    {
      text: (context) =>
        context.texts.keptList.noVote(
          displayName(context, asleep(context.now)[0] ?? null),
          displayName(context, awake(context.now)),
        ),
      offers: sleepButtons,
      until: ({ now }) => asleep(now).length > 1,
    },
    {
      text: (context) => context.texts.keptList.add(displayName(context, awake(context.now))),
      offers: (context) => [addButton(context, 'Rope', awake(context.now))],
      question: ({ texts: { questions } }) => ({
        text: questions.keptList.text,
        answers: [questions.keptList.atOnce, questions.keptList.later],
        right: 0,
      }),
      until: (context) => someEdit(context, ({ agreed }) => agreed),
    },
    {
      text: ({ now, began, texts }) =>
        texts.keptList.agreed(editsSince(now, began).find(({ agreed }) => agreed)?.text ?? ''),
      offers: wakeButtons,
      until: (context) =>
        someEdit(context, (edit) =>
          context.now.nodes.every((node) => node.state === 'up' && knowsCommitted(node, edit)),
        ),
    },
    { text: ({ texts }) => texts.keptList.woken },
  ],
}

/** The first phone that is not asleep. */
function awake({ nodes }: ClusterFrame): DrawnNode | null {
  return nodes.find(({ id, state }) => id !== PHAROS.node && state === 'up') ?? null
}

/** The sleeping phones that have lost their vote. Empty while that configuration change is uncommitted. */
function asleep(now: ClusterFrame): readonly DrawnNode[] {
  const leader = leaderIn(now)
  if (leader === null || leader.commitIndex < leader.log.first + leader.log.cells.length - 1) return []
  return now.nodes.filter(({ id, state }) => state !== 'up' && !leader.voters.includes(id))
}

function sleepButtons({ now, texts, name }: ScenarioContext): readonly StepButton[] {
  const next = awake(now)
  return next === null ? [] : [{ label: texts.offers.pause(name(next.id)), actions: [{ do: 'pause', node: next.id }] }]
}

function wakeButtons({ now, texts, name }: ScenarioContext): readonly StepButton[] {
  const away = now.nodes.filter(({ state }) => state !== 'up')
  const label = texts.offers.resume(texts.list(away.map(({ id }) => name(id))))
  return [{ label, actions: away.map(({ id, state }) => ({ do: state === 'paused' ? 'resume' : 'open', node: id })) }]
}

/** All scenarios, in the recommended order. */
export const SCENARIOS: readonly Scenario[] = [
  ELECTION,
  ONE_EDIT,
  LEADER_GONE,
  SPLIT_VOTE,
  CUT_IN_TWO,
  LOG_REPAIR,
  FIGURE_8,
  MEMBERSHIP,
  SNAPSHOT,
  KEEPER_SCENARIO,
]
