/**
 * Has tabs concurrently take, give back, take over and read items, and records the history for a linearizability check.
 */
import type { ConsoleItem, Flotilla } from '../../client/tab/console.ts'
import type { Command, CommandId, CommandResult, ItemId } from '../../shared/list/commands.ts'
import { History, seenOf } from '../../shared/sim/client-history.ts'
import type { Tab } from './tab.ts'

declare const flotilla: Flotilla
declare global {
  interface Window {
    /** Returns the next value of a logical clock that all tabs share. */
    moment?: () => Promise<number>
  }
}

interface Call {
  readonly called: number
  readonly returned: number
}
interface Recorded extends Call {
  readonly id: CommandId
  readonly command: Command
  readonly result: CommandResult
}
interface RecordedRead extends Call {
  readonly item: ItemId
  readonly seen: ConsoleItem | null
}
type Event = readonly [moment: number, happens: () => void]

export class RecordedTakes {
  readonly takes: Recorded[] = []
  readonly looks: RecordedRead[] = []
  #moment = 0

  /**
   * Gives the tabs a shared logical clock. An operation takes effect between the clock values that its tab reads before
   * and after it.
   */
  async watch(tabs: readonly Tab[]): Promise<void> {
    await Promise.all(tabs.map(({ page }) => page.exposeFunction('moment', () => ++this.#moment)))
  }

  /**
   * The tab takes and reads each item in order. Depending on `seed`, it then gives the item back, takes it over, or
   * leaves it.
   */
  async run({ page }: Tab, items: readonly ItemId[], seed: number): Promise<void> {
    const [takes, looks] = await page.evaluate(
      async ([items, seed]) => {
        const [takes, looks]: [Recorded[], RecordedRead[]] = [[], []]
        const take = async (item: string, taken: boolean, from: string | null): Promise<Recorded> => {
          const called = await window.moment!()
          const pending = taken ? flotilla.take(item, from) : flotilla.giveBack(item, from!)
          const { session, seq } = flotilla.pending().at(-1)!
          const result = (await pending) as CommandResult
          const recorded = {
            id: `${session}.${seq}`,
            command: { type: 'take', id: item, taken, from } as const,
            result,
            called,
            returned: await window.moment!(),
          }
          takes.push(recorded)
          return recorded
        }
        for (const [nth, item] of items.entries()) {
          const { id, result } = await take(item, true, null)
          const called = await window.moment!()
          const read = await flotilla.read()
          const seen = (read.ok && read.items.find((one) => one.id === item)) || null
          looks.push({ item, seen, called, returned: await window.moment!() })
          if (result.ok && (nth + seed) % 3 === 0) await take(item, false, id)
          if (!result.ok && (nth + seed) % 3 === 1 && seen?.holder !== undefined) await take(item, true, seen.holder)
        }
        return [takes, looks] as const
      },
      [items, seed] as const,
    )
    this.takes.push(...takes)
    this.looks.push(...looks)
  }

  /** Builds the history. `added` are the items as they were before the recording began. */
  history(added: readonly ConsoleItem[]): History {
    const history = new History()
    for (const { id, text, revision } of added) {
      history.recordCall(id, { type: 'add', after: null, text })
      history.recordResult(id, { ok: true, id, revision, overwrote: false })
    }
    const calls = new Map<RecordedRead, number>()
    const events: Event[] = [
      ...this.takes.flatMap(({ id, command, result, called, returned }): Event[] => [
        [called, () => history.recordCall(id, command)],
        [returned, () => history.recordResult(id, result)],
      ]),
      ...this.looks.flatMap((look): Event[] => [
        [look.called, () => calls.set(look, history.now())],
        [look.returned, () => history.recordRead(look.item, seenOf(look.seen), { called: calls.get(look)!, at: 0 })],
      ]),
    ]
    for (const [, happens] of events.toSorted(([one], [other]) => one - other)) happens()
    return history
  }
}
