/**
 * A tab's side of Keep and Stop (K12). Each press is also its user's decision to go on without the keeper's nodes that are gone for good.
 * A Stop is remembered, and repeated to a server that was restored to a time before it.
 */
import type { Host } from '../host/host.ts'
import { isLed } from '../host/hosted-nodes.ts'
import type { Clock, Millis, NodeId } from '../host/ports.ts'
import { configurationOf } from '../raft/node.ts'
import { isQuorum } from '../raft/quorum.ts'
import type { KeepRequest, KeepStatus, SignalingRefusal } from '../signaling.ts'

export interface RememberedStop {
  /** See `KeepDecision`. Until the server has answered, the least number that its decision can have. */
  readonly at: number
  /** The keepers' nodes, for as long as the list may still wait for them. */
  readonly nodes: readonly NodeId[]
}

interface KeepRequestsPorts {
  readonly clock: Clock
  readonly client: { readonly host: Host; readonly canForceNewCluster: boolean; forceNewCluster(): Promise<boolean> }
  readonly server: {
    /** What the server said last. A new object each time that it says something. */
    readonly keepStatus: KeepStatus
    keep(request: KeepRequest): Promise<SignalingRefusal | null>
  }
  readonly secret: string
  /** Outlasts the page, and is shared by the tabs of a browser. */
  readonly stop: { value: RememberedStop | null }
}

const CHECK_EVERY: Millis = 500
/** Time for an election among the other tabs, and for links to tabs that have a leader. */
const GO_ON_AFTER: Millis = 3_000

export class KeepRequests {
  readonly #ports: KeepRequestsPorts
  #status: KeepStatus | null = null
  #inFlight = 0
  /** The nodes of a keeper that was missing when Keep was pressed. */
  #replaced: readonly NodeId[] = []
  #stuckSince: Millis | null = null
  #cancelCheck: (() => void) | null = null
  #isClosed = false

  constructor(ports: KeepRequestsPorts) {
    this.#ports = ports
  }

  /** True while this tab is about to go on without the nodes that a press has given up. */
  get isRecovering(): boolean {
    return this.#abandoned.length > 0
  }

  /** `missing`: the nodes of keepers that are not connected. */
  async keep(missing: readonly NodeId[]): Promise<SignalingRefusal | null> {
    const { server, stop } = this.#ports
    const hadList = server.keepStatus.keeps === true
    const refusal = await this.#send({ on: true })
    if (refusal !== null) return refusal
    stop.value = null
    this.#replaced = hadList ? [] : missing
    this.#check()
    return null
  }

  /** `nodes`: those of the server's keepers, connected or not. */
  async stop(nodes: readonly NodeId[]): Promise<SignalingRefusal | null> {
    const { server, stop } = this.#ports
    const least = (server.keepStatus.decidedAt ?? 0) + 1
    // The page may be closed before the answer.
    stop.value = { at: least, nodes }
    this.#replaced = []
    const refusal = await this.#send({ on: false })
    const { keeps, decidedAt = least } = server.keepStatus
    if (refusal !== null && keeps === true) stop.value = null
    else if (keeps === false) stop.value = { at: decidedAt, nodes }
    this.#check()
    return refusal
  }

  /** Call whenever the server may have said something. */
  update(): void {
    const { server, stop } = this.#ports
    const status = server.keepStatus
    if (status === this.#status || this.#inFlight > 0) return
    this.#status = status
    const remembered = stop.value
    // An older server does not number its decisions, so nobody knows which one is newer.
    if (remembered !== null && status.keeps === true && status.decidedAt !== undefined) {
      if (status.decidedAt > remembered.at) stop.value = null
      else void this.#send({ on: false, repeats: remembered.at }).then(() => this.#check())
    }
    this.#check()
  }

  close(): void {
    this.#isClosed = true
    this.#cancelCheck?.()
  }

  async #send(request: Omit<KeepRequest, 'secret'>): Promise<SignalingRefusal | null> {
    const { server, secret } = this.#ports
    this.#inFlight++
    const refusal = await server.keep({ ...request, secret })
    this.#inFlight--
    return refusal
  }

  get #abandoned(): readonly NodeId[] {
    const { server, stop } = this.#ports
    return this.#replaced.length > 0 || server.keepStatus.keeps !== false ? this.#replaced : (stop.value?.nodes ?? [])
  }

  /** Goes on if no leader can be elected without the abandoned nodes. Runs until that is done, or no longer needed. */
  #check(): void {
    const { clock, client } = this.#ports
    this.#cancelCheck?.()
    const abandoned = this.#abandoned
    if (this.#isClosed || abandoned.length === 0) return
    const { main, routes } = client.host
    const now = clock.now()
    this.#cancelCheck = clock.wake(now + CHECK_EVERY, () => this.#check())
    if (main === null || configurationOf(main).voters.length === 0) return
    const needsThem = !isQuorum(configurationOf(main), (node) => !abandoned.includes(node))
    const areConnected = abandoned.some((node) => routes.tabOf(node) !== null)
    // After Stop a keeper may get a vote for as long as it is connected. After Keep, one that is back was not lost.
    if (this.#replaced.length > 0 ? !needsThem || (areConnected && isLed(main)) : !needsThem && !areConnected) return this.#finish()
    this.#stuckSince = needsThem && client.canForceNewCluster ? (this.#stuckSince ?? now) : null
    if (this.#stuckSince === null || now - this.#stuckSince < GO_ON_AFTER) return
    this.#stuckSince = null
    void client.forceNewCluster()
  }

  #finish(): void {
    const { stop } = this.#ports
    this.#replaced = []
    this.#stuckSince = null
    if (stop.value !== null) stop.value = { ...stop.value, nodes: [] }
  }
}
