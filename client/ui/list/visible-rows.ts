/** Decides which rows the page shows, given the search, hidden done items and folded sections. */
import { rowsOf, sectionsOf } from '../rows/sections.ts'
import { matchesSearch } from './search-key.ts'
import type { Item, ItemId } from '../../view.ts'

export interface RowFilter {
  /** The search terms. A search also finds hidden and folded items. */
  readonly terms: readonly string[]
  /** The row that is being edited stays visible. */
  readonly edited: ItemId | null
  readonly isHidden: (item: Item) => boolean
  readonly isFolded: (heading: ItemId) => boolean
}

/** A search shows each result below its heading, and the whole section of a heading that matches. */
export function visibleRows(rows: readonly Item[], { terms, edited, isHidden, isFolded }: RowFilter): readonly Item[] {
  return sectionsOf(rows).flatMap((section) => {
    const { heading } = section
    if (terms.length > 0) {
      if (heading !== null && matchesSearch(heading, terms)) return rowsOf(section)
      const items = section.items.filter((item) => item.id === edited || matchesSearch(item, terms))
      return items.length > 0 || heading?.id === edited ? rowsOf({ heading, items }) : []
    }
    const folded = heading !== null && isFolded(heading.id)
    const isVisible = (item: Item): boolean => item.id === edited || (!isHidden(item) && (!folded || needsDecision(item)))
    return rowsOf({ heading, items: section.items.filter(isVisible) })
  })
}

/** The user's text was refused or overwritten, which a fold must not conceal. */
const needsDecision = ({ standing, other }: Item): boolean => standing.is === 'refused' || other !== undefined
