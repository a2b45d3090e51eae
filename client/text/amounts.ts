/** Finds the amount at the start or the end of an item, as people write it in the page's languages. */

/** A text around its amount. Joining the three parts gives the text. */
export interface Amounted {
  readonly before: string
  readonly name: string
  readonly after: string
  /** The amount is only a number at the end, which may just as well tell things apart, as in "Lesson 3". */
  readonly isAmbiguous: boolean
  /** A `number` may belong to the name ("9 volt battery"), and so may the unit of a `measure` ("2 box cutters"). */
  readonly kind: 'number' | 'measure' | 'factor'
}

/** A phrase must come before the word that it begins with, because the first match wins. */
const anyOf = (words: string): string => `(?:${words.trim().split(/\s+/).join('|')})`

const DIGITS = String.raw`(?:\d{1,6}(?:[.,٫/⁄．]\d{1,3})?(?: ?[¼-¾⅐-⅞]| \d\/\d)?|[¼-¾⅐-⅞])`
const NUMBER_WORDS = anyOf(String.raw`
  half(?:\san?)? (?:eine?\s)?halbe[sr]? (?:une?\s)?demie? un\scuarto\sde un\squart\sde ثلاثة\s[أا]رباع
  an? one two three four five six seven eight nine ten twelve
  eine?n? zwei drei vier fünf sechs sieben acht neun zehn zwölf
  un[ao]? dos tres cuatro cinco seis siete ocho nueve diez doce medi[oa]
  une deux trois quatre cinq sept huit neuf dix douze
  واحدة? [اإ]ثن(?:ان|ين) ثلاثة? [أا]ربعة? خمسة? ستة? سبعة? ثمانية? تسعة? عشرة? نصف? ربع ثلث`)
/** These are an amount even without a number. */
const LONE_UNITS = anyOf(String.raw`
  pinch(?:es)? dash(?:es)? handfuls? prisen? handvoll msp messerspitzen? pizcas? puñados? pincées? poignées?
  (?:ملعق|معلق|رش|حفن|شريح|قطع|حزم)(?:[ةه]|ت(?:ين|ان)) (?:كوب|ك[أا]س|فنجان|فص|عود|مكعب)(?:ين|ان)?
  ملاعق معالق [أا]كواب كؤوس فناجين فصوص [أا]عواد مكعبات رشات شرائح ملل مليلتر
  كيلو(?:\s?[غج]رام)? ك[غج]م? [غج]رام(?:ات)? [غج]م? لتر(?:ات|ين|ان)? ل مل علبة? علبت(?:ين|ان) حبة حبات حبت(?:ين|ان)
  كيس(?:ين|ان)? [أا]كياس زجاجة زجاجات عبوة عبوات قطعة? ربطة حزمة كرتونة? دزينة`)
const UNITS = anyOf(String.raw`
  (?:cuill(?:[eè]re?|erée)s?|cuil{1,2}|c)\.?\s?[àa]\.?\s?(?:soupe|café|thé|[sc]) fl\.?\s?oz
  [mk]?g gr kgs [mcd]?l ltr lbs? oz gal qt pt tbsp tsp kilos? (?:kilo)?gram(?:me?|o)?s? lit(?:er|re|ro)s?
  pounds? ounces? gallons? pints? cups? dozen doz pcs? pieces? pk pkg packs? packets? packages? cans? tins? jars?
  bottles? bags? box(?:es)? cartons? bunch(?:es)? loaf loaves rolls? slices? heads? tubs?
  pfund dutzend stk? stück pck packung(?:en)? päckchen pakete? dosen? glas gläser flaschen? becher bund tüten? beutel
  k[aä]sten kisten? rollen? scheiben? tafeln? netze? [et]l
  docenas? uds? unidad(?:es)? paquetes? latas? botellas? botes? bolsas? cajas? briks? manojos? barras? tazas? libras?
  douzaines? pièces? paquets? bo[iî]tes? bouteilles? pots? sachets? briques? bottes? tranches? barquettes?
  (?:tea|table|dessert)?spoon(?:ful)?s? tbsps tbs tsps quarts? millilit(?:er|re)s? cc cm
  cloves? sticks? sprigs? stalks? knobs? splash(?:es)? drops? cubes? sheets? rashers?
  (?:tee|ess|eß)?löffel tassen? zehen? zweige? stangen? stiele? würfel blatt blätter schuss spritzer tropfen knollen?
  cuchara(?:da|dita)?s? cd(?:i?t)?as? vasos? dientes? ram(?:it)?as? hojas? chorr(?:it)?os? sobres? gotas? mililitros?
  rodajas? rebanadas? lonchas?
  cuill(?:[eè]re?|erée)s? cs tasses verres? gousses? brins? branches? feuilles? bouquets? gouttes?`)
const SIZE_BEFORE = anyOf(String.raw`
  heap(?:ed|ing) level large small (?:gehäuft|gestrichen|groß|klein)e[rns]? (?:geh|gestr)\. (?:grosse|petite?|bonne)s?`)
const SIZE_AFTER = anyOf(String.raw`
  (?:sopera|colmada|rasa|rase|bombée)s? (?:كبير|صغير|متوسط)(?:[ةه]|ت?(?:ين|ان))? واحدة? و\s?(?:نصف?|ربع)`)
const COUNTER = anyOf(`
  個 コ つ 本 枚 袋 箱 缶 瓶 玉 束 丁 株 房 杯 匹 尾 合 斤 切れ パック ケース ロール ダース グラム キロ(?:グラム)? リットル
  [ｋｍ]?[ｇｌ] ㎏ ㎖ ｃｃ カップ 片 かけら? つまみ 滴 粒 把 節 センチ`)
const LETTER = '[a-zß-öø-ÿœء-ي]'
const WORDS = new RegExp(
  String.raw`(?<!${LETTER})(?:(${NUMBER_WORDS})|(?:${SIZE_BEFORE}\s)?(?:(${LONE_UNITS})|${UNITS})(?:\s${SIZE_AFTER})*)(?!${LETTER})`,
  'g',
)
/** Every amount has a part that matches this. Most Latin texts do not, and are spared compiling the other patterns. */
const QUANTITY = new RegExp(String.raw`[\d¼-¾\u0300-\uffff]|(?<![a-z])(?:${NUMBER_WORDS}[\s-]|${LONE_UNITS})`)
const NUMBERS = new RegExp(String.raw`(?<!\d)${DIGITS}(?!\d)`, 'g')

// The patterns below match the result of `shapeOf`.
const NUMBER = 'N+(?:(?:[-–~〜～と]| (?:-|to|bis|à) )N+)?'
const TIMES = '[x×*✕ｘ]'
const OF = String.raw`(?:(?:of|de|من)\s+|d['’])?`
const JAPANESE_NUMBER = `(?:${NUMBER}|[一二三四五六七八九十半]{1,3})`
const JAPANESE = new RegExp(
  `約?(?:(?:[大小](?:さじ|匙)|カップ) ?${JAPANESE_NUMBER}(?!N| ?[個本袋箱])杯?|${JAPANESE_NUMBER} ?${COUNTER})半?分?|少々|適量|適宜|少量|(?:ひと|ふた)(?:つまみ|かけ)`,
  'g',
)
const JAPANESE_LETTER = String.raw`[々ぁ-ヺー-ヿ㐀-鿿\uf900-\ufaffｦ-ﾝ\u{20000}-\u{323af}]`
const MEASURE = String.raw`(?:(?:N+ ?${TIMES} ?)?${NUMBER}(?:[ -]| de )?|W+[ -])[UL]+\.?`
const FACTOR = `${NUMBER} ?${TIMES}|${TIMES} ?${NUMBER}`
const AMOUNT = `(?:${MEASURE}|${FACTOR}|J+)`
const SEPARATOR = String.raw`[\s,:、，：،…–-]`

/**
 * A unit may also begin a name, as in "2 box cutters", so the reading without one comes first. The last reading also
 * takes the Arabic article, which a name has after "من".
 */
const LEADING = [
  String.raw`(?:${FACTOR}|${NUMBER}|W+)\s+|[(（](?:${AMOUNT}|${NUMBER})[)）]\s*`,
  String.raw`(?:${MEASURE}|L+\.?)\s+${OF}|J+の?\s*|${AMOUNT}(?=${JAPANESE_LETTER})の?`,
  String.raw`(?:[NW]+ ?)?L+\s+من\s+ال`,
].map((amount) => new RegExp(`^(?:${amount})`, 'u'))
const TRAILING = new RegExp(
  String.raw`(?:(?:${SEPARATOR}+|(?<=${JAPANESE_LETTER}|）)を?)(?:${AMOUNT}|(?<bare>${NUMBER}))|×${NUMBER}|\s*[:,،]\s*L+|\s*[(（](?:${AMOUNT}|${NUMBER})[)）])$`,
  'u',
)
/** The start of a remark. A comma between digits is a decimal separator. */
const REMARK = /[(（、，،;]|,(?!\d)| [–-] /
/** Longer than any amount. It bounds the search in a long text. */
const AMOUNT_MAX = 40

/**
 * The text in lower case, with the parts of amounts overwritten at the same offsets: N for a number, W for a number
 * word, U for a unit, L for a lone unit, and J for a Japanese amount. "12 cups Milk" becomes "NN UUUU milk". Each word
 * list is thus compiled once. Patterns that repeat the lists take so long to compile that they stall a keystroke.
 */
function shapeOf(text: string): string {
  // No other letter's lower case has another length.
  const shape = text
    .replaceAll('İ', 'i')
    .toLowerCase()
    .replaceAll(/\p{Nd}/gu, overwriteWith('0'))
    .replaceAll(WORDS, (word, number?: string, lone?: string) => (number ? 'W' : lone ? 'L' : 'U').repeat(word.length))
    .replaceAll(NUMBERS, overwriteWith('N'))
  return /[\u3000-\uffff]/.test(shape) ? shape.replaceAll(JAPANESE, overwriteWith('J')) : shape
}

const overwriteWith = (letter: string) => (match: string) => letter.repeat(match.length)

function kindOf(before: string, after: string): Amounted['kind'] {
  // A counter that runs into the name is as doubtful as a bare number: 八丁味噌 is not eight blocks of miso.
  if (/^(?:[NW][^ULJx×*✕ｘ]*|J+)$/.test(before)) return 'number'
  return /[ULJ]/.test(before + after) ? 'measure' : 'factor'
}

/** The ways to read a trimmed text as a name with an amount, the shortest name last. Empty if it has no amount. */
export function amountsIn(text: string): readonly Amounted[] {
  if (!QUANTITY.test(text.toLowerCase())) return []
  const shape = shapeOf(text)
  if (!/[NWLJ]/.test(shape)) return []
  const starts = LEADING.flatMap((pattern) => pattern.exec(shape)?.[0].length ?? [])
  const { 0: trailing = '', groups } = TRAILING.exec(shape.slice(-AMOUNT_MAX)) ?? {}
  const after = text.slice(text.length - trailing.length)
  const split = (start: number, end: string): Amounted => ({
    before: text.slice(0, start),
    name: text.slice(start, text.length - end.length),
    after: end,
    isAmbiguous: end !== '' && groups?.['bare'] !== undefined,
    kind: kindOf(shape.slice(0, start), end === '' ? '' : trailing),
  })
  return [
    ...starts.map((start) => split(start, '')),
    ...(after === '' ? [] : [0, ...starts].map((start) => split(start, after))),
  ]
    .filter(({ name }) => /[\p{L}\p{Extended_Pictographic}]/u.test(name))
    .toSorted((a, b) => b.name.length - a.name.length)
}

/** Like `amountsIn`, but drops a remark, as in "3 leeks, sliced". Empty if the text has none. */
export function amountsWithoutRemark(text: string): readonly Amounted[] {
  if (!REMARK.test(text)) return []
  const readings = amountsIn(text).map((amounted) => ({ ...amounted, name: withoutRemark(amounted.name) }))
  return [...readings, ...amountsIn(withoutRemark(text))]
    .filter(({ name }) => name !== '')
    .toSorted((a, b) => b.name.length - a.name.length)
}

const withoutRemark = (text: string): string => text.split(REMARK, 1)[0]!.trim()
