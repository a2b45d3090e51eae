/** Tests that web URLs in a text become links, and that nothing else does. */
import { expect, test } from 'vitest'
import { linksIn, withLinks } from '../../client/text/web-links.ts'

const found = (text: string) => linksIn(text).map((link) => link.href)

test.each([
  ['Filter, see https://isle.example/pack.', ['https://isle.example/pack']],
  ['(see http://a.example/x_(y))', ['http://a.example/x_(y)']],
  ['[https://a.example/?q=1&r=[2]]!', ['https://a.example/?q=1&r=[2]']],
  ['“https://a.example/b”, www.b.example', ['https://a.example/b', 'https://www.b.example']],
  ['HTTPS://A.EXAMPLE/B', ['HTTPS://A.EXAMPLE/B']],
  ['https://пример.example/страница и текст', ['https://пример.example/страница']],
  ['https://a.example:8080/#part', ['https://a.example:8080/#part']],
  ['https://a.example/a,b and https://c.example…', ['https://a.example/a,b', 'https://c.example']],
])('finds the URLs in %j', (text, links) => {
  expect(found(text)).toEqual(links)
  const together = withLinks(text).map((piece) => (typeof piece === 'string' ? piece : piece.text))
  expect(together.join('')).toBe(text)
})

test.each([
  'javascript:alert(1)',
  'data:text/html,x',
  'ftp://a.example',
  'http://',
  'https://...',
  'ana@www.a.example',
  'awww.a.example',
  '2.50',
])('does not turn %j into a link', (text) => expect(withLinks(text)).toEqual([text]))
