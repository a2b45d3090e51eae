/** A page that opens the game, uses the room only as an app can, and tells the checker what it sees. */
import type { UntypedRoomOptions } from '../../../library/room/options.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { PRIVATE } from '../encrypted/secret.ts'
import type { KeptRoomDeployment } from './deployment.ts'
import { gameWith, idIn, type Game } from './game.ts'
import { RoomPage, type KeptRoom } from './room-page.ts'

export interface Visit {
  readonly version: number
  readonly keeper: 'server' | boolean
  readonly isHidden?: boolean
  readonly createsRoom?: boolean
  /** The option `create`. */
  readonly create?: boolean
  readonly early?: boolean
  readonly person?: string | undefined
  /** This version is withdrawn before it reaches the room, so no checker follows the page. */
  readonly isWithdrawn?: boolean
  /** See `gameWith`. */
  readonly playedMin?: number
}

export class RoomTab extends RoomPage<Game> {
  readonly visit: Visit
  hasLeft = false
  /** How many of this page's commands have no answer yet. */
  pending = 0
  readonly #deployment: KeptRoomDeployment

  constructor(deployment: KeptRoomDeployment, page: SimPage, visit: Visit) {
    const { simulation, checker } = deployment
    super(deployment, page)
    this.#deployment = deployment
    this.visit = visit
    const options: UntypedRoomOptions = {
      ...gameWith(visit.version, () => simulation.now, visit.playedMin),
      keeper: visit.keeper,
      create: visit.create,
      early: visit.early,
      person: visit.person,
      me: { name: PRIVATE },
      onChangedAnswer: (change) => page.isAlive && checker.handleChangedAnswer(this, change),
      onLostChanges: (loss) => {
        if (!page.isAlive) return
        checker.finality.handleLoss(this, loss)
        checker.refusals.handleLoss(loss.commands)
      },
      onRefused: ({ argument }) => {
        if (!page.isAlive) return
        checker.finality.handleChangedAnswer(idIn(argument), { status: 'rejected', reason: null })
        checker.refusals.handleRefused(this, idIn(argument))
      },
    }
    checker.finality.handleLoad(this)
    this.open(options, visit.createsRoom === true, (room) => this.#handleOpen(room))
  }

  /** True once `openRoom` has resolved, or would have without `early`. */
  get isOpen(): boolean {
    return this.room !== null && (this.visit.early !== true || this.room.waiting?.for !== 'state')
  }

  /** Runs a command, and passes its outcome to `settled`. */
  do(name: string, argument: unknown, settled: (outcome: PromiseSettledResult<unknown>) => void = () => {}): void {
    const { simulation, checker } = this.#deployment
    this.pending++
    this.page.deliver(() => {
      simulation.trace(this.page.name, `runs ${name} ${JSON.stringify(argument)}`)
      checker.handleCall(this, name, argument)
      void Promise.allSettled([this.room!.do[name]!(argument)]).then(([outcome]) => {
        if (this.page.isAlive) checker.refusals.handleAnswer(this.page, idIn(argument), outcome)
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

  #handleOpen(room: KeptRoom<Game>): void {
    const { simulation, checker } = this.#deployment
    let last = ''
    room.subscribe(({ kept, waiting, state }) => {
      if (!this.page.isAlive || this.hasLeft) return
      const line = `shows ${JSON.stringify({ kept, waiting, count: state.count, present: state.present })}`
      if (line !== last) simulation.trace(this.page.name, (last = line))
      checker.handleView(this)
    })
  }
}
