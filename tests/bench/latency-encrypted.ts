/** The latency benchmark's cases for the encrypted keeper, measured in turns with the readable one. */
import type { Page } from 'playwright-core'
import { hasPostgres, TestPostgres } from '../support/postgres.ts'
import { oneByOne, type EditTimes } from './edits.ts'
import { p50, round, type Figures } from './figures.ts'
import { ITEMS, SETTLE_MS, editFigures, keptList, openingFigures, visit, type KeeperKind } from './latency-lists.ts'
import { Testbed } from './latency-testbed.ts'
import { addItems, closeTabs, openTab, pause } from './tabs.ts'

const KINDS: readonly KeeperKind[] = ['readable', 'encrypted']

/** A browser's first and second visit to a list that only the server has. */
export async function encryptedLink(testbed: Testbed): Promise<Figures> {
  const hashes = { readable: await closedList(testbed, 'readable'), encrypted: await closedList(testbed, 'encrypted') }
  const openings: Record<string, Figures[]> = {}
  await testbed.sample(async () => {
    const origins = { readable: await testbed.newOrigin(), encrypted: await testbed.newOrigin() }
    for (const name of ['link', 'return']) {
      // After a restart the server must read each list from its disk.
      await testbed.restartServer()
      for (const kind of KINDS) {
        const samples = (openings[`${kind}_${name}`] ??= [])
        samples.push(await visit(testbed.browsers[2], origins[kind] + hashes[kind], ITEMS))
      }
    }
  })
  return Object.assign(
    { latency_encrypted_log_kb: round((await logBytes(testbed, hashes.encrypted)) / 1_024, 1) },
    ...Object.entries(openings).map(([name, samples]) => openingFigures(testbed, name, samples)),
  )
}

/** The edits of a lone user, and those of a second browser while the first one holds the log. */
export async function encryptedEdit(testbed: Testbed): Promise<Figures> {
  const figures: Record<string, number> = {}
  for (const kind of KINDS) Object.assign(figures, await loneEdit(testbed, kind, `${kind}_lone_edit`))
  const [holder, other] = await openPair(testbed)
  Object.assign(figures, await editFigures(testbed, 'encrypted_holder_edit', holder, other))
  Object.assign(figures, await editFigures(testbed, 'encrypted_other_edit', other, holder))
  await closeTabs([holder, other])
  return figures
}

/** PostgreSQL runs on the same computer, with its default settings. */
export async function postgresEdit({ options }: Testbed): Promise<Figures> {
  if (!hasPostgres) return {}
  const postgres = await TestPostgres.start()
  const measure = (testbed: Testbed): Promise<Figures> => loneEdit(testbed, null, 'postgres_lone_edit')
  return postgres
    .newDatabase()
    .then((address) => Testbed.run(options, measure, { KEEP: address }))
    .finally(() => postgres.close())
}

async function loneEdit(testbed: Testbed, kind: KeeperKind | null, name: string): Promise<Figures> {
  const page = await keptList(testbed, kind)
  await untilKeeperVotesAlone(page)
  await pause(SETTLE_MS)
  const figures = { ...(await editFigures(testbed, name, page, page)) }
  // The author's own row is drawn before the edit is agreed.
  delete figures[`latency_${name}_shown_ms`]
  await page.close()
  return figures
}

/** The holder's browser freezes. Each sample has its own list, because a takeover slows the next one down (K41). */
export async function encryptedTakeover(testbed: Testbed): Promise<Figures> {
  const times: EditTimes = { agreed: [], seen: [] }
  await testbed.sample(async () => {
    const [holder, other] = await openPair(testbed)
    await testbed.whileFrozen(holder.context(), () => oneByOne(other, other, { count: 1, gap: 0 }, times))
    await closeTabs([holder, other])
  })
  return {
    latency_encrypted_takeover_ms: round(p50(times.agreed), 0),
    latency_encrypted_takeover_ms_max: round(Math.max(...times.agreed), 0),
  }
}

/** Returns the fragment of the list's share link. */
async function closedList(testbed: Testbed, kind: KeeperKind): Promise<string> {
  const page = await keptList(testbed, kind)
  await untilKeeperVotesAlone(page)
  await page.close()
  return new URL(page.url()).hash
}

async function openPair(testbed: Testbed): Promise<readonly [holder: Page, other: Page]> {
  const holder = await keptList(testbed, 'encrypted')
  const other = await openTab(testbed.browsers[1], holder.url())
  await untilKeeperVotesAlone(holder)
  await addItems(other, 1)
  await pause(SETTLE_MS)
  return [holder, other]
}

export async function untilKeeperVotesAlone(page: Page): Promise<void> {
  await page.waitForFunction(() => window.flotilla.status()!.voters.length === 1, null, { polling: 50 })
}

/** The length of the log that the server grants to a new tab. */
async function logBytes(testbed: Testbed, hash: string): Promise<number> {
  const SIZE = /"size":(\d+)/
  const page = await testbed.browsers[0].newPage()
  const grant = page
    .waitForEvent('websocket')
    .then((socket) => socket.waitForEvent('framereceived', ({ payload }) => SIZE.test(String(payload))))
  await page.goto(testbed.homeOrigin + hash)
  const { payload } = await grant.finally(() => page.close())
  return Number(SIZE.exec(String(payload))![1])
}
