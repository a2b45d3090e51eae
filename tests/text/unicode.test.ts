/** The fallbacks of `shared/unicode.ts`, for browsers without `isWellFormed` and `toWellFormed`. */
import { expect, test } from 'vitest'
import { isWellFormed, toWellFormed } from '../../shared/unicode.ts'
import fc from '../support/fast-check.ts'

/** The code units at the edges of both surrogate ranges, and others that a regular expression might treat specially. */
const EDGES = [0, 0x0a, 0x24, 0x61, 0xd7ff, 0xd800, 0xdbff, 0xdc00, 0xdfff, 0xe000, 0xfffd, 0xffff]
const unit = fc.oneof(fc.constantFrom(...EDGES), fc.integer({ min: 0xd800, max: 0xdfff }), fc.nat(0xffff))
const piece = fc.oneof(
  unit.map((code) => String.fromCharCode(code)),
  fc.string({ unit: 'binary', maxLength: 3 }),
)

const native = (text: string) => [text.isWellFormed(), text.toWellFormed()]

/** Hides the native methods only during the call, because the test runner may need them. */
function fallback(text: string) {
  const methods = Object.getOwnPropertyDescriptors(String.prototype)
  const names = ['isWellFormed', 'toWellFormed'] as const
  for (const name of names) Reflect.set(String.prototype, name, undefined)
  try {
    return [isWellFormed(text), toWellFormed(text)]
  } finally {
    for (const name of names) Reflect.defineProperty(String.prototype, name, methods[name])
  }
}

test('the Unicode fallbacks equal the native methods for random text with paired and unpaired surrogates', async () => {
  const texts = fc.array(piece, { maxLength: 8 }).map((pieces) => pieces.join(''))
  await fc.assert(
    fc.property(texts, (text) => {
      expect(fallback(text)).toEqual(native(text))
    }),
    { numRuns: 2_000 },
  )
})

test('the Unicode fallbacks equal the native methods for every three code units at the edges of the surrogate ranges', () => {
  const texts = EDGES.flatMap((a) => EDGES.flatMap((b) => EDGES.map((c) => String.fromCharCode(a, b, c))))
  expect(texts.map(fallback)).toEqual(texts.map(native))
})
