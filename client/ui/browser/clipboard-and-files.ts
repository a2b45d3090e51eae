/** Browser features that components use directly: clipboard, file downloads and media queries. */
import { fileNameOf, type FileEnding } from '../../text/saved-copy.ts'

export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    // No secure context or no permission. `execCommand` still works in most browsers.
    return copyWithExecCommand(text)
  }
}

function copyWithExecCommand(text: string): boolean {
  const field = document.createElement('textarea')
  field.value = text
  field.style.cssText = 'position:fixed;opacity:0'
  const owner = document.querySelector('dialog[open]') ?? document.body
  const focused = document.activeElement
  owner.append(field)
  field.select()
  const copied = document.execCommand('copy')
  field.remove()
  if (focused instanceof HTMLElement) focused.focus({ preventScroll: true })
  return copied
}

export function saveAsFile(name: string, text: string, ending: FileEnding = '.txt'): void {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(new Blob([text], { type: 'text/plain;charset=utf-8' }))
  link.download = fileNameOf(name, ending)
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000)
}

export const isMac = /Mac|iPhone|iPad/.test(navigator.platform)
/** Matches the phone layout: one column, with the dock and the item toolbar. */
export const narrow = matchMedia('(max-width: 40rem)')
export const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')
