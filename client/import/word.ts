/** Converts the main part of a Word document to text, one line per paragraph. */
import { readMark } from '../text/marks.ts'
import { LINES_MAX } from '../text/size.ts'
import { ImportError } from './file-text.ts'
import { countMostFrequent } from './line-count.ts'

/** Characters of the symbol fonts, by font and code. Other symbols are decoration. */
const SYMBOLS: Readonly<Record<string, Readonly<Record<number, string>>>> = {
  wingdings: { 0x6f: '☐', 0x70: '☐', 0x71: '☐', 0x72: '☐', 0xa8: '☐', 0x78: '☑', 0xfc: '☑', 0xfd: '☑', 0xfe: '☑', 0xe0: '→', 0xe8: '→' },
  'wingdings 2': { 0x2a: '☐', 0xa3: '☐', 0x50: '☑', 0x51: '☑', 0x52: '☑', 0x53: '☑', 0x54: '☑' },
  webdings: { 0x63: '☐', 0x61: '☑' },
  symbol: { 0x2d: '−', 0x6d: 'µ', 0xae: '→', 0xb0: '°', 0xb1: '±', 0xb4: '×', 0xb7: '•', 0xd6: '☑' },
}
/** Elements whose content is not part of the text: formatting, tracked deletions and phonetic guides. */
const SKIPPED = /^(?:pPr|rPr|del|moveFrom|rt)$/

/** A piece of a paragraph's text. */
interface TextRun {
  readonly text: string
  readonly isStruck: boolean
}

export function wordToText(xml: string): string {
  if (countMostFrequent(xml, /<(?:\w+:)?(p|br)[\s/>]/g) > LINES_MAX) throw new ImportError('too-many-items')
  const page = new DOMParser().parseFromString(xml, 'text/xml')
  if (page.querySelector('parsererror') !== null) throw new Error('Malformed Word document')
  const paragraphs: TextRun[][] = []
  collect(page.documentElement, [], paragraphs)
  // A checkbox may be in its own table cell, before the cell with its text.
  return paragraphs
    .map(paragraphText)
    .join('\n')
    .replaceAll(/^([☐☑☒])\n(?![☐☑☒])/gm, '$1 ')
}

/** Adds an element's text to `runs`. A paragraph within another one, as in a text box, becomes a paragraph of its own. */
function collect(element: Element, runs: TextRun[], paragraphs: TextRun[][]): void {
  if (SKIPPED.test(element.localName)) return
  const text = textOf(element)
  if (text !== null) {
    const format = childOf(element.parentElement, 'rPr')
    runs.push({ text, isStruck: isOn(childOf(format, 'strike')) || isOn(childOf(format, 'dstrike')) })
  } else if (element.localName === 'AlternateContent') {
    // The alternatives are copies of each other for different versions of Word.
    const readable = [...element.children].find((version) => version.querySelector('t, sym, checkBox') !== null)
    if (readable !== undefined) collect(readable, runs, paragraphs)
  } else {
    const target = element.localName === 'p' ? headingMark(element) : runs
    if (target !== runs) paragraphs.push(target)
    for (let child = element.firstElementChild; child !== null; child = child.nextElementSibling) collect(child, target, paragraphs)
  }
}

/** The Markdown mark for a paragraph in a heading style, or nothing. Word derives a style's id from its name in the user's language. */
function headingMark(paragraph: Element): TextRun[] {
  const style = childOf(childOf(paragraph, 'pPr'), 'pStyle')
  const level = /^(?:heading|berschrift|ttulo|titre)([1-6])$/i.exec(style === undefined ? '' : attributeOf(style, 'val'))?.[1]
  const text = paragraph.textContent.trim()
  return level === undefined || text === '' || /[☐☑☒]/.test(text) ? [] : [{ text: `${'#'.repeat(Number(level))} `, isStruck: false }]
}

/** Null for an element that stands for no text itself. */
function textOf(element: Element): string | null {
  switch (element.localName) {
    case 't':
      return element.textContent
    case 'tab':
    case 'ptab':
      return ' '
    case 'br':
    case 'cr':
      return '\n'
    case 'noBreakHyphen':
      return '\u2011'
    case 'sym':
      return symbolText(attributeOf(element, 'font'), Number.parseInt(attributeOf(element, 'char'), 16))
    case 'checkBox':
      return isOn(childOf(element, 'checked') ?? childOf(element, 'default')) ? '☑' : '☐'
    default:
      return null
  }
}

/** Word stores a symbol font's code either as it is or shifted to U+F000. */
function symbolText(font: string, code: number): string {
  const symbols = SYMBOLS[font.toLowerCase()]
  if (symbols !== undefined) return symbols[code & 0xff] ?? ''
  return code > 0 && code < 0xe000 ? String.fromCharCode(code) : ''
}

const attributeOf = (element: Element, name: string): string => element.getAttributeNS(element.namespaceURI, name) ?? ''

const childOf = (parent: Element | null | undefined, name: string): Element | undefined =>
  [...(parent?.children ?? [])].find(({ localName }) => localName === name)

/** A property is on if its element is present, unless its value turns it off. */
const isOn = (property: Element | undefined): boolean => property !== undefined && !/^(?:0|false|off)$/.test(attributeOf(property, 'val'))

/** A checkbox after the text is moved before it. A fully struck-through paragraph gets a ticked box. */
function paragraphText(runs: readonly TextRun[]): string {
  const content = runs
    .map(({ text }) => text)
    .join('')
    .replace(/^([^☐☑☒\n]+)([☐☑☒])\s*$/, '$2 $1')
  const written = runs.filter(({ text }) => text.trim() !== '')
  const isStruck = written.length > 0 && written.every((run) => run.isStruck)
  return isStruck && readMark(content.trim())?.isSure !== true ? `☑ ${content}` : content
}
