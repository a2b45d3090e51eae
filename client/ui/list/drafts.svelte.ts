/**
 * Persists typed but unsubmitted text, per tab and list, across reloads, crashes and tab discards. The next tab to open
 * the list adopts the draft of a closed tab. A page can be killed without any event, for example when a phone needs
 * memory, so every change is also written to localStorage immediately.
 */
import type { Editing } from '../rows/editing.ts'
import { openBroadcast } from '../../storage/open-broadcast.ts'
import { keysOf, read, write } from '../../storage/web-storage.ts'
import { emptyDraft, parseDraft, SESSION_PREFIX, SHARED_PREFIX, sharedKey, writeShared } from './stored-drafts.ts'
import type { StoredDraft } from './stored-drafts.ts'

/**
 * Ownership check between tabs: `ask` queries whether an open tab has this draft id, and that tab replies with `mine`.
 */
type DraftMessage = { readonly ask: string } | { readonly mine: string }

const CHANNEL = 'flotilla-drafts'

export class Drafts {
  readonly #list: string
  #typed: StoredDraft
  #box = $state('')
  #channel: BroadcastChannel | null = null
  readonly #listeners = new AbortController()

  /** `oncopy` is called if the restored draft turns out to belong to another open tab, which keeps it. */
  constructor(list: string, oncopy: () => void) {
    this.#list = list
    const found = reclaim(list, parseDraft(read('sessionStorage', SESSION_PREFIX + list))) ?? adopt(list)
    this.#typed = found ?? emptyDraft()
    this.#box = this.#typed.box
    this.#store()
    const drop = (): void => {
      this.#typed = emptyDraft()
      this.#box = ''
      write('sessionStorage', SESSION_PREFIX + list, null)
      oncopy()
    }
    this.#checkOwnership(found, drop)
    const onPageShow = ({ persisted }: PageTransitionEvent): void => {
      if (!persisted || this.#isEmpty) return
      if (reclaim(list, parseDraft(read('sessionStorage', SESSION_PREFIX + list))) === null) drop()
      else this.#store()
    }
    window.addEventListener('pageshow', onPageShow, { signal: this.#listeners.signal })
  }

  get box(): string {
    return this.#box
  }
  set box(box: string) {
    if (box === this.#box) return
    this.#box = box
    this.#update({ box })
  }

  /** Restores earlier text to the add box, above anything typed there since. */
  putBack(text: string): void {
    this.box = text.trim() === '' || this.box.trim() === '' ? text + this.box : `${text}\n${this.box}`
  }

  get name(): string | null {
    return this.#typed.name
  }
  get nameWas(): string | null {
    return this.name === null ? null : (this.#typed.nameWas ?? null)
  }
  setName(name: string | null, nameWas: string | null): void {
    this.#update({ name, nameWas })
  }

  get row(): Editing | null {
    return this.#typed.row
  }
  set row(row: Editing | null) {
    this.#update({ row })
  }

  end(): void {
    this.#channel?.close()
    this.#listeners.abort()
  }

  get #isEmpty(): boolean {
    const { box, name, row } = this.#typed
    return box === '' && name === null && row === null
  }

  #update(change: Partial<StoredDraft>): void {
    this.#typed = { ...this.#typed, ...change }
    this.#store()
  }

  #store(): void {
    const typed = this.#isEmpty ? null : JSON.stringify(this.#typed)
    const isShared = writeShared(sharedKey(this.#list, this.#typed), typed)
    const own = isShared ? typed : JSON.stringify({ ...this.#typed, isUnshared: true })
    write('sessionStorage', SESSION_PREFIX + this.#list, own)
    // Added only when needed, because this listener keeps a page out of Firefox's back/forward cache.
    if (!isShared) window.addEventListener('beforeunload', confirmIfUnshared)
  }

  /**
   * Asks other tabs whether the restored draft is theirs, as happens after duplicating a tab, and answers their
   * queries.
   */
  #checkOwnership(found: StoredDraft | null, drop: () => void): void {
    const channel = openBroadcast(CHANNEL)
    if (channel === null) return
    this.#channel = channel
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel reaches its own origin only
    const post = (message: DraftMessage): void => channel.postMessage(message)
    channel.addEventListener('message', ({ data }: MessageEvent<DraftMessage>) => {
      if ('ask' in data && data.ask === this.#typed.by) {
        this.#store()
        post({ mine: data.ask })
      }
      if (found === null || !('mine' in data) || data.mine !== this.#typed.by) return
      // The reply may be late. If the user has typed here since, keep the text under a new id.
      if (contentKey(found) === contentKey(this.#typed)) drop()
      else this.#update({ by: emptyDraft().by })
      found = null
    })
    if (found !== null) post({ ask: found.by })
  }
}

/** Makes the browser ask the user if a draft of any list would be lost with this tab. */
function confirmIfUnshared(event: BeforeUnloadEvent): void {
  const drafts = keysOf('sessionStorage', SESSION_PREFIX).map((key) => parseDraft(read('sessionStorage', key)))
  if (drafts.some((draft) => draft?.isUnshared)) event.preventDefault()
}

/** Reclaims this tab's draft after a reload. Null if another tab has adopted it. */
function reclaim(list: string, typed: StoredDraft | null): StoredDraft | null {
  if (typed === null) return null
  // Prefer localStorage: a killed browser may have lost the latest sessionStorage write.
  const left = typed.isUnshared ? null : parseDraft(read('localStorage', sharedKey(list, typed)))
  if (left === null && typed.isLeft) return null
  const { isLeft: _isLeft, isUnshared: _isUnshared, ...own } = left ?? typed
  return own
}

/**
 * Adopts the draft of another tab, preferably a closed one. A tab that closed cleanly has already submitted its edits
 * of existing items.
 */
function adopt(list: string): StoredDraft | null {
  const all = keysOf('localStorage', `${SHARED_PREFIX}${list}:`).flatMap(
    (key) => parseDraft(read('localStorage', key)) ?? [],
  )
  const typed = all.find(({ isLeft }) => isLeft) ?? all[0]
  if (typed === undefined) return null
  const { isLeft, ...own } = typed
  if (!isLeft) return own
  write('localStorage', sharedKey(list, typed), null)
  return { ...own, by: emptyDraft().by, row: own.row?.what === 'item' ? null : own.row }
}

const contentKey = ({ box, name, row }: StoredDraft): string => JSON.stringify([box, name, row?.text ?? null])
