/** A model of PostgreSQL with one log. Each statement is its own transaction, and writes wait for the row's lock. */
import type { Millis, TabId } from '../../../shared/host/ports.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import type { ServerDisk } from '../encrypted/server.ts'

/** One grant. Its identity stands for the random id. */
export interface HoldId {
  readonly holder: TabId
  /** Why its holder may confirm nothing that arrives from now on. Only the checker reads this. */
  displacement: string | null
}

/** The log's row with its pages. */
export interface Row {
  readonly disk: ServerDisk
  /** The parts of a record that is arriving. */
  readonly unfinished: readonly Uint8Array[]
  /** Its identity changes with every Keep and Stop. */
  readonly revision: object
  readonly isStopPending: boolean
  readonly hold: HoldId | null
  readonly writes: number
}

export interface Fence {
  readonly hold: HoldId
  writes: number
  readonly incarnation: number
}

/** What a statement saw or left. */
export interface Result {
  readonly row: Row
  readonly incarnation: number
}

export interface Statement {
  readonly where: (current: Result) => boolean
  /** Makes it a write. */
  readonly set?: (row: Row) => Partial<Row>
  /** The write matches no row while another has the lock, as with `SKIP LOCKED`. */
  readonly skipsLocked?: boolean
  /** Surrounds the commit, so that checkers can compare the states before and after. */
  readonly around?: (commit: () => void) => void
}

interface Running extends Statement {
  /** Null if `where` matched no row. */
  readonly reply: (result: Result | null | Error) => void
}

/** `PASSES` of fenced-statements.ts. */
export function passes({ row, incarnation }: Result, fence: Fence): boolean {
  return row.hold === fence.hold && row.writes === fence.writes && incarnation === fence.incarnation
}

const rowOf = (disk: ServerDisk): Row => ({
  disk,
  unfinished: [],
  revision: {},
  isStopPending: false,
  hold: null,
  writes: 0,
})

export class SimDatabase implements Result {
  row = rowOf({ decision: null, records: [] })
  incarnation = 0
  writeTime: Millis = 2
  grants = 0
  /** The sum of the times that it has taken to wake. */
  wakingTime: Millis = 0
  /** The states that led to `row`. */
  readonly earlier: Row[] = []
  /** Every earlier state of the log, also of abandoned branches. */
  readonly history: ServerDisk[] = []
  /** Called once, when a grant next displaces a holder. */
  onDisplaced: ((before: Row) => void) | null = null
  readonly #simulation: Simulation
  readonly #prng: Prng
  readonly #onChange: () => void
  /** The first has the row's lock. */
  #writers: Running[] = []
  readonly #holds: HoldId[] = []
  #outage: 'refuses' | 'hangs' | null = null
  /** Set while the database is suspended: how long it takes to wake. */
  #wakeTime: Millis | null = null
  #isWaking = false
  readonly #hanging: Running[] = []

  /** `onChange` stands for an entry in the feed of changes. */
  constructor(simulation: Simulation, prng: Prng, onChange: () => void) {
    this.#simulation = simulation
    this.#prng = prng
    this.#onChange = onChange
  }

  get isUp(): boolean {
    return this.#outage === null && this.#wakeTime === null && !this.#isWaking
  }

  /** The statement runs even if its caller has timed out or died. `delay` holds it up on its way. */
  send(statement: Statement, reply: Running['reply'], delay: Millis = 0): void {
    const travel = (extra: Millis, arrive: () => void): void =>
      void this.#simulation.after(extra + this.#prng.between(0.1, 2), arrive)
    travel(delay, () => this.#start({ ...statement, reply: (result) => travel(0, () => reply(result)) }))
  }

  interrupt(how: 'refuses' | 'hangs'): void {
    this.#outage = how
  }

  resume(): void {
    this.#outage = null
    for (const statement of this.#hanging.splice(0)) this.#start(statement)
  }

  /** As a serverless database does without statements. The next one restarts it, and waits for that. */
  suspend(wakeTime: Millis): void {
    if (!this.isUp || this.#writers.length > 0) return
    this.#simulation.trace('database', 'suspends itself')
    this.#wakeTime = wakeTime
    this.incarnation++
  }

  /** Also a failover. Whatever is not committed fails. */
  restart(): void {
    this.incarnation++
    this.#abort()
    this.#onChange()
  }

  /** `to` is one of `earlier`. Call `restart` too, unless the database goes back in time while it runs. */
  rollBack(to: Row): void {
    const lost = [...this.earlier.splice(this.earlier.indexOf(to)), this.row]
    this.#simulation.trace('database', `loses ${lost.length - 1} transactions`)
    for (const [k, { hold, writes }] of lost.entries()) {
      if (k > 0 && hold !== null && writes !== lost[k - 1]!.writes) hold.displacement ??= 'one of its writes was lost'
    }
    this.#abort()
    this.#replace(to)
  }

  /** `flotilla restore`, whose rows have no hold. */
  restore(disk: ServerDisk): void {
    if (this.row.hold !== null) this.row.hold.displacement ??= 'a backup was restored'
    this.#abort()
    this.earlier.push(this.row)
    this.#replace(rowOf(disk))
  }

  #abort(): void {
    for (const { reply } of [...this.#writers, ...this.#hanging.splice(0)]) reply(new Error('connection lost'))
    this.#writers = []
  }

  #start(statement: Running): void {
    if (this.#wakeTime !== null) this.#wake(this.#wakeTime)
    if (this.#outage === 'refuses') statement.reply(new Error('connection refused'))
    else if (this.#outage === 'hangs' || this.#isWaking) this.#hanging.push(statement)
    else if (!statement.where(this)) statement.reply(null)
    else if (statement.set === undefined) statement.reply(this.#result)
    else if (statement.skipsLocked === true && this.#writers.length > 0) statement.reply(null)
    else if (this.#writers.push(statement) === 1) this.#write()
  }

  #wake(wakeTime: Millis): void {
    this.#wakeTime = null
    this.#isWaking = true
    this.wakingTime += wakeTime
    this.#simulation.after(wakeTime, () => {
      this.#isWaking = false
      for (const statement of this.#hanging.splice(0)) this.#start(statement)
    })
  }

  /** As in READ COMMITTED, a write checks its condition again once it has the lock. */
  #write(): void {
    const writers = this.#writers
    while (writers.length > 0 && !writers[0]!.where(this)) writers.shift()!.reply(null)
    if (writers.length === 0) return
    this.#simulation.after(this.writeTime, () => {
      if (writers !== this.#writers) return
      const { set, reply, around = (commit: () => void) => commit() } = writers.shift()!
      around(() => this.#commit({ ...this.row, ...set!(this.row) }))
      reply(this.#result)
      this.#write()
    })
  }

  #commit(row: Row): void {
    const before = this.row
    this.earlier.push(before)
    this.#replace(row)
    if (row.hold === null || row.hold === before.hold) return
    this.#simulation.trace('database', `commits grant ${++this.grants}`)
    for (const hold of this.#holds) hold.displacement ??= 'a later grant was committed'
    this.#holds.push(row.hold)
    if (before.hold === null) return
    this.onDisplaced?.(before)
    this.onDisplaced = null
  }

  #replace(row: Row): void {
    const before = this.row
    if (row.disk !== before.disk) this.history.push(before.disk)
    this.row = row
    if (row.hold !== before.hold || row.revision !== before.revision) this.#onChange()
  }

  get #result(): Result {
    return { row: this.row, incarnation: this.incarnation }
  }
}
