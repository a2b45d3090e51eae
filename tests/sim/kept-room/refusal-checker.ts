/**
 * Checks that each refused command is reported once, to its caller or to `onRefused` (O39), and that refusals and
 * changed answers reach only the person who made the command.
 */
import { refusalIn } from '../../../shared/room/final-refusal.ts'
import { idOf } from '../../../shared/room/history.ts'
import { readCall } from '../../../shared/room/payload.ts'
import type { RoomReplica } from '../../../shared/room/room-replica.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { KeptRoomDeployment } from './deployment.ts'
import { idIn } from './game.ts'
import type { RoomTab } from './tab.ts'

export const REPORTED = 'a refused command is reported'
export const REPORTED_ONCE = 'a refusal is reported only once'
const ONLY_WITHOUT_CALLER = "onRefused gets only this browser's commands whose caller is gone, after openRoom resolves"
export const ONLY_TO_ITS_PERSON = 'a refusal or a changed answer reaches only the person who made the command'
const ONLY_OF_ENDED_PAGES =
  "onChangedAnswer gets only the commands of its page, and of this browser's pages that have ended"

interface Call {
  readonly tab: RoomTab
  /** True once `leave()` has rejected its promise. */
  isAbandoned: boolean
  hasSucceeded: boolean
  /** The page that was told of a refusal. */
  reportedTo: string | null
}

export class RefusalChecker {
  reportCount = 0
  readonly #deployment: KeptRoomDeployment
  readonly #calls = new Map<string, Call>()
  /** The ids of the commands that reached an outbox, by session and seq. A crash may take any other with it. */
  readonly #stored = new Map<string, string>()
  /** How many commands `onLostChanges` has counted. */
  #lost = 0

  constructor(deployment: KeptRoomDeployment) {
    this.#deployment = deployment
  }

  handleCall(tab: RoomTab, id: string): void {
    this.#calls.set(id, { tab, isAbandoned: false, hasSucceeded: false, reportedTo: null })
  }

  handleStored(session: string, seq: number, bytes: Uint8Array): void {
    const call = readCall(bytes)
    if (call?.name) this.#stored.set(idOf({ session, seq }), idIn(call.argument))
  }

  handleAnswer(page: SimPage, id: string, outcome: PromiseSettledResult<unknown>): void {
    const call = this.#calls.get(id)!
    if (outcome.status === 'fulfilled') call.hasSucceeded = true
    else if (String(outcome.reason).includes('left the room')) call.isAbandoned = true
    else this.#handleReport(page, id, call)
  }

  handleRefused(tab: RoomTab, id: string): void {
    const [{ page, room }, call] = [tab, this.#calls.get(id)!]
    const caller = call.tab.page
    this.#deployment.simulation.trace(page.name, `is told that ${id} was refused`)
    this.#deployment.cover(call.isAbandoned ? 'onRefused after leave' : 'onRefused after a reload')
    if (room === null || caller.machine !== page.machine || (caller.isAlive && !call.isAbandoned)) {
      this.#deployment.simulation.fail(ONLY_WITHOUT_CALLER, `${page.name} got ${id} of ${caller.name}`)
    }
    this.#checkPerson(tab, id)
    this.#handleReport(page, id, call)
  }

  /** Returns true if the command is that of another page. */
  handleChangedAnswer(tab: RoomTab, id: string): boolean {
    const { tab: caller } = this.#calls.get(id)!
    if (caller === tab) return false
    this.#deployment.cover('changed answer of a closed page')
    if (tab.room === null || caller.page.machine !== tab.page.machine || (caller.page.isAlive && !caller.hasLeft)) {
      this.#deployment.simulation.fail(ONLY_OF_ENDED_PAGES, `${tab.page.name} got ${id} of ${caller.page.name}`)
    }
    this.#checkPerson(tab, id)
    return true
  }

  handleLoss(commands: number): void {
    this.#lost += commands
  }

  /** Call when every browser with storage has had the room open, and nothing is pending. */
  checkFinal(replica: RoomReplica): void {
    const refused = replica.history.calls.filter((call) => (call.refusal ?? refusalIn(call)) !== null)
    const unreported = refused
      .flatMap((call) => this.#stored.get(idOf(call)) ?? [])
      .filter((id) => {
        const { tab, hasSucceeded, reportedTo } = this.#calls.get(id)!
        // Another checker follows a success that fails in a merge.
        return reportedTo === null && !hasSucceeded && tab.page.home.isGuest !== true
      })
    if (unreported.length > this.#lost) this.#deployment.simulation.fail(REPORTED, `nobody got ${unreported.join()}`)
    this.#stored.clear()
    this.#lost = 0
  }

  #checkPerson({ page, visit }: RoomTab, id: string): void {
    const { person } = this.#calls.get(id)!.tab.visit
    if (person !== visit.person) {
      this.#deployment.simulation.fail(ONLY_TO_ITS_PERSON, `${visit.person} in ${page.name} got ${id} of ${person}`)
    }
  }

  #handleReport({ name }: SimPage, id: string, call: Call): void {
    if (call.reportedTo !== null) {
      this.#deployment.simulation.fail(REPORTED_ONCE, `${call.reportedTo} and ${name} both got ${id}`)
    }
    call.reportedTo = name
    this.reportCount++
  }
}
