/** Simulates browser translation, which replaces text nodes with `<font>` elements. Runs in the page. */
import type { Page } from 'playwright-core'

/** How the translation is inserted: in place of the text node, around it, or beside it before the node is removed. */
export type TranslatorMode = 'replaces' | 'wraps' | 'beside'

/** "Translates" each text by wrapping it in ‹ and ›, so that a test can read the original back. */
export function translate(mode: TranslatorMode): void {
  const translated = (text: Text): void => {
    const [outer, inner] = [document.createElement('font'), document.createElement('font')]
    outer.append(inner)
    const content = `‹${text.data}›`
    if (mode === 'beside') {
      text.before(outer)
      text.remove()
    } else text.replaceWith(outer)
    if (mode === 'wraps') {
      inner.append(text)
      text.data = content
    } else inner.textContent = content
  }
  const isToTranslate = (text: Text): boolean =>
    text.data.trim() !== '' &&
    !text.data.startsWith('‹') &&
    text.parentElement!.closest('font, [translate=no], textarea, svg') === null
  const all = (): void => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    const found: Text[] = []
    while (walker.nextNode() !== null) found.push(walker.currentNode as Text)
    for (const text of found.filter(isToTranslate)) translated(text)
  }
  all()
  new MutationObserver(all).observe(document.body, { childList: true, characterData: true, subtree: true })
}

/** Simulates "Show original", which replaces the translator's elements with text nodes. */
export function showOriginal(): void {
  for (const outer of document.querySelectorAll('font:not(font font)')) {
    outer.replaceWith(outer.textContent.slice(1, -1))
  }
}

/**
 * Returns the elements that a browser would translate and whose text or label contains one of the `written` strings.
 */
export const translatableUserText = (page: Page, written: readonly string[]) =>
  page.evaluate((written) => {
    const isTheirs = (text: string | null): boolean =>
      text !== null &&
      written.some((content) => new RegExp(`(?<!\\p{L})${content.replace(/[.()]/g, '\\$&')}(?!\\p{L})`, 'u').test(text))
    return [...document.querySelectorAll('body *')]
      .filter((element) => element.closest('[translate]')?.getAttribute('translate') !== 'no')
      .filter(
        (element) =>
          [...element.childNodes].some((node) => node instanceof Text && isTheirs(node.data)) ||
          ['aria-label', 'title', 'placeholder', 'alt'].some((name) => isTheirs(element.getAttribute(name))),
      )
      .map((element) => element.outerHTML.slice(0, 120))
  }, written)
