/**
 * Text that was typed but not submitted. It survives a reload, a crash, and a tab that the browser discarded. It belongs to this tab and
 * this list. Whoever opens the list next gets the text of a tab that is gone. A page may end without any event, for example when a phone
 * needs its memory, so every change is stored at once for the next tab, too.
 */
import type { Editing } from '../rows/editing.ts'
import { forgetKey, keysOf, read, write } from '../../storage/web-storage.ts'

interface Typed {
  /** Identifies the page that wrote this, and those that continued it after a reload. */
  readonly by: string
  /** The text in the field for new items. */
  readonly box: string
  /** The name of the list, while it is being edited. */
  readonly name: string | null
  readonly row: Editing | null
  /** The page has closed for certain. */
  readonly isLeft?: true
}

/** Messages between tabs about such an identifier: `ask` whether another tab has it, `mine` if so. */
type DraftMessage = { readonly ask: string } | { readonly mine: string }

const CHANNEL = 'flotilla-drafts'
/** The key in sessionStorage, followed by the list. */
const TYPED = 'flotilla-typed:'
/** The key in localStorage, followed by the list and the identifier. Another tab may take this. */
const LEFT = 'flotilla-left:'

export class Drafts {
  readonly #list: string
  #typed: Typed
  #box = $state('')
  #channel: BroadcastChannel | null = null
  readonly #client = new AbortController()

  /** `oncopy` is called if the text belongs to another tab that is still open. It then stays there. */
  constructor(list: string, oncopy: () => void) {
    this.#list = list
    const found = takeBack(list, typedFrom(read('sessionStorage', TYPED + list))) ?? adopt(list)
    this.#typed = found ?? nothing()
    this.#box = this.#typed.box
    this.#store()
    const drop = (): void => {
      this.#typed = nothing()
      this.#box = ''
      write('sessionStorage', TYPED + list, null)
      oncopy()
    }
    this.#guard(found, drop)
    const comeBack = ({ persisted }: PageTransitionEvent): void => {
      if (!persisted || this.#isEmpty) return
      if (takeBack(list, typedFrom(read('sessionStorage', TYPED + list))) === null) drop()
      else this.#store()
    }
    window.addEventListener('pageshow', comeBack, { signal: this.#client.signal })
  }

  get box(): string {
    return this.#box
  }
  set box(box: string) {
    if (box === this.#box) return
    this.#box = box
    this.#keep({ box })
  }

  /** Puts a text back that was in the field for new items, above what is typed there now. The caret is at its end. */
  putBack(text: string): void {
    this.box = text.trim() === '' || this.box.trim() === '' ? text + this.box : `${text}\n${this.box}`
  }

  get name(): string | null {
    return this.#typed.name
  }
  set name(name: string | null) {
    this.#keep({ name })
  }

  get row(): Editing | null {
    return this.#typed.row
  }
  set row(row: Editing | null) {
    this.#keep({ row })
  }

  /** The list is deleted from this browser, and the typed text with it. */
  forget(): void {
    this.#typed = nothing()
    this.#box = ''
    forgetKey(this.#list)
  }

  end(): void {
    this.#channel?.close()
    this.#client.abort()
  }

  get #isEmpty(): boolean {
    const { box, name, row } = this.#typed
    return box === '' && name === null && row === null
  }

  #keep(change: Partial<Typed>): void {
    this.#typed = { ...this.#typed, ...change }
    this.#store()
  }

  #store(): void {
    const typed = this.#isEmpty ? null : JSON.stringify(this.#typed)
    write('sessionStorage', TYPED + this.#list, typed)
    write('localStorage', nameOfLeft(this.#list, this.#typed), typed)
  }

  /** The text that was found may be that of a page that is still open, for example of the one that was duplicated. It answers. */
  #guard(found: Typed | null, drop: () => void): void {
    if (!('BroadcastChannel' in window)) return
    const channel = new BroadcastChannel(CHANNEL)
    this.#channel = channel
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel reaches its own origin only
    const tell = (message: DraftMessage): void => channel.postMessage(message)
    channel.addEventListener('message', ({ data }: MessageEvent<DraftMessage>) => {
      if ('ask' in data && data.ask === this.#typed.by) {
        this.#store()
        tell({ mine: data.ask })
      }
      if (found === null || !('mine' in data) || data.mine !== this.#typed.by) return
      // A tab may answer late. What was typed here since stays here.
      if (wordsIn(found) === wordsIn(this.#typed)) drop()
      else this.#keep({ by: nothing().by })
      found = null
    })
    if (found !== null) tell({ ask: found.by })
  }
}

/** The page is closing, perhaps for good. Leaves all text typed in this tab to whoever opens its list next. */
export function leaveTyped(): void {
  for (const key of keysOf('sessionStorage', TYPED)) {
    const typed = typedFrom(read('sessionStorage', key))
    if (typed === null) continue
    const left = nameOfLeft(key.slice(TYPED.length), typed)
    const stored = JSON.stringify({ ...typed, isLeft: true })
    write('localStorage', left, stored)
    if (read('localStorage', left) !== null) write('sessionStorage', key, stored)
  }
}

/** The text that this tab had before a reload. Null if another tab has taken it. */
function takeBack(list: string, typed: Typed | null): Typed | null {
  if (typed === null) return null
  // A browser that was killed may have lost the newest text of the tab.
  const left = typedFrom(read('localStorage', nameOfLeft(list, typed)))
  if (left === null && typed.isLeft) return null
  const { isLeft: _, ...own } = left ?? typed
  return own
}

/** The text of a tab that is gone. One that closed in order has submitted its changes to existing items. */
function adopt(list: string): Typed | null {
  const all = keysOf('localStorage', `${LEFT}${list}:`).flatMap((key) => typedFrom(read('localStorage', key)) ?? [])
  const typed = all.find(({ isLeft }) => isLeft) ?? all[0]
  if (typed === undefined) return null
  const { isLeft, ...own } = typed
  if (!isLeft) return own
  write('localStorage', nameOfLeft(list, typed), null)
  return { ...own, by: nothing().by, row: own.row?.what === 'item' ? null : own.row }
}

const nameOfLeft = (list: string, { by }: Typed): string => `${LEFT}${list}:${by}`

const wordsIn = ({ box, name, row }: Typed): string => JSON.stringify([box, name, row?.text ?? null])

function nothing(): Typed {
  return { by: crypto.getRandomValues(new Uint32Array(3)).join('.'), box: '', name: null, row: null }
}

function typedFrom(stored: string | null): Typed | null {
  try {
    return stored === null ? null : { ...nothing(), ...(JSON.parse(stored) as Partial<Typed>) }
  } catch {
    return null
  }
}
