/** K21: a server's limits stop an inflated list, but admit the largest valid one. */
import { expect, test } from 'vitest'
import { createList } from '../../client/tab/create-list.ts'
import { systemClock } from '../../shared/adapters/clock.ts'
import { portsOn } from '../../shared/keeper/ports.ts'
import { KeeperStorage } from '../../server/keeper/storage.ts'
import { MEGABYTE } from '../../server/signaling/limits.ts'
import { LIMITS } from '../../shared/limits.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { NodeBrowser } from '../support/node-tab.ts'
import { newFolder } from './folders.ts'
import { start } from './fixture.ts'

test('K21: a new tab gets the largest valid list from the keeper and edits it without hitting any limit', async () => {
  const keep = newFolder()
  const [storage, clock] = [new KeeperStorage(keep), systemClock()]
  // Each character takes three bytes.
  const items = Array.from({ length: LIMITS.items - 1 }, () => ({ text: '帆'.repeat(LIMITS.itemText), done: false }))
  const created = await createList(portsOn(storage, clock)().ports, 'Camping', false, items)
  if (!created.ok) throw new Error(created.error.type)
  await storage.close()
  clock.close()

  const { port, counts } = await start({}, { keep })
  const tab = await new NodeBrowser(port).open(created.value)
  expect(await tab.add('Lamp')).toMatchObject({ ok: true })
  await tab.until(({ client }) => client.replica.agreed.size === LIMITS.items)
  tab.close()
  expect(Object.keys(counts()).filter((event) => /^hung-up|^refused:(?!not-here)/.test(event))).toEqual([])
})

test.each([
  ['in the journal', ['x'.repeat(15_000)]],
  ['only in memory', Array.from({ length: 1_000 }, () => [])],
])(
  'K21: a list whose unfinished union is too large %s is closed and counted, and its tab loses nothing',
  async (_, sessions) => {
    const { port, counts } = await start({}, { keep: newFolder(), keeperLimits: { listBytes: MEGABYTE / 4 } })
    const browser = new NodeBrowser(port)
    const tab = await browser.open(await browser.createList('Tent'))
    expect(await tab.keep(true)).toBeNull()
    await tab.until(
      ({ client: { status } }) => status.leader !== null && status.leader !== status.id && status.voters.length === 1,
    )
    expect(await tab.add('Lamp')).toMatchObject({ ok: true })
    const part = { type: 'union', more: true, time: 0, sessions, forgottenAt: null, commands: [] }
    for (let at = 0; at < 20; at++) void tab.client.submit(packCommand({ ...part, at }))
    await expect.poll(() => counts()['refused:list-too-large'], { timeout: 15_000 }).toBe(1)
    await tab.until(({ client }) => client.canForceNewCluster)
    expect(await tab.client.forceNewCluster()).toBe(true)
    expect(await tab.add('Rope')).toMatchObject({ ok: true })
    expect(tab.items.toSorted()).toEqual(['Lamp', 'Rope', 'Tent'])
    tab.close()
  },
)
