/**
 * A tab's side of Keep and Stop (K12). A Stop is sent only once the tabs have every agreed edit. It is remembered, and
 * repeated to a server that was restored from an older backup.
 */
import { isLeavingServer } from '../host/autopilot-driver.ts'
import type { Host } from '../host/host.ts'
import { hasKnownLeader } from '../host/hosted-nodes.ts'
import type { Clock, Millis, NodeId } from '../host/ports.ts'
import { isKeeper, isRemoteKeeper } from '../mesh/tab-id.ts'
import { configurationOf, isChangeInFlight } from '../raft/node.ts'
import { isQuorum } from '../raft/quorum.ts'
import type { KeepFailure, KeepRequest, KeepStatus } from '../signaling.ts'
import { StandingConsent, type ConsentState, type ForcingClient } from './standing-consent.ts'

export interface RememberedStop {
  /** See `KeepDecision`. Until the server has answered, a lower bound for the number of its decision. */
  readonly at: number
  /** The keepers' nodes that the tab knew, until the list has had a leader without a keeper. */
  readonly nodes: readonly NodeId[]
  /** True for as long, even if the tab knew none. */
  readonly isPending?: boolean
  /** The server has not carried the Stop out yet, as far as this browser knows (K13c). */
  readonly isUnsent?: boolean
}

export interface KeepOptions {
  readonly isEncrypted?: boolean
  /** The server has a log that this tab cannot authenticate. It is stopped first, because no Keep overwrites it (K46). */
  readonly isLogUnreadable?: boolean
}

/** `not-current`: nothing was sent, because the server may have the only copy of an agreed edit. */
export type StopFailure = KeepFailure | 'not-current'

/** Whether the server keeps the list, readable or encrypted. Undefined if it keeps no lists. */
export const keepsList = ({ keeps, store }: KeepStatus): boolean | undefined =>
  store?.keeps === true || (keeps ?? store?.keeps)

interface KeepRequestsPorts {
  readonly clock: Clock
  readonly client: ForcingClient & { readonly host: Host; read(by: 'linearizable'): Promise<unknown> }
  readonly server: {
    /** The server's latest status. Every message from the server yields a new object. */
    readonly keepStatus: KeepStatus
    /** `isEncrypted` is the user's choice for a Keep. */
    keep(request: KeepRequest, isEncrypted: boolean): Promise<KeepFailure | null>
  }
  /** See `LogHolder.afterHandover`. */
  readonly holder: { afterHandover(stop: () => Promise<KeepFailure | null>): Promise<StopFailure | null> }
  /** Called when `needsConfirmation` may have changed. */
  readonly changed?: () => void
  readonly secret: string
  /** Persisted across page loads, and shared by the tabs of a browser. */
  readonly stop: { value: RememberedStop | null }
  /** The keepers' nodes that a readable Keep has given up, while the list may wait for them. Persisted like `stop`. */
  readonly lostKeepers: { value: readonly NodeId[] }
}

const READ_TIMEOUT: Millis = 8_000

export class KeepRequests {
  readonly #ports: KeepRequestsPorts
  readonly #consent: StandingConsent
  #status: KeepStatus | null = null
  #inFlight = 0
  /** A repeated Stop could not be made safe. */
  #hasGivenUp = false
  /** False if an unsent Stop is that of another open tab, which this one must not disturb. */
  #ownsUnsent: boolean
  #isClosed = false
  /** `lostKeepers`, once the server has carried that Keep out. */
  #replaced: readonly NodeId[] = []

  constructor(ports: KeepRequestsPorts) {
    this.#ports = ports
    this.#ownsUnsent = ports.stop.value?.isUnsent === true
    this.#consent = new StandingConsent(ports.clock, ports.client, () => {
      if (this.#replaced.length > 0) return this.#afterKeep()
      return this.#isStopPending ? this.#afterStop() : 'done'
    })
  }

  /** True while this tab may still force a new cluster because of a Keep or Stop. */
  get isRecovering(): boolean {
    return this.#replaced.length > 0 || this.#isStopPending
  }

  /** True if a remembered Stop could not be repeated safely. The user must confirm it with `stop`, or cancel it. */
  get needsConfirmation(): boolean {
    const { server, stop } = this.#ports
    return this.#hasGivenUp && stop.value !== null && keepsList(server.keepStatus) === true
  }

  cancelStop(): void {
    if (this.needsConfirmation) this.#ports.stop.value = null
    this.#hasGivenUp = false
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
    const gone = hadList ? lostKeepers.value : [...missing, ...(stop.value?.nodes ?? [])]
    // An encrypted keeper forces a new cluster by itself.
    const lost = isEncrypted === true ? [] : gone
    // Remember them first, because the page may close before the reply.
    this.#rememberLost(lost)
    const refusal = await this.#send({ on: true }, isEncrypted)
    if (refusal !== null && refusal !== 'no-reply' && !hadList) this.#rememberLost([])
    if (refusal !== null) return refusal
    this.#replaced = lost
    stop.value = null
    this.#consent.check()
    return null
  }

  /**
   * Asks the server to stop keeping the list. `nodes`: the nodes of its keepers, connected or not. `isConfirmed`: the
   * user accepts that edits which only the server has are lost.
   */
  async stop(nodes: readonly NodeId[], { isConfirmed = false } = {}): Promise<StopFailure | null> {
    const { server, stop } = this.#ports
    if (isConfirmed || keepsList(server.keepStatus) === false) return this.#stop(nodes)
    this.#rememberUnsent(nodes)
    const failure = await this.#whenSafe(() => this.#stop(nodes))
    if (failure === 'not-current' && !this.#isClosed) stop.value = null
    return failure
  }

  /** Call whenever the server's keep status may have changed. */
  update(): void {
    const { server, stop } = this.#ports
    const status = server.keepStatus
    if (status === this.#status || this.#inFlight > 0) return
    this.#status = status
    if (keepsList(status) === true) this.#replaced = this.#ports.lostKeepers.value
    const remembered = stop.value
    if (remembered !== null && keepsList(status) === true && status.decidedAt !== undefined) {
      if (status.decidedAt > remembered.at) stop.value = null
      else if (remembered.isUnsent !== true || this.#ownsUnsent) void this.#repeat(remembered)
    }
    this.#consent.check()
  }

  close(): void {
    this.#isClosed = true
    this.#consent.close()
  }

  async #stop(nodes: readonly NodeId[]): Promise<KeepFailure | null> {
    const { server, stop } = this.#ports
    const least = this.#rememberUnsent(nodes)
    this.#replaced = []
    this.#rememberLost([])
    const refusal = await this.#send({ on: false })
    const { decidedAt = least } = server.keepStatus
    const keeps = keepsList(server.keepStatus)
    // Closing the page disconnects the socket, which ends the request with `no-reply` while the status is still the old
    // one.
    if (refusal !== null && refusal !== 'no-reply' && keeps === true) stop.value = null
    else if (keeps === false) stop.value = { at: decidedAt, nodes, isPending: true }
    this.#consent.check()
    return refusal
  }

  /** The list may have agreed on edits since the press. Only a readable copy that was restored is erased at once. */
  async #repeat({ at, nodes, isPending = false, isUnsent }: RememberedStop): Promise<void> {
    const { server, stop, changed } = this.#ports
    const send = async (): Promise<KeepFailure | null> => {
      // The user may have cancelled it in another tab.
      if (stop.value?.at !== at) return null
      const refusal = await this.#send({ on: false, repeats: at })
      if (refusal === null && isUnsent === true) stop.value = { at, nodes, isPending }
      return refusal
    }
    if (server.keepStatus.store?.keeps !== true && isUnsent !== true) await send()
    else if (!this.#hasGivenUp) this.#hasGivenUp = (await this.#whenSafe(send)) === 'not-current'
    this.#consent.check()
    changed?.()
  }

  /** Calls `send` once the tabs have every agreed edit (K13a). */
  async #whenSafe(send: () => Promise<KeepFailure | null>): Promise<StopFailure | null> {
    const { server, holder } = this.#ports
    this.#inFlight++
    try {
      if (server.keepStatus.store?.keeps === true) return await holder.afterHandover(send)
      return (await this.#catchUp()) ? await send() : 'not-current'
    } finally {
      this.#inFlight--
    }
  }

  /** Resolves to true if this tab has every agreed edit, and it or a connected tab can store them. */
  async #catchUp(): Promise<boolean> {
    const { clock, client } = this.#ports
    const isCurrent = await new Promise<boolean>((resolve) => {
      const cancel = clock.wake(clock.now() + READ_TIMEOUT, () => resolve(false))
      void client
        .read('linearizable')
        .then(
          () => resolve(true),
          () => resolve(false),
        )
        .finally(cancel)
    })
    const { options, routes } = client.host
    return isCurrent && (options.votes || routes.peers.some(({ hello }) => hello.votes && hello.device !== 'server'))
  }

  async #send(request: Omit<KeepRequest, 'secret'>, isEncrypted = false): Promise<KeepFailure | null> {
    const { server, secret } = this.#ports
    this.#inFlight++
    const refusal = await server.keep({ ...request, secret }, isEncrypted)
    this.#inFlight--
    return refusal
  }

  /** If the page closes before the reply, the next one finishes the Stop. Returns a lower bound for its number. */
  #rememberUnsent(nodes: readonly NodeId[]): number {
    const { server, stop } = this.#ports
    const at = (server.keepStatus.decidedAt ?? 0) + 1
    stop.value = { at, nodes, isPending: true, isUnsent: true }
    this.#ownsUnsent = true
    this.#hasGivenUp = false
    return at
  }

  #rememberLost(nodes: readonly NodeId[]): void {
    const { lostKeepers } = this.#ports
    if (nodes.length + lostKeepers.value.length > 0) lostKeepers.value = nodes
  }

  /** A Stop of 0.5.0 or earlier has only its nodes. */
  get #isStopPending(): boolean {
    const { server, stop } = this.#ports
    if (keepsList(server.keepStatus) !== false) return false
    const remembered = stop.value
    return remembered !== null && (remembered.isPending === true || remembered.nodes.length > 0)
  }

  /** The consent stands until this tab has seen a leader without the keeper, which may vote while it is connected. */
  #afterStop(): ConsentState {
    const { client, server, stop } = this.#ports
    const { main, hosted, routes } = client.host
    if (main === null || !hasKnownLeader(main)) return 'stuck'
    // A keeper on another computer stays, unless it says that it is leaving.
    const isKeeperHere =
      server.keepStatus.store?.keeper !== undefined ||
      routes.peers.some(({ tab, hello }) => isLeavingServer(hello) || (isKeeper(tab) && !isRemoteKeeper(tab)))
    const isHere = (node: NodeId): boolean => hosted.some(({ id }) => id === node) || routes.tabOf(node) !== null
    if (isKeeperHere || isChangeInFlight(main) || !isQuorum(configurationOf(main), isHere)) return 'waiting'
    stop.value &&= { at: stop.value.at, nodes: [] }
    return 'done'
  }

  /** After a readable Keep, the consent covers only the keepers that were lost. */
  #afterKeep(): ConsentState {
    const { main, routes } = this.#ports.client.host
    const lost = this.#replaced
    if (main === null || configurationOf(main).voters.length === 0) return 'waiting'
    // An uncommitted handover may never reach the successor, so the committed configuration counts too.
    const committed = main.configurations.findLastIndex(({ index }) => index <= main.commitIndex)
    const needsThem = main.configurations
      .slice(Math.max(committed, 0))
      .some(
        ({ configuration }) =>
          configuration.voters.length > 0 && !isQuorum(configuration, (node) => !lost.includes(node)),
      )
    // A keeper that has reconnected was not lost after all.
    if (needsThem && !(hasKnownLeader(main) && lost.some((node) => routes.tabOf(node) !== null))) return 'stuck'
    this.#replaced = []
    this.#rememberLost([])
    return 'done'
  }
}
