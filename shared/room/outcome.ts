/** Encodes what a command did as log entries, in the oldest room format that can hold it (O11, O12). */
import { LIMITS } from '../limits.ts'
import { pack } from '../wire/msgpack.ts'
import { isFrozenWithin, TOO_DEEP } from './draft.ts'
import { refusalIn, tombstoneFor } from './final-refusal.ts'
import { splitIntoParts } from './parts.ts'
import { valueAfter, type RoomValue } from './patch-machine.ts'
import { compare, fits, largestPath } from './patch.ts'
import { packCall, packCompleted, type RoomAnswer, type RoomCall } from './payload.ts'
import type { UpgradeChange } from './upgrade.ts'

export interface CommandOutcome {
  /** The command ran on the value after this upgrade, and left `next`. */
  readonly upgrade: UpgradeChange
  readonly given: RoomCall
  readonly next: RoomValue
  readonly answer: RoomAnswer
  /** See `Completed`. */
  readonly isKept?: boolean
}

export interface EncodedOutcome {
  /** The command's own entry, which follows those of its `parts`. */
  readonly bytes: Uint8Array
  readonly parts: readonly Uint8Array[]
  /** The command with its own patch and its answer. */
  readonly completed: Uint8Array
  /** The value that every replica has after these entries. */
  readonly value: RoomValue
}

/**
 * Null if the outcome needs format 2 and the room is at format 1. Throws if it is too deep or too large for any format.
 */
export function encodeOutcome(outcome: CommandOutcome, format: number, canMove = format > 1): EncodedOutcome | null {
  const { upgrade, given, next, answer, isKept = false } = outcome
  const patch = compare(upgrade.value, next, canMove)
  if (!patch.every(fits) || !isFrozenWithin(answer, LIMITS.roomDepth + 1)) throw new Error(`The state ${TOO_DEEP}`)
  const completed = packCompleted({ ...given, patch, answer, isKept })
  if (completed.length > LIMITS.roomChangeBytes) {
    if (!canMove) return encodeOutcome(outcome, format, true)
    const largest = pack(answer).length > completed.length / 2 ? 'its answer' : largestPath(patch)
    throw new Error(
      `This command changes and returns ${Math.ceil(completed.length / 1024)} KB, and there is room for ${LIMITS.roomChangeBytes / 1024}. Most of it is in ${largest}.`,
    )
  }
  // A refusal may not fit beside the argument, so a tombstone takes the command's place.
  if (answer[0] === 1 && !fitsEntry(completed) && refusalIn(given) === null) {
    return encodeOutcome({ ...outcome, given: tombstoneFor({ ...given, by: '' }, answer[1]) }, format)
  }
  // A move refers to what its own patch removed, so a patch with moves cannot be appended to that of the upgrade.
  const withUpgrade = (): Uint8Array => packCompleted({ ...given, patch: [...upgrade.patch, ...patch], answer, isKept })
  const whole = upgrade.patch.length === 0 ? completed : !canMove && fitsEntry(upgrade.bytes) ? withUpgrade() : null
  const isWhole = whole !== null && fitsEntry(whole)
  const bytes = isWhole ? whole : packCall(given)
  // Another encoder may have packed the argument more tightly.
  if (!fitsEntry(bytes)) throw new Error('The argument is too large.')
  if (format === 1 && (canMove || !isWhole || next[3] !== null)) return null
  const parts = isWhole ? [] : splitIntoParts({ upgrade: upgrade.bytes, completed })
  return { bytes, parts, completed, value: valueAfter(upgrade.value, patch, 2) }
}

const fitsEntry = ({ length }: Uint8Array): boolean => length <= LIMITS.entryBytes
