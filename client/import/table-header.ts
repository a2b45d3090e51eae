/** Finds a table's header row, and tells from a column's name what it holds. */
import { DONE_VALUE, OPEN_STATE } from '../text/done-words.ts'
import { HEADER_SEARCH_ROWS, ITEM_COLUMN, ITEM_KIND, anyOf, columnOf } from '../text/tables.ts'
import { isSectionName } from './sections.ts'
import { isBox, isDoneName, isNumber, type Rows } from './table-cells.ts'

/** A row of column group names may precede the header. */
const HEADER_ROWS = 2

const DESCRIPTION = anyOf('description|content|beschreibung|descripci[óo]n|内容|説明|الوصف')
/** Beside another item column, this one holds a person. */
const NAME = anyOf('name|nombre|nom|名前|الاسم')
const AMOUNT_COLUMN = columnOf(
  'qty|quantity|amount|count|units?|(?:unit |total |estimated |actual )?(?:price|cost)|total|weight|size|#|id|nr',
  'menge|anzahl|einheit|(?:einzel|gesamt)?preis|kosten|betrag|gewicht|cantidad|unidad|precio|importe|coste|peso',
  'quantité|qté|unité|prix|montant|coût|poids|数量|個数|単位|単価|価格|値段|金額|الكمية|العدد|الوحدة|السعر|المبلغ',
)
const DETAIL_COLUMN = columnOf(
  'type|group|room|shop|store|where|location|brand|who|owner|person|assignee|assigned to|priority|date|due(?: date)?',
  'deadline|notes?|comments?|remarks?|tags?|link|url|laden|geschäft|wer|zuständig|priorität|datum|fällig|notiz(?:en)?',
  'bemerkung(?:en)?|tienda|quién|responsable|prioridad|fecha|notas?|magasin|qui|priorité|échéance|remarques?',
  '店|担当者?|優先度|日付|期限|備考|メモ|المتجر|المسؤول|الأولوية|التاريخ|ملاحظات',
)

/**
 * `name`, `kind` and `description` hold the items only if no `item` column does. `detail`: a category, shop, person,
 * date or note.
 */
export type ColumnRole = 'item' | 'name' | 'kind' | 'description' | 'done' | 'amount' | 'detail' | 'unknown'

export function roleOf(header: string): ColumnRole {
  const name = bareName(header)
  if (isDoneName(header) || isDoneName(name)) return 'done'
  if (NAME.test(name)) return 'name'
  if (DESCRIPTION.test(name)) return 'description'
  if (ITEM_COLUMN.test(name)) return 'item'
  if (ITEM_KIND.test(name)) return 'kind'
  if (AMOUNT_COLUMN.test(name)) return 'amount'
  return DETAIL_COLUMN.test(name) || isSectionName(name) ? 'detail' : 'unknown'
}

/** Removes a unit or hint in parentheses and closing punctuation, as in "Price (€):". */
export function bareName(header: string): string {
  return header
    .slice(0, 100)
    .replaceAll(/[\s_]+/g, ' ')
    .replace(/ ?[(（].*[)）]| ?[:：*?？.]+$/gu, '')
}

/** Strips any prefix that hides both the item and the done column of a header, as in "wish_name, wish_bought". */
export function withoutSharedPrefix(row: readonly string[]): readonly string[] {
  const isItem = (cell: string): boolean => ITEM_COLUMN.test(cell)
  if (row.some((cell) => isItem(bareName(cell)) || isDoneName(cell))) return row
  const [, prefix] =
    row.map((cell) => /^(.{1,30}[ _.-])(.+)$/.exec(cell)).find((parts) => isItem(parts?.[2] ?? '')) ?? []
  if (prefix === undefined) return row
  const names = row.map((cell) => (cell.startsWith(prefix) ? cell.slice(prefix.length) : cell))
  return names.some(isDoneName) ? names : row
}

/** Index of the header row, or -1. Rows above it are the title. */
export function findHeader(rows: Rows): number {
  const named = findNamedHeader(rows)
  if (named >= 0) return named
  if (rows.length > 1 && rows.every((row) => row.length === 1)) return ITEM_COLUMN.test(rows[0]![0]!) ? 0 : -1
  const first = rows.findIndex((row) => filled(row).length > 1 && !isLabel(filled(row)[0]))
  const top = rows.slice(0, HEADER_SEARCH_ROWS)
  const hasNumber = (row: readonly string[]): boolean => row.some(isNumber)
  const hasName = (row: readonly string[]): boolean =>
    row.length > 1 &&
    row.some((cell, column) => ITEM_COLUMN.test(cell) || (isDoneName(cell) && !isState(rows, cell, column)))
  // Further down, one known name is enough only if the row is wider than all rows above it.
  const isPlausible = (row: readonly string[], at: number): boolean =>
    (at - first < HEADER_ROWS && !top.slice(Math.max(first, 0), at).some(hasNumber)) ||
    top.slice(0, at).every((above) => filled(above).length < filled(row).length)
  const candidates = top.flatMap((row, at) => (hasName(row) && !hasNumber(row) && isPlausible(row, at) ? [at] : []))
  // A title may be a column name too, such as "Tasks".
  const wide = candidates.find((at) => filled(rows[at]).length > 1)
  if (wide !== undefined) return wide
  return first >= 0 && differsFromRowsBelow(rows, first) ? first : (candidates[0] ?? -1)
}

/** Index of the first row with the most known column names, or -1 if no row has two. */
export function findNamedHeader(rows: Rows): number {
  const scores = rows.slice(0, HEADER_SEARCH_ROWS).map((row, line) => {
    // "Name: Kim, Date: Friday" is a form above the table.
    if (filled(row).some((cell, at, cells) => isLabel(cell) && at + 1 < cells.length && !isLabel(cells[at + 1]))) {
      return 0
    }
    const known = row.filter((cell, column) => roleOf(cell) !== 'unknown' && !isState(rows, cell, column))
    // Words such as "Books" and "Shop" are also ordinary values, so they name columns only at the top.
    const isAtTop = line === 0 || (line === 1 && filled(rows[0]).length === 1)
    const isConvincing =
      known.length > 1 && (isAtTop || known.some((cell) => !['kind', 'detail'].includes(roleOf(cell))))
    return !isConvincing ? 0 : known.length + (known.some(isLabel) ? 0 : 1)
  })
  const best = Math.max(0, ...scores)
  return best === 0 ? -1 : scores.indexOf(best)
}

const filled = (row: readonly string[] = []): readonly string[] => row.filter((cell) => cell !== '')
const isLabel = (cell = ''): boolean => /[:：]$/.test(cell)

/**
 * Whether the cell is a value rather than a column name: "Done" is, if its column repeats it or contains its opposite.
 */
function isState(rows: Rows, cell: string, column: number): boolean {
  if (!DONE_VALUE.test(cell) && !(isDoneName(cell) && DONE_VALUE.test(cell.replace(/^\S+ /, '')))) return false
  const own = rows.find((row) => row[column] === cell) ?? []
  const hasItemName = own.some((other) => ITEM_COLUMN.test(other))
  const isRepeated = rows.some((row) => row !== own && row[column]?.toLowerCase() === cell.toLowerCase())
  return !hasItemName && (!/\p{L}/u.test(cell) || isRepeated || rows.some((row) => OPEN_STATE.test(row[column] ?? '')))
}

/** Whether the row has a word above a column of numbers or of yes/no values. */
function differsFromRowsBelow(rows: Rows, at: number): boolean {
  const [row = [], ...below] = rows.slice(at)
  if (below.length === 0 || row.some((cell) => isNumber(cell) || /^[☐☑]$/.test(cell))) return false
  return row.some((cell, column) => {
    const under = filled(below.map((other) => other[column] ?? ''))
    return cell !== '' && ((under.length > 0 && under.every(isNumber)) || (under.every(isBox) && !isBox(cell)))
  })
}
