/** The docs name only labels that exist. A label is italic and capitalized; italics in lower case introduce a term. */
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { en as visualizer } from '../../client/visualizer/i18n/en.ts'
import { entriesOf, filled } from './dictionary-entries.ts'

const ROOT = new URL('../../', import.meta.url)
const PAGES = [
  'README.md',
  ...readdirSync(new URL('docs', ROOT)).flatMap((name) => (name.endsWith('.md') ? `docs/${name}` : [])),
]

/** Menus add an ellipsis to an entry that opens a dialog. */
const withoutEllipsis = (label: string): string => label.replace(/…$/, '')

function labelsIn(markdown: string): readonly string[] {
  const prose = markdown.replaceAll(/^```[^]*?^```|`[^`\n]*`/gm, '')
  const italics = [...prose.matchAll(/(?<![\w*])([*_])(\p{Lu}[^*_]*?)\1(?![\w*])/gu)]
  return italics.map((match) => withoutEllipsis(match[2]!.replaceAll(/\s+/g, ' ').replaceAll("'", '’')))
}

/** The docs write a label's parameter as an ellipsis. The activity summaries take arrays, and are no labels. */
const PAGE_TEXTS = [...entriesOf({ ...en, events: {} }).values()].map((entry) => filled(entry).replace('⟨0⟩', '…'))
const VISUALIZER_TEXTS = [...entriesOf(visualizer).values()].filter((entry) => typeof entry === 'string')
const LABELS = new Set([...PAGE_TEXTS, ...VISUALIZER_TEXTS].map(withoutEllipsis))

test('labels are found across lines and in links, but not in code, bold text or terms', () => {
  const markdown = 'Press *New\nlist*, [_Import…_](a.md) or `*Code*`. **Bold**, *term*.\n```\n*Block*\n```'
  expect(labelsIn(markdown)).toEqual(['New list', 'Import'])
})

test.each(PAGES)('every italic label in %s is in an English dictionary', (page) => {
  const unknown = labelsIn(readFileSync(new URL(page, ROOT), 'utf8')).filter((label) => !LABELS.has(label))
  expect(unknown, "Put other programs' labels and other words in quotation marks").toEqual([])
})
