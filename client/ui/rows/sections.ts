/** Pure functions over the sections of a list. A section is a heading and the items up to the next heading. */
import type { Item, ItemId } from '../../view.ts'

export interface Section {
  /** Null for the items above the first heading. */
  readonly heading: Item | null
  readonly items: readonly Item[]
}

/** The first section has no heading, and may be empty. */
export function sectionsOf(rows: readonly Item[]): readonly Section[] {
  const sections: { heading: Item | null; items: Item[] }[] = [{ heading: null, items: [] }]
  for (const row of rows) {
    if (row.heading) sections.push({ heading: row, items: [] })
    else sections.at(-1)!.items.push(row)
  }
  return sections
}

export function rowsOf({ heading, items }: Section): readonly Item[] {
  return heading === null ? items : [heading, ...items]
}

/** The positions of the section that contains position `at`, with its heading. `end` is exclusive. */
export function sectionRange(rows: readonly Item[], at: number): { readonly start: number; readonly end: number } {
  let [start, end] = [at, at + 1]
  while (start > 0 && !rows[start]!.heading) start--
  while (end < rows.length && !rows[end]!.heading) end++
  return { start, end }
}

/**
 * The heading of the row's section, which may be the row itself. Null above the first heading, and for an unknown id.
 */
export function headingOf(rows: readonly Item[], id: ItemId | null): Item | null {
  const at = rows.findIndex((row) => row.id === id)
  const first = at < 0 ? undefined : rows[sectionRange(rows, at).start]
  return first?.heading ? first : null
}

/** The rows that move when the row `id` moves: an item alone, or a heading with its items. */
export function movedWith(rows: readonly Item[], id: ItemId): readonly Item[] {
  const at = rows.findIndex((row) => row.id === id)
  return at < 0 ? [] : rows.slice(at, rows[at]!.heading ? sectionRange(rows, at).end : at + 1)
}
