/** How many readable lists may be open, and how large each may be (K21). */
import type { Millis } from '../../../shared/host/ports.ts'
import { GrowthAllowance } from '../growth-allowance.ts'
import { listToEvict, type ListUsage, type OpenListLimits } from '../open-list-limits.ts'
import type { KeeperStorage } from '../leveldb/storage.ts'

interface OpenSlot {
  usage(): ListUsage
  /** Closes the list, and releases its slot at once. */
  evict(): void
}

/** `size` counts the bytes of all lists, and none of rooms. */
type QuotaStorage = Pick<KeeperStorage, 'size' | 'checkSpace'>
type QuotaLimits = Pick<OpenListLimits, 'openLists' | 'listBytes' | 'fullFolderBytes' | 'smallListBytes'> & {
  /** The capacity of all lists. Without it, growth is not limited. */
  readonly bytes?: number
}

const MEASURE_FOLDER_EVERY: Millis = 5_000

export class ListQuota {
  readonly growth: GrowthAllowance
  readonly #storage: QuotaStorage
  readonly #limits: QuotaLimits
  readonly #now: () => Millis
  /** By room id, in order of opening. */
  readonly #slots = new Map<string, OpenSlot>()
  #folder: { readonly bytes: number; readonly at: Millis } = { bytes: 0, at: -Infinity }

  constructor(storage: QuotaStorage, limits: QuotaLimits, now = (): Millis => performance.now()) {
    this.#storage = storage
    this.#limits = limits
    this.#now = now
    this.growth = new GrowthAllowance(() => (limits.bytes ?? Infinity) - this.#folder.bytes, now)
  }

  /** The number of open lists. */
  get open(): number {
    return this.#slots.size
  }

  /** False if too many lists are open for a tab from this address to open another. */
  hasSlot(address: string | null): boolean {
    return this.open < this.#limits.openLists || this.#evictable(address) !== null
  }

  /** Returns whether the list may open. Evicts an open one if that is necessary and fair. */
  takeSlot(room: string, address: string | null, slot: OpenSlot): boolean {
    if (this.open >= this.#limits.openLists) {
      const evicted = this.#evictable(address)
      if (evicted === null) return false
      this.#slots.get(evicted)?.evict()
    }
    this.#slots.set(room, slot)
    return true
  }

  releaseSlot(room: string): void {
    this.#slots.delete(room)
  }

  /** Call before opening a list. Rejects if the disk is nearly full. */
  async checkSpace(): Promise<void> {
    await this.#storage.checkSpace()
    await this.#measureFolder()
  }

  /** The maximum size of one list, which is lower while the folder is full. */
  listBytes(): number {
    const { listBytes, fullFolderBytes, smallListBytes } = this.#limits
    void this.#measureFolder()
    return this.#folder.bytes >= fullFolderBytes ? smallListBytes : listBytes
  }

  #evictable(address: string | null): string | null {
    const open = [...this.#slots.values()].map((slot) => slot.usage())
    return listToEvict(open, address)
  }

  async #measureFolder(): Promise<void> {
    const at = this.#now()
    if (at - this.#folder.at < MEASURE_FOLDER_EVERY) return
    this.#folder = { ...this.#folder, at }
    this.#folder = { bytes: await this.#storage.size().catch(() => this.#folder.bytes), at }
  }
}
