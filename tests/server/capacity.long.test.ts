/** A server at its limits: which rooms give way, and what it reports. */
import { randomBytes } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import type { KeeperLimits } from '../../server/keeper/limits.ts'
import { NodeBrowser } from '../support/node-tab.ts'
import { agingServer } from './aging-server.ts'
import { ended, start } from './fixture.ts'
import { newFolder } from './folders.ts'
import { holder, OK, part, peekSocket, refused, roomHolder, storeSocket } from './store-socket.ts'
import { describeEachStore } from './stores.ts'

type RunningServer = { readonly port: number }

const UNUSED = part(' opened', { isUnused: true })
const get = ({ port }: RunningServer, path: string) => fetch(`http://localhost:${port}${path}`)

/** Keeps a room if necessary, appends to its log, and releases it. Returns its secret. */
async function visit(server: RunningServer, parts: readonly unknown[], secret?: string): Promise<string> {
  const own = await storeSocket(server, secret)
  expect([await own.keepRoom(), await own.acquire()]).toMatchObject([OK, OK])
  for (const one of parts) expect(await own.send(one)).toEqual(OK)
  await own.send({ type: 'release' })
  await expect.poll(async () => (await get(server, '/metrics')).text()).toContain('kept_rooms_open 0')
  return own.secret
}

const areKept = (server: RunningServer, secrets: readonly string[]) =>
  Promise.all(secrets.map(async (secret) => (await storeSocket(server, secret)).status().store!.keeps))
const keepAnother = async (server: RunningServer) => (await storeSocket(server)).keepRoom()

describeEachStore((store) => {
  async function serve(keeperLimits: Partial<KeeperLimits> = {}) {
    const keep = await store.create()
    const logged: string[] = []
    const log = (event: string, { why = '' } = {}): void => void logged.push(`${event}: ${why}`)
    const server = await agingServer({ keeperLimits, keep, log })
    return Object.assign(server, { logged })
  }

  describe('Unused rooms', () => {
    test('K54a: the unused room that was visited longest ago gives way, also after a restart', async () => {
      const server = await serve({ rooms: 4 })
      const rooms = [await visit(server, [part(' move')])]
      for (let k = 0; k < 3; k++) rooms.push(await visit(server, [UNUSED]))
      await visit(server, [], rooms[1])
      await server.pass(31)
      await visit(server, [part(' move')])
      expect(await areKept(server, rooms)).toEqual([true, true, false, true])
      await server.restart()
      await visit(server, [part(' move')])
      expect(await areKept(server, rooms)).toEqual([true, true, false, false])
      await visit(server, [part(' move')])
      expect(await keepAnother(server)).toEqual(refused('too-many-lists'))
    })

    test.each([
      ['opened', (server: RunningServer, secret: string) => visit(server, [], secret)],
      ['read', async (server: RunningServer, secret: string) => (await peekSocket(server, secret)).peek()],
    ])('K54a: an unused room gives way only 30 days after it was last %s', async (_, use) => {
      const server = await serve({ rooms: 1 })
      const secret = await visit(server, [UNUSED])
      expect(await keepAnother(server)).toEqual(refused('too-many-lists'))
      await server.pass(20)
      await use(server, secret)
      await server.pass(29.9)
      expect(await keepAnother(server)).toEqual(refused('too-many-lists'))
      await server.pass(0.2)
      expect([await keepAnother(server), await areKept(server, [secret])]).toEqual([OK, [false]])
    })

    test('K54a: a room that has given way can be kept again', async () => {
      const server = await serve({ rooms: 1 })
      const secret = await visit(server, [UNUSED])
      await server.pass(31)
      await visit(server, [UNUSED])
      await server.pass(31)
      const own = await storeSocket(server, secret)
      expect([await own.keepRoom(), await own.log()]).toEqual([OK, 'first'])
    })

    test.each([
      ['a later record of the same visit is not declared unused', [[UNUSED, part(' move')]]],
      ['a later visit does not declare it, like a page of 0.6.0', [[UNUSED], [part(' move')]]],
      ['the record that declares it is incomplete', [[part(' move'), { ...UNUSED, more: true }]]],
    ])('K54a: a room stays if %s', async (_, visits) => {
      const server = await serve({ rooms: 1 })
      let secret: string | undefined
      for (const parts of visits) secret = await visit(server, parts, secret)
      await server.pass(31)
      expect(await keepAnother(server)).toEqual(refused('too-many-lists'))
    })

    test('K54a: an unused room stays while its log is held', async () => {
      const server = await serve({ rooms: 1 })
      const secret = await visit(server, [UNUSED])
      await server.pass(31)
      const own = await storeSocket(server, secret)
      await own.acquire()
      expect([await keepAnother(server), await own.send(part(' move'))]).toEqual([refused('too-many-lists'), OK])
    })

    test('K54a: a list stays even if it is declared unused', async () => {
      const server = await serve({ lists: 1 })
      const own = await holder(server)
      expect([await own.send(UNUSED), await own.send({ type: 'release' })]).toEqual([OK, OK])
      expect(await (await storeSocket(server)).keep()).toEqual(refused('too-many-lists'))
    })

    test('K54a: thirty simultaneous Keeps at a full server each get the place of an unused room', async () => {
      const server = await serve({ rooms: 30, newRoomsAnHour: 100 })
      for (let k = 0; k < 30; k++) await visit(server, [UNUSED])
      await server.pass(31)
      const sockets = await Promise.all(Array.from({ length: 30 }, () => storeSocket(server)))
      expect(await Promise.all(sockets.map((one) => one.keepRoom()))).toEqual(sockets.map(() => OK))
    })

    test('K54a: concurrent Keeps each take the place of one unused room, and none exceeds the limit', async () => {
      const server = await serve({ rooms: 6 })
      for (let k = 0; k < 5; k++) await visit(server, [UNUSED])
      await server.pass(31)
      const sockets = await Promise.all(Array.from({ length: 4 }, () => storeSocket(server)))
      expect(await Promise.all(sockets.map((one) => one.keepRoom()))).toEqual([OK, OK, OK, OK])
      expect(await (await get(server, '/metrics')).text()).toContain('kept_rooms 6')
    })
  })

  test('K52: lowered limits delete nothing, not even unused rooms, and what is kept is still served', async () => {
    const before = await serve()
    const rooms = [await visit(before, [UNUSED]), await visit(before, [UNUSED]), await visit(before, [part(' move')])]
    const lists = [await holder(before), await holder(before)]
    for (const list of lists) await list.send(part('!'))
    await before.pass(31)
    await before.close()
    const server = await start({}, { keeperLimits: { rooms: 2, lists: 1 }, keep: before.keep })
    expect([await keepAnother(server), await (await storeSocket(server)).keep()]).toEqual([
      refused('too-many-lists'),
      refused('too-many-lists'),
    ])
    expect(await areKept(server, [...rooms, ...lists.map(({ secret }) => secret)])).toEqual([
      true,
      true,
      true,
      true,
      true,
    ])
    expect(await (await storeSocket(server, rooms[2])).log()).toBe('first move')
  })

  describe('A full server', () => {
    const health = async (server: RunningServer) => ({
      strict: (await get(server, '/healthz?strict')).status,
      plain: (await get(server, '/healthz')).status,
      metric: /(?<=problems\{kind="full"\} )\d/.exec(await (await get(server, '/metrics')).text())?.[0],
    })
    const [HEALTHY, FULL] = [
      { strict: 200, plain: 200, metric: '0' },
      { strict: 503, plain: 200, metric: '1' },
    ]

    test.each([
      ['lists', holder],
      ['rooms', roomHolder],
    ] as const)('K55: the ninth of ten %s is reported as `full` until one is stopped', async (pool, hold) => {
      const server = await serve({ [pool]: 10 })
      for (let k = 0; k < 8; k++) await hold(server)
      expect(await health(server)).toEqual(HEALTHY)
      const ninth = await hold(server)
      expect(await health(server)).toEqual(FULL)
      const warning = `full: the server has reached 90 % of its limit of 10 ${pool} (KEEP_MAX_${pool.toUpperCase()}`
      expect(server.logged).toContainEqual(expect.stringContaining(warning))
      await ninth.send({ type: 'release' })
      await ninth.stop()
      expect(await health(server)).toEqual(HEALTHY)
    })

    test('K55: a server that refuses rooms says so once, and names the setting', async () => {
      const server = await serve({ rooms: 1 })
      await roomHolder(server)
      for (let k = 0; k < 2; k++) expect(await keepAnother(server)).toEqual(refused('too-many-lists'))
      expect(server.logged.filter((line) => line.includes('refuses'))).toEqual([
        'full: the server refuses new rooms, because it has reached its limit of 1 rooms (KEEP_MAX_ROOMS or `keepMaxRooms`)',
      ])
    })

    test.each([
      ['bytes', holder],
      ['allRoomBytes', roomHolder],
    ] as const)(
      'K55: a log that grows to nine tenths of %s is reported as `full`, also at the next start',
      async (limit, hold) => {
        const before = await serve({ [limit]: 40_000 })
        await (await hold(before)).send(part(randomBytes(36_000)))
        await expect.poll(() => health(before), { timeout: 10_000 }).toEqual(FULL)
        await before.restart()
        expect(await health(before)).toEqual(FULL)
      },
    )
  })
})

test('K55: a server whose open readable lists have reached their limit is reported as `full` until one is closed', async () => {
  const logged: unknown[] = []
  const log = (event: string, { why = '' } = {}): void => void logged.push(`${event}: ${why}`)
  const server = await start({}, { keep: newFolder(), keeperLimits: { openLists: 1 }, log })
  const strict = async () => (await get(server, '/healthz?strict')).status
  await holder(server)
  expect(await strict()).toBe(200)
  const browser = new NodeBrowser(server.port)
  const tab = await browser.open(await browser.createList('Tent'))
  ended.push(() => tab.close())
  expect(await tab.keep(true)).toBeNull()
  await tab.until(({ client: { status } }) => status.leader !== null && status.leader !== status.id)
  const next = await storeSocket(server)
  expect(await next.ask('keep', { secret: next.secret, on: true })).toEqual(refused('too-many-lists'))
  expect(await strict()).toBe(503)
  expect(logged).toContain('full: the server has reached 90 % of its limit of 1 open readable lists')
  expect(await tab.keep(false)).toBeNull()
  await expect.poll(strict, { timeout: 10_000 }).toBe(200)
})
