/** Browsers at several servers that keep lists and rooms in one PostgreSQL, while servers and the database fail. */
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { newFolder } from '../server/folders.ts'
import { enableKeeper, untilServerLeads } from '../support/enable-keeper.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { reads } from '../support/example-page.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { SERVER_DOWN_ERRORS } from '../support/offline-environment.ts'
import { addressOf, startDeployment } from '../support/postgres-servers.ts'
import { hasPostgres } from '../support/postgres.ts'
import { hasRedis } from '../support/redis.ts'
import { pairedSince } from '../support/release-cases.ts'
import { releasedPage } from '../support/released-page.ts'
import { ReleasedProgramCache } from '../support/released-programs.ts'
import type { Version } from '../support/releases.ts'
import type { Tab } from '../support/tab.ts'

type Build = 'current' | Version

const LIST_NAME = 'Expedition to Svalbard'
const released = new ReleasedProgramCache()
/** Each test starts its own servers. */
const environment = new TestEnvironment(async () => ({ url: 'http://localhost/', close: async () => {} }))
afterAll(async () => {
  await environment.close()
  released.remove()
})

function play(work: (scenario: Scenario) => Promise<void>): Promise<void> {
  return environment.play((scenario) => {
    scenario.allowErrors(SERVER_DOWN_ERRORS)
    return work(scenario)
  })
}

/** Makes the browser load `build` of the list and of room.js, and `example` of the game. Examples of two builds cannot play together. */
async function useBuild(machine: string, build: Build, example: Build): Promise<void> {
  const { context } = await environment.machine(machine)
  await context.unrouteAll()
  // Chromium treats a routed page as public, and would deny it WebSockets to loopback.
  await context.grantPermissions(['local-network-access'])
  if (build !== 'current') {
    await releasedPage(context, build)
    await context.route('**/room.js', (route) => route.fulfill({ path: released.of(build).roomLibrary }))
  }
  if (example !== 'current') {
    await context.route('**/examples/*', (route) =>
      route.fulfill({
        path: join(released.of(example).examples, new URL(route.request().url()).pathname.split('/').at(-1)!),
      }),
    )
  }
}

async function createList(scenario: Scenario, machine: string, url: string): Promise<Tab> {
  const tab = await scenario.open(machine, `${machine}'s list`, url)
  await tab.createList(LIST_NAME)
  await scenario.until('the new list has a leader', async () => (await tab.status())?.role === 'leader')
  return tab
}

const secretOf = ({ page }: Tab): string => new URL(page.url()).hash.slice(1)
const shareSheet = ({ page }: Tab) => page.getByRole('dialog', { name: en.general.share })
const column = ({ page }: Tab, name: string) => page.getByRole('button', { name: `Column ${name}` })
const pieces = ({ page }: Tab) => page.locator('#board .piece').count()

/** Collects the WebSocket frames of connections that the page opens from now on. */
function sentFrames({ page }: Tab): readonly string[] {
  const frames: string[] = []
  page.on('websocket', (socket) => socket.on('framesent', ({ payload }) => frames.push(String(payload))))
  return frames
}

describe.runIf(hasPostgres && hasRedis)('Servers with one database', () => {
  test.each((['current', ...pairedSince('1.0.0')] as const).map((build) => [build, 'current'] as const))(
    'K60, K63: a list and a game of a %s and a %s page outlast a killed server, a killed database and a rolling deployment',
    (annBuild, benBuild) =>
      play(async (scenario) => {
        const { postgres, database, startServer } = await startDeployment()
        const [one, two] = await Promise.all([startServer(), startServer()])
        const [annUrl, benUrl] = [await addressOf(one, two), await addressOf(two, one)]
        await useBuild('ann', annBuild, annBuild)
        await useBuild('ben', benBuild, annBuild)
        await useBuild('cy', 'current', annBuild)

        // A tab that is alone holds the log, and keeps it when another one joins. So both holders are at `one`.
        const ann = await createList(scenario, 'ann', annUrl)
        await enableKeeper(ann, null)
        await untilServerLeads(scenario, ann)
        const red = await scenario.open('ann', "ann's game", `${annUrl}examples/four.html`)
        await red.page.getByText('The server keeps this game').waitFor()
        const [list, game] = [secretOf(ann), secretOf(red)]
        const ben = await scenario.open('ben', "ben's list", `${benUrl}#${list}`)
        const yellow = await scenario.open('ben', "ben's game", `${benUrl}examples/four.html#${game}`)
        await ben.page.getByRole('heading', { name: LIST_NAME }).waitFor()

        const items: string[] = []
        let moves = 0
        /** Each user adds an item, and one makes a move. Resolves once the other has it, after `meanwhile`. */
        async function editAndMove(when: string, meanwhile = async () => {}): Promise<void> {
          const [mover, other] = moves % 2 === 0 ? [red, yellow] : [yellow, red]
          for (const tab of [ann, ben]) {
            items.push(`${tab.name} ${when}`)
            await tab.add(items.at(-1)!)
          }
          await column(mover, String((moves++ % 7) + 1)).click()
          await meanwhile()
          for (const tab of [ann, ben]) await untilAgreed(scenario, tab, ...items)
          await scenario.until(`${other.name} has ${moves} pieces`, async () => (await pieces(other)) === moves)
          await reads(mover.page, 'Waiting for')
        }
        await editAndMove('at first')
        await editAndMove('with both players seated')

        await one.kill()
        await editAndMove("without the holder's server")
        await one.restart()
        await editAndMove('after its restart')

        await postgres.kill()
        await editAndMove('without the database', async () => {
          await ann.page.locator('.notice', { hasText: en.server.cannotStore }).waitFor()
          expect([await ann.pendingCount(), await ben.pendingCount()]).toEqual([1, 1])
          expect([await pieces(yellow), (await ben.items()).length]).toEqual([moves - 1, items.length - 2])
          await postgres.restart()
        })

        // Every tab has been at `two` since the kill, so this order moves each of them twice.
        await Promise.all([ann.startLoad('Load of Ann'), ben.startLoad('Load of Ben')])
        for (const [k, server] of [two, one].entries()) {
          const restarted = server.restart('SIGTERM')
          await column(k === 0 ? yellow : red, String((moves++ % 7) + 1)).click()
          await restarted
          const before = [ann.agreed.length, ben.agreed.length]
          await scenario.until('edits are agreed again', async () =>
            [ann, ben].every(({ agreed }, i) => agreed.length > before[i]! + 10),
          )
          await reads((k === 0 ? red : yellow).page, 'Your turn.')
        }
        await Promise.all([ann.stopLoad(), ben.stopLoad()])
        const agreed = await scenario.agree([ann, ben])
        expect(agreed.toSorted()).toEqual([...items, ...ann.agreed, ...ben.agreed].toSorted())

        // Only the database is left to tell the newcomer.
        await scenario.end()
        await Promise.all([one.kill(), two.kill()])
        const cyUrl = await addressOf(await startServer())
        const cy = await scenario.open('cy', "cy's list", `${cyUrl}#${list}`)
        const watcher = await scenario.open('cy', "cy's game", `${cyUrl}examples/four.html#${game}`)
        await untilAgreed(scenario, cy, ...items)
        expect(await scenario.agree([cy])).toEqual(agreed)
        await scenario.until('the newcomer has every piece', async () => (await pieces(watcher)) === moves)

        const dump = await postgres.dump(database)
        for (const secret of [list, game]) expect(dump).toContain(keysOf(secret).room)
        const texts = [LIST_NAME, "ann's list", "ben's list", 'Load of', 'column', list, game]
        const encodings = [
          ...texts,
          ...texts.map((text) => Buffer.from(text).toString('hex')),
          ...[list, game].map((secret) => Buffer.from(secret, 'base64url').toString('hex')),
        ]
        expect(encodings.filter((text) => dump.includes(text))).toEqual([])
      }),
  )

  test('K60, K63: a page that opens while the database is away offers Keep once it is back, and only encrypted', () =>
    play(async (scenario) => {
      const { postgres, startServer } = await startDeployment()
      const url = await addressOf(await startServer())
      await postgres.kill()
      await useBuild('ben', 'current', 'current')
      const ben = await createList(scenario, 'ben', url)
      await scenario.until('signaling is up', async () => (await ben.status())?.signaling === 'up')
      await ben.page.getByRole('button', { name: en.general.share }).click()
      const sheet = shareSheet(ben)
      await sheet.getByText(en.general.whoeverHasTheLink).waitFor()
      expect(await sheet.getByRole('button', { name: en.server.keep }).count()).toBe(0)

      await postgres.restart()
      await sheet.getByText(en.server.neverGetsLink).waitFor()
      expect(await sheet.getByRole('checkbox').count()).toBe(0)
      await sheet.getByRole('button', { name: en.server.keep }).click()
      await sheet.getByText(en.server.cannotRead).waitFor()
    }))

  test('K60: after a move from a folder, a readable list that was left out is kept encrypted, without sending its link', () =>
    play(async (scenario) => {
      const { startServer } = await startDeployment()
      const [before, after] = await Promise.all([startServer(newFolder()), startServer()])
      await useBuild('ben', 'current', 'current')
      const ben = await createList(scenario, 'ben', await addressOf(before, after))
      await enableKeeper(ben, 'readable')
      await untilServerLeads(scenario, ben)
      await scenario.settled([ben], { voters: 1 })
      const frames = sentFrames(ben)
      await before.kill()

      await ben.add('Figs')
      const notice = ben.page.locator('.notice', { hasText: en.server.lacksList })
      await notice.getByText(en.server.linkKnown).waitFor()
      expect(await notice.getByRole('checkbox').count()).toBe(0)
      await notice.getByRole('button', { name: en.server.keepHere }).click()
      await untilAgreed(scenario, ben, 'Figs')
      await expect.poll(() => frames.join()).toContain('"type":"keep"')
      expect(frames.join()).not.toContain(secretOf(ben))
    }))
})
