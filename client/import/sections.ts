/** Turns a category column or field into sections. */
import { cleanLine } from '../text/clean.ts'
import { qualified } from '../text/done-words.ts'
import type { NewItem } from '../view.ts'

const SECTION_COLUMN = new RegExp(
  `^${qualified(
    [
      '(?:category|section|aisle|department)(?: ?name)?|kategorie|abschnitt|abteilung|gang|rubrik|warengruppe',
      'categor[ií]a|secci[óo]n|pasillo|departamento|cat[ée]gorie|rayon|rubrique|allée',
      'カテゴリー?|分類|セクション|売り?場|(?:ال)?(?:فئة|قسم|تصنيف|ممر)',
    ].join('|'),
  )}$`,
  'iu',
)

/** Whether a column or field of this name says which section an item belongs to. */
export const isSectionName = (name: string): boolean => SECTION_COLUMN.test(name)

/** Whether a field of this name holds sections, as "sections", "subcategories" and "Abschnitte" do. */
export const holdsSections = (key: string): boolean =>
  /^(?:sub)?(?:groups|headings|categories)$/.test(key) ||
  [/$/, /[sne]$/, /e[sn]$/].some((plural) => isSectionName(key.replace(/^sub/, '').replace(plural, '')))

export const headingOf = (text: string): NewItem => ({ text, done: false, heading: true })

/** The heading for a column's value. A bare number gets the column's name, as in "Aisle 5". */
export function sectionTitle(column: string, value: string): string {
  return cleanLine(/^\p{Nd}+$/u.test(value) ? `${column} ${value}` : value.replace(/[:：]$/, ''))
}

/**
 * Groups items under one heading per section, in order of first appearance, ignoring case and a final period. Items
 * whose section is empty come first, because they would otherwise belong to the heading above them.
 */
export function groupBySection(
  entries: readonly { readonly item: NewItem; readonly section: string }[],
): readonly NewItem[] {
  const groups = new Map<string, NewItem[]>([['', []]])
  for (const { item, section } of entries) {
    const key = section
      .normalize('NFKC')
      .toLowerCase()
      .replace(/(?<=.)[.。]$/, '')
    if (!groups.has(key)) groups.set(key, [headingOf(section)])
    groups.get(key)!.push(item)
  }
  return [...groups.values()].flat()
}
