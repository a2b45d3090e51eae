/** How tables and records say in a column of their own which items are done. */

/** These name the column, or stand in it. */
const FINISHED = [
  'done|completed?|checked(?: ?off)?|finished|bought|purchased|packed|ticked|got(?: ?it)?',
  'erledigt|fertig|abgeschlossen|gekauft|gepackt|abgehakt|besorgt|(?:hech|comprad|completad|terminad)[oa]|faite?|(?:achet|achev|termin|coch)[ée]e?',
  '(?:fatt|comprat|completat|feit|conclu[ií]d)[oa]|gedaan|klaar|gekocht|voltooid|zrobione|wykonane|kupione|gotowe|klar[at]?|köpt|færdig|ferdig|hotovo',
  'готово|сделано|куплено|(?:выполнен|завершен)[оа]?|зроблено|完了|済み?|完成|已完成|購入済み?|완료|تم|مكتملة?|منجز',
].join('|')
const UNFINISHED = [
  'open|offen|to[ -]?do|pending|not started|in progress|incomplete|notstarted|needs-action|nicht begonnen|in arbeit|abierto|pendiente|en curso',
  'à faire|en cours|da fare|не выполнен[оа]?|未完了|未完成|غير مكتملة?',
].join('|')
const STATES = 'check(?:box)?|date ?completed|completion ?date|status|state|progress|statut|état|estado|stato|stan|stav|статус|состояние'

/** The names of such a column, also without spaces. A column of yes and no with another name ("Organic") says something else. */
export const DONE_COLUMN = new RegExp(
  `^(?:(?:is[ _]?|% ?)?(?:${FINISHED})(?:[ _]?(?:at|on|date|am))?|${STATES}|状态|狀態|状態|進捗状況|ステータス|チェック|상태|الحالة)\\s*(?:[?:？]|\\(.*\\))?$`,
  'iu',
)

const TICK = /^[✓✔☑✅][\ufe0e\ufe0f]?$/u

/** For a cell that is known to be a name. A tick alone does not tell names from other rows. */
export const namesTicks = (name: string): boolean => DONE_COLUMN.test(name) || TICK.test(name)

/** Planners put a picture before the name of a state. */
const anyOf = (...words: readonly string[]): RegExp => new RegExp(`^(?:\\p{Extended_Pictographic}\\ufe0f? )?(?:${words.join('|')})$`, 'iu')

export const TICKED = anyOf(
  FINISHED,
  'true|wahr|vrai|verdadero|vero|verdadeiro|waar|sant|prawda|истина|[x×☒√✓✔☑✅][\\ufe0e\\ufe0f]?|[yj]|yes|ok|ja|oui|s[iíì]|sim|tak|да|はい|是|نعم|closed|resolved',
  '1|1[.,]0+|100(?:[.,]0+)? ?%',
  // The day on which it was done.
  '(?:\\p{L}+,? )?(?:\\d{1,4}([./-])(?:\\d{1,2}|\\p{L}{3})\\1\\d{1,4}|(?:\\p{L}+\\.? \\d{1,2},|\\d{1,2}\\.? \\p{L}+\\.?) \\d{4}).*',
)

export const OPEN = anyOf(
  'false|falsch|faux|falso|onwaar|falskt|fałsz|ложь|[☐⬜◻❌✗✘o○◯〇][\\ufe0e\\ufe0f]?|n|no|nein|non|nee|nie|não|нет|いいえ|否|لا',
  UNFINISHED,
  '0|0?[.,]\\d+|\\d{1,2}(?:[.,]\\d+)? ?%|-',
)

export const OPEN_STATE = anyOf(UNFINISHED)

const CIRCLE = /^[o○◯〇]$/i
const JAPANESE_OR_KOREAN = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}]/u

/** The ticks in a column. In Japanese and Korean, a circle means yes, and a cross beside circles means no. */
export function ticksIn(name: string, cells: readonly string[]): RegExp {
  return JAPANESE_OR_KOREAN.test(name) && cells.some((cell) => CIRCLE.test(cell)) ? CIRCLE : TICKED
}
