/**
 * The `peek` event, with which a client that has joined no room reads a part of an encrypted log (O31, K15). It takes
 * no lock, so the log may change between two parts.
 */
import { isId, isRecord } from '../../signaling.ts'
import { isLogOffset, isPartLength, readPart } from './protocol.ts'

export interface PeekRequest {
  readonly room: string
  readonly token: string
  readonly offset: number
  readonly length: number
  /** Asks for a list's log, and not for a room's. */
  readonly isList?: true
}

export interface PeekedPart {
  /** Changes when a checkpoint replaces the log. Complete records of one generation never change. */
  readonly generation: number
  /** The length of the log in bytes, including a record that is still arriving. */
  readonly size: number
  /** Fewer than asked for if the log ends earlier. */
  readonly bytes: Uint8Array
}

/** Null if the value is not a valid request. */
export function readPeekRequest(value: unknown): PeekRequest | null {
  if (!isRecord(value)) return null
  const { room, token, offset, length } = value
  return isId(room) && isId(token) && isLogOffset(offset) && isPartLength(length)
    ? { room, token, offset, length, ...(value['isList'] === true && { isList: true }) }
    : null
}

export function readPeekedPart(value: unknown): PeekedPart | null {
  if (!isRecord(value) || value['ok'] !== true) return null
  const [{ generation, size }, bytes] = [value, readPart(value['bytes'])]
  return typeof generation === 'number' && isLogOffset(size) && bytes !== null ? { generation, size, bytes } : null
}
