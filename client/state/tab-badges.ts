/**
 * Tells the tabs of one person apart: each has a number, in the order of joining, and a colour. The numbers are read from the log, so they
 * are the same in every tab. A tab whose log begins with a snapshot counts from the members in that.
 */
import type { LogMark, Membership, Memberships } from '../../shared/list-client/queries.ts'
import { hueOfTab } from '../flags.ts'
import type { BoatLook, Millis, Person, PersonId } from '../view.ts'

/** After this much log time, a browser that has one tab left counts from 1 again. */
const HOUR_MS = 3_600_000

interface Joined {
  readonly node: string
  readonly machine: string
  /** In log time. Null while it is a member. */
  readonly leftAt: Millis | null
}

export class Boats {
  #read: LogMark | null = null
  /** In the order of admission. */
  #joined: readonly Joined[] = []
  /** By node: its place among all, and its number among those of its machine. */
  #places = new Map<string, { readonly nth: number; readonly number: number }>()
  /** The nodes that this page has shown. By person, because a tab's person may become known later. */
  readonly #shown = new Map<PersonId, Set<string>>()

  /** Takes in who has come and gone since the last call. Call this before any question. The front page loads no code for logs. */
  follow(readAfter: (mark: LogMark | null) => Memberships): void {
    const { changes, isAnew, mark } = readAfter(this.#read)
    this.#read = mark
    if (!isAnew && changes.length === 0) return
    this.#joined = changes.reduce(after, isAnew ? [] : this.#joined)
    const counts = new Map<string, number>()
    this.#places = new Map()
    for (const [nth, { node, machine }] of this.#joined.entries()) {
      const number = (counts.get(machine) ?? 0) + 1
      counts.set(machine, number)
      this.#places.set(node, { nth, number })
    }
  }

  /** Notes that the person has this tab, and returns all of them. */
  note(node: string, person: PersonId): ReadonlySet<string> {
    const shown = (this.#shown.get(person) ?? new Set<string>()).add(node)
    this.#shown.set(person, shown)
    return shown
  }

  /** By the tab's node. One that is not admitted yet comes after the others. A person's only tab has no number. */
  of(node: string, { id, flag }: Person): BoatLook {
    const shown = this.note(node, id)
    if (shown.size === 1) return { hue: flag.hue, number: null }
    const nthOf = (one: string): number => this.#places.get(one)?.nth ?? this.#joined.length
    const inOrder = [...shown].toSorted((a, b) => nthOf(a) - nthOf(b))
    // Tabs that are not admitted, or are in a copy of the person's profile, must differ from the others, too.
    const number = inOrder
      .slice(0, inOrder.indexOf(node) + 1)
      .reduce((last, one) => Math.max(last + 1, this.#places.get(one)?.number ?? 0), 0)
    return { hue: hueOfTab(flag.hue, number), number }
  }
}

function after(before: readonly Joined[], { members, time }: Membership): readonly Joined[] {
  const hasSeveral = (machine: string): boolean => before.filter((one) => one.machine === machine && one.leftAt === null).length > 1
  const kept = before.filter(({ machine, leftAt }) => leftAt === null || time - leftAt < HOUR_MS || hasSeveral(machine))
  const present = new Set(members.map(({ node }) => node))
  const known = new Set(kept.map(({ node }) => node))
  return [
    ...kept.map((one) => ({ ...one, leftAt: present.has(one.node) ? null : (one.leftAt ?? time) })),
    ...members.filter(({ node }) => !known.has(node)).map(({ node, machine }) => ({ node, machine, leftAt: null })),
  ]
}
