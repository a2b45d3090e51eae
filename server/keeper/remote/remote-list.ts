/**
 * Runs one list for `flotilla keep`. Reports `kept` only once a copy is stored, and isolates its failures from the
 * other lists.
 */
import { signalingAt } from '../../../shared/adapters/signaling-client.ts'
import type { Clock, Millis } from '../../../shared/host/ports.ts'
import { sleep } from '../../../shared/host/sleep.ts'
import { FINAL_STOP } from '../../../shared/keeper/decision.ts'
import { keysOf } from '../../../shared/wire/keys.ts'
import type { EditSecret } from '../../../shared/wire/share-link.ts'
import { isKnownSuccessor } from '../../../shared/list-client/link-records.ts'
import { factKey, splitRecords } from '../../../shared/supervisor/records.ts'
import { reasonOf } from '../../log.ts'
import { CLOSE_REASON_TEXTS } from '../readable/open-lists.ts'
import type { KeeperPorts } from '../../../shared/keeper/ports.ts'
import type { RemoteServer } from './remote-server.ts'
import { serveList, type ServedList } from '../../../shared/keeper/list-member.ts'
import { HAND_OVER_WITHIN, type ReasonToClose } from '../../../shared/keeper/server-member.ts'

export type RemoteListState =
  /** `reportedly-replaced`: the server has given no proof, so the copy stays, read-only as in a browser. */
  | { readonly is: 'kept' | 'waiting' | 'replaced' | 'reportedly-replaced' }
  | { readonly is: 'unreachable' | 'failed'; readonly why: string }

interface RemoteListOptions {
  readonly server: RemoteServer
  readonly secret: EditSecret
  readonly clock: Clock
  readonly openPorts: () => KeeperPorts
  /** Removes the bytes of deleted records from the folder's files. */
  readonly purge: () => Promise<void>
  /** Called when the state changes. */
  readonly onState: (state: RemoteListState) => void
}

const CHECK_EVERY: Millis = 500
const PROBE_EVERY: Millis = 5_000
/** How long to retry the first connection, because the server may be starting at the same time. */
const CONNECT_WITHIN: Millis = 5_000
const BACKOFF_MIN: Millis = 1_000
const BACKOFF_MAX: Millis = 60_000

export class RemoteList {
  /** True if the server was never reached and nothing of the list is stored. */
  hasGivenUp = false
  readonly #options: RemoteListOptions
  #opened: Promise<ServedList | null> = Promise.resolve(null)
  #reported = ''
  #isClosed = false

  constructor(options: RemoteListOptions) {
    this.#options = options
  }

  /** Keeps the list open, reopening it after failures. Resolves after `close`, or on giving up. */
  async run(): Promise<void> {
    this.hasGivenUp = !(await this.#connect())
    if (this.hasGivenUp) return
    let reason: ReasonToClose | null = null
    for (let backoff = BACKOFF_MIN; !this.#isClosed; backoff = Math.min(2 * backoff, BACKOFF_MAX)) {
      reason = await this.#serve(reason === 'copied')
      if (reason !== 'copied') await sleep(this.#options.clock, backoff)
    }
  }

  /** Hands the list over to the tabs that have it open. */
  async close(): Promise<void> {
    this.#isClosed = true
    await (await this.#opened)?.close(HAND_OVER_WITHIN)
  }

  /**
   * Returns false if the share link seems to be wrong. A list that was kept before waits for its server indefinitely.
   */
  async #connect(): Promise<boolean> {
    const { server, secret, clock, openPorts } = this.#options
    const { ports, release } = openPorts()
    const records = await ports.registry.nodes(keysOf(secret).room).finally(release)
    const deadline = clock.now() + CONNECT_WITHIN
    for (;;) {
      const failure = await server.probe()
      if (failure !== null) this.#report({ is: 'unreachable', why: failure.why })
      if (failure === null || records.length > 0) return true
      if (failure.isFinal || clock.now() >= deadline) return false
      await sleep(this.#options.clock, CHECK_EVERY)
    }
  }

  /** Opens the list, and returns why it had to be closed. */
  async #serve(wasRestored: boolean): Promise<ReasonToClose | null> {
    const { server, secret, clock, openPorts } = this.#options
    const opening = openPorts()
    const isDeleted = await this.#deleteIfReplaced(opening).catch(() => false)
    if (this.#isClosed) return null
    const closeReasons: ReasonToClose[] = []
    const signalingFor = signalingAt(server.url, clock, server.agent)
    const onFailure = (reason: ReasonToClose): void => void closeReasons.push(reason)
    this.#opened = serveList(opening, secret, { signalingFor, hasUnlimitedSignals: false, onFailure }).catch(
      (error: unknown) => {
        opening.release()
        this.#report({ is: 'failed', why: reasonOf(error) })
        return null
      },
    )
    const list = await this.#opened
    if (list === null) return null
    if (wasRestored) list.forceWhenPossible()
    const mustDelete = (): boolean => !isDeleted && list.client.link.hasKnownSuccessor
    await this.#watch(list, opening, () => closeReasons.length > 0 || mustDelete())
    const [reason = null] = closeReasons
    if (this.#isClosed) return null
    if (reason !== null) this.#report({ is: 'failed', why: CLOSE_REASON_TEXTS[reason] })
    this.#opened = list.close(reason === null ? HAND_OVER_WITHIN : 0).then(() => null)
    await this.#opened
    return reason
  }

  /**
   * Deletes a closed list whose link was provably replaced. Only that fact stays, at every step, so the member can still
   * tell it to devices with the old link.
   */
  async #deleteIfReplaced({ ports: { registry, disk } }: KeeperPorts): Promise<boolean> {
    const { room } = keysOf(this.#options.secret)
    const { link, contentKeys } = splitRecords(await registry.nodes(room))
    if (!isKnownSuccessor(link.replacedBy)) return false
    for (const key of contentKeys) await disk.remove(key)
    await registry.forgetList(room, [factKey(room, 'replacedBy')])
    await this.#options.purge()
    this.#report({ is: 'replaced' })
    return true
  }

  async #watch(list: ServedList, { ports }: KeeperPorts, mustClose: () => boolean): Promise<void> {
    const { server, secret, clock } = this.#options
    const { link } = list.client
    let probeAt = clock.now() + PROBE_EVERY
    let isListed = false
    for (;;) {
      await sleep(this.#options.clock, CHECK_EVERY)
      if (list.keepStatus.decidedAt === FINAL_STOP) link.handleServerReport()
      if (this.#isClosed || mustClose()) return
      if (link.isReplaced) {
        if (!link.hasKnownSuccessor) this.#report({ is: 'reportedly-replaced' })
        continue
      }
      const { signaling, id, voters, learners } = list.client.status
      // The log entry that adds this node as a member comes after all of the list's earlier data.
      const hasArrived = id !== null && [...voters, ...learners].includes(id)
      if (hasArrived && !isListed) {
        // Register the list for `flotilla lists` and `flotilla delete`. Writes are ordered, so the copy is on disk when
        // this write completes.
        const record = {
          room: list.room,
          secret,
          name: '',
          visitedAt: Date.now(),
          items: 0,
          pending: 0,
          agreedAt: null,
        }
        isListed = await ports.registry.putList(record).then(
          () => true,
          () => false,
        )
      }
      if (signaling === 'up') this.#report({ is: hasArrived && isListed ? 'kept' : 'waiting' })
      else if (clock.now() >= probeAt) {
        const failure = await server.probe()
        probeAt = clock.now() + PROBE_EVERY
        if (failure !== null) this.#report({ is: 'unreachable', why: failure.why })
        else if (this.#reported === '') {
          this.#report({ is: 'unreachable', why: 'it answers, but does not let this computer join the list' })
        }
      }
    }
  }

  #report(state: RemoteListState): void {
    const text = JSON.stringify(state)
    if (text !== this.#reported) this.#options.onState(state)
    this.#reported = text
  }
}
