/** Soak test over a night of virtual time: a tab's stored data and scheduled timers must not grow. */
import { expect, test } from 'vitest'
import type { ScheduledEvent } from '../../shared/sim/event-queue.ts'
import { Cluster } from '../../shared/sim/cluster.ts'
import type { SimPage } from '../../shared/sim/page.ts'
import { scheduleOf } from './harness/run.ts'
import { SESSIONS } from '../../shared/limits.ts'
import { Simulation } from '../../shared/sim/simulation.ts'

const MINUTE = 60_000
const HOURS = 8
/** Interval between bursts of edits. The tabs are idle in between. */
const EDITING_EVERY = 30 * MINUTE
/** Edits per burst, at one per second. */
const EDITS_IN_A_ROW = 30
const TIMES = (HOURS * 60 * MINUTE) / EDITING_EVERY

/** A simulation that counts its pending timers, frames and writes. */
class CountingSimulation extends Simulation {
  readonly #planned = new Set<ScheduledEvent>()

  override at(time: number, run: () => void): ScheduledEvent {
    const planned = super.at(time, () => {
      this.#planned.delete(planned)
      run()
    })
    this.#planned.add(planned)
    return planned
  }

  get planned(): number {
    for (const planned of this.#planned) if (planned.run === null) this.#planned.delete(planned)
    return this.#planned.size
  }
}

test('stored data and pending timers do not grow over eight hours of periodic editing', async () => {
  const simulation = new CountingSimulation({ seed: 1, budget: Infinity, trace: null })
  const { profile: drawn } = scheduleOf(1)
  const profile = {
    ...drawn,
    network: {
      loss: 0,
      duplicate: 0,
      reorder: 0,
      reorderMax: 0,
      spike: 0,
      spikeMax: 0,
      farewellLoss: 0,
      farewellCut: 0,
      delayMin: 5,
      delayMax: 40,
      handshake: [20, 60] as const,
    },
    disk: { ...drawn.disk, slow: 0, failure: 0, saveMin: 1, saveMax: 4 },
    settings: {
      ...drawn.settings,
      electionMax: 300,
      checkQuorum: 2_000,
      preVote: true,
      appendBytes: 10_000,
      uncommittedMax: 100,
      logTail: 100,
    },
    sessions: SESSIONS,
    snapshotAfter: 5_000,
    restAfter: 10_000,
    clock: { drift: 0, rounding: 0 },
    lag: 0,
    oldBuilds: 0,
    newBuildAt: Infinity,
  }
  const cluster = new Cluster(simulation, profile)
  void cluster.createList(cluster.newMachine())
  await simulation.run(1_000)
  for (let k = 0; k < 2; k++) cluster.openTab(cluster.newMachine(), null)
  await simulation.run(MINUTE)

  const held: { readonly bytes: number; readonly records: number; readonly planned: number }[] = []
  for (let time = 0; time < TIMES; time++) {
    for (let k = 0; k < EDITS_IN_A_ROW; k++) {
      edit(cluster.pages[k % 3]!)
      await simulation.run(simulation.now + 1_000)
    }
    await simulation.run(EDITING_EVERY * (time + 1))
    const stores = cluster.machines.map(({ storage }) => storage)
    const records = stores.flatMap(({ journals }) => [...journals.values()].flatMap((journal) => [...journal.values()]))
    const bytes = records.reduce((sum, { byteLength }) => sum + byteLength, 0)
    held.push({
      bytes,
      records: records.length + stores.reduce((sum, { unsettled }) => sum + unsettled, 0),
      planned: simulation.planned,
    })
  }
  expect(simulation.violation).toBeNull()
  expect(cluster.pages.map(({ client }) => client!.proposals.count)).toEqual([0, 0, 0])
  expect(new Set(cluster.pages.map(({ client }) => client!.replica.lastApplied)).size).toBe(1)
  expect(cluster.pages[0]!.client!.replica.lastApplied).toBeGreaterThan(TIMES * EDITS_IN_A_ROW)
  const most = (what: keyof (typeof held)[0], some: typeof held): number => Math.max(...some.map((one) => one[what]))
  const [first, last] = [held.slice(0, TIMES / 4), held.slice(-TIMES / 4)]
  for (const what of ['bytes', 'records', 'planned'] as const) {
    expect(most(what, last), what).toBeLessThanOrEqual(1.1 * most(what, first))
  }
})

function edit(page: SimPage): void {
  page.deliver(() => page.client!.host.idle.recordActivity())
  page.deliver(() => void page.client!.submit(new Uint8Array(1)))
}
