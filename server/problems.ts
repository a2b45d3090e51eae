/** What is wrong with a server right now. Each problem is logged when it begins and ends, and shown in `/healthz` and `/metrics`. */
import { marker, type Logger } from './log.ts'

/** docs/running.md explains each. They are also the names of the log events. */
export const PROBLEM_KINDS = ['no-keeper', 'disk-full', 'write-failed', 'folder-lost', 'damaged-folder', 'damaged-list'] as const
export type ProblemKind = (typeof PROBLEM_KINDS)[number]

export class Problems {
  readonly #log: Logger
  readonly #mark = marker()
  /** The rooms that have each problem. The empty string stands for the whole server. */
  readonly #current = new Map<ProblemKind, Set<string>>()

  constructor(log: Logger) {
    this.#log = log
  }

  /** The problem lasts until `resolve` is called with the same kind and room. Reporting it again meanwhile does nothing. */
  report(kind: ProblemKind, why: string, room = ''): void {
    const rooms = this.#current.get(kind) ?? new Set()
    if (rooms.has(room)) return
    this.#current.set(kind, rooms.add(room))
    this.#log(kind, { ...this.#fieldsOf(room), why })
  }

  resolve(kind: ProblemKind, room = ''): void {
    if (this.#current.get(kind)?.delete(room) === true) this.#log('resolved', { problem: kind, ...this.#fieldsOf(room) })
  }

  /** How many lists have this problem, or 1 if the whole server has it. */
  count(kind: ProblemKind): number {
    return this.#current.get(kind)?.size ?? 0
  }

  #fieldsOf(room: string): { readonly room?: string } {
    return room === '' ? {} : { room: this.#mark(room) }
  }
}
