/**
 * A tab's side of Keep and Stop (K12). Each press is also the user's consent to force a new cluster without keeper
 * nodes that are gone permanently. A Stop is remembered, and repeated to a server that was restored from an older
 * backup.
 */
import type { Host } from '../host/host.ts'
import { hasKnownLeader } from '../host/hosted-nodes.ts'
import type { Clock, Millis, NodeId } from '../host/ports.ts'
import { configurationOf } from '../raft/node.ts'
import { isQuorum } from '../raft/quorum.ts'
import type { KeepFailure, KeepRequest, KeepStatus } from '../signaling.ts'

export interface RememberedStop {
  /** See `KeepDecision`. Until the server has answered, a lower bound for the number of its decision. */
  readonly at: number
  /** The keepers' nodes, for as long as the list may still wait for them. */
  readonly nodes: readonly NodeId[]
}

export interface KeepOptions {
  readonly isEncrypted?: boolean
  /** The server has a log that this tab cannot authenticate. It is stopped first, because no Keep overwrites it (K46). */
  readonly isLogUnreadable?: boolean
}

/** Whether the server keeps the list, readable or encrypted. Undefined if it keeps no lists. */
export const keepsList = ({ keeps, store }: KeepStatus): boolean | undefined =>
  store?.keeps === true || (keeps ?? store?.keeps)

interface KeepRequestsPorts {
  readonly clock: Clock
  readonly client: { readonly host: Host; readonly canForceNewCluster: boolean; forceNewCluster(): Promise<boolean> }
  readonly server: {
    /** The server's latest status. Every message from the server yields a new object. */
    readonly keepStatus: KeepStatus
    /** `isEncrypted` is the user's choice for a Keep. */
    keep(request: KeepRequest, isEncrypted: boolean): Promise<KeepFailure | null>
  }
  readonly secret: string
  /** Persisted across page loads, and shared by the tabs of a browser. */
  readonly stop: { value: RememberedStop | null }
  /** The keepers' nodes that a Keep has given up, while the list may still wait for them. Persisted like `stop`. */
  readonly lostKeepers: { value: readonly NodeId[] }
}

const CHECK_EVERY: Millis = 500
/**
 * Delay before forcing a new cluster: time for an election among the other tabs, and for connecting to tabs that have a
 * leader.
 */
const FORCE_AFTER: Millis = 3_000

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

  /** True while this tab may still force a new cluster without the nodes that Keep or Stop abandoned. */
  get isRecovering(): boolean {
    return this.#abandoned.length > 0
  }

  /** Asks the server to keep the list. `missing`: the nodes of keepers that are not connected. */
  async keep(
    missing: readonly NodeId[],
    { isEncrypted, isLogUnreadable }: KeepOptions = {},
  ): Promise<KeepFailure | null> {
    const { server, stop, lostKeepers } = this.#ports
    const stopRefusal = isLogUnreadable === true ? await this.#send({ on: false }) : null
    if (stopRefusal !== null) return stopRefusal
    const hadList = keepsList(server.keepStatus) === true
    // A stopped keeper is gone too, even if its peer link was still up at the press.
    const lost = hadList ? lostKeepers.value : [...missing, ...(stop.value?.nodes ?? [])]
    // Remember them first, because the page may close before the reply.
    this.#rememberLost(lost)
    const refusal = await this.#send({ on: true }, isEncrypted)
    if (refusal !== null && refusal !== 'no-reply' && !hadList) this.#rememberLost([])
    if (refusal !== null) return refusal
    this.#replaced = lost
    stop.value = null
    this.#check()
    return null
  }

  /** Asks the server to stop keeping the list. `nodes`: the nodes of its keepers, connected or not. */
  async stop(nodes: readonly NodeId[]): Promise<KeepFailure | null> {
    const { server, stop } = this.#ports
    const least = (server.keepStatus.decidedAt ?? 0) + 1
    // Remember the Stop first, because the page may close before the reply.
    stop.value = { at: least, nodes }
    this.#replaced = []
    this.#rememberLost([])
    const refusal = await this.#send({ on: false })
    const { decidedAt = least } = server.keepStatus
    const keeps = keepsList(server.keepStatus)
    // Closing the page disconnects the socket, which ends the request with `no-reply` while the status is still the old
    // one.
    if (refusal !== null && refusal !== 'no-reply' && keeps === true) stop.value = null
    else if (keeps === false) stop.value = { at: decidedAt, nodes }
    this.#check()
    return refusal
  }

  /** Call whenever the server's keep status may have changed. */
  update(): void {
    const { server, stop } = this.#ports
    const status = server.keepStatus
    if (status === this.#status || this.#inFlight > 0) return
    this.#status = status
    if (keepsList(status) === true) this.#replaced = this.#ports.lostKeepers.value
    const remembered = stop.value
    // An older server does not number its decisions, so its Keep cannot be compared with the remembered Stop.
    if (remembered !== null && keepsList(status) === true && status.decidedAt !== undefined) {
      if (status.decidedAt > remembered.at) stop.value = null
      else void this.#send({ on: false, repeats: remembered.at }).then(() => this.#check())
    }
    this.#check()
  }

  close(): void {
    this.#isClosed = true
    this.#cancelCheck?.()
  }

  async #send(request: Omit<KeepRequest, 'secret'>, isEncrypted = false): Promise<KeepFailure | null> {
    const { server, secret } = this.#ports
    this.#inFlight++
    const refusal = await server.keep({ ...request, secret }, isEncrypted)
    this.#inFlight--
    return refusal
  }

  #rememberLost(nodes: readonly NodeId[]): void {
    const { lostKeepers } = this.#ports
    if (nodes.length + lostKeepers.value.length > 0) lostKeepers.value = nodes
  }

  get #abandoned(): readonly NodeId[] {
    const { server, stop } = this.#ports
    return this.#replaced.length > 0 || keepsList(server.keepStatus) !== false
      ? this.#replaced
      : (stop.value?.nodes ?? [])
  }

  /**
   * Forces a new cluster if no leader can be elected without the abandoned nodes. Repeats until that is done or no
   * longer needed.
   */
  #check(): void {
    const { clock, client } = this.#ports
    this.#cancelCheck?.()
    const abandoned = this.#abandoned
    if (this.#isClosed || abandoned.length === 0) return
    const { main, routes } = client.host
    const now = clock.now()
    this.#cancelCheck = clock.wake(now + CHECK_EVERY, () => this.#check())
    if (main === null || configurationOf(main).voters.length === 0) return
    // An uncommitted handover may never reach the successor, so the committed configuration counts too.
    const committed = main.configurations.findLastIndex(({ index }) => index <= main.commitIndex)
    const needsThem = main.configurations
      .slice(Math.max(committed, 0))
      .some(
        ({ configuration }) =>
          configuration.voters.length > 0 && !isQuorum(configuration, (node) => !abandoned.includes(node)),
      )
    const areConnected = abandoned.some((node) => routes.tabOf(node) !== null)
    // After Stop, a keeper may still become a voter while it is connected. After Keep, a keeper that has reconnected
    // was not lost after all.
    if (
      this.#replaced.length > 0 ? !needsThem || (areConnected && hasKnownLeader(main)) : !needsThem && !areConnected
    ) {
      return this.#finish()
    }
    this.#stuckSince = needsThem && client.canForceNewCluster ? (this.#stuckSince ?? now) : null
    if (this.#stuckSince === null || now - this.#stuckSince < FORCE_AFTER) return
    this.#stuckSince = null
    void client.forceNewCluster()
  }

  #finish(): void {
    const { stop } = this.#ports
    this.#replaced = []
    this.#rememberLost([])
    this.#stuckSince = null
    if (stop.value !== null) stop.value = { ...stop.value, nodes: [] }
  }
}
