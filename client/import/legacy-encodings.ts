/** Guesses the legacy (non-Unicode) encoding of a text saved by Excel or an older program. */

/** Windows and macOS have different legacy encodings. Users with an English browser may have files in any language. */
const WESTERN = ['windows-1252', 'macintosh']
const CYRILLIC = ['windows-1251', 'x-mac-cyrillic', 'koi8-r', 'ibm866']
const ENGLISH = [...WESTERN, ...CYRILLIC, 'windows-1253', 'shift_jis', 'euc-kr', 'gb18030']
const BY_LANGUAGE: Readonly<Record<string, readonly string[]>> = {
  en: ENGLISH,
  ar: ['windows-1256'],
  be: CYRILLIC,
  bg: CYRILLIC,
  cs: ['windows-1250'],
  el: ['windows-1253'],
  fa: ['windows-1256'],
  he: ['windows-1255'],
  hr: ['windows-1250'],
  hu: ['windows-1250'],
  ja: ['shift_jis', 'euc-jp'],
  ko: ['euc-kr'],
  lt: ['windows-1257'],
  lv: ['windows-1257'],
  mk: CYRILLIC,
  pl: ['windows-1250'],
  ro: ['windows-1250'],
  ru: CYRILLIC,
  sk: ['windows-1250'],
  sl: ['windows-1250'],
  sr: CYRILLIC,
  th: ['windows-874'],
  tr: ['windows-1254'],
  uk: CYRILLIC,
  vi: ['windows-1258'],
  zh: ['gb18030', 'big5'],
}
/** Number of bytes examined. */
const SAMPLE_BYTES = 50_000

/** `languages`: the browser's languages. Their order breaks ties between encodings. */
export function guessLegacyEncoding(bytes: Uint8Array, languages: readonly string[]): string {
  const codes = languages.map((language) => language.toLowerCase().split('-')[0]!)
  const candidates = [...new Set([...codes.flatMap((code) => BY_LANGUAGE[code] ?? WESTERN), ...WESTERN])]
  const scores = candidates.map((encoding) =>
    likelihood(new TextDecoder(encoding).decode(bytes.subarray(0, SAMPLE_BYTES), { stream: true }), typicalPattern(encoding)),
  )
  return candidates[scores.indexOf(Math.max(...scores))]!
}

/** Matches a typical non-ASCII letter with its two neighbours. In Western languages, the neighbours are nearly always ASCII. */
function typicalPattern(encoding: string): RegExp {
  if (WESTERN.includes(encoding)) return /^[\0-\x7f’][À-ÿ][\0-\x7f’]$/
  // Japanese half-width characters are rare.
  return CYRILLIC.includes(encoding) ? /^.[А-яЁёЄєІіЇїЎўҐґ].$/su : /^.[^\uff61-\uff9f].$/su
}

/** Scores, from -1 to 1, how plausible the non-ASCII characters are next to their neighbours. */
function likelihood(text: string, typical: RegExp): number {
  let [sum, count] = [0, 0]
  for (const [, before = '', character = '', after = ''] of text.matchAll(/(?<=(.?))([^\0-\x7f])(?=(.?))/gsu)) {
    if (isImplausible(before, character, after)) sum--
    else if (LETTER.test(character) && typical.test(`${before || ' '}${character}${after || ' '}`)) sum++
    count++
  }
  return count === 0 ? 0 : sum / count
}

const LETTER = /[\p{L}\p{M}]/u
const SCRIPTS = [/\p{Script=Latin}/u, /\p{Script=Hangul}/u]

function isImplausible(before: string, character: string, after: string): boolean {
  if (/[\p{C}\ufffd]/u.test(character)) return true
  const neighbours = [before, after].filter((one) => LETTER.test(one))
  // A symbol inside a word, as in "K‰se", indicates the wrong encoding. Apostrophes are exempt.
  if (!LETTER.test(character)) return neighbours.length === 2 && character !== '’'
  if (SCRIPTS.some((script) => neighbours.some((one) => script.test(one) !== script.test(character)))) return true
  return /\p{Lu}/u.test(character) && /\p{Ll}/u.test(before)
}
