/** The encoding of a room's command, as submitted by a tab and as completed by the leader with its patch and result (docs/formats.md). */
import { LIMITS } from '../limits.ts'
import { pack, unpack } from '../wire/msgpack.ts'
import type { Patch } from './patch.ts'

const VERSION = 1

/** `[0]` or `[0, value]`: what a command returned. `[1, message]`: why it was refused. */
export type RoomAnswer = readonly [0] | readonly [0, unknown] | readonly [1, string]

export interface RoomCall {
  /** Empty for the room's internal commands. */
  readonly name: string
  readonly argument: unknown
  /** The id of the person who submitted the command. */
  readonly by: string
  /** The app version that submitted the command. */
  readonly version: number
}

export interface Completed extends RoomCall {
  readonly patch: Patch
  readonly answer: RoomAnswer
}

/** Throws if the argument is not plain data. */
export function packCall({ name, argument, by, version }: RoomCall): Uint8Array {
  return pack([VERSION, name, argument, by, version])
}

export function packCompleted({ name, argument, by, version, patch, answer }: Completed): Uint8Array {
  return pack([VERSION, name, argument, by, version, patch, answer])
}

/** Decodes a submitted command, or the submitted part of a completed one. Null if the bytes are neither. */
export function readCall(bytes: Uint8Array): RoomCall | null {
  const [given] = read(bytes)
  return given
}

/** Null if no leader has completed the command. The patch is not validated, because `patched` accepts any value. */
export function readCompleted(bytes: Uint8Array): Completed | null {
  const [given, patch, answer] = read(bytes)
  return given === null || !Array.isArray(patch) || !isAnswer(answer) ? null : { ...given, patch: patch as Patch, answer }
}

export function isAnswer(value: unknown): value is RoomAnswer {
  if (!Array.isArray(value) || value.length === 0 || value.length > 2) return false
  return value[0] === 0 || (value[0] === 1 && typeof value[1] === 'string')
}

function read(bytes: Uint8Array): readonly [RoomCall | null, unknown?, unknown?] {
  const unpacked = unpack(bytes, LIMITS.entryBytes)
  if (!unpacked.ok || !Array.isArray(unpacked.value) || unpacked.value[0] !== VERSION) return [null]
  const [, name, argument, by, version, patch, answer] = unpacked.value as readonly unknown[]
  if (typeof name !== 'string' || typeof by !== 'string' || !Number.isSafeInteger(version)) return [null]
  return [{ name, argument, by, version: version as number }, patch, answer]
}
