import { createHmac, hkdfSync } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import { keysOf } from '../../shared/wire/keys.ts'
import {
  formatLink,
  isPractice,
  isSecret,
  createPracticeSecret,
  createSecret,
  parseFragment,
} from '../../shared/wire/share-link.ts'

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex')
const ZERO = 'AAAAAAAAAAAAAAAAAAAAAA'
const COUNTING = 'AAECAwQFBgcICQoLDA0ODw'

/** The same keys, computed with Node's own HKDF and base64url. */
function chain(secret: string): Record<string, string> {
  const derive = (key: Uint8Array, label: string, length: number): Buffer =>
    Buffer.from(hkdfSync('sha256', key, 'flotilla 1', label, length))
  const edit = Buffer.from(secret, 'base64url')
  const view = derive(edit, 'view', 16)
  return {
    room: derive(view, 'room', 16).toString('base64url'),
    signalKey: derive(view, 'signal', 32).toString('hex'),
  }
}

describe('key derivation', () => {
  test.each([
    [
      ZERO,
      {
        room: 'N46uFkyQ1ZyOmlkg2lFDLA',
        signalKey: '17083599ec6868fbf97f47ef36ae74d9e035d67528f12833a45fb5b74c3ae56e',
      },
    ],
    [
      COUNTING,
      {
        room: 'MeU13a89dLyxt13-kzIGTg',
        signalKey: '57117ad974d78751fc083df95da84f16c6905a4bc31c941ca88fd6735b4af568',
      },
    ],
  ])('the keys derived from secret %s match the known values', (secret, known) => {
    const { room, signalKey } = keysOf(secret)
    expect({ room, signalKey: hex(signalKey) }).toEqual(known)
  })

  test("derived keys match Node's HKDF-SHA256", () => {
    for (let k = 0; k < 50; k++) {
      const secret = createSecret(createHmac('sha256', 'seed').update(String(k)).digest().subarray(0, 16))
      const { room, signalKey } = keysOf(secret)
      expect({ room, signalKey: hex(signalKey) }).toEqual(chain(secret))
    }
  })

  test('a secret is 16 bytes in base64url, and other lengths throw', () => {
    for (let k = 0; k < 200; k++) {
      const bytes = createHmac('sha256', 'bytes').update(String(k)).digest().subarray(0, 16)
      expect(createSecret(bytes)).toBe(bytes.toString('base64url'))
      expect(isSecret(createSecret(bytes))).toBe(true)
    }
    expect(() => createSecret(new Uint8Array(15))).toThrow('16 bytes')
    expect(() => keysOf('short')).toThrow('not a secret')
  })

  test.each([
    ['', 'nothing'],
    [ZERO.slice(1), '21 characters'],
    [`${ZERO}A`, '23 characters'],
    [`${ZERO.slice(1)}=`, 'padding'],
    [`+${ZERO.slice(1)}`, 'the other base64'],
    [`${ZERO.slice(1)} `, 'a space'],
    [`é${ZERO.slice(1)}`, 'another letter'],
    [`${ZERO.slice(1)}B`, 'another spelling of the same bytes'],
  ])('%j is not a valid secret: %s', (text) => {
    expect(isSecret(text)).toBe(false)
    expect(parseFragment(`#${text}`)).toBe(null)
  })
})

describe('share links', () => {
  test.each(['list', 'cluster', 'lab'] as const)(
    'a share link to the %s page survives formatting and parsing',
    (page) => {
      const link = formatLink({ secret: COUNTING, page })
      expect(link).toBe(page === 'list' ? `/#${COUNTING}` : `/#${COUNTING}/${page}`)
      expect(parseFragment(new URL(link, 'https://example.org').hash)).toEqual({ secret: COUNTING, page })
      expect(parseFragment(link.slice(2))).toEqual({ secret: COUNTING, page })
    },
  )

  test.each([
    '',
    '#',
    '#/',
    `##${ZERO}`,
    `#${ZERO}/`,
    `#${ZERO}/other`,
    `#${ZERO}/cluster/`,
    `#${ZERO}/cluster/x`,
    `#/${ZERO}`,
    `#${ZERO}?x`,
    `# ${ZERO}`,
  ])('parseFragment rejects %j', (fragment) => {
    expect(parseFragment(fragment)).toBe(null)
  })
})

test("a practice list's secret has the practice prefix and 80 random bits", () => {
  const bytes = Uint8Array.from({ length: 16 }, (_, at) => at)
  const secret = createPracticeSecret(bytes)
  expect(secret).toBe(`practice${COUNTING.slice(8)}`)
  expect(isSecret(secret) && isPractice(secret)).toBe(true)
  expect(isPractice(createSecret(bytes))).toBe(false)
  expect(createPracticeSecret(bytes.with(15, 0))).not.toBe(secret)
})
