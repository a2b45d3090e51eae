import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { pack, unpack } from '../../shared/wire/msgpack.ts'

const LIMIT = 1024 * 1024
const unhex = (text: string): Uint8Array => Uint8Array.from(Buffer.from(text.replaceAll(' ', ''), 'hex'))
const why = (bytes: Uint8Array): string => {
  const result = unpack(bytes, LIMIT)
  if (result.ok) return `accepted ${JSON.stringify(result.value)}`
  return result.error.type === 'malformed' ? result.error.why : result.error.type
}

/** Any value that we may send: well-formed text, numbers, bytes, arrays, objects. */
const plainValue = fc.letrec<{ value: unknown }>((tie) => ({
  value: fc.oneof(
    { depthSize: 'small', maxDepth: 8 },
    fc.constantFrom(null, true, false),
    fc.integer(),
    fc.maxSafeInteger(),
    // The library sends -0 as 0.
    fc.double({ noNaN: true }).map((number) => number + 0),
    fc.string({ unit: 'binary', maxLength: 300 }),
    fc.uint8Array({ maxLength: 300 }),
    fc.array(tie('value'), { maxLength: 20 }),
    fc.dictionary(
      fc.string({ unit: 'binary', maxLength: 40 }).filter((key) => key !== '__proto__'),
      tie('value'),
      { noNullPrototype: true },
    ),
  ),
})).value

describe('MessagePack round trips', () => {
  test('any plain value survives a round trip', async () => {
    await fc.assert(
      fc.property(plainValue, (value) => {
        expect(unpack(pack(value), LIMIT)).toEqual({ ok: true, value })
      }),
      { numRuns: 2_000, seed: 1 },
    )
  })

  test.each([0, 1, 100, 197, 198, 200, 252, 253, 300, 70_000])(
    'a byte order mark before %i characters is preserved',
    (length) => {
      const text = `\u{feff}${'x'.repeat(length)}`
      const value = [text, { [text]: text }, `\u{feff}${text}`, 'tail']
      expect(unpack(pack(value), LIMIT)).toEqual({ ok: true, value })
    },
  )

  test('byte strings unpacked from a Buffer are plain Uint8Arrays', () => {
    const result = unpack(Buffer.from(pack([Uint8Array.of(1, 2)])), LIMIT)
    expect(result).toStrictEqual({ ok: true, value: [Uint8Array.of(1, 2)] })
  })

  test('the result of pack() is not overwritten by a later call', () => {
    const first = pack('first')
    pack('other')
    expect(unpack(first, LIMIT)).toEqual({ ok: true, value: 'first' })
  })
})

describe('invalid MessagePack', () => {
  test.each([
    ['empty input', ''],
    ['an array without its items', '93 01 02'],
    ['a map without its last value', '81 a1 61'],
    ['half a number', 'cf 00 00'],
    ['half a float', 'cb 00'],
    ['a string beyond the end', 'a5 61 62'],
    ['a length that is cut', 'c6 00 00'],
    ['an array of four billion', 'dd ff ff ff ff 01'],
    ['a map of four billion', 'df ff ff ff ff a1 61 01'],
    ['a map of sixty thousand keys', 'de ff ff a1 61 01'],
    ['four gigabytes', 'c6 ff ff ff ff 00'],
    ['four gigabytes of text', 'db ff ff ff ff 00'],
  ])('rejects %s as truncated', (_, bytes) => {
    expect(why(unhex(bytes))).toBe('cut short')
  })

  test.each([
    ['the unused byte 0xc1', 'c1'],
    ['an extension of one byte', 'd4 01 00'],
    ['a timestamp', 'd6 ff 00 00 00 00'],
    ['a long extension', 'c7 03 05 01 02 03'],
    ['an extension in an array', '91 d5 01 00 00'],
  ])('rejects %s as not a plain value', (_, bytes) => {
    expect(why(unhex(bytes))).toBe('not a plain value')
  })

  test.each([
    ['a lone surrogate', 'a3 ed a0 80'],
    ['an overlong slash', 'a2 c0 af'],
    ['an overlong three-byte sequence', 'a3 e0 80 80'],
    ['an overlong four-byte sequence', 'a4 f0 80 80 80'],
    ['above U+10FFFF', 'a4 f4 90 80 80'],
    ['a lone continuation', 'a1 80'],
    ['a sequence cut by the end of the string', '92 a1 c3 a0'],
    ['ff', 'a1 ff'],
    ['in a key', '81 a1 ff 01'],
  ])('rejects invalid UTF-8: %s', (_, bytes) => {
    expect(why(unhex(bytes))).toBe('text that is not UTF-8')
  })

  test.each([
    ['two values', '01 02'],
    ['a byte after a full array', '91 01 00'],
    ['a byte after an empty map', '80 00'],
  ])('rejects trailing bytes: %s', (_, bytes) => {
    expect(why(unhex(bytes))).toBe('bytes left over')
  })

  test.each([
    ['a number as key', '81 01 02'],
    ['an array as key', '81 90 02'],
    ['a second key', '82 a1 61 01 c0 02'],
    ['a key after an inner map', '82 a1 61 81 a1 62 01 c3 02'],
  ])('rejects a map key that is not a string: %s', (_, bytes) => {
    expect(why(unhex(bytes))).toBe('a key that is not a string')
  })

  test('rejects __proto__ as a map key', () => {
    expect(why(unhex('81 a9 5f5f70726f746f5f5f 81 a1 78 01'))).toBe('The key __proto__ is not allowed')
    expect(why(unhex('91 81 a9 5f5f70726f746f5f5f c0'))).toBe('The key __proto__ is not allowed')
    expect(({} as Record<string, unknown>)['x']).toBeUndefined()
  })

  test('rejects input above the byte limit without decoding it', () => {
    expect(unpack(new Uint8Array(11), 10)).toEqual({ ok: false, error: { type: 'too-large', bytes: 11, limit: 10 } })
    expect(unpack(pack('123456789'), 10).ok).toBe(true)
  })

  test('accepts arrays nested 16 deep, and rejects 17', () => {
    const nested = (depth: number): Uint8Array => Uint8Array.from([...Array<number>(depth).fill(0x91), 0xc0])
    expect(why(nested(17))).toBe('nested too deep')
    expect(unpack(nested(16), LIMIT).ok).toBe(true)
  })

  test('deeply nested array headers that each claim 65,535 elements allocate no memory', () => {
    const bomb = new Uint8Array(3 * 300_000)
    for (let at = 0; at < bomb.length; at += 3) bomb.set([0xdc, 0xff, 0xff], at)
    const before = process.memoryUsage().rss
    expect(why(bomb)).toBe('nested too deep')
    expect(process.memoryUsage().rss - before).toBeLessThan(50 * 1024 * 1024)
  })
})
