/** Finds the encoding of a text that is not Unicode, as Excel and older programs save it. */

/** Windows and Macs have encodings of their own. People with a browser in English may have files in any language. */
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
/** So many bytes say enough. */
const SAMPLE = 50_000

/** `languages`: those of the browser. Of encodings that fit equally, the first language decides. */
export function olderEncodingOf(bytes: Uint8Array, languages: readonly string[]): string {
  const codes = languages.map((language) => language.toLowerCase().split('-')[0]!)
  const candidates = [...new Set([...codes.flatMap((code) => BY_LANGUAGE[code] ?? WESTERN), ...WESTERN])]
  const fits = candidates.map((encoding) =>
    likelihood(new TextDecoder(encoding).decode(bytes.subarray(0, SAMPLE), { stream: true }), usualIn(encoding)),
  )
  return candidates[fits.indexOf(Math.max(...fits))]!
}

/** A letter that is not ASCII, between its neighbours. In Western languages, these nearly always are ASCII. */
function usualIn(encoding: string): RegExp {
  if (WESTERN.includes(encoding)) return /^[\0-\x7f’][À-ÿ][\0-\x7f’]$/
  // Japanese half-width letters are rare.
  return CYRILLIC.includes(encoding) ? /^.[А-яЁёЄєІіЇїЎўҐґ].$/su : /^.[^\uff61-\uff9f].$/su
}

/** How well the characters that are not ASCII fit to their neighbours, from -1 to 1. */
function likelihood(text: string, usual: RegExp): number {
  let [sum, count] = [0, 0]
  for (const [, before = '', character = '', after = ''] of text.matchAll(/(?<=(.?))([^\0-\x7f])(?=(.?))/gsu)) {
    if (isStrange(before, character, after)) sum--
    else if (LETTER.test(character) && usual.test(`${before || ' '}${character}${after || ' '}`)) sum++
    count++
  }
  return count === 0 ? 0 : sum / count
}

const LETTER = /[\p{L}\p{M}]/u
const SCRIPTS = [/\p{Script=Latin}/u, /\p{Script=Hangul}/u]

function isStrange(before: string, character: string, after: string): boolean {
  if (/[\p{C}\ufffd]/u.test(character)) return true
  const neighbours = [before, after].filter((one) => LETTER.test(one))
  // "K‰se": a sign within a word. Apostrophes are signs, too.
  if (!LETTER.test(character)) return neighbours.length === 2 && character !== '’'
  if (SCRIPTS.some((script) => neighbours.some((one) => script.test(one) !== script.test(character)))) return true
  return /\p{Lu}/u.test(character) && /\p{Ll}/u.test(before)
}
