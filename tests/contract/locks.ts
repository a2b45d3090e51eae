/** The contract of every Locks, between documents that open and die. A document may be a real tab. */
import type { HeldLock, Locks } from '../../shared/supervisor/ports.ts'
import { check, same, type ContractScenario } from './scenario.ts'

/** The locks of one document, with results that can be serialised out of a page. */
export interface LocksDocument {
  /** Returns true if the lock was taken. The document keeps it under its name. */
  take(name: string, timeout: number): Promise<boolean>
  release(name: string): Promise<void>
  held(): Promise<readonly string[]>
  /** From now on, the document counts how often whenFree has called back for this name. */
  watch(name: string): Promise<void>
  unwatch(name: string): Promise<void>
  freed(name: string): Promise<number>
  ask(node: string): Promise<boolean>
  answerFor(nodes: readonly string[]): Promise<void>
}

export interface LocksEnvironment {
  /** A new document of the machine. */
  readonly open: () => Promise<LocksDocument>
  /** A new name. */
  readonly name: () => string
  readonly close: (document: LocksDocument) => Promise<void>
  readonly crash: (document: LocksDocument) => Promise<void>
  /** The document is replaced by another one. */
  readonly reload?: (document: LocksDocument) => Promise<void>
}

export class LocalDocument implements LocksDocument {
  readonly #locks: Locks
  readonly #held = new Map<string, HeldLock>()
  readonly #freed = new Map<string, number>()
  readonly #watches = new Map<string, () => void>()

  constructor(locks: Locks) {
    this.#locks = locks
  }

  async take(name: string, timeout: number): Promise<boolean> {
    const lock = await this.#locks.take(name, timeout)
    if (lock !== null) this.#held.set(name, lock)
    return lock !== null
  }

  async release(name: string): Promise<void> {
    this.#held.get(name)?.release()
  }

  async held(): Promise<readonly string[]> {
    return [...(await this.#locks.held())]
  }

  async watch(name: string): Promise<void> {
    this.#watches.set(
      name,
      this.#locks.whenFree(name, () => this.#freed.set(name, (this.#freed.get(name) ?? 0) + 1)),
    )
  }

  async unwatch(name: string): Promise<void> {
    this.#watches.get(name)?.()
  }

  async freed(name: string): Promise<number> {
    return this.#freed.get(name) ?? 0
  }

  ask(node: string): Promise<boolean> {
    return this.#locks.ask(node)
  }

  async answerFor(nodes: readonly string[]): Promise<void> {
    this.#locks.answerFor(nodes)
  }
}

/** Longer than any scenario takes. */
const TIMEOUT_MS = 20_000

export const locksScenarios: readonly ContractScenario<LocksEnvironment>[] = [
  {
    title: 'only one document holds a lock, until it releases it',
    async play({ open, name }) {
      const [a, b, lock] = [await open(), await open(), name()]
      check(await a.take(lock, 0), 'a free lock was refused')
      check(!(await b.take(lock, 0)), 'taken twice')
      check(!(await b.take(lock, 50)), 'taken twice with a timeout')
      check(!(await a.take(lock, 0)), 'taken twice by one document')
      check((await b.held()).includes(lock), 'not listed as held')
      await a.release(lock)
      await a.release(lock)
      check(await b.take(lock, TIMEOUT_MS), 'a released lock was refused')
      await b.release(lock)
      check(await free(a, lock), 'still listed as held')
    },
  },
  {
    title: 'exactly one of several concurrent requests gets a lock',
    async play({ open, name }) {
      const documents = [await open(), await open(), await open()]
      const lock = name()
      const takes = await Promise.all(
        documents.flatMap((document) => [document.take(lock, 0), document.take(lock, 100)]),
      )
      same(takes.filter(Boolean).length, 1, 'holders')
    },
  },
  {
    title: 'a waiting request gets a lock that is released before its timeout',
    async play({ open, name }) {
      const [a, b, lock] = [await open(), await open(), name()]
      check(await a.take(lock, 0), 'take')
      const waiting = b.take(lock, TIMEOUT_MS)
      await a.release(lock)
      check(await waiting, 'the waiting request timed out')
      check(!(await a.take(lock, 0)), 'two holders')
    },
  },
  {
    title: 'a request that has timed out does not get the lock later',
    async play({ open, name }) {
      const [a, b, c, lock] = [await open(), await open(), await open(), name()]
      check(await a.take(lock, 0), 'take')
      check(!(await b.take(lock, 20)), 'taken twice')
      await a.release(lock)
      check(await c.take(lock, TIMEOUT_MS), 'a request that timed out holds it')
    },
  },
  {
    title: 'a lock is released when its document is closed',
    play: ({ open, name, close }) => dies({ open, name }, close),
  },
  {
    title: 'a lock is released when its document crashes',
    play: ({ open, name, crash }) => dies({ open, name }, crash),
  },
  {
    title: 'a lock is released when its document is reloaded',
    needs: 'reload',
    play: ({ open, name, reload }) => dies({ open, name }, reload!),
  },
  {
    title: 'whenFree() notifies every watcher once when the holder closes, and does not keep the lock',
    async play({ open, name, close }) {
      const [a, b, c, lock] = [await open(), await open(), await open(), name()]
      check(await a.take(lock, 0), 'take')
      await Promise.all([b.watch(lock), c.watch(lock)])
      check(!(await b.take(lock, 50)), 'taken twice')
      same([await b.freed(lock), await c.freed(lock)], [0, 0], 'told too early')
      await close(a)
      await until('whenFree', async () => (await b.freed(lock)) === 1 && (await c.freed(lock)) === 1)
      check(await b.take(lock, TIMEOUT_MS), 'somebody keeps it')
      await b.release(lock)
      check(await c.take(lock, TIMEOUT_MS), 'somebody keeps it')
      same([await b.freed(lock), await c.freed(lock)], [1, 1], 'times told')
    },
  },
  {
    title: 'a cancelled whenFree() watcher is not notified',
    async play({ open, name }) {
      const [a, b, c, lock] = [await open(), await open(), await open(), name()]
      check(await a.take(lock, 0), 'take')
      await Promise.all([b.watch(lock), c.watch(lock)])
      await b.unwatch(lock)
      await a.release(lock)
      await until('whenFree', async () => (await c.freed(lock)) === 1)
      check(await a.take(lock, TIMEOUT_MS), 'somebody keeps it')
      same(await b.freed(lock), 0, 'times told')
    },
  },
  {
    title: 'ask() is answered only by a live document that hosts the node',
    async play({ open, name, close, crash }) {
      const [a, b, c, x, y, z] = [await open(), await open(), await open(), name(), name(), name()]
      check(!(await a.ask(x)), 'answered before anybody hosts')
      await b.answerFor([x, y])
      await c.answerFor([z])
      // A busy page may answer too late, so wait until an answer comes. Without a document, there must be none at all.
      for (const node of [x, y, z]) await until('an answer', () => a.ask(node))
      await until('an answer between hosts', () => b.ask(z))
      same(
        [await b.ask(x), await c.ask(z), await a.ask(name())],
        [true, true, false],
        'answers about oneself and nobody',
      )
      await b.answerFor([y])
      check(!(await a.ask(x)), 'answered for what it hosts no more')
      await until('an answer', () => a.ask(y))
      await close(b)
      await crash(c)
      same([await a.ask(y), await a.ask(z)], [false, false], 'answers of the dead')
    },
  },
]

async function dies(
  { open, name }: Pick<LocksEnvironment, 'open' | 'name'>,
  die: (document: LocksDocument) => Promise<void>,
): Promise<void> {
  const [a, b, lock, other] = [await open(), await open(), name(), name()]
  check((await a.take(lock, 0)) && (await a.take(other, 0)), 'take')
  const waiting = b.take(lock, TIMEOUT_MS)
  await die(a)
  check(await waiting, 'a dead document keeps its lock')
  check(await b.take(other, TIMEOUT_MS), 'a dead document keeps its other lock')
}

function free(document: LocksDocument, lock: string): Promise<boolean> {
  return until('a lock to be free', async () => !(await document.held()).includes(lock))
}

async function until(what: string, isSo: () => Promise<boolean>): Promise<true> {
  for (const end = Date.now() + TIMEOUT_MS; Date.now() < end; await new Promise((resolve) => setTimeout(resolve, 5))) {
    if (await isSo()) return true
  }
  throw new Error(`${what}: nothing after ${TIMEOUT_MS} ms`)
}
