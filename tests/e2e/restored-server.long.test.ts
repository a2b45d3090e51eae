/** In real browsers: the keeper's data folder is restored from a backup, or lost, while no tab has the list open. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { startServer, type RunningServer } from '../../server/server.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { enableKeeper, KEEPER_KINDS, untilServerLeads } from '../support/enable-keeper.ts'
import { builtPage } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const folder = mkdtempSync(join(tmpdir(), 'restored-'))
const keep = join(folder, 'lists')
let server: RunningServer

async function start(port: number): Promise<void> {
  server = await startServer({ port, host: 'localhost', keep, dist: await builtPage() })
}

async function restart(whileStopped: () => void): Promise<void> {
  await server.close()
  whileStopped()
  await start(server.port)
}

const environment = new TestEnvironment(async () => {
  await start(0)
  return { url: `http://localhost:${server.port}/`, close: () => server.close() }
})
afterAll(async () => {
  await environment.close()
  rmSync(folder, { recursive: true })
})

const items = async (tab: Tab): Promise<readonly string[]> => (await tab.shown()).map(({ text }) => text)

test.each(KEEPER_KINDS)(
  'G10c G11: edits from before and after the keeper is restored from a backup merge into one list in both browsers (%s keeper)',
  (kind) =>
    environment.play(async (scenario) => {
      const visit = async (person: string, name: string, ...texts: readonly string[]): Promise<Tab> => {
        const tab = await scenario.open(person, name, first.link)
        for (const text of texts) {
          await tab.add(text)
          await untilAgreed(scenario, tab, text)
        }
        return tab
      }
      const first = await scenario.createList('ann', 'Ann', 'Camping')
      await first.add('Tent')
      await enableKeeper(first, kind)
      await untilServerLeads(scenario, first)
      await first.close()
      const backup = join(folder, `${kind} backup`)
      await restart(() => cpSync(keep, backup, { recursive: true }))

      await (await visit('ann', 'Ann before the restore', 'Lamp')).close()
      await restart(() => {
        rmSync(keep, { recursive: true })
        cpSync(backup, keep, { recursive: true })
      })

      const ben = await visit('ben', 'Ben', 'Rope', 'Stove')
      const ann = await visit('ann', 'Ann after the restore', 'Map')
      for (const tab of [ann, ben]) {
        await expect.poll(async () => (await items(tab)).toSorted()).toEqual(['Lamp', 'Map', 'Rope', 'Stove', 'Tent'])
      }
      expect(await items(ann)).toEqual(await items(ben))
    }),
)

test.each(KEEPER_KINDS)(
  'K12: after the server has lost its folder, the notice says so, and its button lets edits commit again (%s keeper)',
  (kind) =>
    environment.play(async (scenario) => {
      const first = await scenario.createList('ann', 'Ann', 'Market')
      await enableKeeper(first, kind)
      await untilServerLeads(scenario, first)
      await first.close()
      await restart(() => rmSync(keep, { recursive: true }))
      const ann = await scenario.open('ann', 'Ann again', first.link)
      await ann.add('Figs')
      await ann.page
        .locator('.notice', { hasText: 'does not have the list' })
        .getByRole('button', { name: 'Keep it here' })
        .click()
      await untilAgreed(scenario, ann, 'Figs')
    }),
)

test.each(KEEPER_KINDS)(
  'K30: when the server cannot open its folder, the notice says whom to ask (%s keeper)',
  (kind) =>
    environment.play(async (scenario) => {
      const first = await scenario.createList('ann', 'Ann', 'Market')
      await enableKeeper(first, kind)
      await untilServerLeads(scenario, first)
      await first.close()
      await restart(() => rmSync(join(keep, 'CURRENT')))
      const ann = await scenario.open('ann', 'Ann again', first.link)
      await ann.add('Figs')
      await ann.page
        .locator('.notice', { hasText: 'its copy of the list is unavailable. Ask whoever runs it.' })
        .waitFor()
      await ann.close()
      await restart(() => rmSync(keep, { recursive: true }))
    }),
)
