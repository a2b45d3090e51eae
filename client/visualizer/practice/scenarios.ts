/** The practice scenarios. Each step shows a text until its condition holds. */
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import {
  candidateIn,
  doAllFollow,
  doLogsAgree,
  editsSince,
  hasEdit,
  knowsCommitted,
  latestTerm,
  leaderIn,
  votesIn,
} from '../playback/queries.ts'
import {
  addButton,
  restoreButtons,
  displayName,
  hasChallenger,
  hasSuccessor,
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
import type { DrawnNode, Edit, ClusterFrame, Participant, UserAction } from '../../../shared/trace/types.ts'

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
          context.now.nodes.find(({ role }) => role === 'follower'),
        ),
      ],
      accepts: (action, _, { now }) => action.do === 'add' && action.node !== leaderIn(now)?.id,
      until: (context) => someEdit(context, () => true),
    },
    {
      text: (context) => {
        const [edit] = editsSince(context.now, context.began)
        return context.texts.oneEdit.sends(context.name(edit!.askedOf), displayName(context, leaderIn(context.now)))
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
      text: (context) => context.texts.oneEdit.committed(displayName(context, leaderIn(context.now))),
      until: isOnEveryList,
    },
    { text: ({ texts }) => texts.oneEdit.known },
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
      accepts: (action, _, context) =>
        action.do === 'pause' || action.do === 'leave'
          ? action.node === oldLeader(context)?.id
          : sidesOf(action, context)?.here.length === 1,
      until: (context) => oldLeader(context)?.state !== 'up' || context.now.faults.length > 0,
    },
    {
      text: (context) =>
        hasLeft(context)
          ? context.texts.leaderGone.farewell(displayName(context, oldLeader(context)))
          : context.texts.leaderGone.silence,
      until: (context) => hasChallenger(context) || hasSuccessor(context),
    },
    {
      text: (context) =>
        context.texts.leaderGone.asks(displayName(context, candidateIn(context.now)), latestTerm(context.now)),
      until: hasSuccessor,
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
      until: isOldFollowing,
    },
    { text: (context) => context.texts.leaderGone.follows(displayName(context, oldLeader(context))) },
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
      until: (context) => campaigning(context).filter(({ term }) => term === latestTerm(context.now)).length === 2,
    },
    {
      text: ({ texts }) => texts.splitVote.both,
      until: ({ now }) => [...votesIn(now).values()].filter((voters) => voters.length === 2).length === 2,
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
      text: (context) =>
        context.texts.splitVote.won(displayName(context, leaderIn(context.now)), latestTerm(context.now)),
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
      accepts: (action, _, context) => sidesOf(action, context)?.here.length === 2,
      until: ({ now }) => now.faults.length > 0,
    },
    {
      text: (context) =>
        context.texts.cutInTwo.silence(
          context.texts.list(partition(context).there.map(context.name)),
          displayName(context, oldLeader(context)),
        ),
      question: ({ texts }) => {
        const { text, none, one, two } = texts.questions.cutInTwo
        return { text, answers: [none, one, two], right: 2 }
      },
      assumes: isOldUnaware,
      until: hasSuccessor,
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
      accepts: (action, offered, context) => {
        const { here } = partition(context)
        return action.do === 'add' && offered.do === 'add' && here.includes(action.node) === here.includes(offered.node)
      },
      assumes: isOldUnaware,
      until: (context) => {
        const pending = editOn('here', context)
        return (
          editOn('there', context)?.agreed === true && pending !== undefined && hasEdit(oldLeader(context)!, pending)
        )
      },
    },
    {
      text: (context) => context.texts.cutInTwo.onlyOne(editOn('there', context)!.text, editOn('here', context)!.text),
      offers: ({ texts }) => [{ label: texts.offers.mend, actions: [{ do: 'mend' }] }],
      assumes: (context) => isOldUnaware(context) || oldLeader(context)?.term === latestTerm(context.now),
      until: isOldFollowing,
    },
    {
      text: (context) => context.texts.cutInTwo.laterTerm(displayName(context, leaderIn(context.began))),
      until: ({ now }) => doLogsAgree(now),
    },
    {
      text: (context) => context.texts.cutInTwo.rolledBack(editOn('here', context)!.text),
      until: isOnEveryList,
    },
    { text: ({ texts }) => texts.cutInTwo.onEveryList },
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

/** True if every node knows that the scenario's edits are committed. */
function isOnEveryList({ now, began }: ScenarioContext): boolean {
  return editsSince(now, began).every((edit) => now.nodes.every((node) => knowsCommitted(node, edit)))
}

function hasLeft({ events }: ScenarioContext): boolean {
  return events.some((event) => event.is === 'deed' && event.deed.do === 'leave')
}

/** True while the initial leader believes that it leads. With check-quorum, it steps down if the user waits. */
function isOldUnaware(context: ScenarioContext): boolean {
  return oldLeader(context)?.role === 'leader'
}

/** The initial leader's side of a partition, and the other side. */
interface Sides {
  readonly here: readonly NodeId[]
  readonly there: readonly NodeId[]
}

/** Null unless the action partitions the whole network. */
function sidesOf(action: UserAction, { began }: ScenarioContext): Sides | null {
  if (action.do !== 'cut' || action.some.length + action.others.length < began.nodes.length) return null
  const { some, others } = action
  return some.includes(leaderIn(began)!.id) ? { here: some, there: others } : { here: others, there: some }
}

/** The partition that the user made in the first step. */
function partition(context: ScenarioContext): Sides {
  return sidesOf(context.events.find((event) => event.is === 'deed')!.deed, context)!
}

/** The edit that the user made on this side of the partition. */
function editOn(side: keyof Sides, context: ScenarioContext): Edit | undefined {
  return editsSince(context.now, context.began).find(({ askedOf }) => partition(context)[side].includes(askedOf))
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
      until: isOnEveryList,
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
  return [{ label, actions: away.map(({ id }) => ({ do: 'resume', node: id })) }]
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
