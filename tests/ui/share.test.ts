/** Share links for other devices: the address, the accompanying text and the QR code. */
import { afterEach, describe, expect, test, vi } from 'vitest'
import { ar } from '../../client/i18n/ar.ts'
import { de } from '../../client/i18n/de.ts'
import { en } from '../../client/i18n/en.ts'
import { es } from '../../client/i18n/es.ts'
import { fr } from '../../client/i18n/fr.ts'
import { ja } from '../../client/i18n/ja.ts'
import { linkMessage, linksAtOtherOrigins, phoneLinks, reminderOf, willWarn } from '../../client/ui/list/phone-links.ts'
import { qrCode } from '../../client/ui/list/qr-code.ts'
import { readAddress, readLink } from '../../shared/wire/share-link-parser.ts'

afterEach(() => vi.unstubAllGlobals())

function stubAddresses(answer: unknown): void {
  vi.stubGlobal('fetch', () => Promise.resolve({ json: () => Promise.resolve(answer) }))
}

describe('share link addresses', () => {
  test("the link for a phone is the page's own, except on localhost, where the server's addresses are used", async () => {
    stubAddresses({ addresses: ['https://anas-laptop.local:3443/', 'https://192.168.1.20:3443/'] })
    expect(await phoneLinks('https://example.net/lists/#secret')).toEqual(['https://example.net/lists/#secret'])
    const phone = ['https://anas-laptop.local:3443/#secret', 'https://192.168.1.20:3443/#secret']
    for (const host of ['localhost', '127.0.0.1', '[::1]']) {
      expect(await phoneLinks(`http://${host}:3000/#secret`)).toEqual(phone)
    }
  })

  test("links to this computer's other addresses put localhost first and omit insecure origins", async () => {
    stubAddresses({
      addresses: ['https://anas-laptop.local:3443/', 'http://192.168.1.20:3000/', 'http://localhost:3000/'],
    })
    expect(await linksAtOtherOrigins('https://anas-laptop.local:3443/#secret')).toEqual([
      'http://localhost:3000/#secret',
    ])
    expect(await linksAtOtherOrigins('http://localhost:3000/#secret')).toEqual([
      'https://anas-laptop.local:3443/#secret',
    ])
    expect(await linksAtOtherOrigins('https://192.168.1.20:3443/#secret')).toEqual([
      'http://localhost:3000/#secret',
      'https://anas-laptop.local:3443/#secret',
    ])
    expect(await phoneLinks('http://127.0.0.1:3000/#secret')).not.toContain('http://localhost:3000/#secret')
  })

  test("the reminder message ends with the link for a phone, or the page's own if there is none", async () => {
    stubAddresses({ addresses: ['http://192.168.1.20:3000/'] })
    expect(await reminderOf('http://localhost:3000/#secret')).toMatch(/ http:\/\/192\.168\.1\.20:3000\/#secret$/)
    expect(await reminderOf('https://example.net/#secret')).toMatch(/ https:\/\/example\.net\/#secret$/)
    stubAddresses(null)
    expect(await reminderOf('http://localhost:3000/#secret')).toMatch(/ http:\/\/localhost:3000\/#secret$/)
  })

  test('on localhost there is no link for a phone if the server reports no valid address', async () => {
    for (const answer of [{}, { addresses: ['nowhere'] }, null]) {
      stubAddresses(answer)
      expect(await phoneLinks('http://localhost:3000/#secret')).toEqual([])
    }
  })

  test.each([
    ['https://anas-laptop.local:3443/', true],
    ['https://192.168.1.20:3443/', true],
    ['https://[2001:db8::1]:3443/', true],
    ['http://192.168.1.20:3000/', false],
    ['https://example.net/', false],
  ])('a certificate warning is expected for %s: %s', (link, does) => expect(willWarn(link)).toBe(does))
})

describe('the copied share link', () => {
  const SECRET = 'AAECAwQFBgcICQoLDA0ODw'
  const home = `https://anas-laptop.local:3443/#${SECRET}`

  test.each([`https://example.net/#${SECRET}`, `http://192.168.1.20:3000/#${SECRET}`])(
    'a link that causes no certificate warning is copied without instructions: %s',
    (link) => expect(linkMessage(link)).toBe(link),
  )

  test.each(Object.entries({ ar, de, en, es, fr, ja }))(
    'in language %s, a link copied with instructions for the certificate warning still parses when pasted',
    (code, { general }) => {
      const message = `${home}\n${general.certificateWarningInMessage}`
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

test('a QR code has three finder patterns and a quiet zone of four modules', () => {
  const { size, path } = qrCode('https://anas-laptop.local:3443/#AAECAwQFBgcICQoLDA0ODw')
  const dark = new Set([...path.matchAll(/M(\d+) (\d+)h1v1h-1z/g)].map(([, x, y]) => `${x} ${y}`))
  expect(dark.size).toBe(path.split('M').length - 1)
  const row = (y: number, from: number): string =>
    Array.from({ length: 7 }, (_, x) => (dark.has(`${from + x} ${y}`) ? '#' : '.')).join('')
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
  expect([...dark].filter((place) => place.split(' ').some((at) => Number(at) < 4 || Number(at) >= size - 4))).toEqual(
    [],
  )
})
