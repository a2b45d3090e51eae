/** Browser features that components use directly: clipboard and media queries. */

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

export const isMac = /Mac|iPhone|iPad/.test(navigator.platform)
/** Matches the phone layout: one column, with the dock and the item toolbar. */
export const narrow = matchMedia('(max-width: 40rem)')
export const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')
