/**
 * Gives each tab of a person a colour and a number in joining order. The numbers are derived from the log, so they are
 * the same in every tab. A tab whose log begins with a snapshot counts from the snapshot's members.
 */
import type { LogMark, Membership, Memberships } from '../../shared/list-client/queries.ts'
import { hueOfTab } from '../flags.ts'
import type { TabBadge, Millis, Person, PersonId } from '../view.ts'

/** After this much log time, a browser that has one tab left counts from 1 again. */
const HOUR_MS = 3_600_000

interface Joined {
  readonly node: string
  readonly machine: string
  /** When the node left, in log time. Null while it is a member. */
  readonly leftAt: Millis | null
}

export class Boats {
  #read: LogMark | null = null
  /** In the order of admission. */
  #joined: readonly Joined[] = []
  /** By node: its position among all nodes, and its number among those of its machine. */
  #places = new Map<string, { readonly nth: number; readonly number: number }>()
  /** The nodes that this page has shown. By person, because a tab's person may become known later. */
  readonly #shown = new Map<PersonId, Set<string>>()

  /**
   * Applies the membership changes since the last call. Call before any query. `readAfter` is injected so that the
   * front page need not load the log code.
   */
  follow(readAfter: (mark: LogMark | null) => Memberships): void {
    const { changes, isAnew, mark } = readAfter(this.#read)
    this.#read = mark
    if (!isAnew && changes.length === 0) return
    this.#joined = changes.reduce(applyMembership, isAnew ? [] : this.#joined)
    const counts = new Map<string, number>()
    this.#places = new Map()
    for (const [nth, { node, machine }] of this.#joined.entries()) {
      const number = (counts.get(machine) ?? 0) + 1
      counts.set(machine, number)
      this.#places.set(node, { nth, number })
    }
  }

  /** Records that a node belongs to a person, and returns all of that person's nodes. */
  note(node: string, person: PersonId): ReadonlySet<string> {
    const shown = (this.#shown.get(person) ?? new Set<string>()).add(node)
    this.#shown.set(person, shown)
    return shown
  }

  /**
   * The badge of the tab that runs `node`. Nodes that are not yet admitted are numbered last. A person's only tab has
   * no number.
   */
  of(node: string, { id, flag }: Person): TabBadge {
    const shown = this.note(node, id)
    if (shown.size === 1) return { hue: flag.hue, number: null }
    const nthOf = (one: string): number => this.#places.get(one)?.nth ?? this.#joined.length
    const inOrder = [...shown].toSorted((a, b) => nthOf(a) - nthOf(b))
    // Tabs that are not admitted, or that run in a clone of the person's profile, need distinct numbers too.
    const number = inOrder
      .slice(0, inOrder.indexOf(node) + 1)
      .reduce((last, one) => Math.max(last + 1, this.#places.get(one)?.number ?? 0), 0)
    return { hue: hueOfTab(flag.hue, number), number }
  }
}

function applyMembership(before: readonly Joined[], { members, time }: Membership): readonly Joined[] {
  const hasSeveral = (machine: string): boolean =>
    before.filter((one) => one.machine === machine && one.leftAt === null).length > 1
  const retained = before.filter(
    ({ machine, leftAt }) => leftAt === null || time - leftAt < HOUR_MS || hasSeveral(machine),
  )
  const present = new Set(members.map(({ node }) => node))
  const known = new Set(retained.map(({ node }) => node))
  return [
    ...retained.map((one) => ({ ...one, leftAt: present.has(one.node) ? null : (one.leftAt ?? time) })),
    ...members.filter(({ node }) => !known.has(node)).map(({ node, machine }) => ({ node, machine, leftAt: null })),
  ]
}
