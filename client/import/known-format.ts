/** Detects machine-readable formats, whose lines must not be imported as items. */

/** `code`: source code. */
export type TextFormat = 'JSON' | 'RTF' | 'vCard' | 'iCalendar' | 'HTML' | 'XML' | 'YAML' | 'code'

/** File extensions of source code. */
const CODE_EXTENSION =
  /\.(?:[cm]?[jt]sx?|s?css|py|rb|php|java|kt|swift|go|rs|c|h|cc|cpp|cs|sh|ps1|bat|sql|svelte|vue|toml|ini|cfg|conf|env|lua|dart|scala|tex)$/i
const JSON_START = /^\s*(?:\{\s*["}]|\[\s*(?:[{[]\s*["{[]|\]\s*$|"(?:[^"\\]|\\.)*"\s*[,\]]))/
/** A YAML `key: value` line. */
const YAML_FIELD = /^[ \t]*[\w-]+:\s+\S/m
const MARKUP_START = /^\s*<(?:[?!]|[a-z][\w:.-]*[\s/>])/i
const DECLARED = /^\s*<(?:\?xml|!doctype|html)\b/i
/** A full HTML page, or a fragment that starts with an HTML element. */
const PAGE =
  /<(?:!doctype )?html\b|^\s*<(?:!--|(?:head|body|meta|style|title|main|article|section|div|span|form|label|input|table|[uod]l|li|h\d|p|a|b|i)[\s/>])/i

/** Returns null for text that may be hand-written. */
export function detectFormat(file: string, text: string): TextFormat | null {
  const syntax = detectSyntax(file, text)
  if (syntax !== null) return syntax
  if (/\.ya?ml$/i.test(file) && YAML_FIELD.test(text.replace(/^\ufeff/, ''))) return 'YAML'
  return CODE_EXTENSION.test(file) || looksLikeCode(text) ? 'code' : null
}

/**
 * Detects the formats that show at the start of a text. It does not split the text, so it is fast on one of any size.
 */
export function detectSyntax(file: string, text: string): TextFormat | null {
  const start = text.replace(/^\ufeff/, '')
  if (JSON_START.test(start) || /\.json$/i.test(file)) return 'JSON'
  if (/^\s*\{\\rtf/.test(start)) return 'RTF'
  const component = /^\s*BEGIN:(V[A-Z]+)\s/i.exec(start)?.[1]?.toUpperCase()
  if (component !== undefined) return component === 'VCARD' ? 'vCard' : 'iCalendar'
  const isMarkup =
    DECLARED.test(start) || (MARKUP_START.test(start) && start.trimEnd().endsWith('>') && /<\/\w|\/>/.test(start))
  if (!isMarkup) return null
  return PAGE.test(start) ? 'HTML' : 'XML'
}

/** Heuristic: most lines end like statements, and blocks are opened and closed. */
function looksLikeCode(text: string): boolean {
  const lines = text.split(/[\r\n]+/).filter((line) => line.trim() !== '')
  const ends = lines.filter((line) => /[{};,(]\s*$/.test(line)).length
  return (
    ends * 2 > lines.length &&
    lines.some((line) => /[{(]\s*$/.test(line)) &&
    lines.some((line) => /^\s*[})]+[;,]?\s*$/.test(line))
  )
}
