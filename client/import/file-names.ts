/**
 * Interprets the names of exported files: which may contain lists, which are duplicates, and what the list is called.
 */
import { isBinName } from './discarded.ts'
import type { ReportUnread, Unread } from './types.ts'

const LIST_EXTENSION = /\.(?:json|html?|csv|tsv|tab|txt|md|markdown|mkd|org|taskpaper|ics|enex|opml|xlsx|docx|zip)$/i
const MEDIA_EXTENSION =
  /\.(?:jpe?g|png|gif|webp|hei[cf]|avif|svg|bmp|tiff?|ico|mp[34]|m4a|3gp|aac|amr|ogg|opus|wav|mov|webm)$/i
/** Files of operating systems and Office, which hold nothing of the user's. */
const SYSTEM_FILE = /(?:^|\/)(?:__MACOSX\/|\._|~\$|(?:\.DS_Store|Thumbs\.db|desktop\.ini)$)/i
/** Auxiliary files added by Google Takeout and Notion. Takeout's index page has a localized name. */
const AUXILIARY_FILE = /(?:^|\/)(?:archive_browser\.html|Takeout\/[^/]*\.html|index\.html|Labels\.txt)$/

/**
 * Resolves backslashes, `.` and `..`, and composes the accented letters that macOS decomposes. A folder keeps its
 * trailing slash.
 */
export function normalizePath(path: string): string {
  const parts: string[] = []
  for (const part of path.normalize().split(/[\\/]+/)) {
    if (part === '..') parts.pop()
    else if (part !== '.') parts.push(part)
  }
  return parts.join('/').replace(/^\//, '')
}

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1)
export const extensionOf = (file: string): string => /\.[^./]*$/.exec(file)?.[0] ?? ''

/**
 * Chooses the files of an archive or folder that are worth reading, and reports the others. `name` is a file's path.
 */
export function selectFiles<File extends { readonly name: string }>(
  all: readonly File[],
  report: ReportUnread,
): readonly File[] {
  const files = all.filter(({ name }) => baseName(name) !== '' && !SYSTEM_FILE.test(name))
  // The folders around all files are what the user chose, even if one of them is hidden or a bin.
  let root = files[0]?.name ?? ''
  root = root.slice(0, root.lastIndexOf('/') + 1)
  for (const { name } of files) {
    while (!name.startsWith(root)) root = root.slice(0, root.slice(0, -1).lastIndexOf('/') + 1)
  }
  const wanted = files.filter(({ name }) => {
    const unread = whySkipped(name, root)
    if (unread !== null) report(unread)
    return unread === null
  })
  return withoutDuplicates(wanted, report)
}

function whySkipped(path: string, root: string): Unread | null {
  const [name, parts] = [baseName(path), path.slice(root.length).split('/')]
  if (parts.slice(0, -1).some(isBinName)) return { name: listNameFromFile(name), why: 'deleted' }
  const hidden = parts.find((part) => part.startsWith('.'))
  if (hidden !== undefined) return { name: hidden, why: 'hidden' }
  if (mayHaveLists(path)) return null
  return { name, why: MEDIA_EXTENSION.test(name) ? 'media' : AUXILIARY_FILE.test(path) ? 'aside' : 'unknown' }
}

/** Whether a file's name suggests a supported format. `path` includes its folders. */
export function mayHaveLists(path: string): boolean {
  return LIST_EXTENSION.test(path) && !AUXILIARY_FILE.test(path)
}

/**
 * The list name for a file name. Drops the extension and any id, and shortens the timestamp that names an untitled
 * note.
 */
export function listNameFromFile(file: string): string {
  return withoutId(file.replace(/\.[^.]*$/, '')).replace(/^(\d{4}-\d\d-\d\d)T(\d\d)_(\d\d)_.*$/, '$1 $2:$3')
}

/**
 * An id in brackets, a UUID, or a hexadecimal id. A short one needs a letter and a digit, so that dates and words stay.
 */
const APPENDED_ID = / \[\w+\]$|(?<=.)[ _-](?:[\da-f]{8}(?:-?[\da-f]{4}){6}|(?=\d*[a-f])(?=[a-f]*\d)[\da-f]{8,24})$/

/** Notion exports each table twice, once with the suffix "_all". */
const withoutId = (name: string): string => name.replace(/_all$/, '').replace(APPENDED_ID, '')

/**
 * Drops duplicate exports. Google Keep saves each note as both JSON and HTML. Notion also saves a table's rows as pages
 * in a sibling folder.
 */
export function withoutDuplicates<File extends { readonly name: string }>(
  files: readonly File[],
  report: ReportUnread = () => {},
): readonly File[] {
  const names = new Set(files.map(({ name }) => name))
  const tables = new Set(files.flatMap(({ name }) => (name.endsWith('.csv') ? [withoutId(name.slice(0, -4))] : [])))
  const isOriginal = ({ name }: File): boolean => {
    const [stem, folder] = [name.replace(/\.[^./]*$/, ''), name.replace(/\/[^/]*$/, '')]
    if (name.endsWith('.html') && names.has(`${stem}.json`)) return false
    if (name.endsWith('.csv')) return !names.has(`${stem}_all.csv`)
    return folder === name || !/\.(?:md|html)$/.test(name) || !tables.has(withoutId(folder))
  }
  for (const file of files) if (!isOriginal(file)) report({ name: baseName(file.name), why: 'copy' })
  return files.filter(isOriginal)
}
