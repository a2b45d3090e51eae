import { testRoom } from 'flotilla/test'
import { expect, test } from 'vitest'
import { averageOf, hashOf, poker } from './poker.ts'

const ballot = (card: string) => ({ card, salt: 'not random in a test' })
const LOGIN = { round: 1, story: 'Login page' }

/** A round in which Ada has voted 3 and Ben 8. Cy has not voted. */
function startRound() {
  const room = testRoom(poker)
  for (const id of ['ada', 'ben', 'cy']) room.join(id, { name: id })
  const vote = (id: string, card: string) => room.as(id).vote({ ...LOGIN, name: id, hash: hashOf(id, ballot(card)) })
  room.as('ada').ask({ story: 'Login page', seen: { round: 0, story: '' } })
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
  room.as('cy').vote({ ...LOGIN, name: 'cy', hash: room.state.votes['ada']!.hash })
  expect(() => room.as('ben').reveal(ballot('3'))).toThrow('not the card that you chose')
  expect(() => room.as('cy').reveal(ballot('3'))).toThrow('not the card that you chose')
})

test('a player who never reveals blocks neither the result nor the next round', () => {
  const { room, vote } = startRound()
  room.as('cy').closeEarly(LOGIN)
  room.as('ben').reveal(ballot('8'))
  expect(averageOf(room.state.votes)).toBe(8)
  room.as('ben').ask({ story: 'Search', seen: LOGIN })
  expect(room.state).toMatchObject({ round: 2, story: 'Search' })
  expect(() => vote('cy', '5')).toThrow('Voting has ended.')
})

test('a late Reveal now does not end the next round', () => {
  const { room } = startRound()
  room.as('ada').ask({ story: 'Search', seen: LOGIN })
  room.as('cy').closeEarly(LOGIN)
  expect(room.state.ends).not.toBe(null)
})

test('a late story does not replace a round that its author has not seen', () => {
  const { room } = startRound()
  expect(() => room.as('cy').ask({ story: 'Search', seen: { round: 0, story: '' } })).toThrow('“Search” did not start')
  expect(Object.keys(room.state.votes)).toEqual(['ada', 'ben'])
})

test('a vote for another story does not count, although its round has the same number', () => {
  const { room } = startRound()
  expect(() => room.as('cy').vote({ round: 1, story: 'Search', name: 'cy', hash: '' })).toThrow('Voting has ended.')
})

test('a room of version 1 continues, and accepts the commands of that version', () => {
  const room = testRoom(poker, { upgradeFrom: { version: 1, state: { ...poker.start, ...LOGIN } } })
  room.as('ada').ask('Search')
  room.as('ada').vote({ round: 2, name: 'ada', hash: hashOf('ada', ballot('3')) })
  room.as('ada').close()
  room.as('ada').reveal(ballot('3'))
  expect(room.state).toMatchObject({ round: 2, story: 'Search', votes: { ada: { card: '3' } } })
})
