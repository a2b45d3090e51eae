/** Reads the browser's languages. Some browsers report tags such as "de_DE@euro", on which `Intl` throws. */

/** The localStorage key of the language that the user has chosen instead. */
export const LANGUAGE_KEY = 'flotilla-language'

/** Well-formed BCP 47 tags, the preferred one first. Empty if there is none, or no browser. */
export function browserLanguages(): readonly string[] {
  return typeof navigator === 'undefined' ? [] : navigator.languages.flatMap((tag) => wellFormedPrefix(tag) ?? [])
}

function wellFormedPrefix(tag: string): string | undefined {
  const subtags = /[\w-]+/.exec(tag)?.[0].split(/[-_]/) ?? []
  while (subtags.length > 0) {
    try {
      return Intl.getCanonicalLocales(subtags.join('-'))[0]
    } catch {
      subtags.pop()
    }
  }
  return undefined
}
