/** A Disk wrapper for one open list. Tracks the size of every journal that is read or written through it. */
import type {
  Disk,
  Journal,
  JournalRecord,
  JournalStart,
  NodeId,
  OpenError,
  Result,
  SaveError,
} from '../../../shared/host/ports.ts'

/** A record's approximate overhead in bytes, mostly its key. */
const RECORD_OVERHEAD = 64

const sizeOf = (records: readonly Uint8Array[]): number =>
  records.reduce((sum, { length }) => sum + RECORD_OVERHEAD + length, 0)

export class MeteredDisk implements Disk {
  readonly #disk: Disk
  readonly #onWrite: () => void
  readonly #sizes = new Map<NodeId, number>()

  /** `onWrite` is called after each successful write. */
  constructor(disk: Disk, onWrite: () => void) {
    this.#disk = disk
    this.#onWrite = onWrite
  }

  get bytes(): number {
    return [...this.#sizes.values()].reduce((sum, size) => sum + size, 0)
  }

  async create(node: NodeId, ...records: readonly Uint8Array[]): Promise<Result<Journal, SaveError>> {
    const created = await this.#disk.create(node, ...records)
    if (!created.ok) return created
    this.#recordSize(node, sizeOf(records))
    return { ok: true, value: this.#metered(node, created.value) }
  }

  async open<E>(
    node: NodeId,
    begin: (records: readonly JournalRecord[]) => Result<JournalStart, E>,
  ): Promise<Result<{ readonly journal: Journal; readonly last: number }, OpenError<E>>> {
    let size = 0
    const opened = await this.#disk.open(node, (records) => {
      const found = sizeOf(records.map(({ bytes }) => bytes))
      this.#sizes.set(node, found)
      const began = begin(records)
      if (began.ok) size = (began.value.replace ? 0 : found) + sizeOf(began.value.records)
      return began
    })
    if (!opened.ok) return opened
    this.#recordSize(node, size)
    return { ok: true, value: { ...opened.value, journal: this.#metered(node, opened.value.journal) } }
  }

  async remove(node: NodeId): Promise<void> {
    await this.#disk.remove(node)
    this.#sizes.delete(node)
  }

  #metered(node: NodeId, journal: Journal): Journal {
    return {
      append: async (number, record) => {
        const saved = await journal.append(number, record)
        if (saved.ok) this.#recordSize(node, (this.#sizes.get(node) ?? 0) + sizeOf([record]))
        return saved
      },
      compact: async (first, records) => {
        const saved = await journal.compact(first, records)
        if (saved.ok) this.#recordSize(node, sizeOf(records))
        return saved
      },
      close: () => journal.close(),
    }
  }

  #recordSize(node: NodeId, size: number): void {
    this.#sizes.set(node, size)
    this.#onWrite()
  }
}
