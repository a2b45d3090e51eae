/** Menus are popovers, which need a polyfill before Safari 17, Chrome 114 and Firefox 125. */

/** False before the polyfill has loaded, and if loading it failed. */
export const hasPopovers = (): boolean => 'popover' in HTMLElement.prototype

/** Loads the polyfill, or returns null if the browser needs none. Never rejects. */
export function missingPopovers(): Promise<unknown> | null {
  return hasPopovers() ? null : import('@oddbird/popover-polyfill').catch(() => {})
}
