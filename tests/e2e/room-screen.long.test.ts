/** The buzzer example with a screen and three phones, each in a browser of its own. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { startServer } from '../../server/server.ts'
import { TestEnvironment } from '../support/environment.ts'
import { freezeMachine, thawMachine } from '../support/kill.ts'
import { isPosix } from '../support/platform.ts'
import { builtPage, type Site } from '../support/site.ts'

const environment = new TestEnvironment(serve)
afterAll(() => environment.close())

/** In this copy of the site, the first countdown outlasts the test, and the one after a wrong answer is short. */
async function serve(): Promise<Site> {
  const dist = mkdtempSync(join(tmpdir(), 'flotilla-screen-'))
  cpSync(await builtPage(), dist, { recursive: true })
  const file = join(dist, 'examples/buzzer.html')
  writeFileSync(
    file,
    readFileSync(file, 'utf8').replace('20_000', '600_000').replace('now + ANSWER_MS }', 'now + 1_000 }'),
  )
  const server = await startServer({ port: 0, stun: 0, dist })
  return {
    url: `http://localhost:${server.port}/`,
    close: () => server.close().finally(() => rmSync(dist, { recursive: true })),
  }
}

async function open(name: string, link: string): Promise<Page> {
  const page = await (await environment.machine(name)).context.newPage()
  await page.goto(link)
  return page
}

const reads = (page: Page, text: string): Promise<void> => page.getByRole('status').getByText(text).waitFor()

test.skipIf(!isPosix)(
  'O22: a round of the buzzer ends on the screen while two of three phones are frozen',
  async () => {
    const screen = await open('screen', `${(await environment.site()).url}examples/buzzer.html?screen`)
    const link = await screen.getByLabel('Link', { exact: true }).inputValue()
    expect(link).toBe(screen.url().replace('?screen', ''))
    expect(await screen.getByRole('button', { name: 'Buzz' }).isVisible()).toBe(false)
    const [ada, ben] = await Promise.all([open('ada', link), open('ben', link)])
    await Promise.all([reads(ada, 'Ask a question'), reads(ben, 'Ask a question')])
    const cy = await open('cy', link)
    await reads(cy, 'Ask a question')

    await screen.getByLabel('Question').fill('What floats?')
    await screen.getByRole('button', { name: 'Ask' }).click()
    await Promise.all([ada, ben, cy].map((phone) => reads(phone, 'Buzz if you know it.')))
    // The first two phones are those that would vote beside a keeper in Node.
    const frozen = await Promise.all([environment.machine('ada'), environment.machine('ben')])
    onTestFinished(() => frozen.forEach(thawMachine))
    frozen.forEach(freezeMachine)
    await cy.getByRole('button', { name: 'Buzz' }).click()
    await screen.getByRole('button', { name: 'Wrong' }).click()
    await Promise.all([reads(screen, 'Time is up.'), reads(cy, 'Time is up.')])

    frozen.forEach(thawMachine)
    await Promise.all([reads(ada, 'Time is up.'), reads(ben, 'Time is up.')])
  },
)
