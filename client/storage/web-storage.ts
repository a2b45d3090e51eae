/**
 * Wrappers for localStorage and sessionStorage that do not throw if the storage is blocked or full. Values are then
 * lost with the page.
 */

import { hash } from '../flags.ts'

type StorageKind = 'localStorage' | 'sessionStorage'

/** Followed by a list's key. Frames only save time, so they give way to every other value (K70). */
export const FRAME_PREFIX = 'flotilla-frame:'

export function read(kind: StorageKind, key: string): string | null {
  try {
    return globalThis[kind].getItem(key)
  } catch {
    return null
  }
}

/** Null deletes the value. */
export function write(kind: StorageKind, key: string, value: string | null): void {
  tryWrite(kind, key, value)
}

/** Like `write`, but returns false if the storage is blocked or full. */
export function tryWrite(kind: StorageKind, key: string, value: string | null): boolean {
  try {
    if (value === null) globalThis[kind].removeItem(key)
    else setItem(globalThis[kind], key, value)
    return true
  } catch {
    return false
  }
}

/** Deletes the frames if the value does not fit beside them. Throws if it still does not. */
export function setItem(storage: Storage, key: string, value: string): void {
  try {
    storage.setItem(key, value)
  } catch (error) {
    const frames = Object.keys(storage).filter((other) => other.startsWith(FRAME_PREFIX))
    if (frames.length === 0) throw error
    for (const frame of frames) storage.removeItem(frame)
    storage.setItem(key, value)
  }
}

/** All keys with this prefix. */
export function keysOf(kind: StorageKind, prefix: string): readonly string[] {
  try {
    return Object.keys(globalThis[kind]).filter((key) => key.startsWith(prefix))
  } catch {
    return []
  }
}

/** A value that all tabs of this browser share. If it cannot be stored, it lasts as long as this page. */
export class SharedValue<T> {
  readonly #key: string | null
  readonly #from: (stored: unknown) => T
  readonly #to: (value: T) => unknown
  /** The stored JSON, cached so that an unchanged value keeps its object identity. */
  #text: string | null = null
  #value: T

  /**
   * `from` converts any stored JSON value, and gets null if it is missing or damaged. `to` is its inverse.
   * With a null `key`, nothing is persisted.
   */
  constructor(key: string | null, from: (stored: unknown) => T, to: (value: T) => unknown = (value) => value) {
    this.#key = key
    this.#from = from
    this.#to = to
    this.#value = from(null)
  }

  /** Re-reads localStorage, because another tab may have changed the value. */
  get value(): T {
    const text = this.#stored
    if (text !== this.#text) [this.#text, this.#value] = [text, this.#from(parseJson(text))]
    return this.#value
  }
  set value(value: T) {
    this.#value = value
    if (this.#key !== null) write('localStorage', this.#key, JSON.stringify(this.#to(value)))
    this.#text = this.#stored
  }

  get #stored(): string | null {
    return this.#key === null ? null : read('localStorage', this.#key)
  }
}

/**
 * The state of each `BufferedValue`, by key. So unsaved changes outlive the object that made them, as when a list is
 * closed and opened again.
 */
export const buffers = new Map<string, unknown>()

export function parseJson(text: string | null): unknown {
  try {
    return JSON.parse(text ?? 'null')
  } catch {
    return null
  }
}

/**
 * Deletes everything that is stored for a list under its key (`flotilla-seen:KEY`), or under its room
 * (`flotilla:refused:ROOM`).
 */
export function forgetKey(list: string): void {
  const isOfList = (key: string): boolean => key.split(':')[key.startsWith('flotilla:') ? 2 : 1] === list
  for (const kind of ['localStorage', 'sessionStorage'] as const) {
    for (const key of keysOf(kind, 'flotilla')) if (isOfList(key)) write(kind, key, null)
  }
  for (const key of buffers.keys()) if (isOfList(key)) buffers.delete(key)
}

/** Deletes the frames of all other lists than these. It is not in frames.ts, which the front page does not load. */
export function pruneFrames(lists: readonly { readonly secret: string }[]): void {
  const keys = new Set(lists.map(({ secret }) => FRAME_PREFIX + keyOf(`#${secret}`)))
  for (const key of keysOf('localStorage', FRAME_PREFIX)) if (!keys.has(key)) write('localStorage', key, null)
}

/** A storage key for a list's values that does not reveal its share link. */
export function keyOf(link: string): string {
  return hash(link.slice(link.indexOf('#'))).toString(36)
}
