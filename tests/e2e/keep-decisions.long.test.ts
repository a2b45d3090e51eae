/** Keep and Stop in real browsers, when the hand-over fails or the server's folder is lost or restored. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Locator } from 'playwright-core'
import { afterAll, test } from 'vitest'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { keepIt, untilServerLeads } from '../support/keep-it.ts'
import { AWAY } from '../support/offline-environment.ts'
import { serveSiteApart, type SiteApart } from '../support/site.ts'
import { Stage, type Scene } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const parent = mkdtempSync(join(tmpdir(), 'keeper-'))
const [folder, backup] = [join(parent, 'lists'), join(parent, 'backup')]
let site: SiteApart
const stage = new Stage(async () => (site = await serveSiteApart({ KEEP: folder })))
afterAll(async () => {
  await stage.close()
  rmSync(parent, { recursive: true })
})

async function keptList(scene: Scene, name: string): Promise<Tab> {
  scene.expectTrouble(AWAY)
  const tab = await scene.found('ann', 'Ann', name)
  await tab.add('Tent')
  await keepIt(tab)
  return tab
}

async function share({ page }: Tab): Promise<Locator> {
  await page.getByRole('button', { name: 'Share' }).click()
  return page.getByRole('dialog', { name: 'Share' })
}

async function restartAfter(change: () => void): Promise<void> {
  await site.kill()
  change()
  await site.restart()
}

const keepsNothing = async (): Promise<boolean> => /^flotilla_kept_lists 0$/m.test(await (await fetch(`${site.url}metrics`)).text())

test('K12: whoever presses Stop and closes the page at once can write at the next visit', () =>
  stage.play(async (scene) => {
    const tab = await keptList(scene, 'Closed at once')
    const { link } = tab
    await (await share(tab)).getByRole('button', { name: 'Stop keeping it there' }).click()
    await tab.close()
    const again = await scene.open('ann', 'Ann again', link)
    await again.add('Lamp')
    await untilAgreed(scene, again, 'Tent', 'Lamp')
    await scene.until('the server keeps nothing', keepsNothing)
  }))

test('K12: the browser that pressed Stop repeats it to a server that was restored to an earlier time', () =>
  stage.play(async (scene) => {
    const tab = await keptList(scene, 'Restored')
    await restartAfter(() => cpSync(folder, backup, { recursive: true }))
    const sheet = await share(tab)
    await sheet.getByText('This server keeps the list, too').waitFor()
    await sheet.getByRole('button', { name: 'Stop keeping it there' }).click()
    await sheet.getByRole('button', { name: 'Keep it on this server, too' }).waitFor()
    const { link } = tab
    await tab.close()
    await restartAfter(() => {
      rmSync(folder, { recursive: true })
      cpSync(backup, folder, { recursive: true })
    })
    const again = await scene.open('ann', 'Ann again', link)
    await scene.until('the server keeps nothing', keepsNothing)
    await again.add('Lamp')
    await untilAgreed(scene, again, 'Tent', 'Lamp')
  }))

test('K12: a server that has lost its folder gets a list back with one press', () =>
  stage.play(async (scene) => {
    const tab = await keptList(scene, 'Emptied')
    const { link } = tab
    await tab.close()
    await restartAfter(() => rmSync(folder, { recursive: true }))
    const again = await scene.open('ann', 'Ann again', link)
    await again.add('Lamp')
    const sheet = await share(again)
    await sheet.getByText('This server does not have the list').waitFor()
    await sheet.getByRole('button', { name: 'Keep it on this server, too' }).click()
    await sheet.getByText('This server keeps the list, too').waitFor()
    await again.page.keyboard.press('Escape')
    await untilAgreed(scene, again, 'Tent', 'Lamp')
    await untilServerLeads(scene, again)
    await again.close()
    await (await scene.open('ben', 'Ben', link)).row('Lamp').waitFor()
  }))
