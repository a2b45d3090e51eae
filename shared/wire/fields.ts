/**
 * Readers for single fields. Each takes a value and the field's name, and returns the typed value or throws an
 * `Unreadable`. `reading` catches it, so that none leaves this folder.
 */
import { assert } from '../assert.ts'
import { unpack } from './msgpack.ts'
import { accept, reject, type Result, type WireError } from './result.ts'

export class Unreadable extends Error {
  readonly reason: WireError

  constructor(reason: WireError) {
    super(reason.type)
    this.reason = reason
  }
}

export function refuse(field: string, why: string): never {
  throw new Unreadable({ type: 'bad-field', field, why })
}

/**
 * Unpacks `bytes` and decodes them with `read`. Returns `Unreadable` as an error result; other exceptions are bugs and
 * propagate.
 */
export function decodeWith<T>(bytes: Uint8Array, maxBytes: number, read: (value: unknown) => T): Result<T, WireError> {
  const value = unpack(bytes, maxBytes)
  if (!value.ok) return value
  try {
    return accept(read(value.value))
  } catch (error) {
    if (error instanceof Unreadable) return reject(error.reason)
    throw error
  }
}

/** An array of exactly `count` fields. A changed format gets a new version. */
export function fields(value: unknown, field: string, count: number): readonly unknown[] {
  if (!Array.isArray(value)) refuse(field, 'not an array')
  if (value.length !== count) refuse(field, `has ${value.length} fields, not ${count}`)
  return value
}

export function list(value: unknown, field: string, max: number): readonly unknown[] {
  if (!Array.isArray(value)) refuse(field, 'not an array')
  if (value.length > max) refuse(field, `has ${value.length} items, at most ${max} may be`)
  return value
}

/** Whole numbers are at most 2^52, so that adding one is still exact. */
export const UINT_MAX = 2 ** 52

export function uint(value: unknown, field: string): number {
  if (typeof value !== 'number' || !Number.isInteger(value) || value < 0 || value > UINT_MAX) {
    refuse(field, 'not a whole number in range')
  }
  // Turns -0 into 0.
  return value + 0
}

export function upTo(value: unknown, field: string, max: number): number {
  const number = uint(value, field)
  if (number > max) refuse(field, `more than ${max}`)
  return number
}

export function positive(value: unknown, field: string): number {
  if (value === 0) refuse(field, 'zero')
  return uint(value, field)
}

/** A reading of a clock, which may have a fraction. */
export function millis(value: unknown, field: string): number {
  if (typeof value !== 'number' || !(value >= 0 && value <= UINT_MAX)) refuse(field, 'not a time')
  return value + 0
}

export function bool(value: unknown, field: string): boolean {
  if (typeof value !== 'boolean') refuse(field, 'not a boolean')
  return value
}

const ID_LENGTH_MAX = 40

/**
 * Ids of nodes, machines, tabs, sessions, persons and incarnations: 1 to 40 characters of `a-z 0-9 _ -`, so that they
 * can be part of the name of a database, a Storage Bucket (at most 64 with our prefix) or a lock.
 */
export function id(value: unknown, field: string): string {
  if (typeof value !== 'string' || !isId(value)) refuse(field, 'not an id')
  return value
}

export function isId(text: string): boolean {
  if (text.length === 0 || text.length > ID_LENGTH_MAX) return false
  for (let k = 0; k < text.length; k++) {
    const unit = text.charCodeAt(k)
    const fits = (unit >= 97 && unit <= 122) || (unit >= 48 && unit <= 57) || unit === 45 || unit === 95
    if (!fits) return false
  }
  return true
}

/** Text of at most `max` UTF-16 units. `unpack` has already checked that it is well-formed. */
export function text(value: unknown, field: string, max: number): string {
  if (typeof value !== 'string') refuse(field, 'not text')
  if (value.length > max) refuse(field, `longer than ${max}`)
  return value
}

export function bytesUpTo(value: unknown, field: string, max: number): Uint8Array {
  if (!(value instanceof Uint8Array)) refuse(field, 'not bytes')
  if (value.length > max) refuse(field, `more than ${max} bytes`)
  return value
}

/** One of a fixed list, sent as its position there. */
export function oneOf<T>(value: unknown, field: string, choices: readonly T[]): T {
  const choice = typeof value === 'number' ? choices[value] : undefined
  if (choice === undefined) refuse(field, 'not one of the choices')
  return choice
}

/** Checks the version of a format before any other field is read. */
export function version(value: unknown, known: number): void {
  const got = uint(value, 'version')
  if (got !== known) throw new Unreadable({ type: 'version', got })
}

const CLUSTER_BYTES = 16

/** A random id, created with the list: 32 hexadecimal digits in the program, 16 bytes in every format. */
export type ClusterId = string

export function cluster(value: unknown, field: string): ClusterId {
  if (!(value instanceof Uint8Array) || value.length !== CLUSTER_BYTES) refuse(field, 'not a cluster id')
  return clusterText(value)
}

/** Every frame names its cluster, and a tab usually has one, so the last result is cached. */
let last: { readonly text: ClusterId; readonly bytes: Uint8Array } | null = null

export function clusterText(bytes: Uint8Array): ClusterId {
  if (last !== null && equalBytes(last.bytes, bytes)) return last.text
  let hex = ''
  for (const byte of bytes) hex += HEX[byte]!
  return hex
}

export function equalBytes(one: Uint8Array, other: Uint8Array): boolean {
  if (one.length !== other.length) return false
  for (let k = 0; k < one.length; k++) if (one[k] !== other[k]) return false
  return true
}

/**
 * The bytes of a cluster id. The result is cached, so do not modify it. Ids are generated here or were validated when
 * read, so an invalid one is a bug.
 */
export function clusterBytes(cluster: ClusterId): Uint8Array {
  if (cluster === last?.text) return last.bytes
  assert(cluster.length === 2 * CLUSTER_BYTES, 'a cluster id has 32 hexadecimal digits')
  const bytes = new Uint8Array(CLUSTER_BYTES)
  for (let k = 0; k < CLUSTER_BYTES; k++) bytes[k] = digit(cluster, 2 * k) * 16 + digit(cluster, 2 * k + 1)
  last = { text: cluster, bytes }
  return bytes
}

function digit(text: string, at: number): number {
  const value = DIGITS.indexOf(text[at]!)
  assert(value >= 0, 'a cluster id is in lower case hexadecimal')
  return value
}

const DIGITS = '0123456789abcdef'
const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'))
