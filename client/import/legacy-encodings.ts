/**
 * Guesses the legacy (non-Unicode) encoding of a text saved by Excel or an older program, and of the names in an
 * archive.
 */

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
/**
 * The DOS code pages that TextDecoder lacks, from 0x80 on. `_` stands for characters that names do not use, such as box
 * drawings.
 */
const DOS_PAGES: Readonly<Record<string, string>> = {
  cp720:
    '__éâ_à_çêëèïî____ّْô_ـûùءآأؤ£إئابةتثجحخدذرزسشص«»________________________________________________ضطظعغفµقكلمنهوىي_ًٌٍَُِ_°___ⁿ',
  cp737:
    'ΑΒΓΔΕΖΗΘΙΚΛΜΝΞΟΠΡΣΤΥΦΧΨΩαβγδεζηθικλμνξοπρσςτυφχψ________________________________________________ωάέήϊίόύϋώΆΈΉΊΌΎΏ___ΪΫ__°___ⁿ',
  cp775:
    'ĆüéāäģåćłēŖŗīŹÄÅÉæÆōöĢ_ŚśÖÜø£Ø×_ĀĪóŻżź_____½¼Ł«»_____ĄČĘĖ____ĮŠ_______ŲŪ_______Žąčęėįšųūž_______ÓßŌŃõÕµńĶķĻļņĒŅ______§__°',
  cp850:
    'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿__½¼¡«»_____ÁÂÀ______________ãÃ________ðÐÊËÈıÍÎÏ_____Ì_ÓßÔÒõÕµþÞÚÛÙýÝ_´_____§__°',
  cp852:
    'ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę_źČş«»_____ÁÂĚŞ____Żż_______Ăă________đĐĎËďŇÍÎě____ŢŮ_ÓßÔŃńňŠšŔÚŕŰýÝţ´___ˇ_§__°__űŘř',
  cp857:
    'ÇüéâäàåçêëèïîıÄÅÉæÆôöòûùİÖÜø£ØŞşáíóúñÑĞğ¿__½¼¡«»_____ÁÂÀ______________ãÃ________ºªÊËÈ_ÍÎÏ_____Ì_ÓßÔÒõÕµ_×ÚÛÙìÿ_´_____§__°',
  cp862:
    'אבגדהוזחטיךכלםמןנסעףפץצקרשת_£__ƒáíóúñÑªº¿__½¼¡«»________________________________________________αßΓπΣσµτΦΘΩδ_φε_________°___ⁿ',
}
/** Windows writes the names in an archive in the DOS code page that belongs to its own. */
const DOS_PAGE_OF: Readonly<Record<string, string>> = {
  'windows-1250': 'cp852',
  'windows-1251': 'ibm866',
  'windows-1252': 'cp850',
  'windows-1253': 'cp737',
  'windows-1254': 'cp857',
  'windows-1255': 'cp862',
  'windows-1256': 'cp720',
  'windows-1257': 'cp775',
}
const SAMPLE_NAMES = 200
/** Number of bytes examined. */
const SAMPLE_BYTES = 50_000

/** `languages`: the browser's languages. Their order breaks ties between encodings. */
export function guessLegacyEncoding(bytes: Uint8Array, languages: readonly string[]): string {
  return likeliest(bytes, candidatesFor(languages))
}

/** The decoder for the names in one archive. They are judged together, because a single name has few letters. */
export function guessNameDecoder(
  names: readonly Uint8Array[],
  languages: readonly string[],
): (name: Uint8Array) => string {
  const candidates = candidatesFor(languages)
    .filter((encoding) => !encoding.includes('mac'))
    .flatMap((encoding) => [DOS_PAGE_OF[encoding] ?? encoding, encoding])
  const sample = Uint8Array.from(names.slice(0, SAMPLE_NAMES).flatMap((name) => [...name.subarray(-250), 0x20]))
  const encoding = likeliest(sample, [...new Set([...candidates, 'cp852', 'ibm866', 'cp720', 'macintosh'])])
  return (name) => decode(name, encoding)
}

function candidatesFor(languages: readonly string[]): readonly string[] {
  const codes = languages.map((language) => language.toLowerCase().split('-')[0]!)
  return [...new Set([...codes.flatMap((code) => BY_LANGUAGE[code] ?? WESTERN), ...WESTERN])]
}

/** Drops a last character that is cut off. */
function decode(bytes: Uint8Array, encoding: string): string {
  const page = DOS_PAGES[encoding]?.replaceAll('_', '\ufffd')
  if (page === undefined) return new TextDecoder(encoding).decode(bytes, { stream: true })
  return Array.from(bytes, (byte) => (byte < 0x80 ? String.fromCharCode(byte) : (page[byte - 0x80] ?? '\ufffd'))).join(
    '',
  )
}

function likeliest(bytes: Uint8Array, candidates: readonly string[]): string {
  const scores = candidates.map((encoding) =>
    likelihood(decode(bytes.subarray(0, SAMPLE_BYTES), encoding), typicalPattern(encoding)),
  )
  return candidates[scores.indexOf(Math.max(...scores))]!
}

/**
 * Matches a typical non-ASCII letter with its two neighbours. In Western languages, the neighbours are nearly always
 * ASCII.
 */
function typicalPattern(encoding: string): RegExp {
  if (WESTERN.includes(encoding)) return /^[\0-\x7f’][À-ÿ][\0-\x7f’]$/
  // The exceptions are what other encodings look like in these pages: "Nßkup", "Einkõufe", "Franþais".
  if (/^cp(?:85.|775)$/.test(encoding)) return /^(?![^aeiouäöüAEIOU]ß|.õ[^eh-t]|.þ).[À-ž].$/su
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
  return /\p{Lu}/u.test(character) && (/\p{Ll}/u.test(before) || (LETTER.test(before) && /\p{Ll}/u.test(after)))
}
