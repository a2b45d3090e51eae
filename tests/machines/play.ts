/** Runs scenarios on separate hosts, or skips them with the reason why that is impossible. */
import { afterAll, afterEach, describe, test } from 'vitest'
import { findProgram } from '../support/programs.ts'
import { startCaddy, startNginx } from '../support/proxies.ts'
import type { SiteApart } from '../support/site.ts'
import type { TestEnvironment } from '../support/environment.ts'
import { HOSTS, machineScenes, type Place } from './scenarios.ts'
import { stageOn } from './environment.ts'
import { startTurn } from './turn.ts'
import { whyNoMachines, Wires } from './wires.ts'

/** The extra program that each network setup runs on the server's host. */
const EXTRA_PROGRAM: { readonly [place in Place]: string | null } = {
  'one network': null,
  subnets: 'turnserver',
  'subnets, and a wrong TURN password': 'turnserver',
  'behind nginx': 'nginx',
  'behind Caddy': 'caddy',
}

interface Machines {
  readonly place: Place
  readonly wires: Wires
  readonly environment: TestEnvironment
  site(this: void): SiteApart
  close(): Promise<void>
}

/** `isWanted` selects the scenarios to run. */
export function playOnMachines(isWanted: (isQuick: boolean) => boolean): void {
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
    for (const { title, isQuick, place = 'one network', play } of machineScenes) {
      if (!isWanted(isQuick)) continue
      const program = EXTRA_PROGRAM[place]
      const isMissing = program !== null && findProgram(program) === null
      test.skipIf(isMissing)(`${title}${isMissing ? ` (skipped: needs ${program})` : ''}`, async () => {
        if (machines?.place !== place) await end()
        machines ??= machinesAt(place)
        const { wires, environment, site } = machines
        await environment.play((scenario) => play(scenario, wires, site()))
      })
    }
  })
}

function machinesAt(place: Place): Machines {
  const wires = new Wires(HOSTS, place === 'one network' ? 'one' : 'apart')
  const turn = EXTRA_PROGRAM[place] !== 'turnserver' ? null : startTurn(wires, 'server', place === 'subnets' ? 'right password' : 'wrong password')
  const startProxy = place === 'behind nginx' ? startNginx : place === 'behind Caddy' ? startCaddy : null
  const [environment, site] = stageOn(wires, turn?.settings ?? {}, startProxy)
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
