/**
 * A server that keeps lists: the cost of closed lists, and the latency of opening and editing one, compared with
 * y-websocket's server on LevelDB. No browser takes part.
 */
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { WebSocket } from 'ws'
import { WebsocketProvider } from 'y-websocket'
import * as Y from 'yjs'
import { createList } from '../../client/tab/create-list.ts'
import { systemClock } from '../../shared/adapters/clock.ts'
import { portsOn } from '../../shared/keeper/ports.ts'
import { KeeperRegistry } from '../../shared/keeper/registry.ts'
import type { KeyChange } from '../../shared/keeper/key-value.ts'
import { openDirect } from '../support/direct-links.ts'
import { NodeBrowser, type NodeTab } from '../support/node-tab.ts'
import { emptyPage, spawnServer } from '../support/site.ts'
import { p50, round, spread } from './figures.ts'
import type { Figures } from './figures.ts'
import { importKeeperModule } from './keeper-module.ts'
import { memoryOf, processorOf } from './server-cost.ts'
import { startYWebsocket } from './y-site.ts'

const { KeeperStorage } =
  await importKeeperModule<typeof import('../../server/keeper/leveldb/storage.ts')>('storage.ts')

const LISTS = [0, 1_000, 10_000]
const ITEMS = 50
const OPENINGS = 30
const EDITS = 100
const IDLE_MS = 5_000

export async function keeper(): Promise<Figures> {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
  try {
    let all: Figures = {}
    let secrets: readonly string[] = []
    for (const count of LISTS) {
      secrets = [...secrets, ...(await fill(join(folder, 'lists'), count - secrets.length))]
      all = { ...all, ...(await whileClosed(join(folder, 'lists'), count, secrets)) }
    }
    all = { ...all, ...spread('keeper_none_edit_ms', await editsWithoutKeeper()) }
    return { ...all, ...(await compareWithYWebsocket(join(folder, 'theirs'), all)) }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** Stores new lists as a keeper has them. Returns their secrets. */
async function fill(folder: string, count: number): Promise<readonly string[]> {
  const first = new KeeperStorage(folder)
  await new KeeperRegistry(first).machine()
  await first.close()
  const storage = new BatchedStorage(folder)
  const clock = systemClock()
  const { ports } = portsOn(storage, clock)()
  const items = Array.from({ length: ITEMS }, (_, k) => ({ text: `Item ${k}`, done: false }))
  const secrets: string[] = []
  for (let k = 0; k < count; k++) {
    const created = await createList(ports, `List ${k}`, false, items)
    if (created.ok) secrets.push(created.value)
  }
  await storage.writeAll()
  await storage.close()
  clock.close()
  return secrets
}

/** Batches all writes into one, so that setup waits for the disk only once. */
class BatchedStorage extends KeeperStorage {
  readonly #changes: KeyChange[] = []

  override async write(changes: readonly KeyChange[]): Promise<void> {
    this.#changes.push(...changes)
  }

  writeAll(): Promise<void> {
    return super.write(this.#changes)
  }
}

async function whileClosed(folder: string, count: number, secrets: readonly string[]): Promise<Figures> {
  const startedAt = performance.now()
  const { child, port } = await spawnServer(emptyPage(), 0, 'localhost', [], { KEEP: folder })
  const start = performance.now() - startedAt
  const before = processorOf(child)
  await new Promise((resolve) => setTimeout(resolve, IDLE_MS))
  const cores = (processorOf(child) - before) / (IDLE_MS / 1_000)
  const figures = {
    [`keeper_${count}_start_ms`]: Math.round(start),
    [`keeper_${count}_mb`]: Math.round(memoryOf(child)),
    [`keeper_${count}_cores`]: round(cores, 3),
  }
  const times = secrets.length === 0 ? null : await openingsOf(port, secrets)
  const ended = once(child, 'exit')
  child.kill()
  await ended
  return times === null
    ? figures
    : {
        ...figures,
        ...spread(`keeper_${count}_open_ms`, times.openings),
        ...spread(`keeper_${count}_edit_ms`, times.edits),
      }
}

/** Measures the time to open a closed list, and the time until an edit in one tab is agreed in another. */
async function openingsOf(
  port: number,
  secrets: readonly string[],
): Promise<{ readonly openings: number[]; readonly edits: number[] }> {
  const openings: number[] = []
  for (const secret of secrets.slice(0, OPENINGS)) {
    const startedAt = performance.now()
    const tab = await new NodeBrowser(port).open(secret)
    await tab.until(({ items }) => items.length >= ITEMS)
    openings.push(performance.now() - startedAt)
    tab.close()
  }
  const [one, other] = [
    await new NodeBrowser(port).open(secrets.at(-1)!),
    await new NodeBrowser(port).open(secrets.at(-1)!),
  ]
  return { openings, edits: await exchange(one, other) }
}

/** Two tabs of a list that no server keeps, with direct links. */
async function editsWithoutKeeper(): Promise<readonly number[]> {
  const { child, port } = await spawnServer(emptyPage(), 0, 'localhost', [])
  const [first, second] = [
    new NodeBrowser(port, { openChannel: openDirect }),
    new NodeBrowser(port, { openChannel: openDirect }),
  ]
  const secret = await first.createList(...Array.from({ length: ITEMS }, (_, k) => `Item ${k}`))
  const [one, other] = [await first.open(secret), await second.open(secret)]
  await one.until(({ client }) => client.status.voters.length === 2)
  const edits = await exchange(one, other)
  const ended = once(child, 'exit')
  child.kill()
  await ended
  return edits
}

/** How long each edit of one tab takes until the other has it agreed. */
async function exchange(one: NodeTab, other: NodeTab): Promise<number[]> {
  const edits: number[] = []
  for (const tab of [one, other]) await tab.until(({ items }) => items.length >= ITEMS)
  for (let k = 0; k < EDITS; k++) {
    const startedAt = performance.now()
    const seen = other.until(({ items }) => items.length > ITEMS + k)
    await one.add(`edit ${k}`)
    await seen
    edits.push(performance.now() - startedAt)
  }
  for (const tab of [one, other]) tab.close()
  return edits
}

async function compareWithYWebsocket(folder: string, ours: Figures): Promise<Figures> {
  const server = await startYWebsocket(folder)
  const open = (name: string) => {
    const doc = new Y.Doc()
    // Otherwise clients in one process would sync over BroadcastChannel and bypass the server.
    const provider = new WebsocketProvider(server.url, name, doc, {
      WebSocketPolyfill: WebSocket as unknown as typeof globalThis.WebSocket,
      disableBc: true,
    })
    return { doc, provider, items: doc.getArray<string>('items') }
  }
  const has = (items: Y.Array<string>, count: number) =>
    new Promise<void>((resolve) => {
      const check = (): void => {
        if (items.length < count) return
        items.unobserve(check)
        resolve()
      }
      items.observe(check)
      check()
    })
  const [openings, edits]: [number[], number[]] = [[], []]
  for (let k = 0; k < OPENINGS; k++) {
    const first = open(`list-${k}`)
    await new Promise<void>((resolve) => first.provider.once('sync', () => resolve()))
    first.items.push(Array.from({ length: ITEMS }, (_, i) => `Item ${i}`))
    const copy = open(`list-${k}`)
    await has(copy.items, ITEMS)
    for (const { provider } of [first, copy]) provider.destroy()
    const startedAt = performance.now()
    const next = open(`list-${k}`)
    await has(next.items, ITEMS)
    openings.push(performance.now() - startedAt)
    next.provider.destroy()
  }
  const [one, other] = [open('list-0'), open('list-0')]
  for (const { items } of [one, other]) await has(items, ITEMS)
  for (let k = 0; k < EDITS; k++) {
    const startedAt = performance.now()
    one.items.push([`edit ${k}`])
    await has(other.items, ITEMS + k + 1)
    edits.push(performance.now() - startedAt)
  }
  for (const { provider } of [one, other]) provider.destroy()
  await server.close()
  return {
    ...spread('y_server_open_ms', openings),
    ...spread('y_server_edit_ms', edits),
    keeper_open_over_y: round(ours['keeper_1000_open_ms_p50']! / p50(openings)),
    keeper_edit_over_y: round(ours['keeper_1000_edit_ms_p50']! / p50(edits)),
  }
}
