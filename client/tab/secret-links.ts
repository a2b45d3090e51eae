/** Finds the links whose target has a list's secret, and keeps them out of copied selections (K68e). */
import { parseFragment } from '../../shared/wire/share-link.ts'

const FIELDS = 'textarea, input:not([type=checkbox], [type=radio])'

/** Leaves out an item's link, which is visible text anyway, and whose fragment may only look like a secret. */
export function linksWithSecret(): readonly HTMLAnchorElement[] {
  const links = document.querySelectorAll<HTMLAnchorElement>('a[href]:not([data-item] a)')
  return [...links].filter((link) => parseFragment(link.hash ?? '') !== null) // A link in an SVG has no `hash`.
}

/**
 * Copies selections as plain text while the page has such a link. Whether the link is selected does not matter: the
 * Share sheet also has its target in a tooltip, and browsers add surrounding elements to the copied HTML.
 */
export function hideSecretsFromCopies(): void {
  addEventListener('copy', (event: ClipboardEvent) => {
    const isField = event.target instanceof Element && event.target.matches(FIELDS)
    const selection = getSelection()
    if (event.defaultPrevented || isField || selection?.type !== 'Range' || linksWithSecret().length === 0) return
    event.preventDefault()
    event.clipboardData?.setData('text/plain', selection.toString())
  })
}
