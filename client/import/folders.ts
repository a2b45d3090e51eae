/** The files in dropped folders. Some browsers unpack an archive by themselves, so people have its folder. */
import { mayHaveLists } from './file-names.ts'

/** All dropped files, and those in folders that may have lists. */
export async function filesIn(dropped: readonly FileSystemEntry[]): Promise<readonly File[]> {
  const files = await Promise.all(dropped.map((entry) => (isFolder(entry) ? filesWithin(entry) : fileOf(entry as FileSystemFileEntry))))
  return files.flat()
}

const isFolder = (entry: FileSystemEntry): entry is FileSystemDirectoryEntry => entry.isDirectory

const fileOf = (entry: FileSystemFileEntry): Promise<readonly File[]> =>
  new Promise((read, fail) => entry.file((file) => read([file]), fail))

async function filesWithin(folder: FileSystemDirectoryEntry): Promise<readonly File[]> {
  const reader = folder.createReader()
  const inside: FileSystemEntry[] = []
  // A browser gives a hundred at a time.
  for (let some = await entriesOf(reader); some.length > 0; some = await entriesOf(reader)) inside.push(...some)
  return filesIn(inside.filter((entry) => entry.isDirectory || mayHaveLists(entry.fullPath)))
}

const entriesOf = (reader: FileSystemDirectoryReader): Promise<readonly FileSystemEntry[]> =>
  new Promise((read, fail) => reader.readEntries(read, fail))
