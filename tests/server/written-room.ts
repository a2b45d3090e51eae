/**
 * A test room in which three browsers edit one list. It records which edits were agreed, and can describe its state on
 * failure.
 */
import { expect } from 'vitest'
import { openDirect } from '../support/direct-links.ts'
import { NodeBrowser, type NodeTab } from '../support/node-tab.ts'

/** Longer than any step takes, however busy the computer is. */
const TIMEOUT_MS = 90_000

/** Rejects if `work` times out, with the message from `missing`. */
export async function within<T>(work: Promise<T>, missing: () => string): Promise<T> {
  let timer: NodeJS.Timeout | undefined
  const hangs = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`after ${TIMEOUT_MS / 1_000} s: ${missing()}`)), TIMEOUT_MS)
  })
  try {
    return await Promise.race([work, hangs])
  } finally {
    clearTimeout(timer)
  }
}

export class WrittenRoom {
  readonly #name: string
  readonly #tabs: readonly NodeTab[]
  readonly #agreed: string[] = []
  /** How long each edit took, in milliseconds. */
  readonly waits: number[] = []
  #editCount = 0
  /** When each pending edit was made. */
  readonly #pending = new Set<number>()

  private constructor(name: string, tabs: readonly NodeTab[]) {
    this.#name = name
    this.#tabs = tabs
  }

  /**
   * Resolves once all three tabs are members. Without `isDirect`, all traffic is relayed by the servers, as on some
   * networks.
   */
  static async open(name: string, port: number, isDirect: boolean): Promise<WrittenRoom> {
    const browsers = Array.from({ length: 3 }, () => new NodeBrowser(port, isDirect ? { openChannel: openDirect } : {}))
    const secret = await browsers[0]!.createList()
    const room = new WrittenRoom(name, await Promise.all(browsers.map((browser) => browser.open(secret))))
    const areMembers = room.#tabs.map((tab) => tab.until(({ client }) => client.status.members.length === 3))
    await within(Promise.all(areMembers), () => `not all are members in ${room.state}`)
    return room
  }

  get agreed(): number {
    return this.#agreed.length
  }

  get pending(): number {
    return this.#pending.size
  }

  /** The age of the oldest pending edit, in milliseconds. */
  get waitsFor(): number {
    return performance.now() - Math.min(performance.now(), ...this.#pending)
  }

  /** Adds an item from the next tab in turn. */
  async write(): Promise<void> {
    const text = `${(this.#editCount += 1)}`
    const since = performance.now()
    this.#pending.add(since)
    const tab = this.#tabs[this.#editCount % 3]!
    // A real user's keystrokes would end idle mode before the edit.
    tab.client.host.idle.recordActivity()
    const { ok } = await tab.add(text)
    this.#pending.delete(since)
    if (ok) this.#agreed.push(text)
    this.waits.push(performance.now() - since)
  }

  /** Expects every tab to have each agreed item exactly once, and no others. */
  async check(): Promise<void> {
    const haveAll = this.#tabs.map((tab) => tab.until(({ items }) => items.length >= this.agreed))
    await within(Promise.all(haveAll), () => `not all tabs have all items in ${this.state}`)
    for (const tab of this.#tabs) expect(tab.items.toSorted(), this.#name).toEqual(this.#agreed.toSorted())
  }

  close(): void {
    for (const tab of this.#tabs) tab.close()
  }

  /** A summary of each tab's status, for failure messages. */
  get state(): string {
    const tabs = this.#tabs.map(({ items, counts, client: { status } }) => {
      const { role, term, leader, members, peers, signaling, pending } = status
      const sees = `${leader === null ? 'no leader' : 'a leader'}, ${members.length} members, ${peers.length} tabs`
      return `${role} in term ${term}, sees ${sees}, signaling ${signaling}, ${items.length} items, ${pending} pending, ${JSON.stringify(counts)}`
    })
    return `${this.#name} (${this.agreed} agreed): ${tabs.join(' | ')}`
  }
}
