/** Compression of small frames of Raft messages. */
import { describe, expect, test } from 'vitest'
import { compactFrame, expandFrame, isCompactFrame, type Address } from '../../shared/wire/compact-frame.ts'
import { encodeFrame } from '../../shared/wire/envelope.ts'
import { pack } from '../../shared/wire/msgpack.ts'
import { prng } from '../fuzz/prng.ts'
import { ADDRESS, APPEND_WITH_IDS, CLUSTER, command, entry } from './samples.ts'

const [, FROM, TO] = ADDRESS
const STRANGER = 'e5'.repeat(16)
const HEARTBEAT = encodeFrame(CLUSTER, [{ ...APPEND_WITH_IDS, entries: [] }])

const frameWith = (payload: Uint8Array): Uint8Array =>
  encodeFrame(CLUSTER, [{ ...APPEND_WITH_IDS, entries: [entry(6, 3, command(1, Uint8Array.from(payload)))] }])

describe('W4: compact frames', () => {
  test('a heartbeat among three voters shrinks to less than a third', () => {
    expect(compactFrame(HEARTBEAT, ADDRESS).length).toBeLessThan(HEARTBEAT.length / 3)
  })

  test('payloads made of ids, parts of ids and escape sequences are restored byte for byte', () => {
    const random = prng(1)
    const ids = [FROM, TO, STRANGER].flatMap((id) => [
      pack(id),
      pack(id).subarray(0, 33),
      pack(id).subarray(2),
      pack(id).subarray(6),
    ])
    const pieces = [
      ...ids,
      ...[[0xc1], [0xc1, 0], [0xc1, 1], [0xc1, 2], [0xc1, 3], [0x0a], [0x24, 0x26]].map((bytes) =>
        Uint8Array.from(bytes),
      ),
    ]
    for (let round = 0; round < 1_000; round++) {
      const payload = Array.from({ length: random.below(12) }, () =>
        random.below(4) === 0 ? random.bytes(3) : random.pick(pieces),
      )
      const plain = frameWith(Buffer.concat(payload))
      const restored = expandFrame(compactFrame(plain, ADDRESS), [ADDRESS])
      expect(restored.ok && Buffer.compare(restored.value, plain)).toBe(0)
    }
  })

  test('a frame with as many different ids as fit is restored', () => {
    const ids = Array.from({ length: 60 }, (_, k) => `${k.toString(16).padStart(28, '0')}-`)
    const plain = frameWith(Buffer.from([...ids, ids.at(-1)].join('')))
    expect(expandFrame(compactFrame(plain, ADDRESS), [ADDRESS])).toEqual({ ok: true, value: plain })
  })

  test.each([
    ['is large', new Uint8Array(2_048)],
    ['would grow', new Uint8Array(500).fill(0xc1)],
  ])('a frame that %s stays plain', (_, payload) => {
    expect(isCompactFrame(compactFrame(frameWith(payload), ADDRESS))).toBe(false)
  })

  test('a frame is restored with its own address only, whatever other candidates there are', () => {
    const others: Address[] = [
      [STRANGER, FROM, TO],
      [CLUSTER, STRANGER, TO],
      [CLUSTER, FROM, STRANGER],
      [CLUSTER, TO, FROM],
    ]
    const compact = compactFrame(HEARTBEAT, ADDRESS)
    expect(expandFrame(compact, others)).toMatchObject({ ok: false, error: { field: 'address' } })
    expect(expandFrame(compact, [...others, ADDRESS])).toEqual({ ok: true, value: HEARTBEAT })
  })

  test.each([
    ['an escape byte at the end', [0xc1], 'malformed'],
    ['an id that is cut short', [0xc1, 2, 7, 7], 'malformed'],
    ['a reference to an id that has not occurred', [0xc1, 9], 'malformed'],
    ['more than 2 KiB', Array.from({ length: 2_048 }, () => 0), 'too-large'],
  ])('a frame with %s is refused', (_, tail, type) => {
    expect(expandFrame(Uint8Array.from([...compactFrame(HEARTBEAT, ADDRESS), ...tail]), [ADDRESS])).toMatchObject({
      error: { type },
    })
  })
})
