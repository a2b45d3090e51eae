/** Decides what the front page does about a kept list, once it has asked the server for its log (K15c, K19a). Pure. */

export interface SyncFacts {
  /**
   * `same`, `different`: the contents of the server's log, compared with this browser's copy. `incomplete`: the server
   * has answered, but not with all that is agreed. `not-here`: it has no encrypted log, as for every readable list.
   */
  readonly log: 'same' | 'different' | 'incomplete' | 'not-here' | 'no-reply'
  /** `only-link`: this browser has never had a copy. `none`: it has had one, but cannot read any now. */
  readonly copy: 'only-link' | 'none' | 'stored'
  /** Also true if the whole list is still to be uploaded (G27). */
  readonly hasEditsToSend: boolean
  /** The user wants it confirmed that the server has everything (K16b). */
  readonly isThorough: boolean
  /** The list should have an encrypted log, or the server has turned out to lack another kept list. */
  readonly mayBeLost: boolean
}

/**
 * - `update`: visit the list, because the copies differ.
 * - `check`: visit it, to send edits or because only a visit can compare the copies.
 * - `ask`: join only to learn what became of the list.
 * - `current`: no visit, because the server and this browser have the same.
 * - `unconfirmed`: no visit, and the copies have not been compared.
 */
export type SyncPlan = 'update' | 'check' | 'ask' | 'current' | 'unconfirmed'

export function planSync({ log, copy, hasEditsToSend, isThorough, mayBeLost }: SyncFacts): SyncPlan {
  if (log === 'no-reply') return 'unconfirmed'
  if (log === 'different') return 'update'
  if (hasEditsToSend || copy === 'only-link') return 'check'
  if (log === 'same') return 'current'
  if (copy === 'none' || isThorough) return 'check'
  // A replaced link, a Stop, a lost folder and a server of 0.7.0 all give this answer.
  return log === 'not-here' && mayBeLost ? 'ask' : 'unconfirmed'
}
