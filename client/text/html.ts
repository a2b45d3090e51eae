/** Parses foreign HTML for its text. No script runs and no resource is loaded. */

/**
 * Chromium checks `<style>` and `<base>` against the page's Content Security Policy even in a parsed document, and
 * reports a violation. They are renamed to elements with the same syntax and no effect.
 */
export function parseHtml(html: string): Document {
  const inert = html.replaceAll(/<(\/?)style(?=[\s/>])/gi, '<$1script').replaceAll(/<base(?=[\s/>])/gi, '<meta')
  return new DOMParser().parseFromString(inert, 'text/html')
}
