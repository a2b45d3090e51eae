import { expect, test } from 'vitest'
import { collectFiles } from '../../client/import/folders.ts'

/** A fake directory entry. Like a browser's, it returns 100 entries per read, then an empty batch. */
function folder(fullPath: string, entries: readonly FileSystemEntry[]): FileSystemEntry {
  const batches = Array.from({ length: Math.ceil(entries.length / 100) }, (_, at) =>
    entries.slice(at * 100, at * 100 + 100),
  )
  const readEntries = (callback: (batch: readonly FileSystemEntry[]) => void): void => callback(batches.shift() ?? [])
  return {
    isDirectory: true,
    isFile: false,
    fullPath,
    name: fullPath.replace(/.*\//, ''),
    createReader: () => ({ readEntries }),
  } as unknown as FileSystemEntry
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

test('collects the files of a dropped folder with their paths, across subfolders and batches of entries', async () => {
  const notes = Array.from({ length: 250 }, (_, at) => file(`/Takeout/Keep/${at}.json`))
  const keep = folder('/Takeout/Keep', [...notes, file('/Takeout/Keep/photo.jpg'), file('/Takeout/Keep/Labels.txt')])
  const names = (await collectFiles([folder('/Takeout', [keep, folder('/Takeout/.git', notes)]), file('/list')])).map(
    ({ name, webkitRelativePath }) => webkitRelativePath || name,
  )
  expect(names).toHaveLength(254)
  expect(names.slice(-3)).toEqual(['Takeout/Keep/Labels.txt', 'Takeout/.git', 'list'])
})
