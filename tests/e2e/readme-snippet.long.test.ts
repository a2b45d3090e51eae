/** Runs the README's `openRoom` example in two browsers. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { startServer } from '../../server/server.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { builtPage, type Site } from '../support/site.ts'

const README = readFileSync(new URL('../../README.md', import.meta.url), 'utf8')
const SNIPPET = /```js\n(import \{ openRoom \}[^]*?)```/.exec(README)?.[1]
/** Imports the library as a page without a bundler does. The last line hands the example's variables to the test. */
const PAGE = `<!doctype html><link rel="icon" href="data:,">
<script type="module">${SNIPPET?.replace("from 'flotilla'", "from '/flotilla/room.js'")}
window.example = { holder, me: room.me.id, firstLogged: window.logged?.[0] }
</script>`

const environment = new TestEnvironment(serve)
afterAll(() => environment.close())

async function serve(): Promise<Site> {
  const dist = mkdtempSync(join(tmpdir(), 'flotilla-readme-'))
  cpSync(await builtPage(), dist, { recursive: true })
  writeFileSync(join(dist, 'examples/readme.html'), PAGE)
  const server = await startServer({ port: 0, stun: 0, dist })
  return {
    url: `http://localhost:${server.port}/`,
    close: () => server.close().finally(() => rmSync(dist, { recursive: true })),
  }
}

interface Outcome {
  readonly link: string
  readonly holder: string
  readonly me: string
  /** What the example had logged before it took the seat. */
  readonly firstLogged: unknown
  readonly lastLogged: () => Promise<unknown>
  readonly close: () => Promise<void>
}

async function runExample(scenario: Scenario, name: string, link: string): Promise<Outcome> {
  const tab = scenario.adopt(await (await environment.machine(name)).context.newPage(), name)
  const { page } = tab
  await page.addInitScript('console.log = (value) => (window.logged ??= []).push(value)')
  await page.goto(link)
  await scenario.until(
    `${name} has an answer`,
    async () => tab.problems.length > 0 || page.evaluate('"example" in window'),
  )
  scenario.expectNoErrors()
  const values = await page.evaluate<Pick<Outcome, 'holder' | 'me' | 'firstLogged'>>('window.example')
  return {
    ...values,
    link: page.url(),
    lastLogged: () => page.evaluate('window.logged.at(-1)'),
    close: () => tab.close(),
  }
}

test('README example of openRoom: of two people who take one seat, both learn who was first, also after every tab has closed', () =>
  environment.play(async (scenario) => {
    expect(SNIPPET).toBeDefined()
    const ada = await runExample(scenario, 'Ada', `${scenario.url}examples/readme.html`)
    const ben = await runExample(scenario, 'Ben', ada.link)
    expect(ada.firstLogged).toEqual({})
    expect(ben.me).not.toBe(ada.me)
    expect([ada.holder, ben.holder]).toEqual([ada.me, ada.me])
    for (const { lastLogged } of [ada, ben]) await expect.poll(lastLogged).toEqual({ 9: ada.me })

    for (const { close } of [ada, ben]) await close()
    const returned = await Promise.all(['Ben', 'Ada'].map((name) => runExample(scenario, name, ada.link)))
    for (const { firstLogged, holder } of returned) expect([firstLogged, holder]).toEqual([{ 9: ada.me }, ada.me])
  }))
