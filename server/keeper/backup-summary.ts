/** Finds out whether a backup lacks something that an earlier one has, and that nobody asked to delete (K32c). */
import { DECISION_PREFIX, readDecision } from './decision-store.ts'
import type { StoredRecord } from './leveldb/snapshot.ts'
import { readStoreRecord, STORE_PREFIX, type StoreRecord } from './store-record.ts'
import type { StoredDecision } from './store.ts'

/** What the records say about one list or room. */
interface BackupEntry {
  /** It has a Keep, even a damaged one. */
  isKept: boolean
  decision: StoredDecision | null
  encrypted: StoreRecord | null
  logBytes: number
  hasNode: boolean
}

export class BackupSummary {
  readonly #entries = new Map<string, BackupEntry>()
  /** Records that another store cannot have, even if the same lists were kept in it again. */
  readonly #fingerprints = new Set<string>()

  /** True without any list, room or Stop. */
  get isEmpty(): boolean {
    return ![...this.#entries.values()].some(({ isKept, decision }) => isKept || decision !== null)
  }

  add([key, value]: StoredRecord): void {
    const [table, id = ''] = key.split('/')
    if (table === 'machine') this.#fingerprints.add(Buffer.from(value).toString())
    else if (table === 'list') this.#entryOf(id).isKept = true
    else if (table === 'node') this.#entryOf(id).hasNode = true
    else if (table === 'record') this.#entryOf(id).logBytes += value.length
    else if (key.startsWith(STORE_PREFIX)) {
      const encrypted = readStoreRecord(value)
      Object.assign(this.#entryOf(id), { isKept: true, encrypted })
      if (encrypted !== null) this.#fingerprints.add(`${key} ${encrypted.keptAt}`)
    } else if (key.startsWith(DECISION_PREFIX)) {
      const decision = (this.#entryOf(id).decision = readDecision(value))
      if (decision !== null) this.#fingerprints.add(`${key} ${decision.storedAt}`)
    }
  }

  /** How many lists, rooms and deletions of rooms in `earlier` are lost. */
  countLostSince(earlier: BackupSummary): number {
    const isSameStore = [...this.#fingerprints].some((one) => earlier.#fingerprints.has(one))
    const earliestVisit = [...this.#entries.values()].reduce(
      (at, { encrypted }) => Math.min(at, encrypted?.roomUse?.at ?? Infinity),
      Infinity,
    )
    const lost = [...earlier.#entries].filter(([id, before]) => {
      const now = this.#entries.get(id)
      if (now?.isKept === true || now?.decision?.on === false) return false
      if (before.decision?.on === false) return before.decision.isRoomDeleted === true
      return before.isKept && !(isSameStore && mayGoWithoutStop(before, earliestVisit))
    })
    return lost.length
  }

  #entryOf(id: string): BackupEntry {
    const empty = { isKept: false, decision: null, encrypted: null, logBytes: 0, hasNode: false }
    if (!this.#entries.has(id)) this.#entries.set(id, empty)
    return this.#entries.get(id)!
  }
}

/** Rooms expire in the order of their last visits, so none goes while one with an earlier visit stays. */
function mayGoWithoutStop({ decision, encrypted, logBytes, hasNode }: BackupEntry, earliestVisit: number): boolean {
  // An app's folder stores no decisions.
  if (encrypted === null) return decision === null || !hasNode
  const { initialBytes, roomUse } = encrypted
  return (
    logBytes === initialBytes || (roomUse !== undefined && (roomUse.isUnused === true || roomUse.at <= earliestVisit))
  )
}
