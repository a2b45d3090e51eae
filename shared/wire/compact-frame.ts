/**
 * Version 2 of a frame of Raft messages: a small version 1 frame, compressed. Ids are most of such a frame. A hash
 * replaces the cluster, the sender and the receiver, and other ids take half a byte per digit. Each frame is
 * self-contained, so loss, reordering and reconnects cannot change its meaning. The layout is in docs/formats.md.
 */
import type { NodeId } from '../raft/types.ts'
import { clusterBytes, type ClusterId } from './fields.ts'
import { checksum, CHECKSUM_BYTES } from './hash.ts'
import { pack } from './msgpack.ts'
import { accept, reject, type Result, type WireError } from './result.ts'

/** The cluster, sender and receiver of all messages in a frame. */
export type Address = readonly [cluster: ClusterId, from: NodeId, to: NodeId]

// Bytes are handled as strings with one character per byte, so that regular expressions can do the scanning.
const HEAD = '\x00\x02'
const BODY_AT = HEAD.length + CHECKSUM_BYTES
/** Larger frames are mostly payload, so compressing them would cost more time than it saves. */
const PLAIN_BYTES_MAX = 2048
/**
 * The kind, the version, the cluster, and the first three bytes of the first message's header, which are zero in a
 * small frame.
 */
const PLAIN_BODY_AT = 21

/** MessagePack never begins a value with this byte, so it is rare. The byte after it is one of `CODES`. */
const ESCAPE = '\xc1'
const CODES = { escape: 0, digits: 1, id: 2, firstKnown: 3 } as const
/** MessagePack's header for a text of 32 bytes. */
const ID_HEAD = '\xd9\x20'
/** The escape byte, a packed id, or the 28 digits that end a session id. */
const COMPRESSIBLE = /\xc1|\xd9\x20[0-9a-f]{32}|[0-9a-f]{28}/g
// oxlint-disable-next-line no-control-regex -- the strings hold bytes
const ESCAPED = /\xc1(?:\x01[^]{14}|\x02[^]{16}|[^]?)/g

const HASHES_MAX = 4096
const hashes = new Map<string, string>()

export function isCompactFrame(frame: Uint8Array): boolean {
  return frame[0] === 0 && frame[1] === 2
}

/**
 * Compresses a version 1 frame whose messages all have this address. Returns the frame itself if it is empty, large or
 * would not shrink.
 */
export function compactFrame(frame: Uint8Array, address: Address): Uint8Array {
  if (frame.length < PLAIN_BODY_AT || frame.length > PLAIN_BYTES_MAX) return frame
  const known = knownIds(address)
  const body = toText(frame.subarray(PLAIN_BODY_AT)).replace(COMPRESSIBLE, (match) => {
    if (match === ESCAPE) return escaped(CODES.escape)
    if (known.includes(match)) return escaped(CODES.firstKnown + known.indexOf(match))
    known.push(match)
    const digits = match.replace(ID_HEAD, '')
    return (
      escaped(digits === match ? CODES.digits : CODES.id) +
      digits.replace(/../g, (pair) => String.fromCharCode(parseInt(pair, 16)))
    )
  })
  return BODY_AT + body.length < frame.length ? toBytes(HEAD + addressHash(address) + body) : frame
}

/**
 * Restores the version 1 frame. Never throws. `candidates` are the addresses that the frame may have; it is refused if
 * its hash is that of none of them.
 */
export function expandFrame(frame: Uint8Array, candidates: readonly Address[]): Result<Uint8Array, WireError> {
  if (frame.length > PLAIN_BYTES_MAX) return reject({ type: 'too-large', bytes: frame.length, limit: PLAIN_BYTES_MAX })
  const text = toText(frame)
  const address = candidates.find((candidate) => text.startsWith(addressHash(candidate), HEAD.length))
  if (address === undefined) return reject({ type: 'bad-field', field: 'address', why: 'not known' })
  const known = knownIds(address)
  let isValid = true
  const body = text.slice(BODY_AT).replace(ESCAPED, (match) => {
    const code = match.charCodeAt(1)
    if (code === CODES.escape) return ESCAPE
    if (match.length <= 2) {
      const id = known[code - CODES.firstKnown]
      isValid &&= id !== undefined
      return id ?? ''
    }
    const digits = match.slice(2).replace(/[^]/g, (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0'))
    known.push(code === CODES.id ? ID_HEAD + digits : digits)
    return known.at(-1)!
  })
  if (!isValid) return reject({ type: 'malformed', why: 'an invalid escape' })
  return accept(toBytes(`\x00\x01${toText(clusterBytes(address[0]))}\x00\x00\x00${body}`))
}

/** Cached, because every frame needs it and a tab talks to few nodes. */
function addressHash(address: Address): string {
  const key = address.join()
  if (!hashes.has(key)) {
    if (hashes.size >= HASHES_MAX) hashes.clear()
    hashes.set(key, toText(checksum(pack(address))))
  }
  return hashes.get(key)!
}

const knownIds = ([, from, to]: Address): string[] => [ID_HEAD + from, ID_HEAD + to]

const escaped = (code: number): string => ESCAPE + String.fromCharCode(code)

// `apply` reads the bytes by index, which is several times faster than spreading them.
const toText = (bytes: Uint8Array): string => Reflect.apply(String.fromCharCode, null, bytes) as string

function toBytes(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length)
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at)
  return bytes
}
