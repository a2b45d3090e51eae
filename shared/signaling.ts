/**
 * The messages between a page and the signaling server, typed for both sides and checked by both. The server learns a room and tab ids.
 * The contents of a signal are opaque to it.
 */
import { LIMITS } from './limits.ts'

/** The folder in which pages of apps look for the library and for the signaling server. */
export const ROOMS = '/flotilla/'

/** All reasons why a request can be refused. They are for programs; the page has its own texts for people. */
export const REFUSALS = [
  'malformed',
  'too-large',
  'too-fast',
  'room-full',
  'too-many-rooms',
  'too-many-tabs',
  'tab-taken',
  'already-joined',
  'not-joined',
  'not-here',
  'unknown-event',
  /** The server keeps no lists, keeps too many already, was asked too often from this address, or could not store anything. */
  'no-keeper',
  'too-many-lists',
  'too-many-new-lists',
  'not-stored',
] as const
export type SignalingRefusal = (typeof REFUSALS)[number]

export type Answer<T> = ({ readonly ok: true } & T) | { readonly ok: false; readonly refusal: SignalingRefusal }

export interface JoinRequest {
  /** 22 url-safe characters. */
  readonly room: string
  /** 22 url-safe characters, or up to 64 of lower-case base32 or hex. */
  readonly tab: string
  /** Minted by the page. A new socket with the same tab and token replaces the old one. 22 url-safe characters. */
  readonly token: string
}

/** An RTCIceServer without its unused fields. */
export interface IceServer {
  readonly urls: readonly string[]
  readonly username?: string
  readonly credential?: string
}

export interface KeepStatus {
  /** True if the server keeps this list. Missing if it keeps none, and from older servers. */
  readonly keeps?: boolean
  /** The number of the newest Keep or Stop of this list (K11). Missing if the server knows none, and from older servers. */
  readonly decidedAt?: number
}

export interface Joined extends KeepStatus {
  /** The other tabs in the room. */
  readonly tabs: readonly string[]
  readonly ice: readonly IceServer[]
  /** The UDP port on which the signaling server's host answers STUN. Missing if it does not, and from older servers. */
  readonly stun?: number
}

export interface SignalRequest {
  readonly to: string
  /** Opaque to the server; at most LIMITS.signalBytes. */
  readonly bytes: Uint8Array
}

export interface RelayedSignal {
  readonly from: string
  readonly bytes: Uint8Array
}

/** Asks the server to keep a list, or to forget it. Accepted only from a tab in the room that follows from the secret. */
export interface KeepRequest {
  /** The edit secret of the link. The server can read the list with it. */
  readonly secret: string
  readonly on: boolean
  /** Nobody pressed Stop now. The browser repeats the Stop with this number, which a later Keep overrules. */
  readonly repeats?: number
}

export interface ClientToServer {
  join(request: JoinRequest, answer: (answer: Answer<Joined>) => void): void
  signal(request: SignalRequest, answer: (answer: Answer<object>) => void): void
  keep(request: KeepRequest, answer: (answer: Answer<object>) => void): void
}

export interface ServerToClient {
  joined(event: { readonly tab: string }): void
  left(event: { readonly tab: string }): void
  signal(signal: RelayedSignal): void
  /** The server has stored a Keep or Stop for this room. Sent before the answer to the tab that asked. */
  kept?(status: KeepStatus): void
  /** A newer socket of the same tab replaced this one. The server closes it. */
  replaced(): void
}

const ID = /^[A-Za-z0-9_-]{22}$/
const TAB = /^(?:[A-Za-z0-9_-]{22}|[a-z0-9]{1,64})$/
const ICE_URL = /^(?:stuns?|turns?):[\x21-\x7e]{1,255}$/
const ICE_SERVERS_MAX = 8
const ICE_TEXT_MAX = 512

const isRoom = (value: unknown): value is string => typeof value === 'string' && ID.test(value)
const isTab = (value: unknown): value is string => typeof value === 'string' && TAB.test(value)
const isToken = isRoom
const isSecret = isRoom

/** Null if the value is not a valid request. */
export function readJoinRequest(value: unknown): JoinRequest | null {
  if (!isRecord(value)) return null
  const { room, tab, token } = value
  return isRoom(room) && isTab(tab) && isToken(token) ? { room, tab, token } : null
}

export function readSignalRequest(value: unknown): SignalRequest | 'too-large' | null {
  if (!isRecord(value)) return null
  const bytes = readBytes(value['bytes'])
  if (bytes === null || !isTab(value['to'])) return null
  return bytes.byteLength > LIMITS.signalBytes ? 'too-large' : { to: value['to'], bytes }
}

export function readKeepRequest(value: unknown): KeepRequest | null {
  if (!isRecord(value)) return null
  const { secret, on, repeats } = value
  if (!isSecret(secret) || typeof on !== 'boolean') return null
  if (repeats === undefined) return { secret, on }
  return !on && isDecisionNumber(repeats) ? { secret, on, repeats } : null
}

/** Fields that are invalid count as missing. */
export function readKeepStatus(value: unknown): KeepStatus {
  if (!isRecord(value)) return {}
  const { keeps, decidedAt } = value
  return { ...(typeof keeps === 'boolean' ? { keeps } : {}), ...(isDecisionNumber(decidedAt) ? { decidedAt } : {}) }
}

export const isDecisionNumber = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 0

export function readSignal(value: unknown): RelayedSignal | null {
  if (!isRecord(value)) return null
  const bytes = readBytes(value['bytes'])
  if (bytes === null || bytes.byteLength > LIMITS.signalBytes || !isTab(value['from'])) return null
  return { from: value['from'], bytes }
}

export function readTabEvent(value: unknown): string | null {
  return isRecord(value) && isTab(value['tab']) ? value['tab'] : null
}

/** The answer to a join. Null if it is invalid; the page then behaves as if there had been no answer. */
export function readJoined(value: unknown): Answer<Joined> | null {
  if (!isRecord(value)) return null
  const refusal = readRefusal(value)
  if (refusal !== null) return { ok: false, refusal }
  const { ok, tabs, ice, stun } = value
  if (ok !== true || !Array.isArray(tabs) || tabs.length > LIMITS.roomTabs || !tabs.every(isTab)) return null
  if (!Array.isArray(ice) || ice.length > ICE_SERVERS_MAX) return null
  const servers = ice.map(readIceServer)
  if (!servers.every((server) => server !== null)) return null
  return { ok: true, tabs, ice: servers, ...(isPort(stun) ? { stun } : {}), ...readKeepStatus(value) }
}

const isPort = (value: unknown): value is number => Number.isInteger(value) && Number(value) > 0 && Number(value) < 65_536

/** Null if the answer is not a refusal. */
export function readRefusal(answer: unknown): SignalingRefusal | null {
  if (!isRecord(answer) || answer['ok'] !== false) return null
  return REFUSALS.find((known) => known === answer['refusal']) ?? 'malformed'
}

/** Null unless RTCPeerConnection would accept every address without throwing. */
export function readIceServer(value: unknown): IceServer | null {
  if (!isRecord(value)) return null
  const { urls, username, credential } = value
  if (!Array.isArray(urls) || urls.length === 0 || urls.length > ICE_SERVERS_MAX) return null
  if (!urls.every((url): url is string => typeof url === 'string' && ICE_URL.test(url))) return null
  const isTurn = urls.some((url) => url.startsWith('turn'))
  if (!isTurn) return { urls }
  return isIceText(username) && isIceText(credential) ? { urls, username, credential } : null
}

const isIceText = (value: unknown): value is string => typeof value === 'string' && value.length <= ICE_TEXT_MAX

/** socket.io delivers an ArrayBuffer in browsers and a Buffer (a Uint8Array) in Node. */
function readBytes(value: unknown): Uint8Array | null {
  if (value instanceof Uint8Array) return value
  return value instanceof ArrayBuffer ? new Uint8Array(value) : null
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
