/** A member of a list that opens the link of a room. */
import { expect, onTestFinished, test } from 'vitest'
import { createList } from '../../client/tab/create-list.ts'
import { openRoom } from '../../library/room/open-in-node.ts'
import { systemClock } from '../../shared/adapters/clock.ts'
import { MemoryMachine } from '../../shared/adapters/memory-locks.ts'
import { portsInMemory } from '../../shared/adapters/memory-storage.ts'
import { signalingAt } from '../../shared/adapters/signaling-client.ts'
import { SETTINGS } from '../../shared/host/settings.ts'
import { ServerMember } from '../../shared/keeper/server-member.ts'
import { REPLICA } from '../../shared/limits.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { createSecret } from '../../shared/wire/share-link.ts'
import { start } from '../server/fixture.ts'
import { newFolder } from '../server/folders.ts'

const APP = { start: { count: 0 }, commands: { count: (state: { count: number }) => ++state.count } }

/** Stays connected to the room's members, as the list's page does up to 0.6.0. */
async function openAsList(url: string, secret: string, ports = portsInMemory(systemClock())): Promise<ListClient> {
  const { clock } = ports
  const opening = { ports, release() {} }
  const network = { signalingFor: signalingAt(url, clock), hasUnlimitedSignals: false }
  const member = await ServerMember.open(
    { secret, opening, replication: REPLICA, settings: SETTINGS, keeps: false, onFailure() {}, ...network },
    (options, changed) => ListClient.open(options, changed),
  )
  onTestFinished(() => member.close(0).then(() => clock.close()))
  return member.client
}

test.each([
  ['a kept room', 'server', 2],
  ['an ordinary room', false, 1],
] as const)(
  "O29a: %s ignores a list's member on its link",
  async (_, keeper, members) => {
    const link = `http://localhost:${(await start({}, { keep: newFolder() })).port}/`
    const room = await openRoom({ ...APP, link, keeper })
    onTestFinished(() => room.leave())
    const waits: unknown[] = []
    room.subscribe(({ waiting }) => waiting !== null && waits.push(waiting))
    const { host } = await openAsList(link, room.secret)
    await expect.poll(() => host.routes.peers.length > members - 1 || waits.length > 0, { timeout: 20_000 }).toBe(true)
    // This newcomer joins after the list's member, so the room has both HELLOs by the time that it answers.
    const newcomer = await openRoom({ ...APP, link: room.link })
    onTestFinished(() => newcomer.leave())
    expect([waits, newcomer.waiting]).toEqual([[], null])
    expect([await newcomer.do.count(), room.kept, host.refusedBy]).toEqual([1, keeper === 'server', null])
  },
  60_000,
)

test('O36a: `create` creates no room beside a tab that has a list under that secret', async () => {
  const url = `http://localhost:${(await start({}, { keep: newFolder() })).port}/`
  const clock = systemClock()
  const ports = { ...portsInMemory(clock), locks: new MemoryMachine(clock).open() }
  const created = await createList(ports, 'Groceries', false)
  if (!created.ok) throw new Error(created.error.type)
  const { host } = await openAsList(url, created.value, ports)
  await expect.poll(() => host.signaling, { timeout: 20_000 }).toBe('up')
  const room = await openRoom({ ...APP, link: `${url}#${created.value}`, keeper: 'server', create: true })
  onTestFinished(() => room.leave())
  expect([room.kept, room.waiting]).toEqual([false, { for: 'anybody' }])
}, 60_000)

test("O36a: `create` creates a room beside a list's page that has only the link", async () => {
  const url = `http://localhost:${(await start({}, { keep: newFolder() })).port}/`
  const secret = createSecret(new Uint8Array(16).fill(7))
  const { host } = await openAsList(url, secret)
  await expect.poll(() => host.signaling, { timeout: 20_000 }).toBe('up')
  const room = await openRoom({ ...APP, link: `${url}#${secret}`, keeper: 'server', create: true })
  onTestFinished(() => room.leave())
  expect([await room.do.count(), room.kept]).toEqual([1, true])
}, 60_000)
