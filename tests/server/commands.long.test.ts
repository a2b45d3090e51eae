/** Runs the `flotilla` commands as processes, and checks their output, exit codes and effect on a running server. */
import type { ChildProcess } from 'node:child_process'
import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { describe, expect, test, vi } from 'vitest'
import { ownCertificate } from '../../server/http/certificate.ts'
import { encodeStoreRecord, readStoreRecord } from '../../server/keeper/store-record.ts'
import { DAY } from '../../server/keeper/limits.ts'
import { startServer } from '../../server/server.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { NodeBrowser, type NodeTab } from '../support/node-tab.ts'
import { emptyPage, spawnServer } from '../support/site.ts'
import { isPosix } from '../support/platform.ts'
import { fails, flotilla, succeeds } from './flotilla-command.ts'
import {
  cleanups,
  ENCRYPTED,
  encryptedFolder,
  fileIn,
  filesIn,
  flipped,
  foldersOf,
  newFolder,
  put,
  recordsOf,
  releasedFolder,
  startKeeper,
  withStorage,
} from './folders.ts'
import { holder, roomHolder, storeSocket } from './store-socket.ts'

vi.setConfig({ testTimeout: 90_000 })

const isKept = ({ client: { status } }: NodeTab): boolean =>
  status.leader !== null && status.leader !== status.id && status.voters.length === 1

const { lists } = foldersOf('0.3.0').keeper
const [first, second] = [lists[0]!, lists[1]!]
const idOf = ({ secret }: { readonly secret: string }): string => keysOf(secret).room
const KEEPS = 'This computer keeps a list'

describe("Commands for a keeper's folder", () => {
  test('K32: `backup`, `lists` and `delete` work while the server runs, and `restore` only after it has stopped', async () => {
    const [folder, file] = [releasedFolder(), newFolder()]
    const server = await startKeeper(folder)
    expect(await flotilla(folder, 'backup', file).ended).toEqual(succeeds('Backed up 4 lists'))
    const tab = await new NodeBrowser(server.port).open(first.secret)
    expect(await tab.add('Lamp')).toMatchObject({ ok: true })
    expect(await flotilla(folder, 'delete', `https://example.org/#${first.secret}`).ended).toEqual(
      succeeds(`Deleted the list ${idOf(first)}`),
    )
    expect(await tab.add('Map')).toMatchObject({ ok: true })
    tab.close()
    const { output } = await flotilla(folder, 'lists').ended
    expect(output.match(/^[\w-]{22}(?= .* ok$)/gm)?.toSorted()).toEqual(lists.slice(1).map(idOf).toSorted())
    expect(output).not.toContain(second.secret)
    expect(await flotilla(folder, 'restore', file).ended).toEqual(fails('another process is using it. Stop it first.'))
    await server.close()
    expect(await flotilla(folder, 'restore', file).ended).toEqual(
      succeeds(`The previous contents are in ${folder}.before-restore-`),
    )
    expect(await (await startKeeper(folder)).itemsOf(first)).toEqual(first.items)
  })

  test('K32: `lists`, `backup`, `delete`, `restore` and `repair` cover an encrypted list', async () => {
    const [folder, file, id] = [encryptedFolder(), newFolder(), idOf(ENCRYPTED)]
    expect((await flotilla(folder, 'lists').ended).output).toMatch(new RegExp(`^${id} .* encrypted +\\d+ KB  ok$`, 'm'))
    expect(await flotilla(folder, 'backup', file).ended).toEqual(succeeds('Backed up 1 list'))
    expect(await flotilla(folder, 'delete', id).ended).toEqual(succeeds('Deleted'))
    expect(Object.keys(await recordsOf(folder))).toEqual([`decision/${id}`, 'version'])
    expect(await flotilla(folder, 'restore', file).ended).toEqual(succeeds('Restored 1 list'))
    rmSync(fileIn(folder, /^CURRENT$/))
    expect(await flotilla(folder, 'repair').ended).toEqual(succeeds('was rebuilt'))
    const tab = await new NodeBrowser((await startKeeper(folder)).port).open(ENCRYPTED.secret)
    await tab.until(({ items }) => items.length === ENCRYPTED.items.length)
    expect(await flotilla(folder, 'delete', id).ended).toEqual(succeeds('Deleted'))
    expect(await tab.add('Map')).toMatchObject({ ok: true })
    tab.close()
  })

  test('K32: `lists`, `backup`, `delete` and `restore` cover kept rooms, and an offline `delete` expires none', async () => {
    const [folder, file] = [newFolder(), newFolder()]
    const server = await startKeeper(folder)
    // In a route, the parser for lists' links misses a secret without capital letters.
    const [room, old] = [await roomHolder(server, 'abcdefghijklmnopqrstuw'), await roomHolder(server)]
    await holder(server)
    await server.close()
    await withStorage(folder, async (storage) => {
      const [key, at] = [`store/${old.room}`, Date.now() - 100 * DAY]
      const record = { ...readStoreRecord((await storage.get(key))!)!, roomUse: { at, bytes: 10 } }
      await storage.write([put(key, encodeStoreRecord(record)), put('expiry', `${at} ${Date.now()}`)])
    })
    expect((await flotilla(folder, 'lists').ended).output).toMatch(new RegExp(`^${room.room} .* room +1 KB  ok$`, 'm'))
    expect(await flotilla(folder, 'backup', file).ended).toEqual(succeeds('Backed up 1 list and 2 rooms'))
    expect(await flotilla(folder, 'delete', `https://game.example/#/board/${room.secret}/chat?tab=2`).ended).toEqual(
      succeeds(`Deleted the room ${room.room}`),
    )
    expect(await flotilla(folder, 'lists').ended).toEqual(succeeds('1 list and 1 room in'))
    expect(await flotilla(folder, 'restore', file).ended).toEqual(succeeds('Restored 1 list and 2 rooms'))
    expect(await (await storeSocket(await startKeeper(folder), room.secret)).log()).toBe('first move')
  })

  test('K32: `delete` removes even a damaged list by id while no server runs, and leaves the other lists', async () => {
    const folder = releasedFolder()
    await withStorage(folder, (storage) => storage.write([put(`list/${idOf(first)}`, '{')]))
    expect((await flotilla(folder, 'lists').ended).output).toMatch(new RegExp(`^${idOf(first)} .* damaged$`, 'm'))
    expect(await flotilla(folder, 'delete', idOf(first)).ended).toEqual(succeeds('Deleted'))
    expect(await flotilla(folder, 'delete', `-${'a'.repeat(21)}`).ended).toEqual(fails('no list with this id'))
    const keys = Object.keys(await recordsOf(folder))
    expect(new Set(keys.flatMap((key) => /^journal\/\w+/.exec(key) ?? [])).size).toBe(3)
    expect(keys.filter((key) => key.startsWith('list/'))).toHaveLength(3)
  })

  test('K32: `delete` fails while an app has the folder open, and removes the room once it is closed', async () => {
    const folder = releasedFolder('room')
    await withStorage(folder, async (storage) => {
      await storage.size()
      expect(await flotilla(folder, 'delete', idOf(foldersOf('0.3.0').room)).ended).toEqual(fails('Stop that first'))
      expect(Object.keys(filesIn(folder)).join()).not.toContain('delet')
    })
    expect(await flotilla(folder, 'delete', idOf(foldersOf('0.3.0').room)).ended).toEqual(succeeds('Deleted'))
  })

  test('K31: `repair` rebuilds a folder whose CURRENT file is missing', async () => {
    const folder = releasedFolder()
    rmSync(fileIn(folder, /^CURRENT$/))
    expect(await flotilla(folder, 'repair').ended).toEqual(succeeds('was rebuilt'))
    expect(await recordsOf(folder)).toEqual(await recordsOf(releasedFolder()))
  })
})

describe('flotilla keep', () => {
  test.skipIf(!isPosix)(
    '`flotilla keep` reports a list as kept only once it has arrived, and hands it over despite a second Ctrl-C',
    async () => {
      const { port } = await startKeeper(newFolder())
      const browser = new NodeBrowser(port)
      const secret = await browser.createList('Tent')
      const keep = flotilla(newFolder(), 'keep', `http://localhost:${port}/#${secret}`)
      await keep.prints('There is no copy here yet')
      expect(keep.output()).not.toContain(KEEPS)
      const tab = await browser.open(secret)
      await Promise.all([keep.prints(KEEPS), tab.until(isKept)])
      await interrupt(keep.child, 'SIGINT', tab)
      expect(await tab.add('Lamp')).toMatchObject({ ok: true })
      tab.close()
    },
  )

  test('K66e: `flotilla keep` takes a file with the link, and names a wrong argument only by its position', async () => {
    const [{ port }, file] = [await startKeeper(newFolder()), newFolder()]
    writeFileSync(file, `# Camping\nhttp://localhost:${port}/#${first.secret}\n`)
    await flotilla(newFolder(), 'keep', file).prints(`Connected to http://localhost:${port}/`)
    const ended = await flotilla(newFolder(), 'keep', file, `localhost/#${second.secret}`).ended
    expect(ended).toEqual(fails('Argument 2: That is neither the link of a list nor a file with one. There is no such'))
    expect(ended.output).not.toContain(second.secret)
  })

  test("`flotilla keep` says what keeps a room if the link leads to an app's page", async () => {
    const { port } = await startKeeper(newFolder())
    const ended = await flotilla(newFolder(), 'keep', `http://localhost:${port}/game/#/board/${first.secret}`).ended
    for (const text of ['the link of a room, not of a list', "`keeper: 'server'`"]) expect(ended).toEqual(fails(text))
    expect(ended.output).not.toContain('not as a Flotilla server')
  })

  test('`flotilla keep` fails with the reason if the port is closed or belongs to another program', async () => {
    const [other, closed] = [createServer((_, response) => response.writeHead(404).end()), createServer()]
    const [otherPort, closedPort] = await Promise.all(
      [other, closed].map((server) =>
        once(server.listen(0, '127.0.0.1'), 'listening').then(() => (server.address() as AddressInfo).port),
      ),
    )
    cleanups.push(() => other.close())
    closed.close()
    const links = [`http://127.0.0.1:${closedPort}/#${first.secret}`, `http://127.0.0.1:${otherPort}/#${second.secret}`]
    const ended = await flotilla(newFolder(), 'keep', ...links).ended
    for (const why of [
      'nothing listens at that port',
      'status 404',
      'Is this the link of a room?',
      'Nothing is kept',
    ]) {
      expect(ended).toEqual(fails(why))
    }
    expect(ended.output).not.toContain(KEEPS)
  })

  test.skipIf(!isPosix)(
    '`flotilla keep` refuses a self-signed certificate unless --trust names its fingerprint',
    async () => {
      const certificate = await ownCertificate(null, ['localhost'])
      let httpsPort: unknown
      const log = (_: string, fields?: Readonly<Record<string, unknown>>): void =>
        void (httpsPort ??= fields?.['https'])
      const server = await startServer({
        port: 0,
        host: '127.0.0.1',
        https: { port: 0, ...certificate },
        keep: releasedFolder(),
        log,
      })
      cleanups.push(server.close)
      const link = `https://127.0.0.1:${Number(httpsPort)}/#${first.secret}`
      const { fingerprint256 } = new X509Certificate(certificate.cert)
      expect(await flotilla(newFolder(), 'keep', link, '--trust', 'ab'.repeat(32)).ended).toEqual(
        fails(`--trust ${fingerprint256}`),
      )
      const keep = flotilla(newFolder(), 'keep', link, '--trust', fingerprint256)
      await keep.prints(KEEPS)
      await interrupt(keep.child, 'SIGTERM')
    },
  )

  test.skipIf(!isPosix)('`flotilla keep` keeps serving its other lists when one is damaged', async () => {
    const folder = releasedFolder()
    await withStorage(folder, async (storage) => {
      const [node] = await storage.keysUnder(`node/${idOf(first)}/`)
      const key = `journal/${node}/000000000001`
      await storage.write([put(key, flipped(Buffer.from((await storage.get(key))!), 20))])
    })
    const server = await startKeeper(newFolder())
    const keep = flotilla(
      folder,
      'keep',
      ...[first, second].map(({ secret }) => `http://localhost:${server.port}/#${secret}`),
    )
    await Promise.all([keep.prints('damaged'), keep.prints(`Link 2: ${KEEPS}`)])
    expect(await server.itemsOf(second)).toEqual(second.items)
    await interrupt(keep.child, 'SIGHUP')
  })
})

test.skipIf(!isPosix).each(['SIGINT', 'SIGHUP'] as const)(
  'a server that gets %s twice still hands its list over to the only tab',
  async (signal) => {
    const { child, port } = await spawnServer(emptyPage(), 0, 'localhost', [], { KEEP: releasedFolder() })
    cleanups.push(() => child.kill('SIGKILL'))
    const tab = await new NodeBrowser(port).open(first.secret)
    expect(await tab.add('Lamp')).toMatchObject({ ok: true })
    await interrupt(child, signal, tab)
    expect(await tab.add('Map')).toMatchObject({ ok: true })
    tab.close()
  },
)

/**
 * Expects a graceful exit. With a tab, the signal is repeated in the middle of the hand-over: when the tab has been
 * given a vote.
 */
async function interrupt(child: ChildProcess, signal: NodeJS.Signals, tab?: NodeTab): Promise<void> {
  const exit = once(child, 'exit')
  await tab?.until(isKept)
  child.kill(signal)
  void tab?.until(({ client }) => client.status.voters.length > 1).then(() => child.kill(signal))
  expect(await exit).toEqual([0, null])
}
