import { testRoom } from 'flotilla/test'
import { expect, test } from 'vitest'
import { averageOf, hashOf, poker } from './poker.ts'

const ballot = (card: string) => ({ card, salt: 'not random in a test' })

/** A round in which Ada has voted 3 and Ben 8. Cy has not voted. */
function startRound() {
  const room = testRoom(poker)
  for (const id of ['ada', 'ben', 'cy']) room.join(id, { name: id })
  const vote = (id: string, card: string) => room.as(id).vote({ round: 1, name: id, hash: hashOf(id, ballot(card)) })
  room.as('ada').ask('Login page')
  vote('ada', '3')
  vote('ben', '8')
  return { room, vote }
}

test('cards stay hidden until everybody has voted', () => {
  const { room, vote } = startRound()
  expect(() => room.as('ada').reveal(ballot('3'))).toThrow('Voting has not ended yet.')
  expect(averageOf(room.state.votes)).toBe(null)
  vote('cy', '?')
  room.as('ada').reveal(ballot('3'))
  room.as('ben').reveal(ballot('8'))
  room.as('cy').reveal(ballot('?'))
  expect(averageOf(room.state.votes)).toBe(5.5)
})

test('the timer ends the voting', () => {
  const { room, vote } = startRound()
  room.advance(room.state.ends! - room.now() - 1)
  expect(room.state.ends).not.toBe(null)
  room.advance(1)
  expect(() => vote('cy', '5')).toThrow('Voting has ended.')
})

test('voting ends when the last player without a vote leaves', () => {
  const { room } = startRound()
  room.leave('cy')
  expect(room.state.ends).toBe(null)
})

test("a player can reveal neither another card nor a copy of somebody else's vote", () => {
  const { room } = startRound()
  room.as('cy').vote({ round: 1, name: 'cy', hash: room.state.votes['ada']!.hash })
  expect(() => room.as('ben').reveal(ballot('3'))).toThrow('not the card that you chose')
  expect(() => room.as('cy').reveal(ballot('3'))).toThrow('not the card that you chose')
})

test('a player who never reveals blocks neither the result nor the next round', () => {
  const { room, vote } = startRound()
  room.as('cy').close()
  room.as('ben').reveal(ballot('8'))
  expect(averageOf(room.state.votes)).toBe(8)
  room.as('ben').ask('Search')
  expect(room.state).toMatchObject({ round: 2, story: 'Search' })
  expect(() => vote('cy', '5')).toThrow('Voting has ended.')
})
