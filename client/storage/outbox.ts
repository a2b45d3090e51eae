/**
 * The Outbox adapter: stores commands that are not yet agreed in the origin's database. Each command is its own record,
 * because released builds adopt sessions from these stores, and so that one more edit does not rewrite thousands.
 */
import type { Outbox, OutboxSession } from '../../shared/supervisor/ports.ts'
import { startingWith, type OriginDatabase } from './origin-database.ts'

export class DatabaseOutbox implements Outbox {
  readonly #database: OriginDatabase
  #batch: Batch | null = null

  constructor(database: OriginDatabase) {
    this.#database = database
  }

  async sessions(room: string): Promise<readonly OutboxSession[]> {
    this.#batch?.start()
    // A closing page moves commands from localStorage to the database, so look there both before and after.
    const unsent = this.#database.unloadOutbox.of(room)
    const [keys, commands, sessions, settled] = await this.#database.read(['commands', 'settled'], (transaction) => {
      const range = startingWith(room)
      const commands = transaction.objectStore('commands')
      const settled = transaction.objectStore('settled')
      return Promise.all([
        commands.getAllKeys(range),
        commands.getAll(range),
        settled.getAllKeys(range),
        settled.getAll(range),
      ])
    })
    const bySession = new Map(
      sessions.map(([, session], i) => [session, { settled: settled[i]!, commands: new Map<number, Uint8Array>() }]),
    )
    const add = (session: string, seq: number, command: Uint8Array): void => {
      const state = bySession.get(session) ?? { settled: 0, commands: new Map<number, Uint8Array>() }
      bySession.set(session, state)
      if (seq > state.settled) state.commands.set(seq, command)
    }
    keys.forEach(([, session, seq], i) => add(session, seq, commands[i]!))
    for (const { session, seq, command } of [...unsent, ...this.#database.unloadOutbox.of(room)]) {
      add(session, seq, command)
    }
    // Every command ever put is either settled or still stored, so the highest of these numbers is the highest ever
    // put.
    return [...bySession].map(([session, { settled, commands }]) => {
      const inOrder = [...commands].map(([seq, command]) => ({ seq, command })).toSorted((a, b) => a.seq - b.seq)
      return { session, settled, last: inOrder.at(-1)?.seq ?? settled, commands: inOrder }
    })
  }

  /**
   * Commands that are put at the same time share a transaction. It reads nothing, so that it can still be completed
   * while the page closes.
   */
  put(room: string, session: string, seq: number, command: Uint8Array): Promise<void> {
    const batch = (this.#batch ??= this.#nextBatch())
    const bytes = command.slice() // Copied, because the caller may change its buffer afterwards.
    batch.puts.push({ key: [room, session, seq], bytes })
    this.#database.unloadOutbox.track(room, session, seq, bytes)
    return batch.done.then(() => this.#database.unloadOutbox.untrack(room, session, seq))
  }

  #nextBatch(): Batch {
    const puts: Put[] = []
    let pendingWrite: Promise<void> | undefined
    const start = (): Promise<void> => {
      if (pendingWrite === undefined) this.#batch = null
      return (pendingWrite ??= this.#database.write(['commands'], async (transaction) => {
        const store = transaction.objectStore('commands')
        const requests = puts.map(({ key, bytes }) => store.put(bytes, key))
        transaction.commit()
        await Promise.all(requests)
      }))
    }
    return { puts, start, done: Promise.resolve().then(start) }
  }

  settle(room: string, session: string, settled: number): Promise<void> {
    this.#database.unloadOutbox.forget(room, session, settled)
    return this.#database.write(['commands', 'settled'], async (transaction) => {
      const store = transaction.objectStore('settled')
      const storedSettled = (await store.get([room, session])) ?? 0
      const upTo = Math.max(storedSettled, settled)
      const settledRange = IDBKeyRange.bound([room, session], [room, session, upTo])
      await Promise.all([store.put(upTo, [room, session]), transaction.objectStore('commands').delete(settledRange)])
    })
  }

  drop(room: string, session: string): Promise<void> {
    this.#batch?.start()
    this.#database.unloadOutbox.forget(room, session)
    return this.#database.write(['commands', 'settled'], async (transaction) => {
      const deletions = [
        transaction.objectStore('commands').delete(startingWith(room, session)),
        transaction.objectStore('settled').delete([room, session]),
      ]
      transaction.commit()
      await Promise.all(deletions)
    })
  }
}

interface Put {
  readonly key: [string, string, number]
  readonly bytes: Uint8Array
}

interface Batch {
  readonly puts: Put[]
  /** Starts the transaction before the next microtask, so that a later call does not overtake it. */
  readonly start: () => void
  readonly done: Promise<void>
}
