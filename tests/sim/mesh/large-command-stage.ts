/**
 * The last stage of some mesh runs: the room simulation's users and faults on the real mesh, with large commands and
 * with browsers that have no direct link. It has the product's settings, because a seed's own promise no throughput.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { SETTINGS } from '../../../shared/host/settings.ts'
import { ORDINARY } from '../../../shared/sim/parameters.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { Simulation, type Trace, type Violation } from '../../../shared/sim/simulation.ts'
import type { Barrier } from '../../../shared/sim/transport.ts'
import { SERVER_RELAY_RATE } from '../large-commands/relay-rate.ts'
import { profileOf } from '../recovery/run.ts'
import { RoomBrowsers } from '../room/browsers.ts'
import { checkSameCount, runWorkload } from '../room/run.ts'
import { MeshNetwork } from './network.ts'

const BUDGET = 1_000_000
const FAULT_PHASE: Millis = 20_000
/** The time for elections and for links to come up. */
const RECOVERY: Millis = 15_000

interface Burst {
  readonly count: number
  readonly changeBytes: number
  readonly argumentBytes: number
}

const LARGEST: Burst = { count: 1, changeBytes: 1_000_000, argumentBytes: 0 }
const BURSTS: readonly Burst[] = [
  { count: 1, changeBytes: 50_000, argumentBytes: 0 },
  { count: 1, changeBytes: 400_000, argumentBytes: 0 },
  { count: 20, changeBytes: 15_000, argumentBytes: 15_000 },
  { count: 30, changeBytes: 4_000, argumentBytes: 4_000 },
  LARGEST,
]

/** No browser has a direct link, the second has none, or the first two need a third as their relay peer. */
const CUTS: readonly Barrier[] = [
  (from, to) => from.machine !== to.machine,
  (from, to) => (from.machine === 1) !== (to.machine === 1),
  (from, to) => from.machine + to.machine === 1,
]

export async function runLargeCommandStage(seed: number, trace: Trace | null): Promise<Violation | null> {
  const simulation = new Simulation({ seed, budget: BUDGET, trace })
  const prng = simulation.prng('large commands')
  const drawn = profileOf(seed)
  const network = { ...drawn.network, delayMax: prng.pick([10, 50, 100]) }
  const profile = { ...drawn, ...ORDINARY, network, settings: SETTINGS, restAfter: 10_000, oldCores: 0 }
  const cut = prng.pick(CUTS)
  const browsers = new RoomBrowsers(simulation, profile, (...given) => new MeshNetwork(...given, cut))
  void browsers.createRoom(browsers.newMachine())
  await simulation.run(2_000)
  const size = prng.pick([2, 2, 3, 4, 6])
  while (browsers.machines.length < size) browsers.open(browsers.newMachine())
  await simulation.run(10_000)

  const bursts = Array.from({ length: 3 }, () => prng.pick(BURSTS))
  for (const burst of bursts) simulation.after(prng.between(0, FAULT_PHASE), () => submit(browsers, prng, burst))
  runWorkload(browsers, prng, simulation.now + FAULT_PHASE, size)
  await simulation.run(simulation.now + FAULT_PHASE)
  await checkSameCount(browsers, timeAllowedFor(browsers, bursts))
  if (simulation.violation !== null) return simulation.violation

  // A fault may have ended the pages of all those commands.
  submit(browsers, prng, LARGEST)
  await simulation.run(simulation.now + 100)
  await checkSameCount(browsers, timeAllowedFor(browsers, [LARGEST]))
  return simulation.violation
}

/** A random page gives the commands, and then an increment, which shows where they have been applied. */
function submit(browsers: RoomBrowsers, prng: Prng, { count, changeBytes, argumentBytes }: Burst): void {
  if (browsers.pages.length === 0) return
  const page = prng.pick(browsers.pages)
  for (let k = 0; k < count; k++) browsers.submit(page, 'deal', 'deck', changeBytes, '.'.repeat(argumentBytes))
  browsers.add(page)
}

/** One and a half times what the bytes need if the server relays them to one member after another. */
function timeAllowedFor({ machines }: RoomBrowsers, bursts: readonly Burst[]): Millis {
  const followers = machines.length - 1
  const bytesOf = ({ count, changeBytes, argumentBytes }: Burst): number =>
    count * (argumentBytes + followers * (argumentBytes + changeBytes))
  return RECOVERY + (1.5 * bursts.reduce((sum, burst) => sum + bytesOf(burst), 0)) / SERVER_RELAY_RATE
}
