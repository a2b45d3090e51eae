/** Saves a text as a file in the browser's download folder. */
import { fileNameOf, type FileEnding } from '../../text/saved-copy.ts'

export function saveAsFile(name: string, text: string, ending: FileEnding = '.txt'): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(new Blob([text], { type: 'text/plain;charset=utf-8' }))
  link.download = fileNameOf(name, ending)
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000)
}
