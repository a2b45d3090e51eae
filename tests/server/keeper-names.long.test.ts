/** People who are never connected together learn each other's names from a keeper, with real signaling and storage. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { KeeperStorage } from '../../server/keeper/leveldb/storage.ts'
import { Problems } from '../../server/problems.ts'
import { startServer, type ServerOptions } from '../../server/server.ts'
import { KeeperRegistry } from '../../shared/keeper/registry.ts'
import { announcePerson } from '../../shared/list-client/queries.ts'
import { putFact } from '../../shared/supervisor/records.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { KEEP_KINDS, NodeBrowser, type KeepKind, type NodeTab } from '../support/node-tab.ts'
import { newFolder } from './folders.ts'

const namesIn = ({ client }: NodeTab): string[] => client.names.all.map(({ name }) => name).toSorted()
const keeperOf = ({ client }: NodeTab) => client.host.routes.peers.find(({ hello }) => hello.device === 'server')?.hello

async function start(options: Partial<ServerOptions>) {
  const server = await startServer({ port: 0, host: 'localhost', ...options })
  onTestFinished(() => server.close())
  return server
}

async function browserOf(port: number, name: string): Promise<NodeBrowser> {
  const browser = new NodeBrowser(port)
  await browser.ports().registry.setPersonName(name)
  return browser
}

async function open(browser: NodeBrowser, secret: string, kind?: KeepKind): Promise<NodeTab> {
  const tab = await browser.open(secret, kind)
  onTestFinished(() => tab.close())
  return tab
}

/** Closes the tab once the keeper has these names, and a later edit is durable. */
async function closeWith(tab: NodeTab, ...names: readonly string[]): Promise<void> {
  await expect
    .poll(() =>
      keeperOf(tab)
        ?.names?.map(({ name }) => name)
        .toSorted(),
    )
    .toEqual(names)
  await tab.until(({ client: { status } }) => status.leader !== null && status.leader !== status.id)
  await tab.add('Milk')
  expect(namesIn(tab)).toEqual(names)
  tab.close()
}

/** Ana has kept a list and left. */
async function keptList(kind: KeepKind) {
  const keep = newFolder()
  const server = await start({ keep })
  const ana = await browserOf(server.port, 'Anastasia')
  const secret = await ana.createList('Tent')
  const tab = await open(ana, secret, kind)
  expect(await tab.keep(true)).toBeNull()
  await closeWith(tab, 'Anastasia')
  return { keep, server, ana, secret }
}

describe.each(KEEP_KINDS)('a list that is kept %s', (kind) => {
  test('K23: a name reaches a later visitor after a restart of the server, and stays there without the server', async () => {
    const { keep, server, secret } = await keptList(kind)
    await server.close()
    const files = readdirSync(keep, { recursive: true, encoding: 'utf8' }).map((name) => join(keep, name))
    const hasName = files.some((file) => statSync(file).isFile() && readFileSync(file).includes('Anastasia'))
    expect(hasName).toBe(kind === 'readable')

    const restarted = await start({ keep, port: server.port })
    const ben = await browserOf(server.port, 'Ben')
    await closeWith(await open(ben, secret, kind), 'Anastasia', 'Ben')
    await restarted.close()
    expect(namesIn(await open(ben, secret, kind))).toEqual(['Anastasia', 'Ben'])
  })

  test('K23b: a changed and a cleared name replace the one that another browser has stored', async () => {
    const { server, ana, secret } = await keptList(kind)
    const ben = await browserOf(server.port, 'Ben')
    await closeWith(await open(ben, secret, kind), 'Anastasia', 'Ben')
    for (const name of ['Ana', '']) {
      const tab = await open(ana, secret, kind)
      await tab.until(() => keeperOf(tab) !== undefined)
      announcePerson(tab.client, { ...tab.client.host.person, name })
      await closeWith(tab, name, 'Ben')
      await closeWith(await open(ben, secret, kind), name, 'Ben')
    }
  })

  test('K23d: after Replace link, a newcomer learns the name of a person who had only the old link', async () => {
    const { server, secret } = await keptList(kind)
    const ben = await browserOf(server.port, 'Ben')
    const old = await open(ben, secret, kind)
    await old.add('Rope')
    const replaced = await old.client.link.replace()
    if (!replaced.ok) throw new Error(replaced.error)
    old.close()
    const successor = await open(ben, replaced.value, kind)
    expect(await successor.keep(true, replaced.value, secret)).toBeNull()
    await closeWith(successor, 'Anastasia', 'Ben')

    const cem = await open(await browserOf(server.port, ''), replaced.value, kind)
    await expect.poll(() => namesIn(cem)).toEqual(['Anastasia', 'Ben'])
    expect(cem.client.names.all.find(({ name }) => name === 'Anastasia')!.node).toBeNull()
    expect(successor.client.names.offered).toBeUndefined()
  })
})

test.each([
  ['damaged', '["ana","An'],
  ['oversized', JSON.stringify(Array.from({ length: 20_000 }, (_, k) => [`p${k}`, 'Ana', null, k]).flat())],
])(
  'K23c: a keeper whose record of names is %s serves the list, and a page supplies the names again',
  async (_, text) => {
    const { keep, server, secret } = await keptList('readable')
    const ben = await browserOf(server.port, 'Ben')
    await closeWith(await open(ben, secret), 'Anastasia', 'Ben')
    await server.close()
    const storage = new KeeperStorage(keep, new Problems(() => {}))
    await putFact(new KeeperRegistry(storage), keysOf(secret).room, 'names', text)
    await storage.close()

    await start({ keep, port: server.port })
    const newcomer = await open(await browserOf(server.port, ''), secret)
    await closeWith(newcomer)
    expect(newcomer.items).toContain('Tent')
    await closeWith(await open(ben, secret), 'Anastasia', 'Ben')
  },
)

test('K23: a tab goes on announcing a changed name after it has forced a new cluster', async () => {
  const { port } = await start({})
  const ana = await browserOf(port, 'Ana')
  const secret = await ana.createList('Tent')
  const first = await open(ana, secret)
  await first.add('Rope')
  const ben = await open(await browserOf(port, 'Ben'), secret)
  await ben.until(() => ben.items.length === 2)
  first.crash()
  announcePerson(ben.client, { ...ben.client.host.person, name: 'Benjamin' })
  await expect.poll(() => ben.client.canForceNewCluster).toBe(true)
  expect(await ben.client.forceNewCluster()).toBe(true)
  expect(ben.client.host.person.name).toBe('Benjamin')
})
