/** The words that mark a task, note or folder as deleted, archived or cancelled. No reader imports what they mark. */

const BIN = [
  'trash(?: ?(?:can|bin))?|(?:recycle )?bin|wastebasket|recently deleted|(?:trashed|deleted)(?: ?(?:items|notes|tasks|lists))?',
  'papierkorb|zuletzt gelöscht|gelöschte (?:elemente|notizen|objekte)|papelera(?: de reciclaje)?|elementos eliminados',
  'corbeille|éléments supprimés|cestino|lixeira|prullenbak|(?:ゴミ|ごみ)箱|回收站|휴지통|(?:سلة )?(?:المهملات|المحذوفات)',
].join('|')
const BIN_NAME = new RegExp(`^(?:${BIN})$`, 'iu')

/** Whether a folder, list or JSON field of this name holds what the user has deleted: "Trash", ".trash", "trashedNotes". */
export const isBinName = (name: string): boolean => BIN_NAME.test(wordsOf(name))

const DISCARDED = [
  'cancell?ed|abandoned|dropped|discarded|won ?t ?(?:do|fix)|not planned|deleted|(?:in ?)?trash|trashed|archived',
  'abgebrochen|abgesagt|storniert|verworfen|gelöscht|archiviert|(?:cancel|anul|descart|elimin|archiv)ad[oa]',
  '(?:annul|abandonn|supprim|archiv)ée?|annullat[oa]|geannuleerd|отменен[оа]?|キャンセル(?:済み?)?|中止|取り?消し?|削除済み?|已取消|취소됨?',
  'ملغ(?:ى|ي|اة)|محذوفة?',
].join('|')
const DISCARDED_WORD = new RegExp(`^(?:is ?)?(?:${DISCARDED})$`, 'iu')

/** Whether a status, or the name of a yes/no field, says that the task is cancelled, archived or deleted. */
export const isDiscardedWord = (word: string): boolean => word.length < 40 && DISCARDED_WORD.test(wordsOf(word))

const wordsOf = (name: string): string =>
  name
    .normalize()
    .replaceAll(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()
