/** A folder with an encrypted list is used by a server that offers no encryption or no rooms: a release, or one with Redis. */
import { once } from 'node:events'
import { expect, test } from 'vitest'
import { inventoryOf } from '../../server/keeper/folder/inventory.ts'
import { NodeBrowser } from '../support/node-tab.ts'
import { hasRedis } from '../support/redis.ts'
import { unpackReleasedPrograms } from '../support/released-programs.ts'
import { emptyPage, spawnServer } from '../support/site.ts'
import { ended, start } from './fixture.ts'
import { ENCRYPTED, encryptedFolder, newFolder } from './folders.ts'
import { ownRedis } from './redis-fixture.ts'
import { OK, part, refused, roomHolder, storeSocket } from './store-socket.ts'

const { secret, items } = ENCRYPTED

test.each([
  ['is still kept', [], { store: { keeps: true } }, [{ entries: null, isDamaged: false }]],
  ['is erased if it was stopped there', [false], { keeps: false, store: { keeps: false } }, []],
  ['gives way to a Keep that was made there', [true], { keeps: true, store: { keeps: false } }, [{ entries: 0 }]],
])('K30: after a downgrade to 5f98917a and back, an encrypted list %s', async (_, presses, status, lists) => {
  const [keep, programs] = [encryptedFolder(), unpackReleasedPrograms('5f98917a')]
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

test('K30: a server of 569c7f13 serves a kept room, which is still a room after the next upgrade', async () => {
  const [keep, programs] = [newFolder(), unpackReleasedPrograms('569c7f13')]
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
