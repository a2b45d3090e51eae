/**
 * Stores a note next to each node's journal from which its list's registry record can be rebuilt. Browsers evict
 * buckets one by one, and the one with the registry may go first. The notes are in the same browser as the registry, so
 * they expose nothing more.
 */
import { ended, openExisting, openOrCreate, result, STRICT } from './indexeddb.ts'
import { bucketsOf, factoryOf, nodeStorageName, type Buckets } from './buckets.ts'

export interface ListNote {
  readonly room: string
  readonly secret: string
  readonly name: string
  readonly machine: string
}

const DATABASE = 'list'
const STORE = 'notes'

export class BucketNotes {
  readonly #buckets: Buckets | null
  /** What this page has written, by node. */
  readonly #written = new Map<string, string>()

  constructor(buckets: Buckets | null = bucketsOf(globalThis.navigator)) {
    this.#buckets = buckets
  }

  /** Best effort: never rejects, and after a failure the next call writes again. */
  async write(node: string, note: ListNote): Promise<void> {
    const text = JSON.stringify(note)
    if (this.#buckets === null || this.#written.get(node) === text) return
    this.#written.set(node, text)
    try {
      // Opening a bucket would create it.
      if (!(await this.#buckets.keys()).includes(nodeStorageName(node))) return
      const factory = factoryOf(await this.#buckets.open(nodeStorageName(node)))
      const database = await openOrCreate(
        factory,
        DATABASE,
        1,
        (newDatabase) => void newDatabase.createObjectStore(STORE),
      )
      const transaction = database.transaction(STORE, 'readwrite', STRICT)
      const end = ended(transaction)
      transaction.objectStore(STORE).put(note, 'list')
      transaction.commit()
      if (!(await end).ok) this.#written.delete(node)
      database.close()
    } catch {
      this.#written.delete(node)
    }
  }

  /** The notes of all nodes whose bucket still exists. */
  async all(): Promise<readonly (ListNote & { readonly node: string })[]> {
    const prefix = nodeStorageName('')
    const names = ((await this.#buckets?.keys()) ?? []).filter((name) => name.startsWith(prefix))
    const notes = await Promise.all(names.map((name) => this.#read(name).catch(() => null)))
    return notes.flatMap((note, k) => (note === null ? [] : [{ ...note, node: names[k]!.slice(prefix.length) }]))
  }

  async #read(name: string): Promise<ListNote | null> {
    const database = await openExisting(factoryOf(await this.#buckets!.open(name)), DATABASE, 1)
    if (database === null) return null
    const note = (await result(database.transaction(STORE).objectStore(STORE).get('list'))) as ListNote | undefined
    database.close()
    return note ?? null
  }
}
