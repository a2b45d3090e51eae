/** Highlights search results with ranges, so that the rows themselves do not change. Browsers without highlights show none. */
import { placesIn } from '../list/search-key.ts'

/** The name in the stylesheet. */
const NAME = 'found'

/** An empty `soughtKey` removes all highlights. */
export function markFound(rows: HTMLElement, soughtKey: string): void {
  if (!('highlights' in CSS)) return
  if (soughtKey === '') return void CSS.highlights.delete(NAME)
  const ranges = [...rows.querySelectorAll('[data-item] .text > span')].flatMap((span) => {
    const words = span.firstChild
    return words instanceof Text ? placesIn(words.data, soughtKey).map((place) => rangeOf(words, place)) : []
  })
  CSS.highlights.set(NAME, new Highlight(...ranges))
}

function rangeOf(words: Text, [from, to]: readonly [number, number]): StaticRange {
  return new StaticRange({ startContainer: words, startOffset: from, endContainer: words, endOffset: to })
}
