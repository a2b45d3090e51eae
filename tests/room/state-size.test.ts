/** The size guard of a room that the server keeps. */
import fc from '../support/fast-check.ts'
import { expect, test } from 'vitest'
import { checkGrowth, stateSize } from '../../shared/room/state-size.ts'
import { pack } from '../../shared/wire/msgpack.ts'

test('O26e: the size of a state is never less than that of its encoding', async () => {
  const property = fc.property(fc.jsonValue({ maxDepth: 4, stringUnit: 'grapheme' }), (given) => {
    const value: unknown = JSON.parse(JSON.stringify(given))
    expect(stateSize(value)).toBeGreaterThanOrEqual(pack(value).length)
  })
  await fc.assert(property, { seed: 1, numRuns: 300 })
})

test('O26e: text counts in UTF-8 bytes', () => {
  expect(() => checkGrowth({}, { text: 'a'.repeat(1_000) }, 2_048)).not.toThrow()
  expect(() => checkGrowth({}, { text: '語'.repeat(1_000) }, 2_048)).toThrow(
    'The state would have 3 KB, and the server keeps at most 2. Remove something from it first.',
  )
})

test('O26e: a state beyond the limit may shrink or keep its size, but not grow', () => {
  const [small, large] = [3_000, 4_000].map((length) => ({ text: 'a'.repeat(length) }))
  expect(() => checkGrowth(large, small, 2_048)).not.toThrow()
  expect(() => checkGrowth(large, { ...large }, 2_048)).not.toThrow()
  expect(() => checkGrowth(small, large, 2_048)).toThrow('Remove something')
})
