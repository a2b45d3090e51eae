/** Starts, restarts and stops the cluster client of a room's member, and the server's keeper that belongs to it. */
import { SETTINGS } from '../../shared/host/settings.ts'
import { LIMITS } from '../../shared/limits.ts'
import { ClusterClient } from '../../shared/recovery/cluster-client.ts'
import type { AnswerTracker } from '../../shared/room/answer-tracker.ts'
import type { RoomAnswer } from '../../shared/room/payload.ts'
import type { PeopleTracker } from '../../shared/room/people-tracker.ts'
import {
  roomRecoveryStrategy,
  type ReportFailures,
  type ReportLoss,
  type ReportMerge,
} from '../../shared/room/recovery-strategy.ts'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import type { OutboxSession } from '../../shared/supervisor/ports.ts'
import type { RecordsByKind } from '../../shared/supervisor/records.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { reportFailures, reportLoss, trackAnswers } from './changed-answer.ts'
import { EarlierAnswers } from './earlier-answers.ts'
import type { KeeperOption } from './keeper-option.ts'
import { RefusalReporter } from './refusals.ts'
import { ReportStore } from './report-store.ts'
import { RetainingOutbox } from './retaining-outbox.ts'
import type { RoomApp } from './room-app.ts'
import type { RoomClient } from './room-client.ts'
import type { OpenMember, RoomEnvironment, RoomOpening } from './room-environment.ts'
import { ServerKeeper, type KeepingMesh, type ServerKeeperOptions } from './server-keeper.ts'

interface RoomConnectionOptions {
  readonly place: RoomEnvironment
  readonly app: RoomApp
  readonly keeper: KeeperOption
  readonly people: PeopleTracker
  readonly presence: () => string
  readonly hostOptions: Pick<SupervisorOptions, 'roomClock' | 'handleClockFrame' | 'handleBroadcastFrame'>
  readonly changed: () => void
}

/** Rooms retain a longer log tail, because reconciling two clusters replays commands from the log. */
const TAIL = { ...SETTINGS, logTail: LIMITS.roomTail }

export class RoomConnection {
  /** Replaced with the client. */
  serverKeeper: ServerKeeper | undefined
  /** Undefined until the first start has finished. */
  answers: AnswerTracker | undefined
  readonly refusals: RefusalReporter
  readonly #outbox: RetainingOutbox
  readonly #reports: ReportStore
  readonly #earlierAnswers: EarlierAnswers
  readonly #options: RoomConnectionOptions
  #opened: OpenMember | undefined

  constructor(options: RoomConnectionOptions) {
    this.#options = options
    const { notes, ports, isPage } = options.place
    this.#outbox = new RetainingOutbox(notes)
    this.#reports = new ReportStore(notes, isPage === true)
    this.refusals = new RefusalReporter(ports.clock, this.#outbox, this.#reports)
    this.#earlierAnswers = new EarlierAnswers(this.#reports, this.refusals, options.app.rules, ports.locks)
    this.refusals.onListening = () => this.#earlierAnswers.check(this.client)
  }

  /** Undefined while the member first starts. */
  get current(): RoomClient | undefined {
    return this.#opened?.client
  }

  get client(): RoomClient {
    return this.#opened!.client
  }

  /** `me`: this user's id. */
  async start(secret: string, me: string): Promise<void> {
    const { place, app, keeper, presence, hostOptions } = this.#options
    const { rules, replication, otherApps } = app
    const about = { secret, replication, settings: TAIL, presence, app: () => otherApps.text }
    this.refusals.me = me
    this.#opened = await place.open(about, async (given, changed, mesh) => {
      this.#reports.attach(given.room)
      const notify = (): void => {
        this.#options.changed()
        changed?.()
      }
      const options = {
        ...given,
        ...hostOptions,
        screen: keeper.state,
        personId: me,
        outbox: this.#outbox.attach(given.outbox, given.room),
        handleTakeOver: this.#handleTakeOver,
      }
      const strategy = roomRecoveryStrategy(
        replication,
        rules,
        me,
        this.#reportLoss,
        this.#reportFailures,
        this.#reportMerge,
      )
      let records: RecordsByKind | undefined
      const client = await new ClusterClient(options, strategy, {
        changed: notify,
        stored: (read) => (records = read),
      }).begin()
      this.serverKeeper?.close()
      this.serverKeeper =
        mesh && this.#createServerKeeper(about, client, mesh, { records, hasMetList: given.hasMetList })
      return client
    })
    this.answers ??= trackAnswers(this, rules, this.#reports)
  }

  /** Reports the answers and refusals that a change of the client has brought. Call only after `start` has finished. */
  checkAnswers(): void {
    this.answers!.check()
    this.refusals.check(this.client)
    this.#earlierAnswers.check(this.client)
  }

  /** See `RoomHandleOptions.submit`. Call only after `start` has finished. */
  submit(bytes: Uint8Array, isAwaited: () => boolean): Promise<RoomAnswer> {
    const { session, nextSeq: seq } = this.client.proposals
    const answer = this.answers!.submit(bytes)
    this.refusals.track({ session, seq, bytes }, answer, isAwaited)
    return answer
  }

  /** `whileStopped` may change what is fixed while a node runs. Pending commands go on in the new client. */
  async restart(secret: string, me: string, whileStopped: () => void): Promise<void> {
    const stopped = this.client
    this.#options.keeper.beginLeaving()
    await this.stop()
    whileStopped()
    await this.start(secret, me)
    inheritCommands(this.client, stopped)
  }

  async stop(): Promise<void> {
    this.serverKeeper?.close()
    await this.#opened?.leave()
  }

  /** Null if the member can stop at once. */
  get pendingWrites(): Promise<unknown> | null {
    return this.#outbox.pendingWrites
  }

  /** The replica may have the session's answers already, and nothing else need change. */
  readonly #handleTakeOver = (session: OutboxSession): void => {
    this.refusals.handleTakeOver(session)
    this.#earlierAnswers.handleTakeOver(session.session)
    if (this.current !== undefined) this.refusals.check(this.current)
  }

  readonly #reportLoss: ReportLoss = (loss, isLost) => {
    this.answers?.handleLoss(isLost)
    reportLoss(this.#options.app.rules, loss)
  }

  readonly #reportFailures: ReportFailures = (failures) =>
    reportFailures(
      this.#options.app.rules,
      failures.filter((one) => !this.refusals.isTracked(one)),
      this.answers,
    )

  readonly #reportMerge: ReportMerge = (copy, now) => {
    this.#options.keeper.checkMerge(copy, now)
    this.#earlierAnswers.handleMerge(copy.replica, now.replica, this.client)
  }

  #createServerKeeper(
    about: RoomOpening,
    client: RoomClient,
    mesh: KeepingMesh,
    known: Pick<ServerKeeperOptions, 'records' | 'hasMetList'>,
  ): ServerKeeper {
    const { place, app, keeper, people, changed } = this.#options
    const { rules } = app
    return new ServerKeeper({
      ports: place.ports,
      server: place.server,
      client,
      mesh,
      ...known,
      member: {
        about,
        rules,
        people,
        reportLoss: (loss) => reportLoss(rules, loss),
        reportFailures: this.#reportFailures,
      },
      cache: place.logCache?.(keysOf(about.secret).room),
      isWanted: keeper.wantsServer,
      startToCreate: keeper.startToCreate,
      warn: keeper.warnOfServer,
      changed,
    })
  }
}

/** Hands the pending commands of a stopped client, with their callers, to the client that replaces it. */
export function inheritCommands({ proposals, replica, host }: RoomClient, stopped: RoomClient): void {
  proposals.inherit(stopped.proposals)
  proposals.restored(replica, host.options.clock.now())
  host.propose()
}
