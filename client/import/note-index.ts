/**
 * Note apps often export each note twice: as a file, and as a record in one JSON index. Only the index may know a
 * note's title and whether it is in the bin. An index is recognised by holding the text of another file.
 */
import { isBinName } from './discarded.ts'
import { fieldsOf, isRecord, keyOf } from './fields.ts'
import { extensionOf } from './file-names.ts'
import type { FileText } from './file-text.ts'
import { nameOf } from './record-lists.ts'
import { doneStateOf, isDeleted } from './record-state.ts'
import { listsInRecords } from './records.ts'
import type { ReportUnread } from './types.ts'

interface IndexedNote {
  readonly record: object
  /** The keys that lead to the text. They are the same for all notes of one collection. */
  readonly path: string
  readonly title: string
  readonly text: string
  readonly isInBin: boolean
}

const BODY_FIELD = /^(?:note|plain|text)?(?:text|content|body|note|markdown|html)$/
/** A file may add a title above the note's text, and tags below it. Each pair counts such lines. */
const ADDED_LINES = [
  [0, 0],
  [1, 0],
  [0, 1],
  [0, 2],
  [1, 1],
  [1, 2],
] as const
/** How many notes with the same text are told apart by their titles. */
const TWINS_MAX = 50

/** Leaves one file for each note that is not in the bin. */
export function applyNoteIndexes(files: readonly FileText[], report: ReportUnread): readonly FileText[] {
  if (files.length < 2) return files
  const candidates = files.flatMap((file) => parseIndex(file) ?? [])
  const fileOf = matchFiles(
    candidates.flatMap(({ notes }) => notes),
    files,
  )
  const replaced = new Map<FileText, readonly FileText[]>()
  for (const { index, root, notes: all } of candidates) {
    // A single line may be equal by chance.
    const paths = new Set(
      all.filter((note) => fileOf.has(note) && trimmedLines(note.text).length > 1).map(({ path }) => path),
    )
    if (paths.size === 0) continue
    const notes = all.filter(({ path, isInBin }) => isInBin || paths.has(path))
    const onlyInIndex: FileText[] = []
    for (const note of notes) {
      const [own, name] = [fileOf.get(note), note.title || (trimmedLines(note.text)[0] ?? '')]
      if (own !== undefined) {
        replaced.set(own, note.isInBin ? [] : [{ ...own, file: note.title ? name + extensionOf(own.file) : own.file }])
      }
      if (note.isInBin) report({ name, why: 'deleted' })
      else if (own === undefined) onlyInIndex.push({ ...index, file: `${name}.txt`, text: note.text })
    }
    const records = new Set<unknown>(notes.map(({ record }) => record))
    const rest = JSON.stringify(root, (_, value: unknown) => (records.has(value) ? null : value))
    const hasOwnLists = listsInRecords(rest).some(({ lines }) => lines.length > 0)
    if (!hasOwnLists) report({ name: index.file, why: 'copy' })
    replaced.set(index, hasOwnLists ? [...onlyInIndex, { ...index, text: rest }] : onlyInIndex)
  }
  return files.flatMap((file) => replaced.get(file) ?? file)
}

function parseIndex(
  index: FileText,
): { readonly index: FileText; readonly root: unknown; readonly notes: readonly IndexedNote[] } | null {
  try {
    const root = JSON.parse(index.text) as unknown
    return { index, root, notes: notesIn(root, '', false) }
  } catch {
    return null
  }
}

function notesIn(value: unknown, path: string, isWithinBin: boolean): readonly IndexedNote[] {
  if (Array.isArray(value)) return value.flatMap((one) => notesIn(one, path, isWithinBin))
  if (!isRecord(value)) return []
  const [fields, entries] = [fieldsOf(value), Object.entries(value)]
  const isInBin = isWithinBin || isDeleted(fields)
  const [key, text] =
    entries.find(([name, field]) => typeof field === 'string' && field !== '' && BODY_FIELD.test(keyOf(name))) ?? []
  if (typeof text !== 'string') {
    return entries.flatMap(([name, field]) => notesIn(field, `${path}/${name}`, isInBin || isBinName(name)))
  }
  // A task or a list of tasks may have a description, but holds more than that.
  const isTask = [value, ...fields.values()].flat().some((one) => doneStateOf(fieldsOf(one)).source !== 'none')
  return isTask ? [] : [{ record: value, path: `${path}/${key}`, title: nameOf(fields), text, isInBin }]
}

function matchFiles(notes: readonly IndexedNote[], files: readonly FileText[]): ReadonlyMap<IndexedNote, FileText> {
  const fileOf = new Map<IndexedNote, FileText>()
  if (notes.length === 0) return fileOf
  const byText = new Map<string, readonly IndexedNote[]>()
  for (const note of notes) {
    const key = trimmedLines(note.text).join('\n')
    if (key !== '') byText.set(key, [...(byText.get(key) ?? []), note].slice(0, TWINS_MAX))
  }
  const unmatched = new Map(files.map((file) => [file, trimmedLines(file.text.replace(/^---\r?\n[^]*?\n---/, ''))]))
  for (const [above, below] of ADDED_LINES) {
    for (const [file, lines] of unmatched) {
      const twins = (byText.get(lines.slice(above, lines.length - below).join('\n')) ?? []).filter(
        (note) => !fileOf.has(note),
      )
      const named = twins.filter(({ title }) => title !== '' && file.file.startsWith(title))
      const likely =
        named.length > 0 || above + below > 0
          ? [...named, ...twins.filter(({ title, isInBin }) => title === '' && !isInBin)]
          : twins
      const note = likely.find(({ isInBin }) => !isInBin) ?? likely[0]
      if (note === undefined) continue
      fileOf.set(note, file)
      unmatched.delete(file)
    }
  }
  return fileOf
}

const trimmedLines = (text: string): readonly string[] => text.split(/[\r\n]+/).flatMap((line) => line.trim() || [])
