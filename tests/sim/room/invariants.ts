/**
 * The invariants of room simulations: members do not diverge, no agreed command is lost or run twice, and callers know
 * their answers.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { replayLog, agreedLog, storedLog, type StoredLog } from '../../../shared/supervisor/stored-log.ts'
import type { RoomReplica } from '../../../shared/room/room-replica.ts'
import type { RoomAnswer } from '../../../shared/room/payload.ts'
import { replay, type Replayed } from '../../../shared/wire/journal-replay.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import { counterOf, type Counter } from './counter.ts'

const SAME_STATE = 'connected members that have applied the same index have the same state'
export const NONE_LOST = 'every agreed command that a member still has is run in the final state'
const RUN_ONCE = 'no command is run twice in one state'
export const ANSWERS_HOLD = 'every answer that a caller holds is the final one, or was reported as changed'
const REAL_CHANGES = 'a reported change leads from the answer that the caller holds to another one'

/** How long connected members may differ after a restore. A leader has to be elected and reach them first. */
const DETECTED_WITHIN: Millis = 10_000

/** A page that is running and not switching to another cluster. */
export interface ActiveMember {
  readonly page: SimPage
  readonly cluster: string | null
  readonly replica: RoomReplica
  readonly peers: readonly string[]
  readonly hasLeader: boolean
}

export class DivergenceChecker {
  readonly #simulation: Simulation
  #differsSince: ReadonlyMap<string, Millis> = new Map()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  /**
   * Compares all pairs of members. Call it periodically. `wasRestored`: a disk was rolled back, so two histories may
   * exist until a leader compares them.
   */
  check(members: readonly ActiveMember[], wasRestored: boolean): void {
    const { now } = this.#simulation
    const differsSince = new Map<string, Millis>()
    for (const [k, a] of members.entries()) {
      for (const b of members.slice(k + 1)) {
        if (!differ(a, b) || (wasRestored && !a.hasLeader && !b.hasLeader)) continue
        const pair = `${a.page.tab} ${b.page.tab}`
        const since = this.#differsSince.get(pair) ?? now
        differsSince.set(pair, since)
        if (!wasRestored || now - since >= DETECTED_WITHIN) {
          this.#simulation.fail(
            SAME_STATE,
            `${a.page.name} and ${b.page.name} differ at index ${a.replica.lastApplied}`,
          )
        }
      }
    }
    this.#differsSince = differsSince
  }
}

function differ(a: ActiveMember, b: ActiveMember): boolean {
  const areComparable =
    a.cluster === b.cluster && a.peers.includes(b.page.tab) && a.replica.lastApplied === b.replica.lastApplied
  return areComparable && JSON.stringify(counterOf(a.replica)) !== JSON.stringify(counterOf(b.replica))
}

/**
 * Checks that no agreed command is lost or run twice. A command is owed from the moment that a page shows it as agreed.
 * It is excused only if a fault destroys its last copy, not if the code under test discards one.
 */
export class CommandChecker {
  readonly #simulation: Simulation
  readonly #machines: Iterable<SimMachine>
  readonly #empty: () => RoomReplica
  readonly #soleVoter: SimMachine | undefined
  readonly #agreed = new Set<string>()
  readonly #excused = new Set<string>()
  /** What each open page has in memory. For a guest that is everything it has ever shown, because it stores nothing. */
  readonly #inMemory = new Map<SimPage, { readonly state: Readonly<Counter>; readonly ids: Set<string> }>()

  /** `soleVoter`: one of the machines, whose entries are committed as soon as it has stored them. */
  constructor(
    simulation: Simulation,
    machines: Iterable<SimMachine>,
    empty: () => RoomReplica,
    soleVoter?: SimMachine,
  ) {
    this.#soleVoter = soleVoter
    this.#simulation = simulation
    this.#machines = machines
    this.#empty = empty
  }

  get owed(): readonly string[] {
    return [...this.#agreed].filter((id) => !this.#excused.has(id))
  }

  handleState(page: SimPage, state: Readonly<Counter>): void {
    const before = this.#inMemory.get(page)
    if (before?.state === state) return
    const ids = page.home.isGuest === true ? (before?.ids ?? new Set<string>()) : new Set<string>()
    if (new Set(state.order).size < state.order.length) {
      this.#simulation.fail(RUN_ONCE, `${page.name} ran ${state.order.join()}`)
    }
    for (const [id, runs] of Object.entries(state.runs)) {
      if (runs > 1) this.#simulation.fail(RUN_ONCE, `${page.name} ran ${id} ${runs} times`)
      ids.add(id)
      this.#agreed.add(id)
      this.#excused.delete(id)
    }
    this.#inMemory.set(page, { state, ids })
  }

  handlePageGone(page: SimPage): void {
    const ids = this.#inMemory.get(page)?.ids ?? []
    this.#inMemory.delete(page)
    this.#excuseIfLastCopy(ids)
  }

  /** Runs a fault that replaces or empties the storage of this machine. */
  duringStorageFault(machine: SimMachine, fault: () => void): void {
    const before = this.#storedIn(machine, storedLog)
    fault()
    for (const id of this.#agreedIn(machine)) this.#excused.delete(id)
    this.#excuseIfLastCopy(before)
  }

  checkFinal(state: Readonly<Counter>): void {
    const lost = this.owed.filter((id) => state.runs[id] === undefined)
    if (lost.length > 0) this.#simulation.fail(NONE_LOST, `missing: ${lost.join()}`)
  }

  /**
   * Excuses those of `ids` that have no copy left. An entry that its holder does not know to be committed is not a
   * copy, because a restored leader may overwrite it.
   */
  #excuseIfLastCopy(ids: Iterable<string>): void {
    const open = [...this.#inMemory.values()]
    let missing = [...ids].filter((id) => !open.some((page) => page.ids.has(id)))
    for (const machine of this.#machines) {
      if (missing.length === 0) return
      const stored = this.#agreedIn(machine)
      missing = missing.filter((id) => !stored.has(id))
    }
    if (missing.length > 0) this.#simulation.trace('checker', `no copy is left of ${missing.join()}`)
    for (const id of missing) this.#excused.add(id)
  }

  #agreedIn(machine: SimMachine): ReadonlySet<string> {
    return this.#storedIn(machine, machine === this.#soleVoter ? storedLog : agreedLog)
  }

  #storedIn({ isGuest, storage }: SimMachine, logOf: (journal: Replayed) => StoredLog): ReadonlySet<string> {
    const ids = new Set<string>()
    for (const [node, records] of isGuest ? [] : storage.journals) {
      const read = replay(
        [...records].map(([number, bytes]) => ({ number, bytes })).toSorted((a, b) => a.number - b.number),
      )
      // A journal is found only through its record in the registry.
      if (!read.ok || !storage.nodes.has(node)) continue
      for (const id of Object.keys(counterOf(replayLog(this.#empty(), logOf(read.value))).runs)) ids.add(id)
    }
    return ids
  }
}

/** Checks that each open page knows the final answer to each of its commands (O10). */
export class AnswerChecker {
  /** How many changes were reported. */
  changes = 0
  readonly #simulation: Simulation
  readonly #held = new Map<string, { readonly page: SimPage; readonly answer: RoomAnswer }>()
  readonly #changed = new Set<string>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  handleAnswer(page: SimPage, id: string, answer: RoomAnswer): void {
    this.#held.set(id, { page, answer })
  }

  handleChange(page: SimPage, id: string, before: RoomAnswer, after: RoomAnswer, isOfEndedPage = false): void {
    const held = this.#held.get(id)
    // A page may have ended before it got or stored its answer, so then only a reported one is certain.
    const isUncertain = isOfEndedPage && !this.#changed.has(id)
    const isHeld = isUncertain || ((isOfEndedPage || held?.page === page) && held?.answer[1] === before[1])
    if (!isHeld || before[1] === after[1]) {
      this.#simulation.fail(
        REAL_CHANGES,
        `${page.name} holds ${JSON.stringify(held?.answer)} for ${id}: ${JSON.stringify([before, after])}`,
      )
    }
    this.#held.set(id, { page, answer: after })
    this.#changed.add(id)
    this.changes++
  }

  /** A command that is missing from the state is left to `CommandChecker`. */
  checkFinal({ answers }: Readonly<Counter>): void {
    for (const [id, { page, answer }] of this.#held) {
      if (page.isAlive && answers[id] !== undefined && answers[id] !== answer[1]) {
        this.#simulation.fail(
          ANSWERS_HOLD,
          `${page.name} holds ${JSON.stringify(answer)} for ${id}, whose answer is ${answers[id]}`,
        )
      }
    }
  }
}
