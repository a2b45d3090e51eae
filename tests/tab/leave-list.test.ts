/** When a browser that deletes a list may leave its cluster. */
import { expect, test } from 'vitest'
import type { Status } from '../../shared/host/status.ts'
import { canSpare, leaveList } from '../../client/tab/leave-list.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

const progress = {
  state: 'stream',
  matchIndex: 9,
  nextIndex: 10,
  inFlight: 0,
  bytesInFlight: 0,
  windowBytes: 1,
  roundTripMs: 1,
}
const other = { node: 'b', voter: true, progress }
const STATUS = {
  voters: ['a', 'b'],
  hosted: ['a'],
  peers: [{ tab: 't', nodes: ['b'] }],
  members: [{ node: 'a', voter: true, progress: null }, other],
  leader: 'a',
  lastIndex: 9,
  commitIndex: 9,
  pending: 0,
}
test.each([
  ['is true if the other voter is connected and up to date', {}, true],
  ['is false if the other voter is behind', { lastIndex: 10, commitIndex: 10 }, false],
  ['is false if the other voter is disconnected', { peers: [] }, false],
  ['is false if there is no other voter', { voters: ['a'] }, false],
  ['is false without a leader', { leader: null }, false],
  ['is false while an edit is pending', { pending: 1 }, false],
  ['is false if only one of two other voters is connected', { voters: ['a', 'b', 'c'] }, false],
  [
    'is true on a follower, which does not know progress',
    { leader: 'b', members: [{ ...other, progress: null }] },
    true,
  ],
])('K7: canSpare %s', (_, differs, expected) =>
  expect(canSpare({ ...STATUS, ...differs } as unknown as Status)).toBe(expected),
)

test("K7, G7: a browser that forced its own cluster leaves the list only after that cluster's changes are merged", async () => {
  const fixture = await BrowsersFixture.open(30)
  const { laptop, phone } = await fixture.twoVoters()
  fixture.laptop.net.get('a')!.cut(['b', 'c'])
  await fixture.until(() => phone.canForceNewCluster)
  await phone.forceNewCluster()
  await fixture.submit(phone, add('salt'))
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
  expect(await fixture.submit(laptop, add('tea'))).toMatchObject({ ok: true })
})

test("K7, L14: a sole voter with a slow disk leaves only after it has stored its successor's promotion", async () => {
  const fixture = await BrowsersFixture.open(5)
  const { clock } = fixture.laptop
  const options = fixture.options(fixture.laptop, 'a')
  const open = options.disk.open.bind(options.disk)
  options.disk.open = async (node, begin) => {
    const opened = await open(node, begin)
    if (!opened.ok) return opened
    const { journal } = opened.value
    const append = journal.append.bind(journal)
    journal.append = (number, record) =>
      new Promise((resolve) => clock.wake(clock.now() + 130, () => resolve(append(number, record))))
    return opened
  }
  const opening = ListClient.open(options, () => {}, {})
  await fixture.pass(1_000)
  const client = await opening
  const phone = await fixture.tab(fixture.phone, 'b')
  let hasLeft = false
  void leaveList(fixture.laptop, { client, leave: () => client.leave() }).then(() => (hasLeft = true))
  await fixture.until(() => hasLeft)
  expect(await fixture.submit(phone, add('tea'))).toMatchObject({ ok: true })
})
