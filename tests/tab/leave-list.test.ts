/** When the others can go on without a browser that deletes the list. */
import { expect, test } from 'vitest'
import type { Status } from '../../shared/host/status.ts'
import { canSpare, leaveList } from '../../client/tab/leave-list.ts'
import { add } from '../supervisor/replicas.ts'
import { Scene, texts } from '../supervisor/fixture.ts'

const progress = { state: 'stream', matchIndex: 9, nextIndex: 10, inFlight: 0, bytesInFlight: 0, windowBytes: 1, roundTripMs: 1 }
const other = { node: 'b', voter: true, progress }
const STATUS = {
  voters: ['a', 'b'],
  hosted: ['a'],
  peers: [{ tab: 't', nodes: ['b'] }],
  members: [{ node: 'a', voter: true, progress: null }, other],
  leader: 'a',
  lastIndex: 9,
  pending: 0,
}
test.each([
  ['another voter is in touch and has everything', {}, true],
  ['it lacks something', { lastIndex: 10 }, false],
  ['it is out of touch', { peers: [] }, false],
  ['nobody else votes yet', { voters: ['a'] }, false],
  ['nobody leads', { leader: null }, false],
  ['an own edit is not agreed yet', { pending: 1 }, false],
  ['of the others only one of two is in touch', { voters: ['a', 'b', 'c'] }, false],
  ['somebody else leads: what the others have is for that one to know', { leader: 'b', members: [{ ...other, progress: null }] }, true],
])('K7: %s', (_, differs, expected) => expect(canSpare({ ...STATUS, ...differs } as unknown as Status)).toBe(expected))

test('K7, G7: a browser that went on by itself deletes the list only after the others have everything that was agreed there', async () => {
  const fixture = await Scene.open(30)
  const { laptop, phone } = await fixture.twoVoters()
  fixture.laptop.net.get('a')!.cut(['b', 'c'])
  await fixture.until(() => phone.canForceNewCluster)
  await phone.forceNewCluster()
  await fixture.give(phone, add('salt'))
  phone.leave()
  await fixture.until(() => laptop.status.voters.length === 1)

  fixture.laptop.net.get('a')!.heal()
  const client = await fixture.tab(fixture.phone, 'c')
  let hasLeft = false
  void leaveList(fixture.laptop, { client, leave: () => client.leave() }).then(() => (hasLeft = true))
  await fixture.until(() => hasLeft)
  fixture.phone.storage.nodes.clear()
  fixture.phone.storage.journals.clear()
  await fixture.pass(5_000)
  expect(texts(laptop).toSorted()).toEqual(['milk', 'salt'])
  expect(await fixture.give(laptop, add('tea'))).toMatchObject({ ok: true })
})
