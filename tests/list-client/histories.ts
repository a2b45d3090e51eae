/**
 * Random histories of a list that forks into several clusters and merges again. Each is an array of choices, so that
 * fast-check can shrink it.
 */
import fc from '../support/fast-check.ts'
import { unionOf } from '../../shared/list-client/union-plan.ts'
import type { ListDiff } from '../../shared/list-client/diff.ts'
import { LEVELS } from '../../shared/limits.ts'
import { commandId } from '../../shared/list/commands.ts'
import type { Command, CommandId, ItemId } from '../../shared/list/commands.ts'
import { sessionName } from '../../shared/replica/session-name.ts'
import { Copy } from '../supervisor/replicas.ts'

const KINDS = ['add', 'add', 'edit', 'edit', 'delete', 'restore', 'part', 'unite', 'guest'] as const
/** A union that is refused this often counts as never succeeding. */
const ATTEMPTS = 5
const CLUSTERS_MAX = 4

export interface Step {
  readonly what: (typeof KINDS)[number]
  readonly where: number
  readonly item: number
  /** The anchor of an added item, or the cluster to merge. */
  readonly other: number
}

export const histories: fc.Arbitrary<readonly Step[]> = fc.array(
  fc.record({
    what: fc.constantFrom(...KINDS),
    where: fc.nat({ max: 3 }),
    item: fc.nat({ max: 4 }),
    other: fc.nat({ max: 4 }),
  }),
  { maxLength: 16, size: 'max' },
)

interface Cluster {
  readonly copy: Copy
  /** Changes that its users have seen. */
  readonly seen: Set<CommandId>
}

interface Change {
  readonly id: CommandId
  readonly item: ItemId
  /** Null for a deletion. */
  readonly text: string | null
  /** The changes that its cluster had seen when it was agreed. */
  readonly after: ReadonlySet<CommandId>
}

export class Simulation {
  readonly #clusters: Cluster[]
  readonly #changes: Change[] = []
  readonly #listed: ListDiff['conflicts'][number][] = []
  #unions = 0

  constructor(level: number = LEVELS.max) {
    this.#clusters = [{ copy: new Copy(undefined, undefined, level), seen: new Set() }]
  }

  /** Runs a history, merges all clusters into the first, and returns the agreed texts that were lost. */
  run(history: readonly Step[]): readonly string[] {
    for (const step of history) this.#runStep(step)
    for (const from of this.#clusters.slice(1)) this.#merge(from, this.#clusters[0]!, null)
    return this.#changes
      .filter((change) => change.text !== null && !this.#isAccountedFor(change))
      .map(({ text }) => text!)
  }

  #runStep(step: Step): void {
    const at = step.where % this.#clusters.length
    const [cluster, other] = [this.#clusters[at]!, this.#clusters[step.other % this.#clusters.length]!]
    if (step.what === 'part') {
      if (this.#clusters.length < CLUSTERS_MAX) {
        this.#clusters.push({ copy: cluster.copy.clone(), seen: new Set(cluster.seen) })
      }
    } else if (step.what !== 'unite' && step.what !== 'guest') this.#edit(at, step)
    else if (other !== cluster) this.#merge(other, cluster, { ...step, what: 'edit' }, step.what === 'guest')
  }

  #edit(at: number, { what, item, other }: Step): void {
    const { copy, seen } = this.#clusters[at]!
    const ids: ItemId[] = []
    for (let slot = copy.replica.agreed.order.first; slot !== null; slot = slot.next) ids.push(slot.item.id)
    const id = ids[item % Math.max(ids.length, 1)]
    const text = `words ${this.#changes.length}`
    const command: Command | null =
      what === 'add'
        ? { type: 'add', after: ids[other % (ids.length + 1)] ?? null, text }
        : id === undefined
          ? null
          : what === 'edit'
            ? { type: 'edit', id, revision: 1, text }
            : { type: what === 'delete' ? 'delete' : 'restore', id }
    if (command === null) return
    const [session, seq] = [`t0_page-${at}`, copy.replica.lastSeq(`t0_page-${at}`) + 1]
    const result = copy.submit(session, seq, command)
    if (result?.ok !== true || what === 'restore') return
    const change = commandId(session, seq)
    this.#changes.push({ id: change, item: result.id!, text: what === 'delete' ? null : text, after: new Set(seen) })
    seen.add(change)
  }

  /**
   * `late` is an edit agreed between the comparison and the union. A guest does not store the conflicts that it finds.
   */
  #merge(from: Cluster, to: Cluster, late: Step | null, isGuest = false): void {
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const union = unionOf(from.copy.replica, to.copy.replica, 0, isGuest)
      if (!isGuest) this.#listed.push(...union.unrecorded)
      if (union.commands.length === 0) return
      if (attempt === 0 && late !== null) this.#edit(this.#clusters.indexOf(to), late)
      const result = to.copy.merge(from.copy, sessionName(to.copy.replica.time, `union-${++this.#unions}`), union)
      if (result?.ok !== true) continue
      // Texts in conflicts that a guest did not store do not count as seen in the target cluster.
      const left = isGuest
        ? union.unrecorded.flatMap(({ use }) => use.flatMap((command) => ('text' in command ? command.text : [])))
        : []
      const isLeft = (id: CommandId): boolean =>
        this.#changes.some((change) => change.id === id && left.includes(change.text ?? ''))
      for (const id of from.seen) if (!isLeft(id)) to.seen.add(id)
    }
    throw new Error('the union was refused on every attempt')
  }

  /** True if the text is on the list or in a conflict, or was replaced or deleted by a user who had seen it. */
  #isAccountedFor({ id, item, text }: Change): boolean {
    const { agreed, conflicts } = this.#clusters[0]!.copy.replica
    const isThere = agreed.view().items.some((one) => one.id === item && one.text === text)
    const isListed = [...this.#listed, ...conflicts.open].some(({ use }) =>
      use.some((command) => ('id' in command && command.id === item) || ('text' in command && command.text === text)),
    )
    return isThere || isListed || this.#changes.some((later) => later.item === item && later.after.has(id))
  }
}
