/** K10: tests the keeper with real signaling and real storage. The tests mostly wait, so they run concurrently. */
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
import { KEEP_KINDS, NodeBrowser, type KeepKind, type NodeTab } from '../support/node-tab.ts'
import { isPosix } from '../support/platform.ts'
import { bundledProgram } from '../support/server-bundle.ts'
import { joined } from './fixture.ts'

/** Cleanup functions, called in reverse order after all tests. */
const cleanups: (() => unknown)[] = []
afterAll(async () => {
  for (const end of cleanups.toReversed()) await end()
})

function emptyFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
  cleanups.push(() => rmSync(folder, { recursive: true }))
  return join(folder, 'lists')
}

async function start(options: Partial<ServerOptions> = { keep: emptyFolder() }): Promise<RunningServer> {
  const server = await startServer({ port: 0, host: 'localhost', ...options })
  cleanups.push(() => server.close())
  return server
}

/** Creates a kept list that is open in one tab and led by the keeper. */
async function createKeptList(
  kind: KeepKind,
  port: number,
  ...items: readonly string[]
): Promise<{ readonly secret: string; readonly tab: NodeTab }> {
  const browser = new NodeBrowser(port)
  const secret = await browser.createList(...items)
  const tab = await browser.open(secret, kind)
  expect(await tab.keep(true)).toBeNull()
  await tab.until(isKept)
  return { secret, tab }
}

/** True if another node, the keeper, is the leader and the only voter. */
const isKept = ({ client: { status } }: NodeTab): boolean =>
  status.leader !== null && status.leader !== status.id && status.voters.length === 1

describe.concurrent.each(KEEP_KINDS)('Keeper, %s', (kind) => {
  test('K10: after all tabs have closed, a new browser gets the kept list and can edit it', async () => {
    const { port } = await start()
    const home = new NodeBrowser(port)
    const secret = await home.createList('Tent')
    const first = await home.open(secret, kind)
    await first.add('Lamp')
    expect(await first.keep(true)).toBeNull()
    await first.until(isKept)
    first.close()
    const next = await new NodeBrowser(port).open(secret)
    await next.until(({ items }) => items.length === 2)
    expect(await next.add('Rope')).toMatchObject({ ok: true })
    expect(next.items).toContain('Rope')
    next.close()
  })

  test('K10: a room has one keeper however many tabs join, and none after a Stop', async () => {
    const { port } = await start()
    const { secret, tab } = await createKeptList(kind, port, 'Tent')
    const { room } = keysOf(secret)
    const keepers = async (as: string): Promise<readonly string[]> => {
      const { answer, socket } = await joined(port, as, room)
      cleanups.push(() => socket.disconnect())
      return (answer as { readonly tabs: readonly string[] }).tabs.filter(isKeeper)
    }
    expect(await keepers('a')).toHaveLength(1)
    await tab.keep(false)
    expect(await keepers('b')).toEqual([])
    tab.close()
  })

  test('K10: a kept list survives a server restart', async () => {
    const keep = emptyFolder()
    const server = await start({ keep })
    const { secret, tab } = await createKeptList(kind, server.port, 'Tent')
    tab.close()
    await server.close()
    const { port } = await start({ keep })
    const next = await new NodeBrowser(port).open(secret)
    await next.until(({ items }) => items.length === 1)
    expect(await next.add('Rope')).toMatchObject({ ok: true })
    next.close()
  })

  test('K10: after a Stop the open tab leads the list, and the server no longer serves it', async () => {
    const keep = emptyFolder()
    const { port } = await start({ keep })
    const { secret, tab } = await createKeptList(kind, port, 'Tent')
    expect(await tab.keep(false)).toBeNull()
    await tab.until(({ client }) => client.status.role === 'leader')
    expect(await tab.add('Lamp')).toMatchObject({ ok: true })
    tab.close()
    const next = await new NodeBrowser(port).open(secret)
    await new Promise((resolve) =>
      next.client.host.options.clock.wake(next.client.host.options.clock.now() + 1_000, () => resolve(null)),
    )
    expect(next.client.phase).toEqual({ at: 'looking' })
    next.close()
  })

  test('K10: a list stays kept when a Stop is immediately followed by a Keep', async () => {
    const { port } = await start()
    const { secret, tab } = await createKeptList(kind, port, 'Tent')
    expect(await Promise.all([tab.keep(false), tab.keep(true)])).toEqual([null, null])
    await tab.until(isKept)
    tab.close()
    const next = await new NodeBrowser(port).open(secret)
    await next.until(({ items }) => items.length === 1)
    next.close()
  })

  test('K10: Keep is refused with a reason for a wrong secret, a full folder, too many lists or too many new lists', async () => {
    const { port: small } = await start({ keep: emptyFolder(), keeperLimits: { bytes: 0 } })
    const home = new NodeBrowser(small)
    const third = await home.open(await home.createList(), kind)
    expect(await third.keep(true)).toBe('too-many-lists')
    third.close()
    const { port } = await start({ keep: emptyFolder(), keeperLimits: { lists: 1, newAnHour: 2 } })
    const { tab } = await createKeptList(kind, port)
    const browser = new NodeBrowser(port)
    const second = await browser.open(await browser.createList(), kind)
    expect(await tab.keep(true, 'A'.repeat(22))).toBe('malformed')
    expect(await second.keep(true)).toBe('too-many-lists')
    await tab.keep(false)
    expect(await second.keep(true)).toBeNull()
    await second.keep(false)
    expect(await second.keep(true)).toBe('too-many-new-lists')
    for (const one of [tab, second]) one.close()
  })

  test('a server without a keeper folder refuses Keep with `no-keeper`', async () => {
    const { port } = await start({})
    const browser = new NodeBrowser(port)
    const tab = await browser.open(await browser.createList(), kind)
    expect(await tab.keep(true)).toBe('no-keeper')
    tab.close()
  })
})

describe.concurrent('Keeper, readable only', () => {
  test('K10: an open tab can still edit a kept list after the server shuts down', async () => {
    const server = await start()
    const { tab } = await createKeptList('readable', server.port, 'Tent')
    await server.close()
    expect(await tab.add('Lamp')).toMatchObject({ ok: true })
    tab.close()
  })

  test('A17: two active tabs vote alongside the keeper, which is the only voter again once one tab is hidden', async () => {
    const server = await start()
    const { secret, tab } = await createKeptList('readable', server.port, 'Tent')
    const other = await new NodeBrowser(server.port).open(secret)
    await other.until(({ client }) => client.status.voters.length === 3)
    expect(other.client.status.voters).toContain(tab.client.status.id)
    other.hide()
    await tab.until(isKept)
    expect(await tab.add('Lamp')).toMatchObject({ ok: true })
    for (const one of [other, tab]) one.close()
  })

  test('A17 I9: when both voting tabs of a kept list close at once, a new tab gets the list, and its edits are agreed once one voter returns', async () => {
    const { port } = await start()
    const { secret, tab } = await createKeptList('readable', port, 'Tent')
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

  test.skipIf(!isPosix)(
    '`flotilla keep LINK` keeps a list from another process when the server has no keeper',
    async () => {
      const { port } = await start({})
      const browser = new NodeBrowser(port)
      const secret = await browser.createList('Tent')
      const tab = await browser.open(secret)
      const child = spawn(
        process.execPath,
        [await bundledProgram('list/keep'), `http://localhost:${port}/#${secret}`],
        {
          env: { ...process.env, KEEP: emptyFolder() },
          stdio: ['ignore', 'pipe', 'inherit'],
        },
      )
      cleanups.push(() => child.kill('SIGKILL'))
      await tab.until(isKept)
      tab.close()
      const next = await new NodeBrowser(port).open(secret)
      await next.until(({ items }) => items.length === 1)
      expect(await next.add('Rope')).toMatchObject({ ok: true })
      next.close()
      child.kill('SIGTERM')
      expect(await once(child, 'exit')).toEqual([0, null])
    },
  )
})

test.concurrent('K40: when both active tabs of an encrypted list close at once, a new tab edits it alone', async () => {
  const { port } = await start()
  const { secret, tab } = await createKeptList('encrypted', port, 'Tent')
  const other = await new NodeBrowser(port).open(secret)
  await other.until(({ client }) => client.status.members.length === 3)
  await other.add('Lamp')
  for (const one of [tab, other]) one.close()
  const next = await new NodeBrowser(port).open(secret)
  expect(await next.add('Rope')).toMatchObject({ ok: true })
  expect(next.items.toSorted()).toEqual(['Lamp', 'Rope', 'Tent'])
  next.close()
})

// Runs after the concurrent tests, because its mock breaks the database of every server in this process.
test.each(KEEP_KINDS)(
  'K10: a keeper with a full disk logs the failure and closes the %s list, so its tab can force a new cluster',
  async (kind) => {
    const events: string[] = []
    const { port } = await start({ keep: emptyFolder(), log: (event) => void events.push(event) })
    const { tab } = await createKeptList(kind, port, 'Tent')
    const batch = vi.spyOn(ClassicLevel.prototype, 'batch').mockRejectedValue(new Error('No space left on device'))
    const added = tab.add('Lamp')
    await tab.until(({ client }) => client.canForceNewCluster)
    expect(await tab.client.forceNewCluster()).toBe(true)
    expect(await added).toMatchObject({ ok: true })
    expect(events).toContain('not-stored')
    batch.mockRestore()
    tab.close()
  },
)
