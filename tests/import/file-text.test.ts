import { chardet } from 'jschardet'
import { describe, expect, test } from 'vitest'
import { FILE_BYTES, decodeFile } from '../../client/import/file-text.ts'
import { LEGACY_ENCODINGS, decodeLegacy } from '../../client/import/legacy-encodings.ts'

const TEXT = 'Käse, 2 €\r\nBrötchen\r\n'
const utf16 = (text: string) =>
  new Uint8Array(Uint16Array.from({ length: text.length }, (_, at) => text.charCodeAt(at)).buffer)
const swapped = (bytes: Uint8Array) => bytes.map((_, at) => bytes[at ^ 1]!)
const decode = (bytes: Uint8Array, ...languages: string[]) => decodeFile(bytes, { languages })

describe('file decoding', () => {
  test.each([
    ['UTF-8', new TextEncoder().encode(TEXT)],
    ['UTF-8 with a BOM', new TextEncoder().encode(`\ufeff${TEXT}`)],
    ['UTF-16', utf16(`\ufeff${TEXT}`)],
    ['UTF-16 without a BOM', utf16(TEXT)],
    ['big-endian UTF-16', swapped(utf16(`\ufeff${TEXT}`))],
    ['big-endian UTF-16 without a BOM', swapped(utf16(TEXT))],
  ])('decodes a file in %s', async (_, bytes) => {
    expect(await decode(bytes, 'de-DE')).toEqual({ ok: true, text: TEXT })
  })

  test('picks a legacy encoding by the browser’s language', async () => {
    expect(await decode(Uint8Array.of(0x4b, 0xe4, 0x73, 0x65), 'de')).toEqual({ ok: true, text: 'Käse' })
    expect(await decode(Uint8Array.of(0xcc, 0xee, 0xeb, 0xee, 0xea, 0xee), 'ru')).toEqual({ ok: true, text: 'Молоко' })
    expect(await decode(Uint8Array.of(0x8b, 0x8d, 0x93, 0xfb), 'ja-JP')).toEqual({ ok: true, text: '牛乳' })
  })

  test.each([
    ['Windows', 'de-DE', [0x4b, 0xe4, 0x73, 0x65, 0x0a, 0x4d, 0xfc, 0x73, 0x6c, 0x69], 'Käse\nMüsli'],
    ['a Mac', 'de-DE', [0x4b, 0x8a, 0x73, 0x65, 0x0a, 0x4d, 0x9f, 0x73, 0x6c, 0x69], 'Käse\nMüsli'],
    ['a Mac, in Russian', 'ru', [0x8c, 0xee, 0xeb, 0xee, 0xea, 0xee], 'Молоко'],
    ['Windows, in Russian, for a browser in English', 'en-GB', [0xcc, 0xee, 0xeb, 0xee, 0xea, 0xee], 'Молоко'],
    ['Windows, in Turkish', 'tr', [0xdd, 0xe7, 0x65, 0x63, 0x65, 0x6b], 'İçecek'],
  ])('detects the legacy encoding of a text saved on %s', async (_, language, bytes, text) => {
    expect(await decode(Uint8Array.from(bytes), language, 'en')).toEqual({ ok: true, text })
  })

  test.each([
    ['さけ（小）,1,', '82b382af81698fac816a2c312c'],
    ['塩・こしょう,1,', '8996814582b182b582e582a42c312c'],
    ['卵,6,○', '97912c362c819b'],
    ['卵×２、パン', '9791817e8251814183708393'],
  ])('reads a Shift JIS table with the row %s if the browser lists English after Japanese', async (row, hex) => {
    const head = {
      text: '品名,数量,完了\r\nりんご,2,\r\nバナナ,2,\r\n牛乳,2,\r\n食パン,2,\r\n',
      hex: '956996bc2c909497ca2c8aae97b90d0a82e882f182b22c322c0d0a836f836983692c322c0d0a8b8d93fb2c322c0d0a9048837083932c322c0d0a',
    }
    const decoded = await decode(Buffer.from(head.hex + hex, 'hex'), 'ja', 'en-US', 'en')
    expect(decoded).toEqual({ ok: true, text: head.text + row })
  })

  test.each([
    ['우유①\r\n계란\r\n빵(대)\r\n', 'ko', 'bfecc0afa8e70d0ab0e8b6f50d0abba728b4eb290d0a'],
    ['牛奶（大）\r\n鸡蛋\r\n面包\r\n', 'zh', 'c5a3c4cca3a8b4f3a3a90d0abca6b5b00d0ac3e6b0fc0d0a'],
  ])(
    'reads the legacy text %j, which has signs, if the browser lists English after %s',
    async (text, language, hex) => {
      expect(await decode(Buffer.from(hex, 'hex'), language, 'en')).toEqual({ ok: true, text })
    },
  )

  test.each([
    ['follows a megabyte of ASCII', 'Milk\n'.repeat(200_000), ''],
    ['follows the signature of a bitmap', 'BMW ', ''],
    ['is followed by the end mark of DOS', '', '\r\n\u001a'],
  ])('detects the encoding of a legacy text that %s', async (_, before, after) => {
    const bytes = Buffer.concat([Buffer.from(before), Buffer.from('cceeebeeeaee', 'hex'), Buffer.from(after)])
    const decoded = await decode(bytes, 'ru')
    expect(decoded.ok && decoded.text.slice(before.length)).toBe(`Молоко${after}`)
  })

  test('reads a Turkish text if the browser lists English after Turkish', async () => {
    const bytes = Buffer.from('53fc740d0a596ff07572740d0ade656b6572', 'hex')
    expect(await decode(bytes, 'tr', 'en')).toEqual({ ok: true, text: 'Süt\r\nYoğurt\r\nŞeker' })
  })

  test('a chosen encoding applies to legacy text, and not to UTF-8', async () => {
    const options = { languages: ['de'], chosen: { text: LEGACY_ENCODINGS.find(({ id }) => id === 'cp1251') } }
    expect(await decodeFile(Buffer.from('Käse', 'latin1'), options)).toEqual({ ok: true, text: 'Kдse' })
    expect(await decodeFile(Buffer.from('Käse'), options)).toEqual({ ok: true, text: 'Käse' })
  })

  test('every legacy encoding has a decoder, and an id that jschardet reports unchanged', () => {
    for (const encoding of LEGACY_ENCODINGS) {
      expect(decodeLegacy(Buffer.from('Milk'), encoding)).toBe('Milk')
      const { id } = encoding
      const options = { includeEncodings: [id], emptyInputEncoding: id, compatNames: false }
      expect(chardet.detect(new Uint8Array(), options).encoding).toBe(id)
    }
  })

  test.each([
    ['a workbook', [0x50, 0x4b, 0x03, 0x04, 0x14], 'workbook'],
    ['an old workbook', [0xd0, 0xcf, 0x11, 0xe0, 0xa1], 'workbook'],
    ['a PDF', [0x25, 0x50, 0x44, 0x46, 0x2d], 'PDF'],
    ['a picture', [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 0, 0, 0, 0x0d, 0x49, 0x48, 0x44, 0x52], 'picture'],
    ['an unknown binary file', [0x53, 0x51, 0x4c, 0x69, 0x74, 0x65, 0, 0x01, 0x02, 0x03, 0x04], 'unreadable'],
  ] as const)('rejects %s as not being text', async (_, bytes, why) => {
    expect(await decode(Uint8Array.from(bytes), 'en')).toEqual({ ok: false, why })
  })

  test('rejects a file above the size limit, and decodes an empty file as empty text', async () => {
    expect(await decode(new Uint8Array(FILE_BYTES + 1), 'en')).toEqual({ ok: false, why: 'too-large' })
    expect(await decode(new Uint8Array(), 'en')).toEqual({ ok: true, text: '' })
  })
})
