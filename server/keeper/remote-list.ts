/** One list of `flotilla keep`. It says truthfully whether there is a copy, and its failures do not affect the other lists. */
import { introducedAt } from '../../shared/adapters/signaling-client.ts'
import type { Clock, Millis } from '../../shared/host/ports.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import type { EditSecret } from '../../shared/wire/share-link.ts'
import { reasonOf } from '../log.ts'
import { TROUBLES } from './open-lists.ts'
import type { KeeperPorts } from './ports.ts'
import type { RemoteServer } from './remote-server.ts'
import { serveList, type ServedList } from './list-member.ts'
import { HAND_OVER_WITHIN, type ReasonToClose } from './headless-member.ts'

export type RemoteListState = { readonly is: 'kept' | 'waiting' } | { readonly is: 'unreachable' | 'failed'; readonly why: string }

interface RemoteListOptions {
  readonly server: RemoteServer
  readonly secret: EditSecret
  readonly clock: Clock
  readonly openPorts: () => KeeperPorts
  /** Called when the state changes. */
  readonly onState: (state: RemoteListState) => void
}

const CHECK_EVERY: Millis = 500
const PROBE_EVERY: Millis = 5_000
/** The server may be starting at the same time. */
const CONNECT_WITHIN: Millis = 5_000
const BACKOFF_MIN: Millis = 1_000
const BACKOFF_MAX: Millis = 60_000

export class RemoteList {
  /** Its server was never reached, and nothing of the list is stored. */
  hasGivenUp = false
  readonly #options: RemoteListOptions
  #opened: Promise<ServedList | null> = Promise.resolve(null)
  #shown = ''
  #isClosed = false

  constructor(options: RemoteListOptions) {
    this.#options = options
  }

  /** Resolves when it is closed or has given up. */
  async run(): Promise<void> {
    this.hasGivenUp = !(await this.#connect())
    if (this.hasGivenUp) return
    let trouble: ReasonToClose | null = null
    for (let backoff = BACKOFF_MIN; !this.#isClosed; backoff = Math.min(2 * backoff, BACKOFF_MAX)) {
      trouble = await this.#serve(trouble === 'copied')
      if (trouble !== 'copied') await this.#sleep(backoff)
    }
  }

  /** Hands the list over to the tabs that have it open. */
  async close(): Promise<void> {
    this.#isClosed = true
    await (await this.#opened)?.close(HAND_OVER_WITHIN)
  }

  /** False if the link seems to be wrong. A list that was kept before waits for its server however long that takes. */
  async #connect(): Promise<boolean> {
    const { server, secret, clock, openPorts } = this.#options
    const { ports, release } = openPorts()
    const nodes = await ports.registry.nodes(keysOf(secret).room).finally(release)
    const deadline = clock.now() + CONNECT_WITHIN
    for (;;) {
      const failure = await server.probe()
      if (failure !== null) this.#show({ is: 'unreachable', why: failure.why })
      if (failure === null || nodes.length > 0) return true
      if (failure.isFinal || clock.now() >= deadline) return false
      await this.#sleep(CHECK_EVERY)
    }
  }

  /** Opens the list, and returns why it had to be closed. */
  async #serve(wasRestored: boolean): Promise<ReasonToClose | null> {
    const { server, secret, clock, openPorts } = this.#options
    const opening = openPorts()
    const troubles: ReasonToClose[] = []
    const introduceBy = introducedAt(server.url, clock, server.agent)
    this.#opened = serveList(opening, secret, introduceBy, false, (trouble) => void troubles.push(trouble)).catch((error: unknown) => {
      opening.release()
      this.#show({ is: 'failed', why: reasonOf(error) })
      return null
    })
    const list = await this.#opened
    if (list === null) return null
    if (wasRestored) list.goOn()
    await this.#watch(list, opening, () => troubles.length > 0)
    const [trouble = null] = troubles
    if (trouble === null || this.#isClosed) return null
    this.#show({ is: 'failed', why: TROUBLES[trouble] })
    this.#opened = list.close(0).then(() => null)
    await this.#opened
    return trouble
  }

  async #watch(list: ServedList, { ports }: KeeperPorts, hasFailed: () => boolean): Promise<void> {
    const { server, secret, clock } = this.#options
    let probeAt = clock.now() + PROBE_EVERY
    let isListed = false
    for (;;) {
      await this.#sleep(CHECK_EVERY)
      if (this.#isClosed || hasFailed()) return
      const { signaling, id, voters, learners } = list.client.status
      // The entry that makes this node a member follows everything that the list had before.
      const hasArrived = id !== null && [...voters, ...learners].includes(id)
      if (hasArrived && !isListed) {
        // For `flotilla lists` and `flotilla delete`. Writes are ordered, so the copy is on the disk by then.
        const record = { room: list.room, secret, name: '', visitedAt: Date.now(), items: 0, pending: 0, agreedAt: null }
        isListed = await ports.registry.putList(record).then(
          () => true,
          () => false,
        )
      }
      if (signaling === 'up') this.#show({ is: hasArrived && isListed ? 'kept' : 'waiting' })
      else if (clock.now() >= probeAt) {
        const failure = await server.probe()
        probeAt = clock.now() + PROBE_EVERY
        if (failure !== null) this.#show({ is: 'unreachable', why: failure.why })
        else if (this.#shown === '') this.#show({ is: 'unreachable', why: 'it answers, but does not let this computer join the list' })
      }
    }
  }

  #show(state: RemoteListState): void {
    const text = JSON.stringify(state)
    if (text !== this.#shown) this.#options.onState(state)
    this.#shown = text
  }

  #sleep(duration: Millis): Promise<void> {
    const { clock } = this.#options
    return new Promise((resolve) => void clock.wake(clock.now() + duration, resolve))
  }
}
