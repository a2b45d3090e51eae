/** Finds the amount at the start or the end of an item, as people write it in the page's languages. */

/** A text around its amount. Joining the three parts gives the text. */
export interface Amounted {
  readonly before: string
  readonly name: string
  readonly after: string
  /** The amount is only a number at the end, which may just as well tell things apart, as in "Lesson 3". */
  readonly isAmbiguous: boolean
}

const anyOf = (words: string): string => `(?:${words.trim().split(/\s+/).join('|')})`

const DIGITS = String.raw`(?:\d{1,6}(?:[.,٫/⁄．]\d{1,3})?(?: ?[¼-¾⅐-⅞]| \d\/\d)?|[¼-¾⅐-⅞])`
const NUMBER = `${DIGITS}(?:[-–~〜]${DIGITS})?`
const NUMBER_WORD = anyOf(String.raw`
  an? one two three four five six seven eight nine ten twelve half(?:\san?)?
  eine?n? zwei drei vier fünf sechs sieben acht neun zehn zwölf (?:eine?\s)?halbe[sr]?
  un[ao]? dos tres cuatro cinco seis siete ocho nueve diez doce medi[oa]
  une deux trois quatre cinq sept huit neuf dix douze (?:une?\s)?demie?
  واحدة? [اإ]ثن(?:ان|ين) ثلاثة? [أا]ربعة? خمسة? ستة? سبعة? ثمانية? تسعة? عشرة? نصف? ربع`)
const ARABIC_UNIT = anyOf(String.raw`
  كيلو(?:\s?[غج]رام)? ك[غج]م? [غج]رام(?:ات)? [غج]م? لتر(?:ات|ين|ان)? ل مل علبة? علبت(?:ين|ان) حبة حبات حبت(?:ين|ان)
  كيس(?:ين|ان)? [أا]كياس زجاجة زجاجات عبوة عبوات قطعة? ربطة حزمة كرتونة? دزينة`)
const UNIT = anyOf(String.raw`
  [mk]?g gr kgs [mcd]?l ltr lbs? oz gal qt pt tbsp tsp kilos? (?:kilo)?gram(?:me?|o)?s? lit(?:er|re|ro)s?
  pounds? ounces? gallons? pints? cups? dozen doz pcs? pieces? pk pkg packs? packets? packages? cans? tins? jars?
  bottles? bags? box(?:es)? cartons? bunch(?:es)? loaf loaves rolls? slices? heads? tubs?
  pfund dutzend stk? stück pck packung(?:en)? päckchen pakete? dosen? glas gläser flaschen? becher bund tüten? beutel
  k[aä]sten kisten? rollen? scheiben? tafeln? netze? [et]l
  docenas? uds? unidad(?:es)? paquetes? latas? botellas? botes? bolsas? cajas? briks? manojos? barras? tazas? libras?
  douzaines? pièces? paquets? bo[iî]tes? bouteilles? pots? sachets? briques? bottes? tranches? barquettes?
  ${ARABIC_UNIT}`)
const COUNTER = anyOf(`
  個 コ つ 本 枚 袋 箱 缶 瓶 玉 束 丁 株 房 杯 匹 尾 合 斤 切れ パック ケース ロール ダース グラム キロ(?:グラム)? リットル
  [ｋｍ]?[ｇｌ] ㎏ ㎖`)
const TIMES = '[x×*✕ｘ]'
const OF = String.raw`(?:(?:of|de|من)\s+|d['’])?`
const JAPANESE_NUMERAL = '[一二三四五六七八九十半]'
const JAPANESE = `(?:${NUMBER}|${JAPANESE_NUMERAL}{1,3}) ?${COUNTER}`
const JAPANESE_LETTER = String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}ー]`
const MULTIPLE = `(?:${NUMBER} ?${TIMES} ?)?`
const MEASURE = String.raw`(?:${MULTIPLE}${NUMBER}[ -]?|${NUMBER_WORD}[ -])${UNIT}\.?`
const FACTOR = `${NUMBER} ?${TIMES}|${TIMES} ?${NUMBER}`
const AMOUNT = `(?:${MEASURE}|${FACTOR}|${JAPANESE})`
const SEPARATOR = String.raw`[\s,:、，：،–-]`

/** A unit may also begin a name, as in "2 box cutters", so the reading without one comes first. */
const LEADING = [
  String.raw`(?:${FACTOR}|${NUMBER}|${NUMBER_WORD})\s+|[(（](?:${AMOUNT}|${NUMBER})[)）]\s*`,
  String.raw`(?:${MEASURE}|${ARABIC_UNIT})\s+${OF}|${JAPANESE}の?\s*|${AMOUNT}(?=${JAPANESE_LETTER})の?`,
].map((amount) => new RegExp(`^(?:${amount})`, 'u'))
const TRAILING = new RegExp(
  String.raw`(?:(?:${SEPARATOR}+|(?<=${JAPANESE_LETTER})を?)(?:${AMOUNT}|(?<bare>${NUMBER}))|×${NUMBER}|\s*[(（](?:${AMOUNT}|${NUMBER})[)）])$`,
  'u',
)
/** Every amount has a part that matches this. Other texts are spared compiling the patterns above, to over 1 MB. */
const QUANTITY = new RegExp(
  String.raw`[\d¼-¾⅐-⅞]|${JAPANESE_NUMERAL}|(?<![a-z])${NUMBER_WORD}[\s-]|^${ARABIC_UNIT}\s`,
  'u',
)
/** Longer than any amount. It bounds the search in a long text. */
const AMOUNT_MAX = 40

/**
 * The text in lower case and with every digit as 0, at the same offsets. With the `i` flag and `\p{Nd}` instead, the
 * patterns take several times as long to compile, which stalls a keystroke.
 */
function fold(text: string): string {
  // No other letter's lower case has another length.
  const lower = text.replaceAll('İ', 'i').toLowerCase()
  return lower.replaceAll(/\p{Nd}/gu, (digit) => '0'.repeat(digit.length))
}

/** The ways to read a trimmed text as a name with an amount, the shortest name last. Empty if it has no amount. */
export function amountsIn(text: string): readonly Amounted[] {
  const folded = fold(text)
  if (!QUANTITY.test(folded)) return []
  const starts = LEADING.flatMap((pattern) => pattern.exec(folded)?.[0].length ?? [])
  const { 0: trailing = '', groups } = TRAILING.exec(folded.slice(-AMOUNT_MAX)) ?? {}
  const after = text.slice(text.length - trailing.length)
  const split = (start: number, end: string): Amounted => ({
    before: text.slice(0, start),
    name: text.slice(start, text.length - end.length),
    after: end,
    isAmbiguous: end !== '' && groups?.['bare'] !== undefined,
  })
  return [
    ...starts.map((start) => split(start, '')),
    ...(after === '' ? [] : [0, ...starts].map((start) => split(start, after))),
  ]
    .filter(({ name }) => /[\p{L}\p{Extended_Pictographic}]/u.test(name))
    .toSorted((a, b) => b.name.length - a.name.length)
}
