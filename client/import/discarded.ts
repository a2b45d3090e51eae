/** Decides what counts as deleted, archived, cancelled or repeated, for every reader. */
import { inOrder, type ImportedList, type ReportUnread, type Task } from './types.ts'

const BIN = [
  'trash(?: ?(?:can|bin))?|(?:recycle )?bin|wastebasket|recently deleted|(?:trashed|deleted)(?: ?(?:items|notes|tasks|lists))?',
  'papierkorb|zuletzt gelöscht|gelöschte (?:elemente|notizen|objekte)|papelera(?: de reciclaje)?|elementos eliminados',
  'corbeille|éléments supprimés|cestino|lixeira|prullenbak|(?:ゴミ|ごみ)箱|回收站|휴지통|(?:سلة )?(?:المهملات|المحذوفات)',
].join('|')
const BIN_NAME = new RegExp(`^(?:${BIN})$`, 'iu')

/**
 * Whether a folder, list or JSON field of this name holds what the user has deleted: "Trash", ".trash", "trashedNotes".
 */
export const isBinName = (name: string): boolean => BIN_NAME.test(wordsOf(name))

const DISCARDED = [
  'cancell?ed|abandoned|dropped|discarded|won ?t ?(?:do|fix)|not planned|deleted|(?:in ?)?trash|trashed|archived',
  'abgebrochen|abgesagt|storniert|verworfen|gelöscht|archiviert|(?:cancel|anul|descart|elimin|archiv)ad[oa]',
  '(?:annul|abandonn|supprim|archiv)ée?|annullat[oa]|geannuleerd|отменен[оа]?|キャンセル(?:済み?)?|中止|取り?消し?|削除済み?|已取消|취소됨?',
  'ملغ(?:ى|ي|اة)|محذوفة?',
].join('|')
const DISCARDED_WORD = new RegExp(`^(?:is ?)?(?:${DISCARDED})$`, 'iu')

/** Whether a status, or the name of a yes/no field, says that the task is cancelled, archived or deleted. */
export const isDiscardedWord = (word: string): boolean =>
  word !== '' && word.length < 40 && DISCARDED_WORD.test(wordsOf(word))

const wordsOf = (name: string): string =>
  name
    .normalize()
    .replaceAll(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()

/**
 * Orders the tasks. Leaves out those below the `discarded` ids, at any depth, and each repetition of a task with the
 * same id.
 */
export function remainingTasks(tasks: readonly Task[], discarded: readonly string[]): readonly Task[] {
  const ids = new Set(tasks.map(({ id }) => id))
  const gone = new Set(discarded.filter((id) => id !== '' && !ids.has(id)))
  const seen = new Set<string>()
  return inOrder(tasks).filter(({ id, parent, list, section, text, done }) => {
    const key = JSON.stringify([id, parent, list, section, text, done])
    if (gone.has(parent)) gone.add(id)
    const isKept = !gone.has(parent) && !seen.has(key)
    seen.add(key)
    return isKept
  })
}

/** Apps export their bin as one of their lists. A file's only list is what the user asked for, whatever its name. */
export function withoutBins(lists: readonly ImportedList[], report: ReportUnread): readonly ImportedList[] {
  const bins = new Set(lists.length > 1 ? lists.filter(({ name }) => isBinName(name)) : [])
  for (const { name } of bins) report({ name, why: 'deleted' })
  return lists.filter((list) => !bins.has(list))
}

/**
 * For readers without subtasks: the indexes of the items that remain without the completed copies of recurring tasks.
 */
export function currentOccurrences(
  items: readonly Pick<Task, 'text' | 'done' | 'repeats'>[],
): ReadonlySet<Task['place']> {
  return new Set(
    inOrder(items.map((item, place) => ({ ...item, id: '', parent: '', list: '', place }))).map(({ place }) => place),
  )
}
