import { expect, test } from 'vitest'
import { createBallot, findBallot } from './ballots.ts'

test('a ballot can be revealed after any number of votes in other rooms', () => {
  const hash = createBallot('ada', '3', { room: 'left early', round: 1 })
  for (let round = 1; round <= 200; round++) createBallot('ada', '8', { room: 'busy', round })
  expect(findBallot(hash)?.card).toBe('3')
})

test('the ballots of a round stay until a vote in a later round of their room', () => {
  const hashes = ['3', '5'].map((card) => createBallot('ada', card, { room: 'team', round: 1 }))
  expect(hashes.map((hash) => findBallot(hash)?.card)).toEqual(['3', '5'])
  createBallot('ada', '8', { room: 'team', round: 2 })
  expect(hashes.map(findBallot)).toEqual([undefined, undefined])
})
