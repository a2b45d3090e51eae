/**
 * The `store` event between a tab and the server, which stores an encrypted keeper's log (K40 to K48). To the server
 * the log is a string of bytes. Both sides validate what they receive.
 */
import type { TabId } from '../../host/ports.ts'
import {
  isDecisionNumber,
  isId,
  isRecord,
  isTab,
  readBytes,
  readSignal,
  readSignalRequest,
  type RelayedSignal,
  type SignalRequest,
} from '../../signaling.ts'
import { LIMITS } from '../../limits.ts'

/** The most bytes of the log in one request or answer. */
export const PART_BYTES = 48 * 1024
/** A holder has at most this much unanswered, by `windowCost`. The server fences one that sends more. */
export const WINDOW_BYTES = 256 * 1024
/** A tab does not download a longer log, and no server stores one. */
export const LOG_BYTES_MAX = 3 * LIMITS.snapshotBytes

export type DecisionRequest =
  | {
      readonly type: 'keep'
      readonly token: string
      /** The first bytes of the log. A Keep never overwrites a log. */
      readonly checkpoint: Uint8Array
      /** The server deletes the list when it learns this marker (K22). */
      readonly markerId: string
      /** The list, readable or encrypted, whose link this one replaces. The server deletes it first. */
      readonly replaces?: { readonly room: string; readonly token: string }
      /** The log is that of an app's room. It needs the operator's consent, and has limits of its own. */
      readonly isRoom?: true
    }
  /** Stops a readable list, too. For `repeats` and `isFinal` see `KeepRequest`. */
  | { readonly type: 'stop'; readonly token: string; readonly repeats?: number; readonly isFinal?: true }

/** The beginning of a log, as a tab has cached it. */
export interface LogPrefix {
  readonly size: number
  /** Its `checksum`, in base64url. */
  readonly sum: string
}

/** What a grant should contain (K44a, K44b). Without it, that is the first `PART_BYTES` of the log. */
export interface FirstPartRequest {
  readonly cached: LogPrefix
  /** The most bytes. */
  readonly length: number
}

/** Asks for the log, and seats the keeper in the room under this id. The answer is a `LogGrant`. */
export interface AcquireRequest {
  readonly type: 'acquire'
  readonly token: string
  readonly keeper: TabId
  /** The tab is hidden, so it may be suspended at any moment (K41). */
  readonly isHidden?: boolean
  /** Displaces a live holder too, because this tab's user has pressed Stop (K48). */
  readonly preempts?: boolean
  readonly first?: FirstPartRequest
}

/** Answers a probe, or reports a change of visibility. It bypasses the window and the order. */
export interface AliveRequest {
  readonly type: 'alive'
  readonly isHidden?: boolean
}

export interface LogGrant {
  /** The other tabs in the room. */
  readonly tabs: readonly TabId[]
  /** The length of the log in bytes. */
  readonly size: number
  /** The size of the cached prefix if the log begins with it, and otherwise 0. */
  readonly offset: number
  /** The log's bytes from `offset` on, as many as were asked for. */
  readonly bytes: Uint8Array
  /** The server's time, in milliseconds since the epoch. */
  readonly now: number
  /** The length in bytes beyond which the server refuses appends. */
  readonly maxSize: number
}

/** A part of a record. The record counts once its last part is stored. A checkpoint then replaces the whole log. */
export interface AppendRequest {
  readonly type: 'append'
  readonly bytes: Uint8Array
  readonly more: boolean
  readonly isCheckpoint: boolean
  /** With this record, the log is that of a room in which no command of the app has run, so it may be evicted (K54). */
  readonly isUnused?: true
}

/** The server carries these out in order, each after the earlier appends are durable (K43). */
export type HolderRequest =
  /** The answer has `bytes`: `length` or `PART_BYTES` of the log from this offset, or the rest. */
  | { readonly type: 'read'; readonly offset: number; readonly length?: number }
  | AppendRequest
  | ({ readonly type: 'signal' } & SignalRequest)
  /** The server sends the event `barrier` at the moment when it would forward a signal. */
  | { readonly type: 'barrier' }
  | { readonly type: 'release' }

export type StoreRequest = DecisionRequest | AcquireRequest | HolderRequest | AliveRequest

export type RoomEvent =
  | { readonly type: 'joined' | 'left'; readonly tab: TabId }
  | ({ readonly type: 'signal' } & RelayedSignal)

/** `stopping`: a user has pressed Stop, so the keeper should hand over and release the log (K48). */
export type HolderEvent =
  | RoomEvent
  | { readonly type: 'barrier' }
  | { readonly type: 'probe' }
  | { readonly type: 'fenced' }
  | { readonly type: 'stopping' }

/** `keeper` tells the holds of one socket apart. */
export type StoreEvent = HolderEvent & { readonly keeper: TabId }

/** The bytes that a request or its answer occupies. The constant bounds the number of small requests. */
export function windowCost(request: HolderRequest): number {
  return 512 + payloadBytes(request)
}

export function payloadBytes(request: HolderRequest): number {
  return 'bytes' in request ? request.bytes.length : request.type === 'read' ? (request.length ?? PART_BYTES) : 0
}

/** Null if the value is not a valid request. */
export function readStoreRequest(value: unknown): StoreRequest | null {
  if (!isRecord(value)) return null
  const { type, token, keeper, offset, length, more, isCheckpoint } = value
  const isHidden = value['isHidden'] === true
  switch (type) {
    case 'keep':
      return readKeep(value)
    case 'stop':
      return readStop(value)
    case 'acquire':
      return isId(token) && isTab(keeper)
        ? { type, token, keeper, isHidden, preempts: value['preempts'] === true, ...readFirst(value['first']) }
        : null
    case 'alive':
      return { type, isHidden }
    case 'read':
      if (!isLogOffset(offset)) return null
      return length === undefined ? { type, offset } : isPartLength(length) ? { type, offset, length } : null
    case 'append': {
      const bytes = readPart(value['bytes'])
      if (bytes === null || bytes.length === 0) return null
      if (typeof more !== 'boolean' || typeof isCheckpoint !== 'boolean') return null
      return { type, bytes, more, isCheckpoint, ...(value['isUnused'] === true && { isUnused: true as const }) }
    }
    case 'signal': {
      const signal = readSignalRequest(value)
      return signal === null || signal === 'too-large' ? null : { type, ...signal }
    }
    default:
      return type === 'barrier' || type === 'release' ? { type } : null
  }
}

/** An invalid value counts as none. */
function readFirst(value: unknown): Pick<AcquireRequest, 'first'> {
  if (!isRecord(value) || !isRecord(value['cached'])) return {}
  const [{ length }, { size, sum }] = [value, value['cached']]
  return isPartLength(length) && isLogOffset(size) && typeof sum === 'string'
    ? { first: { cached: { size, sum }, length } }
    : {}
}

function readKeep({ token, markerId, replaces, ...rest }: Record<string, unknown>): DecisionRequest | null {
  const checkpoint = readPart(rest['checkpoint'])
  if (checkpoint === null || !isId(token) || !isId(markerId)) return null
  const request = {
    type: 'keep',
    token,
    checkpoint,
    markerId,
    ...(rest['isRoom'] === true && { isRoom: true as const }),
  } as const
  if (replaces === undefined) return request
  if (!isRecord(replaces) || !isId(replaces['room']) || !isId(replaces['token'])) return null
  return { ...request, replaces: { room: replaces['room'], token: replaces['token'] } }
}

function readStop({ token, repeats, isFinal }: Record<string, unknown>): DecisionRequest | null {
  if (!isId(token)) return null
  if (isFinal === true) return { type: 'stop', token, isFinal }
  if (repeats === undefined) return { type: 'stop', token }
  return isDecisionNumber(repeats) ? { type: 'stop', token, repeats } : null
}

export function readGrant(value: unknown): LogGrant | null {
  if (!isRecord(value) || value['ok'] !== true) return null
  const { tabs, size, offset, now, maxSize } = value
  const bytes = readPart(value['bytes'])
  if (!Array.isArray(tabs) || tabs.length > 2 * LIMITS.roomTabs || !tabs.every(isTab)) return null
  if (!isLogOffset(size) || bytes === null) return null
  if (!isLogOffset(offset) || offset + bytes.length > size) return null
  return isCount(now) && isCount(maxSize) ? { tabs, size, offset, bytes, now, maxSize } : null
}

export function readStoreEvent(value: unknown): StoreEvent | null {
  if (!isRecord(value)) return null
  const { type, keeper, tab } = value
  if (!isTab(keeper)) return null
  if (type === 'barrier' || type === 'probe' || type === 'fenced' || type === 'stopping') return { type, keeper }
  if (type === 'joined' || type === 'left') return isTab(tab) ? { type, keeper, tab } : null
  const signal = type === 'signal' ? readSignal(value) : null
  return signal && { type: 'signal', keeper, ...signal }
}

export function readPart(value: unknown): Uint8Array | null {
  const bytes = readBytes(value)
  return bytes !== null && bytes.length <= PART_BYTES ? bytes : null
}

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) > 0

export const isPartLength = (value: unknown): value is number => isLogOffset(value) && value > 0 && value <= PART_BYTES

export const isLogOffset = (value: unknown): value is number =>
  Number.isInteger(value) && Number(value) >= 0 && Number(value) <= LOG_BYTES_MAX
