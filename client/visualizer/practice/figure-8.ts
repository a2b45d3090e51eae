/**
 * Figure 8 of the Raft paper (5.4.2): an entry of an earlier term is stored on a majority, and is then overwritten.
 * Partitions take the place of the paper's crashes, so that the first leader's state stays visible.
 *
 * The logs when the entry is on a majority, as the terms of their entries:
 *
 *   old        1 1 3     leads term 3
 *   follower   1 1 3
 *   voters     1 1
 *   rival      1 2       can still win with the two voters
 */
import type { NodeId, Term } from '../../../shared/raft/types.ts'
import type { ClusterFrame, DrawnNode, UserAction } from '../../../shared/trace/types.ts'
import type { NarrationTexts } from '../playback/narration-en.ts'
import { latestTerm, leaderIn, nodeIn } from '../playback/queries.ts'
import type { Inspected, Scenario, ScenarioContext, ScenarioStep } from './scenario-steps.ts'
import type { Script } from './script.ts'

const ITEM = 'Rope'
/** The index that the item and the rival's entry compete for. Index 1 is the first leader's no-op. */
const INDEX = 2

interface Roles {
  readonly old: NodeId
  readonly follower: NodeId
  readonly voters: readonly NodeId[]
  readonly rival: NodeId
}

/** The nodes' roles, from a frame of term 1. */
function rolesIn(first: ClusterFrame): Roles {
  const old = leaderIn(first)?.id ?? ''
  const [follower = '', ...rest] = first.nodes.flatMap(({ id }) => (id === old ? [] : [id]))
  return { old, follower, voters: rest.slice(0, -1), rival: rest.at(-1) ?? '' }
}

function termAtIndex(node: DrawnNode | null): Term | undefined {
  return node?.log.cells[INDEX - node.log.first]?.term
}

function hasLeaderSince(now: ClusterFrame, term: Term): boolean {
  return (leaderIn(now)?.term ?? 0) >= term
}

function leads(now: ClusterFrame, node: NodeId, term: Term): boolean {
  return leaderIn(now)?.id === node && leaderIn(now)?.term === term
}

/** True if the leader of term 3 knows that two followers have the item, which makes three of five. */
function isOnMajority(now: ClusterFrame): boolean {
  const leader = leaderIn(now)
  return leader?.term === 3 && (leader.progress ?? []).filter(({ matchIndex }) => matchIndex >= INDEX).length >= 2
}

/** True if both voters have an entry of this term at the contested index. */
function doVotersHave(term: Term, now: ClusterFrame, first: ClusterFrame): boolean {
  return rolesIn(first).voters.every((id) => termAtIndex(nodeIn(now, id)) === term)
}

function isIndexCommitted(now: ClusterFrame): boolean {
  return (leaderIn(now)?.commitIndex ?? 0) >= INDEX
}

function split(first: ClusterFrame): UserAction {
  const { old, follower, voters, rival } = rolesIn(first)
  return { do: 'cut', some: [old, follower], others: [...voters, rival] }
}

const SCRIPT: Script = {
  seed: 152,
  prelude: [
    {
      when: () => true,
      expects: (now) => latestTerm(now) === 1,
      actions: (_, first) => [split(first), { do: 'add', node: rolesIn(first).old, text: ITEM }],
    },
    { when: (now, first) => termAtIndex(nodeIn(now, rolesIn(first).follower)) === 1 },
  ],
  cues: [
    {
      when: (now) => hasLeaderSince(now, 2),
      expects: (now, first) => leads(now, rolesIn(first).rival, 2),
      actions: (_, first) => {
        const { old, follower, voters, rival } = rolesIn(first)
        return [{ do: 'mend' }, { do: 'cut', some: [rival], others: [old, follower, ...voters] }]
      },
    },
    { when: (now) => hasLeaderSince(now, 3), expects: (now, first) => leads(now, rolesIn(first).old, 3) },
    // The leader has just sent its entry of term 3 to the voter that answered. The partition drops it.
    {
      when: isOnMajority,
      expects: (now, first) => doVotersHave(1, now, first),
      actions: (_, first) => [{ do: 'mend' }, split(first)],
    },
    {
      when: (now) => latestTerm(now) > 3,
      expects: (now, first) => nodeIn(now, rolesIn(first).rival)?.term === 4,
    },
    { when: (now) => hasLeaderSince(now, 4), expects: (now, first) => leads(now, rolesIn(first).rival, 4) },
    { when: isIndexCommitted, actions: () => [{ do: 'mend' }] },
  ],
}

type Names = Readonly<Record<keyof Roles | 'item', string>>

function namesIn({ began, name, texts }: ScenarioContext): Names {
  const { old, follower, voters, rival } = rolesIn(began)
  return {
    old: name(old),
    follower: name(follower),
    voters: texts.list(voters.map(name)),
    rival: name(rival),
    item: ITEM,
  }
}

/** A step's text, from the display names and this scenario's dictionary. */
function named(say: (names: Names, texts: NarrationTexts['figure8']) => string): ScenarioStep['text'] {
  return (context) => say(namesIn(context), context.texts.figure8)
}

/** The RequestVote that the rival has just sent to the first voter. */
function voteRequest({ events, began }: ScenarioContext): Inspected | null {
  const [last, [voter]] = [events.at(-1), rolesIn(began).voters]
  if (last?.is !== 'turn') return null
  const request = last.said.find(({ type, to }) => type === 'RequestVote' && to === voter)
  return request === undefined ? null : { message: { ...request, left: last.at, arrives: null } }
}

const STEPS: readonly ScenarioStep[] = [
  {
    text: named(({ old, follower, item }, texts) => texts.minority(old, follower, item)),
    until: ({ now }) => hasLeaderSince(now, 2),
  },
  {
    text: named(({ rival }, texts) => texts.rival(rival)),
    until: ({ now }) => hasLeaderSince(now, 3),
  },
  {
    text: named(({ old, voters, item }, texts) => texts.again(old, voters, item)),
    until: ({ now }) => isOnMajority(now),
  },
  {
    text: named(({ voters, item }, texts) => texts.majority(voters, item)),
    inspect: ({ began }) => ({ node: rolesIn(began).old }),
    question: (context) => {
      const { question, refuse, grant } = context.texts.figure8
      const { voters, rival, item } = namesIn(context)
      return { text: question(voters, rival, item), answers: [refuse, grant], right: 1 }
    },
    until: (context) => voteRequest(context) !== null,
  },
  {
    text: named(({ voters, rival }, texts) => texts.votes(voters, rival)),
    inspect: voteRequest,
    until: ({ now, began }) => doVotersHave(2, now, began),
  },
  {
    text: named(({ old, rival, item }, texts) => texts.overwritten(old, rival, item)),
    until: ({ now }) => isIndexCommitted(now),
  },
  {
    text: named(({ old, rival, item }, texts) => texts.safe(old, rival, item)),
    inspect: ({ began }) => ({ node: rolesIn(began).rival }),
  },
]

export const FIGURE_8: Scenario = {
  id: 'figure-8',
  nodes: 5,
  begins: 'with a leader',
  isOnlyOnPaper: true,
  // Otherwise the leader sends the old entry and its own no-op in one message, and a majority stores both or neither.
  setup: { settings: { appendBytes: 1 } },
  script: SCRIPT,
  steps: STEPS,
}
