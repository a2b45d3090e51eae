import { createHash } from 'node:crypto'
import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { isProven, mintTab } from '../../shared/mesh/tab-id.ts'
import { Seal, SEAL_BYTES } from '../../shared/mesh/encryption.ts'

const keyOf = (text: string): Uint8Array => new Uint8Array(createHash('sha256').update(text).digest())
const KEY = keyOf('ours')
const chance = (fill: number): Uint8Array => new Uint8Array(12).fill(fill)
const [A, B, C] = [1, 2, 3].map((fill) => mintTab(KEY, chance(fill))) as [string, string, string]
const bytes = (text: string): Uint8Array => new TextEncoder().encode(text)
const text = (opened: Uint8Array | null): string | null => opened && new TextDecoder().decode(opened)

describe('Tab ids', () => {
  test('an id proves the key it was made with, and no other', () => {
    expect(A).toMatch(/^(01){10}f1e7[0-9a-f]{16}$/)
    expect(isProven(KEY, A)).toBe(true)
    expect(isProven(keyOf('theirs'), A)).toBe(false)
  })

  test('an id with any digit changed, a shorter one and one of an older build prove nothing', () => {
    for (let at = 0; at < A.length; at += 1) {
      const changed = A[at] === 'f' ? '0' : 'f'
      expect(isProven(KEY, A.slice(0, at) + changed + A.slice(at + 1))).toBe(false)
    }
    for (const other of ['', A.slice(0, 24), A.slice(0, -1), `${A}0`, 'a'.repeat(32)]) expect(isProven(KEY, other)).toBe(false)
  })
})

describe('Seals', () => {
  test('a tab opens what another sealed for it, and nobody can read it on the way', () => {
    const sealed = new Seal(KEY, A).seal(B, bytes('a=fingerprint'))
    expect(sealed.byteLength).toBe('a=fingerprint'.length + SEAL_BYTES)
    expect(Buffer.from(sealed).includes('finger')).toBe(false)
    expect(text(new Seal(KEY, B).open(A, sealed))).toBe('a=fingerprint')
  })

  test('it cannot be opened with another key, in another place, under another name, or as one’s own', () => {
    const a = new Seal(KEY, A)
    const sealed = a.seal(B, bytes('x'))
    expect(new Seal(keyOf('theirs'), B).open(A, sealed)).toBeNull()
    expect(new Seal(KEY, C).open(A, sealed)).toBeNull()
    expect(new Seal(KEY, B).open(C, sealed)).toBeNull()
    expect(a.open(B, sealed)).toBeNull()
    expect(a.open(A, sealed)).toBeNull()
  })

  test('a repeated or overtaken signal is not opened; a lost one does no harm', () => {
    const [a, b, c] = [new Seal(KEY, A), new Seal(KEY, B), new Seal(KEY, C)]
    const [first, , third, fourth] = ['1', '2', '3', '4'].map((word) => a.seal(B, bytes(word)))
    expect([third, third, first, fourth].map((sealed) => text(b.open(A, sealed!)))).toEqual(['3', null, null, '4'])
    expect(text(b.open(C, c.seal(B, bytes('of another'))))).toBe('of another')
  })

  test('a changed byte anywhere, and any other bytes, end in null and spoil nothing', () => {
    const [a, b] = [new Seal(KEY, A), new Seal(KEY, B)]
    const sealed = a.seal(B, bytes('words'))
    for (let at = 0; at < sealed.byteLength; at += 1) {
      const changed = sealed.slice()
      changed[at]! ^= 1
      expect(b.open(A, changed)).toBeNull()
    }
    const junk = fc.tuple(fc.constantFrom(2, 123), fc.uint8Array({ maxLength: 80 }))
    fc.assert(
      fc.property(junk, ([version, rest]) => {
        expect(b.open(A, new Uint8Array([version, ...rest]))).toBeNull()
      }),
    )
    expect(text(b.open(A, sealed))).toBe('words')
  })
})
