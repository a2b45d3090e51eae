/** The legacy (non-Unicode) encodings in which Excel and older programs save text, and archives the names of files. */

/** What an encoding is used for: the contents of a file, or the names in an archive. */
export type EncodingUse = 'text' | 'names'

export interface LegacyEncoding {
  /** jschardet's canonical name. */
  readonly id: string
  /** TextDecoder's label. Null for a DOS code page that it lacks. */
  readonly label: string | null
  /** The name that users know. */
  readonly name: string
  /** A language tag, or a group of languages that has none. */
  readonly family: string
  readonly languages: readonly string[]
  readonly uses: readonly EncodingUse[]
}

type Row = readonly [id: string, label: string | null, name: string, onlyFor?: EncodingUse]

const family = (title: string, languages: string, ...rows: readonly Row[]): readonly LegacyEncoding[] =>
  rows.map(([id, label, name, onlyFor]) => ({
    id,
    label,
    name,
    family: title,
    languages: languages.split(' '),
    uses: onlyFor === undefined ? ['text', 'names'] : [onlyFor],
  }))

/**
 * `*` stands for every language but Turkish, whose code page has nearly all Western letters, and which jschardet takes
 * for Icelandic. English is in every common family, because speakers of any language use an English browser.
 */
export const LEGACY_ENCODINGS: readonly LegacyEncoding[] = [
  family(
    'western',
    '*',
    ['cp1252', 'windows-1252', 'Windows-1252'],
    ['mac-roman', 'macintosh', 'Mac', 'text'],
    ['cp850', null, 'DOS 850', 'names'],
  ),
  family(
    'central',
    'en bs cs hr hu pl ro sk sl',
    ['cp1250', 'windows-1250', 'Windows-1250'],
    ['cp852', null, 'DOS 852', 'names'],
  ),
  family('baltic', 'et lt lv', ['cp1257', 'windows-1257', 'Windows-1257'], ['cp775', null, 'DOS 775', 'names']),
  family(
    'cyrillic',
    'en be bg mk ru sr uk',
    ['cp1251', 'windows-1251', 'Windows-1251'],
    ['mac-cyrillic', 'x-mac-cyrillic', 'Mac', 'text'],
    ['koi8-r', 'koi8-r', 'KOI8-R', 'text'],
    ['cp866', 'ibm866', 'DOS 866'],
  ),
  family('el', 'en el', ['cp1253', 'windows-1253', 'Windows-1253'], ['cp737', null, 'DOS 737', 'names']),
  family('tr', 'en tr', ['cp1254', 'windows-1254', 'Windows-1254'], ['cp857', null, 'DOS 857', 'names']),
  family('he', 'en he', ['cp1255', 'windows-1255', 'Windows-1255'], ['cp862', null, 'DOS 862', 'names']),
  family('ar', 'en ar fa', ['cp1256', 'windows-1256', 'Windows-1256'], ['cp720', null, 'DOS 720', 'names']),
  family('th', 'en th', ['cp874', 'windows-874', 'Windows-874']),
  family('vi', 'vi', ['cp1258', 'windows-1258', 'Windows-1258']),
  family('ja', 'en ja', ['cp932', 'shift_jis', 'Shift JIS'], ['euc_jis_2004', 'euc-jp', 'EUC-JP']),
  family('ko', 'en ko', ['cp949', 'euc-kr', 'EUC-KR']),
  family('zh-Hans', 'en zh', ['gb18030', 'gb18030', 'GB 18030']),
  family('zh-Hant', 'zh', ['big5hkscs', 'big5', 'Big5']),
].flat()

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

/** English counts only if the browser has no other language, because most browsers list it after the user's own. */
export function encodingsOf(languages: readonly string[], use: EncodingUse): readonly LegacyEncoding[] {
  const own = languages.map((tag) => tag.toLowerCase().split('-')[0]!).filter((code) => code !== 'en')
  const codes = (own.length > 0 ? own : ['en']).flatMap((code) => (code === 'tr' ? [code] : [code, '*']))
  return LEGACY_ENCODINGS.filter((one) => one.uses.includes(use) && one.languages.some((code) => codes.includes(code)))
}

export function decodeLegacy(bytes: Uint8Array, { id, label }: LegacyEncoding): string {
  if (label !== null) return new TextDecoder(label).decode(bytes)
  const page = DOS_PAGES[id]!.replaceAll('_', '\ufffd')
  return Array.from(bytes, (byte) => (byte < 0x80 ? String.fromCharCode(byte) : (page[byte - 0x80] ?? '\ufffd'))).join(
    '',
  )
}
