/** Simulated browsers with a list or a room behind one interface, for scenarios that apply to both. */
import type { Host } from '../../../shared/host/host.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Profile } from '../../../shared/sim/parameters.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import { CheckedBrowsers } from '../checkers/checked-browsers.ts'
import type { Browsers } from '../recovery/browsers.ts'
import { profileOf } from '../recovery/run.ts'
import { edit } from '../recovery/workload.ts'
import { RoomBrowsers } from '../room/browsers.ts'

interface Fixture {
  readonly browsers: Browsers
  readonly create: (machine: SimMachine) => Promise<void>
  readonly edit: (page: SimPage) => void
  readonly hostOf: (page: SimPage) => Host | null
}

/** `network` overrides the parameters that the seed draws. */
export function fixtureOf(
  simulation: Simulation,
  kind: 'list' | 'room',
  seed: number,
  network: Partial<Profile['network']> = {},
): Fixture {
  const drawn = profileOf(seed)
  const profile = { ...drawn, network: { ...drawn.network, ...network }, restAfter: Infinity }
  if (kind === 'room') {
    const browsers = new RoomBrowsers(simulation, profile)
    return {
      browsers,
      create: (machine) => browsers.createRoom(machine),
      edit: (page) => browsers.add(page),
      hostOf: (page) => browsers.clientOf(page)?.host ?? null,
    }
  }
  const browsers = new CheckedBrowsers(simulation, profile)
  const prng = simulation.prng('people')
  let count = 0
  return {
    browsers,
    create: (machine) => browsers.createList(machine),
    edit: (page) => edit(browsers, page, prng, `text ${++count}`),
    hostOf: (page) => page.client?.host ?? null,
  }
}
