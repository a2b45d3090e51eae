/**
 * A game of four in a row that release eb13f229 stored on its server and in two browsers. Ann plays red, and Ben yellow.
 * Ben's move in column 5 is still in his outbox, because the server was down.
 */
import { join } from 'node:path'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { RELEASED_WITH_ROOMS, releasedFolder } from '../server/folders.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { unpackReleasedPrograms } from '../support/released-programs.ts'
import { fillStorage } from '../support/released-storage.ts'
import { readFixture, type StoredBrowser } from '../support/released.ts'
import { serveKeeper } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

const { browsers } = readFixture('released-browsers-8') as {
  readonly browsers: Readonly<Record<'ann' | 'ben', StoredBrowser>>
}
const released = unpackReleasedPrograms('eb13f229')
afterAll(() => released.remove())

const column = (tab: Tab, name: string) => tab.page.getByRole('button', { name: `Column ${name}`, exact: true })
const reads = (tab: Tab, text: string): Promise<void> => tab.page.getByRole('status').getByText(text).waitFor()

/** Opens the game in a browser with the released data. `example` is the build of the page, but not of `room.js`. */
async function openStored(scenario: Scenario, name: keyof typeof browsers, example: string): Promise<Tab> {
  const front = await scenario.open(name, `front of ${name}`)
  await fillStorage(scenario, front, browsers[name])
  if (example === 'released') {
    await front.context.route('**/examples/*', (route) =>
      route.fulfill({ path: join(released.examples, new URL(route.request().url()).pathname.split('/').at(-1)!) }),
    )
  }
  await front.close()
  return scenario.open(name, name, `${scenario.url}examples/four.html#${RELEASED_WITH_ROOMS.game.secret}`)
}

test.each(['released', 'current'])(
  'K30: a game of eb13f229 continues in the %s example with its board, its players and a pending move',
  (example) => {
    const settings = { KEEP: releasedFolder('keeper', RELEASED_WITH_ROOMS), KEEP_ROOMS_DAYS: 'forever' }
    const environment = new TestEnvironment(() => serveKeeper(settings))
    onTestFinished(() => environment.close())
    return environment.play(async (scenario) => {
      scenario.allowErrors(/LOCAL_NETWORK_ACCESS_CHECKS/)
      const ben = await openStored(scenario, 'ben', example)
      await column(ben, '5: yellow').waitFor()
      await reads(ben, 'Waiting for red to move.')
      await ben.page.getByText('The server keeps this game').waitFor()
      const players = ben.page.getByRole('list', { name: 'Players' }).getByRole('listitem')
      await expect.poll(() => players.allTextContents()).toEqual(['Ann (away)', 'You'])
      await ben.close()

      const ann = await openStored(scenario, 'ann', example)
      for (const name of ['3: yellow', '4: red, red', '5: yellow']) await column(ann, name).waitFor()
      await reads(ann, 'Your turn.')
      await column(ann, '4: red, red').click()
      await column(ann, '4: red, red, red').waitFor()
      await reads(ann, 'Waiting for yellow to move.')
    })
  },
)
