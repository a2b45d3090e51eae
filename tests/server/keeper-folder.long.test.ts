/** Tests how a server handles a folder that is old, foreign, in use or damaged, and what it reports to the operator. */
import { mkdirSync, readdirSync, rmSync, statfsSync, symlinkSync, writeFileSync } from 'node:fs'
import { statfs } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'
import { openRoom } from '../../library/room/open-in-node.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { NodeBrowser } from '../support/node-tab.ts'
import { isPosix } from '../support/platform.ts'
import {
  changeFile,
  fileIn,
  filesIn,
  flipped,
  foldersOf,
  modeOf,
  newFolder,
  put,
  recordsOf,
  releasedFolder,
  startKeeper,
  withStorage,
  type KeeperServer,
} from './folders.ts'

vi.mock('node:fs/promises', async (original) => {
  const real = await original<{ readonly statfs: typeof statfs }>()
  return { ...real, statfs: vi.fn(real.statfs) }
})

const { lists } = foldersOf('0.3.0').keeper
const first = lists[0]!
const { room } = keysOf(first.secret)
const COUNTER = { start: { count: 0 }, commands: { count: (state: { count: number }) => ++state.count } }
const SOON = { timeout: 10_000 }

async function expectServed(server: KeeperServer, expected = lists): Promise<void> {
  expect(await Promise.all(expected.map(server.itemsOf))).toEqual(expected.map(({ items }) => items))
}

describe.concurrent("a keeper's folder", () => {
  test.skipIf(!isPosix)(
    'K30: the lists in a folder written by 0.3.0 open intact, and the folder gets mode 700',
    async () => {
      const folder = releasedFolder()
      const server = await startKeeper(folder)
      await expectServed(server)
      expect([await server.problems(), modeOf(folder)]).toEqual([{}, 0o700])
    },
  )

  test.skipIf(!isPosix)(
    'K30: the room in a folder written by 0.3.0 opens intact, and the folder gets mode 700',
    async () => {
      const [folder, { port }] = [releasedFolder('room'), await startKeeper(newFolder())]
      const opened = await openRoom({ ...COUNTER, link: `http://localhost:${port}/`, folder })
      expect([opened.link.split('#')[1], await opened.do.count(), modeOf(folder)]).toEqual([
        foldersOf('0.3.0').room.secret,
        foldersOf('0.3.0').room.count + 1,
        0o700,
      ])
      await opened.leave()
    },
  )

  test.skipIf(!isPosix)('K30: a new keeper folder has mode 700', async () => {
    const folder = newFolder()
    await recordsOf(folder)
    expect(modeOf(folder)).toBe(0o700)
  })

  test.each([['20261224.log'], ['123456.log'], ['notes.txt']])(
    'K30: a folder with only %s is refused and left untouched',
    async (name) => {
      const folder = newFolder()
      mkdirSync(folder)
      writeFileSync(join(folder, name), 'Not ours')
      const before = [filesIn(folder), modeOf(folder)]
      const server = await startKeeper(folder)
      expect(server.failure()).toContain(`files that are not Flotilla's (${name})`)
      expect([filesIn(folder), modeOf(folder)]).toEqual(before)
    },
  )

  test.skipIf(!isPosix)(
    'K30: a database opens beside a foreign file, unless LevelDB would delete that file',
    async () => {
      const folder = releasedFolder()
      writeFileSync(join(folder, 'notes.txt'), 'Not ours')
      const server = await startKeeper(folder)
      expect([await server.problems(), server.events[0], modeOf(folder)]).toEqual([{}, 'not-private', 0o755])
      await server.close()
      writeFileSync(join(folder, '20261224.log'), 'Not ours')
      await expect(recordsOf(folder)).rejects.toThrow('(20261224.log)')
    },
  )

  test('K30: a folder in which the creation of the database was interrupted counts as empty', async () => {
    const folder = newFolder()
    mkdirSync(join(folder, 'lost+found'), { recursive: true })
    for (const name of ['LOCK', 'LOG', 'MANIFEST-000001']) writeFileSync(join(folder, name), '')
    expect(Object.keys(await recordsOf(folder))).toEqual(['version'])
  })

  test('K30: a folder without a CURRENT file is refused, left untouched, and reported in the log, /healthz and /metrics', async () => {
    const folder = releasedFolder()
    rmSync(join(folder, 'CURRENT'))
    const before = filesIn(folder)
    const { failure, events, get } = await startKeeper(folder)
    expect(filesIn(folder)).toEqual(before)
    expect(failure()).toContain('CURRENT is missing')
    expect(events).toContain('no-keeper')
    expect(await (await get('/healthz')).json()).toMatchObject({
      ok: false,
      problems: { 'no-keeper': 1 },
      failures: { 'no-keeper': 1 },
    })
    expect(await (await get('/metrics')).text()).toMatch(
      /failures_total{kind="no-keeper"} 1\n[^]*problems{kind="no-keeper"} 1\n/,
    )
    const statuses = ['/healthz', '/readyz', '/healthz?strict', '/readyz?strict'].map(
      async (path) => (await get(path)).status,
    )
    expect(await Promise.all(statuses)).toEqual([200, 200, 503, 503])
  })

  // These obstacles also stop root, which permission bits do not.
  test.skipIf(!isPosix).each([
    ['a file', (path: string) => writeFileSync(path, '')],
    ['a link to a missing volume', (path: string) => symlinkSync(`${path}-unmounted`, path)],
  ])('K30: a folder that cannot be created below %s is reported at startup, until it can be', async (_, obstruct) => {
    const parent = newFolder()
    obstruct(parent)
    const server = await startKeeper(join(parent, 'lists'))
    expect(server.events).toEqual(['no-keeper', 'listening'])
    expect([await server.problems(), (await server.get('/readyz')).status]).toEqual([{ 'no-keeper': 1 }, 200])
    rmSync(parent)
    await vi.waitFor(async () => expect(await server.problems()).toEqual({}), SOON)
    expect(readdirSync(dirname(parent))).toEqual([])
  })

  test('K30: a server whose folder is locked serves a waiting tab as soon as the other server has stopped', async () => {
    const folder = releasedFolder()
    const old = await startKeeper(folder)
    const next = await startKeeper(folder)
    expect(next.failure()).toContain('another process is using it')
    const tab = await new NodeBrowser(next.port).open(first.secret)
    await tab.until(({ client }) => client.status.signaling === 'up')
    await old.close()
    await tab.until(({ items }) => items.length === first.items.length)
    expect([await next.problems(), (await next.get('/healthz?strict')).status]).toEqual([{}, 200])
    tab.close()
  })

  test('K31: a flipped bit in a LevelDB table loses no list, and is reported until the damaged files are removed', async () => {
    const folder = releasedFolder()
    changeFile(fileIn(folder, /\.ldb$/), (bytes) => flipped(bytes, bytes.length >> 1))
    const server = await startKeeper(folder)
    await expectServed(server)
    expect(server.events).toContain('damaged-folder')
    await server.close()
    const restarted = await startKeeper(folder)
    expect(await restarted.problems()).toEqual({ 'damaged-folder': 1 })
    rmSync(fileIn(dirname(folder), /^lists\.damaged-/), { recursive: true })
    await vi.waitFor(async () => expect(await restarted.problems()).toEqual({}), SOON)
  })

  test('K31: a truncated LevelDB table is moved aside and reported, and the lists in other files are still served', async () => {
    const folder = releasedFolder()
    changeFile(fileIn(folder, /\.ldb$/), (bytes) => bytes.subarray(0, bytes.length >> 1))
    const { LOCK: _, ...damaged } = filesIn(folder)
    const server = await startKeeper(folder)
    await expectServed(server, lists.slice(3))
    expect(await server.problems()).toMatchObject({ 'damaged-folder': 1 })
    expect(filesIn(fileIn(dirname(folder), /^lists\.damaged-/))).toMatchObject(damaged)
  })

  test.each([
    ['is not JSON', (text: string) => text.slice(1)],
    ['has the wrong secret', (text: string) => text.replace(first.secret, lists[1]!.secret)],
  ])('K31: a list record that %s disables only that list, until a user presses Keep again', async (_, damage) => {
    const folder = releasedFolder()
    await withStorage(folder, async (storage) => {
      await storage.write([put(`list/${room}`, damage(Buffer.from((await storage.get(`list/${room}`))!).toString()))])
    })
    const server = await startKeeper(folder)
    await expectServed(server, lists.slice(1))
    expect(await server.problems()).toEqual({ 'damaged-list': 1 })
    const tab = await new NodeBrowser(server.port).open(first.secret)
    expect(await tab.keep(true)).toBeNull()
    await tab.until(({ items }) => items.length === first.items.length)
    expect(await server.problems()).toEqual({})
    tab.close()
  })

  test.each(['node/', 'room-of/', 'machine', 'person'])(
    'K31: all lists are still served when the records under %s are unreadable',
    async (prefix) => {
      const folder = releasedFolder()
      await withStorage(folder, async (storage) =>
        storage.write((await storage.keysUnder(prefix)).map((key) => put(prefix + key, '{"'))),
      )
      const server = await startKeeper(folder)
      await expectServed(server)
      const tab = await new NodeBrowser(server.port).open(first.secret)
      expect(await tab.add('Lamp')).toMatchObject({ ok: true })
      expect(server.events.includes('damaged-record')).toBe(prefix !== 'room-of/')
      tab.close()
    },
  )

  test('K31: a table that is damaged while the database is open is repaired when a read hits the damage', async () => {
    const folder = releasedFolder()
    const intact = await recordsOf(folder)
    await withStorage(folder, async (storage) => {
      await storage.size()
      // The first byte is the size of a compressed block, so LevelDB itself notices this.
      const table = readdirSync(folder)
        .filter((name) => name.endsWith('.ldb'))
        .toSorted()[0]!
      changeFile(join(folder, table), (bytes) => flipped(bytes, 0))
      expect(await storage.keysUnder('')).toEqual(Object.keys(intact))
      expect(storage.problems.current).toEqual({ 'damaged-folder': 1 })
    })
  })

  test('K31: damage in the folder of a room is repaired, and the app gets a process warning', async () => {
    const [folder, { port }] = [releasedFolder('room'), await startKeeper(newFolder())]
    changeFile(fileIn(folder, /\.log$/), (bytes) => flipped(bytes, bytes.length >> 1))
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
    const opened = await openRoom({ ...COUNTER, link: `http://localhost:${port}/`, folder })
    expect(await opened.do.count()).toBe(foldersOf('0.3.0').room.count + 1)
    expect(warn).toHaveBeenCalledWith(expect.stringContaining('nothing is lost'), {
      type: 'FlotillaWarning',
      code: 'damaged-folder',
    })
    warn.mockRestore()
    await opened.leave()
  })

  test.skipIf(!isPosix)('K30: a folder that is removed under a running server is reported', async () => {
    const folder = releasedFolder()
    const server = await startKeeper(folder)
    rmSync(folder, { recursive: true })
    await vi.waitFor(async () => expect(await server.problems()).toEqual({ 'folder-lost': 1 }), SOON)
  })
})

// Runs after the concurrent tests, because every server in this process sees the mocked full disk.
test('K30: a full disk is reported before any write fails, and resolved once there is space again', async () => {
  const folder = releasedFolder()
  vi.mocked(statfs).mockResolvedValue(Object.assign(statfsSync(folder), { bavail: 0 }))
  const server = await startKeeper(folder)
  expect(await server.problems()).toEqual({ 'disk-full': 1 })
  expect(await (await server.get('/metrics')).text()).toContain('flotilla_problems{kind="disk-full"} 1')
  vi.mocked(statfs).mockReset()
  await expect.poll(server.problems, SOON).toEqual({})
  expect(server.events.filter((event) => event !== 'listening')).toEqual(['disk-full', 'resolved'])
})

test('K30: a full disk is reported at startup even if the folder does not exist yet', async () => {
  vi.mocked(statfs).mockImplementation(async (path) => Object.assign(statfsSync(path), { bavail: 0 }) as never)
  const problems = await (await startKeeper(newFolder())).problems()
  vi.mocked(statfs).mockReset()
  expect(problems).toEqual({ 'disk-full': 1 })
})
