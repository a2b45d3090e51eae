/** Words that tables and records use for an item's done state, in many languages. */

/** Words for "done", used both as column headers and as values. */
const FINISHED = [
  'done|completed?|checked(?: ?off)?|finished|bought|purchased|packed|ticked|got(?: ?it)?',
  'erledigt|fertig|abgeschlossen|gekauft|gepackt|abgehakt|besorgt|(?:hech|comprad|completad|terminad)[oa]|faite?|(?:achet|achev|termin|coch)[ée]e?',
  '(?:fatt|comprat|completat|feit|conclu[ií]d)[oa]|gedaan|klaar|gekocht|voltooid|zrobione|wykonane|kupione|gotowe|klar[at]?|köpt|færdig|ferdig|hotovo',
  'готово|сделано|куплено|(?:выполнен|завершен)[оа]?|зроблено|完了|済み?|完成|已完成|購入済み?|완료|تم|مكتملة?|منجز',
].join('|')
const UNFINISHED = [
  'to[ _-]?do|not[ _-]?(?:started|done|completed?)|in[ _-]?(?:progress|process)|needs[ _-]?action|un(?:checked|done|finished)|incomplete|waiting|doing',
  'needed|to (?:buy|pack)|blocked|on hold|open|offen|pending|nicht begonnen|in arbeit|abierto|pendiente|en curso',
  'à faire|en cours|da fare|не выполнен[оа]?|未完了|未完成|غير مكتملة?',
].join('|')
const STATUS =
  'status|state|progress|statut|état|estado|stato|stan|stav|статус|состояние|状态|狀態|状態|進捗状況|ステータス|상태|(?:ال)?حالة'
const BOXES = 'check(?:box)?|チェック|date ?completed|completion ?date'
/** What a row may be called. Singular only, because "tasks_done" is a count. */
const ROW = [
  'task|to[ _-]?do|item|card|product|article|entry|reminder|issue|chore|aufgaben?|artikel|produkt|eintrags?',
  'tarea|art[ií]culo|producto|t[âa]che|produit|attività|tarefa|taak|タスク|項目|商品|任务|المهمة|العنصر|المنتج',
].join('|')

/** A pattern for a column's name that may also say what a row is, as in "task_done" and "Estado de la tarea". */
export const qualified = (names: string): string =>
  `(?:(?:${ROW})[ _.の-]?)?(?:${names})(?: (?:of |der |des |del? |de la |de l['’]|du )?(?:${ROW}))?`

/**
 * Matches the header of a done column, with or without spaces. A yes/no column with another header ("Organic") does not
 * count.
 */
export const DONE_COLUMN = new RegExp(
  `^${qualified(`(?:is[ _]?|% ?)?(?:${FINISHED})(?:[ _]?(?:at|on|date|am))?|${BOXES}|${STATUS}`)}\\s*(?:[?:？]|\\(.*\\))?$`,
  'iu',
)

const STATUS_COLUMN = new RegExp(`^${qualified(STATUS)}\\s*(?:[?:？]|\\(.*\\))?$`, 'iu')

/** Whether a done header names a state, not completion. A date below it does not say that the item is done. */
export const isStatusHeader = (name: string): boolean => STATUS_COLUMN.test(name)

const TICK = /^[✓✔☑✅][\ufe0e\ufe0f]?$/u

/** Also accepts a bare tick as the header. Use only on a known header cell, because data rows contain ticks too. */
export const isDoneHeader = (name: string): boolean => DONE_COLUMN.test(name) || TICK.test(name)

/** Matches any of the words, after the optional emoji that planner apps put before a status. */
const anyOf = (...words: readonly string[]): RegExp =>
  new RegExp(`^(?:\\p{Extended_Pictographic}\\ufe0f? )?(?:${words.join('|')})$`, 'iu')

const DATE =
  '(?:\\p{L}+,? )?(?:\\d{1,4}(?<separator>[./-])(?:\\d{1,2}|\\p{L}{3})\\k<separator>\\d{1,4}|(?:\\p{L}+\\.? \\d{1,2},|\\d{1,2}\\.? \\p{L}+\\.?) \\d{4}).*'
/**
 * What programs write for "no date": a null, zeros, the year 1 or 9999, day zero of Unix (in any time zone), Excel or
 * Windows, and Outlook's year 4501.
 */
const NO_DATE = [
  '(?:null|nil|none|undefined|n/a)$|0+[./-]0+[./-]\\d',
  '(?:\\p{L}+\\.?,? )*(?:\\d{1,2}[./ ,-]+(?:(?:\\d{1,2}|\\p{L}+)[./ ,-]+)?)?(?:000[01]|1601|1753|1899|190[04]|1969|1970|4501|9999)(?!\\d)',
].join('|')
const PLACEHOLDER_DATE = new RegExp(`^(?:${NO_DATE})`, 'iu')
const ANY_DATE = anyOf(DATE)

export const isPlaceholderDate = (value: string): boolean => PLACEHOLDER_DATE.test(value)

/** Whether the value is a real date. A completion date only implies "done", so an explicit state beside it wins. */
export const isDate = (value: string): boolean => ANY_DATE.test(value) && !isPlaceholderDate(value)

/** Matches an explicit "done", or a completion date that is not a placeholder. */
export const DONE_VALUE = anyOf(
  FINISHED,
  'true|wahr|vrai|verdadero|vero|verdadeiro|waar|sant|prawda|истина|[x×☒√✓✔☑✅][\\ufe0e\\ufe0f]?|[yj]|yes|ok|ja|oui|s[iíì]|sim|tak|да|はい|是|نعم|closed|resolved',
  '1|1[.,]0+|100(?:[.,]0+)? ?%',
  `(?!${NO_DATE})${DATE}`,
)

export const OPEN_VALUE = anyOf(
  'false|falsch|faux|falso|onwaar|falskt|fałsz|ложь|[☐⬜◻❌✗✘o○◯〇][\\ufe0e\\ufe0f]?|n|no|nein|non|nee|nie|não|нет|いいえ|否|لا',
  UNFINISHED,
  '0|0?[.,]\\d+|\\d{1,2}(?:[.,]\\d+)? ?%|-',
)

export const OPEN_STATE = anyOf(UNFINISHED)

const CIRCLE = /^[o○◯〇]$/i
const JAPANESE_OR_KOREAN = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}]/u

/**
 * The pattern for "done" in a column. In Japanese and Korean a circle means yes, and a cross among circles means no.
 */
export function donePatternFor(name: string, cells: readonly string[]): RegExp {
  return JAPANESE_OR_KOREAN.test(name) && cells.some((cell) => CIRCLE.test(cell)) ? CIRCLE : DONE_VALUE
}
