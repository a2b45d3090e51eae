import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { cleanFragment, isLinkAsName, readAddress, readLink } from '../../shared/wire/share-link-parser.ts'
import { formatLink, createSecret } from '../../shared/wire/share-link.ts'

const HOST = 'lists.example:3000'
const SECRET = 'AAECAwQFBgcICQoLDA0ODw'
const DASHES = '-_-_-_-_-_-_-_-_-_-_-w'
const LINK = `https://${HOST}/#${SECRET}`
const read = (text: string) => {
  const result = readLink(text, { host: HOST })
  return 'link' in result ? cleanFragment(result.link) : result.problem
}

describe('finding a share link in text', () => {
  test.each([
    LINK,
    `${LINK}.`,
    `(${LINK})`,
    `<${LINK}>`,
    `"${LINK}"`,
    `„${LINK}“`,
    `«${LINK}»,`,
    `${LINK}。`,
    `${LINK}を開いて`,
    `${LINK}؟`,
    `${LINK}!!!`,
    `${LINK}-`,
    `_${LINK}_`,
    `**${LINK}**`,
    `${LINK} see you`,
    `${LINK}\nsee you tomorrow`,
    `Here is our list #1: ${LINK}, it is for #2`,
    `[our list](${LINK})`,
    `<a href="${LINK}">our list</a>`,
    LINK.replace('#', '%23'),
    LINK.replace('#', '%2523'),
    `${LINK}%20see%20you`,
    `${LINK}%E3%80%82`,
    `${LINK}?utm_source=chat&utm_medium=x`,
    `${LINK}&fbclid=IwAR0abc`,
    `${LINK}/`,
    `${LINK}/other`,
    `https://out.example/?url=${encodeURIComponent(LINK)}&data=05%7C01%7C100%`,
    LINK.replace('https://lists.example', 'HTTPS://LISTS.EXAMPLE'),
    `${LINK.slice(0, -9)}\n${LINK.slice(-9)}`,
    `${LINK.slice(0, -9)}\r\n> ${LINK.slice(-9)} see you`,
    `${LINK.slice(0, -9)} ${LINK.slice(-9)}`,
    `${LINK.slice(0, -9)}=\r\n${LINK.slice(-9)}`,
    `${LINK.slice(0, -22)}\n${SECRET}`,
    `${LINK.slice(0, -9)}\u200b${LINK.slice(-9)}\u2060`,
    SECRET,
    `#${SECRET}`,
    ` “${SECRET}”. `,
    `_${SECRET}_`,
    `The secret is ${SECRET}, keep it`,
    `${SECRET.slice(0, 9)}\n${SECRET.slice(9)}`,
  ])('finds the share link in %j', (text) => {
    expect(read(text)).toBe(`#${SECRET}`)
  })

  test('a secret of dashes and underscores is read whole', () => {
    for (const text of [DASHES, `${DASHES}-`, `#${DASHES}-`, `(${LINK.replace(SECRET, DASHES)}_)`]) {
      expect(read(text)).toBe(`#${DASHES}`)
    }
  })

  test('finds a share link with any secret and any trailing text', async () => {
    const anyWrap = fc.constantFrom('.', ')', '>', '-', '_', ' and', '?a=b', '。', '”', '%22', '/', '\nsee you')
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 16, maxLength: 16 }), anyWrap, (bytes, wrap) => {
        const secret = createSecret(bytes)
        expect(read(`https://${HOST}${formatLink({ secret, page: 'list' })}${wrap}`)).toBe(`#${secret}`)
      }),
      { seed: 20_261_217, numRuns: 2_000 },
    )
  })

  test('recognises a panel suffix after the secret, but not a longer word', () => {
    expect(read(`${LINK}/cluster.`)).toBe(`#${SECRET}/cluster`)
    expect(read(`${LINK}/clusters`)).toBe(`#${SECRET}`)
  })
})

test.each([
  `https://${HOST}/#`,
  `https://${HOST}/`,
  HOST,
  `Look: http://localhost:3000/#`,
  `https://${HOST}/#${SECRET.slice(0, 21)}`,
  `https://${HOST}/#AAECAwQ…`,
  `(https://${HOST}/#AAECAwQ).`,
  `https://${HOST}/%23AAECAwQ`,
  '#AAECAwQ',
])('reports %j as a truncated link', (text) => {
  expect(read(text)).toBe('truncated-link')
})

test.each([
  '',
  'hello',
  'We are #1 of 5',
  'https://example.org/page',
  'https://example.org/page#contents',
  '#not-a-list',
  `https://${HOST}/#${SECRET}A`,
  `https://${HOST}/#${SECRET.slice(1)}B`,
  'something-interesting-and-long',
  'counterrevolutionaries are many',
  '100 % sure',
  'We are #1 in selling long words',
  '#5 camping-in-the-morning',
])('reports %j as not a link', (text) => {
  expect(read(text)).toBe('not-a-link')
})

test('readAddress considers only the URL fragment', () => {
  const at = (tail: string) => readAddress({ href: `https://${HOST}/${tail}`, host: HOST })
  expect([at(''), at('#'), at(SECRET)]).toEqual([null, { problem: 'truncated-link' }, null])
  expect(at(`#${SECRET})%20see`)).toEqual({ link: { secret: SECRET, page: 'list' } })
})

test('recognises a share link pasted as a list name, but not an ordinary name', () => {
  const isLink = (name: string) => isLinkAsName(name, { host: HOST })
  expect([LINK, `Our list: ${LINK}`, `https://${HOST}/#${SECRET.slice(0, 9)}`, `https://${HOST}/`].map(isLink)).toEqual(
    Array(4).fill(true),
  )
  const names = [
    'Groceries',
    'Team #1',
    '#party',
    SECRET,
    `${HOST} ideas`,
    'https://example.org/recipes',
    'https://example.org/#recipes',
  ]
  expect(names.map(isLink)).toEqual(Array(names.length).fill(false))
})
