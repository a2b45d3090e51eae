/** A page that opens a room with the library's own `openRoomIn`, on the ports of the simulation. */
import { leaveWithSuccessor } from '../../../library/room/leave-with-successor.ts'
import { openRoomIn } from '../../../library/room/open.ts'
import type { RoomEnvironment } from '../../../library/room/room-environment.ts'
import type { UntypedRoomOptions } from '../../../library/room/options.ts'
import type { RoomClient } from '../../../library/room/room-client.ts'
import type { Room } from '../../../library/room/types.ts'
import type { Mesh } from '../../../shared/mesh/mesh.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Storage } from '../../../shared/sim/storage.ts'
import { openLink } from '../../../shared/supervisor/connect.ts'
import { ConnectedTab, connectPage } from '../encrypted/connected-tab.ts'
import { SECRET, SECRET_BYTES } from '../encrypted/secret.ts'
import type { KeptRoomDeployment } from './deployment.ts'

type AnyCommands<State> = Record<string, (state: State, argument: unknown) => unknown>
export type KeptRoom<State extends object> = Room<State, AnyCommands<State>, object, 'server'>

/** Each browser's Web Storage. */
const NOTES = new WeakMap<Storage, Map<string, string>>()

export abstract class RoomPage<State extends object> extends ConnectedTab {
  /** Only checkers may look at it. */
  client: RoomClient | null = null
  /** Null until `openRoom` has resolved. */
  room: KeptRoom<State> | null = null
  readonly #deployment: KeptRoomDeployment
  readonly #mesh: Mesh
  readonly #pageHide = new Set<() => void>()

  constructor(deployment: KeptRoomDeployment, page: SimPage) {
    const { mesh, socket } = connectPage(deployment, page)
    super(deployment.simulation, page, socket)
    this.#deployment = deployment
    this.#mesh = mesh
  }

  goOn(): void {
    this.#deployment.simulation.trace(this.page.name, 'calls goOn')
    this.page.deliver(() => void this.room!.goOn())
  }

  /** Calls `opened` when `openRoom` resolves, unless the page is gone. */
  protected open(options: UntypedRoomOptions, createsRoom: boolean, opened: (room: KeptRoom<State>) => void): void {
    const { simulation } = this.#deployment
    simulation.answered()
    withFixedSecret(() => openRoomIn(this.#environment(createsRoom), options)).then(
      (room) => this.page.isAlive && opened((this.room = room as unknown as KeptRoom<State>)),
      (error: unknown) => simulation.fail('nothing throws', `${this.page.name}: ${String(error)}`),
    )
  }

  protected override handlePageHide(): void {
    for (const listener of this.#pageHide) listener()
  }

  #environment(createsRoom: boolean): RoomEnvironment {
    const [page, mesh, { randomId, logCaches }] = [this.page, this.#mesh, this.#deployment]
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
      secret: createsRoom ? null : SECRET,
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
