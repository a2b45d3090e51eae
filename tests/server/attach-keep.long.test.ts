/** `attachSignaling` with a folder for rooms, and the Vite plug-in's folder. */
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { createServer as createVite } from 'vite'
import { expect, onTestFinished, test, vi } from 'vitest'
import flotilla from '../../library/vite.ts'
import { attachSignaling, type SignalingOptions } from '../../server/attach.ts'
import { KeeperService } from '../../server/keeper/service.ts'
import { hasPostgres } from '../support/postgres.ts'
import { ended, start } from './fixture.ts'
import { newFolder } from './folders.ts'
import { OK, refused, roomHolder, storeSocket } from './store-socket.ts'
import { DATABASE } from './stores.ts'

const path = '/flotilla/socket.io/'

async function attach(options: SignalingOptions) {
  const http = createServer()
  const attached = attachSignaling(http, options)
  ended.push(() => attached.close().then(() => void http.close()))
  await once(http.listen(0, 'localhost'), 'listening')
  return { http, port: (http.address() as AddressInfo).port, close: () => attached.close() }
}

function processWarnings(): readonly string[] {
  const warnings: string[] = []
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((text) => void warnings.push(String(text)))
  onTestFinished(() => spy.mockRestore())
  return warnings
}

test('K51e: attached signaling keeps a room for the next server in its folder, and refuses every list', async () => {
  const keep = newFolder()
  const first = await attach({ keep })
  const { secret } = await roomHolder(first, undefined, { path })
  const list = await storeSocket(first, undefined, { path })
  expect(await list.keep()).toEqual(refused('no-keeper'))
  expect(await list.ask('keep', { secret: list.secret, on: true })).toEqual(refused('no-keeper'))
  await first.close()
  expect(await (await storeSocket(await start({}, { keep }), secret)).log()).toBe('first move')
})

test('K51e: attached signaling without a folder offers no store', async () => {
  expect((await storeSocket(await attach({}), undefined, { path })).status()).toEqual({})
})

test('K51a: attached signaling keeps the rooms of another origin only if `keepRooms` names it', async () => {
  const options = { path, headers: { origin: 'https://game.example' } }
  for (const [keepRooms, answer] of [
    [undefined, refused('no-keeper')],
    [['https://Game.example/'], OK],
    ['*', OK],
  ] as const) {
    const own = await storeSocket(await attach({ keep: newFolder(), keepRooms }), undefined, options)
    expect(await own.keepRoom()).toEqual(answer)
  }
})

test.each([
  [{ keep: true }, /`keep` must be the path of a folder/],
  [{ keep: 'rooms', keepRooms: ['game.example'] }, /`keepRooms` must be/],
  [{ keep: 'rooms', keepRoomsDays: 0 }, /`keepRoomsDays` must be/],
  [{ keep: 'rooms', keepMaxRooms: '10' }, /`keepMaxRooms` must be/],
  [{ keep: 'rooms', keepMaxMb: 0 }, /`keepMaxMb` must be/],
  [{ keep: 'postgres://app:pa/ss@localhost/app' }, /`keep` must be a folder, or an address/],
])('attachSignaling throws for the options %j', (options, message) => {
  expect(() => attachSignaling(createServer(), options as SignalingOptions)).toThrow(message)
})

test.runIf(hasPostgres)(
  'K60: attachSignaling keeps rooms in a database, and warns of a wrong password without it',
  async () => {
    const keep = await DATABASE.create()
    const first = await attach({ keep })
    const { secret } = await roomHolder(first, undefined, { path })
    await first.close()
    expect(await (await storeSocket(await attach({ keep }), secret, { path })).log()).toBe('first move')
    const warnings = processWarnings()
    await storeSocket(await attach({ keep: keep.replace(/:pa55.*@/, ':hunter2@') }), secret, { path })
    expect(warnings).toEqual([expect.stringMatching(/in postgres:\/\/127\S+: password authentication failed/)])
    expect(warnings.join()).not.toContain('hunter2')
  },
)

test('K55: attachSignaling keeps no more rooms than keepMaxRooms, and warns that it is full', async () => {
  const warnings = processWarnings()
  const server = await attach({ keep: newFolder(), keepMaxRooms: 1 })
  await roomHolder(server, undefined, { path })
  expect(await (await storeSocket(server, undefined, { path })).keepRoom()).toEqual(refused('too-many-lists'))
  expect(warnings).toEqual(
    ['has reached 90 %', 'refuses new rooms'].map((text) => expect.stringMatching(`${text}.*1 rooms.*keepMaxRooms`)),
  )
})

test('K51e: a socket that connects while the folder opens gets a join answer with the store', async () => {
  const { promise: isJoining, resolve } = deferred()
  const open = KeeperService.open.bind(KeeperService)
  const spy = vi.spyOn(KeeperService, 'open').mockImplementation((options) => isJoining.then(() => open(options)))
  onTestFinished(() => spy.mockRestore())
  const server = await attach({ keep: newFolder() })
  const waiting = storeSocket(server, undefined, { path })
  // A socket that is not made to wait has joined by the time that a later one has joined another server.
  await storeSocket(await start())
  await storeSocket(await start())
  resolve()
  const own = await waiting
  expect([own.received, own.status().store]).toEqual([[], { keeps: false, rooms: true }])
})

test('K51e: a folder that is in use causes a warning, and connected sockets are told once it is free', async () => {
  const [keep, warnings] = [newFolder(), processWarnings()]
  const first = await attach({ keep })
  const { secret } = await roomHolder(first, undefined, { path })
  const own = await storeSocket(await attach({ keep }), secret, { path })
  expect([own.status(), warnings]).toEqual([
    { noFolder: true },
    [`Rooms cannot be kept in ${keep}: another process is using it.`],
  ])
  await first.close()
  await expect.poll(() => own.status().store, { timeout: 10_000 }).toEqual({ keeps: true, rooms: true })
})

test('K51e: signaling that is attached while its predecessor closes waits for the folder', async () => {
  const [keep, warnings] = [newFolder(), processWarnings()]
  const first = await attach({ keep })
  const { secret } = await roomHolder(first, undefined, { path })
  const { promise: mayClose, resolve } = deferred()
  const spy = vi.spyOn(KeeperService.prototype, 'close')
  spy.mockImplementationOnce(function (this: KeeperService) {
    return mayClose.then(() => this.close())
  })
  onTestFinished(() => spy.mockRestore())
  void first.close()
  const waiting = storeSocket(await attach({ keep }), secret, { path })
  // An attempt that does not wait has failed by the time that another server has opened a folder and written to it.
  await roomHolder(await start({}, { keep: newFolder() }))
  resolve()
  expect([await (await waiting).log(), warnings]).toEqual(['first move', []])
})

test("K51e: the Vite plug-in keeps a room in Vite's cache, through a restart and without a warning", async () => {
  const [cacheDir, warnings] = [newFolder(), processWarnings()]
  const vite = await createVite({
    root: join(cacheDir, '..'),
    cacheDir,
    configFile: false,
    logLevel: 'silent',
    server: { port: 0, host: 'localhost', watch: null },
    plugins: [flotilla()],
  })
  ended.push(() => vite.close())
  await vite.listen()
  const address = (): AddressInfo => vite.httpServer!.address() as AddressInfo
  const { secret } = await roomHolder(address(), undefined, { path })
  await vite.restart()
  expect(await (await storeSocket(address(), secret, { path })).log()).toBe('first move')
  expect([existsSync(join(cacheDir, 'flotilla-rooms/CURRENT')), warnings]).toEqual([true, []])
})

function deferred(): { readonly promise: Promise<void>; readonly resolve: () => void } {
  let resolve = (): void => {}
  const promise = new Promise<void>((done) => (resolve = done))
  return { promise, resolve }
}
