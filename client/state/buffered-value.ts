/**
 * A value in localStorage whose changes must not get lost, such as texts that exist nowhere else. Changes are buffered,
 * and written together before the current task ends, so a thousand of them do not serialize the value a thousand times.
 * If the write fails, they stay in the buffer for as long as the page lives, on top of whatever other tabs store.
 */
import { buffers, parseJson, read, tryWrite } from '../storage/web-storage.ts'

type Change<T> = (value: T) => T

interface ChangeBuffer<T> {
  /** The changes that localStorage lacks, the oldest first. */
  changes: Change<T>[]
  /** The stored JSON, and its value with the changes applied. An unchanged value keeps its object identity. */
  text: string | null
  value: T
  isWriteDue: boolean
  hasFailed: boolean
}

export class BufferedValue<T> {
  readonly #key: string | null
  readonly #from: (stored: unknown) => T
  readonly #to: (value: T) => unknown
  readonly #buffer: ChangeBuffer<T>

  /** The parameters are those of `SharedValue`. All users of a key must pass the same functions. */
  constructor(key: string | null, from: (stored: unknown) => T, to: (value: T) => unknown) {
    this.#key = key
    this.#from = from
    this.#to = to
    const shared = key === null ? undefined : (buffers.get(key) as ChangeBuffer<T> | undefined)
    this.#buffer = shared ?? { changes: [], text: null, value: from(null), isWriteDue: false, hasFailed: false }
    if (key !== null) buffers.set(key, this.#buffer)
  }

  /** Re-reads localStorage, because another tab may have changed the value. */
  get value(): T {
    const buffer = this.#buffer
    const text = this.#key === null ? null : read('localStorage', this.#key)
    if (text !== buffer.text) {
      buffer.text = text
      buffer.value = buffer.changes.reduce((value, change) => change(value), this.#from(parseJson(text)))
    }
    return buffer.value
  }

  /** True if the last write failed. The next change tries again. */
  get isUnsaved(): boolean {
    return this.#buffer.hasFailed
  }

  /** `change` must be pure, because it runs again if another tab stores a value first. */
  update(change: Change<T>): void {
    const [key, buffer] = [this.#key, this.#buffer]
    buffer.value = change(this.value)
    if (key === null) return
    buffer.changes.push(change)
    if (!buffer.isWriteDue) queueMicrotask(() => this.#write(key))
    buffer.isWriteDue = true
  }

  #write(key: string): void {
    const buffer = this.#buffer
    const text = JSON.stringify(this.#to(this.value))
    buffer.isWriteDue = false
    buffer.hasFailed = !tryWrite('localStorage', key, text)
    if (buffer.hasFailed) return
    buffer.text = text
    buffer.changes = []
  }
}
