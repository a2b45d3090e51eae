/**
 * The time by which a store stamps and expires rooms, Stops and lists without data (K53). The wall clock alone would
 * delete them early if it was wrong once, and so would the stamps of a backup or of a server that does not renew them.
 */
import type { Millis } from '../../shared/host/ports.ts'
import { DAY, HOUR } from './limits.ts'

/** Its value is `<start of the periods> <last check>`, in wall time. A restore leaves it out. */
export const EXPIRY_KEY = 'expiry'
/** The wall time of the last restore into a running store. A check that overlaps it writes the old start back. */
export const RESTORED_KEY = 'restored'
/** A longer time between two checks, in either direction, restarts every period. */
const GAP_MAX: Millis = 7 * DAY
/** A longer time between two checks may be a jump of the clock, so the rest of it counts only at the next check. */
const STEP_MAX: Millis = 3 * HOUR

/** Small values that concern the whole store. */
export interface Metadata {
  get(key: string): Promise<Uint8Array | undefined>
  put(key: string, value: Uint8Array): Promise<void>
}

interface Check {
  /** No period begins earlier. */
  readonly since: Millis
  readonly at: Millis
}

export class ExpiryClock {
  readonly #metadata: Metadata
  #checkedAt: Millis = 0
  /** Null until a check has succeeded, and after one has failed. */
  #trusted: Check | null = null

  constructor(metadata: Metadata) {
    this.#metadata = metadata
  }

  /** The time for a stamp: wall time, but never before the last check. */
  now(): Millis {
    return Math.max(Date.now(), this.#checkedAt)
  }

  /** Whatever was stamped by this time is older than `period`, as of the last check. Null if nothing can be. */
  cutoff(period: Millis): Millis | null {
    const trusted = this.#trusted
    return trusted !== null && trusted.at - trusted.since >= period ? trusted.at - period : null
  }

  /** Call before the first stamp, unless the store is new. */
  async load(): Promise<void> {
    this.#checkedAt = (await this.#lastCheck())?.at ?? 0
  }

  /** Compares the wall clock with the last check of any server, and records this one. Call before each sweep. */
  async check(): Promise<void> {
    this.#trusted = null
    const now = Date.now()
    const stored = await this.#lastCheck()
    const last = stored !== null && Math.abs(now - stored.at) <= GAP_MAX ? stored : { since: now, at: now }
    const checkedAt = Math.max(now, last.at)
    await this.#metadata.put(EXPIRY_KEY, Buffer.from(`${last.since} ${checkedAt}`))
    this.#checkedAt = checkedAt
    const restoredAt = Number(await this.#textOf(RESTORED_KEY))
    this.#trusted = { since: Math.max(last.since, restoredAt), at: Math.min(now, last.at + STEP_MAX) }
  }

  async #lastCheck(): Promise<Check | null> {
    const [, since, at] = /^(\d{13}) (\d{13})$/.exec(await this.#textOf(EXPIRY_KEY)) ?? []
    return at === undefined ? null : { since: Number(since), at: Number(at) }
  }

  async #textOf(key: string): Promise<string> {
    return Buffer.from((await this.#metadata.get(key)) ?? []).toString()
  }
}
