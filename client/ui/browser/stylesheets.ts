/**
 * Waits for pending stylesheets, or returns null if all are loaded. Chromium and Firefox delay scripts for stylesheets
 * at the end of the body, but WebKit does not. Resolves on the window's `load` event at the latest, even if a
 * stylesheet failed.
 */
export function missingStylesheets(): Promise<unknown> | null {
  const missing = [...document.querySelectorAll<HTMLLinkElement>('link[rel="stylesheet"]')].filter(
    ({ sheet }) => sheet === null,
  )
  if (missing.length === 0 || document.readyState === 'complete') return null
  const each = missing.map((link) => new Promise((resolve) => link.addEventListener('load', resolve)))
  const loaded = new Promise((resolve) => window.addEventListener('load', resolve))
  return Promise.race([Promise.all(each), loaded])
}
