/** This browser's secret ballots. They are in localStorage, so that a vote can still be revealed after a reload. */
import { bytesToHex, randomBytes } from '@noble/hashes/utils.js'
import { type Ballot, hashOf } from './poker.ts'
import { read, write } from './storage.ts'

const KEY = 'poker-ballots'
/** More than the last one, because a changed vote may arrive too late, and other tabs may be in other rooms. */
const KEPT = 100

const load = (): (Ballot & { hash: string })[] => JSON.parse(read(KEY) ?? '[]')

/** Stores a ballot for this card, and returns its hash. */
export function createBallot(voter: string, card: string): string {
  const ballot = { card, salt: bytesToHex(randomBytes(16)) }
  const hash = hashOf(voter, ballot)
  write(KEY, JSON.stringify([...load(), { ...ballot, hash }].slice(-KEPT)))
  return hash
}

export function findBallot(hash: string | undefined): Ballot | undefined {
  return load().find((ballot) => ballot.hash === hash)
}
