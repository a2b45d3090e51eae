/**
 * Per-row state that few rows have at a time, such as the open edit and the tab stop. If all rows read one shared
 * signal instead, every key press would make Svelte check thousands of rows.
 */
import type { Editing } from './editing.ts'
import type { ItemId } from '../../view.ts'

export class RowState {
  /** This row's open edit, or null. */
  editing = $state.raw<Editing | null>(null)
  /** This row is the list's single tab stop. */
  isCurrent = $state(false)
  /** This row repeats one above it. */
  isRepeated = $state(false)
}

export class RowStates {
  readonly #all = new Map<ItemId, RowState>()
  #edited: RowState | null = null
  #current: RowState | null = null
  #repeated: ReadonlySet<RowState> = new Set()

  of(id: ItemId): RowState {
    const known = this.#all.get(id)
    if (known !== undefined) return known
    const created = new RowState()
    this.#all.set(id, created)
    return created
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

  markRepeated(ids: readonly ItemId[]): void {
    const repeated = new Set(ids.map((id) => this.of(id)))
    for (const row of [...this.#repeated, ...repeated]) row.isRepeated = repeated.has(row)
    this.#repeated = repeated
  }

  /** Drops the state of removed rows, once many have accumulated. */
  prune(rows: readonly { readonly id: ItemId }[]): void {
    if (this.#all.size < rows.length * 2 + 1_000) return
    const ids = new Set(rows.map(({ id }) => id))
    for (const [id, row] of this.#all) if (!ids.has(id) && !this.#repeated.has(row)) this.#all.delete(id)
  }
}
