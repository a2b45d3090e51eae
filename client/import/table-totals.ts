/** Finds the rows of a table that sum up other rows. */
import { isNumber, isText, type Rows } from './table-cells.ts'

const SUBTOTAL =
  'sub[ -]?totals?|zwischensumme|teilsumme|sous[ -]totale?|小計|(?:ال)?(?:مجموع|إجمالي|اجمالي) (?:ال)?فرعي'
const TOTAL = [
  'totals?|totale|totaal|totaux|sum|summe|gesamt(?:summe|betrag|preis|kosten|ergebnis|gewicht|anzahl|menge)?|insgesamt|endsumme|endbetrag',
  'suma|totales|somme|(?:総?合計|総計|総額)(?:金額|数)?|計|(?:ال)?(?:مجموع|إجمالي|اجمالي)|итого',
].join('|')
/** Words that may accompany "total" without making it the name of a product. */
const QUALIFIER = [
  'grand|overall|running|final|net|gross|estimated|est|actual|costs?|price|amount|items?|tasks?|weight|qty|quantity|count|due|spent|budget',
  'done|completed|bought|packed|expenses|number|of|in|to|pay|all|incl|excl|with|before|after|tax|vat|eur|usd|gbp|chf',
  'netto|brutto|inkl|mwst|kosten|betrag|artikel|general|importe|precio|coste|gastos|a|pagar|con|sin|iva|de|artículos',
  'général|montant|prix|coût|estimé|à|payer|ttc|ht|des|articles|税込み?|税抜き?|円|الكلي|العام|النهائي|المبلغ|السعر|التكلفة',
].join('|')
const TOTAL_WORD = new RegExp(`(?:^| )(?:${SUBTOTAL}|${TOTAL})(?= |$)|[合総]計$`, 'u')
const SUBTOTAL_WORD = new RegExp(`(?:^| )(?:${SUBTOTAL})(?= |$)|小計$`, 'u')
const QUALIFIERS = new RegExp(`^(?: ?(?:${QUALIFIER}|${TOTAL})(?= |$))*$`, 'u')
/** Rows that belong to the totals if they stand next to one. */
const ADJUSTMENT = new RegExp(
  `^(?:${[
    '(?:sales )?tax|vat|shipping|delivery|discount|(?:remaining )?budget|remaining|balance|difference|average',
    'mwst|ust|versand|rabatt|rest|differenz|durchschnitt|iva|envío|descuento|presupuesto|saldo|tva|livraison|remise|reste|solde',
    '消費税|送料|割引|予算|残高|平均|الضريبة|الشحن|الخصم|الميزانية|المتبقي',
  ].join('|')})$`,
  'u',
)
const LABEL_MAX = 80
/** Small counts add up by chance: 1 milk, 1 bread and 2 "Total cereal". */
const CHANCE_SUM_MAX = 20

/** Whether the row has a label such as "Total" and no other text. Needs no knowledge of the columns. */
export function isTotalRow(row: readonly string[]): boolean {
  const texts = row.filter((cell) => isText(cell) && !isFormula(cell))
  return texts.length > 0 && texts.every(isTotalLabel)
}

export function isTotalLabel(cell: string): boolean {
  const text = wordsOf(cell)
  return SUBTOTAL_WORD.test(text) || (TOTAL_WORD.test(text) && QUALIFIERS.test(subjectOf(text)))
}

/**
 * Whether a row that is taken as an item may be a total too, because its small count happens to be the sum of those
 * above.
 */
export const hasDoubtfulTotal = (body: Rows, column: number): boolean =>
  totalsIn(body, column, 0).size > totalsIn(body, column).size

/** Indexes of the rows that are totals, if the items are in `column`. */
export function totalsIn(body: Rows, column: number, chanceSumMax = CHANCE_SUM_MAX): ReadonlySet<number> {
  const totals = new Set<number>()
  const all = new RunningSums()
  let group = new RunningSums()
  for (const [at, row] of body.entries()) {
    const label = row[column] ?? ''
    if (
      isTotalRow(row) ||
      isTotalLabel(label) ||
      [group, all].some((sums) => sums.isSummedBy(row, label, chanceSumMax))
    ) {
      totals.add(at)
      group = new RunningSums()
    } else for (const sums of [group, all]) sums.add(row)
  }
  const isAdjustment = (at: number): boolean => ADJUSTMENT.test(wordsOf(body[at]?.[column] ?? ''))
  // The loop also visits the indexes that it adds.
  for (const at of totals) for (const next of [at - 1, at + 1]) if (isAdjustment(next)) totals.add(next)
  return totals
}

/** The sum of each column over some rows, which tells "Total dairy" from the product "Total cereal". */
class RunningSums {
  readonly #sums: number[] = []
  readonly #texts = new Set<string>()

  add(row: readonly string[]): void {
    for (const [column, cell] of row.entries()) {
      if (isNumber(cell)) this.#sums[column] = (this.#sums[column] ?? 0) + amountOf(cell)
      else this.#texts.add(cell.toLowerCase())
    }
  }

  isSummedBy(row: readonly string[], label: string, chanceSumMax: number): boolean {
    const text = wordsOf(label)
    if (!TOTAL_WORD.test(text)) return false
    if (/[:：]$/.test(label) || row.some((cell) => /^=\p{L}+\(\$?[A-Z]+\$?\d+:/u.test(cell))) return true
    const subject = subjectOf(text)
    if (row.some((cell) => cell !== label && isText(cell) && cell.toLowerCase() !== subject)) return false
    const amounts = row.flatMap((cell, column) =>
      isNumber(cell) ? [{ amount: amountOf(cell), sum: this.#sums[column] ?? 0 }] : [],
    )
    const sums = amounts.filter(({ amount, sum }) => sum > 0 && Math.abs(amount - sum) < 0.005)
    return sums.some(({ sum }) => this.#texts.has(subject) || sum > chanceSumMax || !Number.isInteger(sum))
  }
}

const isFormula = (cell: string): boolean => cell.startsWith('=')

/** The label's words in lower case, without numbers, punctuation and remarks in parentheses. */
function wordsOf(label: string): string {
  if (label.length > LABEL_MAX || isFormula(label)) return ''
  // A percentage after "Total" belongs to the name of a yoghurt.
  const text = label.toLowerCase().replace(/^total \d+ ?%/, 'total percent')
  return text
    .replaceAll(/[(（].*[)）]|[^\p{L}\p{M}]+/gu, ' ')
    .replaceAll(/ +/g, ' ')
    .trim()
}

/** What a label says besides "total". */
const subjectOf = (text: string): string => text.replace(TOTAL_WORD, '').trim()

/** Reads both "1,234.50" and "1.234,50": a separator before three digits groups thousands. */
function amountOf(cell: string): number {
  const digits = cell.replaceAll(/[^\d.,-]|[.,](?=\d{3}(?!\d))/g, '').replace(',', '.')
  return Number.parseFloat(digits) || 0
}
