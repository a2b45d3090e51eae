/** Recognizes a table in a text. The list's page does that without loading the importer, which then reads the table. */
import { linesIn } from './clean.ts'
import { DONE_COLUMN, qualified } from './done-words.ts'
import { readMark } from './marks.ts'
import { copiesIn, isChat } from './pasted.ts'
import { readCopy } from './read-copy.ts'

/** How many rows to search for the header, because people and apps write titles and metadata above it. */
export const HEADER_SEARCH_ROWS = 20
export const SEPARATORS = ['\t', ';', '|', ',']
export const CELL_BORDER = /(?<!\\)\|/

export const anyOf = (...words: readonly string[]): RegExp => new RegExp(`^(?:${words.join('|')})$`, 'iu')
export const columnOf = (...words: readonly string[]): RegExp => anyOf(qualified(words.join('|')))

export const ITEM_COLUMN = columnOf(
  'items?|name|titles?|tasks?|to[ -]?dos?|texts?|what|products?|things?|content|description|subject|summary|articles?',
  'artikel|aufgaben?|titel|betreff|produkte?|bezeichnung|was',
  'nombre|asunto|tareas?|art[ií]culos?|productos?|t[ií]tulo|nom|t[âa]ches?|titre|objet|produits?|quoi|attività|tarefas?|taa?k|taken',
  'zadani[ea]|úkol|uppgift|opgave|oppgave|задач[аи]|名前|項目|品名|商品|品目|タスク|内容|名称|任务|(?:タスク|項目|商品)名|품목|العنصر|(?:ال)?اسم|المهمة',
)
/**
 * Names of an item column that may also be an item or a category, so that one of them alone does not make a row the
 * header.
 */
export const ITEM_KIND = anyOf(
  'ingredients?|grocer(?:y|ies)|food|gear|equipment|chores?|activity|action(?: items?)?|gifts?|books?|parts?|materials?|things to \\p{L}+',
  'to (?:buy|pack|bring)|zutat(?:en)?|gegenstand|lebensmittel|tätigkeit|geschenk|ingredientes?|elementos?|concepto|actividad|regalo',
  'ingrédients?|désignation|élément|libellé|cadeau|持ち物|材料|食材|買う(?:もの|物)|やること|アイテム|المنتج|الصنف|البند|المادة|الغرض',
)
export const QUANTITY_COLUMN = columnOf('qty|quantity|count|menge|anzahl|cantidad|quantité|qté|数量|個数|الكمية|العدد')
/** As often a price as a quantity. */
export const AMBIGUOUS_AMOUNT = columnOf('amount')
export const UNIT_COLUMN = columnOf('units?|einheit|unidad|unité|単位|الوحدة')

/** A bulleted or checkbox line, which is never a header. */
const ENTRY = /^\s*(?:[-*•☐☑☒]|\[[ xX]\]) /
/** The localized TRUE or FALSE of a spreadsheet checkbox. */
const CHECKBOX = /^(?:TRUE|WAHR|VRAI|VERDADERO|VERO|VERDADEIRO|WAAR|PRAWDA|FALSE|FALSCH|FAUX|FALSO|ONWAAR|FAŁSZ)$/

/** Whether a text that is pasted into a field has a table. A single row is only text, unless it has a checkbox. */
export function hasTable(text: string): boolean {
  const all = linesIn(text)
  const lines = all.filter((line) => line.trim() !== '')
  const [first = ''] = lines
  if (lines.length < 2) return hasCells(first) && first.split('\t').some((cell) => CHECKBOX.test(cell))
  const isTabbed = lines.filter((line) => line.includes('\t')).length * 2 > lines.length && lines.some(hasCells)
  const isTable = isTabbed || hasHeader(lines.join('\n')) || all.some((line, at) => startsPipeTable(line, all[at + 1]))
  return isTable && !isChat(text) && (readCopy(all) ?? copiesIn(text)) === null
}

/** A tab that indents the line, or follows its list marker, separates no cells. */
const hasCells = (line: string): boolean => (readMark(line.trim())?.text ?? line).trim().includes('\t')

/** A line with two known column names marks the text as a table, whatever the file name. */
export function hasHeader(text: string): boolean {
  const lines = text
    .split('\n', HEADER_SEARCH_ROWS)
    .map((line) => line.replace(/^\ufeff/, ''))
    .filter((line) => !ENTRY.test(line))
  return SEPARATORS.some((one) =>
    lines.some((line) => isHeader(line.split(one).map((cell) => cell.trim().replace(/^"(.*)"$/, '$1')))),
  )
}

export function isHeader(cells: readonly string[]): boolean {
  const count = (...names: readonly RegExp[]): number =>
    cells.filter((cell) => names.some((name) => name.test(cell))).length
  const namesAmounts = count(QUANTITY_COLUMN, AMBIGUOUS_AMOUNT) > 0 && count(ITEM_COLUMN, ITEM_KIND, UNIT_COLUMN) > 0
  return namesAmounts || count(ITEM_COLUMN, DONE_COLUMN) > 1
}

/** Whether a table of Markdown or Org begins with these two lines. */
export const startsPipeTable = (line: string, next = ''): boolean =>
  CELL_BORDER.test(line) && (isDelimiterRow(next) || (hasBorders(line) && hasBorders(next)))

export const isDelimiterRow = (line: string): boolean =>
  /^[\s|:+-]+$/.test(line) && line.includes('-') && line.includes('|')

const hasBorders = (line: string): boolean => /^\|.*\|$/.test(line.trim())
