/**
 * The encoding of a room's command, as submitted by a tab and as completed by the leader with its patch and result
 * (docs/formats.md).
 */
import { LIMITS } from '../limits.ts'
import { pack, unpack } from '../wire/msgpack.ts'
import { isBranch, type Branch } from './draft.ts'
import type { Patch } from './patch.ts'

const VERSION = 1

/** `[0]` or `[0, value]`: what a command returned. Otherwise why it was refused. */
export type RoomAnswer = readonly [0] | readonly [0, unknown] | RefusedAnswer
/**
 * `fields` are those of the error. They are not part of the session table, because older builds would compute another
 * checksum.
 */
export type RefusedAnswer = readonly [1, message: string, fields?: Branch]

export interface RoomCall {
  /** Empty for the room's internal commands. */
  readonly name: string
  /** Undefined if the caller passed none. Older builds read that as null. */
  readonly argument: unknown
  /** The id of the person who submitted the command. */
  readonly by: string
  /** The app version that submitted the command. */
  readonly version: number
}

export interface Completed extends RoomCall {
  readonly patch: Patch
  readonly answer: RoomAnswer
  /** The server's keeper ran the command as the only voter, so the server had it before any other member (O27a). */
  readonly isKept?: boolean
}

/** A completed command as it is read from the log. `answer` has no error fields. */
export interface Logged extends Completed {
  readonly errorFields?: Branch | undefined
}

/** Throws if the argument is not plain data. */
export function packCall({ name, argument, by, version }: RoomCall): Uint8Array {
  return pack([VERSION, name, argument ?? null, by, version, ...(argument === undefined ? [null, null, true] : [])])
}

/** Leaves out an error's fields if the entry has no space for them. */
export function packCompleted({ name, argument, by, version, patch, answer, isKept }: Completed): Uint8Array {
  const parts = [VERSION, name, argument ?? null, by, version, patch, answer.slice(0, 2)]
  const packWith = (errorFields: Branch | null): Uint8Array => {
    const optional = [argument === undefined || null, errorFields, isKept === true || null]
    return pack([...parts, ...optional.slice(0, optional.findLastIndex((field) => field !== null) + 1)])
  }
  const withFields = answer[0] === 1 && answer[2] !== undefined ? packWith(answer[2]) : null
  return withFields !== null && withFields.length <= LIMITS.entryBytes ? withFields : packWith(null)
}

/** Decodes a submitted command, or the submitted part of a completed one. Null if the bytes are neither. */
export function readCall(bytes: Uint8Array): RoomCall | null {
  const [given] = read(bytes)
  return given
}

/** Null if no leader has completed the command. The patch is not validated, because `patched` accepts any value. */
export function readCompleted(bytes: Uint8Array): Logged | null {
  const [given, patch, answer, errorFields, isKept] = read(bytes)
  if (given === null || !Array.isArray(patch) || !isAnswer(answer)) return null
  return {
    ...given,
    patch: patch as Patch,
    answer,
    ...(answer[0] === 1 && isBranch(errorFields) && { errorFields }),
    ...(isKept === true && { isKept }),
  }
}

/** Decodes a packed answer, which may have an error's fields. Null if the bytes are none. */
export function readAnswer(bytes: Uint8Array): RoomAnswer | null {
  const unpacked = unpack(bytes, bytes.length)
  if (!unpacked.ok || !Array.isArray(unpacked.value)) return null
  const answer = unpacked.value.slice(0, 2)
  if (!isAnswer(answer)) return null
  return answer[0] === 1 && isBranch(unpacked.value[2]) ? [1, answer[1], unpacked.value[2]] : answer
}

export function isAnswer(value: unknown): value is RoomAnswer {
  if (!Array.isArray(value) || value.length === 0 || value.length > 2) return false
  return value[0] === 0 || (value[0] === 1 && typeof value[1] === 'string')
}

function read(bytes: Uint8Array): readonly [RoomCall | null, ...unknown[]] {
  const unpacked = unpack(bytes, LIMITS.roomChangeBytes)
  if (!unpacked.ok || !Array.isArray(unpacked.value) || unpacked.value[0] !== VERSION) return [null]
  const [, name, argument, by, version, patch, answer, isOmitted, errorFields, isKept] =
    unpacked.value as readonly unknown[]
  if (typeof name !== 'string' || typeof by !== 'string' || !Number.isSafeInteger(version)) return [null]
  return [
    { name, argument: isOmitted === true ? undefined : argument, by, version: version as number },
    patch,
    answer,
    errorFields,
    isKept,
  ]
}
