/** Which cached build the service worker serves: only a complete one, and the newer one after a reload. */
import { cp, mkdtemp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { SERVER_DOWN_ERRORS, offlineEnvironment, untilPageCached } from '../support/offline-environment.ts'
import { builtPage } from '../support/site.ts'

const { environment, serve } = offlineEnvironment()
afterAll(() => environment.close())

test('a partly cached build is not announced, and the page opens offline from the complete build', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(SERVER_DOWN_ERRORS)
    const tab = await scenario.createList('D', 'D1', 'Trip')
    // Simulates a browser that closed while the service worker was caching a build.
    await tab.page.evaluate(() =>
      caches.open(`flotilla build ${new URL('./', document.baseURI).href} ${Date.now() + 60_000} half`),
    )
    await untilPageCached(tab)
    const again = await scenario.open('D', 'D2', tab.link)
    await tab.add('Tent')
    await scenario.agree()
    expect(await tab.notice('A new version is available').count()).toBe(0)
    await again.close()
    await serve(null)
    const later = await scenario.open('D', 'D3', tab.link)
    await later.page.getByRole('checkbox', { name: 'Tent' }).waitFor()
    await serve(await builtPage())
  }))

/** Copies the built page and changes every hashed file name, so that it looks like a newer build. */
async function newerBuild(): Promise<string> {
  const dist = await mkdtemp(join(tmpdir(), 'flotilla-build-'))
  // The compressed copies would keep the old names.
  await cp(await builtPage(), dist, { recursive: true, filter: (path) => !path.endsWith('.br') })
  const assets = await readdir(join(dist, 'assets'))
  const renamed = assets.map(
    (name) => [name, name.replace(/-(.{8})\./, (_, hash: string) => `-${hash.slice(4)}${hash.slice(0, 4)}.`)] as const,
  )
  for (const folder of [dist, join(dist, 'assets')]) {
    for (const file of await readdir(folder, { withFileTypes: true })) {
      if (!file.isFile() || !/\.(?:html|js|css)$/.test(file.name)) continue
      const text = await readFile(join(folder, file.name), 'utf8')
      await writeFile(
        join(folder, file.name),
        renamed.reduce((all, [from, to]) => all.replaceAll(from, to), text),
      )
    }
  }
  for (const [from, to] of renamed) await rename(join(dist, 'assets', from), join(dist, 'assets', to))
  return dist
}

test('when a newer build is deployed, the open page announces it, still loads its own chunks, and a reload opens the new build', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(SERVER_DOWN_ERRORS)
    const tab = await scenario.createList('C', 'C1', 'Trip')
    await tab.add('Tent')
    await scenario.agree()
    await untilPageCached(tab)
    const scripts = () =>
      tab.page.evaluate(() => [...document.scripts].map(({ src }) => src).filter((src) => src !== ''))
    const before = await scripts()
    await serve(null)
    const dist = await newerBuild()
    await serve(dist)
    await tab.page.evaluate(async () => (await navigator.serviceWorker.getRegistration())!.update())
    const slip = tab.notice('A new version is available')
    await slip.waitFor()
    await tab.page.getByRole('button', { name: /^Cluster:/ }).click()
    await tab.page.getByRole('region', { name: 'Network' }).waitFor()
    await slip.getByRole('button', { name: 'Reload' }).click()
    await scenario.until('the new build runs', async () => (await scripts()).every((src) => !before.includes(src)))
    await tab.page.getByRole('checkbox', { name: 'Tent' }).waitFor()
    await slip.waitFor({ state: 'detached' })
    await rm(dist, { recursive: true })
  }))
