/** Runs asynchronous tasks one after the other for each topic. Tasks of different topics run side by side. */
export class Queues {
  readonly #last = new Map<string | symbol, Promise<unknown>>()

  /** Begins when the topic's earlier tasks have ended, also if they failed. */
  run<T>(topic: string | symbol, task: () => Promise<T>): Promise<T> {
    const result = (this.#last.get(topic) ?? Promise.resolve()).then(task, task)
    this.#last.set(topic, result)
    const end = (): void => void (this.#last.get(topic) === result && this.#last.delete(topic))
    result.then(end, end)
    return result
  }

  /** Resolves when all tasks that were given so far have ended. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.#last.values())
  }
}
