/** K10: lists that a server keeps, with real signaling and real storage. The tests mostly wait, so they run beside each other. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ClassicLevel } from 'classic-level'
import { afterAll, describe, expect, test, vi } from 'vitest'
import { isKeeper } from '../../shared/mesh/tab-id.ts'
import { startServer, type RunningServer, type ServerOptions } from '../../server/server.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { NodeBrowser, type NodeTab } from '../support/node-tab.ts'
import { joined } from './fixture.ts'

/** Called after all tests, the newest first. */
const ends: (() => unknown)[] = []
afterAll(async () => {
  for (const end of ends.toReversed()) await end()
})

function emptyFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
  ends.push(() => rmSync(folder, { recursive: true }))
  return join(folder, 'lists')
}

async function start(options: Partial<ServerOptions> = { keep: emptyFolder() }): Promise<RunningServer> {
  const server = await startServer({ port: 0, host: 'localhost', ...options })
  ends.push(() => server.close())
  return server
}

/** A list that the server keeps, open in one tab. The keeper leads it. */
async function kept(port: number, ...items: readonly string[]): Promise<{ readonly secret: string; readonly tab: NodeTab }> {
  const browser = new NodeBrowser(port)
  const secret = await browser.found(...items)
  const tab = await browser.open(secret)
  expect(await tab.keep(true)).toBeNull()
  await tab.until(isKept)
  return { secret, tab }
}

/** Another node leads, and is the only voter. */
const isKept = ({ client: { status } }: NodeTab): boolean =>
  status.leader !== null && status.leader !== status.id && status.voters.length === 1

describe.concurrent('a server that keeps lists', () => {
  test('K10: a list that everybody has closed is there for the next one, who can write', async () => {
    const { port } = await start()
    const home = new NodeBrowser(port)
    const secret = await home.found('Tent')
    const first = await home.open(secret)
    await first.add('Lamp')
    expect(await first.keep(true)).toBeNull()
    await first.until(({ client }) => client.status.leader !== null && client.status.leader !== client.status.id)
    first.close()
    const next = await new NodeBrowser(port).open(secret)
    await next.until(({ items }) => items.length === 2)
    expect(await next.add('Rope')).toMatchObject({ ok: true })
    expect(next.items).toContain('Rope')
    next.close()
  })

  test('K10: a list is open once, however many tabs come, and not at all once it was taken back', async () => {
    const { port } = await start()
    const { secret, tab } = await kept(port, 'Tent')
    const { room } = keysOf(secret)
    const keepers = async (as: string): Promise<readonly string[]> => {
      const { answer, socket } = await joined(port, as, room)
      ends.push(() => socket.disconnect())
      return (answer as { readonly tabs: readonly string[] }).tabs.filter(isKeeper)
    }
    expect(await keepers('a')).toHaveLength(1)
    await tab.keep(false)
    expect(await keepers('b')).toEqual([])
    tab.close()
  })

  test('K10: the server is stopped and started again, and has the list', async () => {
    const keep = emptyFolder()
    const server = await start({ keep })
    const { secret, tab } = await kept(server.port, 'Tent')
    tab.close()
    await server.close()
    const { port } = await start({ keep })
    const next = await new NodeBrowser(port).open(secret)
    await next.until(({ items }) => items.length === 1)
    expect(await next.add('Rope')).toMatchObject({ ok: true })
    next.close()
  })

  test('K10: the server is stopped, and the tab that is open goes on alone', async () => {
    const server = await start()
    const { tab } = await kept(server.port, 'Tent')
    await server.close()
    expect(await tab.add('Lamp')).toMatchObject({ ok: true })
    tab.close()
  })

  test('A17: two tabs in use vote beside the keeper, and go on when it is lost', async () => {
    const server = await start()
    const { secret, tab } = await kept(server.port, 'Tent')
    const other = await new NodeBrowser(server.port).open(secret)
    await other.until(({ client }) => client.status.voters.length === 3)
    expect(other.client.status.voters).toContain(tab.client.status.id)
    other.hide()
    await tab.until(isKept)
    expect(await tab.add('Lamp')).toMatchObject({ ok: true })
    for (const one of [other, tab]) one.close()
  })

  test('K10: whoever takes it back has a list that goes on in the tabs, and the server has nothing of it', async () => {
    const keep = emptyFolder()
    const { port } = await start({ keep })
    const { secret, tab } = await kept(port, 'Tent')
    expect(await tab.keep(false)).toBeNull()
    await tab.until(({ client }) => client.status.role === 'leader')
    expect(await tab.add('Lamp')).toMatchObject({ ok: true })
    tab.close()
    const next = await new NodeBrowser(port).open(secret)
    await new Promise((resolve) => next.client.host.options.clock.wake(next.client.host.options.clock.now() + 1_000, () => resolve(null)))
    expect(next.client.phase).toEqual({ at: 'looking' })
    next.close()
  })

  test('K10: a list that is taken back and kept again at the same moment is kept', async () => {
    const { port } = await start()
    const { secret, tab } = await kept(port, 'Tent')
    expect(await Promise.all([tab.keep(false), tab.keep(true)])).toEqual([null, null])
    await tab.until(isKept)
    tab.close()
    const next = await new NodeBrowser(port).open(secret)
    await next.until(({ items }) => items.length === 1)
    next.close()
  })

  test('K10: only a tab with the link of a list can ask for it, and limits have answers', async () => {
    const { port: small } = await start({ keep: emptyFolder(), keeperLimits: { bytes: 0 } })
    const home = new NodeBrowser(small)
    const third = await home.open(await home.found())
    expect(await third.keep(true)).toBe('too-many-lists')
    third.close()
    const { port } = await start({ keep: emptyFolder(), keeperLimits: { lists: 1, newAnHour: 2 } })
    const { tab } = await kept(port)
    const browser = new NodeBrowser(port)
    const second = await browser.open(await browser.found())
    expect(await second.keep(true, 'A'.repeat(22))).toBe('malformed')
    expect(await second.keep(true)).toBe('too-many-lists')
    await tab.keep(false)
    expect(await second.keep(true)).toBeNull()
    await second.keep(false)
    expect(await second.keep(true)).toBe('too-many-new-lists')
    for (const one of [tab, second]) one.close()
  })

  test('a server without a folder keeps nothing and says so', async () => {
    const { port } = await start({})
    const browser = new NodeBrowser(port)
    const tab = await browser.open(await browser.found())
    expect(await tab.keep(true)).toBe('no-keeper')
    tab.close()
  })

  test('A17 I9: both other voters close at the same moment: a newcomer gets the list, and its edits are agreed once one of them is back', async () => {
    const { port } = await start()
    const { secret, tab } = await kept(port, 'Tent')
    const home = new NodeBrowser(port)
    const other = await home.open(secret)
    await other.until(({ client }) => client.status.voters.length === 3)
    for (const one of [tab, other]) one.close()
    const next = await new NodeBrowser(port).open(secret)
    await next.until(({ items }) => items.length === 1)
    const added = next.add('Rope')
    const back = await home.open(secret)
    expect(await added).toMatchObject({ ok: true })
    await back.until(({ items }) => items.length === 2)
    for (const one of [next, back]) one.close()
  })

  test('keep LINK: another computer keeps a list of a server that keeps none', async () => {
    const { port } = await start({})
    const browser = new NodeBrowser(port)
    const secret = await browser.found('Tent')
    const tab = await browser.open(secret)
    const child = spawn(process.execPath, ['--import', 'tsx', 'server/keeper/main.ts', `http://localhost:${port}/#${secret}`], {
      env: { ...process.env, KEEP: emptyFolder() },
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    ends.push(() => child.kill('SIGKILL'))
    await tab.until(isKept)
    tab.close()
    const next = await new NodeBrowser(port).open(secret)
    await next.until(({ items }) => items.length === 1)
    expect(await next.add('Rope')).toMatchObject({ ok: true })
    next.close()
    child.kill('SIGTERM')
    expect(await once(child, 'exit')).toEqual([0, null])
  })
})

// After the others, because it spoils the database of every server in this process.
test('K10: a server with a full disk leaves a list to its tabs, and says so', async () => {
  const told: string[] = []
  const { port } = await start({ keep: emptyFolder(), log: (event) => void told.push(event) })
  const { tab } = await kept(port, 'Tent')
  const batch = vi.spyOn(ClassicLevel.prototype, 'batch').mockRejectedValue(new Error('No space left on device'))
  const added = tab.add('Lamp')
  await tab.until(({ client }) => client.canForceNewCluster)
  expect(await tab.client.forceNewCluster()).toBe(true)
  expect(await added).toMatchObject({ ok: true })
  expect(told).toContain('not-stored')
  batch.mockRestore()
  tab.close()
})
