/**
 * Collects the files in dropped folders. Some browsers unzip downloads automatically, so users may only have the
 * folder.
 */

/** All directly dropped files, plus the files inside dropped folders with their path in `webkitRelativePath`. */
export async function collectFiles(dropped: readonly FileSystemEntry[]): Promise<readonly File[]> {
  const files = await Promise.all(
    dropped.map((entry) => (isFolder(entry) ? filesWithin(entry) : fileOf(entry as FileSystemFileEntry))),
  )
  return files.flat()
}

const isFolder = (entry: FileSystemEntry): entry is FileSystemDirectoryEntry => entry.isDirectory

const fileOf = (entry: FileSystemFileEntry): Promise<readonly File[]> =>
  new Promise((resolve, reject) => entry.file((file) => resolve([file]), reject))

async function filesWithin(folder: FileSystemDirectoryEntry): Promise<readonly File[]> {
  const reader = folder.createReader()
  const inside: FileSystemEntry[] = []
  // `readEntries` returns at most 100 entries per call.
  for (let batch = await entriesOf(reader); batch.length > 0; batch = await entriesOf(reader)) inside.push(...batch)
  return (await Promise.all(inside.map(filesAt))).flat()
}

async function filesAt(entry: FileSystemEntry): Promise<readonly File[]> {
  if (isFolder(entry) && !entry.name.startsWith('.')) return filesWithin(entry)
  // An empty file stands in for a hidden folder, which may be huge, or for a file that cannot be opened, so that the
  // preview names it.
  const standIn = (): readonly File[] => [new File([], entry.name)]
  const files = isFolder(entry) ? standIn() : await fileOf(entry as FileSystemFileEntry).catch(standIn)
  return files.map((file) => Object.defineProperty(file, 'webkitRelativePath', { value: entry.fullPath.slice(1) }))
}

const entriesOf = (reader: FileSystemDirectoryReader): Promise<readonly FileSystemEntry[]> =>
  new Promise((resolve, reject) => reader.readEntries(resolve, reject))
