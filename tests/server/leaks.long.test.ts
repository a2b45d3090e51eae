/** Leak tests: memory and disk use after many joins, reconnects and edits. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { systemClock } from '../../shared/adapters/clock.ts'
import { portsOn } from '../../shared/keeper/ports.ts'
import { localSignaling } from '../../server/keeper/readable/local-signaling.ts'
import { serveList } from '../../shared/keeper/list-member.ts'
import { KeeperStorage } from '../../server/keeper/leveldb/storage.ts'
import { createList } from '../../client/tab/create-list.ts'
import { balance } from '../support/balancer.ts'
import { NodeBrowser } from '../support/node-tab.ts'
import { bytesOf } from '../../client/tab/encode-command.ts'
import { ended, joined, randomToken, start } from './fixture.ts'

setFlagsFromString('--expose-gc')
const collect = runInNewContext('gc') as () => void

/** The heap size in MB after garbage collection. */
async function heap(): Promise<number> {
  for (let k = 0; k < 3; k++) {
    collect()
    await new Promise((resolve) => setImmediate(resolve))
  }
  return process.memoryUsage().heapUsed / 1024 / 1024
}

/** Runs half of the rounds as a warm-up, and returns the heap growth in MB over the other half. */
async function heapGrowth(rounds: number, play: (round: number) => Promise<void>): Promise<number> {
  for (let k = 0; k < rounds / 2; k++) await play(k)
  const before = await heap()
  for (let k = rounds / 2; k < rounds; k++) await play(k)
  return (await heap()) - before
}

test('the server retains no memory, rooms or tabs after a thousand tabs join and leave', async () => {
  const { port } = await start({ connects: { perSecond: 10_000, burst: 10_000 } })
  const growth = await heapGrowth(50, async () => {
    const room = randomToken()
    const tabs = await Promise.all(Array.from({ length: 20 }, (_, k) => joined(port, `tab${k}`, room)))
    for (const { socket } of tabs) socket.disconnect()
  })
  expect(growth).toBeLessThan(3)
  const health = async (): Promise<{ rooms: number; tabs: number }> =>
    (await fetch(`http://localhost:${port}/healthz`)).json()
  await expect.poll(health).toMatchObject({ rooms: 0, tabs: 0 })
})

test('opening and closing a kept list a hundred times leaks no memory', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
  ended.push(() => rmSync(folder, { recursive: true }))
  const [storage, clock] = [new KeeperStorage(join(folder, 'lists')), systemClock()]
  const openPorts = portsOn(storage, clock)
  const items = Array.from({ length: 200 }, (_, k) => ({ text: `Item ${k}`, done: false }))
  const created = await createList(openPorts().ports, 'Camping', false, items)
  if (!created.ok) throw new Error(created.error.type)
  const takeSeat = () => ({ joined: { tabs: [], ice: [] }, signal() {}, leave() {} })
  const growth = await heapGrowth(100, async () => {
    const list = await serveList(openPorts(), created.value, {
      signalingFor: (request) => localSignaling(takeSeat, request, clock, () => {}),
      hasUnlimitedSignals: true,
    })
    await list.close(0)
  })
  expect(growth).toBeLessThan(3)
  await storage.close()
  clock.close()
})

/** The number of active timers, sockets and requests in this process. */
const pending = (): number => process.getActiveResourcesInfo().length

test('twenty tabs that reconnect 25 times leak no connections, timers or memory', async () => {
  const server = await start({ connects: { perSecond: 10_000, burst: 10_000 } }, { host: '127.0.0.1' })
  const { port, cut, close } = await balance([server.port])
  ended.push(close)
  const open = async () => {
    const browsers = [new NodeBrowser(port), new NodeBrowser(port)]
    const secret = await browsers[0]!.createList('Tent')
    return Promise.all(browsers.map((browser) => browser.open(secret)))
  }
  const tabs = (await Promise.all(Array.from({ length: 10 }, open))).flat()
  ended.push(() => tabs.forEach((tab) => tab.close()))
  const areTogether = (connections: number): boolean =>
    server.counts()['joined'] === connections && tabs.every(({ client }) => client.status.peers.length === 1)
  const resources: number[] = []
  const growth = await heapGrowth(26, async (round) => {
    await expect.poll(() => areTogether((round + 1) * tabs.length), { interval: 20 }).toBe(true)
    resources.push(pending())
    cut()
  })
  const most = (some: readonly number[]): number => Math.max(...some)
  expect(growth).toBeLessThan(3)
  expect(most(resources.slice(13))).toBeLessThanOrEqual(most(resources.slice(0, 13)) + 5)
})

/** A browser that uses a keeper's storage, on a real disk. */
class BrowserOnDisk extends NodeBrowser {
  readonly #openPorts: ReturnType<typeof portsOn>

  constructor(port: number, storage: KeeperStorage) {
    super(port)
    this.#openPorts = portsOn(storage, this.clock)
  }

  override ports() {
    return this.#openPorts().ports
  }
}

test("memory and the keeper's journal do not grow between 5,000 and 10,000 edits", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
  ended.push(() => rmSync(folder, { recursive: true }))
  const storage = new KeeperStorage(join(folder, 'lists'))
  const browser = new BrowserOnDisk((await start()).port, storage)
  const tab = await browser.open(await browser.createList())
  const sizes: number[] = []
  const growth = await heapGrowth(50, async () => {
    const texts = Array.from({ length: 100 }, (_, k) => `${k} `.padEnd(500, 'tent '))
    await Promise.all(texts.map((text) => tab.add(text)))
    const { items } = tab.client.replica.agreed.view()
    await Promise.all(
      items.map(({ id }) => tab.client.submit(bytesOf({ type: 'delete', id }, tab.client.replica.level))),
    )
    // The files' size is a sawtooth whose peaks depend on when LevelDB flushes, so count the live records.
    const records = await storage.under('journal/')
    sizes.push(records.reduce((sum, [, bytes]) => sum + bytes.length, 0))
  })
  expect(tab.items).toEqual([])
  expect(growth).toBeLessThan(3)
  // Without log compaction the size would double.
  expect(Math.max(...sizes.slice(25))).toBeLessThan(1.2 * Math.max(...sizes.slice(0, 25)))
  tab.close()
  await storage.close()
})
