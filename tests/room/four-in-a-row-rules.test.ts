/** The rules of the example Four in a row, without its page. */
import { expect, test } from 'vitest'
import { testRoom } from '../../library/test.ts'

// The example is plain JavaScript, so a static import would have no types.
const { four } = await import(new URL('../../examples/four.js', import.meta.url).href)

test("a spectator's New game is refused and leaves the board, while a player's clears it", () => {
  const room = testRoom(four)
  const as = (id: string) => room.as(id) as Record<'drop' | 'begin', (argument: object) => void>
  as('ada').drop({ column: 0, seen: { round: 0, turn: 0 } })
  const seen = { round: 0, turn: 1 }
  expect(() => as('cy').begin(seen)).toThrow('Only a player can start a new game.')
  expect(room.state).toMatchObject(seen)
  as('ada').begin(seen)
  expect(room.state).toMatchObject({ round: 1, turn: 0 })
})
