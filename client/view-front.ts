/** The part of the view that describes a list on the front page. Import it through view.ts. */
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
