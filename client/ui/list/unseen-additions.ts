/**
 * Finds what other users added while this tab was hidden. It compares states, so additions that arrive in a snapshot or
 * a union count too.
 */
import type { Item, ItemId, View } from '../../view.ts'

export class UnseenAdditions {
  /** The items that the user last saw. Null until the list has loaded. */
  #seen: readonly Item[] | null = null

  /**
   * The open items that others added or unticked since the tab was last visible. Adding a done item again unticks it.
   */
  update({ list, did, me }: Pick<View, 'list' | 'did' | 'me'>, isHidden: boolean): readonly Item[] {
    if (list.at !== 'here') return []
    if (!isHidden || this.#seen === null) this.#seen = list.items
    if (this.#seen === list.items) return []
    const wasDone = new Map<ItemId, boolean>(this.#seen.map(({ id, done }) => [id, done]))
    return list.items.filter(({ id, done, heading, status }) => {
      if (done || heading === true || status.is !== 'agreed' || wasDone.get(id) === false) return false
      const action = wasDone.has(id) ? 'reopened' : 'added'
      return did(id).find((one) => one.did === action)?.by.id !== me.id
    })
  }
}
