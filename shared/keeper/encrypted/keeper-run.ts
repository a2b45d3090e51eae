/**
 * One run of the keeper in this tab: acquires the log, reads it, and serves the list until the hold ends. To Raft, the
 * next run is a restart of the keeper, whichever tab makes it.
 */
import type { Clock, Millis, TabId } from '../../host/ports.ts'
import { SETTINGS } from '../../host/settings.ts'
import { isBehind } from '../../list-client/queries.ts'
import type { StoreChannel } from '../../mesh/types.ts'
import { readRefusal, type KeepFailure } from '../../signaling.ts'
import { decodeRecord } from '../../wire/journal-record.ts'
import { keysOf } from '../../wire/keys.ts'
import type { EditSecret } from '../../wire/share-link.ts'
import { STOP_WITHIN, type ReasonToClose } from '../headless-member.ts'
import { serveList, type ServedList } from '../list-member.ts'
import { portsOn } from '../ports.ts'
import { newKeeperId } from '../server-member.ts'
import { KeeperSignaling } from './keeper-signaling.ts'
import { storeKeyOf, storeTokenOf } from './keys.ts'
import { LogStream } from './log-stream.ts'
import { readGrant, readStoreEvent, type HolderEvent } from './protocol.ts'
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

/** How long after its start a keeper may still be waiting for its first peer link, and how often it looks. */
const FIRST_LINK = { within: 2_000, checkEvery: 50 } as const

type Phase =
  /** Acquires and reads the log. */
  | { readonly at: 'starting'; readonly isStopping: boolean }
  | { readonly at: 'serving'; readonly member: ServedList }
  /** `releasing`: the last writes are in flight. */
  | { readonly at: 'releasing' | 'ended' }

export class KeeperRun {
  readonly #ports: KeeperRunPorts
  readonly #onEnd: (end: RunEnd) => void
  readonly #id: TabId
  readonly #stream: LogStream
  readonly #signaling: KeeperSignaling
  #phase: Phase = { at: 'starting', isStopping: false }
  #store: EncryptedStore | null = null
  #linkDueAt: Millis = 0
  #isFlushDue = false

  /** `wasRestored`: the previous run ended as `copied`. `onEnd` is called once, and never synchronously. */
  constructor(ports: KeeperRunPorts, wasRestored: boolean, onEnd: (end: RunEnd) => void) {
    this.#ports = ports
    this.#onEnd = onEnd
    // Older pages offer no Stop for a remote keeper. Their Stop would send the secret.
    this.#id = newKeeperId(keysOf(ports.secret), ports.randomId(), true)
    this.#stream = new LogStream(ports.channel, ports.clock, (failure) => this.#end(failure))
    this.#signaling = new KeeperSignaling({ clock: ports.clock, stream: this.#stream, flush: () => this.#flush() })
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
    return this.#phase.at === 'serving' ? this.#phase.member : null
  }

  /** Call regularly. Gives the log up if the list needs a newer build (K47). */
  checkLevel(): void {
    if (this.member !== null && isBehind(this.member.client)) this.release('newer')
  }

  /** Sends the farewell and the last writes at once, as a closing page must, and gives the log up. */
  release(end: RunEnd = 'released'): void {
    if (!this.#isActive) return
    this.#stopServing('releasing')
    this.#flush()
    void this.#stream.send({ type: 'release' }).then(() => this.#end(end))
  }

  get #isActive(): boolean {
    return this.#phase.at === 'starting' || this.#phase.at === 'serving'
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
    const member = await serveList(portsOn(this.#store, clock, randomId)(), secret, {
      tab: this.#id,
      signalingFor: () => (events) => this.#signaling.connect(events, grant.tabs),
      // The stream's window paces the keeper's signals.
      isInServer: true,
      tuning: ENCRYPTED_TUNING,
      // Deferred, so that the writes which record the failure are sent.
      onFailure: (reason) => this.#after(0, () => this.release(reason)),
    })
    if (this.#phase.at !== 'starting') return member.close(0)
    const { isStopping } = this.#phase
    this.#phase = { at: 'serving', member }
    this.#linkDueAt = clock.now() + FIRST_LINK.within
    if (isStopping) return this.#handOver()
    if (wasRestored) member.forceWhenPossible()
    this.checkLevel()
  }

  #handle(event: HolderEvent): void {
    if (event.type === 'probe') void this.#ports.channel.request({ type: 'alive' })
    else if (event.type === 'fenced') this.#end('fenced')
    else if (event.type === 'stopping') this.#handOver()
    else this.#signaling.receive(event)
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
    const phase = this.#phase
    if (phase.at === 'starting') this.#phase = { at: 'starting', isStopping: true }
    if (phase.at !== 'serving') return
    // A keeper without peers would conclude that no tab needs its vote.
    if (phase.member.client.host.routes.peers.length === 0 && this.#ports.clock.now() < this.#linkDueAt) {
      return this.#after(FIRST_LINK.checkEvery, () => this.#handOver())
    }
    void phase.member.close(STOP_WITHIN).then(() => this.release())
  }

  #stopServing(at: 'releasing' | 'ended'): void {
    const { member } = this
    this.#phase = { at }
    this.#signaling.close()
    void member?.close(0)
  }

  #end(end: RunEnd): void {
    if (this.#phase.at === 'ended') return
    this.#stream.close()
    this.#ports.channel.holder = null
    this.#stopServing('ended')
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
