/** A page that opens the game with the library's own `openRoomIn`, and uses the room only as an app can. */
import { openRoomIn, type RoomEnvironment } from '../../../library/room/open.ts'
import type { UntypedRoomOptions } from '../../../library/room/options.ts'
import { leaveWithSuccessor } from '../../../library/room/leave-with-successor.ts'
import type { RoomClient } from '../../../library/room/room-client.ts'
import type { Room } from '../../../library/room/types.ts'
import type { Mesh } from '../../../shared/mesh/mesh.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Storage } from '../../../shared/sim/storage.ts'
import { openLink } from '../../../shared/supervisor/connect.ts'
import { ConnectedTab, connectPage } from '../encrypted/connected-tab.ts'
import { PRIVATE, SECRET, SECRET_BYTES } from '../encrypted/secret.ts'
import type { KeptRoomDeployment } from './deployment.ts'
import { gameWith, type Game } from './game.ts'

export interface Visit {
  readonly version: number
  readonly keeper: 'server' | boolean
  readonly isHidden?: boolean
  readonly createsRoom?: boolean
}

type GameRoom = Room<Game, Record<string, (state: Game, argument: unknown) => unknown>, object, 'server'>

/** Each browser's Web Storage. */
const NOTES = new WeakMap<Storage, Map<string, string>>()

export class RoomTab extends ConnectedTab {
  readonly visit: Visit
  /** Only the checker may look at it. */
  client: RoomClient | null = null
  /** Null until `openRoom` has resolved. */
  room: GameRoom | null = null
  hasLeft = false
  /** How many of this page's commands have no answer yet. */
  pending = 0
  readonly #deployment: KeptRoomDeployment
  readonly #pageHide = new Set<() => void>()

  constructor(deployment: KeptRoomDeployment, page: SimPage, visit: Visit) {
    const { simulation, checker } = deployment
    const { mesh, socket } = connectPage(deployment, page)
    super(simulation, page, socket)
    this.#deployment = deployment
    this.visit = visit
    const options: UntypedRoomOptions = {
      ...gameWith(visit.version, () => simulation.now),
      keeper: visit.keeper,
      me: { name: PRIVATE },
      onChangedAnswer: (change) => page.isAlive && checker.handleChangedAnswer(this, change),
    }
    simulation.answered()
    withFixedSecret(() => openRoomIn(this.#environment(mesh), options)).then(
      (room) => this.#handleOpen(room as unknown as GameRoom),
      (error: unknown) => simulation.fail('nothing throws', `${page.name}: ${String(error)}`),
    )
  }

  /** Runs a command, and passes its outcome to `settled`. */
  do(name: string, argument: unknown, settled: (outcome: PromiseSettledResult<unknown>) => void = () => {}): void {
    const { simulation, checker } = this.#deployment
    this.pending++
    this.page.deliver(() => {
      simulation.trace(this.page.name, `runs ${name} ${JSON.stringify(argument)}`)
      checker.handleCall(this, name, argument)
      void Promise.allSettled([this.room!.do[name]!(argument)]).then(([outcome]) => {
        if (!this.page.isAlive || this.hasLeft) return
        this.pending--
        simulation.trace(this.page.name, `${name} ${JSON.stringify(argument)} is ${outcome.status}`)
        checker.handleAnswer(this, name, argument, outcome)
        settled(outcome)
      })
    })
  }

  /** Calls `room.leave()`, and closes the page once that has resolved. */
  leave(): void {
    if (this.room === null || this.page.isFrozen) return this.close()
    this.hasLeft = true
    this.page.deliver(() => void this.room!.leave().then(() => this.page.isAlive && this.page.leave()))
  }

  protected override handlePageHide(): void {
    for (const listener of this.#pageHide) listener()
  }

  #handleOpen(room: GameRoom): void {
    const { simulation, checker } = this.#deployment
    if (!this.page.isAlive) return
    this.room = room
    let last = ''
    room.subscribe(({ kept, waiting, state }) => {
      if (!this.page.isAlive || this.hasLeft) return
      const line = `shows ${JSON.stringify({ kept, waiting, count: state.count, present: state.present })}`
      if (line !== last) simulation.trace(this.page.name, (last = line))
      checker.handleView(this)
    })
  }

  #environment(mesh: Mesh): RoomEnvironment {
    const [page, { randomId, logCaches }] = [this.page, this.#deployment]
    const { clock, disk, registry, outbox, locks, remembered } = page.options
    const ports = { clock, disk, registry, outbox, locks, remembered, randomId }
    if (!NOTES.has(page.storage)) NOTES.set(page.storage, new Map())
    const inPage = {
      ports,
      build: 'sim',
      isSeen: () => page.seat.isHidden !== true,
      newTab: () => page.tab,
      connect: () => mesh,
      watch: () => () => {},
    }
    return {
      ports,
      isPage: true,
      notes: NOTES.get(page.storage)!,
      server: 'http://localhost/',
      secret: this.visit.createsRoom === true ? null : SECRET,
      linkTo: (secret) => `http://localhost/#${secret}`,
      logCache: () => (locks === null ? undefined : logCaches.of(page)),
      onPageHide: (listener) => {
        this.#pageHide.add(listener)
        return () => void this.#pageHide.delete(listener)
      },
      open: (about, begin) =>
        new Promise((resolve) => {
          page.load(
            async (changed) => {
              const opened = await openLink({ ...about, ...inPage }, (given) => begin(given, changed, mesh))
              resolve({ ...opened, leave: () => leaveWithSuccessor(opened.client, opened.leave) })
              return opened.client
            },
            (client) => (this.client = client),
          )
        }),
    }
  }
}

/** A new room draws its secret synchronously, and from the platform. The seed must decide everything. */
function withFixedSecret<T>(open: () => T): T {
  Object.defineProperty(crypto, 'getRandomValues', { value: () => SECRET_BYTES, configurable: true })
  try {
    return open()
  } finally {
    Reflect.deleteProperty(crypto, 'getRandomValues')
  }
}
