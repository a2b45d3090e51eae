/**
 * Grants a room's encrypted log to one tab at a time (K41, K42). Timeouts only decide when a silent holder is
 * displaced. Safety rests on the fence. All I/O comes through ports, so that the simulator runs this code.
 */
import type { Clock, Millis, TabId } from '../../../shared/host/ports.ts'
import type { AliveRequest, HolderRequest, LogGrant } from '../../../shared/keeper/encrypted/protocol.ts'
import type { Answer, ServerToClient, SignalingRefusal } from '../../../shared/signaling.ts'
import type { StoreClient, VirtualPeerSlot } from '../../signaling/virtual-peers.ts'
import type { LockRequest } from '../store.ts'
import { readFirstPart } from './first-part.ts'
import { Hold, refusalOf, type OpenLog } from './hold.ts'

interface LogLockPorts {
  readonly clock: Pick<Clock, 'now' | 'wake'>
  /** The time that a grant reports, in milliseconds since the epoch. */
  readonly wallTime: () => number
  /** Called only after the previous holder's log was closed. */
  readonly openLog: (request: LockRequest, address: string) => Promise<OpenLog | SignalingRefusal>
  /** Seats the keeper in the room. Throws if the id is taken. */
  readonly takeSeat: (keeper: TabId, listener: ServerToClient) => VirtualPeerSlot
  /** Called when `keeper` has changed. */
  readonly changed: () => void
}

const PROBE_TIMEOUT: Millis = 1_000
const DOUBLINGS_MAX = 4
/** A displaced holder that answers within this time was slow. One that answers later was suspended. */
const SLOW_WITHIN: Millis = 5_000
/** Each slow holder doubles the probe timeout for this long, so that two of them do not displace each other forever. */
const TAKEOVER_MEMORY: Millis = 60_000

export class LogLock {
  readonly #ports: LogLockPorts
  #hold: Hold | null = null
  /** Resolves once the previous holder's last write has settled. */
  #previousClosed: Promise<void> = Promise.resolve()
  #closingLogs = 0
  /** `client` is null for a tab of another server. */
  #applicant: { readonly client: StoreClient | null; isCancelled: boolean } | null = null
  #acquiring: Promise<unknown> = Promise.resolve()
  #endProbe: ((isAlive: boolean) => void) | null = null
  readonly #releaseWaiters: (() => void)[] = []
  #isHolderHidden = false
  /** The holder that last missed a probe. */
  #displaced: { readonly client: StoreClient; readonly at: Millis } | null = null
  /** When slow holders were displaced. */
  #takeovers: readonly Millis[] = []
  #isClosed = false

  constructor(ports: LogLockPorts) {
    this.#ports = ports
  }

  /** The id under which the holder's keeper is seated. Null if the log is free. */
  get keeper(): TabId | null {
    return this.#hold?.keeper ?? null
  }

  /** True if nobody holds the log or has asked for it, and its last write has settled. */
  get isIdle(): boolean {
    return this.#hold === null && this.#applicant === null && this.#closingLogs === 0
  }

  /** The caller has checked the token. */
  async acquire(client: StoreClient, request: LockRequest): Promise<Answer<LogGrant>> {
    if (request.preempts === true && this.#applicant !== null) {
      this.#endProbe?.(true)
      await this.#acquiring
    }
    if (this.#isClosed) return { ok: false, refusal: 'not-here' }
    if (this.#applicant !== null) return { ok: false, refusal: 'held' }
    this.#applicant = { client, isCancelled: false }
    const granting = this.#grant(client, request).catch(refusalOf)
    this.#acquiring = granting
    const grant = await granting
    this.#applicant = null
    return typeof grant === 'string' ? { ok: false, refusal: grant } : { ok: true, ...grant }
  }

  /** Applies K41 for a tab of another server. Resolves to true if the holder stays, or else once the log is closed. */
  async defend(isHidden: boolean): Promise<boolean> {
    // This server may have lost its store. The fence excludes its last write in any case.
    if (this.#hold === null && this.#closingLogs > 0) return false
    if (this.#applicant !== null || (this.#isClosed && this.#hold !== null)) return true
    this.#applicant = { client: null, isCancelled: false }
    const displacing = this.#displace(null, { isHidden })
    this.#acquiring = displacing
    const isFree = await displacing
    this.#applicant = null
    return !isFree
  }

  /** See `Hold.verify`. */
  verify(): void {
    this.#hold?.verify()
  }

  /** Call in the order of arrival. */
  async request(client: StoreClient, request: HolderRequest | AliveRequest): Promise<Answer<object>> {
    if (request.type === 'release') this.#cancel(client)
    if (this.#displaced?.client === client) this.#handleLateAnswer(this.#displaced.at)
    if (this.#hold?.client !== client) return { ok: false, refusal: 'fenced' }
    this.#endProbe?.(true)
    if (request.type !== 'alive') return this.#hold.request(request)
    this.#isHolderHidden = request.isHidden === true
    return { ok: true }
  }

  /** Call if a request of this client is refused elsewhere, because its later ones must not be carried out. */
  fence(client: StoreClient, refusal: SignalingRefusal): void {
    if (this.#hold?.client === client) this.#hold.fence(refusal)
  }

  disconnected(client: StoreClient): void {
    this.#cancel(client)
    if (this.#hold?.client === client) this.#hold.finish()
  }

  /** Grants nothing more, and gives the holder this long to hand over (K48). Resolves once the log is closed. */
  async close(timeout: Millis): Promise<void> {
    const { clock } = this.#ports
    const wasClosed = this.#isClosed
    this.#isClosed = true
    this.#endProbe?.(true)
    await this.#acquiring
    if (this.#hold !== null && timeout > 0) {
      if (!wasClosed) this.#hold.emit({ type: 'stopping' })
      const cancel = clock.wake(clock.now() + timeout, () => this.#hold?.fence())
      await new Promise<void>((resolve) => this.#releaseWaiters.push(resolve))
      cancel()
    }
    this.#hold?.fence()
    await this.#previousClosed
  }

  #cancel(client: StoreClient): void {
    if (this.#applicant?.client === client) this.#applicant.isCancelled = true
  }

  #handleLateAnswer(displacedAt: Millis): void {
    if (this.#ports.clock.now() - displacedAt < SLOW_WITHIN) this.#takeovers = [...this.#takeovers, displacedAt]
    this.#displaced = null
  }

  /** Resolves to false if the holder stays. */
  async #displace(client: StoreClient | null, { isHidden, preempts }: Omit<LockRequest, 'keeper'>): Promise<boolean> {
    // Phones suspend a hidden page without notice, so a visible tab does not wait for its answer.
    const skipsProbe = preempts === true || (this.#isHolderHidden && isHidden !== true)
    if (this.#hold !== null && this.#hold.client !== client && !skipsProbe && (await this.#probe(this.#hold))) {
      return false
    }
    this.#hold?.fence()
    await this.#previousClosed
    return true
  }

  async #grant(client: StoreClient, request: LockRequest): Promise<LogGrant | SignalingRefusal> {
    const { keeper, isHidden, first } = request
    if (!(await this.#displace(client, request))) return 'held'
    const log = await this.#ports.openLog(request, client.address)
    if (typeof log === 'string') return log
    try {
      const part = await readFirstPart(log, first)
      if (this.#isClosed || this.#applicant!.isCancelled) return 'not-here'
      this.#isHolderHidden = isHidden === true
      const now = Math.floor(this.#ports.wallTime())
      return { tabs: this.#seat(client, keeper, log), size: log.size, maxSize: log.maxSize, now, ...part }
    } finally {
      if (this.#hold === null) await log.close()
    }
  }

  /** Starts the hold, and returns the other tabs in the room. */
  #seat(client: StoreClient, keeper: TabId, log: OpenLog): readonly TabId[] {
    const seat = this.#ports.takeSeat(keeper, {
      joined: ({ tab }) => client.emit({ type: 'joined', keeper, tab }),
      left: ({ tab }) => client.emit({ type: 'left', keeper, tab }),
      signal: (signal) => client.emit({ type: 'signal', keeper, ...signal }),
      replaced() {},
    })
    this.#hold = new Hold({ client, keeper, log, seat, onEnd: (closed) => this.#handleEnd(closed) })
    this.#ports.changed()
    return seat.joined.tabs
  }

  #handleEnd(closed: Promise<void>): void {
    this.#hold = null
    this.#previousClosed = closed
    this.#closingLogs++
    void closed.then(() => this.#closingLogs--)
    this.#endProbe?.(false)
    for (const resolve of this.#releaseWaiters.splice(0)) resolve()
    this.#ports.changed()
  }

  /** Resolves to whether the holder sends anything in time. */
  #probe(hold: Hold): Promise<boolean> {
    const { clock } = this.#ports
    this.#takeovers = this.#takeovers.filter((at) => clock.now() - at < TAKEOVER_MEMORY).slice(-DOUBLINGS_MAX)
    return new Promise((resolve) => {
      const cancel = clock.wake(clock.now() + PROBE_TIMEOUT * 2 ** this.#takeovers.length, () => {
        this.#displaced = { client: hold.client, at: clock.now() }
        this.#endProbe?.(false)
      })
      this.#endProbe = (isAlive) => {
        cancel()
        this.#endProbe = null
        resolve(isAlive)
      }
      hold.emit({ type: 'probe' })
    })
  }
}
