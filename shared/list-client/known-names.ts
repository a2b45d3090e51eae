/**
 * The names of a list's people, as a table that members merge (K23). It is no part of the log, so it needs no level, and
 * a member that lacks it only shows fewer names.
 */
import { LIMITS } from '../limits.ts'
import { packed } from '../wire/codec.ts'
import { UINT_MAX } from '../wire/fields.ts'
import { NAMES, type Hello, type KnownName } from '../wire/hello.ts'
import { pack } from '../wire/msgpack.ts'

/** Newest first. An empty name is one that its person has cleared. */
export type KnownNames = readonly KnownName[]

/** A connected person's entry is renewed this often, so that a full table drops those who no longer come. */
const RENEW_MS = 24 * 60 * 60 * 1_000

/**
 * A received entry wins unless `own` has another name that is newer. For the same name it wins even if it is older, so
 * that pages adopt their keeper's time, and the next change outranks it whatever their own clocks say.
 */
export function mergeNames(own: KnownNames, received: KnownNames): KnownNames {
  const byId = new Map(own.map((entry) => [entry.id, entry]))
  for (const entry of received) if (!supersedes(byId.get(entry.id), entry)) byId.set(entry.id, entry)
  return withinLimits([...byId.values()])
}

/** Records what connected tabs say of their own users, which outranks any entry. `wall` is in ms since 1970. */
export function observeNames(names: KnownNames, hellos: readonly Hello[], wall: number): KnownNames {
  const byId = new Map(names.map((entry) => [entry.id, entry]))
  const changed = new Map<string, KnownName>()
  const confirmed = new Set<string>()
  for (const { person, hosted, votes } of hellos) {
    const known = byId.get(person.id)
    if (known === undefined && person.name === '') continue
    const node = (votes ? hosted[0]?.node : undefined) ?? known?.node ?? null
    const at = Math.min(Math.max(Math.floor(wall), (known?.at ?? 0) + 1), UINT_MAX)
    // One tab that agrees is enough. Otherwise two tabs of a person would overwrite each other.
    if (known?.name === person.name && known.node === node && wall - known.at < RENEW_MS) confirmed.add(person.id)
    else changed.set(person.id, { id: person.id, name: person.name, node, at })
  }
  for (const [id, entry] of changed) if (!confirmed.has(id)) byId.set(id, entry)
  return withinLimits([...byId.values()])
}

/** The entries of `own` that would add or change a name in `other`. */
export function namesMissingFrom(other: KnownNames, own: KnownNames): KnownNames {
  const byId = new Map(other.map((entry) => [entry.id, entry]))
  return own.filter((entry) => !byId.has(entry.id) || supersedes(entry, byId.get(entry.id)!))
}

/** The text of the fact `names`. */
export const encodeNames = (names: KnownNames): string => JSON.stringify(packed(NAMES, names)[0])

/** Empty if the text is missing, damaged or has too many entries. */
export function decodeNames(text: string | null): KnownNames {
  try {
    return mergeNames([], NAMES.take([JSON.parse(text ?? '[]')], 0, 'names'))
  } catch {
    return []
  }
}

const supersedes = (entry: KnownName | undefined, other: KnownName): boolean =>
  entry !== undefined && entry.name !== other.name && entry.at > other.at

/** The newest entries that fit into a HELLO. */
function withinLimits(names: KnownNames): KnownNames {
  const newestFirst = names.toSorted((a, b) => b.at - a.at || (a.id < b.id ? -1 : 1)).slice(0, LIMITS.peopleKnown)
  let bytes = 0
  return newestFirst.filter(
    ({ id, name, node, at }) => (bytes += pack([id, name, node, at]).length) <= LIMITS.namesBytes,
  )
}
