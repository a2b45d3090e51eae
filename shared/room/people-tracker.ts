/** Tracks who is in a room for `onPeople`, and smooths out reloads, leader changes and typing (O14). */
import type { HostContext } from '../host/host-context.ts'
import type { Millis, TabId } from '../host/ports.ts'
import { LIMITS } from '../limits.ts'
import { isFrozenWithin } from './draft.ts'
import { connectedPeople, parsePresence } from './people.ts'
import type { ListedPerson, Person } from './rules.ts'
import { idInKey, personKey } from './schedule.ts'

/** How long a person may be disconnected before they count as gone. A reload takes less. */
export const GRACE: Millis = 5_000
/** How long a new name must stay the same before it counts. */
const RENAME_AFTER: Millis = 1_000

interface SeenPerson extends ListedPerson {
  readonly presence: string
  readonly renamedAt: Millis
  /** Infinity while the person is connected. */
  leftAt: Millis
}

export class PeopleTracker {
  /** When the result of the last `changes` may change without any event. */
  wakeAt: Millis = Infinity
  readonly #seen = new Map<string, SeenPerson>()
  #term = ''
  #termSince: Millis = 0
  /** The tabs of the room to which a keeper has not been connected yet. Null for other members, which cannot know. */
  #unmet: readonly TabId[] | null = null

  /**
   * A tracker for the keeper that this tab is about to run, which knows whom this one has seen. Once it is connected to
   * `tabs`, nobody else is about to connect (O26c).
   */
  forKeeper(tabs: readonly TabId[]): PeopleTracker {
    const tracker = new PeopleTracker()
    for (const [id, seen] of this.#seen) tracker.#seen.set(id, { ...seen })
    tracker.#unmet = tabs
    return tracker
  }

  /**
   * The people in order of arrival, if they differ from those with the `handled` keys. Followers call it too, so that
   * they know what a person showed who is disconnected when they begin to lead.
   */
  changes(host: HostContext, handled: readonly string[]): readonly ListedPerson[] | null {
    const now = host.options.clock.now()
    const keys = new Map(handled.map((key) => [idInKey(key), key]))
    this.#observe(host, keys, now)
    this.wakeAt = Infinity
    const hasPassed = (time: Millis): boolean => {
      if (time > now) this.wakeAt = Math.min(this.wakeAt, time)
      return time <= now
    }
    // A new leader may not have connected to everybody yet, so the grace period starts again.
    const since = this.#unmet?.length === 0 ? -Infinity : this.#termSince
    const staying = [...keys.keys()].filter(
      (id) => !hasPassed(Math.max(this.#seen.get(id)?.leftAt ?? -Infinity, since) + GRACE),
    )
    const arrived = [...this.#seen].filter(([id, { leftAt }]) => !keys.has(id) && leftAt === Infinity).map(([id]) => id)
    const listed = [...staying, ...arrived].flatMap((id) => this.#seen.get(id) ?? [])
    // Presence is not stored, so wait for a person whom this tab has never seen.
    if (listed.length < staying.length + arrived.length) return null
    const isRenamed = listed.some(
      ({ key, person, renamedAt }) => key !== keys.get(person.id) && hasPassed(renamedAt + RENAME_AFTER),
    )
    return isRenamed || arrived.length > 0 || staying.length < keys.size ? listed : null
  }

  #observe(host: HostContext, handled: ReadonlyMap<string, string>, now: Millis): void {
    const term = `${host.cluster} ${host.hosted.find(({ role }) => role.name === 'leader')?.currentTerm}`
    if (term !== this.#term) [this.#term, this.#termSince] = [term, now]
    this.#unmet &&= this.#unmet.filter((tab) => host.routes.peer(tab) === null)
    const connected = connectedPeople(host)
    for (const [id, seen] of this.#seen) {
      seen.leftAt = connected.has(id) ? Infinity : Math.min(seen.leftAt, now)
      if (now >= seen.leftAt + GRACE && !handled.has(id)) this.#seen.delete(id)
    }
    for (const [id, presence] of connected) {
      const before = this.#seen.get(id)
      if (before?.presence === presence) continue
      const person: Person = { ...parsePresence(presence), id }
      isFrozenWithin(person, LIMITS.roomDepth)
      const key = before !== undefined && before.person['name'] === person['name'] ? before.key : personKey(person)
      this.#seen.set(id, {
        key,
        person,
        presence,
        renamedAt: before?.key === key ? before.renamedAt : now,
        leftAt: Infinity,
      })
    }
  }
}
