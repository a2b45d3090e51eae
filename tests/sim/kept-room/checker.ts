/** The safety invariants of a kept room. Only tabs are observed, because a keeper's memory may be ahead of its log. */
import { hasKnownLeader } from '../../../shared/host/hosted-nodes.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import { REPLICA } from '../../../shared/limits.ts'
import type { Log } from '../../../shared/raft/log.ts'
import { readCall, readCompleted, type RoomAnswer } from '../../../shared/room/payload.ts'
import { replicationOf, RoomReplica } from '../../../shared/room/room-replica.ts'
import { WALL_ORIGIN } from '../../../shared/sim/clock.ts'
import { SimMachine } from '../../../shared/sim/machine.ts'
import { hashOf } from '../../../shared/sim/prng.ts'
import { Storage } from '../../../shared/sim/storage.ts'
import { lastOf, replayLog, storedLog } from '../../../shared/supervisor/stored-log.ts'
import { replay, type Replayed } from '../../../shared/wire/journal-replay.ts'
import { journalsOn } from '../encrypted/deployment.ts'
import { KEYS } from '../encrypted/secret.ts'
import type { ServerDisk } from '../encrypted/server.ts'
import { ANSWERS_HOLD, AnswerChecker, CommandChecker, DivergenceChecker } from '../room/invariants.ts'
import type { KeptRoomDeployment } from './deployment.ts'
import { FinalityChecker } from './finality-checker.ts'
import { idIn, NEWEST_VERSION, TAKEN, WRONG_TURN, type Game } from './game.ts'
import { RefusalChecker } from './refusal-checker.ts'
import type { RoomTab } from './tab.ts'

const NOT_EARLY = "a kept room's timer does not fire early"
const SERVER_TIME = "a kept room's time is the server's, unless a tab has led with a later one"
export const NO_GO_ON = 'nobody needs goOn while the server has the log'
const NO_NEW_CLUSTER = 'only goOn, create after a lost log, a restored log or large results start a new cluster'
const KEPT_IS_SEEN = 'a lone visitor sees every command that was agreed while the room was kept'
const UNUSED = 'a log that is declared unused has no command'
const STORED_FIRST = 'the server stores an entry that is marked as kept before any tab has it'

/** The keeper learns the server's time with an error of up to the duration of its grant. */
const CLOCK_TOLERANCE: Millis = 2_000

const RULES = { version: NEWEST_VERSION, commands: {}, wall: () => 0 }
const empty = (): RoomReplica => new RoomReplica(replicationOf(NEWEST_VERSION, REPLICA, 2), RULES)

type Outcome = PromiseSettledResult<unknown>

export class KeptRoomChecker {
  readonly commands: CommandChecker
  readonly answers: AnswerChecker
  readonly finality: FinalityChecker
  readonly refusals: RefusalChecker
  readonly clusters = new Set<string>()
  /** The additions that were agreed while `room.kept` was true, since the last fault of the log. */
  readonly kept = new Set<string>()
  /** Set once something has happened that may start a new cluster. */
  mayFork = false
  /** Set once large results or entries may crowd the log. The keeper then compacts it in a new cluster (O28b). */
  hasLargeResults = false
  /** Set once a tab may have run a command by its own clock. The room's time never goes back from there (O3). */
  mayBeAhead = false
  readonly #deployment: KeptRoomDeployment
  readonly #divergence: DivergenceChecker
  /** Presents the journals in the server's log to `commands`. */
  readonly #server: SimMachine
  readonly #states = new Map<string, number>()
  readonly #positions = new WeakMap<RoomTab, string>()
  /** The entries that `#checkStoredFirst` has seen. A forced cluster copies them, so the keys name no cluster. */
  readonly #seenEntries = new Set<string>()
  /** The alarms that were set while `room.kept` was true, since the last fault of the log. */
  readonly #keptAlarms = new Set<string>()
  readonly #claims = new Map<string, { readonly tab: RoomTab; readonly square: string; hasWon: boolean }>()
  /** After a loss of the log, a page with `create` that runs the keeper consents to one new cluster (O36b). */
  #consent: 'not needed' | 'needed' | 'given' = 'not needed'

  constructor(deployment: KeptRoomDeployment) {
    const { simulation, machines } = deployment
    this.#deployment = deployment
    this.#server = new SimMachine(simulation, -1, { rate: 1, rounding: 0, wallOffset: 0 })
    Object.defineProperty(this.#server, 'storage', { get: () => this.#serverStorage() })
    const copies = { [Symbol.iterator]: () => [this.#server, ...machines].values() }
    this.commands = new CommandChecker(simulation, copies, empty, this.#server)
    this.answers = new AnswerChecker(simulation)
    this.finality = new FinalityChecker(deployment)
    this.refusals = new RefusalChecker(deployment)
    this.#divergence = new DivergenceChecker(simulation)
  }

  duringLogFault(fault: () => void): void {
    this.allowTabClocks()
    this.forgetLog()
    this.#consent = 'needed'
    this.commands.duringStorageFault(this.#server, fault)
  }

  /** Call when the server's log is lost, rolled back or about to be deleted. */
  forgetLog(): void {
    this.kept.clear()
    this.finality.handleLogFault()
  }

  /** Call when a tab may lead by its own clock, which can make the alarms that are set ring early. */
  allowTabClocks(): void {
    this.mayBeAhead = true
    this.#keptAlarms.clear()
  }

  handleChange(tab: RoomTab): void {
    const { simulation, restored } = this.#deployment
    const { page, client } = tab
    const cluster = client?.host.cluster ?? null
    if (tab.visit.isWithdrawn === true) return
    if (this.#consent === 'needed' && this.#deployment.holder?.visit.create === true) this.#consent = 'given'
    if (client === null || cluster === null || client.isSwitching || client.replica.lastApplied === 0) return
    if (restored === 0 && client.host.main !== null) this.#checkStoredFirst(page.name, cluster, client.host.main.log)
    const position = `${client.replica.lastApplied} of ${cluster}`
    if (this.#positions.get(tab) === position) return
    this.#positions.set(tab, position)
    if (!this.clusters.has(cluster)) this.#handleNewCluster(page.name, cluster)
    const state = client.replica.agreed as Game
    this.commands.handleState(page, state)
    for (const [place, id] of state.played.entries()) this.#deployment.order.applied(id, place, cluster)
    this.#checkState(page.name, state)
    if (restored > 0 || client.replica.isOutdated) return
    const hash = hashOf(JSON.stringify(state))
    if ((this.#states.get(position) ?? hash) !== hash) {
      simulation.fail('same index, same state', `${page.name} differs at ${position}`)
    }
    this.#states.set(position, hash)
  }

  /** Call periodically while several tabs are open. */
  compareTabs(): void {
    const members = this.#deployment.tabs.flatMap(({ page, client }) => {
      if (client === null || client.isSwitching || client.replica.isOutdated || page.isFrozen) return []
      const { cluster, main, routes } = client.host
      const peers = routes.peers.map(({ tab }) => tab)
      return [{ page, cluster, replica: client.replica, peers, hasLeader: hasKnownLeader(main) }]
    })
    this.#divergence.check(members, this.#deployment.restored > 0)
  }

  handleView(tab: RoomTab): void {
    const { page, room, visit } = tab
    const deployment = this.#deployment
    const { waiting, online } = room!
    this.finality.handleView(tab)
    if (waiting !== null) deployment.cover(`waiting for ${waiting.for}`)
    // Without the option and without a connection, a page cannot know that the room is kept.
    const knowsKeeper = deployment.server.keeps && (online || visit.keeper === 'server')
    if (waiting?.for === 'people' && knowsKeeper && !deployment.mayNeedGoOn) {
      deployment.simulation.fail(NO_GO_ON, `${page.name} waits for people`)
    }
  }

  handleCall(tab: RoomTab, name: string, argument: unknown): void {
    const { room, page, visit } = tab
    const id = idIn(argument)
    this.finality.handleCall(id)
    this.refusals.handleCall(tab, id)
    if (visit.isWithdrawn !== true) this.#deployment.order.made(page, id)
    if (name === 'look' || name === 'grow') this.hasLargeResults = true
    // A page that was suspended may not know yet that the log is gone.
    if (name === 'arm' && room!.kept && !this.#deployment.mayNeedGoOn) this.#keptAlarms.add(id)
  }

  handleAnswer(tab: RoomTab, name: string, argument: unknown, outcome: Outcome): void {
    const { simulation } = this.#deployment
    const [id, square] = [argument].flat() as [string, string]
    const isKept = tab.room!.kept && this.#deployment.server.keeps
    const refusal = outcome.status === 'rejected' ? String(outcome.reason) : null
    if (refusal !== null && name !== 'grow' && ![TAKEN, WRONG_TURN].some((reason) => refusal.includes(reason))) {
      return simulation.fail('only the app and the size limit refuse commands', `${name} ${id}: ${refusal}`)
    }
    if (refusal !== null) this.#deployment.order.refused(id)
    this.finality.handleAnswer(tab, { id, name, outcome, isKept })
    if (name === 'add') this.answers.handleAnswer(tab.page, id, answerOf(outcome))
    if (name === 'add' && isKept) this.kept.add(id)
    if (name !== 'claim') return
    this.#claims.set(id, { tab, square, hasWon: refusal === null })
    if (refusal !== null) this.#deployment.cover('refused claim')
  }

  handleChangedAnswer(
    tab: RoomTab,
    change: {
      readonly command: unknown
      readonly argument: unknown
      readonly before: Outcome
      readonly after: Outcome
    },
  ): void {
    const { command, argument, before, after } = change
    const id = idIn(argument)
    this.#deployment.cover('changed answer')
    this.finality.handleChangedAnswer(id, after)
    const isOfEndedPage = this.refusals.handleChangedAnswer(tab, id)
    if (command === 'add') this.answers.handleChange(tab.page, id, answerOf(before), answerOf(after), isOfEndedPage)
    const claim = this.#claims.get(id)
    if (claim !== undefined) claim.hasWon = after.status === 'fulfilled'
  }

  /** Call when a lone visitor's `openRoom` has resolved. */
  checkSeen(tab: RoomTab): void {
    const missing = [...this.kept].filter((id) => tab.room!.state.runs[id] === undefined)
    if (missing.length > 0) this.#deployment.simulation.fail(KEPT_IS_SEEN, `${tab.page.name} lacks ${missing.join()}`)
  }

  /** Call with a disk whose last record the keeper has declared unused. */
  checkUnused(disk: ServerDisk): void {
    this.#deployment.cover('declared unused')
    for (const journal of replayJournals(disk)) {
      const log = storedLog(journal)
      const replica = replayLog(empty(), log)
      const logged = log.entries.flatMap(({ body }) => (body.type === 'command' && readCall(body.command.bytes)) || [])
      const names = [...logged, ...(replica?.history.calls ?? [])].map(({ name }) => name).filter((name) => name !== '')
      const found = [...names, ...((replica?.agreed as Partial<Game> | undefined)?.played ?? [])]
      if (found.length > 0) this.#deployment.simulation.fail(UNUSED, `the journal of ${journal.node} has ${found[0]}`)
    }
  }

  checkFinal(state: Game): void {
    const { simulation } = this.#deployment
    this.finality.checkFinal(state)
    this.commands.checkFinal(state)
    this.answers.checkFinal(state)
    for (const [id, { tab, square, hasWon }] of this.#claims) {
      // Only an open page can be told of a change, but without a fork there is none.
      if ((tab.page.isAlive || !this.mayFork) && hasWon !== (state.squares[square] === id)) {
        simulation.fail(ANSWERS_HOLD, `${id} ${hasWon ? 'won' : 'lost'}, and ${square} has ${state.squares[square]}`)
      }
    }
  }

  #handleNewCluster(who: string, cluster: string): void {
    this.clusters.add(cluster)
    if (this.clusters.size === 1 || this.mayFork || this.hasLargeResults) return
    const { simulation, mayNeedGoOn } = this.#deployment
    if (this.#consent !== 'given' || !mayNeedGoOn) return simulation.fail(NO_NEW_CLUSTER, `${who} is in ${cluster}`)
    this.#consent = 'not needed'
    this.#deployment.cover('new cluster by a holder with create')
  }

  /**
   * If a tab's last entry is marked as kept, the server's log must reach its index (O27a). Other invariants notice an
   * entry that was sent before its save only if that save fails, which is rare.
   */
  #checkStoredFirst(who: string, cluster: string, log: Log): void {
    const { server, simulation } = this.#deployment
    const entry = log.at(log.lastIndex)
    if (entry?.body.type !== 'command') return
    const key = `${entry.index} ${entry.term} ${entry.time}`
    if (this.#seenEntries.has(key)) return
    this.#seenEntries.add(key)
    if (readCompleted(entry.body.command.bytes)?.isKept !== true) return
    const journals = replayJournals(server.disk).filter((journal) => journal.cluster === cluster)
    // The keeper has moved on to a new cluster (O28b).
    if (journals.length === 0) return
    this.#deployment.cover('entry marked as kept')
    const stored = Math.max(...journals.map((journal) => lastOf(journal).lastIndex))
    if (stored < entry.index) simulation.fail(STORED_FIRST, `${who} has entry ${entry.index}, and the server ${stored}`)
  }

  #checkState(who: string, { alarms, upgrades }: Game): void {
    const { simulation } = this.#deployment
    if (upgrades > 1) simulation.fail('upgrade runs once', `${who} shows ${upgrades} upgrades`)
    for (const [id, { due, delay, armedAt, rungAt }] of Object.entries(alarms)) {
      if (rungAt.length > 1) simulation.fail('a timer fires once', `${who} shows ${id} at ${rungAt.join()}`)
      if (!this.#keptAlarms.has(id)) continue
      const ahead = due - delay - (WALL_ORIGIN + armedAt)
      if (ahead < -CLOCK_TOLERANCE || (ahead > CLOCK_TOLERANCE && !this.mayBeAhead)) {
        simulation.fail(SERVER_TIME, `${id} got a time that is ${Math.round(ahead)} ms ahead`)
      }
      if (rungAt.length === 0) continue
      this.#keptAlarms.delete(id)
      this.#deployment.cover(delay > 60_000 ? 'timer across visits' : 'timer')
      const early = armedAt + delay - rungAt[0]!
      if (early > CLOCK_TOLERANCE) simulation.fail(NOT_EARLY, `${who} shows ${id} ${Math.round(early)} ms early`)
    }
  }

  #serverStorage(): Storage {
    const storage = new Storage()
    for (const [node, records] of journalsOn(this.#deployment.server.disk)) {
      storage.journals.set(node, records)
      storage.nodes.set(node, { node, room: KEYS.room, lastTerm: 0, lastIndex: 0, incarnation: 0, retired: false })
    }
    return storage
  }
}

/** Leaves out unreadable journals, because a fault may have damaged the log under its holder. */
function replayJournals(disk: ServerDisk): readonly Replayed[] {
  return [...journalsOn(disk).values()].flatMap((records) => {
    const replayed = replay(
      [...records].map(([number, bytes]) => ({ number, bytes })).toSorted((a, b) => a.number - b.number),
    )
    return replayed.ok ? [replayed.value] : []
  })
}

const answerOf = (outcome: Outcome): RoomAnswer =>
  outcome.status === 'fulfilled' ? [0, outcome.value] : [1, String(outcome.reason)]
