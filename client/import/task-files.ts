/**
 * Merges files that hold one task each, as note apps and CalDAV tools save them, so that each folder becomes one list.
 */
import { listsInCalendar } from './calendar.ts'
import { fieldsOf } from './fields.ts'
import { listNameFromFile } from './file-names.ts'
import { frontMatterOf, taskInNote } from './markdown.ts'
import { singleTaskIn } from './records.ts'
import { withDistinctNames } from './record-lists.ts'
import { isRecurring } from './record-state.ts'
import { isSectionName } from './sections.ts'
import type { ImportedLine, ReportUnread, Unread } from './types.ts'

/** `folder`: the path of the file's folder in an archive or a dropped folder. */
interface TaskFile {
  readonly file: string
  readonly text: string
  readonly folder?: string
}

/** Longer files are not searched, so that a large export is parsed only once. */
const TASK_FILE_CHARACTERS = 100_000

/**
 * Replaces the one-task files of each folder by one JSON text, in the place of the first. Other files stay as they are.
 */
export function mergeTaskFiles<File extends TaskFile>(files: readonly File[]): readonly File[] {
  const folders = new Map<string, { readonly first: File; readonly tasks: object[] }>()
  const kept = files.filter((one) => {
    const unread: Unread[] = []
    const [lines, path] = [taskIn(one, (part) => unread.push(part)), one.folder ?? '']
    // A file with more than its task is read by itself, so that the preview names the rest.
    if (lines === null || unread.length > 0) return true
    const folder = folders.get(path) ?? { first: one, tasks: [] }
    const fields = /\.json$/i.test(one.file) ? fieldsOf(JSON.parse(one.text)) : frontMatterOf(one.text)
    const details = {
      repeat: isRecurring(fields),
      ...Object.fromEntries([...fields].filter(([key]) => isSectionName(key))),
    }
    folder.tasks.push(...lines.filter(({ excluded }) => !excluded).map((line) => ({ ...line, ...details })))
    folders.set(path, folder)
    return folder.first === one
  })
  const names = withDistinctNames(
    Array.from(folders.keys(), (path) => {
      const parts = path.split('/').filter((part) => part !== '')
      return { name: parts.at(-1) ?? '', folder: parts.at(-2) ?? '', lines: [] }
    }),
  )
  const merged = new Map(
    Array.from(folders.values(), ({ first, tasks }, at) => {
      const isAlone = tasks.length === 1 && !/\.(?:md|markdown)$/i.test(first.file)
      return [first, isAlone ? first : { ...first, file: '', text: JSON.stringify({ title: names[at]!.name, tasks }) }]
    }),
  )
  return kept.map((one) => merged.get(one) ?? one)
}

/** The lines of a file's only task, or null if the file is anything else, such as a named list with one item. */
function taskIn({ file, text }: TaskFile, report: ReportUnread): readonly ImportedLine[] | null {
  if (text.length > TASK_FILE_CHARACTERS) return null
  if (/\.(?:md|markdown)$/i.test(file)) return taskInNote(text, listNameFromFile(file), report)
  const [list, ...others] = /\.ics$/i.test(file)
    ? listsInCalendar(text, report)
    : /\.json$/i.test(file)
      ? singleTaskIn(text)
      : []
  const tasks = list?.lines.filter(({ heading }) => heading !== true) ?? []
  return list?.name === '' && tasks.length === 1 && others.length === 0 ? tasks : null
}
