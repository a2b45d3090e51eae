/** The rules of the game. They use nothing of the page, so they also run in tests. */
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { defineRoom } from 'flotilla'

export const CARDS = ['1', '2', '3', '5', '8', '13', '21', '?']
const VOTING_MS = 60_000

/**
 * What a voter keeps secret until voting ends. Without the random salt, anybody could try all cards against the hash.
 */
export interface Ballot {
  card: string
  salt: string
}

export interface Vote {
  name: string
  hash: string
  /** Null until the voter reveals it. */
  card: string | null
}

interface State {
  round: number
  story: string
  /** When voting ends, on the room's clock. Null while nobody can vote. */
  ends: number | null
  /** The ids of the people who are here. */
  players: string[]
  votes: Record<string, Vote>
}

/**
 * A command may arrive long after its tap, so it names the round that its user saw. The story is included because each
 * side of a split room counts its own rounds. Commands of version 1 lack it, and may still be pending.
 */
interface SeenRound {
  round: number
  story?: string
}

export const roundOf = ({ round, story }: Required<SeenRound>): SeenRound => ({ round, story })

const isCurrent = (state: State, { round, story = state.story }: SeenRound): boolean =>
  round === state.round && story === state.story

/** The voter's id is part of the hash, so copying somebody else's hash is useless. */
export function hashOf(voter: string, { card, salt }: Ballot): string {
  return bytesToHex(sha256(utf8ToBytes(JSON.stringify([voter, card, salt]))))
}

/** The average of the revealed numbers, or null if there are none. */
export function averageOf(votes: Readonly<Record<string, Vote>>): number | null {
  const numbers = Object.values(votes).flatMap(({ card }) => (card === null || card === '?' ? [] : [Number(card)]))
  return numbers.length === 0 ? null : numbers.reduce((sum, number) => sum + number) / numbers.length
}

function closeIfAllVoted(state: State): void {
  if (state.players.length > 0 && state.players.every((id) => state.votes[id] !== undefined)) state.ends = null
}

const start: State = { round: 0, story: '', ends: null, players: [], votes: {} }

export const poker = defineRoom({
  version: 2,
  start,
  me: { name: '' },
  commands: {
    ask(state, request: { story: string; seen: SeenRound } | string, { now }) {
      // Version 1 sent only the story.
      const { story, seen } = typeof request === 'string' ? { story: request, seen: state } : request
      if (!isCurrent(state, seen)) throw new Error(`Voting on “${story}” did not start: another story came first.`)
      state.round++
      state.story = story
      state.ends = now + VOTING_MS
      state.votes = {}
    },
    vote(state, { name, hash, ...seen }: SeenRound & { name: string; hash: string }, { by }) {
      if (!isCurrent(state, seen) || state.ends === null) throw new Error('Voting has ended.')
      state.votes[by] = { name, hash, card: null }
      closeIfAllVoted(state)
    },
    close(state) {
      state.ends = null
    },
    closeEarly(state, seen: SeenRound) {
      if (isCurrent(state, seen)) state.ends = null
    },
    // Nothing waits for this command, so a player who never reveals blocks nobody.
    reveal(state, ballot: Ballot, { by }) {
      const vote = state.votes[by]
      if (state.ends !== null) throw new Error('Voting has not ended yet.')
      if (vote?.hash !== hashOf(by, ballot) || !CARDS.includes(ballot.card)) {
        throw new Error('This is not the card that you chose.')
      }
      vote.card = ballot.card
    },
  },
  // The room runs `close` at this time, once, whichever tab leads.
  timers: { close: (state) => state.ends },
  onPeople(state, people) {
    state.players = people.map(({ id }) => id)
    closeIfAllVoted(state)
  },
})
