import { createHash } from 'node:crypto'
import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { isProven, generateTabId } from '../../shared/mesh/tab-id.ts'
import { PeerCipher, ENCRYPTION_OVERHEAD } from '../../shared/mesh/encryption.ts'

const keyOf = (text: string): Uint8Array => new Uint8Array(createHash('sha256').update(text).digest())
const KEY = keyOf('ours')
const randomBytes = (fill: number): Uint8Array => new Uint8Array(12).fill(fill)
const [A, B, C] = [1, 2, 3].map((fill) => generateTabId(KEY, randomBytes(fill))) as [string, string, string]
const bytes = (text: string): Uint8Array => new TextEncoder().encode(text)
const text = (plaintext: Uint8Array | null): string | null => plaintext && new TextDecoder().decode(plaintext)

describe('Tab ids', () => {
  test('a tab id is valid only for the key that generated it', () => {
    expect(A).toMatch(/^(01){10}f1e7[0-9a-f]{16}$/)
    expect(isProven(KEY, A)).toBe(true)
    expect(isProven(keyOf('theirs'), A)).toBe(false)
  })

  test('a tab id fails its proof if it is modified, has the wrong length or comes from an older build', () => {
    for (let at = 0; at < A.length; at += 1) {
      const changed = A[at] === 'f' ? '0' : 'f'
      expect(isProven(KEY, A.slice(0, at) + changed + A.slice(at + 1))).toBe(false)
    }
    for (const other of ['', A.slice(0, 24), A.slice(0, -1), `${A}0`, 'a'.repeat(32)]) {
      expect(isProven(KEY, other)).toBe(false)
    }
  })
})

describe('PeerCipher', () => {
  test('the addressee decrypts a message, and the ciphertext does not contain the plaintext', () => {
    const encrypted = new PeerCipher(KEY, A).encrypt(B, bytes('a=fingerprint'))
    expect(encrypted.byteLength).toBe('a=fingerprint'.length + ENCRYPTION_OVERHEAD)
    expect(Buffer.from(encrypted).includes('finger')).toBe(false)
    expect(text(new PeerCipher(KEY, B).decrypt(A, encrypted))).toBe('a=fingerprint')
  })

  test('decryption fails with a wrong key, recipient or sender, and for a message reflected to its sender', () => {
    const a = new PeerCipher(KEY, A)
    const encrypted = a.encrypt(B, bytes('x'))
    expect(new PeerCipher(keyOf('theirs'), B).decrypt(A, encrypted)).toBeNull()
    expect(new PeerCipher(KEY, C).decrypt(A, encrypted)).toBeNull()
    expect(new PeerCipher(KEY, B).decrypt(C, encrypted)).toBeNull()
    expect(a.decrypt(B, encrypted)).toBeNull()
    expect(a.decrypt(A, encrypted)).toBeNull()
  })

  test('replayed and out-of-order messages are rejected, and a lost message does not block later ones', () => {
    const [a, b, c] = [new PeerCipher(KEY, A), new PeerCipher(KEY, B), new PeerCipher(KEY, C)]
    const [first, , third, fourth] = ['1', '2', '3', '4'].map((word) => a.encrypt(B, bytes(word)))
    expect([third, third, first, fourth].map((encrypted) => text(b.decrypt(A, encrypted!)))).toEqual([
      '3',
      null,
      null,
      '4',
    ])
    expect(text(b.decrypt(C, c.encrypt(B, bytes('of another'))))).toBe('of another')
  })

  test('tampered or random bytes decrypt to null and do not affect later messages', async () => {
    const [a, b] = [new PeerCipher(KEY, A), new PeerCipher(KEY, B)]
    const encrypted = a.encrypt(B, bytes('words'))
    for (let at = 0; at < encrypted.byteLength; at += 1) {
      const changed = encrypted.slice()
      changed[at]! ^= 1
      expect(b.decrypt(A, changed)).toBeNull()
    }
    const junk = fc.tuple(fc.constantFrom(2, 123), fc.uint8Array({ maxLength: 80 }))
    await fc.assert(
      fc.property(junk, ([version, rest]) => {
        expect(b.decrypt(A, new Uint8Array([version, ...rest]))).toBeNull()
      }),
    )
    expect(text(b.decrypt(A, encrypted))).toBe('words')
  })
})
