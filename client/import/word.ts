/** Converts a Word document to text: a line for each paragraph, with Markdown's syntax for headings and tables. */
import { readMark } from '../text/marks.ts'
import { LINES_MAX } from '../text/size.ts'
import { ImportError } from './file-text.ts'
import { gridAsLines, type GridCell } from './grid.ts'
import { countMostFrequent } from './line-count.ts'
import { INDENT } from './line-states.ts'
import { parseRelationships, readPart } from './office-parts.ts'
import { isText } from './table-cells.ts'
import type { ReportUnread } from './types.ts'
import { WordStyles, attributeOf, childOf, isOn, valueOf } from './word-styles.ts'
import type { Zip } from './zip.ts'

/** Characters of the symbol fonts, by font and code. Other symbols are decoration. */
const SYMBOLS: Readonly<Record<string, Readonly<Record<number, string>>>> = {
  wingdings: {
    0x6f: '☐',
    0x70: '☐',
    0x71: '☐',
    0x72: '☐',
    0xa8: '☐',
    0x78: '☑',
    0xfc: '☑',
    0xfd: '☑',
    0xfe: '☑',
    0xe0: '→',
    0xe8: '→',
  },
  'wingdings 2': { 0x2a: '☐', 0xa3: '☐', 0x50: '☑', 0x51: '☑', 0x52: '☑', 0x53: '☑', 0x54: '☑' },
  webdings: { 0x63: '☐', 0x61: '☑' },
  symbol: { 0x2d: '−', 0x6d: 'µ', 0xae: '→', 0xb0: '°', 0xb1: '±', 0xb4: '×', 0xb7: '•', 0xd6: '☑' },
}
/** Elements whose content is not part of the text: formatting, the old place of moved text, and phonetic guides. */
const SKIPPED = /^(?:pPr|rPr|sdtPr|tcPr|moveFrom|rt)$/
/** A plain check mark is one of Word's standard bullets, and says nothing about the item. */
const CHECK_MARK_BULLET = /^[✓✔üPaÖ\uf0fc\uf050\uf061\uf0d6]/

/** A piece of a paragraph's text. */
interface TextRun {
  readonly text: string
  readonly isStruck: boolean
  readonly omitted?: 'deleted' | 'hidden'
}

interface WordContext {
  readonly styles: WordStyles
  readonly report: ReportUnread
  /** The paragraph that names the document. */
  readonly title: Element | undefined
}

/** `part`: the path of the main part. */
export async function readWord(zip: Zip, part: string, report: ReportUnread): Promise<string> {
  const xml = await readPart(zip, part)
  if (countMostFrequent(xml, /<(?:\w+:)?(p|br)[\s/>]/g) > LINES_MAX) throw new ImportError('too-many-items')
  const folder = part.replace(/[^/]*$/, '')
  const related = parseRelationships(await readPart(zip, `${folder}_rels/${part.slice(folder.length)}.rels`), folder)
  const readRelated = async (name: string): Promise<Element | null> =>
    parseXml(await readPart(zip, related.find(({ type }) => type === name)?.part ?? `${folder}${name}.xml`))
  const styles = new WordStyles({ styles: await readRelated('styles'), numbering: await readRelated('numbering') })
  const root = parseXml(xml)
  if (root === null) throw new Error('Malformed Word document')
  // A box may have a paragraph of its own, above its text.
  return linesOf(root, { styles, report, title: titleOf(root, styles) })
    .join('\n')
    .replaceAll(/^([☐☑☒])\n(?=[\p{L}\p{N}])/gmu, '$1 ')
}

function parseXml(xml: string): Element | null {
  const page = xml === '' ? null : new DOMParser().parseFromString(xml, 'text/xml')
  return page?.querySelector('parsererror') === null ? page.documentElement : null
}

/** The first heading, if it has the style "Title" or is the only one of level 1. */
function titleOf(root: Element, styles: WordStyles): Element | undefined {
  const [first, ...others] = [...root.querySelectorAll('p')].filter(
    (one) => styles.headingLevel(one) !== null && one.textContent.trim() !== '',
  )
  const level = first && styles.headingLevel(first)
  return level === 0 || (level === 1 && others.every((one) => styles.headingLevel(one) !== 1)) ? first : undefined
}

function contentsOf(element: Element): readonly Element[] {
  const children = [...element.children].filter(({ localName }) => !SKIPPED.test(localName))
  if (element.localName !== 'AlternateContent') return children
  // The alternatives are copies of each other for different versions of Word.
  return children.filter((version) => version.querySelector('t, sym, checkBox') !== null).slice(0, 1)
}

/** The outermost elements with one of the names. Content controls may wrap any paragraph, row or cell. */
const find = (parent: Element, ...names: readonly string[]): readonly Element[] =>
  contentsOf(parent).flatMap((child) => (names.includes(child.localName) ? [child] : find(child, ...names)))

function linesOf(parent: Element, context: WordContext): readonly string[] {
  return find(parent, 'p', 'tbl', 'del').flatMap((block) => {
    if (block.localName === 'tbl') return gridAsLines(find(block, 'tr').map((row) => cellsOf(row, context)))
    if (block.localName === 'del' || context.styles.isContentsEntry(block)) return []
    // A text box lies within the paragraph to which it is anchored.
    return [...paragraphLines(block, context), ...linesOf(block, context)]
  })
}

function cellsOf(row: Element, context: WordContext): readonly GridCell[] {
  const format = childOf(row, 'trPr')
  if (childOf(format, 'del') !== undefined) {
    context.report({
      name:
        find(row, 'tc')
          .find((cell) => /\p{L}/u.test(cell.textContent))
          ?.textContent.trim() ?? '',
      why: 'deleted',
    })
    return []
  }
  const cells = find(row, 'tc').map((cell): GridCell => {
    const merge = childOf(childOf(cell, 'tcPr'), 'vMerge')
    return {
      lines: linesOf(cell, context),
      columns: Number(valueOf(childOf(cell, 'tcPr'), 'gridSpan')) || 1,
      continuesAbove: merge !== undefined && attributeOf(merge) !== 'restart',
    }
  })
  const skipped = Number(valueOf(format, 'gridBefore'))
  return skipped > 0 ? [{ lines: [], columns: skipped }, ...cells] : cells
}

function paragraphLines(paragraph: Element, { styles, report, title }: WordContext): readonly string[] {
  const all = runsIn(paragraph, paragraph, styles)
  const runs = all.filter(({ omitted }) => omitted === undefined)
  const text = joined(runs)
  const why = all.find((run) => run.omitted !== undefined && run.text.trim() !== '')?.omitted
  if (text === '' && why !== undefined) {
    report({ name: joined(all), why })
    return []
  }
  const bullet = bulletOf(paragraph, styles)
  if (text !== '' && styles.headingLevel(paragraph) !== null && !/[☐☑☒]/.test(bullet + text)) {
    return [`${paragraph === title ? '#' : '##'} ${text.replaceAll('\n', ' ')}`]
  }
  if (text === '') return [bullet === '•' ? '' : bullet]
  const lines: TextRun[][] = [[]]
  for (const run of runs) {
    if (run.text === '\n') lines.push([])
    else lines.at(-1)!.push(run)
  }
  const indent = INDENT.repeat(styles.bulletOf(paragraph)?.depth ?? 0)
  return lines
    .filter((line) => joined(line) !== '')
    .map((line, at) => lineText(line, at === 0 || bullet === '' ? bullet : '•'))
    .flatMap(splitAtBoxes)
    .map((line) => indent + line)
}

/** Tab stops may put several items on one line. */
function splitAtBoxes(line: string): readonly string[] {
  const parts = line.split(/(?=[☐☑☒])/)
  return parts.every((part) => /^[☐☑☒]/.test(part) && isText(part.slice(1).trim())) ? parts : [line]
}

const joined = (runs: readonly TextRun[]): string =>
  runs
    .map(({ text }) => text)
    .join('')
    .trim()

function lineText(runs: readonly TextRun[], bullet: string): string {
  const text = joined(runs)
  const mark = readMark(text)
  if (typeof mark?.done === 'boolean' || /[☐☑☒]$/.test(text)) return text
  const words = runs.filter((run) => /[\p{L}\p{N}]/u.test(run.text))
  if (words.length === 0 || !words.every(({ isStruck }) => isStruck)) return `${bullet} ${text}`.trim()
  // A box that is only a bullet cannot be clicked, so users cross the line out.
  if (mark?.isSure === true || mark?.dash?.isApart === true) return `☑ ${mark.text}`
  return bullet === '' ? `~~${text}~~` : `☑ ${text}`
}

/** A box, "•" for any other bullet or number, or '' outside lists. */
function bulletOf(paragraph: Element, styles: WordStyles): string {
  const bullet = styles.bulletOf(paragraph)
  if (bullet === null) return ''
  const done = CHECK_MARK_BULLET.test(bullet.text) ? null : (readMark(inFont(bullet.font, bullet.text))?.done ?? null)
  return done === null ? '•' : boxOf(done)
}

const boxOf = (isTicked: boolean): string => (isTicked ? '☑' : '☐')

function runsIn(parent: Element, paragraph: Element, styles: WordStyles): readonly TextRun[] {
  return contentsOf(parent).flatMap((element): readonly TextRun[] => {
    if (/^(?:p|tbl)$/.test(element.localName)) return []
    if (element.localName === 'del') return [{ text: element.textContent, isStruck: false, omitted: 'deleted' }]
    const text = textOf(element)
    if (text === null) return runsIn(element, paragraph, styles)
    const format = styles.formatOf(parent, paragraph)
    return [
      {
        text: element.localName === 't' ? inFont(attributeOf(format('rFonts'), 'ascii'), text) : text,
        isStruck: isOn(format('strike')) || isOn(format('dstrike')),
        ...(isOn(format('vanish')) && { omitted: 'hidden' }),
      },
    ]
  })
}

/** Null for an element that stands for no text itself. */
function textOf(element: Element): string | null {
  switch (element.localName) {
    case 't':
      return controlText(element) ?? element.textContent
    case 'tab':
    case 'ptab':
      return ' '
    case 'br':
    case 'cr':
      return '\n'
    case 'noBreakHyphen':
      return '\u2011'
    case 'sym':
      return (
        controlText(element) ??
        symbolText(attributeOf(element, 'font'), Number.parseInt(attributeOf(element, 'char'), 16))
      )
    case 'checkBox':
      return boxOf(isOn(childOf(element, 'checked') ?? childOf(element, 'default')))
    default:
      return null
  }
}

/**
 * What replaces the text of a content control: a checkbox may be drawn with any character, and a prompt is not the
 * user's text.
 */
function controlText(text: Element): string | null {
  const control = childOf(text.closest('sdt'), 'sdtPr')
  const checkbox = childOf(control, 'checkbox')
  if (checkbox !== undefined && text.textContent.length <= 2) return boxOf(isOn(childOf(checkbox, 'checked')))
  // Templates also use placeholders for their sample items, so only Word's standard prompts are dropped.
  const isPrompt = valueOf(childOf(control, 'placeholder'), 'docPart').startsWith('DefaultPlaceholder')
  return isPrompt && isOn(childOf(control, 'showingPlcHdr')) ? '' : null
}

function inFont(font: string, text: string): string {
  const symbols = SYMBOLS[font.toLowerCase()]
  return symbols === undefined
    ? text
    : text.replace(
        /^[!-ÿ](?=\s*$)|[\uf021-\uf0ff]/g,
        (one) => symbols[one.charCodeAt(0) & 0xff] ?? (one > 'ÿ' ? '' : one),
      )
}

/** Word stores a symbol font's code either as it is or shifted to U+F000. */
function symbolText(font: string, code: number): string {
  const symbols = SYMBOLS[font.toLowerCase()]
  if (symbols !== undefined) return symbols[code & 0xff] ?? ''
  return code > 0 && code < 0xe000 ? String.fromCharCode(code) : ''
}
