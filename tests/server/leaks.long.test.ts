/** What stays in memory and on disk after many tabs have come and gone, and after many edits. */
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { systemClock } from '../../shared/adapters/clock.ts'
import { portsOn } from '../../server/keeper/ports.ts'
import { seatedBy } from '../../server/keeper/local-signaling.ts'
import { serveList } from '../../server/keeper/list-member.ts'
import { KeeperStorage } from '../../server/keeper/storage.ts'
import { createList } from '../../client/tab/create-list.ts'
import { balance } from '../support/balancer.ts'
import { NodeBrowser } from '../support/node-tab.ts'
import { bytesOf } from '../../client/tab/encode-command.ts'
import { ended, joined, mint, start } from './fixture.ts'

setFlagsFromString('--expose-gc')
const collect = runInNewContext('gc') as () => void

/** In MB, after everything unreachable was collected. */
async function heap(): Promise<number> {
  for (let k = 0; k < 3; k++) {
    collect()
    await new Promise((resolve) => setImmediate(resolve))
  }
  return process.memoryUsage().heapUsed / 1024 / 1024
}

/** Half of the rounds warm up. What the other half leaves behind is returned, in MB. */
async function leftBy(rounds: number, play: (round: number) => Promise<void>): Promise<number> {
  for (let k = 0; k < rounds / 2; k++) await play(k)
  const before = await heap()
  for (let k = rounds / 2; k < rounds; k++) await play(k)
  return (await heap()) - before
}

test('a thousand tabs join and leave, and the server has forgotten them', async () => {
  const { port } = await start({ connects: { perSecond: 10_000, burst: 10_000 } })
  const left = await leftBy(50, async () => {
    const room = mint()
    const tabs = await Promise.all(Array.from({ length: 20 }, (_, k) => joined(port, `tab${k}`, room)))
    for (const { socket } of tabs) socket.disconnect()
  })
  expect(left).toBeLessThan(3)
  const health = async (): Promise<{ rooms: number; tabs: number }> => (await fetch(`http://localhost:${port}/healthz`)).json()
  await expect.poll(health).toMatchObject({ rooms: 0, tabs: 0 })
})

test('a kept list is opened and closed a hundred times, and leaves nothing in memory', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
  ended.push(() => rmSync(folder, { recursive: true }))
  const [storage, clock] = [new KeeperStorage(join(folder, 'lists')), systemClock()]
  const openPorts = portsOn(storage, clock)
  const items = Array.from({ length: 200 }, (_, k) => ({ text: `Item ${k}`, done: false }))
  const founded = await createList(openPorts().ports, 'Camping', false, items)
  if (!founded.ok) throw new Error(founded.error.type)
  const takeSeat = () => ({ joined: { tabs: [], ice: [] }, signal() {}, leave() {} })
  const left = await leftBy(100, async () => {
    const list = await serveList(openPorts(), founded.value, (request) => seatedBy(takeSeat, request, clock, () => {}), true)
    await list.close(0)
  })
  expect(left).toBeLessThan(3)
  await storage.close()
  clock.close()
})

/** Timers, sockets and requests of this process. */
const pending = (): number => process.getActiveResourcesInfo().length

test('twenty tabs lose their connection 25 times, and connections, timers and memory are as many as before', async () => {
  const server = await start({ connects: { perSecond: 10_000, burst: 10_000 } }, { host: '127.0.0.1' })
  const { port, cut, close } = await balance([server.port])
  ended.push(close)
  const open = async () => {
    const browsers = [new NodeBrowser(port), new NodeBrowser(port)]
    const secret = await browsers[0]!.found('Tent')
    return Promise.all(browsers.map((browser) => browser.open(secret)))
  }
  const tabs = (await Promise.all(Array.from({ length: 10 }, open))).flat()
  const areTogether = (connections: number): boolean =>
    server.counts()['joined'] === connections && tabs.every(({ client }) => client.status.peers.length === 1)
  const resources: number[] = []
  const left = await leftBy(26, async (round) => {
    await expect.poll(() => areTogether((round + 1) * tabs.length), { interval: 20 }).toBe(true)
    resources.push(pending())
    cut()
  })
  const most = (some: readonly number[]): number => Math.max(...some)
  expect(left).toBeLessThan(3)
  expect(most(resources.slice(13))).toBeLessThanOrEqual(most(resources.slice(0, 13)) + 5)
  for (const tab of tabs) tab.close()
})

/** A browser whose storage is that of a keeper, on a real disk. */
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

test('after ten thousand edits, memory and the folder of the keeper are as large as after half of them', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
  ended.push(() => rmSync(folder, { recursive: true }))
  const storage = new KeeperStorage(join(folder, 'lists'))
  const browser = new BrowserOnDisk((await start()).port, storage)
  const tab = await browser.open(await browser.found())
  const sizes: number[] = []
  const left = await leftBy(50, async () => {
    const texts = Array.from({ length: 100 }, (_, k) => `${k} `.padEnd(500, 'tent '))
    await Promise.all(texts.map((text) => tab.add(text)))
    const { items } = tab.client.replica.agreed.view()
    await Promise.all(items.map(({ id }) => tab.client.submit(bytesOf({ type: 'delete', id }, tab.client.replica.level))))
    sizes.push(readdirSync(folder, { recursive: true }).reduce((sum, name) => sum + statSync(join(folder, String(name))).size, 0))
  })
  expect(tab.items).toEqual([])
  expect(left).toBeLessThan(3)
  expect(Math.max(...sizes.slice(25))).toBeLessThanOrEqual(1.2 * Math.max(...sizes.slice(0, 25)))
  tab.close()
  await storage.close()
})
