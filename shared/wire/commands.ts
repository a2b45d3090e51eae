/** The bytes of a command: [version, value]. The list defines and checks the value. */
import { LIMITS } from '../limits.ts'
import { fields, decodeWith, version } from './fields.ts'
import { pack } from './msgpack.ts'
import type { Result, WireError } from './result.ts'

const COMMAND_VERSION = 1

/**
 * Strings must be well-formed. The caller keeps the result within LIMITS.entryBytes, because every reader refuses more.
 */
export function packCommand(value: unknown): Uint8Array {
  return pack([COMMAND_VERSION, value])
}

/** Decodes a command's value. Never throws. */
export function unpackCommand(bytes: Uint8Array): Result<unknown, WireError> {
  return decodeWith(bytes, LIMITS.entryBytes, readCommand)
}

function readCommand(value: unknown): unknown {
  version(Array.isArray(value) ? value[0] : null, COMMAND_VERSION)
  return fields(value, 'command', 2)[1]
}
