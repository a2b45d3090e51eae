/**
 * One run of the keeper in this tab: acquires the log, reads it, and serves the list until the hold ends. To Raft, the
 * next run is a restart of the keeper, whichever tab makes it.
 */
import type { Clock, Millis, TabId } from '../../host/ports.ts'
import { SETTINGS } from '../../host/settings.ts'
import { isBehind } from '../../list-client/queries.ts'
import type { SignalingClient, SignalingEvents, StoreChannel } from '../../mesh/types.ts'
import { readRefusal, type KeepFailure } from '../../signaling.ts'
import { decodeRecord } from '../../wire/journal-record.ts'
import { keysOf } from '../../wire/keys.ts'
import type { EditSecret } from '../../wire/share-link.ts'
import { STOP_WITHIN, type ReasonToClose } from '../headless-member.ts'
import { serveList, type ServedList } from '../list-member.ts'
import { portsOn } from '../ports.ts'
import { newKeeperId } from '../server-member.ts'
import { storeKeyOf, storeTokenOf } from './keys.ts'
import { LogStream } from './log-stream.ts'
import { readGrant, readStoreEvent, type HolderEvent, type RoomEvent } from './protocol.ts'
import { decodeLog, type LogProblem } from './records.ts'
import { EncryptedStore } from './store.ts'

export interface KeeperRunPorts {
  readonly secret: EditSecret
  /** The id of the tab that runs the keeper. */
  readonly tab: TabId
  readonly channel: StoreChannel
  readonly clock: Clock
  readonly randomId: () => string
}

export type RunEnd = KeepFailure | ReasonToClose | LogProblem | 'released'

/** The keeper votes alone (K45), and compacts early because every run downloads its journal. */
export const ENCRYPTED_TUNING = { votesAlone: true, snapshotAfter: 32 * 1024, settings: { ...SETTINGS, logTail: 100 } }

/** Beyond this many waiting events or requests, signals are dropped. The mesh tolerates that. */
const BACKLOG_MAX = 2_000

/** How long after its start a keeper may still be waiting for its first peer link, and how often it looks. */
const FIRST_LINK = { within: 2_000, checkEvery: 50 } as const

export class KeeperRun {
  readonly #ports: KeeperRunPorts
  readonly #onEnd: (end: RunEnd) => void
  readonly #id: TabId
  readonly #stream: LogStream
  /** Events that the keeper's mesh has not received yet. */
  readonly #inbox: RoomEvent[] = []
  #events: SignalingEvents | null = null
  #store: EncryptedStore | null = null
  #member: ServedList | null = null
  #linkDueAt: Millis = 0
  #isFlushDue = false
  #isStopping = false
  #isReleasing = false
  #hasEnded = false

  /** `wasRestored`: the previous run ended as `copied`. `onEnd` is called once, and never synchronously. */
  constructor(ports: KeeperRunPorts, wasRestored: boolean, onEnd: (end: RunEnd) => void) {
    this.#ports = ports
    this.#onEnd = onEnd
    // Older pages offer no Stop for a remote keeper. Their Stop would send the secret.
    this.#id = newKeeperId(keysOf(ports.secret), ports.randomId(), true)
    this.#stream = new LogStream(ports.channel, ports.clock, (failure) => this.#end(failure))
    ports.channel.holder = {
      keeper: this.#id,
      event: (value) => {
        const event = readStoreEvent(value)
        if (event?.keeper === this.#id) this.#handle(event)
      },
      signal: (bytes) => this.#handle({ type: 'signal', from: ports.tab, bytes }),
      down: () => this.#end('no-reply'),
    }
    this.#start(wasRestored).catch(() => this.release('stopped'))
  }

  /** Null until the log has been read, and after the run. */
  get member(): ServedList | null {
    return this.#member
  }

  /** Call regularly. Gives the log up if the list needs a newer build (K47). */
  checkLevel(): void {
    if (this.#member !== null && isBehind(this.#member.client)) this.release('newer')
  }

  /** Sends the farewell and the last writes at once, as a closing page must, and gives the log up. */
  release(end: RunEnd = 'released'): void {
    if (this.#isReleasing || this.#hasEnded) return
    this.#isReleasing = true
    this.#closeMember()
    this.#flush()
    void this.#stream.send({ type: 'release' }).then(() => this.#end(end))
  }

  get #isActive(): boolean {
    return !this.#isReleasing && !this.#hasEnded
  }

  async #start(wasRestored: boolean): Promise<void> {
    const { secret, channel, clock, randomId } = this.#ports
    const answer = await channel.request({ type: 'acquire', token: storeTokenOf(secret), keeper: this.#id })
    const grant = readGrant(answer)
    if (grant === null) return this.#end(readRefusal(answer) ?? 'no-reply')
    const bytes = await this.#stream.read(grant)
    if (bytes === null || !this.#isActive) return
    const log = decodeLog(storeKeyOf(secret), bytes)
    if (typeof log === 'string') return this.release(log)
    this.#store = new EncryptedStore(storeKeyOf(secret), log, () => this.#handleWrite())
    if (await hasNewerJournal(this.#store)) return this.release('newer')
    this.#member = await serveList(portsOn(this.#store, clock, randomId)(), secret, {
      tab: this.#id,
      signalingFor: () => (events) => this.#connect(events, grant.tabs),
      // The stream's window paces the keeper's signals.
      isInServer: true,
      tuning: ENCRYPTED_TUNING,
      // Deferred, so that the writes which record the failure are sent.
      onFailure: (reason) => this.#after(0, () => this.release(reason)),
    })
    if (!this.#isActive) return this.#closeMember()
    this.#linkDueAt = clock.now() + FIRST_LINK.within
    if (this.#isStopping) return this.#handOver()
    if (wasRestored) this.#member.forceWhenPossible()
    this.checkLevel()
  }

  #connect(events: SignalingEvents, tabs: readonly TabId[]): SignalingClient {
    this.#after(0, () => {
      this.#events = events
      events.up({ tabs, ice: [], weighted: true })
      this.#deliver()
    })
    return {
      signal: (to, bytes) => {
        this.#flush()
        if (this.#stream.backlog < BACKLOG_MAX) void this.#stream.send({ type: 'signal', to, bytes })
      },
      retryNow() {},
      close() {},
    }
  }

  #handle(event: HolderEvent): void {
    if (event.type === 'probe') void this.#ports.channel.request({ type: 'alive' })
    else if (event.type === 'fenced') this.#end('fenced')
    else if (event.type === 'stopping') this.#handOver()
    // Deferred, because this tab's own signals arrive during its steps.
    else if (this.#inbox.length < (event.type === 'signal' ? 1 : 2) * BACKLOG_MAX && this.#inbox.push(event) === 1) {
      void Promise.resolve().then(() => this.#deliver())
    }
  }

  #deliver(): void {
    if (this.#events === null || !this.#isActive) return
    for (const event of this.#inbox.splice(0)) {
      if (event.type === 'signal') this.#events.signal(event.from, event.bytes)
      else this.#events[event.type](event.tab)
    }
  }

  /** Writes leave with the next signal, or in the next task. */
  #handleWrite(): Promise<void> {
    if (!this.#isFlushDue) this.#after(0, () => this.#flush())
    this.#isFlushDue = true
    return this.#stream.drained()
  }

  #flush(): void {
    this.#isFlushDue = false
    const record = this.#store?.takeRecord() ?? null
    if (record !== null) this.#stream.append(record)
  }

  #handOver(): void {
    this.#isStopping = true
    // A keeper without peers would conclude that no tab needs its vote.
    if (this.#member?.client.host.routes.peers.length === 0 && this.#ports.clock.now() < this.#linkDueAt) {
      return this.#after(FIRST_LINK.checkEvery, () => this.#handOver())
    }
    void this.#member?.close(STOP_WITHIN).then(() => this.release())
  }

  #closeMember(): void {
    void this.#member?.close(0)
    this.#member = null
  }

  #end(end: RunEnd): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    this.#stream.close()
    this.#ports.channel.holder = null
    this.#closeMember()
    this.#onEnd(end)
  }

  #after(delay: Millis, action: () => void): void {
    const { clock } = this.#ports
    clock.wake(clock.now() + delay, () => this.#isActive && action())
  }
}

/** The log is authenticated, so a journal record that this build cannot decode is not damaged but newer (K47). */
async function hasNewerJournal(store: EncryptedStore): Promise<boolean> {
  return (await store.under('journal/')).some(([key, bytes]) => {
    const record = decodeRecord(Number(key.split('/')[1]), bytes)
    return !record.ok && (record.error.type === 'version' || record.error.type === 'unknown')
  })
}
