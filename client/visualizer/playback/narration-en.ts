/**
 * The English narration of recordings. Each entry is one or more whole sentences. `who` names one node or several
 * (`areMany`), and `edit` quotes edits. The visualizer's other dictionaries have the same keys.
 */
import type { Cell } from '../../../shared/trace/types.ts'
import { figure8 } from '../i18n/figure-8/en.ts'
import { logRepair } from '../i18n/log-repair/en.ts'
import { membership } from '../i18n/membership/en.ts'
import { questions } from '../i18n/questions/en.ts'
import { snapshot } from '../i18n/snapshot/en.ts'

/** Why a node asks for votes. */
export type CampaignReason =
  | { readonly is: 'no-leader' | 'never-heard' | 'transfer' | 'would-win' }
  | { readonly is: 'did-not-win'; readonly term: number; readonly ms: number }
  | { readonly is: 'silence'; readonly ms: number }
  /** The node was notified that the leader with this name is gone. */
  | { readonly is: 'leader-gone'; readonly name: string }

/** Why a node does not vote for another. */
export type VoteRefusalReason =
  | { readonly is: 'later-term' | 'own-vote'; readonly term: number }
  | { readonly is: 'other-vote'; readonly term: number; readonly name: string }
  | { readonly is: 'newer-log' }

const WHY = {
  'no-leader': 'waits for a leader',
  'never-heard': 'timed out waiting for a leader',
  transfer: 'is asked to take over as leader',
  'would-win': 'learns that a majority would vote for it',
} as const

function why(reason: CampaignReason): string {
  if (reason.is === 'did-not-win') return `did not win term ${reason.term} within ${reason.ms} ms`
  if (reason.is === 'silence') return `has not heard from a leader for ${reason.ms} ms`
  return reason.is === 'leader-gone' ? `learned that ${reason.name} is gone` : WHY[reason.is]
}

function whyNot(reason: VoteRefusalReason): string {
  switch (reason.is) {
    case 'later-term':
      return `it is already in term ${reason.term}`
    case 'own-vote':
      return `it has voted for itself in term ${reason.term}`
    case 'other-vote':
      return `it has voted for ${reason.name} in term ${reason.term}`
    case 'newer-log':
      return 'its own log is newer'
  }
}

/** Joins names as in "Ana, Ben and Chi". */
function listed(parts: readonly string[]): string {
  return parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`
}

const UNTYPED: { readonly [kind in Cell['kind']]: string } = {
  noop: 'its empty first entry',
  configuration: 'the new list of members',
  level: 'the version that all tabs support',
  checksum: 'a checksum of the list',
  command: 'an edit',
}

export const ENGLISH = {
  /** Separator between two sentences. */
  space: ' ',
  list: listed,
  node: (nth: number) => `Node ${nth}`,
  somebody: 'Somebody',
  nobody: 'Nobody',
  /** Quotes `count` edits. `text` is the first one's text, or empty if unknown. */
  edit: (text: string, count: number) => {
    if (count === 1) return text === '' ? 'an edit' : `“${text}”`
    return text === '' ? `${count} edits` : `“${text}” and ${count - 1} more`
  },
  untyped: (kind: Cell['kind']) => UNTYPED[kind],
  entry: (index: number) => `entry ${index}`,

  turns: {
    isGone: (who: string) => `${who} is gone.`,
    isBack: (who: string, term: number) => `${who} is back, as a follower in term ${term}.`,
    handsOver: (who: string, to: string) => `${who} asks ${to} to take over as leader.`,
    asksForVotes: (who: string, reason: CampaignReason, term: number) =>
      `${who} ${why(reason)}. It requests votes for term ${term}.`,
    asksWhether: (who: string, reason: CampaignReason, term: number) =>
      `${who} ${why(reason)}. It asks whether it could win term ${term}.`,
    asksAgain: (who: string, term: number) =>
      `No majority has said yes to ${who}. It asks again whether it could win term ${term}.`,
    votes: (who: string, areMany: boolean, candidate: string, term: number) =>
      `${who} ${areMany ? 'vote' : 'votes'} for ${candidate} in term ${term}.`,
    learnerVotes: (who: string, areMany: boolean, candidate: string) =>
      `${who} ${areMany ? 'vote' : 'votes'} for ${candidate}, but ${areMany ? 'learners’ votes do' : 'a learner’s vote does'} not count.`,
    refuses: (who: string, candidate: string, reason: VoteRefusalReason) =>
      `${who} does not vote for ${candidate}: ${whyNot(reason)}.`,
    /** `leaderlessMs`: how long the cluster had no leader, or null if unknown. */
    leads: (who: string, votes: number, voters: number, term: number, leaderlessMs: number | null) =>
      `${who} has ${votes} of ${voters} votes. It leads term ${term}.${leaderlessMs === null ? '' : ` There was no leader for ${leaderlessMs} ms.`}`,
    /** `why`: the higher term that the leader saw, or another reason. */
    stepsDown: (who: string, why: number | 'unanswered' | 'removed') => {
      const reason = { unanswered: 'got no response from a majority', removed: 'is no longer a voter' }
      return `${who} ${typeof why === 'number' ? `learns of term ${why}` : reason[why]} and becomes a follower.`
    },
    givesUp: (who: string, term: number) => `${who} learns of term ${term} and stops requesting votes.`,
    follows: (who: string, areMany: boolean, leader: string, term: number) =>
      `${who} ${areMany ? 'follow' : 'follows'} ${leader} in term ${term}.`,
    heartbeats: (who: string, unreachable: string, later: string) => {
      const ends = [
        unreachable === '' ? '' : ` They do not reach ${unreachable}.`,
        later === '' ? '' : ` ${later} will reject them because their term is out of date.`,
      ]
      return `${who} sends heartbeats${ends.join('') === '' ? ', which reset the others’ timers.' : `.${ends.join('')}`}`
    },
  },

  /** Sentences about replication. `edits` is already quoted. */
  log: {
    given: (who: string, count: number, edits: string | null) =>
      `${who} receives ${count === 1 ? 'an edit' : `${count} edits`}${edits === null ? '' : `: ${edits}`}.`,
    passesOn: (who: string, edits: string, leader: string) => `${who} sends ${edits} to the leader, ${leader}.`,
    drops: (who: string, edits: string) =>
      `${who} discards its old, uncommitted copy of ${edits}. A resent edit is a new entry.`,
    writes: (who: string, edits: string, sends: boolean) =>
      `${who} writes ${edits} to its log${sends ? ' and sends it to the others' : ''}.`,
    stored: (who: string, areMany: boolean, edits: string) => `${who} ${areMany ? 'have' : 'has'} stored ${edits}.`,
    commits: (who: string, entries: string, count: number) =>
      `${who} knows that a majority has stored ${entries}, so ${count > 1 ? 'they are' : 'it is'} committed.`,
    /** Raft §5.4.2: entries of earlier terms are committed only through an entry of the leader's own term. */
    commitsEarlier: (who: string, entries: string) =>
      `${who} knows that a majority has stored an entry of its own term. That entry and all earlier ones are now committed: ${entries}.`,
    hearsCommitted: (who: string, areMany: boolean, edits: string, count: number) =>
      `${who} ${areMany ? 'learn' : 'learns'} that ${edits} ${count > 1 ? 'are' : 'is'} committed.`,
  },

  actions: {
    cutLink: (one: string, other: string) => `The link between ${one} and ${other} is cut.`,
    cutNetwork: (some: string, others: string) =>
      `The network is partitioned. On one side: ${some}; on the other: ${others}.`,
    mend: 'The network is repaired.',
    slow: (who: string, ms: number) => `Messages to and from ${who} are delayed by ${ms} ms.`,
    quick: (who: string) => `${who} is back to normal speed.`,
    lose: (percent: number) => `${percent}% of all messages are dropped.`,
    loseNone: 'Messages are no longer dropped.',
    pause: (who: string) => `${who} is paused: it sends and receives nothing.`,
    resume: (who: string) => `${who} resumes.`,
    crash: (who: string) => `${who} crashes.`,
    leave: (who: string) => `${who} leaves and notifies the others.`,
    open: (who: string) => `${who} restarts.`,
  },

  offers: {
    add: (text: string) => `Add “${text}”`,
    addBoth: (one: string, other: string) => `Add “${one}” and “${other}”`,
    crash: (who: string) => `Crash ${who}`,
    cut: 'Split',
    mend: 'Repair',
    pause: (who: string) => `Put ${who} to sleep`,
    resume: (who: string) => `Resume ${who}`,
    open: (who: string) => `Restart ${who}`,
  },

  titles: {
    election: 'Election',
    'one-edit': 'One edit',
    'leader-gone': 'Leader failure',
    'split-vote': 'Split vote',
    'cut-in-two': 'Network partition',
    'kept-list': 'Kept on a server',
    'log-repair': 'Log repair',
    'figure-8': 'Figure 8',
    membership: 'Membership',
    snapshot: 'Snapshot',
  },
  logRepair,
  figure8,
  membership,
  snapshot,
  questions,
  /** Shown instead of a step's text, once the run has left the scenario. */
  interrupted: {
    changed: 'The run has changed, so it may no longer follow this scenario. You can go on watching, or start over.',
    free: 'The scenario is over, so try what you like. The narration tells what happens.',
    startOver: 'Start over',
  },
  election: {
    purpose:
      'Each boat is a tab with a copy of one list. They elect a leader so that all apply the same edits in the same order. All start as followers.',
    timers:
      'Each waits for a leader until its election timeout expires: a random 150 to 300 ms each time. The ring around a boat shows the time left.',
    candidate: (who: string, term: number) =>
      `${who}’s timer expired first. As a candidate, it starts term ${term}, votes for itself and asks every other node for its vote.`,
    votes:
      'A node votes once per term, and never for a candidate whose log is older than its own. It takes three of five to win, so no term has two leaders.',
    leader: (who: string) =>
      `${who} leads. An AppendEntries message with its first entry tells the others. Later ones without entries are its heartbeats.`,
    heartbeats:
      'Each heartbeat resets a follower’s timer. As long as they arrive in time, no other node becomes a candidate.',
  },
  oneEdit: {
    add: 'All changes go through the leader. Add an item on a follower.',
    sends: (who: string, leader: string) =>
      `${who} is a follower, so it cannot add to the log itself. It sends the edit to the leader, ${leader}.`,
    written: (who: string) => `${who} wrote it to its log. It is not committed yet: the cell is hatched.`,
    committed: (who: string) =>
      `${who} wrote it and knows that a majority has stored it, so it is committed: no later leader can undo it. ${who} tells the others.`,
    known: 'Every node knows that it is committed. Now it is on every list.',
  },
  leaderGone: {
    stop: (who: string) => `${who} leads as long as the others receive its heartbeats. Stop it.`,
    farewell: (who: string) =>
      `${who} named a successor before leaving. That node does not have to wait for its timer.`,
    silence: 'The others receive no heartbeats, so nothing resets their timers. One will expire.',
    asks: (who: string, term: number) =>
      `${who} requests votes for term ${term}. It still needs three of five: the missing node still counts.`,
    bringBack: (who: string, term: number, old: string) => `${who} leads term ${term}. Bring ${old} back.`,
    follows: (who: string) =>
      `${who} is now a follower and catches up. A cluster of five keeps working while three nodes are connected.`,
  },
  splitVote: {
    together: 'Four nodes: a majority is three. Two timers are about to expire together.',
    both: 'Both request votes. A node votes once per term, for the first candidate that asks.',
    nobody: 'Two votes each, and none left in this term: nobody wins. They wait for new random timeouts.',
    won: (who: string, term: number) =>
      `${who} was first this time, and leads term ${term}. Timeouts are random, so a split vote rarely repeats.`,
  },
  cutInTwo: {
    cut: 'Split the network: the leader and one follower, and the other three.',
    silence: (others: string, old: string) =>
      `${others} receive no heartbeats from ${old}. One of their timers will expire.`,
    twoLeaders: 'Two leaders, in different terms. Add an item on each side.',
    onlyOne: (agreed: string, waiting: string) =>
      `“${agreed}” is committed: a majority of five has stored it. “${waiting}” is not: 2 of 5 is not a majority. Repair the network.`,
    laterTerm: (old: string) => `${old} saw a higher term and became a follower. Its log must match the new leader’s.`,
    rolledBack: (text: string) =>
      `The old entry for “${text}” was never committed, so it was rolled back. Its tab sends the edit again, as a new entry.`,
    onEveryList: 'Both are on every list, once, in the same order.',
  },
  keptList: {
    leads: (server: string, phone: string) =>
      `${server}, the lighthouse, is a server: it is always on, and leads. The boats are phones. Put ${phone} to sleep.`,
    noVote: (phone: string, next: string) =>
      `A sleeping phone has no vote, so nobody waits for ${phone}. Put ${next} to sleep, too.`,
    add: (phone: string) => `Only ${phone} is awake. Add an item there.`,
    agreed: (text: string) => `“${text}” is still agreed, because the server has stored it. Wake the phones.`,
    woken: 'The phones are awake and have the item, too.',
  },
}

/** The narration dictionary of one language. */
export type NarrationTexts = typeof ENGLISH
