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
  expect(itemTextsIn(text)).toEqual(['Käse', 'eggs'])
})

test('K66b: a text without a visible character, or with an overlong line, is refused as a whole', () => {
  expect(() => itemTextsIn(' \n\u200b')).toThrow('empty')
  expect(itemTextsIn('x'.repeat(2_000))).toHaveLength(1)
  expect(() => itemTextsIn(`milk\n${'x'.repeat(2_001)}`)).toThrow('2000 characters')
})

test('K66e: control characters reach a terminal neither in lines nor in JSON, which preserves them', () => {
  const text = 'a\u001b[2J\u009b1m\u007f\r\n\u202eb'
  expect(asLines([text])).toBe('a [2J 1m    b\n')
  expect(asJson({ text })).toMatch(/^[ -~]+\n$/)
  expect(JSON.parse(asJson({ text }))).toEqual({ text })
})
