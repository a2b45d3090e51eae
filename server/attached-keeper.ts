/** The keeper behind `attachSignaling(http, { keep })`. It keeps only rooms, and reports failures as process warnings. */
import type { Keeper } from './keeper/keeper.ts'
import type { KeepSettings } from './keeper/limits.ts'
import { nameOf } from './keeper/location.ts'
import type { KeeperService } from './keeper/service.ts'
import { IF_BUNDLED, reasonOf, type Logger } from './log.ts'
import { isFailure, Problems } from './problems.ts'
import type { SocketServer } from './signaling/socket-server.ts'

/** The keepers that this process is closing. A server that restarts in place has to wait for its folder. */
let closing: Promise<unknown> = Promise.resolve()

export class AttachedKeeper {
  readonly #location: string
  readonly #settings: KeepSettings
  #opening: Promise<void> | null = null
  #service: KeeperService | null = null

  constructor(location: string, settings: KeepSettings) {
    this.#location = location
    this.#settings = settings
  }

  /** Null until the store is open. */
  get keeper(): Keeper | null {
    return this.#service?.keeper ?? null
  }

  /** Resolves after the first attempt, and never rejects. If a later attempt succeeds, the connected tabs are told. */
  open(socketServer: SocketServer): Promise<void> {
    this.#opening ??= closing
      .then(() => this.#open(socketServer))
      .catch((error: unknown) => this.#log('no-keeper', { why: reasonOf(error) }))
    return this.#opening
  }

  close(): Promise<void> {
    this.#opening ??= Promise.resolve()
    const closed = this.#opening.then(() => this.#service?.close())
    closing = Promise.allSettled([closing, closed]).then(() => {})
    return closed
  }

  async #open(socketServer: SocketServer): Promise<void> {
    // An app that keeps no rooms does not load the keeper's code.
    const [{ limitsFrom }, { KeeperService }, { LevelDbMissing }] = await Promise.all([
      import('./keeper/limits.ts'),
      import('./keeper/service.ts'),
      import('./keeper/leveldb/database.ts'),
    ])
    this.#service = await KeeperService.open({
      location: this.#location,
      name: '',
      limits: limitsFrom(this.#settings),
      onlyRooms: true,
      redis: null,
      takeSeat: (request, listener) => socketServer.seat(request, listener),
      count: (event) => socketServer.count(event),
      log: this.#log,
      problems: new Problems(this.#log),
    })
    if (this.#service.failure instanceof LevelDbMissing) warn(IF_BUNDLED)
    this.#service.start((keeper) => socketServer.announceKeeper(keeper))
  }

  readonly #log: Logger = (event, { why } = {}) => {
    if (event === 'no-keeper') warn(`Rooms cannot be kept in ${nameOf(this.#location)}: ${why}.`)
    else if (isFailure(event)) warn(`${event} in ${nameOf(this.#location)}: ${why}.`)
  }
}

const warn = (text: string): void => process.emitWarning(text, { type: 'FlotillaWarning' })
