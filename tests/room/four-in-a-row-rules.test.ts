/** The rules of the example Four in a row, without its page. */
import { expect, test } from 'vitest'
import { testRoom } from '../../library/test.ts'

// The example is plain JavaScript, so a static import would have no types.
const { boardOf, four, statusOf } = await import(new URL('../../examples/four.js', import.meta.url).href)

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

/** Ada and Ben take turns in these columns, and Ada then starts a new game. */
function afterGame(columns: string) {
  const room = testRoom(four)
  const as = (id: string) => room.as(id) as Record<'drop' | 'begin', (argument: object) => void>
  const drop = (id: string, column: number): void => as(id).drop({ column, seen: boardOf(room.state) })
  const begin = (id: string): void => as(id).begin(boardOf(room.state))
  for (const [nth, column] of columns.split('').entries()) drop(nth % 2 === 0 ? 'ada' : 'ben', Number(column))
  begin('ada')
  return { drop, begin, status: (id: string): string => statusOf(room.state, id) }
}

const ADA_WINS = '0101010'
const DRAW = '010101101010232323323232454545545454666666'

test.each([
  ['a win', ADA_WINS, 'You won game 1. ', 'You lost game 1. '],
  ['a draw', DRAW, 'Game 1 was a draw. ', 'Game 1 was a draw. '],
  ['an unfinished game', '01', '', ''],
])('New game after %s tells each player the result, if any, and a spectator none', (_, columns, ada, ben) => {
  const { status } = afterGame(columns)
  expect(['ada', 'ben', 'cy'].map(status)).toEqual([ada, ben, ''].map((result) => `${result}Drop a piece to play red.`))
})

test('the loser is told the result until their next move, although the winner has erased another game', () => {
  const { drop, begin, status } = afterGame(ADA_WINS)
  drop('ada', 0)
  begin('ada')
  drop('ada', 0)
  expect(status('ben')).toBe('You lost game 1. Drop a piece to play yellow.')
  drop('ben', 1)
  expect(status('ben')).toBe('Waiting for red to move.')
})
