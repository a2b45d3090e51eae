/**
 * Tracks a server's current problems. Each is logged when it begins and ends, and shown in `/healthz` and `/metrics`.
 */
import { createAnonymizer, type Logger } from './log.ts'

/** Problem kinds, which are also the names of their log events. docs/scaling.md explains each. */
export const PROBLEM_KINDS = [
  'no-keeper',
  'full',
  'disk-full',
  'write-failed',
  'folder-lost',
  'database-lost',
  'damaged-folder',
  'damaged-list',
  'redis-refused',
  'mixed-stores',
] as const
export type ProblemKind = (typeof PROBLEM_KINDS)[number]

const FAILURE_EVENTS: readonly string[] = [
  'not-kept',
  'not-opened',
  'not-stored',
  'not-forgotten',
  'not-verified',
  'damaged-record',
  ...PROBLEM_KINDS,
]

export const isFailure = (event: string): boolean => FAILURE_EVENTS.includes(event)

/**
 * Wraps a logger to count failure events. The counters start at 0, so that a monitor sees the first failure as an
 * increase.
 */
export function countingFailures(log: Logger): {
  readonly log: Logger
  readonly failures: ReadonlyMap<string, number>
} {
  const failures = new Map(FAILURE_EVENTS.map((event) => [event, 0]))
  const counting: Logger = (event, fields) => {
    const count = failures.get(event)
    if (count !== undefined) failures.set(event, count + 1)
    log(event, fields)
  }
  return { log: counting, failures }
}

export class Problems {
  readonly #log: Logger
  readonly #anonymize = createAnonymizer()
  /** The rooms that have each problem. The empty string stands for the whole server. */
  readonly #current = new Map<ProblemKind, Set<string>>()
  readonly #warned = new Set<string>()

  constructor(log: Logger) {
    this.#log = log
  }

  /**
   * The problem lasts until `resolve` is called with the same kind and room. Reporting it again meanwhile does nothing.
   */
  report(kind: ProblemKind, why: string, room = ''): void {
    const rooms = this.#current.get(kind) ?? new Set()
    if (rooms.has(room)) return
    this.#current.set(kind, rooms.add(room))
    this.#log(kind, { ...this.#fieldsOf(room), why })
  }

  resolve(kind: ProblemKind, room = ''): void {
    if (this.#current.get(kind)?.delete(room) === true) {
      this.#log('resolved', { problem: kind, ...this.#fieldsOf(room) })
    }
  }

  /** Logs a warning once. For conditions that need no remedy or never resolve. */
  warn(event: 'damaged-record' | 'not-private' | 'not-verified', why: string, room = ''): void {
    const key = `${event} ${room} ${why}`
    if (!this.#warned.has(key)) this.#log(event, { ...this.#fieldsOf(room), why })
    this.#warned.add(key)
  }

  /** How many lists have this problem, or 1 if the whole server has it. */
  count(kind: ProblemKind): number {
    return this.#current.get(kind)?.size ?? 0
  }

  /** The nonzero problem counts, by kind. */
  get current(): Readonly<Partial<Record<ProblemKind, number>>> {
    return Object.fromEntries(
      PROBLEM_KINDS.filter((kind) => this.count(kind) > 0).map((kind) => [kind, this.count(kind)]),
    )
  }

  #fieldsOf(room: string): { readonly room?: string } {
    return room === '' ? {} : { room: this.#anonymize(room) }
  }
}
