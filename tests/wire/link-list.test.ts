/** The text with which a user's lists move to another device. */
import { expect, test } from 'vitest'
import { asLinkList } from '../../client/text/link-list.ts'
import { readLinks } from '../../shared/wire/link-list.ts'

const HERE = { host: 'lists.example' }
const LISTS = [
  { name: 'Groceries', secret: 'aB3dE5fG7hI9jK1lM2nO4A' },
  { name: 'Trip #2: "Rome" 50%25 👨‍👩‍👧', secret: '-Zy8xW6vU4tS2rQ0pO9n_Q' },
  { name: 'قائمة التسوق', secret: '0123456789abcdefGHIJKg' },
  { name: 'From https://recipes.example/#A1', secret: 'qrstuvwxyzABCDEFGHIJKw' },
]
const linkTo = (secret: string): string => `https://lists.example/#${secret}`
const TEXT = asLinkList(LISTS.map(({ name, secret }) => ({ name, link: linkTo(secret) })))
const links = (change: (link: string) => string) => (text: string) =>
  text.replaceAll(/https:\/\/lists\S+/g, (link) => change(link))

test.each<[string, (text: string) => string]>([
  ['as it was written', (text) => text],
  ['with CRLF and a byte order mark', (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`],
  ['joined by a one-line field', (text) => text.replaceAll('\n', ' ')],
  ['joined without spaces', (text) => text.replaceAll('\n', '')],
  ['copied from a chat', (text) => `[12:03, 30/12/2026] Ann: Here you go\n[12:04, 30/12/2026] Ann: ${text}Thanks!`],
  ['quoted in a reply', (text) => `On Monday, Ann wrote:\n${text.replaceAll(/^/gm, '> ')}`],
  ['with bullets and curled quotation marks', (text) => text.replaceAll(/^"(.*)"/gm, '• „$1“')],
  ['with each link on a line of its own', links((link) => `\n\n${link}`)],
  ['with links in angle brackets', links((link) => `<${link}>`)],
  ['with Markdown links', links((link) => `[${link}](${link})`)],
  ['with links followed by their target', links((link) => `${link} <${link}>`)],
  ['with links that break inside the secret', links((link) => `${link.slice(0, -9)}\n> ${link.slice(-9)}`)],
  ['with links that break before the secret', links((link) => link.replace('#', '=\n#'))],
  ['with invisible marks around the links', links((link) => `\u200e${link}\u200f`)],
  ['with links behind a redirector', links((link) => `https://safe.example/?url=${encodeURIComponent(link)}&data=1`)],
  ['from another address of the site', (text) => text.replaceAll('https://lists.example', 'http://localhost:3000')],
  ['pasted twice', (text) => text + text],
  ['beside other addresses', (text) => `See https://news.example/#top\n${text}https://shop.example/`],
])('K16: all lists are found, with their names, in the text %s', (_, change) => {
  expect(readLinks(change(TEXT), HERE)).toEqual({ links: LISTS, damaged: [] })
})

test.each([
  ['cut short', (link: string) => link.slice(0, -5)],
  ['shortened by an ellipsis', (link: string) => `${link.slice(0, -12)}…`],
  ['without its fragment', (link: string) => link.split('#')[0]!],
  ['with a character too many', (link: string) => `${link}x`],
])('K16: a link that is %s is named as damaged, and the others are found', (_, damage) => {
  const link = linkTo(LISTS[0]!.secret)
  expect(readLinks(TEXT.replace(link, damage(link)), HERE)).toEqual({ links: LISTS.slice(1), damaged: ['Groceries'] })
})

test('K16: a name without quotation marks is the line before its link, and may be missing', () => {
  const [a, b, c, d] = LISTS.map(({ secret }) => linkTo(secret))
  const { links: found } = readLinks(`${a}\nHello\n- Chores: ${b}\nParty\n${c}\n[Two words](${d})`, HERE)
  expect(found.map(({ name }) => name)).toEqual(['', 'Chores', 'Party', 'Two words'])
})

test('K16: an ordinary list has no links, even with headings, anchors and words that look like secrets', () => {
  const text = `# Dairy\nMilk #2\nhttps://recipes.example/#A1\n${LISTS[0]!.secret}`
  expect(readLinks(text, HERE)).toEqual({ links: [], damaged: [] })
})
