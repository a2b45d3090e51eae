/** What list programs say with the names of their files. */

const LIST = /\.(?:json|html?|csv|tsv|txt|md|markdown|ics|enex|opml|zip)$/i
/** What systems, Google and Notion add. Google names its first page in the user's language. */
const BESIDE = /(?:^|\/)(?:__MACOSX\/|\.|archive_browser\.html$|Takeout\/[^/]*\.html$|index\.html$|Labels\.txt$)/

/** Of the files in an archive or a folder. `path`: with the folders in it. */
export function mayHaveLists(path: string): boolean {
  return LIST.test(path) && !BESIDE.test(path)
}

/** The name of the list in a file, without what programs add: an id, or the time of a note that has no title. */
export function nameIn(file: string): string {
  return withoutId(file.replace(/\.[^.]*$/, '')).replace(/^(\d{4}-\d\d-\d\d)T(\d\d)_(\d\d)_.*$/, '$1 $2:$3')
}

/** Todoist and Notion add an id. Notion saves a table twice, once with all its rows. */
const withoutId = (name: string): string => name.replace(/_all$/, '').replace(/ (?:\[\w+\]|[\da-f]{32})$/, '')

/** Google Keep saves each note as JSON and as a page. Notion saves the rows of a table as pages, too, in a folder beside it. */
export function withoutTwins<File extends { readonly name: string }>(files: readonly File[]): readonly File[] {
  const names = new Set(files.map(({ name }) => name))
  const tables = new Set(files.flatMap(({ name }) => (name.endsWith('.csv') ? [withoutId(name.slice(0, -4))] : [])))
  return files.filter(({ name }) => {
    const [stem, folder] = [name.replace(/\.[^./]*$/, ''), name.replace(/\/[^/]*$/, '')]
    if (name.endsWith('.html') && names.has(`${stem}.json`)) return false
    if (name.endsWith('.csv')) return !names.has(`${stem}_all.csv`)
    return folder === name || !/\.(?:md|html)$/.test(name) || !tables.has(withoutId(folder))
  })
}
