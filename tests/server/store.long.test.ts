/** The `store` event, with real sockets and storage: tokens, fencing, limits, and lists of both kinds. */
import { randomBytes } from 'node:crypto'
import { rmSync } from 'node:fs'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { inventoryOf } from '../../server/keeper/folder/inventory.ts'
import type { KeeperLimits } from '../../server/keeper/limits.ts'
import { repairFolder } from '../../server/keeper/leveldb/salvage.ts'
import { KeeperStorage } from '../../server/keeper/leveldb/storage.ts'
import type { ServerLimits } from '../../server/signaling/limits.ts'
import { storeTokenOf } from '../../shared/keeper/encrypted/keys.ts'
import { PART_BYTES, WINDOW_BYTES } from '../../shared/keeper/encrypted/protocol.ts'
import { markerId, createMarker } from '../../shared/wire/link-marker.ts'
import { randomToken, said, start } from './fixture.ts'
import { ENCRYPTED, encryptedFolder, fileIn, put, recordsOf, startKeeper, withStorage } from './folders.ts'
import { filesWith } from './keep-decisions.ts'
import { holder, newKeeper, OK, part, refused, roomHolder, storeSocket } from './store-socket.ts'
import { describeEachStore, FOLDER, type TestStore } from './stores.ts'

const serving =
  (store: TestStore) =>
  async (keeperLimits: Partial<KeeperLimits> = {}, limits: Partial<ServerLimits> = {}, given?: string) => {
    const [keep, logged] = [given ?? (await store.create()), [] as string[]]
    const log = (...entry: unknown[]): void => void logged.push(JSON.stringify(entry))
    return { ...(await start(limits, { keep, keeperLimits, log, trustProxy: true })), keep, logged }
  }

describeEachStore((store) => {
  const serve = serving(store)

  describe('Access to an encrypted list', () => {
    test('K41: a wrong token neither acquires, keeps, stops nor replaces a list', async () => {
      const server = await serve()
      const own = await holder(server)
      const [other, token] = [await storeSocket(server, own.secret), randomToken()]
      for (const ask of [other.acquire, other.keep, other.stop]) {
        expect(await ask({ token })).toEqual(refused('malformed'))
      }
      expect(await other.send({ type: 'read', offset: 0 })).toEqual(refused('fenced'))
      await (await storeSocket(server)).keep({ replaces: { room: own.room, token } })
      expect(await own.send(part('!'))).toEqual(OK)
    })

    test('K11: a second Keep leaves the log as it is', async () => {
      const own = await holder(await serve())
      expect(await own.keep({ checkpoint: Buffer.from('other') })).toEqual(OK)
      expect(await own.log()).toBe('first')
    })

    test('K11: a final Stop whose token cannot be checked does not prevent a later Keep', async () => {
      const own = await storeSocket(await serve())
      await own.keep()
      await own.stop()
      await own.stop({ token: randomToken(), isFinal: true })
      expect(await own.keep()).toEqual(OK)
    })

    test("K41: a request for the log cannot take another member's id", async () => {
      const server = await serve()
      const own = await holder(server)
      const other = await storeSocket(server, own.secret, { tab: newKeeper() })
      expect(await other.acquire({ keeper: own.tab })).toEqual(refused('malformed'))
      for (const keeper of [other.tab, own.status().store!.keeper]) {
        expect(await other.acquire({ keeper })).toEqual(refused('tab-taken'))
      }
      expect(await own.send(part('!'))).toEqual(OK)
    })

    test('K22: a list whose marker has arrived is not kept', async () => {
      const own = await storeSocket(await serve())
      await own.ask('markers', [createMarker(own.secret, randomToken())])
      expect(await own.keep()).toEqual(refused('not-stored'))
    })

    test.each(['final Stop', 'marker', 'final Stop and marker'])(
      'K22: an invented token and %s cannot ban a list',
      async (how) => {
        const own = await storeSocket(await serve())
        const [token, invented] = [randomToken(), randomToken()]
        const keep = { type: 'keep', token, checkpoint: Buffer.from('x'), markerId: markerId(invented) }
        expect(await own.send(keep)).toEqual(OK)
        await Promise.all([
          how.includes('Stop') && own.send({ type: 'stop', token, isFinal: true }),
          how.includes('marker') && own.ask('markers', [createMarker(invented, randomToken())]),
        ])
        await expect.poll(() => own.status().store!.keeps).toBe(false)
        expect(await own.keep()).toEqual(OK)
      },
    )
  })

  describe("A holder's requests", () => {
    test.each([
      ['an oversized part', part(randomBytes(PART_BYTES + 1))],
      ['an invalid signal', { type: 'signal', to: '?', bytes: Buffer.from('x') }],
      ['a request that is no object', 7],
      ['a part of another record', part('x', { isCheckpoint: true })],
      ['a wrong token', { type: 'acquire', token: randomToken(), keeper: newKeeper() }],
    ])('K42: nothing is stored or forwarded after %s', async (_, request) => {
      const own = await holder(await serve())
      await own.send(part('begun', { more: true }))
      const signal = { type: 'signal', to: own.tab, bytes: Buffer.from('agreed') }
      const answers = await Promise.all([request, part('later'), signal].map(own.send))
      expect(answers).toMatchObject([refused('malformed'), { ok: false }, { ok: false }])
      expect(await own.log()).toBe('first')
      expect((own.received as unknown[][]).filter(said('signal'))).toEqual([])
    })

    test('K42: a disconnect frees the log, and deletes its incomplete record', async () => {
      const server = await serve()
      const own = await holder(server)
      const other = await storeSocket(server, own.secret)
      await own.send(part(randomBytes(PART_BYTES), { more: true, isCheckpoint: true }))
      own.socket.disconnect()
      await expect.poll(() => other.status().store).toEqual({ keeps: true, rooms: true, ...store.offer })
      await server.close()
      expect((await store.commands(server.keep).inventory()).lists).toMatchObject([{ bytes: 'first'.length }])
    })

    test('K43: parts of any size arrive over long polling, where base64 makes them larger', async () => {
      const own = await holder(await serve(), randomToken(), { transport: 'polling' })
      const lengths = [1, PART_BYTES / 2, PART_BYTES / 2 - 90, PART_BYTES]
      expect(await Promise.all(lengths.map((length) => own.send(part(randomBytes(length)))))).toEqual([OK, OK, OK, OK])
    })

    test("K21: a holder beyond its address's rate is slowed down, not refused", async () => {
      const server = await serve({}, { storeBytes: { perSecond: 50 * PART_BYTES, burst: 0 } })
      const own = await holder(server)
      for (let k = 0; k < 8; k++) expect(await own.send(part(randomBytes(PART_BYTES)))).toEqual(OK)
      expect(server.counts()).toMatchObject({ 'store-grants': 1, 'store-delayed': 9, 'store-bytes': 8 * PART_BYTES })
    })

    test('K42: a holder that does not wait for delayed answers is fenced, and its address gets no further log', async () => {
      // The Keep and the grant cost one part each.
      const server = await serve({}, { storeBytes: { perSecond: 1, burst: 2 * PART_BYTES + 1 } })
      const own = await holder(server)
      const read = { type: 'read', offset: 0 }
      for (let reads = 1; reads < WINDOW_BYTES / PART_BYTES; reads++) {
        void own.ask('store', read)
        await expect.poll(() => server.counts()['store-reads']).toBe(reads)
      }
      expect(await own.send(read)).toEqual(refused('too-fast'))
      expect(own.status().store).toEqual({ keeps: true, rooms: true, ...store.offer })
      expect(await own.acquire()).toEqual(refused('too-fast'))
    })

    test('K21: a socket that asks for the log too often is refused', async () => {
      const own = await holder(await serve({}, { acquires: { perSecond: 0, burst: 1 } }))
      expect(await own.acquire()).toEqual(refused('too-fast'))
    })
  })

  describe('Limits of encrypted lists', () => {
    test.each([{ listBytes: 100 }, { fullFolderBytes: 0, smallListBytes: 100 }])(
      'K21: a record that never ends is refused and counted at %o',
      async (limits) => {
        const server = await serve(limits)
        const own = await holder(server)
        const endless = part(randomBytes(60), { more: true, isCheckpoint: true })
        expect([await own.send(endless), await own.send(endless)]).toEqual([OK, refused('too-large')])
        expect([await own.log(), server.counts()['refused:list-too-large']]).toEqual(['first', 1])
      },
    )
  })
})

describe('A folder with an encrypted list', () => {
  const serve = serving(FOLDER)

  test('K49: a Keep or Stop with the secret of an encrypted list is refused, and neither stored nor logged', async () => {
    const server = await serve()
    const { ask, secret, status } = await holder(server)
    for (const on of [true, false]) expect(await ask('keep', { secret, on })).toEqual(refused('not-stored'))
    expect(status()).toEqual({
      decidedAt: expect.any(Number),
      store: { keeps: true, rooms: true, keeper: expect.any(String) },
    })
    await server.close()
    for (const text of [secret, storeTokenOf(secret)]) {
      expect(filesWith(server.keep, text)).toEqual([])
      expect(server.logged.join()).not.toContain(text)
    }
  })

  test('K11: a readable list cannot be kept encrypted until it is stopped, which its token does', async () => {
    const own = await storeSocket(await serve())
    await own.ask('keep', { secret: own.secret, on: true })
    expect([await own.keep(), await own.acquire()]).toEqual([refused('not-stored'), refused('not-here')])
    expect([await own.stop(), await own.keep()]).toEqual([OK, OK])
  })

  test('K50: the server reports that it has kept a list readable, also after later decisions and a restart', async () => {
    const server = await serve()
    const [own, other] = [await storeSocket(server), await storeSocket(server)]
    await own.ask('keep', { secret: own.secret, on: true })
    for (const one of [own, other]) for (const press of [one.stop, one.keep, one.stop, one.keep]) await press()
    await server.close()
    const again = await serve({}, {}, server.keep)
    expect((await storeSocket(again, own.secret)).status()).toMatchObject({ hadLink: true, store: { keeps: true } })
    expect((await storeSocket(again, other.secret)).status()).not.toHaveProperty('hadLink')
  })

  test('K21: only readable lists count against the limit on open lists', async () => {
    const server = await serve({ openLists: 1 })
    const held = [await holder(server), await holder(server), await roomHolder(server)]
    const keepReadable = ({ ask, secret }: Awaited<ReturnType<typeof storeSocket>>) => ask('keep', { secret, on: true })
    expect(await keepReadable(await storeSocket(server))).toEqual(OK)
    held.push(await holder(server))
    for (const one of held) expect(await one.send(part('!'))).toEqual(OK)
    expect(await (await fetch(`http://localhost:${server.port}/metrics`)).text()).toContain('kept_lists_open 4')
  })

  test('K30: a nearly full disk refuses new lists and grants, until there is space again', async () => {
    const server = await serve()
    const own = await holder(server)
    const hasSpace = vi.spyOn(KeeperStorage.prototype, 'hasSpace').mockResolvedValue(false)
    onTestFinished(() => hasSpace.mockRestore())
    expect(await own.acquire()).toEqual(refused('not-stored'))
    expect(await (await storeSocket(server)).keep()).toEqual(refused('not-stored'))
    hasSpace.mockRestore()
    expect(await own.log()).toBe('first')
  })

  test('K30: the stored sample opens with all its items', async () => {
    expect(await (await startKeeper(encryptedFolder())).itemsOf(ENCRYPTED)).toEqual(ENCRYPTED.items)
  })

  test('K30: the start after a crash deletes an incomplete record', async () => {
    const folder = encryptedFolder()
    const [before] = (await inventoryOf(folder)).lists
    await (await startKeeper(folder)).close()
    expect((await inventoryOf(folder)).lists).toEqual([{ ...before, bytes: before!.bytes - 5_000 }])
  })

  test('K30: a tab that joined while the folder was in use learns of its list once the folder opens', async () => {
    const previous = await serve({}, {}, encryptedFolder())
    const own = await storeSocket(await serve({}, {}, previous.keep), ENCRYPTED.secret)
    expect(own.status()).toEqual({ noFolder: true })
    await previous.close()
    await expect.poll(() => own.status().store).toEqual({ keeps: true, rooms: true })
  })

  test('K31: pages that outlast their lost table are listed as damaged, invite no secret, and go with a Stop', async () => {
    const folder = encryptedFolder()
    rmSync(fileIn(folder, /\.ldb$/))
    await repairFolder(folder, 'all')
    expect((await inventoryOf(folder)).lists).toMatchObject([{ entries: null, isDamaged: true }])
    const server = await startKeeper(folder)
    const own = await storeSocket(server, ENCRYPTED.secret)
    expect([own.status(), await server.problems()]).toEqual([
      { store: { keeps: false, rooms: true } },
      { 'damaged-folder': 1, 'damaged-list': 1 },
    ])
    expect(await own.stop()).toEqual(OK)
    expect([own.status().keeps, await server.problems()]).toEqual([false, { 'damaged-folder': 1 }])
    await server.close()
    expect(Object.keys(await recordsOf(folder))).toEqual([`decision/${own.room}`, 'expiry', 'purge', 'version'])
  })

  test('K49: an encrypted Keep erases what is left of a damaged readable list', async () => {
    const first = await serve()
    const { ask, secret, room } = await storeSocket(first)
    await ask('keep', { secret, on: true })
    await first.close()
    await withStorage(first.keep, (storage) => storage.write([put(`list/${room}`, secret)]))
    await holder(await serve({}, {}, first.keep), secret)
    expect(filesWith(first.keep, secret)).toEqual([])
  })
})
