/** The faults of the encrypted keeper's simulation. `heal` ends those that last. */
import { encodeLogRecord } from '../../../shared/keeper/encrypted/records.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { ConnectedTab } from './connected-tab.ts'
import { FAST, type EncryptedDeployment } from './deployment.ts'
import { SimServer, type Backend, type ServerDisk } from './server.ts'
import type { EncryptedTab } from './tab.ts'

/** `tab` is the holder, if there is one. */
export type Fault = (deployment: EncryptedDeployment, tab: EncryptedTab, prng: Prng) => void

/** What the simulations of lists and of rooms have in common. */
export type FaultTarget = Pick<EncryptedDeployment, 'simulation' | 'server' | 'directLinks' | 'routeOf' | 'corrupt'>
type HolderFault = (deployment: FaultTarget, tab: ConnectedTab, prng: Prng) => void

/** After these, other devices must continue by themselves. */
export const HOLDER_FAULTS: Readonly<Record<string, HolderFault>> = {
  close: (_, tab) => tab.close(),
  crash: (_, tab) => tab.crash(),
  'power loss': (_, { page }) => page.crash(),
  freeze: (_, { page }) => page.freeze(),
  sleep: (_, tab, prng) => tab.sleep(prng.pick([0, 50])),
  'socket reset': (_, { socket }) => socket.reset(),
  'lost acknowledgements': (deployment, { page }) => void (deployment.routeOf(page.machine).down = 0),
  'stalled uplink': (deployment, { page }) => void (deployment.routeOf(page.machine).up = 0),
  offline(deployment, { page: { machine } }) {
    Object.assign(deployment.routeOf(machine), { up: 0, down: 0 })
    deployment.directLinks.block((from, to) => (from.machine === machine) !== (to.machine === machine))
  },
  'failed write': ({ server }, _, prng) => void (server.nextWrite = prng.pick(['lost', 'stored'])),
  'slow write and socket reset'({ server, simulation }, { socket }) {
    const { writeTime } = server
    server.writeTime = 1_500
    simulation.after(300, () => {
      server.writeTime = writeTime
      socket.reset()
    })
  },
  'killed server': (deployment, _, prng) => restart(deployment, prng),
}

export const DECISIONS: Readonly<Record<string, Fault>> = {
  'Stop or Keep'({ server, awake }, _, prng) {
    if (server.keeps) prng.pick(awake).stop()
    else prng.pick(awake).keep()
  },
  'Stop or Keep without a holder'({ server, awake }, tab, prng) {
    const other = awake.find((one) => one !== tab) ?? tab
    if (other === tab) tab.socket.store.holder?.down()
    else if (prng.chance(0.5)) tab.crash()
    else tab.page.freeze()
    if (server.keeps) other.stop()
    else other.keep()
  },
}

type LogFault = (deployment: FaultTarget, prng: Prng) => void

export const LOG_FAULTS: Readonly<Record<string, LogFault>> = {
  'restored backup': withDisk(({ history }, prng) => prng.pick(history)),
  'earlier log': withLog(({ history }, prng) => prng.pick(history).records),
  'first checkpoint': withLog(({ history }) => history.find(({ records }) => records.length > 0)?.records ?? []),
  'truncated log': withLog(({ disk }, prng) => disk.records.slice(0, -1 - prng.below(8))),
  'missing record': withLog(({ disk: { records } }, prng) => records.toSpliced(prng.below(records.length), 1)),
  'flipped bit': withLog(({ disk: { records } }, prng) => {
    const damaged = prng.pick(records)
    return records.map((one) => {
      const at = prng.below(one.length)
      return one === damaged ? one.with(at, one[at]! ^ 1) : one
    })
  }),
  'invented log': withLog(() => [encodeLogRecord(new Uint8Array(32), null, [])]),
}

export const STORAGE_FAULTS: Readonly<Record<string, Fault>> = {
  ...withoutTab(LOG_FAULTS),
  'two holders'(deployment, { page }, prng) {
    deployment.corrupt(() => {
      const fork = new SimServer(deployment, prng.chance(0.5) ? deployment.server.seats : undefined)
      fork.disk = deployment.server.disk
      deployment.fork = fork
      for (const { index } of deployment.browsers) if (index !== page.machine) deployment.routeOf(index).server = fork
    })
    for (const other of deployment.loaded) if (other.page.machine !== page.machine) other.socket.reset()
  },
}

/** For faults that do not depend on the holder. */
export function withoutTab(faults: Readonly<Record<string, LogFault>>): Readonly<Record<string, HolderFault>> {
  return Object.fromEntries(
    Object.entries(faults).map(([name, inject]): [string, HolderFault] => [
      name,
      (deployment, _, prng) => inject(deployment, prng),
    ]),
  )
}

export function heal(deployment: EncryptedDeployment): void {
  const { server, fork } = deployment
  deployment.simulation.trace('run', 'heals')
  server.heal()
  fork?.kill()
  if (fork !== null) deployment.corrupt(() => (deployment.fork = null))
  for (const { index } of deployment.browsers) {
    Object.assign(deployment.routeOf(index), { server, up: FAST, down: FAST })
  }
  deployment.directLinks.heal()
  for (const tab of deployment.loaded) tab.thaw()
}

export function restart({ server, simulation }: FaultTarget, prng: Prng): void {
  server.kill()
  simulation.after(prng.between(100, 1_500), () => server.start())
}

function withDisk(change: (server: Backend, prng: Prng) => ServerDisk): LogFault {
  return (deployment, prng) => {
    restart(deployment, prng)
    deployment.corrupt(() => (deployment.server.disk = change(deployment.server, prng)))
  }
}

function withLog(change: (server: Backend, prng: Prng) => ServerDisk['records']): LogFault {
  return withDisk((server, prng) => ({ ...server.disk, records: change(server, prng) }))
}
