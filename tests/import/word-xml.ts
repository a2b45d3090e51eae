/** Writes the XML of Word documents. */
import { zip } from '../support/zip-files.ts'

const NAMESPACES =
  'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:w14="http://schemas.microsoft.com/office/word/2010/wordml"'

export const docx = (body: string, { styles = '', numbering = '' } = {}): Uint8Array =>
  zip({
    'word/document.xml': `<w:document ${NAMESPACES}><w:body>${body}</w:body></w:document>`,
    'word/styles.xml': `<w:styles ${NAMESPACES}>${styles}</w:styles>`,
    'word/numbering.xml': `<w:numbering ${NAMESPACES}>${numbering}</w:numbering>`,
  })

export const property = (name: string, value: string | number): string => `<w:${name} w:val="${value}"/>`

/** "~~text~~" is crossed out. */
export const run = (text: string, format = text.startsWith('~~') ? '<w:strike/>' : ''): string =>
  `<w:r><w:rPr>${format}</w:rPr><w:t>${text.replaceAll('~~', '')}</w:t></w:r>`

/** `content`: text or XML, here and in `cell` and `row`. */
export const paragraph = (content: string, format = ''): string =>
  `<w:p><w:pPr>${format}</w:pPr>${content.startsWith('<') ? content : run(content)}</w:p>`

export const paragraphs = (...contents: readonly string[]): string =>
  contents.map((content) => paragraph(content)).join('')
export const styled = (id: string, text: string): string => paragraph(text, property('pStyle', id))
export const inList = (id: number, level?: number): string =>
  `<w:numPr>${level === undefined ? '' : property('ilvl', level)}${property('numId', id)}</w:numPr>`

export const cell = (content: string, format = ''): string =>
  `<w:tc><w:tcPr>${format}</w:tcPr>${content.startsWith('<') ? content : paragraph(content)}</w:tc>`

export const row = (...cells: readonly string[]): string =>
  `<w:tr>${cells.map((one) => (one.startsWith('<') ? one : cell(one))).join('')}</w:tr>`
export const table = (...rows: readonly string[]): string => `<w:tbl>${rows.join('')}</w:tbl>`
