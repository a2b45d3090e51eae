/** Runs the front page's imports one after the other, and tracks which lists are not stored yet (K16c). */
import { read, write } from '../storage/web-storage.ts'
import { LeaveGuard } from '../tab/leave-guard.ts'
import type { FrontProblem, ImportProgress } from '../view.ts'

/** In sessionStorage while lists are missing. A user can confirm a reload, and a phone reloads without asking. */
const KEY = 'flotilla-import'

/** Stores lists, and calls `onStored` with the index of each. Resolves to the problem that stopped it, if any. */
type StoreLists = (onStored: (at: number) => void) => Promise<FrontProblem | null>

export class FrontImport {
  readonly #onChange: () => void
  /** The lists of the running and the waiting imports that are not stored yet. */
  readonly #missing = new Set<{ readonly name: string }>()
  readonly #leaveGuard = new LeaveGuard()
  #progress = interruptedImport()
  #queue: Promise<unknown> = Promise.resolve()
  #unfinished = 0
  #done = 0
  #problem: FrontProblem | null = null
  /** True once the front page has shown how the imports ended. */
  #isEndShown = false

  constructor(onChange: () => void) {
    this.#onChange = onChange
  }

  /** True while leaving the page would end an import, or hide why it failed. */
  get needsPage(): boolean {
    return this.#unfinished > 0 || (this.#progress?.is === 'stopped' && !this.#isEndShown)
  }

  /** Call when the front page is drawn. */
  show(): ImportProgress | null {
    if (this.#progress !== null && this.#unfinished === 0 && !this.#isEndShown) this.#markEndShown()
    return this.#progress
  }

  /** Removes the result of the last imports, unless it is a failure that the user has yet to see. */
  dismiss(): void {
    if (this.#isEndShown || this.#progress?.is === 'complete') this.#progress = null
  }

  /** Resolves to true if all lists were stored. `store` must not reject. */
  async run(names: readonly string[], store: StoreLists): Promise<boolean> {
    const lists = names.map((name) => ({ name }))
    if (this.#unfinished++ === 0) this.#begin()
    for (const list of lists) this.#missing.add(list)
    this.#update()
    const onStored = (at: number): void => {
      this.#missing.delete(lists[at]!)
      this.#done++
      this.#update()
    }
    const stored = this.#queue.then(() => store(onStored))
    this.#queue = stored
    const problem = await stored
    this.#problem ??= problem
    this.#unfinished--
    this.#update()
    return problem === null
  }

  #begin(): void {
    this.#missing.clear()
    this.#done = 0
    this.#problem = null
    this.#isEndShown = false
    this.#leaveGuard.isOn = true
  }

  #update(): void {
    const missing = Array.from(this.#missing, ({ name }) => name)
    const counts = { done: this.#done, total: this.#done + missing.length }
    write('sessionStorage', KEY, missing.length === 0 ? null : JSON.stringify({ done: this.#done, missing }))
    if (this.#unfinished > 0) this.#progress = { is: 'running', ...counts }
    else if (missing.length > 0) this.#progress = { is: 'stopped', ...counts, missing, problem: this.#problem }
    else {
      this.#progress = { is: 'complete', ...counts }
      this.#leaveGuard.isOn = false
    }
    this.#onChange()
  }

  /** An import that fails behind an open list guards the page until then. */
  #markEndShown(): void {
    this.#isEndShown = true
    write('sessionStorage', KEY, null)
    this.#leaveGuard.isOn = false
  }
}

/** The import that an earlier page of this tab did not finish. */
function interruptedImport(): ImportProgress | null {
  try {
    const { done, missing } = JSON.parse(read('sessionStorage', KEY) ?? '{}') as Record<string, unknown>
    if (typeof done !== 'number' || !Array.isArray(missing)) return null
    return { is: 'stopped', done, total: done + missing.length, missing: missing.map(String), problem: null }
  } catch {
    return null
  }
}
