/** The part of the view that describes the front page's lists and problems. Import it through view.ts. */
import type { Person, Privacy, TabId } from './view-cluster.ts'

export interface ListSummary extends Elsewhere {
  readonly id: string
  /** The share link, with the secret in the fragment. Share copies it, and the row links to it. */
  readonly link: string
  readonly name: string
  /** Null if this browser has only the link. */
  readonly items: number | null
  /** How many items are not done. Null until they have been counted. */
  readonly open: number | null
  /** How many of those others have added or unticked since this browser showed the list. */
  readonly unseen: number
  /** How many edits of this browser are not agreed yet. */
  readonly pending: number
  /** The tabs of this browser that have the list open. */
  readonly boats: readonly SummaryBoat[]
  /** A disconnected person who is known to have newer entries than this browser. */
  readonly latest: Person | null
  readonly isReplaced?: boolean | undefined
  /** This browser has never had a copy. */
  readonly isOnlyLink?: boolean
  /** The list continues a kept one whose link was replaced, and the server does not have it yet. */
  readonly isUploadDue?: boolean
  /** Undefined if no server keeps the list. */
  readonly sync?: SyncState | undefined
  /** The server should have the list, but has not provided it yet, so the counts may be old. Never while offline. */
  readonly isStale?: boolean
  /** Only this browser has a refused text or a conflict, which the list's page shows. */
  readonly needsDecision?: boolean
}

/**
 * How this browser's copy compares with the server's. `updating`: they differ, and a visit is due. `behind`: they still
 * differ. `unconfirmed`: they could not be compared. `missing`: the server should have the list, and does not.
 */
export type SyncState = 'checking' | 'updating' | 'current' | 'behind' | 'unconfirmed' | 'missing'

/** Other people who have or had a copy of a list, as far as this browser knows. */
export interface Elsewhere {
  readonly others: readonly Person[]
  /** True if it is known that no other browser ever had the list. */
  readonly onlyHere: boolean
  /**
   * `present`: the server kept the list when this browser last heard from it. `former`: a keeper has had it. Absent if
   * none has.
   */
  readonly serverCopy?: 'present' | 'former' | undefined
  readonly privacy?: Privacy
}

export interface SummaryBoat {
  readonly tab: TabId
  readonly person: Person
  readonly leads: boolean
}

/** `done` of `total` lists are stored. */
export type ImportProgress = { readonly done: number; readonly total: number } & (
  | { readonly is: 'running' | 'complete' }
  /** `missing`: the names of the other lists. `problem` is null if the page was left. */
  | { readonly is: 'stopped'; readonly missing: readonly string[]; readonly problem: FrontProblem | null }
)

/**
 * `not-a-link`: the pasted text or the URL is not a share link. `truncated-link`: the link is truncated. `guest`: this
 * tab may not store anything, so it cannot create a list. `storage-full`: the list could not be stored. `no-storage`:
 * the browser's database does not respond. `not-loaded`: the code for lists could not be loaded. `not-deleted`: the
 * server did not confirm that it deleted its copy, so the list was not forgotten. `open-elsewhere`: the list was not
 * forgotten, because another tab has it open.
 */
export type FrontProblem =
  | 'not-a-link'
  | 'truncated-link'
  | 'guest'
  | 'storage-full'
  | 'no-storage'
  | 'not-loaded'
  | 'not-deleted'
  | 'open-elsewhere'
