/** A folder with encrypted logs is used by a server that knows less about them: a release, or one with Redis. */
import { once } from 'node:events'
import { expect, test } from 'vitest'
import { deleteRoom } from '../../library/room/open-in-node.ts'
import { inventoryOf } from '../../server/keeper/folder/inventory.ts'
import { NodeBrowser } from '../support/node-tab.ts'
import { hasRedis } from '../support/redis.ts'
import { pairedSince } from '../support/release-cases.ts'
import { unpackReleasedPrograms } from '../support/released-programs.ts'
import { emptyPage, spawnServer } from '../support/site.ts'
import { agingServer } from './aging-server.ts'
import { ended, start } from './fixture.ts'
import { ENCRYPTED, encryptedFolder, newFolder, recordsOf } from './folders.ts'
import { ownRedis } from './redis-fixture.ts'
import { holder, OK, part, refused, roomHolder, storeSocket } from './store-socket.ts'

const { secret, items } = ENCRYPTED

test.each([
  ['is still kept', [], { store: { keeps: true } }, [{ entries: null, isDamaged: false }]],
  ['is erased if it was stopped there', [false], { keeps: false, store: { keeps: false } }, []],
  ['gives way to a Keep that was made there', [true], { keeps: true, store: { keeps: false } }, [{ entries: 0 }]],
])('K30: in a folder that a server of 0.4.0 wrote last, an encrypted list %s', async (_, presses, status, lists) => {
  const [keep, programs] = [encryptedFolder(), unpackReleasedPrograms('0.4.0')]
  const released = await spawnServer(emptyPage(), 0, 'localhost', [], { KEEP: keep }, [programs.server])
  ended.push(
    () => programs.remove(),
    () => released.child.kill('SIGKILL'),
  )
  const { ask } = await storeSocket(released, secret)
  for (const on of presses) expect(await ask('keep', { secret, on })).toEqual(OK)
  released.child.kill('SIGKILL')
  await once(released.child, 'exit')
  expect((await storeSocket(await start({}, { keep }), secret)).status()).toMatchObject(status)
  expect((await inventoryOf(keep)).lists).toMatchObject(lists)
})

test('K30: a kept room that a server of 0.5.0 wrote last is still a room, and has its whole log', async () => {
  const [keep, programs] = [newFolder(), unpackReleasedPrograms('0.5.0')]
  const before = await start({}, { keep })
  const room = await roomHolder(before)
  await before.close()
  const released = await spawnServer(emptyPage(), 0, 'localhost', [], { KEEP: keep }, [programs.server])
  ended.push(
    () => programs.remove(),
    () => released.child.kill('SIGKILL'),
  )
  const own = await storeSocket(released, room.secret)
  expect([await own.log(), await own.send(part('!'))]).toEqual(['first move', OK])
  released.child.kill('SIGKILL')
  await once(released.child, 'exit')
  expect(await (await storeSocket(await start({}, { keep }), room.secret)).log()).toBe('first move!')
  expect((await inventoryOf(keep)).lists).toMatchObject([{ isRoom: true }])
})

/** A folder with every kind of list and room, and their secrets. */
async function usedFolder() {
  const keep = newFolder()
  const server = await start({}, { keep })
  const [list, stopped] = [await holder(server), await holder(server)]
  const [used, unused, untouched] = [await roomHolder(server), await roomHolder(server), await roomHolder(server)]
  expect(await list.send(part(' item'))).toEqual(OK)
  for (const room of [unused, untouched]) expect(await room.send(part('?', { isUnused: true }))).toEqual(OK)
  for (const own of [list, stopped, used, unused, untouched]) await own.send({ type: 'release' })
  const browser = new NodeBrowser(server.port)
  const readable = await browser.createList('Tent')
  const tab = await browser.open(readable)
  ended.push(() => tab.close())
  expect(await tab.keep(true)).toBeNull()
  await tab.until(({ client: { status } }) => status.leader !== null && status.leader !== status.id)
  tab.close()
  expect(await stopped.stop()).toEqual(OK)
  await server.close()
  const records = await recordsOf(keep)
  const recordOf = ({ room }: typeof list): string => Buffer.from(records[`store/${room}`]!, 'hex').toString()
  expect([recordOf(list), recordOf(unused), 'purge' in records]).toEqual([
    expect.stringContaining('"bytes":10'),
    expect.stringContaining('"isUnused":true'),
    true,
  ])
  return { keep, readable, list, stopped, used, unused, untouched }
}

test.each(pairedSince('1.0.0'))(
  'K30, K54a: a server of %s serves a folder of this build, and an unused room that gets a move there no longer gives way',
  async (release) => {
    const { keep, readable, list, stopped, used, unused, untouched } = await usedFolder()
    const programs = unpackReleasedPrograms(release)
    const released = await spawnServer(emptyPage(), 0, 'localhost', [], { KEEP: keep }, [programs.server])
    ended.push(
      () => programs.remove(),
      () => released.child.kill('SIGKILL'),
    )
    const expectServed = async (server: { readonly port: number }): Promise<void> => {
      expect(await (await storeSocket(server, list.secret)).log()).toBe('first item')
      expect(await (await storeSocket(server, used.secret)).log()).toBe('first move')
      expect((await storeSocket(server, stopped.secret)).status()).toMatchObject({
        decidedAt: stopped.status().decidedAt,
        store: { keeps: false },
      })
      const tab = await new NodeBrowser(server.port).open(readable)
      ended.push(() => tab.close())
      await expect.poll(() => tab.items, { timeout: 20_000 }).toEqual(['Tent'])
      tab.close()
    }
    await expectServed(released)
    const own = await storeSocket(released, unused.secret)
    expect([await own.log(), await own.send(part('!'))]).toEqual(['first move?', OK])
    released.child.kill('SIGKILL')
    await once(released.child, 'exit')

    const server = await agingServer({ keep, keeperLimits: { rooms: 3 } })
    await server.pass(31)
    await roomHolder(server)
    expect((await storeSocket(server, untouched.secret)).status()).toMatchObject({ store: { keeps: false } })
    expect(await (await storeSocket(server)).keepRoom()).toEqual(refused('too-many-lists'))
    expect(await (await storeSocket(server, unused.secret)).log()).toBe('first move?!')
    await expectServed(server)
  },
)

test('K58b: a server of 1.2.0 refuses a deleted room and `deleteRoom`, and the deletion lasts after the next upgrade', async () => {
  const [keep, programs] = [newFolder(), unpackReleasedPrograms('1.2.0')]
  const server = await agingServer({ keep })
  const room = await roomHolder(server)
  const deleteAt = ({ port }: { port: number }) => deleteRoom({ link: `http://localhost:${port}/#${room.secret}` })
  await room.send({ type: 'release' })
  await deleteAt(server)
  await server.restart(async () => {
    const released = await spawnServer(emptyPage(), 0, 'localhost', [], { KEEP: keep }, [programs.server])
    ended.push(
      () => programs.remove(),
      () => released.child.kill('SIGKILL'),
    )
    expect(await (await storeSocket(released, room.secret)).keepRoom()).toEqual(refused('no-keeper'))
    await expect(deleteAt(released)).rejects.toMatchObject({ code: 'old-server' })
    released.child.kill('SIGKILL')
    await once(released.child, 'exit')
  })
  await server.pass(100)
  expect(await (await storeSocket(server, room.secret)).keepRoom()).toEqual(refused('no-keeper'))
})

test.skipIf(!hasRedis)(
  'K49: with Redis, a server serves and stops its encrypted lists, but takes no new one',
  async () => {
    const server = await start({}, { keep: encryptedFolder(), redis: (await ownRedis()).url })
    const [own, other] = [await storeSocket(server, secret), await storeSocket(server)]
    expect(other.status()).toEqual({ keeps: false })
    expect(await other.keep({ isRoom: true })).toEqual(refused('no-keeper'))
    expect([await other.keep(), await other.stop()]).toEqual([refused('no-keeper'), refused('no-keeper')])
    expect(own.status()).toEqual({ decidedAt: expect.any(Number), store: { keeps: true, rooms: false } })
    expect(await own.ask('keep', { secret, on: true })).toEqual(refused('not-stored'))
    const tab = await new NodeBrowser(server.port).open(secret)
    ended.push(() => tab.close())
    expect(await tab.add('Lamp')).toMatchObject({ ok: true })
    expect(tab.items).toHaveLength(items.length + 1)
    expect(await own.stop()).toEqual(OK)
  },
)
