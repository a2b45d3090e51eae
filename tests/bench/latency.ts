/**
 * Waiting times on a network with delay. y-webrtc and y-websocket are measured in the same browsers, through the same
 * delay.
 */
import type { Page } from 'playwright-core'
import { LIMITS } from '../../shared/limits.ts'
import { p50, round } from './figures.ts'
import type { Figures } from './figures.ts'
import { encryptedEdit, encryptedLink, encryptedTakeover, postgresEdit } from './latency-encrypted.ts'
import {
  EDITS,
  ITEMS,
  SETTLE_MS,
  editFigures,
  filledList,
  firstVisitFigures,
  keptList,
  openingFigures,
  timelineFigures,
  visit,
} from './latency-lists.ts'
import { Testbed, type SeatsKind } from './latency-testbed.ts'
import type { LatencyCase, Options } from './options.ts'
import { takeSeats, timeUntilSeen, untilSeen } from './seats-site.ts'
import { closeTabs, leaderFirst, openCluster, openTab, pause, untilVoters } from './tabs.ts'
import { openRecorded, stepsOf } from './timeline.ts'

const MANY_ITEMS = LIMITS.items - ITEMS
/** Lighthouse slows a desktop processor by this factor to model a mid-range phone. */
export const PHONE_SLOWDOWN = 4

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
  'slow-cpu': slowCpu,
  edit,
  'keeper-edit': keeperEdit,
  'encrypted-link': encryptedLink,
  'encrypted-edit': encryptedEdit,
  'postgres-edit': postgresEdit,
  'encrypted-takeover': encryptedTakeover,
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
    latency_room_edit_ms: round(p50(ours.flatMap(({ byFirst }) => byFirst)), 1),
    latency_room_follower_edit_ms: round(p50(ours.flatMap(({ bySecond }) => bySecond)), 1),
    latency_edit_y_webrtc_ms: round(p50(theirs.flatMap(({ byFirst, bySecond }) => [...byFirst, ...bySecond])), 1),
    ...timelineFigures(
      testbed,
      'room_join',
      ours.map(({ steps }) => steps),
    ),
  }
}

interface RoomTimes {
  /** From each command of the first browser, which leads, until the other one has the seat. */
  readonly byFirst: readonly number[]
  readonly bySecond: readonly number[]
  /** The newcomer's steps. At `seats` it has all seats. */
  readonly steps: Figures
}

async function playRoom(testbed: Testbed, kind: SeatsKind, name: string, slowdown = 1): Promise<RoomTimes> {
  const [, second, third] = testbed.browsers
  const timed = 10
  const { page: one, link } = await openSeats(testbed, kind, name, ITEMS - 2 * timed)
  const other = await openRecorded(second, await testbed.seatsUrl(kind, link))
  await untilSeen(other, ITEMS - 2 * timed)
  await pause(2 * SETTLE_MS)
  const byFirst = await takeSeats(one, other, { first: ITEMS - 2 * timed + 1, count: timed })
  const bySecond = await takeSeats(other, one, { first: ITEMS - timed + 1, count: timed })
  // Two seconds after its last edit, the second browser becomes the leader (L13). Some samples would otherwise measure
  // that transfer.
  await pause(2 * SETTLE_MS)
  const newcomer = await openRecorded(third, await testbed.seatsUrl(kind, link), { slowdown })
  const seats = await timeUntilSeen(newcomer, ITEMS)
  const steps = { ...(await stepsOf(newcomer)), seats }
  await closeTabs([one, other, newcomer])
  return { byFirst, bySecond, steps }
}

/** Opens a new room in the first browser and takes the first `count` seats. */
export function openSeats(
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
async function visitOpenList(testbed: Testbed, items: number, roundTrip: number, slowdown = 1): Promise<Figures> {
  const holder = await filledList(testbed, items)
  await pause(SETTLE_MS)
  const url = (await testbed.newOrigin()) + new URL(holder.url()).hash
  const steps = await testbed.withRoundTrip(roundTrip, () => visit(testbed.browsers[2], url, items, slowdown))
  await holder.close()
  return steps
}

/** A first visit to a list or document that only the server has. */
async function keeperLink(testbed: Testbed): Promise<Figures> {
  const hashes: string[] = []
  for (let k = 0; k < 2 * testbed.options.samples; k++) {
    const holder = await keptList(testbed, 'readable')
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

/** The openings of `room` and `link`, in a tab that is as slow as a phone. */
async function slowCpu(testbed: Testbed): Promise<Figures> {
  const rounds = await testbed.sample(async (nth) => ({
    room: (await playRoom(testbed, 'flotilla', '', PHONE_SLOWDOWN)).steps['seats']!,
    yjs: (await playRoom(testbed, 'yjs', `slow hall ${nth}`, PHONE_SLOWDOWN)).steps['seats']!,
    link: await visitOpenList(testbed, ITEMS, testbed.options.roundTrip, PHONE_SLOWDOWN),
  }))
  const firstVisits = rounds.map(({ link }) => link)
  return {
    latency_slow_room_join_ms: round(p50(rounds.map((one) => one.room)), 0),
    latency_slow_room_join_y_webrtc_ms: round(p50(rounds.map(({ yjs }) => yjs)), 0),
    ...openingFigures(testbed, 'slow_link', firstVisits),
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
  const one = await keptList(testbed, 'readable')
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
