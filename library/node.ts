/** Runs one node of a cluster in this process, with the caller's state machine. */
import { create, mint, reopen } from '../shared/host/node-start.ts'
import type { OpenedNode } from '../shared/host/node-start.ts'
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
  /** The transport knows this node by its id. */
  readonly transport: Transport
}

export interface RunningNode<R> {
  /**
   * Resolves with the machine's result. The command is applied once, even if messages are lost or sent again. Waits while no majority is
   * connected.
   */
  propose(command: Uint8Array): Promise<R>
  /** Resolves with what `look` returns once this node has applied everything that was agreed anywhere before this call. */
  read<T>(look: () => T): Promise<T>
  status(): Status
  /** Resolves with the reason: `left` after `stop()`, otherwise what went wrong. */
  readonly stopped: Promise<string>
  /** Says farewell to the others, so that they elect another leader at once. */
  stop(): void
}

/**
 * The first start of a node, once in its life. `voters` are the nodes that found the cluster, the same in each of them. Without `voters`,
 * the node joins the cluster of the first member that it meets.
 */
export async function createNode<R>(options: NodeOptions<R> & { readonly voters?: readonly string[] }): Promise<RunningNode<R>> {
  const { id, disk, voters } = options
  const minting = { node: id, machine: id, nonce: crypto.randomUUID(), at: Date.now() }
  if (voters === undefined) {
    const node = new EmbeddedNode(options)
    return node.run(aliveIn(await mint(disk, { ...minting, cluster: await node.met }), id))
  }
  if (!voters.includes(id)) throw new RangeError(`${id} is not among the voters that found the cluster`)
  const founder = await create(disk, { ...minting, cluster: clusterOf(voters) }, foundingState(voters))
  return new EmbeddedNode(options).run(aliveIn(founder, id))
}

/** Every later start. Continues with what the disk has of this node. */
export async function openNode<R>(options: NodeOptions<R>): Promise<RunningNode<R>> {
  const { id, disk } = options
  const opened = await reopen(disk, id, crypto.randomUUID(), 0)
  return new EmbeddedNode(options).run(aliveIn(opened, id))
}

function aliveIn(stored: Result<OpenedNode, OpenError<unknown>>, id: string): OpenedNode {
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
  /** The cluster of the first member that it meets. */
  readonly met: Promise<ClusterId>
  readonly stopped: Promise<string>
  readonly #clock = systemClock()
  readonly #proposals = new Proposals<R>(sessionName(0, crypto.randomUUID()), STORES_NOTHING, new Uint8Array())
  readonly #host: Host
  #upToDate: Promise<unknown> | null = null

  constructor({ id, machine, transport }: NodeOptions<R>) {
    let meet: (cluster: ClusterId) => void
    let end: (why: string) => void
    this.met = new Promise((resolve) => (meet = resolve))
    this.stopped = new Promise((resolve) => (end = resolve))
    const who = { tab: id, machine: id, person: { id, name: id }, build: 'flotilla/host', votes: true }
    const replica = new HostedReplica(machine, REPLICATION)
    this.#host = new Host(
      null,
      { ...who, settings: SETTINGS, clock: this.#clock, transport, replica, proposals: this.#proposals },
      {
        changed() {},
        removed() {},
        clusterDiscovered: (cluster) => meet(cluster),
        stopped: (_, { why }) => {
          this.#clock.close()
          end(why)
        },
      },
    )
  }

  run({ saved, journal }: OpenedNode): this {
    this.#host.add(saved, journal)
    return this
  }

  async propose(command: Uint8Array): Promise<R> {
    if (command.length > LIMITS.entryBytes) throw new RangeError(`a command has at most ${LIMITS.entryBytes} bytes`)
    // A node knows which sessions were forgotten only when it is up to date, so the first command waits for that.
    await (this.#upToDate ??= this.read(() => null))
    const result: unknown = await this.#unlessStopped(this.#proposals.submit(command.slice(), this.#clock.wall()))
    if (result === UNKNOWN) throw new Error('this node was out of touch for so long that nobody knows whether the command was applied')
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

  /** Sends waiting commands and reads, and rejects if the node stops. */
  #unlessStopped<T>(answer: Promise<T>): Promise<T> {
    this.#host.resting.use()
    this.#host.propose()
    const stopped = this.stopped.then((why): never => {
      throw new Error(`the node has stopped: ${why}`)
    })
    return Promise.race([answer, stopped])
  }
}

/** Commands are not stored, so a crash loses those that are waiting. */
const STORES_NOTHING: CommandStore = { put() {}, settle() {}, drop() {} }
