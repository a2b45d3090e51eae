/**
 * Carries the formatting that has a meaning in a list from a worksheet into its cells: crossed-out text, and merged
 * cells.
 */
import { HEADING_MARK } from '../text/heading.ts'
import { appliesToEachRow, isCaption } from './grid.ts'
import { findTags } from './office-parts.ts'
import { isSectionName } from './sections.ts'

type SheetData = readonly (readonly unknown[])[]

/** `data` starts at cell A1. `xml`: the worksheet, in which every cell has its address, and the workbook's styles. */
export function withSheetFormats(data: SheetData, xml: { readonly sheet: string; readonly styles: string }): SheetData {
  const styles = struckStyles(xml.styles)
  const cells = styles.includes(true) ? findTags(xml.sheet, 'c') : []
  const struck = new Set(cells.flatMap(({ r = '', s }) => (styles[Number(s)] === true ? [positionOf(r).join()] : [])))
  const ends = new Map(
    findTags(xml.sheet, 'mergeCell').map(({ ref = '' }) => {
      const [from = '', to = ''] = ref.split(':')
      return [positionOf(from).join(), positionOf(to)]
    }),
  )
  if (struck.size + ends.size === 0) return data
  const isFilled = (cell: unknown): boolean => cell !== null
  const full = data.filter((row) => row.filter(isFilled).length > 1)
  const first = full.reduce((least, row) => Math.min(least, row.findIndex(isFilled)), Infinity)
  const last = full.reduce((most, row) => Math.max(most, row.findLastIndex(isFilled)), 0)
  const spansRow = (at: number): boolean => {
    const column = data[at]!.findIndex(isFilled)
    return full.length > 0 && column <= first && (ends.get(`${at},${column}`)?.[1] ?? 0) >= last
  }
  // Cells are also merged only to make room, so a heading needs an ordinary row below it.
  const filled = data.flatMap((row, at) => (row.some(isFilled) ? [at] : []))
  const headings = new Set(filled.filter((at, nth) => spansRow(at) && !spansRow(filled[nth + 1] ?? at)))
  return fillDown(data, ends).map((row, at) =>
    row.map((cell, column) => {
      if (typeof cell !== 'string') return cell
      if (struck.has(`${at},${column}`)) return `~~${cell}~~`
      return headings.has(at) && isCaption(cell) ? HEADING_MARK + cell : cell
    }),
  )
}

/** `ends`: the last row and column of each merged cell, by its first. */
function fillDown(data: SheetData, ends: ReadonlyMap<string, readonly [number, number]>): SheetData {
  const above: { readonly cell: unknown; readonly lastRow: number }[] = []
  const sectionColumns = new Set<number>()
  return data.map((row, at) =>
    row.map((cell, column) => {
      if (cell === null) return (above[column]?.lastRow ?? -1) >= at ? above[column]!.cell : null
      const text = typeof cell === 'string' || typeof cell === 'boolean' ? String(cell) : ''
      if (isSectionName(text)) sectionColumns.add(column)
      const [lastRow = at] = ends.get(`${at},${column}`) ?? []
      if (lastRow > at && (cell === true || appliesToEachRow(text, sectionColumns.has(column)))) {
        above[column] = { cell, lastRow }
      }
      return cell
    }),
  )
}

/** Whether each cell style, by its index, has a crossed-out font. */
function struckStyles(xml: string): readonly boolean[] {
  const contentOf = (name: string): string => xml.split(new RegExp(`</?(?:\\w+:)?${name}\\b`))[1] ?? ''
  const fonts = contentOf('fonts')
    .split(/<(?:\w+:)?font\b/)
    .slice(1)
    .map((font) => /<(?:\w+:)?strike\b(?!\s+val=["'](?:0|false))/.test(font))
  return contentOf('cellXfs')
    .split(/<(?:\w+:)?xf\b/)
    .slice(1)
    .map((style) => fonts[Number(/fontId=["'](\d+)/.exec(style)?.[1])] === true)
}

/** The row and column of an address such as "B3", counted from 0. */
const positionOf = (address: string): readonly [number, number] => [
  Number(address.replace(/^\D+/, '')) - 1,
  columnNumber(address.replace(/\d+$/, '')) - 1,
]

/** Column "A" is 1. */
export const columnNumber = (letters: string): number =>
  letters.split('').reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0)
