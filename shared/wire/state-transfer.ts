/**
 * Frames for tabs without a leader: a tab that was never admitted asks another for its state, and receives it in pieces (I9). Version 1 is
 * for tabs up to protocol 6, and ends with it. It does not say what the state covers, so that state can be shown, but not stored.
 */
import { LIMITS } from '../limits.ts'
import { always, bytes, checked, cluster, group, id, list, orNull, positive, row, text, uint, upTo, type Of, type Row } from './codec.ts'
import { refuse } from './fields.ts'
import { framed } from './frame-kinds.ts'
import { checkPiece, checkPlace, placed } from './snapshot.ts'

const BORROW_BYTES = 1024
/** A piece, plus the voters and their names, and the configuration. */
const LEND_BYTES = LIMITS.chunkBytes + 64 * 1024

const ASK = {
  cluster,
  /** The index of the state that is being read. 0 asks for the newest, from its start. */
  index: uint,
  offset: upTo(LIMITS.snapshotBytes),
}
/** `isForDisplay`: version 1, so the borrower can only show the state. */
export type Borrow = Row<typeof ASK> & { readonly isForDisplay: boolean }

const VOTER = group('', {
  node: id,
  /** The person whose tab hosted it when the lender last saw it. */
  person: orNull(row('person', group('person.', { id, name: text(LIMITS.listName) }))),
})
export type Voter = Of<typeof VOTER>

const PIECE = {
  cluster,
  /** The last index in the state. */
  index: positive,
  /** The size of the whole state, which has the format of a snapshot. */
  size: upTo(LIMITS.snapshotBytes),
  hash: uint,
  offset: uint,
  bytes: bytes(LIMITS.chunkBytes),
  /** The voters in the newest configuration that the lender knows. */
  voters: list(row('voter', VOTER), LIMITS.membersMax),
}
const COVERED = group('snapshot.', { term: uint, time: uint, configuration: placed })
/** `covered`: with `index`, what a snapshot covers. Null in version 1. */
export type Lend = Row<typeof PIECE> & { readonly covered: Of<typeof COVERED> | null }

const borrow = framed<Borrow>(
  'borrow',
  BORROW_BYTES,
  group('', { ...ASK, isForDisplay: always(true) }),
  group('', { ...ASK, isForDisplay: always(false) }),
)
const lend = framed<Lend>(
  'lend',
  LEND_BYTES,
  checked(group('', { ...PIECE, covered: always(null) }), checkLend),
  checked(group('', { ...PIECE, covered: COVERED }), checkLend),
)
export const decodeBorrow = borrow.decode
export const decodeLend = lend.decode

export function encodeBorrow(asked: Borrow): Uint8Array {
  return borrow.encode(asked, asked.isForDisplay ? 1 : 2)
}

export function encodeLend(lent: Lend): Uint8Array {
  return lend.encode(lent, lent.covered === null ? 1 : 2)
}

function checkLend(lent: Lend): void {
  if (lent.size === 0) refuse('size', 'zero')
  checkPiece(lent)
  if (lent.covered !== null) checkPlace({ index: lent.index, configuration: lent.covered.configuration })
}
