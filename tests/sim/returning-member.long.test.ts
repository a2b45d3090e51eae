/** Devices close their tab and open the list again, with the product's settings and a fixed latency. */
import { expect, test } from 'vitest'
import { SETTINGS } from '../../shared/host/settings.ts'
import { LIMITS } from '../../shared/limits.ts'
import type { SimMachine } from '../../shared/sim/machine.ts'
import { Simulation } from '../../shared/sim/simulation.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Browsers } from './recovery/browsers.ts'
import { profileOf } from './recovery/run.ts'

/** A list that is open on `count` machines. The first created it, and is the keeper if there is one. */
async function sharedList({ count, latency, isKept = false }: { count: number; latency: number; isKept?: boolean }) {
  const simulation = new Simulation({ seed: 3, budget: 300_000, trace: null })
  const drawn = profileOf(3)
  const browsers = new Browsers(simulation, {
    ...drawn,
    settings: SETTINGS,
    snapshotAfter: LIMITS.logBytesBeforeSnapshot,
    network: { ...drawn.network, delayMin: latency, delayMax: latency, farewellLoss: 0, farewellCut: 0 },
    disk: { ...drawn.disk, saveMin: 2, saveMax: 6 },
  })
  const pass = async (ms: number) => {
    simulation.after(0, () => simulation.answered())
    await simulation.run(simulation.now + ms)
    expect(simulation.violation).toBeNull()
  }
  const machines = Array.from({ length: count }, () => browsers.newMachine())
  if (isKept) for (const machine of machines) machine.isKeeper = machine.index === 0
  void browsers.createList(machines[0]!)
  await pass(1_000)
  for (const machine of machines.slice(1)) browsers.open(machine)
  await pass(8_000)
  return { machines, pass, reopen: (machine: SimMachine) => browsers.open(machine, machine.tabs[0]) }
}

const clientOf = ({ pages }: SimMachine) => pages[0]!.client!
const add = (machine: SimMachine) =>
  void clientOf(machine).submit(packCommand({ type: 'add', after: null, text: 'milk' }))

test.each([25, 250])(
  'A2, A5: a member that returns after its farewell is admitted once, at a latency of %i ms',
  async (latency) => {
    const { machines, pass, reopen } = await sharedList({ count: 2, latency })
    const [leader, phone] = [clientOf(machines[0]!), machines[1]!]
    phone.pages[0]!.leave()
    await pass(8_000)
    const before = leader.host.main!.log.lastIndex
    reopen(phone)
    await pass(10_000)
    expect(leader.status.voters).toHaveLength(2)
    // One entry admits it, and one promotes it.
    expect(leader.host.main!.log.lastIndex - before).toBe(2)
  },
)

test.each([
  { gap: 250, returns: 'last', waits: false },
  { gap: 250, returns: 'first', waits: true },
  { gap: 500, returns: 'first', waits: false },
])(
  'U1: two phones close a kept list $gap ms apart at a round trip of 100 ms, and the $returns returns (its edit waits: $waits)',
  async ({ gap, returns, waits }) => {
    const { machines, pass, reopen } = await sharedList({ count: 3, latency: 50, isKept: true })
    const phones = machines.slice(1)
    phones.forEach(add)
    await pass(2_000)
    expect(clientOf(machines[0]!).status.voters).toHaveLength(3)
    phones[0]!.pages[0]!.leave()
    await pass(gap)
    phones[1]!.pages[0]!.leave()
    await pass(20_000)
    const [back, other] = returns === 'first' ? phones : phones.toReversed()
    reopen(back!)
    await pass(3_000)
    add(back!)
    await pass(15_000)
    expect(clientOf(back!).proposals.count).toBe(waits ? 1 : 0)
    reopen(other!)
    await pass(10_000)
    expect(phones.map((phone) => clientOf(phone).replica.agreed.size)).toEqual([3, 3])
  },
)
