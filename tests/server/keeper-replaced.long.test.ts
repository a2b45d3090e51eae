/** Tests what keepers do when a list's link is replaced, with real signaling and real storage. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { portsOn } from '../../shared/keeper/ports.ts'
import { RemoteList, type RemoteListState } from '../../server/keeper/remote/remote-list.ts'
import { RemoteServer } from '../../server/keeper/remote/remote-server.ts'
import { inventoryOf } from '../../server/keeper/folder/inventory.ts'
import { KeeperStorage } from '../../server/keeper/leveldb/storage.ts'
import { Problems } from '../../server/problems.ts'
import { startServer, type RunningServer, type ServerOptions } from '../../server/server.ts'
import { systemClock } from '../../shared/adapters/clock.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { createMarker } from '../../shared/wire/link-marker.ts'
import { successorId } from '../../shared/wire/link-proofs.ts'
import { FINAL_STOP } from '../../shared/keeper/decision.ts'
import { KEEP_KINDS, NodeBrowser, type KeepKind, type NodeTab } from '../support/node-tab.ts'
import { storeSocket } from './store-socket.ts'

const ITEM = 'Quince-jelly'
const PATIENTLY = { timeout: 20_000 }

function emptyFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return join(folder, 'lists')
}

async function start(options: Partial<ServerOptions>): Promise<RunningServer> {
  const server = await startServer({ port: 0, host: 'localhost', ...options })
  onTestFinished(() => server.close())
  return server
}

async function open(browser: NodeBrowser, secret: string, kind?: KeepKind): Promise<NodeTab> {
  const tab = await browser.open(secret, kind)
  onTestFinished(() => tab.close())
  return tab
}

async function replace(tab: NodeTab): Promise<string> {
  const replaced = await tab.client.link.replace()
  if (!replaced.ok) throw new Error(replaced.error)
  return replaced.value
}

const isLedByKeeper = ({ client: { status } }: NodeTab): boolean =>
  status.leader !== null && status.leader !== status.id && status.voters.length !== 2

function contains(folder: string, text: string): boolean {
  const files = readdirSync(folder).map((name) => join(folder, name))
  return files.some((file) => statSync(file).isFile() && readFileSync(file).includes(text))
}

/** An encrypted log's bytes wait for the daily purge, so only its records count. */
async function hasList(folder: string, kind: KeepKind, secret: string): Promise<boolean> {
  if (kind === 'readable') return contains(folder, ITEM)
  return (await inventoryOf(folder)).lists.some(({ id }) => id === keysOf(secret).room)
}

const stopped = (kind: string) => ({
  keeps: false,
  store: { keeps: false, rooms: true },
  decidedAt: kind === 'readable' ? FINAL_STOP : expect.any(Number),
  ...(kind === 'readable' && { hadLink: true }),
})

test.each(KEEP_KINDS)(
  'K22: a keeper erases a replaced list by itself, and after a restart still refuses to keep it and tells newcomers (%s)',
  async (kind) => {
    const keep = emptyFolder()
    const server = await start({ keep })
    const home = new NodeBrowser(server.port)
    const secret = await home.createList(ITEM)
    const tab = await open(home, secret, kind)
    await tab.keep(true)
    await tab.until(isLedByKeeper)
    expect(await hasList(keep, kind, secret)).toBe(true)
    await replace(tab)
    expect(tab.client.replica.link.replacedBy).toBeDefined()
    await vi.waitFor(
      async () => expect([await hasList(keep, kind, secret), contains(keep, secret)]).toEqual([false, false]),
      PATIENTLY,
    )
    tab.close()
    await server.close()

    const newcomer = await open(new NodeBrowser((await start({ keep })).port), secret, kind)
    expect(await newcomer.keep(true)).toBe('not-stored')
    expect([newcomer.keepStatus, newcomer.items]).toMatchObject([stopped(kind), []])
    // A `NodeTab` ignores the final Stop, so only the saved marker can have told it.
    expect(newcomer.client.link.isReplaced).toBe(true)
  },
)

test.each(KEEP_KINDS.flatMap((kind) => ['old', 'new'].map((link) => [kind, link] as const)))(
  'K22: a server restored from an earlier backup erases the %s list once the replacing device has opened the %s link',
  async (kind, link) => {
    const [keep, backup] = [emptyFolder(), emptyFolder()]
    const first = await start({ keep })
    const { port } = first
    const home = new NodeBrowser(port)
    const secret = await home.createList(ITEM)
    const before = await open(home, secret, kind)
    await before.keep(true)
    await before.until(isLedByKeeper)
    before.close()
    await first.close()
    cpSync(keep, backup, { recursive: true })

    const second = await start({ keep, port })
    const tab = await open(home, secret, kind)
    expect(await tab.add('Lamp')).toMatchObject({ ok: true })
    const successor = await replace(tab)
    tab.close()
    await second.close()

    await start({ keep: backup, port })
    expect(await hasList(backup, kind, secret)).toBe(true)
    const visitor = await open(home, link === 'old' ? secret : successor)
    await vi.waitFor(async () => expect(await hasList(backup, kind, secret)).toBe(false), PATIENTLY)
    visitor.close()
    const newcomer = await open(new NodeBrowser(port), secret)
    await vi.waitFor(() => expect(newcomer.keepStatus).toMatchObject(stopped(kind)), PATIENTLY)
    expect([newcomer.keepStatus.keeps, newcomer.items]).toEqual([false, []])
  },
)

test.each(KEEP_KINDS.flatMap((kind) => KEEP_KINDS.map((oldKind) => [kind, oldKind] as const)))(
  'K22: a full server keeps the new %s list in place of the old %s one, even if its keeper has not noticed the replacement',
  async (kind, oldKind) => {
    const { port } = await start({ keep: emptyFolder(), keeperLimits: { lists: 1 } })
    const home = new NodeBrowser(port)
    const [old, secret] = [await home.createList(ITEM), await home.createList(ITEM)]
    const [oldTab, tab] = [await open(home, old, oldKind), await open(home, secret, kind)]
    await oldTab.keep(true)
    await oldTab.until(isLedByKeeper)
    expect(await tab.keep(true)).toBe('too-many-lists')
    expect(await tab.keep(true, secret, old)).toBeNull()
    await tab.until(isLedByKeeper)
    expect(oldTab.keepStatus).toEqual(stopped(oldKind))
  },
)

test('K49: a second attempt at Replace link can still choose encryption', async () => {
  const home = new NodeBrowser((await start({ keep: emptyFolder() })).port, { restAfter: Infinity, isKept: true })
  const secret = await home.createList(ITEM)
  const tab = await open(home, secret)
  await tab.add('Lamp')
  const [, second] = await Promise.all([tab.client.link.replace(false), tab.client.link.replace(true)])
  if (!second.ok) throw new Error(second.error)
  const { link } = splitRecords(await home.ports().registry.nodes(keysOf(second.value).room))
  expect(link).toMatchObject({ keptPredecessor: null, encryptedPredecessor: secret })
})

/** Runs `flotilla keep` in this process. */
function keepRemotely(port: number, secret: string, folder = emptyFolder()) {
  const clock = systemClock()
  const storage = new KeeperStorage(folder, new Problems(() => {}))
  const states: RemoteListState['is'][] = []
  const ports = { clock, openPorts: portsOn(storage, clock), purge: () => storage.purge() }
  const server = new RemoteServer(`http://localhost:${port}/`, [])
  const list = new RemoteList({ ...ports, server, secret, onState: ({ is }) => void states.push(is) })
  void list.run()
  const close = (): Promise<void> => list.close().then(() => storage.close())
  onTestFinished(close)
  return { folder, states, storage, close }
}

test('K22: `flotilla keep` erases a replaced list, and still tells newcomers of the replacement', async () => {
  const { port } = await start({})
  const home = new NodeBrowser(port)
  const secret = await home.createList(ITEM)
  const tab = await open(home, secret)
  const { folder, states } = keepRemotely(port, secret)
  await vi.waitFor(() => expect(states).toContain('kept'), PATIENTLY)
  await replace(tab)
  tab.close()
  await vi.waitFor(() => expect(states.at(-1)).toBe('replaced'), PATIENTLY)
  expect([contains(folder, ITEM), contains(folder, secret)]).toEqual([false, false])
  const newcomer = await open(new NodeBrowser(port), secret)
  await newcomer.until(({ client }) => client.link.isReplaced)
  expect(newcomer.items).toEqual([])
})

test('G26: `flotilla keep` learns of a replacement that it missed, from a server that keeps no lists', async () => {
  const { port } = await start({})
  const home = new NodeBrowser(port)
  const secret = await home.createList(ITEM)
  const tab = await open(home, secret)
  await tab.add('Lamp')
  await open(home, await replace(tab))
  tab.close()
  const { states } = keepRemotely(port, secret)
  await vi.waitFor(() => expect(states).toContain('replaced'), PATIENTLY)
})

test('K22: `flotilla keep` retains its copy after a final Stop without proof, and erases it once proof arrives', async () => {
  const [keeping, proving] = [await start({ keep: emptyFolder() }), await start({})]
  const home = new NodeBrowser(keeping.port)
  const secret = await home.createList(ITEM)
  const tab = await open(home, secret)
  expect(await tab.keep(true)).toBeNull()
  const first = keepRemotely(keeping.port, secret)
  const { folder } = first
  await vi.waitFor(() => expect(first.states).toContain('kept'), PATIENTLY)
  tab.close()
  // A Keep that names a predecessor stops that list for good, although its link was never replaced.
  const other = await open(home, await home.createList('Other'))
  expect(await other.keep(true, undefined, secret)).toBeNull()
  await vi.waitFor(() => expect(first.states.at(-1)).toMatch(/replaced$/), PATIENTLY)
  await first.close()
  expect([first.states.at(-1), contains(folder, ITEM)]).toEqual(['reportedly-replaced', true])

  const second = keepRemotely(proving.port, secret, folder)
  await vi.waitFor(() => expect(second.states).toEqual(['reportedly-replaced']), PATIENTLY)
  expect((await inventoryOf(folder)).lists).toMatchObject([{ id: keysOf(secret).room }])
  const socket = await storeSocket(proving)
  socket.socket.emit('markers', [createMarker(secret, successorId(socket.secret))])
  await vi.waitFor(() => expect(second.states.at(-1)).toBe('replaced'), PATIENTLY)
  expect(contains(folder, ITEM)).toBe(false)
})

test('K22: `flotilla keep` still tells newcomers of a replacement after a crash during the deletion', async () => {
  const { port } = await start({})
  const home = new NodeBrowser(port)
  const secret = await home.createList(ITEM)
  const tab = await open(home, secret)
  const { folder, states, storage, close } = keepRemotely(port, secret)
  await vi.waitFor(() => expect(states).toContain('kept'), PATIENTLY)
  const write = storage.write.bind(storage)
  const crashed = new Promise<void>((resolve) => {
    vi.spyOn(storage, 'write').mockImplementation(async (changes) => {
      await write(changes)
      if (!changes.some(({ type, key }) => type === 'del' && key.startsWith('list/'))) return
      resolve()
      await new Promise(() => {})
    })
  })
  await replace(tab)
  await crashed
  await close()
  // Unlike the first server, this one has no marker.
  const restarted = await start({})
  keepRemotely(restarted.port, secret, folder)
  const newcomer = await open(new NodeBrowser(restarted.port), secret)
  await vi.waitFor(() => expect(newcomer.client.link.isReplaced).toBe(true), PATIENTLY)
})
