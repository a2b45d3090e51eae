/**
 * Frames for state transfer without a leader (I9): a tab that was never admitted requests another tab's state (borrow)
 * and receives it in chunks (lend). Version 1 is no longer read.
 */
import { LIMITS } from '../limits.ts'
import {
  bytes,
  checked,
  cluster,
  group,
  id,
  list,
  orNull,
  positive,
  row,
  text,
  uint,
  upTo,
  type Of,
  type Row,
} from './codec.ts'
import { refuse } from './fields.ts'
import { framed } from './frame-kinds.ts'
import { checkChunk, checkConfigurationIndex, indexedConfiguration } from './snapshot.ts'

const BORROW_BYTES = 1024
/** One chunk, plus space for the voters, their names and the configuration. */
const LEND_BYTES = LIMITS.chunkBytes + 64 * 1024

const REQUEST = {
  cluster,
  /** The index of the state that is being read. 0 asks for the newest, from its start. */
  index: uint,
  offset: upTo(LIMITS.snapshotBytes),
}
/** A request for one chunk. */
export type Borrow = Row<typeof REQUEST>

const VOTER = group('', {
  node: id,
  /** The person whose tab hosted the node when the sender last saw it. */
  person: orNull(row('person', group('person.', { id, name: text(LIMITS.listName) }))),
})
export type Voter = Of<typeof VOTER>

const CHUNK = {
  cluster,
  /** The last index in the state. */
  index: positive,
  /** The size of the whole state, which has the format of a snapshot. */
  size: upTo(LIMITS.snapshotBytes),
  hash: uint,
  offset: uint,
  bytes: bytes(LIMITS.chunkBytes),
  /** The voters in the newest configuration that the sender knows. */
  voters: list(row('voter', VOTER), LIMITS.membersMax),
}
const COVERED = group('snapshot.', { term: uint, time: uint, configuration: indexedConfiguration })
/** One chunk of a state. `covered` and `index` are the snapshot metadata. */
export type Lend = Row<typeof CHUNK> & { readonly covered: Of<typeof COVERED> }

export const { encode: encodeBorrow, decode: decodeBorrow } = framed<Borrow>(
  'borrow',
  BORROW_BYTES,
  group('', REQUEST),
  2,
)
export const { encode: encodeLend, decode: decodeLend } = framed<Lend>(
  'lend',
  LEND_BYTES,
  checked(group('', { ...CHUNK, covered: COVERED }), checkLend),
  2,
)

function checkLend(chunk: Lend): void {
  if (chunk.size === 0) refuse('size', 'zero')
  checkChunk(chunk)
  checkConfigurationIndex({ index: chunk.index, configuration: chunk.covered.configuration })
}
