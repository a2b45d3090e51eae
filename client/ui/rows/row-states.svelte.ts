/**
 * What only one row has at a time: the text that is edited, and the place among the page's Tab stops. Each row reads its own state. If all
 * read a common one, every key press would check thousands of rows.
 */
import type { Editing } from './editing.ts'
import type { ItemId } from '../../view.ts'

export class RowState {
  /** The text that is being edited here. Null if there is none. */
  editing = $state.raw<Editing | null>(null)
  /** This row can be reached with the Tab key. Only one row can. */
  isCurrent = $state(false)
}

export class RowStates {
  readonly #all = new Map<ItemId, RowState>()
  #edited: RowState | null = null
  #current: RowState | null = null

  of(id: ItemId): RowState {
    const known = this.#all.get(id)
    if (known !== undefined) return known
    const made = new RowState()
    this.#all.set(id, made)
    return made
  }

  edit(editing: Editing | null): void {
    const edited = editing?.what === 'item' ? this.of(editing.id) : null
    if (this.#edited !== null && this.#edited !== edited) this.#edited.editing = null
    if (edited !== null) edited.editing = editing
    this.#edited = edited
  }

  makeCurrent(id: ItemId | null): void {
    const current = id === null ? null : this.of(id)
    if (current === this.#current) return
    if (this.#current !== null) this.#current.isCurrent = false
    if (current !== null) current.isCurrent = true
    this.#current = current
  }

  /** Forgets rows that are gone, once there are many of them. */
  keep(rows: readonly { readonly id: ItemId }[]): void {
    if (this.#all.size < rows.length * 2 + 1_000) return
    const there = new Set(rows.map(({ id }) => id))
    for (const id of this.#all.keys()) if (!there.has(id)) this.#all.delete(id)
  }
}
