/**
 * One run of the opening simulation (O16, O25). Newcomers arrive during the usual faults, and some of them reach only a
 * deposed leader, or fetch their log from a follower that is behind. Some pages behave like older builds, and every
 * page opens the room a second time.
 */
import { CatchUp } from '../../../library/room/catch-up.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import { RoomClock } from '../../../shared/room/room-clock.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { Simulation } from '../../../shared/sim/simulation.ts'
import { SimTransport, type Barrier } from '../../../shared/sim/transport.ts'
import type { RunResult } from '../harness/run-result.ts'
import { profileOf } from '../recovery/run.ts'
import { RoomBrowsers } from './browsers.ts'
import { runWorkload } from './run.ts'

export const OPENS_CURRENT = 'a room opens with everything that was agreed before the call'
const VISITS = 8

export interface OpeningResult extends Pick<RunResult, 'seed' | 'violation'> {
  /** How many calls caught up before their node knew a leader. */
  readonly early: number
}

export async function runOpeningSeed(seed: number): Promise<OpeningResult> {
  const simulation = new Simulation({ seed, budget: 400_000, trace: null })
  const browsers = new OpeningBrowsers(simulation, { ...profileOf(seed), restAfter: Infinity })
  const prng = simulation.prng('visits')
  void browsers.createRoom(browsers.newMachine())
  await simulation.run(2_000)
  // The second machine always waits for admission, so the others come once it votes.
  browsers.open(browsers.newMachine())
  await simulation.run(3_500)
  for (let k = 1 + prng.below(2); k > 0; k--) browsers.open(browsers.newMachine())
  await simulation.run(6_000)
  for (let k = 0; k < VISITS && simulation.violation === null; k++) {
    if (k === VISITS / 2) runWorkload(browsers, prng, Infinity)
    await visit(browsers, prng)
  }
  return { seed, violation: simulation.violation, early: browsers.early }
}

/**
 * Separates one page from the other members while they agree on commands, and then lets a newcomer stay for a moment.
 */
async function visit(browsers: OpeningBrowsers, prng: Prng): Promise<void> {
  const { simulation, network, pages } = browsers
  const pass = (ms: number): Promise<unknown> => simulation.run(simulation.now + ms)
  const leader = pages.find(({ nodes }) => nodes.some(({ role }) => role.name === 'leader'))
  const stale = prng.chance(0.5) ? leader : pages[prng.below(pages.length + 1)]
  const newcomer = browsers.newMachine()
  const seesAll = stale !== leader || prng.chance(0.3)
  const barrier: Barrier = (from, to) =>
    [from, to].some(({ machine }) => machine === newcomer.index)
      ? !seesAll && from !== stale && to !== stale
      : (from === stale) !== (to === stale)
  network.block(barrier)
  // A frozen page does not notice that it has been cut off.
  stale?.freeze()
  for (const page of pages) browsers.add(page)
  await pass(prng.between(100, 2_000))
  browsers.open(newcomer)
  await pass(prng.between(0, 100))
  stale?.thaw()
  await pass(1_000)
  network.free(barrier)
  for (const page of browsers.pages) browsers.add(page)
  await pass(prng.between(10, 100))
  for (const page of browsers.pages) browsers.callAgain(page)
  await pass(500)
  newcomer.pages[0]?.leave()
  await pass(1_000)
}

class OpeningBrowsers extends RoomBrowsers {
  early = 0
  /** The highest index that any page has applied. No new cluster is forced in this simulation. */
  #agreed = 0
  readonly #random = this.simulation.prng('openings')
  readonly #calls = new WeakMap<SimPage, CatchUp[]>()

  callAgain(page: SimPage): void {
    this.#call(page, false)
  }

  override changed(page: SimPage, nodes: readonly RaftNode[]): void {
    super.changed(page, nodes)
    this.#agreed = Math.max(this.#agreed, this.clientOf(page)?.replica.lastApplied ?? 0)
    this.#update(page)
  }

  protected override load(page: SimPage): void {
    const isOlder = this.#random.chance(0.15)
    if (!isOlder) Object.assign(page.options, { roomClock: new RoomClock(() => page.clock.wall()) })
    this.#call(page, !isOlder)
    for (const other of this.pages) if (other !== page && this.#random.chance(0.8)) this.#announce(page, other)
    super.load(page)
  }

  #announce({ tab }: SimPage, to: SimPage): void {
    const { transport } = to.options
    if (!(transport instanceof SimTransport)) return
    this.simulation.after(this.#random.between(1, 50), () =>
      to.deliver(() => transport.notify((listener) => listener.joined?.(tab))),
    )
  }

  #call(page: SimPage, isFirstCall: boolean): void {
    const agreed = this.#agreed
    const clientOf = (): ReturnType<RoomBrowsers['clientOf']> => this.clientOf(page)
    const member = {
      get client() {
        return clientOf()! // `#update` waits for it.
      },
      clock: page.clock,
      isFirstCall,
    }
    const call = new CatchUp(member, () => {
      const { replica, status } = member.client
      if (status.leader === null) this.early++
      if (replica.lastApplied < agreed) {
        this.simulation.fail(OPENS_CURRENT, `${page.name} has ${replica.lastApplied} of ${agreed} entries`)
      }
    })
    this.#calls.set(page, [...(this.#calls.get(page) ?? []), call])
    this.#update(page)
  }

  /** Deferred, because changes are reported in the middle of a step. */
  #update(page: SimPage): void {
    if (this.clientOf(page) === null) return
    for (const call of this.#calls.get(page) ?? []) {
      if (!call.isDone) this.simulation.after(0, () => page.deliver(() => call.update()))
    }
  }
}
