/** Delays the deletion of a room's commands from the outbox until their refusals have been reported (O39). */
import { idOf, type CommandNumber } from '../../shared/room/history.ts'
import type { Outbox, OutboxSession } from '../../shared/supervisor/ports.ts'
import type { Notes } from './known-people.ts'

interface RetainedSession {
  /** In order of seq. The value is true once the command has been put into the outbox. */
  readonly commands: Map<number, boolean>
  /** The deletions that wait, each for the commands up to its seq. */
  deletions: readonly { readonly upTo: number; readonly run: () => void }[]
}

/** The key, among the notes, of a room's reported commands. */
export const reportedKey = (room: string): string => `${room}:reported`

export class RetainingOutbox implements Outbox {
  readonly #notes: Notes
  readonly #sessions = new Map<string, RetainedSession>()
  /** The deletions that `markReported` has begun. They never reject. */
  readonly #writes = new Set<Promise<unknown>>()
  #target!: { readonly outbox: Outbox; readonly room: string }

  constructor(notes: Notes) {
    this.#notes = notes
  }

  /** Call each time that the member starts, before anything else. */
  attach(outbox: Outbox, room: string): this {
    this.#target = { outbox, room }
    return this
  }

  sessions(room: string): Promise<readonly OutboxSession[]> {
    const [reported, read] = [this.reportedIds(), this.#target.outbox.sessions(room)]
    if (reported.size === 0) return read
    return read.then((sessions) => {
      for (const { session, commands } of sessions) {
        for (const { seq } of commands) reported.delete(idOf({ session, seq }))
      }
      if (reported.size > 0) this.#storeReported([...this.reportedIds()].filter((id) => !reported.has(id)))
      return sessions
    })
  }

  put(room: string, session: string, seq: number, command: Uint8Array): Promise<void> {
    if (this.isRetained({ session, seq })) this.retain({ session, seq }, { isStored: true })
    return this.#target.outbox.put(room, session, seq, command)
  }

  settle(room: string, session: string, settled: number): Promise<void> {
    return this.#whenReleased(session, settled, () => this.#target.outbox.settle(room, session, settled))
  }

  drop(room: string, session: string): Promise<void> {
    return this.#whenReleased(session, Infinity, () => this.#target.outbox.drop(room, session))
  }

  /** Call in order of seq. */
  retain({ session, seq }: CommandNumber, { isStored = false } = {}): void {
    const retained = this.#sessions.get(session) ?? { commands: new Map<number, boolean>(), deletions: [] }
    this.#sessions.set(session, retained)
    retained.commands.set(seq, isStored)
  }

  isRetained({ session, seq }: CommandNumber): boolean {
    return this.#sessions.get(session)?.commands.has(seq) === true
  }

  release({ session, seq }: CommandNumber): void {
    const retained = this.#sessions.get(session)
    if (retained === undefined) return
    const { commands, deletions } = retained
    commands.delete(seq)
    if (commands.size === 0) this.#sessions.delete(session)
    retained.deletions = deletions.filter(({ upTo }) => this.#isBlocked(session, upTo))
    for (const { upTo, run } of deletions) if (!this.#isBlocked(session, upTo)) run()
  }

  /**
   * Releases a refused command, and deletes it at once. A page that closes may lose that write, so the command is also
   * noted, which is synchronous.
   */
  markReported(command: CommandNumber): void {
    const { session, seq } = command
    const retained = this.#sessions.get(session)
    if (retained?.commands.get(seq) !== true) return this.release(command)
    this.#storeReported([...this.reportedIds(), idOf(command)])
    // Ahead of a waiting `drop`, after which it would leave an empty session behind.
    const write = new Promise<void>((resolve) => {
      const { outbox, room } = this.#target
      const run = (): void => resolve(outbox.settle(room, session, seq).catch(() => {})) // `OutboxWriter` retries.
      retained.deletions = [{ upTo: seq, run }, ...retained.deletions]
    })
    this.release(command)
    if (this.#isBlocked(session, seq)) return
    this.#writes.add(write)
    void write.then(() => this.#writes.delete(write))
  }

  /** Resolves when the reported commands are deleted. Null if they are. In Node, notes end with the member. */
  get pendingWrites(): Promise<unknown> | null {
    return this.#writes.size === 0 ? null : Promise.all(this.#writes)
  }

  /** The commands that a page of this browser has reported, and that may still be in the outbox. */
  reportedIds(): Set<string> {
    const text = this.#notes.get(this.#noteKey)
    return new Set(text ? text.split('\n') : [])
  }

  #storeReported(ids: readonly string[]): void {
    this.#notes.set(this.#noteKey, ids.join('\n'))
  }

  get #noteKey(): string {
    return reportedKey(this.#target.room)
  }

  #isBlocked(session: string, upTo: number): boolean {
    const [first] = this.#sessions.get(session)?.commands.keys() ?? []
    return first !== undefined && first <= upTo
  }

  #whenReleased(session: string, upTo: number, write: () => Promise<void>): Promise<void> {
    const retained = this.#sessions.get(session)
    if (retained === undefined || !this.#isBlocked(session, upTo)) return write()
    return new Promise((resolve) => {
      retained.deletions = [...retained.deletions, { upTo, run: () => resolve(write()) }]
    })
  }
}
