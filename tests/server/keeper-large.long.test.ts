/** K21: a server's limits stop an inflated list. */
import { expect, test } from 'vitest'
import { MEGABYTE } from '../../server/signaling/limits.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { NodeBrowser } from '../support/node-tab.ts'
import { newFolder } from './folders.ts'
import { start } from './fixture.ts'

test.each([
  ['in the journal', 'readable', ['x'.repeat(15_000)]],
  ['in the encrypted log', 'encrypted', ['x'.repeat(15_000)]],
  ['only in memory', 'readable', Array.from({ length: 1_000 }, () => [])],
] as const)(
  'K21: a list whose unfinished union is too large %s is closed and counted, and its tab loses nothing',
  async (_, kind, sessions) => {
    const { port, counts } = await start({}, { keep: newFolder(), keeperLimits: { listBytes: MEGABYTE / 4 } })
    const browser = new NodeBrowser(port)
    const tab = await browser.open(await browser.createList('Tent'), kind)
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
