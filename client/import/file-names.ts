/** Interprets the names of exported files: which may contain lists, which are duplicates, and what the list is called. */

const LIST_EXTENSION = /\.(?:json|html?|csv|tsv|tab|txt|md|markdown|mkd|org|taskpaper|ics|enex|opml|xlsx|docx|zip)$/i
/** Auxiliary files added by operating systems, Office, Google Takeout and Notion. Takeout's index page has a localized name. */
const AUXILIARY_FILE = /(?:^|\/)(?:__MACOSX\/|\.|~\$|archive_browser\.html$|Takeout\/[^/]*\.html$|index\.html$|Labels\.txt$)/

/** Whether a file in an archive or folder is worth importing. `path` includes its folders. */
export function mayHaveLists(path: string): boolean {
  return LIST_EXTENSION.test(path) && !AUXILIARY_FILE.test(path)
}

/** The list name for a file name. Drops the extension and any id, and shortens the timestamp that names an untitled note. */
export function listNameFromFile(file: string): string {
  return withoutId(file.replace(/\.[^.]*$/, '')).replace(/^(\d{4}-\d\d-\d\d)T(\d\d)_(\d\d)_.*$/, '$1 $2:$3')
}

/** Todoist and Notion append an id. Notion also exports each table twice, once with the suffix "_all". */
const withoutId = (name: string): string => name.replace(/_all$/, '').replace(/ (?:\[\w+\]|[\da-f]{32})$/, '')

/**
 * Drops duplicate exports. Google Keep saves each note as both JSON and HTML. Notion also saves a table's rows as pages in a sibling
 * folder.
 */
export function withoutDuplicates<File extends { readonly name: string }>(files: readonly File[]): readonly File[] {
  const names = new Set(files.map(({ name }) => name))
  const tables = new Set(files.flatMap(({ name }) => (name.endsWith('.csv') ? [withoutId(name.slice(0, -4))] : [])))
  return files.filter(({ name }) => {
    const [stem, folder] = [name.replace(/\.[^./]*$/, ''), name.replace(/\/[^/]*$/, '')]
    if (name.endsWith('.html') && names.has(`${stem}.json`)) return false
    if (name.endsWith('.csv')) return !names.has(`${stem}_all.csv`)
    return folder === name || !/\.(?:md|html)$/.test(name) || !tables.has(withoutId(folder))
  })
}
