/** HELLO: a tab's description of itself, sent when a peer link comes up and again whenever it changes (K3, N2). */
import { LIMITS } from '../limits.ts'
import { bool, checked, cluster, group, id, list, oneOf, orNull, packed, positive, row, text, uint } from './codec.ts'
import type { Format, Of, Row } from './codec.ts'
import { levels } from './entries.ts'
import { fields, decodeWith, isId, refuse, Unreadable, version } from './fields.ts'
import { bytesToHex, checksum } from './hash.ts'
import { pack } from './msgpack.ts'
import type { Result, WireError } from './result.ts'

const HELLO_VERSION = 1
const BUILD_MAX = 64

const HOSTED = group('hosted.', {
  node: id,
  /** How often the node was started. Its creation is the first start. */
  incarnation: positive,
  /** Random for each start. The same incarnation with another nonce means a cloned profile. */
  nonce: id,
})
export type HostedNode = Of<typeof HOSTED>

const KNOWN_NAME = group('names.', {
  id,
  name: text(LIMITS.listName),
  /** The person's last main node. Null for a guest, or if it was one of an earlier link. */
  node: orNull(id),
  /** Orders the entries of one person: the wall time at which a member heard this name, or later than the one before. */
  at: uint,
})
export type KnownName = Of<typeof KNOWN_NAME>
export const NAMES = list(KNOWN_NAME, LIMITS.peopleKnown)

export const HELLO = group('', {
  /** The wire protocols that this build supports. Two tabs can talk if their ranges overlap. */
  protocol: levels,
  build: text(BUILD_MAX),
  /** Null while the tab belongs to no cluster: it has opened a share link and is looking for peers. */
  cluster: orNull(cluster),
  tab: id,
  machine: id,
  person: group('person.', { id, name: text(LIMITS.listName) }),
  /** False for guests. */
  votes: bool,
  levels,
  /** The first one is the tab's main node, the only one that becomes a member. Empty while it hosts none. */
  hosted: checked(list(row('hosted', HOSTED), LIMITS.membersMax), (hosted) => {
    if (new Set(hosted.map(({ node }) => node)).size < hosted.length) refuse('hosted', 'names a node twice')
  }),
})

/**
 * Optional fields, which follow `late`. Each is null or missing if unknown. A value that only newer builds know is read
 * as unknown.
 */
const OPTIONAL = {
  /** Helps users tell tabs apart. */
  device: oneOf(['phone', 'tablet', 'computer', 'server']),
  /** True if the tab is visible. */
  seen: bool,
  /** True if the tab's main node knows a leader. Sent only by builds that can merge two clusters of a list. */
  led: bool,
  /** The tab that is asked to force a new cluster, because the sender's user decided so and the sender has no log. */
  asks: text(LIMITS.helloBytes),
  /**
   * `active`: the tab is in use. `idle`: unused for a while. `resting`: its nodes are in idle mode too. Absent in
   * builds without idle mode.
   */
  activity: oneOf(['active', 'idle', 'resting']),
  /** The current level of the sender's cluster. Sent together with `led`. */
  level: uint,
  /**
   * The app's presence data for this tab's user, in the app's own format. A list uses it to announce a replaced link.
   */
  shows: text(LIMITS.helloBytes),
  /** Identifies a room's app, so that its developer can be warned of a mix-up. Absent for lists and in older builds. */
  app: text(LIMITS.helloBytes),
  /** True if the sender is a page that keeps its room (O22). Its `device` is then `server`. */
  screen: bool,
  /** True if the sender has learned that a server has had the list's link (K50). */
  exposed: bool,
  /** True if the sender's `upgrade` fails on its room's state, so that others should lead (O4b). */
  cannotUpgrade: bool,
  /** The app's id for the user, if `person.id` cannot hold it (O30). */
  personId: text(LIMITS.personId),
  /** From a list's keeper, the names that it knows. From a page, those that its keeper lacks (K23). */
  names: NAMES,
}
type OptionalFields = Row<typeof OPTIONAL>
const OPTIONAL_FIELDS = Object.entries(OPTIONAL) as readonly [keyof OptionalFields, Format<unknown>][]

/** `late`: the tab's timers are late, so leadership should not be handed to it. */
export type Hello = Of<typeof HELLO> & { readonly late: boolean } & {
  readonly [K in keyof OptionalFields]?: OptionalFields[K] | undefined
}
export type Device = OptionalFields['device']
export type Activity = OptionalFields['activity']

/** The id by which a room knows the sender's user. */
export const personIdOf = (hello: Hello): string => hello.personId ?? hello.person.id

/** The fields for an id that the app has chosen. `person.id` must be a valid id, so it may have to be a hash. */
export function personFields(personId: string): Pick<Hello, 'person' | 'personId'> {
  if (isId(personId)) return { person: { id: personId, name: '' } }
  const id = bytesToHex(checksum(pack(personId)))
  return { person: { id, name: '' }, personId }
}

/**
 * At most LIMITS.helloBytes, given a person's name within LIMITS.listName and 64 hosted nodes with ids of 32
 * characters. `names` is left out if it does not fit.
 */
export function encodeHello(hello: Hello): Uint8Array {
  const last = OPTIONAL_FIELDS.findLastIndex(([key]) => hello[key] !== undefined)
  const optional = OPTIONAL_FIELDS.slice(0, last + 1).flatMap(([key, of]) =>
    hello[key] === undefined ? [null] : packed(of, hello[key]),
  )
  const bytes = pack([...packed(HELLO, hello, HELLO_VERSION), hello.late, ...optional])
  return bytes.length > LIMITS.helloBytes && hello.names ? encodeHello({ ...hello, names: undefined }) : bytes
}

/**
 * Never throws. Fields after the known ones are ignored, so that a newer build can still be told that the protocols do
 * not match.
 */
export function decodeHello(bytes: Uint8Array): Result<Hello, WireError> {
  return decodeWith(bytes, LIMITS.helloBytes, readHello)
}

function readHello(value: unknown): Hello {
  if (!Array.isArray(value)) refuse('hello', 'not an array')
  version(value[0], HELLO_VERSION)
  const count = 1 + HELLO.size
  const hello = HELLO.take(fields(value.slice(0, count), 'hello', count), 1, 'hello')
  const optional = OPTIONAL_FIELDS.map(([key, of], k) => [key, readOptional(of, value, count + 1 + k)]).filter(
    ([, one]) => one !== undefined,
  )
  // Older builds do not send `late`.
  const late = value.length > count && bool.take(value, count, 'late')
  return { ...hello, late, ...(Object.fromEntries(optional) as Partial<OptionalFields>) }
}

function readOptional(of: Format<unknown>, all: readonly unknown[], at: number): unknown {
  // Test for null first: most HELLOs lack some fields, and one exception costs more than decoding all the rest.
  if ((all[at] ?? null) === null) return undefined
  try {
    return of.take(all, at, '')
  } catch (error) {
    if (error instanceof Unreadable) return undefined
    throw error
  }
}
