/** Collects the files in dropped folders. Some browsers unzip downloads automatically, so users may only have the folder. */
import { mayHaveLists } from './file-names.ts'

/** All directly dropped files, plus the files inside dropped folders that may contain lists. */
export async function collectFiles(dropped: readonly FileSystemEntry[]): Promise<readonly File[]> {
  const files = await Promise.all(dropped.map((entry) => (isFolder(entry) ? filesWithin(entry) : fileOf(entry as FileSystemFileEntry))))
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
  return collectFiles(inside.filter((entry) => entry.isDirectory || mayHaveLists(entry.fullPath)))
}

const entriesOf = (reader: FileSystemDirectoryReader): Promise<readonly FileSystemEntry[]> =>
  new Promise((resolve, reject) => reader.readEntries(resolve, reject))
