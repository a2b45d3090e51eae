/**
 * Saves the server's markers of replaced links in the keeper's store, as one record, so that they outlast a restart
 * (G26).
 */
import type { MarkerStore } from '../../shared/marker-store.ts'
import { isMarker } from '../../shared/signaling.ts'
import type { Metadata } from './expiry-clock.ts'

export const MARKERS_KEY = 'markers'
/** The minimum time between two writes, because any client can cause one. */
const SAVE_EVERY_MS = 10_000

export class MarkerArchive {
  readonly #metadata: Metadata
  readonly #markers: MarkerStore
  #saving: Promise<unknown> = Promise.resolve()
  #isOpen = false
  #isDirty = false
  #timer: NodeJS.Timeout | undefined

  constructor(metadata: Metadata, markers: MarkerStore) {
    this.#metadata = metadata
    this.#markers = markers
  }

  /** Adds the markers that the server lacks. A damaged record counts as empty. Devices publish their markers again. */
  async load(): Promise<void> {
    const prefix = crypto.randomUUID()
    const rows = parse(await this.#metadata.get(MARKERS_KEY))
    const known = new Set(this.#markers.all.map(({ marker }) => marker))
    for (const row of rows) {
      const [marker, source, at]: readonly unknown[] = Array.isArray(row) ? row : []
      if (isMarker(marker) && typeof source === 'number' && typeof at === 'number' && !known.has(marker)) {
        this.#markers.add(marker, `${prefix} ${source}`, at)
      }
    }
  }

  /** Starts saving. Call it once the store is in use, because a write would create it. */
  open(): void {
    if (this.#isOpen) return
    this.#isOpen = true
    this.#markers.onStored(() => this.#handleChange())
    if (this.#markers.all.length > 0) this.#handleChange()
  }

  close(): Promise<unknown> {
    this.#save()
    this.#isOpen = false
    clearTimeout(this.#timer)
    return this.#saving
  }

  #handleChange(): void {
    this.#isDirty = true
    if (this.#timer === undefined) this.#save()
  }

  #save(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    if (!this.#isOpen || !this.#isDirty) return
    this.#isDirty = false
    this.#timer = setTimeout(() => this.#save(), SAVE_EVERY_MS).unref()
    const { all } = this.#markers
    // Sources are numbered, so that the store holds no IP address.
    const numbers = new Map(all.map(({ source }, index) => [source, index]))
    const rows = all.map(({ marker, source, at }) => [marker, numbers.get(source), at])
    // The store reports a failure itself.
    this.#saving = this.#metadata
      .put(MARKERS_KEY, Buffer.from(JSON.stringify(rows)))
      .catch(() => (this.#isDirty = true))
  }
}

function parse(value: Uint8Array | undefined): readonly unknown[] {
  try {
    const rows: unknown = JSON.parse(new TextDecoder().decode(value))
    return Array.isArray(rows) ? rows : []
  } catch {
    return []
  }
}
