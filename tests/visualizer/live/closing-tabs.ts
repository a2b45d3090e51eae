/** Closes some of a list's tabs in virtual time, and compares the cluster panels of the others with the real nodes. */
import type { ClusterView, Tab } from '../../../client/view.ts'
import { clusterViewAt } from '../../../client/visualizer/cluster-at-time.ts'
import { TraceCollector } from '../../../client/visualizer/live/collector.ts'
import { flagOf } from '../../../client/flags.ts'
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { Prng } from '../../../shared/sim/prng.ts'
import type { DrawnNode } from '../../../shared/trace/types.ts'
import { SETTLED_ROOM } from '../fixture.ts'
import { SimTabs, type BrowserLayout } from './fixture.ts'

export interface Closing {
  /** Also selects the followers that close, their order, and the tab whose panel is opened first. */
  readonly seed: number
  readonly tabs: number
  readonly browsers: BrowserLayout
  readonly closing: number
  readonly withLeader: boolean
  /** The time between two closes. */
  readonly gap: Millis
  /** A tab that leaves says farewell, and one that crashes does not. */
  readonly how: 'leave' | 'crash'
  /** When the first panel is opened, counted from the last close. `before idling`: the tabs close when idle. */
  readonly opens: 'before' | 'before idling' | Millis
  /** The longest duration of a save. It decides for how long an adopted node runs before it is removed. */
  readonly saveMax: Millis
}

const GAPS = [0, 0, 5, 30, 100, 250, 500, 1_000]
const OPENINGS = [0, 30, 100, 300, 700, 1_500, 3_000, 8_000, 45_000]
const SAVES_MAX = [2, 20, 60, 150]
/** As on the page (K8). */
const IDLE_AFTER_MS: Millis = 10_000
/** A panel may lag by this much: a crash is noticed after a second, and a new tab's history is awaited for three. */
const LAG_MS: Millis = 3_500
/** In an idle cluster a silent link lasts for 30 seconds, and a panel is updated every five. */
const IDLE_LAG_MS = { leave: 11_000, crash: 41_000 }
const SAMPLE_MS: Millis = 250

/**
 * Every combination of tabs, closing tabs, leader, farewell and a panel opened before or after, for one layout. The
 * gaps, the times of opening and the speed of saves are drawn from `round`.
 */
export function closingsOf(browsers: BrowserLayout, round: number): readonly Closing[] {
  const prng = new Prng(round, 'closings')
  const counts = [2, 3, 4, 5].flatMap((tabs) => Array.from({ length: tabs - 1 }, (_, n) => ({ tabs, closing: n + 1 })))
  return counts
    .flatMap((count) => [true, false].map((withLeader) => ({ ...count, browsers, withLeader })))
    .flatMap((some) => (['leave', 'crash'] as const).map((how) => ({ ...some, how })))
    .flatMap((some) => (['before', prng.pick(OPENINGS)] as const).map((opens) => ({ ...some, opens })))
    .map((some, nth) => ({ ...some, gap: prng.pick(GAPS), saveMax: prng.pick(SAVES_MAX), seed: round * 1_000 + nth }))
}

export const TITLE =
  'V9: the panel draws exactly the running nodes as live after $closing of $tabs tabs $how $gap ms apart ' +
  '(with the leader: $withLeader, browsers: $browsers, panel opens: $opens, saves: $saveMax ms, seed $seed)'

/** What the first panel draws wrongly, and then a second one that is opened in any remaining tab. */
export async function mistakesAfter(scenario: Closing): Promise<readonly string[]> {
  const { seed, browsers, closing, withLeader, gap, how, opens, saveMax } = scenario
  const tabs = await SimTabs.open(seed, scenario.tabs, browsers, IDLE_AFTER_MS, [saveMax / 4, saveMax])
  const prng = tabs.simulation.prng('closing tabs')
  const leader = tabs.leader!.page
  const followers = prng.shuffled(tabs.pages.filter((page) => page !== leader))
  const closed = prng.shuffled((withLeader ? [leader, ...followers] : followers).slice(0, closing))
  const viewer = prng.pick(tabs.pages.filter((page) => !closed.includes(page)))
  const lag = opens === 'before idling' ? IDLE_LAG_MS[how] : LAG_MS
  const openFirst = (): WatchedPanel => new WatchedPanel(viewer, 'first panel', lag)
  const early = typeof opens === 'string' ? openFirst() : null
  if (opens === 'before idling') await tabs.until('the cluster is idle', () => viewer.client!.host.idle.isIdle)
  await tabs.pass(prng.between(0, 2_000))
  for (const [nth, page] of closed.entries()) {
    if (nth > 0 && gap > 0) await tabs.pass(gap)
    page[how]()
  }
  if (typeof opens === 'number') await tabs.pass(opens)
  const first = await watch(tabs, early ?? openFirst(), lag + LAG_MS)
  const second = new WatchedPanel(prng.pick(tabs.pages), 'second panel', LAG_MS)
  return [...first, ...(await watch(tabs, second, LAG_MS + 2 * SAMPLE_MS))]
}

async function watch(tabs: SimTabs, panel: WatchedPanel, duration: Millis): Promise<readonly string[]> {
  for (let passed = 0; passed < duration; passed += SAMPLE_MS) {
    await tabs.pass(SAMPLE_MS)
    const running = tabs.pages.flatMap(({ nodes }) => nodes.map(({ id }) => id))
    panel.compare(running, tabs.simulation.now)
  }
  return panel.close()
}

/** An open panel, and the differences from the real nodes that lasted longer than it may lag. */
class WatchedPanel {
  readonly #page: SimPage
  readonly #name: string
  readonly #lag: Millis
  readonly #collector: TraceCollector
  readonly #mistakes = new Set<string>()
  /** The current differences, and since when each has lasted. */
  #since: ReadonlyMap<string, Millis> = new Map()

  constructor(page: SimPage, name: string, lag: Millis) {
    this.#lag = lag
    this.#page = page
    this.#name = name
    this.#collector = new TraceCollector(page.client!.host, page.clock, SETTLED_ROOM, () => {})
  }

  compare(running: readonly NodeId[], now: Millis): void {
    const { timeline } = this.#collector.timeline
    const frame = timeline.frameAt(timeline.ends)
    const { tabs } = clusterViewAt(frame, NO_TABS, (node) => rowOf(node, this.#page))
    const live = {
      diagram: frame.nodes.filter(({ state }) => state !== 'gone').map(({ id }) => id),
      table: tabs.filter(({ reach }) => reach !== 'lost').map(({ id }) => id),
    }
    const differences = Object.entries(live).flatMap(([part, drawn]) => [
      ...drawn.filter((node) => !running.includes(node)).map((node) => `the ${part} has stopped ${node} as live`),
      ...running.filter((node) => !drawn.includes(node)).map((node) => `the ${part} lacks running ${node}`),
    ])
    this.#since = new Map(differences.map((difference) => [difference, this.#since.get(difference) ?? now]))
    for (const [difference, since] of this.#since) if (now - since >= this.#lag) this.#mistakes.add(difference)
  }

  close(): readonly string[] {
    this.#collector.close()
    return [...this.#mistakes].map((mistake) => `${this.#name}: ${mistake}`)
  }
}

const NO_TABS: ClusterView = { tabs: [], inTouch: 0, leader: null, sending: 0, health: 'electing' }

/** Like the page, gives a node a row that looks live, whether or not its tab is connected. */
function rowOf({ id }: DrawnNode, viewer: SimPage): Tab {
  return {
    id,
    code: id,
    person: { id, name: id, flag: flagOf(id) },
    device: null,
    me: id === viewer.client!.host.main?.id,
    mine: false,
    lastHere: null,
    role: 'follower',
    voter: true,
    reach: 'up',
    way: 'straight',
    term: null,
    log: null,
  }
}
