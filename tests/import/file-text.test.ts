import { describe, expect, test } from 'vitest'
import { FILE_BYTES, decodeFile } from '../../client/import/file-text.ts'

const TEXT = 'Käse, 2 €\r\nBrötchen\r\n'
const utf16 = (text: string) =>
  new Uint8Array(Uint16Array.from({ length: text.length }, (_, at) => text.charCodeAt(at)).buffer)
const swapped = (bytes: Uint8Array) => bytes.map((_, at) => bytes[at ^ 1]!)

describe('file decoding', () => {
  test.each([
    ['UTF-8', new TextEncoder().encode(TEXT)],
    ['UTF-8 with a BOM', new TextEncoder().encode(`\ufeff${TEXT}`)],
    ['UTF-16', utf16(`\ufeff${TEXT}`)],
    ['UTF-16 without a BOM', utf16(TEXT)],
    ['big-endian UTF-16', swapped(utf16(`\ufeff${TEXT}`))],
    ['big-endian UTF-16 without a BOM', swapped(utf16(TEXT))],
  ])('decodes a file in %s', (_, bytes) => {
    expect(decodeFile(bytes, 'de-DE')).toEqual({ ok: true, text: TEXT })
  })

  test('picks a legacy encoding by the browser’s language', () => {
    expect(decodeFile(Uint8Array.of(0x4b, 0xe4, 0x73, 0x65), 'de')).toEqual({ ok: true, text: 'Käse' })
    expect(decodeFile(Uint8Array.of(0xcc, 0xee, 0xeb, 0xee, 0xea, 0xee), 'ru')).toEqual({ ok: true, text: 'Молоко' })
    expect(decodeFile(Uint8Array.of(0x8b, 0x8d, 0x93, 0xfb), 'ja-JP')).toEqual({ ok: true, text: '牛乳' })
  })

  test.each([
    ['Windows', 'de-DE', [0x4b, 0xe4, 0x73, 0x65, 0x0a, 0x4d, 0xfc, 0x73, 0x6c, 0x69], 'Käse\nMüsli'],
    ['a Mac', 'de-DE', [0x4b, 0x8a, 0x73, 0x65, 0x0a, 0x4d, 0x9f, 0x73, 0x6c, 0x69], 'Käse\nMüsli'],
    ['a Mac, in Russian', 'ru', [0x8c, 0xee, 0xeb, 0xee, 0xea, 0xee], 'Молоко'],
    ['Windows, in Russian, for a browser in English', 'en-GB', [0xcc, 0xee, 0xeb, 0xee, 0xea, 0xee], 'Молоко'],
    ['Windows, in Turkish', 'tr', [0xdd, 0xe7, 0x65, 0x63, 0x65, 0x6b], 'İçecek'],
  ])('detects the legacy encoding of a text saved on %s', (_, language, bytes, text) => {
    expect(decodeFile(Uint8Array.from(bytes), language, 'en')).toEqual({ ok: true, text })
  })

  test.each([
    ['a workbook', [0x50, 0x4b, 0x03, 0x04, 0x14], 'workbook'],
    ['an old workbook', [0xd0, 0xcf, 0x11, 0xe0, 0xa1], 'workbook'],
    ['a PDF', [0x25, 0x50, 0x44, 0x46, 0x2d], 'PDF'],
    ['a picture', [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 0, 0, 0, 0x0d, 0x49, 0x48, 0x44, 0x52], 'picture'],
    ['an unknown binary file', [0x53, 0x51, 0x4c, 0x69, 0x74, 0x65, 0, 0x01, 0x02, 0x03, 0x04], 'unreadable'],
  ] as const)('rejects %s as not being text', (_, bytes, why) => {
    expect(decodeFile(Uint8Array.from(bytes), 'en')).toEqual({ ok: false, why })
  })

  test('rejects a file above the size limit, and decodes an empty file as empty text', () => {
    expect(decodeFile(new Uint8Array(FILE_BYTES + 1), 'en')).toEqual({ ok: false, why: 'too-large' })
    expect(decodeFile(new Uint8Array(), 'en')).toEqual({ ok: true, text: '' })
  })
})
