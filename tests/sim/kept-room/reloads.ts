/** Players make moves of which many are refused, in pages that end at any moment, several to a browser, which two people may share (O39). */
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { Trace, Violation } from '../../../shared/sim/simulation.ts'
import { FAST } from '../encrypted/deployment.ts'
import { Violated } from '../harness/violated.ts'
import { KeptRoomDeployment } from './deployment.ts'
import { Players } from './players.ts'
import type { RoomTab } from './tab.ts'

const STEPS = 60
/** Around a round trip, the delay of the outbox's writes, and that of its deletions. */
const PAUSES = [0, 20, 60, 120, 250, 450, 1_000, 3_000]
/** Longer than the interval at which an open tab looks for the sessions of closed ones. */
const TAKEN_OVER_WITHIN = 12_000
/** Who uses the first browser. */
const SHARING = [undefined, 'cy'] as const

/** Even seeds have a room that the server keeps, and odd seeds an ordinary one. */
export async function runReloadSeed({ seed, trace }: { readonly seed: number; readonly trace?: Trace }): Promise<{
  readonly violation: Violation | null
  readonly coverage: Readonly<Record<string, number>>
}> {
  const deployment = new KeptRoomDeployment(seed, trace)
  const players = new Players(deployment)
  const keeper = seed % 2 === 0 && 'server'
  const machines = [deployment.newMachine(), deployment.newMachine(), deployment.newMachine()]
  deployment.roundTrip = players.prng.pick([10, 100, 200])
  const { warn } = console
  Object.assign(console, { warn: (message: unknown) => deployment.simulation.trace('console', String(message)) })
  try {
    await players.open(machines[0]!, { keeper, createsRoom: true, person: SHARING[0] })
    for (const machine of machines.slice(1)) await players.open(machine, { keeper })
    await players.agree(deployment.tabs)
    await playReloads(players, machines, keeper)
  } catch (thrown) {
    if (!(thrown instanceof Violated)) throw thrown
  } finally {
    Object.assign(console, { warn })
  }
  return { violation: deployment.simulation.violation, coverage: deployment.coverage }
}

async function playReloads(players: Players, machines: readonly SimMachine[], keeper: 'server' | false): Promise<void> {
  const { deployment } = players
  const { refusals } = deployment.checker
  const prng = deployment.simulation.prng('reloads')
  const setOnline = ({ index }: SimMachine, isOnline: boolean): void =>
    void Object.assign(deployment.routeOf(index), isOnline ? { up: FAST, down: FAST } : { up: 0, down: 0 })
  const persons = deployment.simulation.prng('persons')
  const load = (machine: SimMachine): RoomTab =>
    players.load(machine, { keeper, ...(machine === machines[0] && { person: persons.pick(SHARING) }) })
  for (let step = 0; step < STEPS; step++) {
    const machine = prng.pick(machines)
    if (prng.chance(0.3)) setOnline(machine, prng.chance(0.7))
    const tabs = deployment.tabs.filter(({ page, hasLeft }) => page.machine === machine.index && !hasLeft)
    const tab = tabs[prng.below(2)] ?? load(machine)
    if (tab.room !== null) players.play(tab, 1 + prng.below(4))
    // Some pages end at the very moment of a report, before the outbox has caught up.
    const [reportCount, endsAtReport] = [refusals.reportCount, prng.chance(0.4)]
    await players.wait(
      endsAtReport ? 3_000 : prng.pick(PAUSES),
      () => endsAtReport && refusals.reportCount > reportCount,
    )
    if (prng.chance(0.3)) continue
    tab[prng.pick(['close', 'close', 'crash', 'leave'] as const)]()
    await players.wait(prng.pick(PAUSES))
    if (prng.chance(0.6)) load(machine)
  }
  for (const machine of machines) setOnline(machine, true)
  await players.wait(TAKEN_OVER_WITHIN)
  for (const machine of machines) if (machine.pages.length === 0) load(machine)
  await players.wait(TAKEN_OVER_WITHIN)
  // A refusal that another person's page has stored waits for the next `openRoom`.
  for (const person of SHARING) await players.open(machines[0]!, { keeper, person })
  const { tabs } = deployment
  await players.expect(
    'the outboxes become empty',
    () => machines.every(({ storage }) => storage.unsettled === 0) && tabs.every(({ isOpen }) => isOpen),
    120_000,
  )
  await players.agree(tabs)
  refusals.checkFinal(tabs[0]!.client!.replica)
  await players.wait(0)
}
