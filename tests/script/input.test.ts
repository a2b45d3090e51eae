/** Links and texts as people save and pipe them. */
import { Readable } from 'node:stream'
import { expect, test } from 'vitest'
import { linkOf } from '../../library/list/address.ts'
import { asJson, asLines, itemTextsIn, readText } from '../../library/list/text.ts'
import { linkFile } from './fixture.ts'

const [url, secret] = ['https://example.org/lists/', 'q7Lw-Zk3_RtY8uPa2mXc5A']
const LINK = `${url}#${secret}`

test.each([
  ['a byte order mark and Windows line ends', `\ufeff${LINK}\r\n\r\n`],
  ["PowerShell's UTF-16", Buffer.from(`\ufeff${LINK}\r\n`, 'utf16le')],
  ['a percent-encoded #', LINK.replace('#', '%23')],
  ['quotes and a comment', `# Food\n"${LINK}" \n`],
  ['the form of a Windows shortcut', `[InternetShortcut]\r\nURL=${url}index.html?from=chat#${secret}/cluster\r\n`],
  ["another site's address before it", `https://example.com/#top\n<string>${LINK}</string>`],
])('K66e: a link file with %s names its list', async (_, content) => {
  expect(await linkOf(linkFile(content))).toEqual({ url, secret })
})

test.each([
  ['a truncated link', () => LINK.slice(0, -1), '22 characters'],
  ['a link without its scheme', () => LINK.slice(8), 'no such file'],
  ['a file with two lists', () => linkFile(`${LINK}\n${LINK.replace('q7', 'r8')}`), 'several links'],
  ['a huge file', () => linkFile(LINK.repeat(5_000)), '64 KiB'],
  ['a folder', () => import.meta.dirname, 'folder'],
])('K66e: %s is wrong usage, with the cause and without the secret', async (_, list, cause) => {
  const error = await linkOf(list()).catch((thrown) => thrown)
  expect(error).toMatchObject({ exitCode: 2, message: expect.stringContaining(cause) })
  expect(error.message).not.toContain(secret.slice(2, 12))
})

test.each(['utf8', 'utf16le'] as const)('K66e: input in %s gives its distinct, trimmed lines', async (encoding) => {
  const bytes = Buffer.from('\ufeffKäse\r\n\r\n eggs\u00a0\r\nKÄSE\r\n', encoding)
  const text = await readText(Readable.from([...bytes].map((byte) => Buffer.of(byte))))
  expect(itemTextsIn('add', [text])).toEqual(['Käse', 'eggs'])
})

test.each([
  ['a Markdown checklist', '## Dairy\r\n- [ ] Milk\r\n- [x] Butter\r\n- [ ] 2 yoghurts\r\n'],
  ['a checklist with one box', 'Dairy:\n☐ Milk\n2 yoghurts'],
  ['a bulleted list', '* Milk\n* Butter ✓\n* 2 yoghurts'],
  ['a numbered list', '1. Milk\n2. 2 yoghurts'],
  ['a saved copy', 'Groceries\n\n[ ] Milk\n[x] Butter\n[ ] 2 yoghurts\n'],
  ['lines with colour codes', '\u001b[32mMilk\u001b[0m\n\u001b[1;31m2 yoghurts\u001b[m'],
  ['dictated lines', 'Milk\nmilk.\n2 yoghurts'],
])('K66g: add takes the open items of %s', (_, text) => {
  expect(itemTextsIn('add', [text])).toEqual(['Milk', '2 yoghurts'])
})

test.each(['- [x] Milk', 'Note:\n-18 °C bags\n- 5 %\n1. May', '# 1\n---\nMilk ✓\n"Tea"', '> Milk\n10. November'])(
  'K66g: add takes %j literally, as a single line or as lines without list markers',
  (text) => expect(itemTextsIn('add', [text])).toEqual(text.split('\n')),
)

test('K66g: separate arguments are no checklist, and check takes every line literally', () => {
  const lines = ['- [ ] Milk', '- [x] Butter']
  expect([itemTextsIn('add', lines), itemTextsIn('check', [lines.join('\n')])]).toEqual([lines, lines])
})

test('K66g: a checklist without an open item is refused with that cause', () => {
  expect(() => itemTextsIn('add', ['[x] Milk\n[x] Butter'])).toThrow('no open item')
})

test('K66b: a text without a visible character, or with an overlong line, is refused as a whole', () => {
  expect(() => itemTextsIn('add', [' \n\u200b'])).toThrow('empty')
  expect(itemTextsIn('add', ['x'.repeat(2_000)])).toHaveLength(1)
  expect(() => itemTextsIn('add', [`milk\n${'x'.repeat(2_001)}`])).toThrow('2000 characters')
})

test('K66e: control characters reach a terminal neither in lines nor in JSON, which preserves them', () => {
  const text = 'a\u001b[2J\u009b1m\u007f\r\n\u202eb'
  expect(asLines([text])).toBe('a [2J 1m    b\n')
  expect(asJson({ text })).toMatch(/^[ -~]+\n$/)
  expect(JSON.parse(asJson({ text }))).toEqual({ text })
})
