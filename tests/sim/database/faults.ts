/** The faults of two servers and their database (K63). Each ends by itself, or at `heal`. */
import type { Millis } from '../../../shared/host/ports.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { FaultTarget } from '../encrypted/faults.ts'
import { ServerPair } from './server-pair.ts'
import type { DatabaseServer } from './server.ts'

type PairFault = (pair: ServerPair, prng: Prng, deployment: FaultTarget) => void

/** These lose nothing, and tabs must continue by themselves. */
export const SERVER_FAULTS = forDeployment({
  'one killed server'(pair, prng) {
    pair.killOne(pair.busiest)
    pair.cureAfter(prng.between(100, 5_000), () => pair.start())
  },
  'graceful shutdown'(pair, prng, { simulation }) {
    const server = pair.busiest
    simulation.touch()
    void server.close().then(() => {
      server.kill(0)
      pair.cureAfter(prng.between(100, 5_000), () => pair.start())
    })
  },
  'frozen server': (pair, prng) => void freeze(pair, prng.pick([500, 3_000, 7_000, 12_000]), prng.chance(0.5)),
  'lost probes'(pair, prng) {
    pair.losesProbes = true
    moveOthers(pair, pair.busiest, true)
    pair.cureAfter(prng.between(2_000, 8_000), () => {
      pair.losesProbes = false
      pair.endOverlap()
    })
  },
  'database outage'(pair, prng) {
    pair.database.interrupt(prng.pick(['refuses', 'hangs']))
    pair.cureAfter(prng.pick([300, 2_000, 6_000]), () => pair.database.resume())
  },
  'database restart': (pair, prng) => restartDatabase(pair, prng.between(0, 3_000)),
  'late commit': (pair) => void (pair.nextWrite = 'late'),
})

/** These count as a restored backup. */
export const ROLLBACKS = forDeployment({
  'lossy failover'(pair, prng, deployment) {
    rollBack(pair, prng, deployment)
    restartDatabase(pair, prng.between(0, 3_000))
  },
  'rollback without a restart': rollBack,
  /** The frozen server's holder finds exactly its own id and count of writes again. */
  'failover to before a displacement'(pair, prng, deployment) {
    const { database } = pair
    const server = freeze(pair, 12_000, true)
    pair.cureAfter(12_000, () => (database.onDisplaced = null))
    database.onDisplaced = (before) =>
      pair.cureAfter(prng.between(0, 1_500), () => {
        if (!database.earlier.includes(before)) return
        deployment.corrupt(() => database.rollBack(before))
        database.restart()
        server.process.thaw()
      })
  },
})

function forDeployment(
  faults: Readonly<Record<string, PairFault>>,
): Readonly<Record<string, (deployment: FaultTarget, prng: Prng) => void>> {
  return Object.fromEntries(
    Object.entries(faults).map(([name, inject]) => [
      name,
      (deployment: FaultTarget, prng: Prng) => {
        if (!(deployment.server instanceof ServerPair)) throw new Error(`the fault '${name}' needs two servers`)
        inject(deployment.server, prng, deployment)
      },
    ]),
  )
}

function rollBack({ database }: ServerPair, prng: Prng, deployment: FaultTarget): void {
  const to = prng.pick(database.earlier.slice(-prng.pick([1, 4, 16, Infinity])))
  if (to !== undefined) deployment.corrupt(() => database.rollBack(to))
}

function restartDatabase(pair: ServerPair, downFor: Millis): void {
  pair.database.restart()
  pair.database.interrupt('refuses')
  pair.cureAfter(downFor, () => pair.database.resume())
}

/** Freezes the holder's server. */
function freeze(pair: ServerPair, duration: Millis, movesOthers: boolean): DatabaseServer {
  const server = pair.busiest
  server.process.freeze()
  moveOthers(pair, server, movesOthers)
  pair.cureAfter(duration, () => {
    server.process.thaw()
    pair.endOverlap()
  })
  return server
}

/** New connections go to the other server. `atOnce` also reconnects the tabs of this one, except for the holder. */
function moveOthers(pair: ServerPair, server: DatabaseServer, atOnce: boolean): void {
  pair.preferred = pair.otherThan(server)
  if (atOnce) for (const socket of server.sockets) if (socket !== server.holderSocket) socket.close()
}
