/**
 * Exact cost counts in virtual time: how often and how much a cluster sends, saves, steps and renders. costs.md has the
 * expected numbers.
 */
import { expect, test } from 'vitest'
import { DistantRoom, ROUND_TRIP } from '../room/distant-room.ts'
import { CountedSimulation } from './counted-tabs.ts'
import type { Costs, CountedTab } from './counted-tabs.ts'

const ITEMS = 100
const MANY = 100
const SECOND = 1_000
const MINUTE = 60 * SECOND
/** Longer than the time after which a cluster goes idle. */
const UNTIL_IDLE = 20 * SECOND

const CHANGED = `The costs in tests/bench/costs.md have changed. If that is intended, run \`npm run costs\` and commit the file with your change.`

const HEAD = `# Costs

What a cluster of three does: real tabs, nodes and links on three machines, in virtual time, where a message and a save take a millisecond
each and drawing takes none. The numbers are exact, so a test compares them (\`tests/bench/costs.long.test.ts\`). \`npm run costs\` writes this page.

| Column | For each tab |
| --- | --- |
| frames, bytes | sent to other tabs over data channels |
| saves, saved | transactions of the node's journal, and their bytes |
| notes | other transactions: what the browser remembers about the list and about edits that wait |
| turns | steps of the node |
| views, rows | how often the page's view was built, and how many items in it were new objects |
| ms | until the tab has applied the edits; for the newcomer, until all know that it votes |

An edit costs what a second with it has more than a second without.
`

const ROUND_TRIPS_HEAD = `## Round trips in sequence

The same tabs, each ${ROUND_TRIP} ms of round trip from the server and from the others. The figures are virtual time in round trips, so they
include timers. A newcomer's count begins when it sends \`join\`. A signal takes one round trip, and ICE, DTLS and SCTP take four.
`

/** One measured scenario, with a row for each tab. */
interface CostRow {
  readonly title: string
  readonly costs: readonly Costs[]
  readonly ms: readonly number[]
}

test('an edit, a newcomer and an idle minute cost exactly what costs.md records', async () => {
  const scenarios = [...(await scenariosOfThree()), await newcomer()]
  await expect([pageOf(scenarios), await roundTrips()].join('\n'), CHANGED).toMatchFileSnapshot('./costs.md')
})

async function scenariosOfThree(): Promise<readonly CostRow[]> {
  const { simulation, tabs } = await settled()
  const [leader, follower] = tabs as [CountedTab, CountedTab]
  const second = await costsDuring(tabs, () => simulation.clock.pass(SECOND))
  const edits = async (title: string, tab: CountedTab, count: number): Promise<CostRow> => {
    const ms: number[] = []
    // All edits are made at the same moment between two frames.
    await simulation.clock.pass(SECOND - (simulation.clock.now() % SECOND))
    const all = await costsDuring(tabs, async () => {
      const [startedAt, before] = [simulation.clock.now(), leader.applied]
      for (let k = 0; k < count; k++) {
        tab.page!.action({ do: 'add', after: null, items: [{ text: `Map ${k}`, done: false }] })
      }
      while (simulation.clock.now() < startedAt + SECOND) {
        await simulation.clock.pass(1)
        for (const [k, { applied }] of tabs.entries()) {
          if (applied >= before + count) ms[k] ??= simulation.clock.now() - startedAt
        }
      }
    })
    return { title, ms, costs: all.map((costs, k) => subtract(costs, second[k]!)) }
  }
  const edited = [
    await edits("an edit in the leader's tab", leader, 1),
    await edits('an edit in the second tab', follower, 1),
    await edits(`${MANY} edits at once in the second tab`, follower, MANY),
  ]
  await simulation.clock.pass(UNTIL_IDLE)
  const rest = await costsDuring(tabs, () => simulation.clock.pass(MINUTE))
  return [
    ...edited,
    { title: 'a second without edits', costs: second, ms: [] },
    { title: 'a minute of rest', costs: rest, ms: [] },
  ]
}

async function newcomer(): Promise<CostRow> {
  const { simulation, tabs } = await settled()
  const startedAt = simulation.clock.now()
  const all = [...tabs, await simulation.open()]
  const costs = await costsDuring(all, () => simulation.until(() => all.every(({ voters }) => voters === all.length)))
  return {
    title: `a newcomer to ${ITEMS} items, until it votes`,
    costs,
    ms: [...tabs.map(() => NaN), simulation.clock.now() - startedAt],
  }
}

async function roundTrips(): Promise<string> {
  const { simulation, tabs } = await settled(ROUND_TRIP)
  const { clock } = simulation
  const [leader, second, third] = tabs as [CountedTab, CountedTab, CountedTab]
  const rows: string[] = []
  const record = async (title: string, startedAt: number, isDone: () => boolean): Promise<void> => {
    await simulation.until(isDone)
    rows.push(tripsRow(title, clock.now() - startedAt))
  }
  const edit = (title: string, from: CountedTab, to: CountedTab): Promise<void> => {
    const before = leader.applied
    from.page!.action({ do: 'add', after: null, items: [{ text: 'Map', done: false }] })
    return record(title, clock.now(), () => to.applied > before)
  }
  for (const [title, from, to] of [
    ["the leader's edit, until it is agreed in its own tab", leader, leader],
    ["the leader's edit, until it is agreed in another tab", leader, third],
    ["a follower's edit, until it is agreed in its own tab", second, second],
    ["a follower's edit, until it is agreed in the other follower's tab", second, third],
  ] as const) {
    await edit(title, from, to)
    await clock.pass(SECOND)
  }
  const openedAt = clock.now()
  const joining = await simulation.open()
  await record(`a newcomer to ${ITEMS} items, until it can edit`, openedAt, () => joining.isEditable)
  joining.page!.action({ do: 'add', after: null, items: [{ text: 'Tent', done: false }] })
  await record(
    'the same, until its first edit is agreed',
    openedAt,
    () => joining.page!.open!.client.proposals.pending().length === 0,
  )
  await record('the same, until it votes', openedAt, () => joining.voters > tabs.length)
  return [
    ROUND_TRIPS_HEAD,
    row(['', 'round trips']),
    row(['---', '--:']),
    ...rows,
    ...(await roomRoundTrips()),
    '',
  ].join('\n')
}

async function roomRoundTrips(): Promise<readonly string[]> {
  const [active, idle, reordered] = [await DistantRoom.of(3), await DistantRoom.of(3), await DistantRoom.of(3)]
  const joined = await active.join()
  await active.add(joined)
  await idle.clock.pass(UNTIL_IDLE)
  // The server names the leader's tab last, so the newcomer asks a follower for the log.
  const { tabs } = reordered.network
  const [leader] = tabs.values()
  tabs.delete(leader!.tab)
  tabs.set(leader!.tab, leader!)
  return [
    tripsRow('a newcomer to a room, until `openRoom` resolves', joined.atOpening.ms),
    tripsRow('the same, if the room is idle', (await idle.join()).atOpening.ms),
    tripsRow('the same, if a follower sends the log', (await reordered.join()).atOpening.ms),
    tripsRow('a newcomer to a room, until its first command is agreed', active.clock.now() - joined.calledAt),
  ]
}

const tripsRow = (title: string, ms: number): string => row([title, (ms / ROUND_TRIP).toFixed(1)])

/** Returns three voting tabs, the leader first. */
async function settled(
  roundTrip?: number,
): Promise<{ readonly simulation: CountedSimulation; readonly tabs: readonly CountedTab[] }> {
  const simulation = new CountedSimulation(roundTrip)
  const tabs = [await simulation.createList(Array.from({ length: ITEMS }, (_, k) => `Item ${k}`))]
  for (const count of [2, 3]) {
    tabs.push(await simulation.open())
    await simulation.until(() => tabs.every(({ voters }) => voters === count))
  }
  await simulation.clock.pass(SECOND)
  return { simulation, tabs }
}

async function costsDuring(tabs: readonly CountedTab[], work: () => Promise<void>): Promise<readonly Costs[]> {
  const before = tabs.map(({ costs }) => costs)
  await work()
  return tabs.map(({ costs }, k) => subtract(costs, before[k]!))
}

function subtract(costs: Costs, other: Costs): Costs {
  return Object.fromEntries(
    Object.entries(costs).map(([name, count]) => [name, count - other[name as keyof Costs]]),
  ) as unknown as Costs
}

const row = (cells: readonly (string | number)[]): string => `| ${cells.join(' | ')} |`

function pageOf(scenarios: readonly CostRow[]): string {
  const names = Object.keys(scenarios[0]!.costs[0]!)
  const rows = scenarios.flatMap(({ title, costs, ms }) =>
    costs.map((of, k) =>
      row([k === 0 ? title : '', TABS[k]!, ...Object.values(of), Number.isFinite(ms[k]) ? ms[k]! : '']),
    ),
  )
  return [
    HEAD,
    row(['', 'tab', ...names, 'ms']),
    row(['---', '---', ...names.map(() => '--:'), '--:']),
    ...rows,
    '',
  ].join('\n')
}

const TABS = ['leader', 'second', 'third', 'newcomer']
