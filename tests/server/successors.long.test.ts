/** A list whose link is replaced stays kept at the server's limits, with real sockets and storage. */
import { expect, test } from 'vitest'
import { MEGABYTE } from '../../server/signaling/limits.ts'
import { storeTokenOf } from '../../shared/keeper/encrypted/keys.ts'
import { PART_BYTES } from '../../shared/keeper/encrypted/protocol.ts'
import { hasPostgres } from '../support/postgres.ts'
import { agingServer } from './aging-server.ts'
import { randomToken, start } from './fixture.ts'
import { newFolder } from './folders.ts'
import { holder, OK, part, refused, roomHolder, storeSocket } from './store-socket.ts'
import { DATABASE, describeEachStore } from './stores.ts'

type Server = { readonly port: number }
type Socket = Awaited<ReturnType<typeof holder>>

/** A page sends the final Stop under the old link, and later a Keep that names that link. */
async function stopForGood(old: Socket): Promise<Socket> {
  await old.send({ type: 'release' })
  expect(await old.stop({ isFinal: true })).toEqual(OK)
  return old
}

const replacing = ({ room, secret }: Socket) => ({ replaces: { room, token: storeTokenOf(secret) } })
const succeed = async (server: Server, old: Socket) => (await storeSocket(server)).keep(replacing(old))

describeEachStore((store) => {
  const serve = async (keeperLimits = {}) => agingServer({ keep: await store.create(), keeperLimits })

  test('K22b: one successor is kept although its address has made ten lists this hour', async () => {
    const server = await serve()
    const old = await holder(server)
    for (let count = 1; count < 10; count++) await holder(server)
    await stopForGood(old)
    expect([await succeed(server, old), await succeed(server, old)]).toEqual([OK, refused('too-many-new-lists')])
  })

  test("K22b: a successor is kept although other lists have grown beyond the server's megabytes", async () => {
    const server = await serve({ bytes: 10_000 })
    const [old, other] = [await holder(server), await holder(server)]
    expect([await other.send(part('x'.repeat(12_000))), await other.send({ type: 'release' })]).toEqual([OK, OK])
    await old.send({ type: 'release' })
    // The Keep itself stops the old list.
    expect([await succeed(server, old), await succeed(server, old)]).toEqual([OK, refused('too-many-lists')])
  })

  test('K22b: a successor is kept after a restart and days later, although another list has taken the place', async () => {
    const server = await serve({ lists: 1 })
    const old = await stopForGood(await holder(server))
    await (await holder(server)).send(part('!'))
    await server.pass(12)
    expect(await succeed(server, old)).toEqual(OK)
  })

  test('K22b: a successor that is refused for another reason leaves the place to the next attempt', async () => {
    const server = await serve({ newAnHour: 1 })
    const [old, room] = [await stopForGood(await holder(server)), await roomHolder(server)]
    expect([await room.keep(replacing(old)), await succeed(server, old)]).toEqual([refused('not-stored'), OK])
  })

  test("K22b: a plain Stop, a room's Stop and a wrong token leave no place", async () => {
    const server = await serve({ newAnHour: 2 })
    const [stopped, kept, room] = [await holder(server), await holder(server), await roomHolder(server)]
    await stopped.send({ type: 'release' })
    expect(await stopped.stop()).toEqual(OK)
    await stopForGood(room)
    for (const old of [stopped, room, { ...kept, secret: randomToken() }]) {
      expect(await succeed(server, old)).toEqual(refused('too-many-new-lists'))
    }
  })

  test('K22b: a chain of successors has a rate of its own', async () => {
    const server = await serve({ newAnHour: 1, successorsAnHour: 1 })
    const [old, next] = [await stopForGood(await holder(server)), await storeSocket(server)]
    expect(await next.keep(replacing(old))).toEqual(OK)
    expect(await succeed(server, await stopForGood(next))).toEqual(refused('too-many-new-lists'))
  })

  test("K22b: a successor can be uploaded although its predecessor has used most of the address's daily growth", async () => {
    const server = await serve({ bytes: 8 * MEGABYTE })
    const upload = async (own: Socket): Promise<void> => {
      for (let bytes = 0; bytes < 3 * MEGABYTE; bytes += PART_BYTES) {
        expect(await own.send(part(new Uint8Array(PART_BYTES)))).toEqual(OK)
      }
    }
    const [old, next] = [await holder(server), await storeSocket(server)]
    await upload(old)
    expect([await next.keep(replacing(await stopForGood(old))), await next.acquire()]).toMatchObject([OK, OK])
    await upload(next)
  })
})

test('K22b: the successor of a readable list is kept at the limit of new lists', async () => {
  const server = await start({}, { keep: newFolder(), keeperLimits: { newAnHour: 1 } })
  const [old, next, third] = [await storeSocket(server), await storeSocket(server), await storeSocket(server)]
  const keep = (own: Socket, fields = {}) => own.ask('keep', { secret: own.secret, on: true, ...fields })
  const replaces = old.secret
  expect([await keep(old), await keep(next, { replaces }), await keep(third, { replaces })]).toEqual([
    OK,
    OK,
    refused('too-many-new-lists'),
  ])
})

test.runIf(hasPostgres)('K22b: of the servers of a database, any gives the place, and only one', async () => {
  const options = { keep: await DATABASE.create(), keeperLimits: { lists: 2 } }
  const [first, ...others] = [await start({}, options), await start({}, options), await start({}, options)]
  const old = await stopForGood(await holder(first))
  for (let k = 0; k < 2; k++) await holder(first)
  const answers = await Promise.all(others.map((server) => succeed(server, old)))
  expect(answers).toEqual(expect.arrayContaining([OK, refused('too-many-lists')]))
})
