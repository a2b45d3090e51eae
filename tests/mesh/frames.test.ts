import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import {
  assemble,
  decodeFrame,
  encodeFrame,
  partCount,
  partOf,
  type Assembly,
  type ChannelFrame,
} from '../../shared/mesh/frames.ts'
import { LIMITS } from '../../shared/limits.ts'

const FRAME = LIMITS.frameBytes
const bytes = (maxLength: number) => fc.uint8Array({ maxLength })
const frames: fc.Arbitrary<ChannelFrame> = fc.oneof(
  fc.record({ type: fc.constantFrom('ask' as const, 'answer' as const, 'tell' as const), hello: bytes(200) }),
  fc.record({ type: fc.constant('ping' as const) }),
  fc.record({ type: fc.constantFrom('whole' as const, 'bye' as const), message: bytes(200) }),
  fc.record({
    type: fc.constant('carry' as const),
    step: fc.constantFrom('ask' as const, 'can' as const, 'cannot' as const, 'to' as const, 'from' as const),
    tab: fc.stringMatching(/^[A-Za-z0-9_-]{1,64}$/),
    piece: bytes(200),
  }),
  fc.record({ type: fc.constant('refuse' as const), reason: fc.string({ maxLength: 200 }) }),
  fc
    .record({
      number: fc.nat(0xffffffff),
      count: fc.integer({ min: 2, max: 257 }),
      piece: fc.uint8Array({ minLength: 1, maxLength: 200 }),
    })
    .chain((part) => fc.nat(part.count - 1).map((index) => ({ type: 'part' as const, ...part, index }))),
)

describe('Frame codec', () => {
  test('every frame survives an encode and decode round trip', async () => {
    await fc.assert(
      fc.property(frames, (frame) => {
        expect(decodeFrame(encodeFrame(frame))).toEqual({ ok: true, value: frame })
      }),
    )
  })

  test('decodeFrame returns a frame or a typed refusal for any input', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.uint8Array(), fc.anything()), (input) => {
        const decoded = decodeFrame(input)
        expect(decoded.ok || typeof decoded.error === 'string').toBe(true)
      }),
      { numRuns: 5_000 },
    )
  })

  test.each<[string, Uint8Array | null, string]>([
    ['an empty frame', new Uint8Array(0), 'empty'],
    ['non-binary data', null, 'not-binary'],
    ['an oversized frame', new Uint8Array(LIMITS.frameBytes + 1).fill(5), 'too-long'],
    ['an unknown frame type', new Uint8Array([99]), 'unknown-type'],
    ['an oversized HELLO', new Uint8Array(LIMITS.helloBytes + 2).fill(1), 'bad-hello'],
    ['a ping with a payload', new Uint8Array([4, 0]), 'bad-ping'],
    ['an oversized farewell', new Uint8Array(LIMITS.farewellBytes + 2).fill(8), 'bad-bye'],
    ['a relay frame with an empty tab id', new Uint8Array([9, 3, 0, 1, 2]), 'bad-carry'],
    ['a relay frame with a truncated tab id', new Uint8Array([9, 3, 9, 97]), 'bad-carry'],
    ['an empty fragment', new Uint8Array([6, 0, 0, 0, 1, 0, 0, 0, 2]), 'bad-part'],
    ['a fragment whose index is out of range', new Uint8Array([6, 0, 0, 0, 1, 0, 2, 0, 2, 1]), 'bad-part'],
    ['a fragment count beyond the largest message', new Uint8Array([6, 0, 0, 0, 1, 0, 0, 2, 1, 1]), 'bad-part'],
  ])('decodeFrame refuses %s', (_, input, error) => expect(decodeFrame(input)).toEqual({ ok: false, error }))
})

describe('Fragmentation', () => {
  const fragmentsOf = (message: Uint8Array, number: number): readonly Uint8Array[] =>
    Array.from({ length: partCount(message, FRAME) }, (_, index) => encodeFrame(partOf(message, number, index, FRAME)))

  test('N4: a maximum-size message is split into frames within the size limit and reassembled intact', () => {
    const message = Uint8Array.from({ length: LIMITS.messageBytes }, (_, at) => at % 251)
    let assembly: Assembly | null = null
    let whole: Uint8Array | null = null
    for (const frame of fragmentsOf(message, 7)) {
      expect(frame.byteLength).toBeLessThanOrEqual(LIMITS.frameBytes)
      const decoded = decodeFrame(frame)
      if (!decoded.ok || decoded.value.type !== 'part') throw new Error('not a part')
      const assembled = assemble(assembly, decoded.value)
      assembly = assembled.type === 'incomplete' ? assembled.assembly : null
      if (assembled.type === 'complete') whole = assembled.message
    }
    expect(whole !== null && Buffer.compare(whole, message)).toBe(0)
  })

  test('reassembly yields only complete messages and uses bounded memory when fragments are lost, repeated or interleaved', async () => {
    const messages = [0, 1, 2].map((at) => new Uint8Array(50_000).fill(at + 1))
    const parts = messages.flatMap((message, number) =>
      Array.from({ length: partCount(message, FRAME) }, (_, index) => partOf(message, number, index, FRAME)),
    )
    await fc.assert(
      fc.property(fc.array(fc.constantFrom(...parts), { maxLength: 40 }), (sequence) => {
        let assembly: Assembly | null = null
        for (const part of sequence) {
          const assembled = assemble(assembly, part)
          assembly = assembled.type === 'incomplete' ? assembled.assembly : null
          expect(assembly === null || assembly.bytes <= LIMITS.messageBytes).toBe(true)
          if (assembled.type === 'complete') {
            expect(messages.some((message) => Buffer.compare(message, assembled.message) === 0)).toBe(true)
          }
        }
      }),
    )
  })

  test('reassembly drops fragments whose total exceeds the message size limit', () => {
    const fragment = new Uint8Array(LIMITS.frameBytes)
    let assembly: Assembly | null = null
    for (let index = 0; index < 256; index += 1) {
      const assembled = assemble(assembly, { type: 'part', number: 1, index, count: 257, piece: fragment })
      assembly = assembled.type === 'incomplete' ? assembled.assembly : null
      expect(assembled.type).toBe('incomplete')
    }
    expect(assemble(assembly, { type: 'part', number: 1, index: 256, count: 257, piece: fragment })).toEqual({
      type: 'gap',
    })
  })
})
