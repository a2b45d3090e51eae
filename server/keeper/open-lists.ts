/** Runs a member for each kept list while tabs are in its room, and closes it after they have left (K10). */
import type { Introduce } from '../../client/mesh/types.ts'
import { systemClock } from '../../library/clock.ts'
import type { Millis } from '../../shared/host/ports.ts'
import type { JoinRequest } from '../../shared/signaling.ts'
import type { EditSecret } from '../../shared/wire/link.ts'
import { reasonOf, type Logger } from '../log.ts'
import type { TakeSeat } from '../residents.ts'
import { portsOn } from './ports.ts'
import { seatedBy } from './seat.ts'
import { serveList, type ServedList } from './served-list.ts'
import { HAND_OVER_WITHIN, type ReasonToClose } from './server-member.ts'
import type { KeeperStorage } from './storage.ts'

interface OpenListsOptions {
  readonly storage: KeeperStorage
  /** Undefined if the list is not kept. */
  readonly secretOf: (room: string) => EditSecret | undefined
  readonly takeSeat: TakeSeat
  readonly log: Logger
}

/** How long a list stays open after the last tab has left: a reload, or a phone that looks something up. */
const CLOSE_AFTER: Millis = 60_000
/** When a list that could not be stored is opened again. Somebody may have made room. */
const AGAIN_AFTER: Millis = 60_000

export const TROUBLES: Readonly<Record<ReasonToClose, string>> = {
  full: 'the disk is full',
  lost: 'the disk does not answer',
  copied: 'a tab has something newer from this server',
  stopped: 'the stored list is damaged',
}

export class OpenLists {
  readonly #options: OpenListsOptions
  readonly #clock = systemClock()
  readonly #openPorts: ReturnType<typeof portsOn>
  readonly #served = new Map<string, Promise<ServedList | null>>()
  /** The lists that are being closed. Each opens again only after that. */
  readonly #ending = new Map<string, Promise<void>>()
  /** When the lists close in whose rooms nobody is left. */
  readonly #closing = new Map<string, () => void>()
  #isClosed = false

  constructor(options: OpenListsOptions) {
    this.#options = options
    this.#openPorts = portsOn(options.storage, this.#clock)
  }

  get size(): number {
    return this.#served.size
  }

  /** A tab has entered this room. */
  entered(room: string): void {
    this.#closing.get(room)?.()
    this.#closing.delete(room)
    if (this.#keeps(room)) void this.open(room)
  }

  /** Hands every list over to its tabs. Nothing is opened afterwards. */
  async closeAll(): Promise<void> {
    this.#isClosed = true
    await Promise.all([...this.#served.keys()].map((room) => this.close(room, HAND_OVER_WITHIN)))
    this.#clock.close()
  }

  /** Resolves to null if the list cannot be opened now. */
  open(room: string): Promise<ServedList | null> {
    const known = this.#served.get(room)
    if (known !== undefined || this.#isClosed) return known ?? Promise.resolve(null)
    const ending = this.#ending.get(room)
    if (ending !== undefined) return ending.then(() => (this.#keeps(room) ? this.open(room) : null))
    const opening = this.#openPorts()
    const introduceBy = (request: JoinRequest): Introduce =>
      seatedBy(this.#options.takeSeat, request, this.#clock, () => this.#closeSoon(room))
    const open = async (): Promise<ServedList> => {
      if (!(await this.#options.storage.hasRoom())) throw new Error('the disk is nearly full')
      return serveList(opening, this.#options.secretOf(room)!, introduceBy, true, (trouble) => void this.#giveUp(room, trouble))
    }
    const opened = open().catch((error: unknown) => {
      this.#options.log('not-opened', { why: reasonOf(error) })
      opening.release()
      this.#served.delete(room)
      this.#serveLater(room)
      return null
    })
    this.#served.set(room, opened)
    return opened
  }

  /** Without this node, the tabs can go on: a pair by itself, one tab when its user decides so. */
  async #giveUp(room: string, trouble: ReasonToClose): Promise<void> {
    this.#options.log(trouble === 'copied' ? 'restored' : 'not-stored', { why: TROUBLES[trouble] })
    await this.close(room, 0)
    if (trouble !== 'copied') return this.#serveLater(room)
    if (this.#keeps(room)) (await this.open(room))?.goOn()
  }

  #serveLater(room: string): void {
    this.#clock.wake(this.#clock.now() + AGAIN_AFTER, () => this.#keeps(room) && void this.open(room))
  }

  #closeSoon(room: string): void {
    this.#closing.get(room)?.()
    const close = (): void => {
      this.#closing.delete(room)
      void this.close(room, 0)
    }
    this.#closing.set(room, this.#clock.wake(this.#clock.now() + CLOSE_AFTER, close))
  }

  /** Waits up to `timeout` for the connected tabs to take over. With 0 nothing is handed over. */
  async close(room: string, timeout: Millis): Promise<void> {
    const served = this.#served.get(room)
    this.#served.delete(room)
    const ended = served?.then((list) => list?.close(timeout)) ?? this.#ending.get(room)
    if (ended === undefined) return
    this.#ending.set(room, ended)
    await ended
    this.#ending.delete(room)
  }

  #keeps(room: string): boolean {
    return this.#options.secretOf(room) !== undefined
  }
}
