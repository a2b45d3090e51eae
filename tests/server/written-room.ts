/** Three people who write one list, each in a browser of their own. It remembers what was agreed, and can say what is missing. */
import { expect } from 'vitest'
import { openDirect } from '../support/direct-links.ts'
import { NodeBrowser, type NodeTab } from '../support/node-tab.ts'

/** Nothing takes so long, however busy this computer is. */
const PATIENCE_MS = 90_000

/** Rejects if the work hangs, and says what is missing. */
export async function within<T>(work: Promise<T>, missing: () => string): Promise<T> {
  let timer: NodeJS.Timeout | undefined
  const hangs = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`after ${PATIENCE_MS / 1_000} s: ${missing()}`)), PATIENCE_MS)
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
  #asked = 0
  /** When each pending edit was made. */
  readonly #pending = new Set<number>()

  private constructor(name: string, tabs: readonly NodeTab[]) {
    this.#name = name
    this.#tabs = tabs
  }

  /** Returns once all three are members. Without direct links, as in some networks, everything passes the servers. */
  static async open(name: string, port: number, isDirect: boolean): Promise<WrittenRoom> {
    const browsers = Array.from({ length: 3 }, () => new NodeBrowser(port, isDirect ? { openChannel: openDirect } : {}))
    const secret = await browsers[0]!.found()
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

  /** For how long its oldest pending edit has waited, in milliseconds. */
  get waitsFor(): number {
    return performance.now() - Math.min(performance.now(), ...this.#pending)
  }

  /** One after the other writes an item. */
  async write(): Promise<void> {
    const text = `${(this.#asked += 1)}`
    const since = performance.now()
    this.#pending.add(since)
    const tab = this.#tabs[this.#asked % 3]!
    // Keys come before an edit, and end a rest.
    tab.client.host.resting.use()
    const { ok } = await tab.add(text)
    this.#pending.delete(since)
    if (ok) this.#agreed.push(text)
    this.waits.push(performance.now() - since)
  }

  /** Everything that was agreed is in every tab, once, and nothing else. */
  async check(): Promise<void> {
    const haveAll = this.#tabs.map((tab) => tab.until(({ items }) => items.length >= this.agreed))
    await within(Promise.all(haveAll), () => `not all tabs have all items in ${this.state}`)
    for (const tab of this.#tabs) expect(tab.items.toSorted(), this.#name).toEqual(this.#agreed.toSorted())
  }

  close(): void {
    for (const tab of this.#tabs) tab.close()
  }

  /** What each tab knows, for messages. */
  get state(): string {
    const tabs = this.#tabs.map(({ items, counts, client: { status } }) => {
      const { role, term, leader, members, peers, signaling, pending } = status
      const sees = `${leader === null ? 'no leader' : 'a leader'}, ${members.length} members, ${peers.length} tabs`
      return `${role} in term ${term}, sees ${sees}, signaling ${signaling}, ${items.length} items, ${pending} pending, ${JSON.stringify(counts)}`
    })
    return `${this.#name} (${this.agreed} agreed): ${tabs.join(' | ')}`
  }
}
