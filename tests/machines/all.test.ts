/** Runs the scenarios on separate hosts. A missing program fails them; a computer without namespaces skips them. */
import { afterAll, afterEach, describe, test } from 'vitest'
import { findProgram } from '../support/programs.ts'
import { startCaddy, startNginx } from '../support/reverse-proxies.ts'
import type { SiteProcess } from '../support/site.ts'
import type { TestEnvironment } from '../support/environment.ts'
import { HOSTS, machineScenarios, type NetworkSetup } from './scenarios.ts'
import { environmentOn } from './environment.ts'
import { startTurn } from './turn.ts'
import { whyNoMachines, VirtualNetwork } from './virtual-network.ts'

/** The extra program that each network setup runs on the server's host. */
const EXTRA_PROGRAM: { readonly [place in NetworkSetup]: string | null } = {
  'one network': null,
  subnets: 'turnserver',
  'subnets, and a wrong TURN password': 'turnserver',
  'behind nginx': 'nginx',
  'behind Caddy': 'caddy',
}

interface Machines {
  readonly place: NetworkSetup
  readonly wires: VirtualNetwork
  readonly environment: TestEnvironment
  site(this: void): SiteProcess
  close(): Promise<void>
}

const why = whyNoMachines()
describe.skipIf(why !== null)(`browsers on separate hosts${why === null ? '' : ` (skipped: ${why})`}`, () => {
  let machines: Machines | null = null
  const end = async (): Promise<void> => {
    const ended = machines
    machines = null
    await ended?.close()
  }
  // The scenarios share the browsers. Faults are removed after each one, except a delay, which needs new hosts.
  afterEach(() => (machines?.wires.isSlow === true ? end() : machines?.wires.heal()))
  afterAll(end)
  for (const { title, place = 'one network', play } of machineScenarios) {
    const program = EXTRA_PROGRAM[place]
    test(title, async () => {
      if (program !== null && findProgram(program) === null) throw new Error(`${program} is not installed.`)
      if (machines?.place !== place) await end()
      machines ??= machinesAt(place)
      const { wires, environment, site } = machines
      await environment.play((scenario) => play(scenario, wires, site()))
    })
  }
})

function machinesAt(place: NetworkSetup): Machines {
  const wires = new VirtualNetwork(HOSTS, place === 'one network' ? 'one' : 'apart')
  const turn =
    EXTRA_PROGRAM[place] !== 'turnserver'
      ? null
      : startTurn(wires, 'server', place === 'subnets' ? 'right password' : 'wrong password')
  const startProxy = place === 'behind nginx' ? startNginx : place === 'behind Caddy' ? startCaddy : null
  const [environment, site] = environmentOn(wires, turn?.settings ?? {}, startProxy)
  return {
    place,
    wires,
    environment,
    site,
    async close() {
      await environment.close()
      await turn?.close()
      wires.down()
    },
  }
}
