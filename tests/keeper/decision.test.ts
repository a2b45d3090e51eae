import { expect, test } from 'vitest'
import { decide, decideOn, isNewer, newest } from '../../shared/keeper/decision.ts'

const keep = { on: true, at: 5_000 }

test('K11: a Keep or Stop decision is numbered by the clock, and is newer than the known one even if the clock is behind', () => {
  expect(decide(false, keep, 9_000)).toEqual({ on: false, at: 9_000 })
  expect(decide(false, keep, 1_000)).toEqual({ on: false, at: 5_001 })
})

test('K11: of a Keep and a Stop with the same number, the Stop wins in either order', () => {
  const stop = { ...keep, on: false }
  expect([newest(keep, stop), newest(stop, keep)]).toEqual([stop, stop])
  expect(isNewer(stop, stop)).toBe(false)
})

test('K12: a repeated Stop overrules an earlier Keep, and not a later one', () => {
  expect(decideOn({ on: false, repeats: 6_000 }, keep, 9_000)).toEqual({ on: false, at: 6_000 })
  expect(decideOn({ on: false, repeats: 4_000 }, keep, 9_000)).toBeNull()
})

test("K12: a repeated Stop's number is capped at what a new press would get", () => {
  expect(decideOn({ on: false, repeats: Number.MAX_SAFE_INTEGER }, keep, 9_000)).toEqual({ on: false, at: 9_000 })
})
