/**
 * The English narration of recordings. Each entry is one or more whole sentences. `who` names one node or several (`areMany`), and `edit`
 * quotes edits. The visualizer's other dictionaries have the same keys.
 */
import type { Cell } from '../../../shared/trace/types.ts'

/** Why a node asks for votes. */
export type CampaignReason =
  | { readonly is: 'no-leader' | 'never-heard' | 'told' | 'would-win' }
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
  'never-heard': 'heard no leader before its election timer expired',
  told: 'is told to lead next',
  'would-win': 'hears that a majority would vote for it',
} as const

function why(reason: CampaignReason): string {
  if (reason.is === 'did-not-win') return `did not win term ${reason.term} within ${reason.ms} ms`
  if (reason.is === 'silence') return `heard no leader for ${reason.ms} ms`
  return reason.is === 'leader-gone' ? `was told that ${reason.name} is gone` : WHY[reason.is]
}

function whyNot(reason: VoteRefusalReason): string {
  switch (reason.is) {
    case 'later-term':
      return `it is in term ${reason.term} already`
    case 'own-vote':
      return `it votes for itself in term ${reason.term}`
    case 'other-vote':
      return `it has voted for ${reason.name} in term ${reason.term}`
    case 'newer-log':
      return 'its own log is newer'
  }
}

/** Joins names as in "Ana, Ben and Chi". */
function listed(words: readonly string[]): string {
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`
}

const UNTYPED: { readonly [kind in Cell['kind']]: string } = {
  noop: 'its first, empty entry',
  configuration: 'the new list of members',
  level: 'the version that all tabs understand',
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
    handsOver: (who: string, to: string) => `${who} asks ${to} to lead next.`,
    asksForVotes: (who: string, reason: CampaignReason, term: number) => `${who} ${why(reason)}. It asks for votes, term ${term}.`,
    asksWhether: (who: string, reason: CampaignReason, term: number) => `${who} ${why(reason)}. It asks whether it could win term ${term}.`,
    asksAgain: (who: string, term: number) => `A majority has not said yes to ${who}. It asks again whether it could win term ${term}.`,
    votes: (who: string, areMany: boolean, candidate: string, term: number) =>
      `${who} ${areMany ? 'vote' : 'votes'} for ${candidate}, term ${term}.`,
    learnerVotes: (who: string, areMany: boolean, candidate: string) =>
      `${who} ${areMany ? 'vote' : 'votes'} for ${candidate}, but ${areMany ? 'votes of learners do' : 'the vote of a learner does'} not count.`,
    refuses: (who: string, candidate: string, reason: VoteRefusalReason) => `${who} does not vote for ${candidate}: ${whyNot(reason)}.`,
    /** `leaderlessMs`: how long the cluster had no leader, or null if unknown. */
    leads: (who: string, votes: number, voters: number, term: number, leaderlessMs: number | null) =>
      `${who} has ${votes} of ${voters} votes. It leads term ${term}.${leaderlessMs === null ? '' : ` Nobody had led for ${leaderlessMs} ms.`}`,
    /** `why`: the higher term that the leader saw, or another reason. */
    stepsDown: (who: string, why: number | 'unanswered' | 'removed') => {
      const reason = { unanswered: 'was not answered by a majority', removed: 'is no voter any more' }
      return `${who} ${typeof why === 'number' ? `heard of term ${why}` : reason[why]}, and becomes a follower.`
    },
    givesUp: (who: string, term: number) => `${who} heard of term ${term}, and asks for votes no more.`,
    follows: (who: string, areMany: boolean, leader: string, term: number) =>
      `${who} ${areMany ? 'follow' : 'follows'} ${leader}, term ${term}.`,
    heartbeats: (who: string, unreachable: string, later: string) => {
      const ends = [
        unreachable === '' ? '' : ` They do not reach ${unreachable}.`,
        later === '' ? '' : ` ${later} will refuse them, being in a later term.`,
      ]
      return `${who} sends heartbeats${ends.join('') === '' ? ', so that the others start their timers again.' : `.${ends.join('')}`}`
    },
  },

  /** Sentences about replication. `edits` is already quoted. */
  log: {
    given: (who: string, count: number, edits: string | null) =>
      `${who} is given ${count === 1 ? 'an edit' : `${count} edits`}${edits === null ? '' : `: ${edits}`}.`,
    passesOn: (who: string, edits: string, leader: string) => `${who} sends ${edits} to the leader, ${leader}.`,
    drops: (who: string, edits: string) => `${who} drops ${edits}: it was never committed.`,
    writes: (who: string, edits: string, sends: boolean) =>
      `${who} writes ${edits} into its log${sends ? ', and sends it to all others' : ''}.`,
    stored: (who: string, areMany: boolean, edits: string) => `${who} ${areMany ? 'have' : 'has'} stored ${edits}.`,
    commits: (who: string, entries: string, count: number) =>
      `${who} knows that a majority has stored ${entries}. So ${count > 1 ? 'they are committed, and stay' : 'it is committed, and stays'}.`,
    /** Raft §5.4.2: entries of earlier terms are committed only through an entry of the leader's own term. */
    commitsEarlier: (who: string, entries: string) =>
      `${who} knows that a majority has stored an entry of its own term. So this one is committed, and all before it: ${entries}.`,
    hearsCommitted: (who: string, areMany: boolean, edits: string, count: number) =>
      `${who} ${areMany ? 'hear' : 'hears'} that ${edits} ${count > 1 ? 'are' : 'is'} committed.`,
  },

  deeds: {
    cutLink: (one: string, other: string) => `The link between ${one} and ${other} is cut.`,
    cutNetwork: (some: string, others: string) => `The network is cut. On one side: ${some}; on the other: ${others}.`,
    mend: 'The network is whole again.',
    slow: (who: string, ms: number) => `Messages to and from ${who} take ${ms} ms more.`,
    quick: (who: string) => `${who} is as fast as before.`,
    lose: (percent: number) => `${percent} % of all messages are lost.`,
    loseNone: 'No messages are lost any more.',
    pause: (who: string) => `${who} is paused: it neither hears nor does anything.`,
    resume: (who: string) => `${who} goes on.`,
    crash: (who: string) => `${who} crashes.`,
    leave: (who: string) => `${who} leaves, and says farewell.`,
    open: (who: string) => `${who} is started again.`,
  },

  offers: {
    add: (text: string) => `Add “${text}”`,
    addBoth: (one: string, other: string) => `Add “${one}” and “${other}”`,
    crash: (who: string) => `Crash ${who}`,
    cut: 'Cut',
    mend: 'Mend',
    pause: (who: string) => `Let ${who} sleep`,
    resume: (who: string) => `Resume ${who}`,
    open: (who: string) => `Start ${who} again`,
  },

  titles: {
    election: 'Election',
    'one-edit': 'One edit',
    'leader-gone': 'The leader is gone',
    'split-vote': 'Split vote',
    'cut-in-two': 'Cut in two',
    'kept-list': 'Kept on a server',
  },
  election: {
    purpose:
      'Each boat is a tab with a copy of one list. They choose a leader, so that all agree on every edit, in one order. In the beginning all are followers.',
    timers:
      'Each waits for a leader until its election timeout ends: 150 to 300 ms, drawn by lot each time. The ring around a boat is the time that it has left.',
    candidate: (who: string, term: number) =>
      `${who}’s timer expired first. As a candidate, it begins term ${term}, votes for itself and asks every other node for its vote.`,
    votes:
      'A node has one vote a term, and gives none to a candidate whose log is older than its own. It takes three of five to win, so no term has two leaders.',
    leader: (who: string) =>
      `${who} leads. An AppendEntries message with its first entry tells the others. Later ones without entries are its heartbeats.`,
    heartbeats: 'Whoever hears a heartbeat starts its timer again. As long as they come in time, nobody else becomes a candidate.',
  },
  oneEdit: {
    add: 'All changes go through the leader. Add an item at a follower.',
    sends: (who: string, leader: string) =>
      `${who} is a follower, so it writes nothing into its log by itself. It sends the edit to the leader, ${leader}.`,
    written: (who: string) => `${who} wrote it into its log. It is not committed yet: the cell is hatched.`,
    committed: (who: string) =>
      `${who} wrote it, and knows that a majority has stored it. So it is committed: it stays, whoever leads next. ${who} tells the others.`,
    known: 'Every node knows that it is committed. Now it is on every list.',
  },
  leaderGone: {
    stop: (who: string) => `${who} leads for as long as the others hear its heartbeats. Stop it.`,
    farewell: (who: string) => `${who} said farewell and named who is to lead next. That node need not wait for its timer.`,
    silence: 'The others hear no heartbeats, so nothing starts their timers again. One will expire.',
    asks: (who: string, term: number) => `${who} asks for votes, term ${term}. It still needs three of five: the missing node counts.`,
    bringBack: (who: string, term: number, old: string) => `${who} leads term ${term}. Bring ${old} back.`,
    leadsStill: (who: string, term: number) => `${who} is back before anybody could take its place, and leads term ${term}.`,
    follows: (who: string) => `${who} is a follower now, and gets what it missed. Five nodes go on while three of them are in touch.`,
  },
  splitVote: {
    together: 'Four nodes: a majority is three. Two timers are about to expire together.',
    both: 'Both ask for votes. A node has one vote in each term, and gives it to the candidate that asks first.',
    nobody: 'Two votes each, and no more in this term: nobody wins. They wait for new timeouts, drawn by lot.',
    notSplit: (who: string, term: number) =>
      `${who} won term ${term} at once: this time the vote was not split. Press the scenario’s name to begin again.`,
    won: (who: string, term: number) =>
      `${who} was first this time, and leads term ${term}. Timeouts are drawn by lot so that this seldom takes long.`,
  },
  cutInTwo: {
    cut: 'Cut the network: the leader and one follower here, three there.',
    silence: (others: string, old: string) => `${others} hear no heartbeats from ${old}. One of their timers will expire.`,
    twoLeaders: 'Two leaders, in different terms. Add an item on each side.',
    /** `few`: how many nodes of five are on the side without a majority. */
    onlyOne: (agreed: string, waiting: string, few: number) =>
      `“${agreed}” is committed: a majority of five has stored it. “${waiting}” is not: ${few} of 5 are no majority. Mend the cut.`,
    laterTerm: (old: string) => `${old} heard a later term and became a follower. Its log must match the new leader’s.`,
    rolledBack: (text: string) => `“${text}” was rolled back, as only uncommitted entries are. The tab it was typed in has sent it again.`,
    leadsStill: (old: string) => `The network is whole again before anybody else could lead: ${old} still does.`,
    same: 'All follow one leader again, and every log is the same.',
    onEveryList: (edits: number) => `${edits === 2 ? 'Both' : 'All'} are on every list, once, in one order.`,
  },
  keptList: {
    leads: (server: string, phone: string) =>
      `${server}, the lighthouse, is a server: it is always on, and leads. The boats are phones. Let ${phone} fall asleep.`,
    noVote: (phone: string, next: string) => `A phone that sleeps has no vote. So nobody waits for ${phone}. Let ${next} fall asleep, too.`,
    add: (phone: string) => `Only ${phone} is awake. Add an item there.`,
    agreed: (text: string) => `“${text}” is agreed all the same, because the server has stored it. Wake the phones.`,
    woken: 'The phones are awake, and have it, too.',
  },
}

/** The narration dictionary of one language. */
export type NarrationTexts = typeof ENGLISH
