/** The stored frames: what the last few lists looked like, for the next page to show before its code has run (K70). */
import { hash } from '../flags.ts'
import { FRAME_PREFIX, keyOf, keysOf, parseJson, read, write } from './web-storage.ts'

const FRAMES_MAX = 4
/** In characters. An ordinary frame has a third of this. */
const FRAME_LENGTH_MAX = 150_000

export interface StoredFrame {
  readonly room: string
  /** See `checkOf`. */
  readonly check: number
  /** See `stampOf`. */
  readonly stamp: string
  /** A hash of the list's name and items. */
  readonly digest: number
  readonly storedAt: number
  readonly css: string
  /** HTML by the stored place at which it was drawn. The key of the list's top is empty. */
  readonly screens: Readonly<Record<string, string>>
}

const listKey = (secret: string): string => keyOf(`#${secret}`)

/** The sessionStorage key of the tab's place in a list. */
export const placeKey = (list: string): string => `flotilla-place:${list}`

/** A second hash of the secret, because two lists may have the same key. */
const checkOf = (secret: string): number => hash(`frame ${secret}`)

/** Names the build and the language. A frame with another stamp may look unlike the page that replaces it. */
export function stampOf(languageChoice: string): string {
  const build = document.querySelector<HTMLScriptElement>('script[type=module]')?.src
  return [build, languageChoice, ...navigator.languages].join(' ')
}

/** Every stored frame, with the key of its list. A damaged one is null. */
export function storedFrames(): readonly (readonly [list: string, frame: StoredFrame | null])[] {
  return keysOf('localStorage', FRAME_PREFIX).map((key) => [key.slice(FRAME_PREFIX.length), frameAt(key)])
}

export function frameOf(secret: string): readonly [list: string, frame: StoredFrame] | undefined {
  const list = listKey(secret)
  const frame = frameAt(FRAME_PREFIX + list)
  return frame?.check === checkOf(secret) ? [list, frame] : undefined
}

const frameAt = (key: string): StoredFrame | null => parseJson(read('localStorage', key)) as StoredFrame | null

export function storeFrame(secret: string, frame: Omit<StoredFrame, 'check' | 'storedAt'>): void {
  // Otherwise the outdated frame would stay if this one does not fit.
  forgetFrame(secret)
  const text = JSON.stringify({ ...frame, check: checkOf(secret), storedAt: Date.now() })
  if (text.length > FRAME_LENGTH_MAX) return
  const newestFirst = storedFrames().toSorted(([, a], [, b]) => (b?.storedAt ?? 0) - (a?.storedAt ?? 0))
  for (const [list] of newestFirst.slice(FRAMES_MAX - 1)) write('localStorage', FRAME_PREFIX + list, null)
  write('localStorage', FRAME_PREFIX + listKey(secret), text)
}

export function forgetFrame(secret: string): void {
  write('localStorage', FRAME_PREFIX + listKey(secret), null)
}

interface ListContents {
  readonly name: string
  readonly items: readonly { readonly text: string; readonly done: boolean }[]
}

export function digestOf({ name, items }: ListContents): number {
  return hash(JSON.stringify([name, items.map(({ text, done }) => [text, done])]))
}

export function forgetOutdatedFrame(secret: string, list: ListContents): void {
  const [, frame] = frameOf(secret) ?? []
  if (frame !== undefined && frame.digest !== digestOf(list)) forgetFrame(secret)
}
