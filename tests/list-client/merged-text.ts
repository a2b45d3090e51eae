/**
 * A model of word-level edits on a list that forks into several clusters. As in a real page, an edit carries its base
 * text, and one that is in flight during a cluster switch may be agreed in two clusters. Each item has three words, and
 * each edit replaces one.
 */
import fc from '../support/fast-check.ts'
import { unionOf } from '../../shared/list-client/union-plan.ts'
import type { Command, CommandResult, ItemId } from '../../shared/list/commands.ts'
import type { Slot } from '../../shared/list/order.ts'
import { sessionName } from '../../shared/replica/session-name.ts'
import { Copy } from '../supervisor/replicas.ts'

const KINDS = ['add', 'edit', 'edit', 'edit', 'late', 'late', 'delete', 'restore', 'part', 'unite'] as const
const PLACES = ['a', 'b', 'c'] as const
const CLUSTERS_MAX = 3
/** A union that is refused this often counts as never succeeding. */
const ATTEMPTS = 5

interface Move {
  readonly what: (typeof KINDS)[number]
  readonly where: number
  readonly item: number
  /** Selects the word to replace, and a second cluster. */
  readonly other: number
}

export const moves: fc.Arbitrary<readonly Move[]> = fc.array(
  fc.record({
    what: fc.constantFrom(...KINDS),
    where: fc.nat({ max: 2 }),
    item: fc.nat({ max: 1 }),
    other: fc.nat({ max: 5 }),
  }),
  { maxLength: 14, size: 'max' },
)

interface Cluster {
  readonly copy: Copy
  /** Words that its users have seen. */
  readonly seen: Set<string>
}

interface Change {
  readonly item: ItemId
  /** Null for a deletion. */
  readonly word: string | null
  /** The words that its author had seen. */
  readonly after: ReadonlySet<string>
}

export class MergedWords {
  readonly #clusters: Cluster[] = [{ copy: new Copy(), seen: new Set() }]
  readonly #changes: Change[] = []
  /** Words that were reported to a user: in a conflict, as overwritten, or as refused. */
  readonly #reported = new Set<string>()
  #ids = 0

  /** Runs the moves, merges all clusters into the first, and returns the agreed words that were lost. */
  run(all: readonly Move[]): readonly string[] {
    this.#runMove({ what: 'add', where: 0, item: 0, other: 0 })
    for (const move of all) this.#runMove(move)
    for (const from of this.#clusters.slice(1)) this.#merge(from, this.#clusters[0]!)
    return this.#changes.flatMap((change) =>
      change.word === null || this.#isAccountedFor(change, change.word) ? [] : change.word,
    )
  }

  #runMove({ what, where, item, other }: Move): void {
    const here = this.#clusters[where % this.#clusters.length]!
    const there = this.#clusters[other % this.#clusters.length]!
    if (what === 'add') return this.#add(here)
    if (what === 'unite') return there === here ? undefined : this.#merge(there, here)
    if (what !== 'part') return this.#change(what === 'late' ? [here, there] : [here], what, item, other)
    if (this.#clusters.length < CLUSTERS_MAX) this.#clusters.push({ copy: here.copy.clone(), seen: new Set(here.seen) })
  }

  #add(here: Cluster): void {
    const words = PLACES.map((place) => place + ++this.#ids)
    const [added] = this.#commit([here], { type: 'add', after: null, text: words.join(' ') })
    if (added?.ok === true) {
      for (const word of words) this.#record([here], { item: added.id!, word, after: new Set(here.seen) })
    }
  }

  /** `by` are the clusters that agree on the change. Its author saw the first. */
  #change(by: readonly Cluster[], what: Move['what'], at: number, other: number): void {
    const { copy, seen } = by[0]!
    const slots: Slot[] = []
    for (let slot = copy.replica.agreed.order.first; slot !== null; slot = slot.next) slots.push(slot)
    const item = slots[at % Math.max(slots.length, 1)]?.item
    if (item === undefined) return
    const { id, revision, text: was } = item
    const place = PLACES[other % PLACES.length]!
    const isEdit = what !== 'delete' && what !== 'restore'
    const word = isEdit ? place + ++this.#ids : null
    const text = word === null ? was : was.replace(new RegExp(`\\b${place}\\d+`, 'u'), word)
    const results = this.#commit(by, isEdit ? { type: 'edit', id, revision, was, text } : { type: what, id })
    if (what !== 'restore' && results.some((result) => result?.ok === true)) {
      this.#record(by, { item: id, word, after: new Set([...seen, ...was.split(' ')]) })
    }
  }

  /** Each command has a session of its own, so that several clusters can agree on it. */
  #commit(by: readonly Cluster[], command: Command): readonly (CommandResult | null)[] {
    const session = `t0_page-${++this.#ids}`
    return [...new Set(by)].map(({ copy }) => {
      const wordsNow = (): readonly string[] =>
        command.type === 'edit' ? (copy.replica.agreed.order.find(command.id)?.item.text.split(' ') ?? []) : []
      const before = wordsNow()
      const result = copy.submit(session, 1, command)
      if (result?.ok === true && result.overwrote) {
        for (const word of before) if (!wordsNow().includes(word)) this.#reported.add(word)
      }
      if (result?.ok === false && command.type === 'edit') {
        for (const word of command.text.split(' ')) this.#reported.add(word)
      }
      return result
    })
  }

  #record(by: readonly Cluster[], change: Change): void {
    this.#changes.push(change)
    if (change.word !== null) for (const { seen } of by) seen.add(change.word)
  }

  #merge(from: Cluster, to: Cluster): void {
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const union = unionOf(from.copy.replica, to.copy.replica, 0)
      const texts = union.conflicts.flatMap(({ use }) =>
        use.flatMap((command) => ('text' in command ? command.text.split(' ') : [])),
      )
      for (const word of texts) this.#reported.add(word)
      if (union.commands.length > 0) {
        to.copy.merge(from.copy, sessionName(to.copy.replica.time, `union-${++this.#ids}`), union)
      } else {
        for (const word of from.seen) to.seen.add(word)
        return
      }
    }
    throw new Error('the union was refused on every attempt')
  }

  /** True if the word is on the list or was reported, or if a user who had seen it replaced it or deleted the item. */
  #isAccountedFor({ item }: Change, word: string): boolean {
    const slot = this.#clusters[0]!.copy.replica.agreed.order.find(item)
    const isThere = slot?.deleted === false && slot.item.text.split(' ').includes(word)
    const isReplaced = (later: Change): boolean =>
      later.item === item && (later.word === null || later.word[0] === word[0]) && later.after.has(word)
    return isThere || this.#reported.has(word) || this.#changes.some(isReplaced)
  }
}
