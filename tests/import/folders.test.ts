import { expect, test } from 'vitest'
import { collectFiles } from '../../client/import/folders.ts'

/** A fake directory entry. Like a browser's, it returns 100 entries per read, then an empty batch. */
function folder(fullPath: string, entries: readonly FileSystemEntry[]): FileSystemEntry {
  const batches = Array.from({ length: Math.ceil(entries.length / 100) }, (_, at) => entries.slice(at * 100, at * 100 + 100))
  const readEntries = (callback: (batch: readonly FileSystemEntry[]) => void): void => callback(batches.shift() ?? [])
  return { isDirectory: true, isFile: false, fullPath, createReader: () => ({ readEntries }) } as unknown as FileSystemEntry
}

function file(fullPath: string): FileSystemEntry {
  const name = fullPath.replace(/.*\//, '')
  return {
    isDirectory: false,
    isFile: true,
    fullPath,
    file: (callback: (one: File) => void) => callback(new File([''], name)),
  } as unknown as FileSystemEntry
}

test('collects the importable files of a dropped folder, across subfolders and batches of entries', async () => {
  const notes = Array.from({ length: 250 }, (_, at) => file(`/Takeout/Keep/${at}.json`))
  const keep = folder('/Takeout/Keep', [...notes, file('/Takeout/Keep/photo.jpg'), file('/Takeout/Keep/Labels.txt')])
  const names = (await collectFiles([folder('/Takeout', [keep, file('/Takeout/archive_browser.html')]), file('/list')])).map(
    ({ name }) => name,
  )
  expect(names).toHaveLength(251)
  expect(names.slice(-2)).toEqual(['249.json', 'list'])
})
