/** Checks that kept commands and refusals are final, and that the app hears of any other success that is undone. */
import type { UntypedRoomOptions } from '../../../library/room/options.ts'
import type { Storage } from '../../../shared/sim/storage.ts'
import { pack } from '../../../shared/wire/msgpack.ts'
import type { KeptRoomDeployment } from './deployment.ts'
import { gameWith, idIn, NEWEST_VERSION, type Game } from './game.ts'
import { readFromDisk } from './read-log.ts'
import type { RoomTab } from './tab.ts'

const KEEPS_PLACE = 'a kept command keeps its place and its result'
const REFUSAL_IS_FINAL = 'a command whose refusal was agreed never takes effect'
const FAILURE_IS_REPORTED = 'a success that turns into a failure is reported'
const OPENS_WITH_KEPT = 'openRoom resolves with kept only if the state has every kept command'
const CURRENT_UNLESS_WAITING = 'waiting is null only if the state has every kept command'
const ANSWER_IS_IN_STATE = 'a command that has resolved is in the state'
const READS_KEPT = 'readRoom has every kept command, and no refused one'

type Outcome = PromiseSettledResult<unknown>
export type LostChanges = Parameters<NonNullable<UntypedRoomOptions['onLostChanges']>>[0]

interface Answer {
  readonly id: string
  readonly name: string
  readonly outcome: Outcome
  /** True if `room.kept` was true when the command settled. */
  readonly isKept: boolean
}

interface KeptCommand {
  readonly name: string
  /** `played`, up to and including this command. */
  readonly prefix: readonly string[]
  /** Only the results of `add` are in the state. The others follow from the place. */
  readonly result: unknown
}

interface Success {
  readonly tab: RoomTab
  /** A later `add` of the same page. If a state has it, the command's side was merged, not lost with its last copy. */
  witness: string | null
  /** True once a callback has named it as failed. */
  isReported: boolean
  /** The index of the first call of `onLostChanges` that came after it. */
  readonly firstReport: number
}

export class FinalityChecker {
  readonly #deployment: KeptRoomDeployment
  readonly #called = new Set<string>()
  /** The commands that were called before the last fault of the log. */
  #beforeFault: ReadonlySet<string> = new Set()
  /** The commands that were called since the last fault of the log, and resolved with `room.kept`. */
  readonly #kept = new Map<string, KeptCommand>()
  /** The caller of each refused command. */
  readonly #refused = new Map<string, RoomTab>()
  readonly #successes = new Map<string, Success>()
  /** How many commands each call of `onLostChanges` has counted without naming them. */
  readonly #reports: number[] = []
  readonly #keptAtLoad = new WeakMap<RoomTab, readonly string[]>()
  /** The pages with the option that loaded while the server ran. */
  readonly #reachesServer = new WeakSet<RoomTab>()
  /** The last `played` that each page showed with `kept`. */
  readonly #shown = new WeakMap<RoomTab, readonly string[]>()

  constructor(deployment: KeptRoomDeployment) {
    this.#deployment = deployment
  }

  handleLogFault(): void {
    this.#beforeFault = new Set(this.#called)
    this.#kept.clear()
    // A page that ended before it had stored the refusal leaves the command in its outbox, as if it had no answer.
    for (const [id, { page }] of this.#refused) {
      if ((!page.isAlive || page.isFrozen) && isInOutbox(page.storage, id)) this.#refused.delete(id)
    }
    // If it had not stored a success either, and no other browser has, nothing is left to tell of that success (O20).
    const storages = this.#deployment.machines.flatMap(({ isGuest, storage }) => (isGuest ? [] : [storage]))
    for (const [id, { tab, witness }] of this.#successes) {
      // A witness that returns from the outbox does not show that a copy of the command was left.
      const isUnsettled = [id, witness ?? id].some((one) => isInOutbox(tab.page.storage, one))
      const looksUnanswered = (!tab.page.isAlive || tab.page.isFrozen) && isUnsettled
      if (looksUnanswered && !storages.some((storage) => isInJournal(storage, id))) this.#successes.delete(id)
    }
  }

  handleLoad(tab: RoomTab): void {
    this.#keptAtLoad.set(tab, [...this.#kept.keys()])
    if (this.#deployment.server.isRunning && tab.visit.keeper === 'server') this.#reachesServer.add(tab)
    void this.#checkRead()
  }

  /** The first view with `kept`, or without `waiting`, must have what was kept before the page loaded. */
  #checkOpening(tab: RoomTab): void {
    const { simulation, server, mayNeedGoOn } = this.#deployment
    const { kept, waiting, state } = tab.room!
    const due = this.#keptAtLoad.get(tab)
    // A page of an older version cannot apply the newer one's commands.
    if (due === undefined || waiting?.for === 'reload' || (!kept && waiting !== null)) return
    // Without the server's word, a page that has gone on alone rightly leads its own cluster.
    if (!kept && (mayNeedGoOn || !server.keeps || !this.#reachesServer.has(tab))) return
    this.#keptAtLoad.delete(tab)
    const missing = due.filter((id) => this.#isCertain(id) && !state.played.includes(id))
    if (missing.length > 0) {
      simulation.fail(kept ? OPENS_WITH_KEPT : CURRENT_UNLESS_WAITING, `${tab.page.name} lacks ${missing.join()}`)
    }
  }

  handleCall(id: string): void {
    this.#called.add(id)
  }

  handleAnswer(tab: RoomTab, { id, name, outcome, isKept }: Answer): void {
    // A command that was in flight during a fault may have got an answer from each side.
    const isCertain = !this.#beforeFault.has(id)
    if (outcome.status === 'rejected') {
      if (name === 'move') this.#deployment.cover('refused move')
      if (isCertain) this.#refused.set(id, tab)
      return
    }
    if (!tab.room!.state.played.includes(id)) {
      return this.#deployment.simulation.fail(ANSWER_IS_IN_STATE, `${tab.page.name} resolved ${id} and lacks it`)
    }
    if (name !== 'add') {
      this.#successes.set(id, { tab, witness: null, isReported: false, firstReport: this.#reports.length })
    } else for (const success of this.#successes.values()) if (success.tab === tab) success.witness ??= id
    if (!isKept || !isCertain) return
    const { played } = tab.room!.state
    const place = played.indexOf(id)
    this.#kept.set(id, { name, prefix: played.slice(0, place + 1), result: name === 'add' ? outcome.value : undefined })
    // A read replays the whole log, so only some answers are followed by one.
    if (this.#kept.size % 4 === 1) void this.#checkRead()
  }

  handleChangedAnswer(id: string, { status }: Outcome): void {
    const success = this.#successes.get(id)
    if (success !== undefined && status === 'rejected') success.isReported = true
  }

  handleLoss({ page }: RoomTab, loss: LostChanges): void {
    this.#deployment.simulation.trace(page.name, `is told of a loss: ${JSON.stringify(loss)}`)
    this.#reports.push(loss.commands - loss.failed.length)
    for (const { argument, error } of loss.failed) {
      this.handleChangedAnswer(idIn(argument), { status: 'rejected', reason: error })
    }
  }

  handleView(tab: RoomTab): void {
    this.#checkOpening(tab)
    const [kept, state] = [tab.room!.kept, tab.room!.state as Game]
    const before = this.#shown.get(tab) ?? []
    if (!kept || state.played === before) return
    this.#shown.set(tab, state.played)
    // A page may lag behind, but never goes back.
    this.#checkPlaces(tab.page.name, state, (id) => before.includes(id))
    this.#checkRefusals(tab.page.name, state)
  }

  checkFinal(state: Game): void {
    this.#checkPlaces('the final state', state, () => true)
    this.#checkRefusals('the final state', state)
    const failed = [...this.#successes].filter(
      ([id, { witness }]) => !state.played.includes(id) && witness !== null && state.played.includes(witness),
    )
    if (failed.length > 0) this.#deployment.cover('success that failed in a merge')
    const uncounted = failed.flatMap(([id, { isReported, firstReport }]) => (isReported ? [] : [{ id, firstReport }]))
    const [unreported] = unreportedOf(uncounted, this.#reports)
    if (unreported !== undefined) {
      this.#deployment.simulation.fail(FAILURE_IS_REPORTED, `no page was told of ${unreported.id}`)
    }
  }

  /** After a rollback, a kept command may run again on a longer side. Only `add` cannot fail there. */
  #isCertain(id: string): boolean {
    const command = this.#kept.get(id)
    return command !== undefined && (this.#deployment.restored === 0 || command.name === 'add')
  }

  async #checkRead(): Promise<void> {
    const { server, simulation } = this.#deployment
    const [kept, refused] = [[...this.#kept.keys()].filter((id) => this.#isCertain(id)), new Set(this.#refused.keys())]
    if (kept.length === 0) return
    const game = gameWith(NEWEST_VERSION, () => simulation.now)
    const state = await readFromDisk(server.disk, game).catch(String)
    const played = (state as Partial<Game> | null)?.played
    if (played === undefined) return simulation.fail(READS_KEPT, `it got ${JSON.stringify(state)}`)
    const wrong = [...kept.filter((id) => !played.includes(id)), ...played.filter((id) => refused.has(id))]
    if (wrong.length > 0) simulation.fail(READS_KEPT, `it is wrong about ${wrong.join()}`)
    this.#deployment.cover('readRoom')
  }

  #checkPlaces(who: string, { played, answers }: Game, isDue: (id: string) => boolean): void {
    const { simulation } = this.#deployment
    for (const [id, { prefix, result }] of this.#kept) {
      const at = prefix.findIndex((one, k) => one !== played[k])
      if (at < 0) {
        if (answers[id] !== result) simulation.fail(KEEPS_PLACE, `${who} has the result ${answers[id]} for ${id}`)
        continue
      }
      const [expected, found] = [prefix[at]!, played[at]]
      // Where a side begins with a command that a fault took from the server's log, the longer side wins (O27b).
      if (this.#beforeFault.has(expected) || (found === undefined ? !isDue(id) : this.#beforeFault.has(found))) continue
      return simulation.fail(KEEPS_PLACE, `${id} was kept with ${expected} at place ${at}, where ${who} has ${found}`)
    }
  }

  #checkRefusals(who: string, { played }: Game): void {
    const id = played.find((one) => this.#refused.has(one))
    if (id !== undefined) this.#deployment.simulation.fail(REFUSAL_IS_FINAL, `${who} has ${id}`)
  }
}

/**
 * The failures that no report can stand for. A report of commands that were too old names none, so it covers as many
 * earlier successes as it counts. `failures` must be in the order of their successes.
 */
export function unreportedOf<T extends Pick<Success, 'firstReport'>>(
  failures: readonly T[],
  reports: readonly number[],
): T[] {
  const left = [...reports]
  return failures.filter(({ firstReport }) => {
    const at = left.findIndex((count, k) => k >= firstReport && count > 0)
    if (at >= 0) left[at]!--
    return at < 0
  })
}

function isInOutbox({ sessions }: Storage, id: string): boolean {
  const pending = [...sessions.values()].flatMap(({ commands }) => [...commands.values()])
  return pending.some((bytes) => mentions(bytes, id))
}

function isInJournal({ journals }: Storage, id: string): boolean {
  return [...journals.values()].some((records) => [...records.values()].some((bytes) => mentions(bytes, id)))
}

const mentions = (bytes: Uint8Array, id: string): boolean => Buffer.from(bytes).includes(Buffer.from(pack(id)))
