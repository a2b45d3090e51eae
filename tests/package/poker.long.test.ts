/**
 * The planning poker example, copied out of the packed file into an empty folder. Its dependencies are linked from this
 * checkout. With NPM_INSTALL=1, npm downloads them as it does for a user.
 */
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { blockSignaling } from '../support/block-signaling.ts'
import { startChromium, type Machine } from '../support/browser.ts'
import { killMachine } from '../support/kill.ts'
import { isPosix } from '../support/platform.ts'
import { storedVoterCounts } from '../support/stored-voters.ts'
import { startApp, userEnv } from './app-server.ts'
import { Packed, ROOT, run, shell } from './packed.ts'

interface Player {
  readonly name: string
  readonly machine: Machine
  readonly page: Page
}

const packed = new Packed()
const { folder, installed, modules } = packed
const problems: string[] = []
const npm = (...args: string[]) => run('npm', args, { cwd: folder, shell, env: userEnv })

function dependenciesOf(project: string): Record<string, string> {
  const { dependencies, devDependencies } = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8'))
  return { ...dependencies, ...devDependencies }
}

beforeAll(async () => {
  await packed.install(...Object.keys(dependenciesOf(join(ROOT, 'examples/poker'))))
  cpSync(join(installed, 'examples/poker'), folder, { recursive: true })
  if (process.env['NPM_INSTALL'] !== '1') return
  rmSync(modules, { recursive: true })
  await npm('install', '--no-audit', packed.file)
}, 300_000)
afterAll(() => packed.remove())

test('the poker example asks for the versions that are tested here, and never for the unrelated flotilla in the registry', () => {
  const wanted = dependenciesOf(join(installed, 'examples/poker'))
  expect(wanted).not.toHaveProperty('flotilla')
  const tested = dependenciesOf(ROOT)
  expect({ ...tested, typescript: tested['@typescript/native']!.replace('npm:typescript@', '') }).toMatchObject(wanted)
})

test('the poker example passes its type check and its own test, and builds', { timeout: 180_000 }, async () => {
  for (const script of ['check', 'test', 'build']) {
    await npm('run', script).catch(({ stdout, stderr }) => expect.fail(`npm run ${script} failed:\n${stdout}${stderr}`))
  }
  expect(existsSync(join(folder, 'dist/index.html'))).toBe(true)
})

/** Opens the link in a new browser profile. */
async function joinAs(name: string, link: string): Promise<Player> {
  const machine = await startChromium()
  onTestFinished(() => machine.discard())
  const page = await machine.context.newPage()
  page.setDefaultTimeout(60_000)
  page.on('pageerror', (error) => problems.push(`${name}: ${String(error)}`))
  await page.goto(link)
  await page.getByLabel('Your name').fill(name)
  return { name, machine, page }
}

async function ask({ page }: Player, story: string): Promise<void> {
  await page.getByLabel('Next story').fill(story)
  await page.getByRole('button', { name: 'Start voting' }).click()
}

const card = ({ page }: Player, name: string) => page.getByRole('button', { name, exact: true })
const sees = ({ page }: Player, name: string) => page.getByRole('img', { name, exact: true }).waitFor()
const reads = ({ page }: Player, text: string) => page.getByRole('status').getByText(text).waitFor()

test.skipIf(!isPosix)(
  'poker under `npm start` plays a round, and explains a missing server and an incomplete link',
  { timeout: 180_000 },
  async () => {
    if (!existsSync(join(folder, 'dist'))) await npm('run', 'build')
    const ada = await joinAs('Ada', await startApp(folder, 'npm start'))
    const ben = await joinAs('Ben', ada.page.url())
    await sees(ada, 'Ben: no card')
    await ask(ben, 'Login page')
    await card(ada, '3').click()
    await card(ben, '5').click()
    await reads(ada, 'The average is 4.')
    await ask(ben, 'Search')
    await card(ada, '8').click()
    await sees(ben, 'Ada: hidden card')
    await ben.page.getByRole('button', { name: 'Reveal now' }).click()
    await reads(ada, 'The average is 8.')
    expect(await ada.page.getByRole('img', { name: 'QR code' }).count()).toBe(0)

    const page = await ben.machine.context.newPage()
    await blockSignaling(page)
    await page.goto(ada.page.url().slice(0, -1))
    await page.getByText('This link is incomplete.').waitFor()
    await page.getByRole('link', { name: 'Start a new room' }).click()
    await page.getByRole('alert').getByText('The server does not answer').waitFor()
  },
)

/**
 * Changes `ask` on disk: a round lasts 15 seconds, and its story names the player whose tab ran the command, which is
 * the leader.
 */
async function editAskCommand(players: readonly Player[]): Promise<void> {
  const updates = players.map(({ page }) =>
    page.waitForEvent('console', (message) => message.text().includes('hot updated: /src/App.tsx')),
  )
  const file = join(folder, 'src/poker.ts')
  const source = readFileSync(file, 'utf8').replace('now + VOTING_MS', 'now + 15_000')
  writeFileSync(
    file,
    source.replace('state.story = story', "state.story = story + ', led by ' + localStorage.getItem('poker-name')"),
  )
  await Promise.all(updates)
}

test.skipIf(!isPosix)(
  'three browsers play poker through a reload, a hot reload and a killed leader while a timer runs',
  { timeout: 300_000 },
  async () => {
    const ada = await joinAs('Ada', await startApp(folder, 'npm run dev -- --port $PORT'))
    const [ben, cy] = [await joinAs('Ben', ada.page.url()), await joinAs('Cy', ada.page.url())]
    const players = [ada, ben, cy]
    for (const player of players) await player.page.getByText('3 here').waitFor()

    await ask(ada, 'Login page')
    await card(ada, '3').click()
    await card(ben, '8').click()
    await sees(cy, 'Ada: hidden card')
    await sees(cy, 'Ben: hidden card')
    await ben.page.reload()
    await expect.poll(() => card(ben, '8').getAttribute('aria-pressed')).toBe('true')

    for (const { page } of players) await page.evaluate('window.hasNotReloaded = true')
    await editAskCommand(players)
    await card(cy, '13').click()
    for (const player of players) await reads(player, 'The average is 8.')
    await sees(cy, 'Ben: 8')

    // The reload made Ben a learner for a second (A3, A5), and two voters cannot survive their leader's crash.
    for (const { page } of players) await expect.poll(() => storedVoterCounts(page), { timeout: 60_000 }).toEqual([3])

    await ask(ben, 'Search')
    await reads(ada, 'Pick a card.')
    const story = await ada.page.getByRole('heading', { level: 1 }).textContent()
    expect(story).toMatch(/^Search, led by (?:Ada|Ben|Cy)$/)
    for (const { page } of players) expect(await page.evaluate('window.hasNotReloaded')).toBe(true)

    // One player never votes, so only the timer can end this round. The leader never reveals.
    const leader = players.find(({ name }) => story!.endsWith(name))!
    const [voter, idle] = players.filter((player) => player !== leader) as [Player, Player]
    await card(leader, '21').click()
    await card(voter, '5').click()
    await sees(idle, `${leader.name}: hidden card`)
    await sees(idle, `${voter.name}: hidden card`)
    await killMachine(leader.machine)
    expect(await idle.page.getByRole('timer').textContent()).toMatch(/^[1-9]\d* s$/)
    for (const player of [voter, idle]) await reads(player, 'The average is 5.')
    await sees(idle, `${leader.name} (away): hidden card`)

    // `onPeople` has removed the leader, so two votes end the next round.
    await ask(idle, 'Export')
    await card(voter, '1').click()
    await card(idle, '2').click()
    await reads(voter, 'The average is 1.5.')
    expect(problems).toEqual([])
  },
)
