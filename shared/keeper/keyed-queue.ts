/** Runs asynchronous tasks sequentially per key. Tasks with different keys run concurrently. */
export class KeyedQueue {
  readonly #last = new Map<string | symbol, Promise<unknown>>()

  /** Starts `task` once the key's earlier tasks have settled, even if they failed. */
  run<T>(key: string | symbol, task: () => Promise<T>): Promise<T> {
    const result = (this.#last.get(key) ?? Promise.resolve()).then(task, task)
    this.#last.set(key, result)
    const end = (): void => {
      if (this.#last.get(key) === result) this.#last.delete(key)
    }
    result.then(end, end)
    return result
  }

  /** Resolves when all tasks queued so far have settled. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.#last.values())
  }
}
