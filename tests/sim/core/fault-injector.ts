/** Injects random faults and client load into the core-only simulation. */
import type { Millis } from '../../../shared/host/ports.ts'
import { configurationIndex, configurationOf } from '../../../shared/raft/node.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import { isMember, membersOf, without } from '../../../shared/raft/quorum.ts'
import type { Configuration } from '../../../shared/raft/types.ts'
import { memberOf } from './cluster.ts'
import type { CoreSimCluster } from './cluster.ts'
import type { TimedServer } from './timed-server.ts'

const KINDS = [
  'crash',
  'crash',
  'cut',
  'cut',
  'one-way',
  'alone',
  'apart',
  'freeze',
  'leave',
  'change',
  'change',
  'transfer',
  'burst',
  'rumour',
] as const

/** Number of consecutive proposals in a burst. */
const BURST = 8

/**
 * Latency range of writes and messages once faults have ended, in ms. It is below the smallest difference between two
 * timeouts, and clock rounding and input batching are off, so votes cannot keep splitting.
 */
const CALM: readonly [Millis, Millis] = [0.1, 0.3]

export class CoreFaultInjector {
  readonly #cluster: CoreSimCluster
  #isOver = false

  constructor(cluster: CoreSimCluster) {
    this.#cluster = cluster
    this.#repeat(cluster.profile.faultEvery, () => this.#injectFault())
    this.#repeat(cluster.profile.commandEvery, () => cluster.propose(this.#randomServer()))
    this.#repeat(cluster.profile.readEvery, () => cluster.read(this.#randomServer()))
    this.#repeat(cluster.profile.restEvery, () => this.#goIdle())
  }

  /** Ends all faults. Servers that are down stay down. */
  end(): void {
    const { cuts, profile } = this.#cluster
    this.#isOver = true
    cuts.clear()
    const network = { ...profile.network, delay: CALM, loss: 0, duplicate: 0, straggle: 0 }
    this.#cluster.profile = {
      ...profile,
      gather: 0,
      network,
      disk: { ...profile.disk, save: CALM, slow: 0 },
      clock: { ...profile.clock, rounding: 0, late: 0 },
    }
  }

  /** Calls `what` on average every `every` ms, until faults end. */
  #repeat(every: Millis, what: () => void): void {
    const { simulation, prng } = this.#cluster
    if (every === Infinity) return
    simulation.after(prng.between(0, 2 * every), () => {
      if (this.#isOver) return
      what()
      this.#repeat(every, what)
    })
  }

  #injectFault(): void {
    const { prng, servers, profile } = this.#cluster
    const target = profile.isAtLeaders ? (this.#cluster.leaders[0] ?? this.#randomServer()) : this.#randomServer()
    const other = this.#randomServer()
    const rest = servers.filter((server) => server !== target)
    const kind = prng.pick(KINDS)
    switch (kind) {
      case 'crash':
      case 'leave':
        return this.#stopServer(target, kind)
      case 'cut':
        return this.#cut([target], [other], true)
      case 'one-way':
        return prng.chance(0.5) ? this.#cut([target], rest, false) : this.#cut(rest, [target], false)
      case 'alone':
        return this.#cut([target], rest, true)
      case 'apart': {
        const side = servers.filter(() => prng.chance(0.5))
        return this.#cut(
          side,
          servers.filter((server) => !side.includes(server)),
          true,
        )
      }
      case 'freeze':
        return target.freeze(this.#randomDuration([50, 400, 3_000]), prng.chance(0.5))
      case 'change':
        return this.#change()
      case 'transfer':
        return this.#transfer(other)
      case 'burst':
        for (let k = 0; k < BURST; k++) this.#cluster.propose(target)
        return
      case 'rumour':
        return this.#reportGone(target, prng.chance(0.5))
    }
  }

  #stopServer(target: TimedServer, how: 'crash' | 'leave'): void {
    target[how]()
    if (this.#cluster.prng.chance(0.5)) this.#reportGone(target, true)
    this.#cluster.simulation.after(this.#randomDuration([5, 300, 3_000]), () => target.start())
  }

  /** Notifies all servers that one is gone, possibly after it is back. The notification may be false. */
  #reportGone(target: TimedServer, isCertain: boolean): void {
    for (const server of this.#cluster.servers) {
      this.#cluster.simulation.after(this.#randomDuration([1, 20, 300]), () =>
        server.deliver({ type: 'gone', nodes: [target.id], isCertain }),
      )
    }
  }

  #cut(some: readonly TimedServer[], others: readonly TimedServer[], isBothWays: boolean): void {
    const { cuts, simulation } = this.#cluster
    const links = some.flatMap(({ id: a }) =>
      others.flatMap(({ id: b }) => (isBothWays ? [`${a}>${b}`, `${b}>${a}`] : [`${a}>${b}`])),
    )
    for (const link of links) cuts.add(link)
    simulation.after(this.#randomDuration([100, 800, 4_000]), () => {
      for (const link of links) cuts.delete(link)
    })
  }

  /** Tells all servers to go idle, then wakes a random subset. */
  #goIdle(): void {
    for (const server of this.#cluster.servers) server.deliver({ type: 'rest' })
    const awake = this.#cluster.servers.filter(() => this.#cluster.prng.chance(0.3))
    this.#cluster.simulation.after(this.#randomDuration([5, 300, 8_000]), () =>
      awake.forEach((server) => server.deliver({ type: 'rouse' })),
    )
  }

  #transfer(to: TimedServer): void {
    const leader = this.#cluster.leaders[0]
    if (leader === undefined) return
    this.#cluster.simulation.trace(leader.name, `hands over to ${to.id}`)
    leader.deliver({ type: 'transfer', to: to.id })
  }

  /**
   * Requests any configuration change that Raft allows, sensible or not. Choosing sensible ones is the autopilot's job.
   */
  #change(): void {
    const leader = this.#cluster.leaders[0]
    const core = leader?.core
    if (leader === undefined || core == null) return
    this.#cluster.simulation.trace(leader.name, 'is asked to change who is a member')
    leader.deliver({ type: 'change', at: configurationIndex(core), configuration: this.#next(core) })
  }

  #next(core: RaftNode): Configuration {
    const { prng, servers } = this.#cluster
    const inForce = configurationOf(core)
    const outside = servers.filter(({ id }) => !isMember(inForce, id))
    const roll = prng.next()
    if (outside.length > 0 && roll < 0.4) {
      return { ...inForce, learners: [...inForce.learners, memberOf(prng.pick(outside).id)] }
    }
    if (inForce.learners.length > 0 && roll < 0.7) {
      const learner = prng.pick(inForce.learners)
      return { voters: [...inForce.voters, learner], learners: inForce.learners.filter((one) => one !== learner) }
    }
    return without(inForce, prng.pick(membersOf(inForce)).node)
  }

  #randomServer(): TimedServer {
    return this.#cluster.prng.pick(this.#cluster.servers)
  }

  /** A random duration from 1 ms up to one of these limits. */
  #randomDuration(limits: readonly Millis[]): Millis {
    return this.#cluster.prng.between(1, this.#cluster.prng.pick(limits))
  }
}
