/** This browser's secret ballots. They are in localStorage, so that a vote can still be revealed after a reload. */
import { bytesToHex, randomBytes } from '@noble/hashes/utils.js'
import { type Ballot, hashOf } from './poker.ts'
import { read, write } from './storage.ts'

const KEY = 'poker-ballots'

interface StoredBallot extends Ballot {
  hash: string
  room: string
  round: number
}

const load = (): StoredBallot[] => JSON.parse(read(KEY) ?? '[]')

/**
 * Stores a ballot for this card, and returns its hash. Only the ballots of the room's earlier rounds are deleted, which
 * can no longer be revealed. All of this round stay, because a changed vote may arrive too late.
 */
export function createBallot(voter: string, card: string, { room, round }: { room: string; round: number }): string {
  const ballot = { card, salt: bytesToHex(randomBytes(16)) }
  const hash = hashOf(voter, ballot)
  const others = load().filter((other) => other.room !== room || other.round >= round)
  write(KEY, JSON.stringify([...others, { ...ballot, hash, room, round }]))
  return hash
}

export function findBallot(hash: string | undefined): Ballot | undefined {
  return load().find((ballot) => ballot.hash === hash)
}
