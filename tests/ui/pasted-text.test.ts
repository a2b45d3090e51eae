/** Whether a text that is pasted on the front page is a list or a share link. */
import { expect, test } from 'vitest'
import { isLinesOfList } from '../../client/ui/front/pasted-text.ts'
import { readLinks } from '../../shared/wire/link-list.ts'

const SITE = { host: 'lists.example' }
const SECRET = 'q3ZK8vLm2XwPa7Rt9BcYdA'
const LINK = `https://lists.example/#${SECRET}`

const isList = (text: string): boolean => isLinesOfList(text, readLinks(text, SITE), SITE)

test.each([
  'https://example.org/pancakes',
  'https://example.org/wiki/Pancake#History',
  'https://example.org/wiki/Pancake#Regional_varieties_in_Europe',
  'https://example.org/#GettingStarted',
  `https://example.org/track/${SECRET}`,
  'https://example.org/wiki/Pancake#History\nButtermilk\nSugar',
])('lines with the web address %j are a list', (address) => {
  expect(isList(`Flour\nRecipe ${address}\nEggs`)).toBe(true)
})

test.each([
  LINK,
  `${LINK.slice(0, -9)}\n> ${LINK.slice(-9)}`,
  LINK.slice(0, -3),
  'https://lists.example/',
  `#${SECRET}`,
  `lists.example/#${SECRET}`,
  `http://192.168.1.5:3000/#${SECRET}`,
  `http://192.168.1.5:3000/#${SECRET.slice(0, -3)}`,
  `https://filter.example/?url=${encodeURIComponent(LINK)}`,
  `https://filter.example/?url=${encodeURIComponent(encodeURIComponent(LINK))}`,
])('a message with the whole or damaged share link %j is not a list', (link) => {
  expect(isList(`Our list:\n${link}\nSee you`)).toBe(false)
})

test('a single line is not a list', () => {
  expect(isList('https://example.org/pancakes\n')).toBe(false)
})

test.each(['Return order #112-4839201-5573829', 'Socken #Weihnachtsgeschenke', 'Socks #ChristmasPresentIdeas'])(
  'lines with the number or hashtag in %j are a list',
  (line) => {
    expect(isList(`Flour\n${line}\nEggs`)).toBe(true)
  },
)
