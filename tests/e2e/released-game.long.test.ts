/**
 * A game of four in a row that each release since 0.6.0 stored on its server and in two browsers. Ann plays red, and Ben yellow.
 * Ben's move in column 5 is still in his outbox, because the server was down.
 */
import { once } from 'node:events'
import { join } from 'node:path'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { foldersOf, newFolder, releasedFolder } from '../server/folders.ts'
import { launchChromium, type Machine } from '../support/browser.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { pairedSince, releasesSince, IS_RELEASE_RUN } from '../support/release-cases.ts'
import { ReleasedProgramCache } from '../support/released-programs.ts'
import { fillStorage } from '../support/released-storage.ts'
import { fixtureOf, type StoredBrowser } from '../support/released.ts'
import { PREVIOUS_RELEASE, type Version } from '../support/releases.ts'
import { builtPage, serveKeeper, spawnServer, type Site } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

const RELEASES = releasesSince('0.6.0')
/** The gate continues a release's game in its own example, but only the oldest and the newest in the current one. */
const UPGRADED = RELEASES.filter((version) => IS_RELEASE_RUN || version === '0.6.0' || version === PREVIOUS_RELEASE)
const released = new ReleasedProgramCache()
afterAll(() => released.remove())

let browser: Browser
let sharedServer: Site
beforeAll(async () => void ([browser, sharedServer] = await Promise.all([launchChromium(), serveKeeper()])))
afterAll(() => Promise.all([browser.close(), sharedServer.close()]))

/** No test here restarts a browser, so a context with its own storage can stand for one. */
async function startContext(): Promise<Machine> {
  const context = await browser.newContext({ reducedMotion: 'reduce', serviceWorkers: 'block' })
  const close = () => context.close()
  return { context, profile: newFolder(), close, discard: close }
}

/** For tests that create their own room. */
const serveShared = async (): Promise<Site> => ({ url: sharedServer.url, close: async () => {} })

const column = (tab: Tab, name: string) => tab.page.getByRole('button', { name: `Column ${name}`, exact: true })
const reads = (tab: Tab, text: string): Promise<void> => tab.page.getByRole('status').getByText(text).waitFor()

async function useReleasedExample({ context }: Tab, version: Version): Promise<void> {
  await context.route('**/examples/*', (route) =>
    route.fulfill({
      path: join(released.of(version).examples, new URL(route.request().url()).pathname.split('/').at(-1)!),
    }),
  )
}

const serveStoredGame = (version: Version) => (): Promise<Site> =>
  serveKeeper({ KEEP: releasedFolder('keeper', version), KEEP_ROOMS_DAYS: 'forever' })

/** The released server, with the current pages. */
async function serveReleased(version: Version): Promise<Site> {
  const { child, port } = await spawnServer(await builtPage(), 0, 'localhost', [], { KEEP: newFolder() }, [
    released.of(version).server,
  ])
  return {
    url: `http://localhost:${port}/`,
    async close() {
      if (child.kill('SIGKILL')) await once(child, 'exit')
    },
  }
}

function play(serve: () => Promise<Site>, work: (scenario: Scenario) => Promise<void>): Promise<void> {
  const environment = new TestEnvironment(serve, startContext)
  onTestFinished(() => environment.close())
  return environment.play((scenario) => {
    scenario.allowErrors(/LOCAL_NETWORK_ACCESS_CHECKS/)
    return work(scenario)
  })
}

/** Calls `readRoom` with the current example's rules, in a page of `examples`. Returns the state or the error's code. */
const readGame = ({ page }: Tab, link: string): Promise<unknown> =>
  page.evaluate(`Promise.all([import('../flotilla/room.js'), import('./four.js')])
    .then(([{ readRoom }, { four }]) => readRoom({ ...four, link: '${link}' }))
    .catch((error) => error.code)`)

/** Opens the game in a browser with the released data. `example` is the build of the page, but not of `room.js`. */
async function openStored(scenario: Scenario, version: Version, name: 'ann' | 'ben', example: string): Promise<Tab> {
  const { browsers } = fixtureOf('browsers', version) as { readonly browsers: Record<typeof name, StoredBrowser> }
  const front = await scenario.open(name, `front of ${name}`)
  await fillStorage(scenario, front, browsers[name])
  if (example === 'released') await useReleasedExample(front, version)
  await front.close()
  return scenario.open(name, name, `${scenario.url}examples/four.html#${foldersOf(version).game.secret}`)
}

test.each([
  ...RELEASES.map((version) => [version, 'released'] as const),
  ...UPGRADED.map((version) => [version, 'current'] as const),
])('K30: a game of %s continues in the %s example with its board, its players and a pending move', (version, example) =>
  play(serveStoredGame(version), async (scenario) => {
    const ben = await openStored(scenario, version, 'ben', example)
    await column(ben, '5: yellow').waitFor()
    await reads(ben, 'Waiting for red to move.')
    await ben.page.getByText('The server keeps this game').waitFor()
    const players = ben.page.getByRole('list', { name: 'Players' }).getByRole('listitem')
    await expect.poll(() => players.allTextContents()).toEqual(['Ann (away)', 'You'])
    await ben.close()

    const ann = await openStored(scenario, version, 'ann', example)
    for (const name of ['3: yellow', '4: red, red', '5: yellow']) await column(ann, name).waitFor()
    await reads(ann, 'Your turn.')
    await column(ann, '4: red, red').click()
    await column(ann, '4: red, red, red').waitFor()
    await reads(ann, 'Waiting for yellow to move.')
  }),
)

test.each(UPGRADED)(
  'O30: a seat in a game of %s moves to a new browser by the offer of an absent player’s seat, and by a personal link',
  (version) =>
    play(serveStoredGame(version), async (scenario) => {
      const ben = await openStored(scenario, version, 'ben', 'current')
      await reads(ben, 'Waiting for red to move.')
      const laptop = await scenario.open('laptop', 'laptop', ben.page.url())
      await laptop.page.getByRole('button', { name: 'Continue as Ann (red)' }).click()
      await reads(laptop, 'Your turn.')
      await column(laptop, '1: empty').click()
      await reads(ben, 'Your turn.')
      await laptop.page.goto(await ben.page.getByLabel('Your personal link').inputValue())
      await column(laptop, '2: empty').click()
      await column(ben, '2: yellow').waitFor()
    }),
)

test.each(pairedSince('1.0.0'))("O30: a page of %s sees a current page's person as its id", (version) =>
  play(serveShared, async (scenario) => {
    const index = `${scenario.url}examples/`
    const [old, young] = [await scenario.open('old', 'old', index), await scenario.open('young', 'young', index)]
    // The query gets a second copy of the library, beside the one that the index page has loaded.
    await old.page.route(/room\.js\?own/, (route) => route.fulfill({ path: released.of(version).roomLibrary }))
    const open = ({ page }: Tab, options: object): Promise<string> =>
      page.evaluate(`import('../flotilla/room.js?own').then(async ({ openRoom }) => {
        const commands = { sign: (state, _, { by }) => void (state.by = by) }
        const onMessage = (_, from) => (window.from = from)
        window.room = await openRoom({ start: {}, commands, onMessage, ...${JSON.stringify(options)} })
        return room.secret
      })`)
    await open(young, { link: await open(old, { link: '' }), person: 'u-42' })
    await young.page.evaluate('room.do.sign().then(() => room.send("hello"))')
    await expect
      .poll(() => old.page.evaluate(`[room.people[1]?.id, room.state.by, window.from]`))
      .toEqual(['u-42', 'u-42', 'u-42'])
  }),
)

test.each(RELEASES)(
  'O31: readRoom reads a game in the folder that %s stored, in the current version of its state',
  (version) =>
    play(serveStoredGame(version), async (scenario) => {
      const { secret, columns } = foldersOf(version).game
      const state = await readGame(await scenario.open('cy', 'cy', `${scenario.url}examples/`), secret)
      expect(state).toMatchObject({ columns, turn: 3, round: 0 })
      expect(Object.values((state as { names: object }).names)).toEqual(['Ann', 'Ben'])
    }),
)

test.each(pairedSince('1.0.0'))(
  'O31: a page of %s and a current one play at the server of that release, where readRoom reads their game',
  (version) =>
    play(
      () => serveReleased(version),
      async (scenario) => {
        const ann = await scenario.open('ann', 'ann')
        await useReleasedExample(ann, version)
        await ann.context.route('**/room.js', (route) => route.fulfill({ path: released.of(version).roomLibrary }))
        await ann.context.grantPermissions(['local-network-access'])
        await ann.page.goto(`${scenario.url}examples/four.html`)
        await ann.page.getByText('The server keeps this game').waitFor()
        await column(ann, '1: empty').click()
        const ben = await scenario.open('ben', 'ben', ann.page.url())
        await reads(ben, 'Drop a piece to play yellow.')
        await column(ben, '2: empty').click()
        await reads(ann, 'Your turn.')
        expect(await readGame(ben, ann.page.url())).toMatchObject({ columns: [[0], [1], [], [], [], [], []], turn: 2 })
      },
    ),
)
