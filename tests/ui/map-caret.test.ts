/** Where the caret of somebody else belongs in the text that this user sees. */
import { expect, test } from 'vitest'
import { samePlace } from '../../client/ui/rows/map-caret.ts'

/** Both texts have a bar at the caret. */
function see(from: string, to: string): void {
  const at = samePlace(from.replace('|', ''), to.replace('|', ''), from.indexOf('|'))
  expect(`${to.replace('|', '').slice(0, at)}|${to.replace('|', '').slice(at)}`).toBe(to)
}

test('a caret stays beside the words where it is, whatever was typed before or after it', () => {
  see('Te|nt', 'Te|nt')
  see('Te|nt', 'Te|nt for six')
  see('Tent for six|', 'Tent|')
  see('Big T|ent', 'T|ent')
  see('The big|, old tent', 'The |tent')
  see('T|ent', 'A T|ent')
  see('Tents|', 'Tents|')
})

test('no place is beyond the text', () => {
  expect(samePlace('Tent', 'Tent', 2_000)).toBeLessThanOrEqual(4)
  expect(samePlace('', 'Tent', 0)).toBe(0)
  expect(samePlace('Tent', '', 3)).toBe(0)
})
