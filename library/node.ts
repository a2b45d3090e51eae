/** Runs one node of a cluster in this process, with the caller's state machine. */
import { create, createEmptyNode, reopen } from '../shared/host/node-start.ts'
import type { OpenedNode } from '../shared/host/node-start.ts'
import { ElectionStats } from '../shared/host/election-stats.ts'
import { Host } from '../shared/host/host.ts'
import type { Disk, OpenError, Result, Transport } from '../shared/host/ports.ts'
import { Proposals, type CommandStore } from '../shared/host/proposals.ts'
import { HostedReplica, UNKNOWN } from '../shared/host/hosted-replica.ts'
import { SETTINGS } from '../shared/host/settings.ts'
import { statusOf } from '../shared/host/status.ts'
import type { Status } from '../shared/host/status.ts'
import { LIMITS } from '../shared/limits.ts'
import type { StateMachine } from '../shared/replica/state-machine.ts'
import { sessionName } from '../shared/replica/session-name.ts'
import type { ClusterId } from '../shared/wire/envelope.ts'
import { systemClock } from '../shared/adapters/clock.ts'
import { clusterOf, foundingState, REPLICATION } from './bootstrap.ts'

export interface NodeOptions<R> {
  /** 1 to 40 characters of `a-z 0-9 _ -`. A node that has lost its disk must not use its old id again. */
  readonly id: string
  readonly machine: StateMachine<R>
  readonly disk: Disk
  /** The node's address on this transport must equal `id`. */
  readonly transport: Transport
}

export interface RunningNode<R> {
  /**
   * Resolves with the state machine's result. The command is applied exactly once, even if messages are lost or resent.
   * Waits while no majority is connected. Rejects with a RangeError if the command is too large for a log entry, and
   * with an Error if the node stops or was disconnected for so long that the outcome is unknown.
   */
  propose(command: Uint8Array): Promise<R>
  /**
   * A linearizable read: calls `look` once this node has applied everything that was agreed anywhere before this call,
   * and resolves with its result. Rejects if the node stops.
   */
  read<T>(look: () => T): Promise<T>
  status(): Status
  /** Resolves when the node stops, with the reason: `left` after `stop()`, otherwise the kind of failure. */
  readonly stopped: Promise<string>
  /** Stops the node and sends a farewell, so that its peers can elect another leader at once. */
  stop(): void
}

/**
 * Creates a node on `disk` and starts it. Call once per node id. `voters` are the ids of the cluster's initial voters,
 * the same in each of them. Without `voters`, waits for a connection to a member and joins its cluster. Rejects if
 * `voters` lacks `id` (RangeError), if the node is already on the disk, or if the disk fails.
 */
export async function createNode<R>(
  options: NodeOptions<R> & { readonly voters?: readonly string[] },
): Promise<RunningNode<R>> {
  const { id, disk, voters } = options
  const identity = { node: id, machine: id, nonce: crypto.randomUUID(), at: Date.now() }
  if (voters === undefined) {
    const node = new EmbeddedNode(options)
    return node.run(
      openedOrThrow(await createEmptyNode(disk, { ...identity, cluster: await node.discoveredCluster }), id),
    )
  }
  if (!voters.includes(id)) throw new RangeError(`${id} is not among the voters that found the cluster`)
  const created = await create(disk, { ...identity, cluster: clusterOf(voters) }, foundingState(voters))
  return new EmbeddedNode(options).run(openedOrThrow(created, id))
}

/** Restarts a node from its state on `disk`. Rejects if the node is not on the disk or cannot be read. */
export async function openNode<R>(options: NodeOptions<R>): Promise<RunningNode<R>> {
  const { id, disk } = options
  const opened = await reopen(disk, id, crypto.randomUUID(), 0)
  return new EmbeddedNode(options).run(openedOrThrow(opened, id))
}

function openedOrThrow(stored: Result<OpenedNode, OpenError<unknown>>, id: string): OpenedNode {
  if (stored.ok) return stored.value
  const { type } = stored.error
  const why =
    type === 'collision'
      ? 'is on this disk already: openNode goes on with it'
      : type === 'missing'
        ? 'is not on this disk: createNode makes it, once'
        : 'cannot be stored or read'
  throw new Error(`Node ${id} ${why}`, { cause: stored.error })
}

class EmbeddedNode<R> implements RunningNode<R> {
  /** Resolves with the cluster id of the first member that this node connects to. */
  readonly discoveredCluster: Promise<ClusterId>
  readonly stopped: Promise<string>
  readonly #clock = systemClock()
  readonly #proposals = new Proposals<R>(sessionName(0, crypto.randomUUID()), STORES_NOTHING, new Uint8Array())
  readonly #host: Host
  /** Rejects each pending call. Racing a call with `stopped` would retain its answer until the node stops. */
  readonly #rejecters = new Set<(error: Error) => void>()
  #stopError: Error | null = null
  #upToDate: Promise<unknown> | null = null

  constructor({ id, machine, transport }: NodeOptions<R>) {
    let resolveCluster: (cluster: ClusterId) => void
    let resolveStopped: (why: string) => void
    this.discoveredCluster = new Promise((resolve) => (resolveCluster = resolve))
    this.stopped = new Promise((resolve) => (resolveStopped = resolve))
    const who = { tab: id, machine: id, person: { id, name: id }, build: 'flotilla/host', votes: true }
    const replica = new HostedReplica(machine, REPLICATION)
    this.#host = new Host(
      null,
      { ...who, settings: SETTINGS, clock: this.#clock, transport, replica, proposals: this.#proposals },
      {
        changed() {},
        removed() {},
        clusterDiscovered: (cluster) => resolveCluster(cluster),
        stopped: (_, { why }) => {
          this.#clock.close()
          resolveStopped(why)
        },
      },
      { elections: () => new ElectionStats() },
    )
    void this.stopped.then((why) => {
      this.#stopError = new Error(`the node has stopped: ${why}`)
      for (const reject of this.#rejecters) reject(this.#stopError)
      this.#rejecters.clear()
    })
  }

  run({ saved, journal }: OpenedNode): this {
    this.#host.add(saved, journal)
    return this
  }

  async propose(command: Uint8Array): Promise<R> {
    if (command.length > LIMITS.entryBytes) throw new RangeError(`a command has at most ${LIMITS.entryBytes} bytes`)
    // A node knows which sessions have expired only when it is up to date, so the first command waits for a
    // linearizable read.
    await (this.#upToDate ??= this.read(() => null))
    const result: unknown = await this.#unlessStopped(this.#proposals.submit(command.slice(), this.#clock.wall()))
    if (result === UNKNOWN) {
      throw new Error('this node was out of touch for so long that nobody knows whether the command was applied')
    }
    return result as R
  }

  read<T>(look: () => T): Promise<T> {
    return this.#unlessStopped(this.#host.reads.linearizable(look))
  }

  status(): Status {
    return statusOf(this.#host)
  }

  stop(): void {
    this.#host.leave()
  }

  /** Sends the queued commands and reads, and awaits `answer`. Rejects if the node stops first. */
  #unlessStopped<T>(answer: Promise<T>): Promise<T> {
    this.#host.idle.recordActivity()
    this.#host.propose()
    return new Promise((resolve, reject) => {
      if (this.#stopError === null) this.#rejecters.add(reject)
      else reject(this.#stopError)
      void answer.then(resolve, reject).finally(() => this.#rejecters.delete(reject))
    })
  }
}

/** Commands are not stored, so a crash loses those that are waiting. */
const STORES_NOTHING: CommandStore = { put() {}, settle() {}, drop() {} }
