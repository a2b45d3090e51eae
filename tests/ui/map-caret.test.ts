/** Mapping another user's caret into the text that this user sees. */
import { expect, test } from 'vitest'
import { mapCaret } from '../../client/ui/rows/map-caret.ts'

/** Asserts that the caret in `from` maps to the caret in `to`. A bar marks the caret in both. */
function expectMapped(from: string, to: string): void {
  const at = mapCaret(from.replace('|', ''), to.replace('|', ''), from.indexOf('|'))
  expect(`${to.replace('|', '').slice(0, at)}|${to.replace('|', '').slice(at)}`).toBe(to)
}

test('a remote caret stays with its surrounding words when text before or after it differs', () => {
  expectMapped('Te|nt', 'Te|nt')
  expectMapped('Te|nt', 'Te|nt for six')
  expectMapped('Tent for six|', 'Tent|')
  expectMapped('Big T|ent', 'T|ent')
  expectMapped('The big|, old tent', 'The |tent')
  expectMapped('T|ent', 'A T|ent')
  expectMapped('Tents|', 'Tents|')
})

test('a mapped caret never lies beyond the end of the text', () => {
  expect(mapCaret('Tent', 'Tent', 2_000)).toBeLessThanOrEqual(4)
  expect(mapCaret('', 'Tent', 0)).toBe(0)
  expect(mapCaret('Tent', '', 3)).toBe(0)
})
