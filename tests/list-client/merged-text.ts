/**
 * People who edit a list that goes on in several clusters, as pages do it: an edit says which text it changed, and one that is under way
 * when its tab moves may be agreed in two clusters. Each item has three words, and each edit replaces one of them.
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
/** A union that was refused this often is refused for ever. */
const ATTEMPTS = 5

interface Move {
  readonly what: (typeof KINDS)[number]
  readonly where: number
  readonly item: number
  /** The word to replace, and another cluster. */
  readonly other: number
}

export const moves: fc.Arbitrary<readonly Move[]> = fc.array(
  fc.record({ what: fc.constantFrom(...KINDS), where: fc.nat({ max: 2 }), item: fc.nat({ max: 1 }), other: fc.nat({ max: 5 }) }),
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
  /** What its author had seen. */
  readonly after: ReadonlySet<string>
}

export class MergedWords {
  readonly #clusters: Cluster[] = [{ copy: new Copy(), seen: new Set() }]
  readonly #changes: Change[] = []
  /** Words in conflicts, and those of which a page tells its user that they were replaced or refused. */
  readonly #told = new Set<string>()
  #ids = 0

  /** Brings all clusters together in the first, and returns the words that were agreed and are lost. */
  run(all: readonly Move[]): readonly string[] {
    this.#take({ what: 'add', where: 0, item: 0, other: 0 })
    for (const move of all) this.#take(move)
    for (const from of this.#clusters.slice(1)) this.#unite(from, this.#clusters[0]!)
    return this.#changes.flatMap((change) => (change.word === null || this.#isAccountedFor(change, change.word) ? [] : change.word))
  }

  #take({ what, where, item, other }: Move): void {
    const here = this.#clusters[where % this.#clusters.length]!
    const there = this.#clusters[other % this.#clusters.length]!
    if (what === 'add') return this.#add(here)
    if (what === 'unite') return there === here ? undefined : this.#unite(there, here)
    if (what !== 'part') return this.#change(what === 'late' ? [here, there] : [here], what, item, other)
    if (this.#clusters.length < CLUSTERS_MAX) this.#clusters.push({ copy: here.copy.clone(), seen: new Set(here.seen) })
  }

  #add(here: Cluster): void {
    const words = PLACES.map((place) => place + ++this.#ids)
    const [added] = this.#give([here], { type: 'add', after: null, text: words.join(' ') })
    if (added?.ok === true) for (const word of words) this.#note([here], { item: added.id!, word, after: new Set(here.seen) })
  }

  /** `by`: the clusters that agree on it. Its author saw the first. */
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
    const results = this.#give(by, isEdit ? { type: 'edit', id, revision, was, text } : { type: what, id })
    if (what !== 'restore' && results.some((result) => result?.ok === true))
      this.#note(by, { item: id, word, after: new Set([...seen, ...was.split(' ')]) })
  }

  /** Each command has a session of its own, so that several clusters can agree on it. */
  #give(by: readonly Cluster[], command: Command): readonly (CommandResult | null)[] {
    const session = `t0_page-${++this.#ids}`
    return [...new Set(by)].map(({ copy }) => {
      const wordsNow = (): readonly string[] =>
        command.type === 'edit' ? (copy.replica.agreed.order.find(command.id)?.item.text.split(' ') ?? []) : []
      const before = wordsNow()
      const result = copy.give(session, 1, command)
      if (result?.ok === true && result.overwrote) for (const word of before) if (!wordsNow().includes(word)) this.#told.add(word)
      if (result?.ok === false && command.type === 'edit') for (const word of command.text.split(' ')) this.#told.add(word)
      return result
    })
  }

  #note(by: readonly Cluster[], change: Change): void {
    this.#changes.push(change)
    if (change.word !== null) for (const { seen } of by) seen.add(change.word)
  }

  #unite(from: Cluster, to: Cluster): void {
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const union = unionOf(from.copy.replica, to.copy.replica, 0)
      const texts = union.conflicts.flatMap(({ use }) => use.flatMap((command) => ('text' in command ? command.text.split(' ') : [])))
      for (const word of texts) this.#told.add(word)
      if (union.commands.length > 0) to.copy.unite(from.copy, sessionName(to.copy.replica.time, `union-${++this.#ids}`), union)
      else {
        for (const word of from.seen) to.seen.add(word)
        return
      }
    }
    throw new Error('a copy that never comes in')
  }

  /** It is on the list, or somebody was told of it, or somebody who had seen it replaced it or deleted the item. */
  #isAccountedFor({ item }: Change, word: string): boolean {
    const slot = this.#clusters[0]!.copy.replica.agreed.order.find(item)
    const isThere = slot?.deleted === false && slot.item.text.split(' ').includes(word)
    const isReplaced = (later: Change): boolean =>
      later.item === item && (later.word === null || later.word[0] === word[0]) && later.after.has(word)
    return isThere || this.#told.has(word) || this.#changes.some(isReplaced)
  }
}
