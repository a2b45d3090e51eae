/** The link for another device: its address, its words and its QR code. */
import { afterEach, describe, expect, test, vi } from 'vitest'
import { ar } from '../../client/i18n/ar.ts'
import { de } from '../../client/i18n/de.ts'
import { en } from '../../client/i18n/en.ts'
import { es } from '../../client/i18n/es.ts'
import { fr } from '../../client/i18n/fr.ts'
import { ja } from '../../client/i18n/ja.ts'
import { linkMessage, linksHere, phoneLinks, reminderOf, willWarn } from '../../client/ui/list/phone-links.ts'
import { qrCode } from '../../client/ui/list/qr-code.ts'
import { readAddress, readLink } from '../../shared/wire/share-link-parser.ts'

afterEach(() => vi.unstubAllGlobals())

function told(answer: unknown): void {
  vi.stubGlobal('fetch', () => Promise.resolve({ json: () => Promise.resolve(answer) }))
}

describe('The link for a phone', () => {
  test('is that of the page, unless it is open as localhost: then the server knows', async () => {
    told({ addresses: ['https://anas-laptop.local:3443/', 'https://192.168.1.20:3443/'] })
    expect(await phoneLinks('https://example.net/lists/#secret')).toEqual(['https://example.net/lists/#secret'])
    const phone = ['https://anas-laptop.local:3443/#secret', 'https://192.168.1.20:3443/#secret']
    for (const host of ['localhost', '127.0.0.1', '[::1]']) expect(await phoneLinks(`http://${host}:3000/#secret`)).toEqual(phone)
  })

  test('to other addresses of this computer leaves out those where a browser stores nothing; localhost comes first', async () => {
    told({ addresses: ['https://anas-laptop.local:3443/', 'http://192.168.1.20:3000/', 'http://localhost:3000/'] })
    expect(await linksHere('https://anas-laptop.local:3443/#secret')).toEqual(['http://localhost:3000/#secret'])
    expect(await linksHere('http://localhost:3000/#secret')).toEqual(['https://anas-laptop.local:3443/#secret'])
    expect(await linksHere('https://192.168.1.20:3443/#secret')).toEqual([
      'http://localhost:3000/#secret',
      'https://anas-laptop.local:3443/#secret',
    ])
    expect(await phoneLinks('http://127.0.0.1:3000/#secret')).not.toContain('http://localhost:3000/#secret')
  })

  test('is in the reminder for those who have the list', async () => {
    told({ addresses: ['http://192.168.1.20:3000/'] })
    expect(await reminderOf('http://localhost:3000/#secret')).toMatch(/ http:\/\/192\.168\.1\.20:3000\/#secret$/)
    expect(await reminderOf('https://example.net/#secret')).toMatch(/ https:\/\/example\.net\/#secret$/)
    told(null)
    expect(await reminderOf('http://localhost:3000/#secret')).toMatch(/ http:\/\/localhost:3000\/#secret$/)
  })

  test('is none where the server does not say', async () => {
    for (const answer of [{}, { addresses: ['nowhere'] }, null]) {
      told(answer)
      expect(await phoneLinks('http://localhost:3000/#secret')).toEqual([])
    }
  })

  test.each([
    ['https://anas-laptop.local:3443/', true],
    ['https://192.168.1.20:3443/', true],
    ['https://[2001:db8::1]:3443/', true],
    ['http://192.168.1.20:3000/', false],
    ['https://example.net/', false],
  ])('%s: a phone will warn, %s', (link, does) => expect(willWarn(link)).toBe(does))
})

describe('The copied link', () => {
  const SECRET = 'AAECAwQFBgcICQoLDA0ODw'
  const home = `https://anas-laptop.local:3443/#${SECRET}`

  test.each([`https://example.net/#${SECRET}`, `http://192.168.1.20:3000/#${SECRET}`])('is bare where no browser warns: %s', (link) =>
    expect(linkMessage(link)).toBe(link),
  )

  test.each(Object.entries({ ar, de, en, es, fr, ja }))(
    'in %s, says what to press where a browser warns, and is found by whoever pastes it anywhere',
    (code, { general }) => {
      const message = `${home}\n${general.pressToOpen}`
      if (code === 'en') expect(linkMessage(home)).toBe(message)
      expect(message.split('\n')).toHaveLength(2)
      // Address bars remove line breaks, or replace them by spaces.
      for (const pasted of [message, message.replace('\n', ''), message.replace('\n', ' ')]) {
        expect(readLink(pasted, { host: 'localhost:3000' })).toMatchObject({ link: { secret: SECRET } })
        const address = new URL(pasted)
        expect(address.host).toBe('anas-laptop.local:3443')
        expect(readAddress(address)).toMatchObject({ link: { secret: SECRET } })
      }
    },
  )
})

test('a QR code has its three corners, and a quiet zone of four modules', () => {
  const { size, path } = qrCode('https://anas-laptop.local:3443/#AAECAwQFBgcICQoLDA0ODw')
  const dark = new Set([...path.matchAll(/M(\d+) (\d+)h1v1h-1z/g)].map(([, x, y]) => `${x} ${y}`))
  expect(dark.size).toBe(path.split('M').length - 1)
  const row = (y: number, from: number): string => Array.from({ length: 7 }, (_, x) => (dark.has(`${from + x} ${y}`) ? '#' : '.')).join('')
  const far = size - 11
  for (const [x, y] of [
    [4, 4],
    [far, 4],
    [4, far],
  ] as const) {
    expect([0, 1, 2, 3, 4, 5, 6].map((at) => row(y + at, x))).toEqual([
      '#######',
      '#.....#',
      '#.###.#',
      '#.###.#',
      '#.###.#',
      '#.....#',
      '#######',
    ])
  }
  expect([...dark].filter((place) => place.split(' ').some((at) => Number(at) < 4 || Number(at) >= size - 4))).toEqual([])
})
