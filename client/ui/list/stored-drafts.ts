/** The stored form of drafts. The front page loads this file, because a tab may leave its list before it closes. */
import type { Editing } from '../rows/editing.ts'
import { keysOf, read, write } from '../../storage/web-storage.ts'

export interface StoredDraft {
  /** Id of the tab that owns the draft. It survives reloads. */
  readonly by: string
  /** The text in the add box. */
  readonly box: string
  /** The name of the list, while it is being edited. */
  readonly name: string | null
  /** The name from which that edit began. */
  readonly nameWas?: string | null
  readonly row: Editing | null
  /** Set on `pagehide`: the page has definitely closed. */
  readonly isLeft?: true
  /** Only in sessionStorage: localStorage was full, so its copy is outdated or missing. */
  readonly isUnshared?: true
}

/** Prefix of the sessionStorage key, followed by the list. */
export const SESSION_PREFIX = 'flotilla-typed:'
/** Prefix of the localStorage key, followed by the list and the draft id. Another tab may adopt this copy. */
export const SHARED_PREFIX = 'flotilla-left:'

/** Call on `pagehide`. Marks all of this tab's drafts as free for the next tab that opens their list. */
export function releaseDrafts(): void {
  for (const key of keysOf('sessionStorage', SESSION_PREFIX)) {
    const typed = parseDraft(read('sessionStorage', key))
    if (typed === null) continue
    const { isUnshared: _, ...draft } = typed
    const stored = JSON.stringify({ ...draft, isLeft: true })
    if (writeShared(sharedKey(key.slice(SESSION_PREFIX.length), typed), stored)) write('sessionStorage', key, stored)
  }
}

/** Writes to localStorage. Returns false if it is full or blocked. */
export function writeShared(key: string, stored: string | null): boolean {
  write('localStorage', key, stored)
  return read('localStorage', key) === stored
}

export const sharedKey = (list: string, { by }: StoredDraft): string => `${SHARED_PREFIX}${list}:${by}`

export function emptyDraft(): StoredDraft {
  return { by: crypto.getRandomValues(new Uint32Array(3)).join('.'), box: '', name: null, row: null }
}

export function parseDraft(stored: string | null): StoredDraft | null {
  try {
    return stored === null ? null : { ...emptyDraft(), ...(JSON.parse(stored) as Partial<StoredDraft>) }
  } catch {
    return null
  }
}
