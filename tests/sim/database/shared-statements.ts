/**
 * Mirrors fenced-statements.ts with the real `Batcher`. The model has one log, so a stand-in for the holders of other
 * logs shares the statements, and its fence always passes.
 */
import { Batcher } from '../../../server/keeper/postgres/batcher.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { passes, type Fence, type Statement } from './database.ts'
import type { ServerProcess } from './process.ts'

export type Change = Omit<Statement, 'where'>
type Request = { readonly fence: Fence; readonly change: Change } | typeof OTHER_LOG

const OTHER_LOG = 'another log'

export class SharedStatements {
  readonly #process: ServerProcess
  readonly #prng: Prng
  /** How likely another holder is to have a request at the same time. */
  readonly #load: number
  readonly #checks: Batcher<Request>
  readonly #writes: Batcher<Request>

  constructor(process: ServerProcess, prng: Prng) {
    const keyOf = (request: Request) => (request === OTHER_LOG ? request : request.fence.hold)
    this.#process = process
    this.#prng = prng
    this.#load = prng.pick([0, 0.3, 0.9, 0.9])
    this.#checks = new Batcher<Request>({ clock: process, keyOf, send: (requests) => this.#send(requests) })
    this.#writes = new Batcher<Request>({
      clock: process,
      keyOf,
      send: async (requests) => (requests.length === 1 ? [] : this.#send(requests)),
    })
  }

  check(fence: Fence): Promise<boolean> {
    return this.#add(this.#checks, fence, {})
  }

  /** Resolves to false if the write was left out, and must be tried alone. */
  write(fence: Fence, change: Change): Promise<boolean> {
    return this.#add(this.#writes, fence, { ...change, skipsLocked: true })
  }

  #add(batcher: Batcher<Request>, fence: Fence, change: Change): Promise<boolean> {
    if (this.#prng.chance(this.#load)) batcher.add(OTHER_LOG).catch(() => {})
    return batcher.add({ fence: { ...fence }, change })
  }

  async #send(requests: readonly Request[]): Promise<readonly unknown[]> {
    const succeeded = await Promise.all(
      requests.map(async (request) => {
        if (request === OTHER_LOG) return [request]
        const { fence, change } = request
        const result = await this.#process.query({ ...change, where: (current) => passes(current, fence) })
        return result === null ? [] : [fence.hold]
      }),
    )
    return succeeded.flat()
  }
}
