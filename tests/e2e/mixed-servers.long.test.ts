/** Pages, rooms and servers of releases 0.3.0 and 0.4.0 work with current ones, in both directions. */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { enableKeeper, untilServerLeads } from '../support/enable-keeper.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { isPosix } from '../support/platform.ts'
import { SERVER_DOWN_ERRORS } from '../support/offline-environment.ts'
import { releasedPage } from '../support/released-page.ts'
import { IS_RELEASE_RUN } from '../support/release-cases.ts'
import { ReleasedProgramCache } from '../support/released-programs.ts'
import type { Version } from '../support/releases.ts'
import { RoomEnvironment, SEATS, settled, type RoomTab } from '../support/room-tab.ts'
import { builtPage, spawnServer } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

const RELEASES = ['0.3.0', '0.4.0'] as const
const released = new ReleasedProgramCache()
const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
let server: { readonly child: ChildProcess; readonly port: number } | null = null

async function stopServer(): Promise<void> {
  if (server?.child.kill('SIGTERM') === true) await once(server.child, 'exit')
}

/**
 * Replaces the running server, on the same port and with the folder of `release`. Either one serves the current page.
 */
async function runServer(build: 'released' | 'current', release: Version): Promise<string> {
  await stopServer()
  const program = build === 'released' ? [released.of(release).server] : undefined
  server = await spawnServer(
    await builtPage(),
    server?.port ?? 0,
    'localhost',
    [],
    { KEEP: join(folder, release) },
    program,
  )
  return `http://localhost:${server.port}/`
}

const environment = new TestEnvironment(async () => ({
  url: await runServer('released', RELEASES[0]),
  close: stopServer,
}))
const rooms = new RoomEnvironment()
afterAll(async () => {
  await rooms.close()
  await environment.close()
  released.remove()
  rmSync(folder, { recursive: true })
})

/** Adds an item in each tab in turn. Waits until every tab has it agreed. */
async function editInEach(scenario: Scenario, tabs: readonly Tab[], prefix: string): Promise<void> {
  for (const tab of tabs) {
    await tab.add(`${prefix} ${tab.name}`)
    for (const other of tabs) await untilAgreed(scenario, other, `${prefix} ${tab.name}`)
  }
}

test.skipIf(!isPosix).each(RELEASES)(
  'N12: pages of %s and current ones share a kept list on its server, also after a server upgrade',
  (release) =>
    environment.play(async (scenario) => {
      // The released pages use polling, and the browser logs every request that fails while the server is replaced.
      scenario.allowErrors(new RegExp(`LOCAL_NETWORK_ACCESS_CHECKS|${SERVER_DOWN_ERRORS.source}`))
      await runServer('released', release)
      for (const machine of ['old', 'old-late']) {
        await releasedPage((await environment.machine(machine)).context, release)
      }
      const older = await scenario.createList('old', 'Older', 'Both ages')
      await older.add('Tent')
      await enableKeeper(older)
      await untilServerLeads(scenario, older)
      await older.close()

      const newer = await scenario.open('new', 'Newer', older.link)
      await untilAgreed(scenario, newer, 'Tent')
      const again = await scenario.open('old', 'Again', older.link)
      await editInEach(scenario, [newer, again], 'before')

      await runServer('current', release)
      await untilServerLeads(scenario, newer)
      const late = await scenario.open('old-late', 'Late', older.link)
      await untilAgreed(scenario, late, 'Tent')
      await editInEach(scenario, [newer, again, late], 'after')
      expect(await scenario.agree()).toEqual([
        'Tent',
        'before Newer',
        'before Again',
        'after Newer',
        'after Again',
        'after Late',
      ])
    }),
)

if (IS_RELEASE_RUN) {
  test.each([
    ['0.3.0', 'released', ['old', 'new', 'old']],
    ['0.3.0', 'current', ['new', 'old', 'new']],
    ['0.4.0', 'released', ['old', 'new', 'old']],
  ] as const)(
    'N12: room.js of %s and the current one share a room on a %s server after its creator left',
    async (release, build, ages) => {
      await environment.site()
      const options = SEATS.replace('start:', `server: '${await runServer(build, release)}flotilla', start:`)
      const tabs: RoomTab[] = []
      for (const [k, age] of ages.entries()) {
        const { context } = await rooms.machine(`${age}${k}`)
        if (age === 'old') {
          await context.route('**/room.js', (route) => route.fulfill({ path: released.of(release).roomLibrary }))
        }
        tabs.push(await rooms.open(`${age}${k}`, `Player${k}`, k === 0 ? '' : (await tabs[0]!.view()).link, options))
      }
      const [creator, ...others] = tabs
      // A released creator that closes before the others are voters leaves them waiting for it.
      await settled(tabs, { voters: 3 })
      const counts = []
      for (const tab of [...tabs, ...tabs]) counts.push(await tab.do('count'))
      await creator!.page.close()
      for (const tab of others) counts.push(await tab.do('count'))
      expect(counts).toEqual([1, 2, 3, 4, 5, 6, 7, 8])
      for (const tab of others) await tab.page.close()
    },
  )
}
