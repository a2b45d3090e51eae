/** The event loop of a server that uses the database. Its events wait while it is frozen, and die with it. */
import type { Millis } from '../../../shared/host/ports.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import type { Result, Row, SimDatabase, Statement } from './database.ts'

export const STATEMENT_TIMEOUT: Millis = 5_000
/** How often a server polls the database and repeats failed releases. */
export const CHECK_EVERY: Millis = 1_000

export class ServerProcess {
  readonly database: SimDatabase
  state: 'running' | 'frozen' | 'dead' = 'running'
  readonly #simulation: Simulation
  readonly #deferred: (() => void)[] = []

  constructor(simulation: Simulation, database: SimDatabase) {
    this.#simulation = simulation
    this.database = database
  }

  now(): Millis {
    return this.#simulation.now
  }

  run(event: () => void): void {
    if (this.state === 'dead') return
    if (this.state === 'frozen' || this.#deferred.length > 0) return void this.#deferred.push(event)
    this.#simulation.touch()
    event()
  }

  wake(at: Millis, callback: () => void): () => void {
    let isCancelled = false
    const event = this.#simulation.at(at, () => this.run(() => isCancelled || callback()))
    return () => {
      isCancelled = true
      event.run = null
    }
  }

  sleep(duration: Millis): Promise<void> {
    return new Promise((resolve) => this.wake(this.now() + duration, resolve))
  }

  freeze(): void {
    if (this.state === 'running') this.state = 'frozen'
  }

  thaw(): void {
    if (this.state !== 'frozen') return
    this.state = 'running'
    this.#catchUp()
  }

  /** Resolves to null if no row matched. After a rejection it is unknown whether the statement took effect. */
  query(statement: Statement, delay: Millis = 0): Promise<Result | null> {
    return new Promise((resolve, reject) => {
      const cancel = this.wake(this.now() + STATEMENT_TIMEOUT, () => reject(new Error('timeout')))
      const settle = (result: Result | null | Error): void => {
        cancel()
        if (result instanceof Error) reject(result)
        else resolve(result)
      }
      this.database.send(statement, (result) => this.run(() => settle(result)), delay)
    })
  }

  async read(): Promise<Row> {
    return (await this.query({ where: () => true }))!.row
  }

  /** One event at a time, so that promises settle in between. */
  #catchUp(): void {
    this.#simulation.after(0, () => {
      if (this.state !== 'running' || this.#deferred.length === 0) return
      this.#simulation.touch()
      this.#deferred.shift()!()
      this.#catchUp()
    })
  }
}
