/**
 * Waiting times on a network with delay. y-webrtc and y-websocket are measured in the same browsers, through the same
 * delay.
 */
import type { BrowserContext, Page } from 'playwright-core'
import { LIMITS } from '../../shared/limits.ts'
import { enableKeeper } from '../support/enable-keeper.ts'
import type { Tab } from '../support/tab.ts'
import { startDelayedBrowser } from './delayed-browser.ts'
import { oneByOne, type EditTimes } from './edits.ts'
import { p50, round } from './figures.ts'
import type { Figures } from './figures.ts'
import { Testbed, type SeatsKind } from './latency-testbed.ts'
import type { LatencyCase, Options } from './options.ts'
import { takeSeats, timeUntilSeen, untilSeen } from './seats-site.ts'
import { addItems, closeTabs, createList, leaderFirst, openCluster, openTab, pause, untilVoters } from './tabs.ts'
import { openRecorded, stepsOf } from './timeline.ts'

const ITEMS = 100
const MANY_ITEMS = LIMITS.items - ITEMS
const EDITS = 25
/** Not a multiple of the heartbeat interval, so that edits fall on all its phases. */
const EDIT_GAP_MS = 87
/** Lets the tabs finish connecting, saving and rendering before a measurement. */
const SETTLE_MS = 1_000
/** Round trips in sequence are the slope of the waiting time between the given round trip and this multiple of it. */
const SLOW_FACTOR = 3

/** The steps of each sample of an opening. */
type Openings = readonly Figures[]

const CASES: Readonly<Record<LatencyCase, (testbed: Testbed) => Promise<Figures>>> = {
  room,
  link: (testbed) => firstVisitFigures(testbed, 'link', (roundTrip) => visitOpenList(testbed, ITEMS, roundTrip)),
  'long-link': async (testbed) =>
    openingFigures(
      testbed,
      'long_link',
      await testbed.sample(() => visitOpenList(testbed, MANY_ITEMS, testbed.options.roundTrip)),
    ),
  'keeper-link': keeperLink,
  reopen,
  edit,
  'keeper-edit': keeperEdit,
}

export async function latency(options: Options): Promise<Figures> {
  const testbed = new Testbed(options)
  let all: Figures = { latency_round_trip_ms: options.roundTrip }
  try {
    await testbed.start()
    for (const name of options.cases) {
      const startedAt = performance.now()
      const figures = await CASES[name](testbed)
      console.log(`${name} took ${Math.round((performance.now() - startedAt) / 1_000)} s: ${JSON.stringify(figures)}`)
      all = { ...all, ...figures }
    }
  } finally {
    await testbed.close()
  }
  const [short, long] = [all['latency_link_ms'], all['latency_long_link_ms']]
  return short === undefined || long === undefined ? all : { ...all, latency_long_link_over_link: round(long / short) }
}

/** Two browsers have a room with a hundred seats, and a third one joins. */
async function room(testbed: Testbed): Promise<Figures> {
  const rounds = await testbed.sample(async (nth) => ({
    ours: await playRoom(testbed, 'flotilla', ''),
    theirs: await playRoom(testbed, 'yjs', `hall ${nth}`),
  }))
  const [ours, theirs] = [rounds.map((one) => one.ours), rounds.map((one) => one.theirs)]
  const joinTime = (all: readonly RoomTimes[]): number => p50(all.map(({ steps }) => steps['seats']!))
  return {
    latency_room_join_ms: round(joinTime(ours), 0),
    latency_room_join_y_webrtc_ms: round(joinTime(theirs), 0),
    latency_room_join_over_y_webrtc: round(joinTime(ours) / joinTime(theirs)),
    latency_room_edit_ms: round(p50(ours.flatMap(({ seen }) => seen)), 1),
    latency_edit_y_webrtc_ms: round(p50(theirs.flatMap(({ seen }) => seen)), 1),
    ...timelineFigures(
      testbed,
      'room_join',
      ours.map(({ steps }) => steps),
    ),
  }
}

interface RoomTimes {
  /** From each command until the other browser has the seat. */
  readonly seen: readonly number[]
  /** The newcomer's steps. At `seats` it has all seats. */
  readonly steps: Figures
}

async function playRoom(testbed: Testbed, kind: SeatsKind, name: string): Promise<RoomTimes> {
  const [, second, third] = testbed.browsers
  const timed = 10
  const { page: one, link } = await openSeats(testbed, kind, name, ITEMS - 2 * timed)
  const other = await openRecorded(second, await testbed.seatsUrl(kind, link))
  await untilSeen(other, ITEMS - 2 * timed)
  await pause(2 * SETTLE_MS)
  const seen = [
    ...(await takeSeats(one, other, { first: ITEMS - 2 * timed + 1, count: timed })),
    ...(await takeSeats(other, one, { first: ITEMS - timed + 1, count: timed })),
  ]
  // Two seconds after its last edit, the second browser becomes the leader (L13). Some samples would otherwise measure
  // that transfer.
  await pause(2 * SETTLE_MS)
  const newcomer = await openRecorded(third, await testbed.seatsUrl(kind, link))
  const seats = await timeUntilSeen(newcomer, ITEMS)
  const steps = { ...(await stepsOf(newcomer)), seats }
  await closeTabs([one, other, newcomer])
  return { seen, steps }
}

/** Opens a new room in the first browser and takes the first `count` seats. */
function openSeats(
  testbed: Testbed,
  kind: SeatsKind,
  name: string,
  count: number,
): Promise<{ page: Page; link: string }> {
  return testbed.withRoundTrip(0, async () => {
    const page = await testbed.browsers[0].newPage()
    await page.goto(await testbed.seatsUrl(kind, name))
    await untilSeen(page, 0)
    await page.evaluate((seats) => Array.from({ length: seats }, (_, k) => window.seats.take(k + 1)), count)
    await untilSeen(page, count)
    return { page, link: await page.evaluate(() => window.seats.link) }
  })
}

/** A first visit to a list that one other browser has open. */
async function visitOpenList(testbed: Testbed, items: number, roundTrip: number): Promise<Figures> {
  const holder = await filledList(testbed, items)
  await pause(SETTLE_MS)
  const url = (await testbed.newOrigin()) + new URL(holder.url()).hash
  const steps = await testbed.withRoundTrip(roundTrip, () => visit(testbed.browsers[2], url, items))
  await holder.close()
  return steps
}

/** A first visit to a list or document that only the server has. */
async function keeperLink(testbed: Testbed): Promise<Figures> {
  const hashes: string[] = []
  for (let k = 0; k < 2 * testbed.options.samples; k++) {
    const holder = await keptList(testbed)
    hashes.push(new URL(holder.url()).hash)
    await holder.close()
  }
  // After a restart the keeper must read each list from its disk.
  await testbed.restartServer()
  const ours = await firstVisitFigures(testbed, 'keeper_link', (roundTrip) =>
    testbed.withRoundTrip(roundTrip, async () =>
      visit(testbed.browsers[2], (await testbed.newOrigin()) + hashes.pop()!, ITEMS),
    ),
  )
  const { page, link } = await openSeats(testbed, 'y-websocket', 'stored', ITEMS)
  const visitTheirs = async (): Promise<number> => {
    const visitor = await openRecorded(testbed.browsers[2], await testbed.seatsUrl('y-websocket', link))
    return timeUntilSeen(visitor, ITEMS).finally(() => visitor.close())
  }
  // The author stays until the server has shown that it has the seats.
  await testbed.withRoundTrip(0, visitTheirs)
  await page.close()
  return { ...ours, latency_link_y_websocket_ms: round(p50(await testbed.sample(visitTheirs)), 0) }
}

/** The only tab of a list is closed and opened again, in a browser whose service worker has the page. */
async function reopen(testbed: Testbed): Promise<Figures> {
  const machine = await startDelayedBrowser(testbed.network, { storesPage: true })
  const { context } = machine
  try {
    const url = await testbed.withRoundTrip(0, async () => {
      // The service worker treats a bare loopback address as a special case.
      const page = await createList(context, await testbed.newOrigin('app.localhost'))
      await addItems(page, ITEMS)
      await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, { polling: 100 })
      await page.close()
      return page.url()
    })
    return openingFigures(testbed, 'reopen', await testbed.sample(() => visit(context, url, ITEMS)))
  } finally {
    await machine.discard()
  }
}

/** Three voters in three browsers. */
async function edit(testbed: Testbed): Promise<Figures> {
  const pages = await openCluster(testbed.browsers, await testbed.newOrigin())
  await pause(SETTLE_MS)
  const [leader, follower, other] = (await leaderFirst(pages)) as [Page, Page, Page]
  const figures = {
    ...(await editFigures(testbed, 'leader_edit', leader, other)),
    ...(await editFigures(testbed, 'follower_edit', follower, other)),
  }
  await closeTabs(pages)
  return figures
}

/** Two browsers and the keeper vote, and the keeper leads. */
async function keeperEdit(testbed: Testbed): Promise<Figures> {
  const one = await keptList(testbed)
  const other = await openTab(testbed.browsers[1], one.url())
  // Beside a keeper, only tabs that are in use have a vote.
  const use = setInterval(
    () => [one, other].forEach((page) => void page.keyboard.press('Shift').catch(() => {})),
    SETTLE_MS,
  )
  const ours = await untilVoters([one, other], 3)
    .then(() => pause(SETTLE_MS))
    .then(() => editFigures(testbed, 'keeper_edit', one, other))
    .finally(() => clearInterval(use))
  await closeTabs([one, other])
  const { page, link } = await openSeats(testbed, 'y-websocket', 'edited', ITEMS)
  const reader = await openRecorded(testbed.browsers[1], await testbed.seatsUrl('y-websocket', link))
  await untilSeen(reader, ITEMS)
  const theirs = p50(await takeSeats(page, reader, { first: ITEMS + 1, count: EDITS }))
  await closeTabs([page, reader])
  return {
    ...ours,
    latency_edit_y_websocket_ms: round(theirs, 1),
    latency_keeper_edit_over_y_websocket: round(ours['latency_keeper_edit_ms']! / theirs),
  }
}

function filledList(testbed: Testbed, items: number): Promise<Page> {
  return testbed.withRoundTrip(0, async () => {
    const page = await createList(testbed.browsers[0], testbed.homeOrigin)
    await addItems(page, items)
    return page
  })
}

async function keptList(testbed: Testbed): Promise<Page> {
  const page = await filledList(testbed, ITEMS)
  await testbed.withRoundTrip(0, async () => {
    await enableKeeper({ page } as Tab)
    const isFollowing = (): boolean =>
      window.flotilla.status()!.role !== 'leader' && window.flotilla.status()!.leader !== null
    await page.waitForFunction(isFollowing, null, { polling: 50 })
  })
  return page
}

/** Opens a list, waits until this tab's first edit is agreed, and closes it. */
async function visit(context: BrowserContext, url: string, items: number): Promise<Figures> {
  const page = await openRecorded(context, url, items)
  await page.waitForFunction(() => 'agreed' in window.steps, null, { polling: 100, timeout: 60_000 })
  return stepsOf(page).finally(() => page.close())
}

async function firstVisitFigures(
  testbed: Testbed,
  name: string,
  visitAt: (roundTrip: number) => Promise<Figures>,
): Promise<Figures> {
  const { roundTrip } = testbed.options
  const openings = await testbed.sample(() => visitAt(roundTrip))
  const figures = openingFigures(testbed, name, openings)
  if (roundTrip === 0) return figures
  const slow = await testbed.sample(() => visitAt(SLOW_FACTOR * roundTrip))
  const trips = (medianOf(slow, 'editable') - medianOf(openings, 'editable')) / ((SLOW_FACTOR - 1) * roundTrip)
  return { ...figures, [`latency_${name}_trips`]: round(trips, 1) }
}

function openingFigures(testbed: Testbed, name: string, openings: Openings): Figures {
  return {
    [`latency_${name}_ms`]: medianOf(openings, 'editable'),
    [`latency_${name}_agreed_ms`]: medianOf(openings, 'agreed'),
    ...timelineFigures(testbed, name, openings),
  }
}

function timelineFigures({ options }: Testbed, name: string, openings: Openings): Figures {
  const steps = options.timeline ? Object.keys(openings[0]!) : []
  return Object.fromEntries(steps.map((step) => [`latency_${name}_step_${step}_ms`, medianOf(openings, step)]))
}

function medianOf(openings: Openings, step: string): number {
  return round(p50(openings.flatMap((steps) => steps[step] ?? [])), 0)
}

async function editFigures({ options }: Testbed, name: string, from: Page, to: Page): Promise<Figures> {
  const times: EditTimes = { agreed: [], seen: [] }
  const rows = await to.evaluateHandle(recordRows)
  const starts = await oneByOne(from, to, { count: EDITS, gap: EDIT_GAP_MS }, times)
  await to.waitForFunction(([shown, ids]) => ids.every((id) => shown.has(id)), [rows, [...starts.keys()]] as const, {
    polling: 50,
  })
  const shownAt = new Map(await rows.evaluate((shown) => [...shown]))
  return {
    [`latency_${name}_ms`]: round(p50(times.seen), 1),
    [`latency_${name}_shown_ms`]: round(p50([...starts].map(([id, start]) => shownAt.get(id)! - start)), 1),
    [`latency_${name}_own_ms`]: round(p50(times.agreed), 1),
    ...(options.roundTrip > 0 && { [`latency_${name}_trips`]: round(p50(times.seen) / options.roundTrip) }),
  }
}

/** Runs in a page. Returns a map that receives the time at which each item's row is first in the DOM. */
function recordRows(): Map<string, number> {
  const shownAt = new Map<string, number>()
  new MutationObserver(() => {
    const now = performance.timeOrigin + performance.now()
    for (const { dataset } of document.querySelectorAll<HTMLElement>('[data-item]')) {
      if (!shownAt.has(dataset['item']!)) shownAt.set(dataset['item']!, now)
    }
  }).observe(document.body, { subtree: true, childList: true })
  return shownAt
}
