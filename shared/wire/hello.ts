/** HELLO: what a tab says about itself when a link comes up, and again whenever it changes (K3, N2). */
import { LIMITS } from '../limits.ts'
import { bool, checked, cluster, group, id, list, oneOf, orNull, packed, positive, row, text, uint } from './codec.ts'
import type { Format, Of, Row } from './codec.ts'
import { levels } from './entries.ts'
import { fields, reading, refuse, Unreadable, version } from './fields.ts'
import { pack } from './msgpack.ts'
import type { Result, WireError } from './result.ts'

const HELLO_VERSION = 1
const BUILD_MAX = 64

const HOSTED = group('hosted.', {
  node: id,
  /** How often the node was started. Its creation is the first start. */
  incarnation: positive,
  /** Random for each start. The same incarnation with another nonce means a copied profile. */
  nonce: id,
})
export type HostedNode = Of<typeof HOSTED>

export const HELLO = group('', {
  /** The wire protocols that this build supports. Two tabs can talk if their ranges overlap. */
  protocol: levels,
  build: text(BUILD_MAX),
  /** Null while the tab belongs to no cluster: it has opened a link and is looking for the others. */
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

/** Follow `late`. Each is null or missing if unknown. Values that only newer builds know are unknown, too. */
const MORE = {
  /** Helps people to tell tabs apart. */
  device: oneOf(['phone', 'tablet', 'computer', 'server']),
  /** The tab is visible to somebody. */
  seen: bool,
  /** Its main node knows a leader. Sent by builds that can unite two clusters of a list. */
  led: bool,
  /** Asks this tab, which has the list, to go on with it in another cluster. A person without a copy decided so. */
  asks: text(LIMITS.helloBytes),
  /** Somebody uses the tab, or nobody has for a while; `resting`: its nodes rest, too. Left out by builds that never rest. */
  activity: oneOf(['active', 'idle', 'resting']),
  /** The level in force in its list. Sent together with `led`. */
  level: uint,
  /** What an app shows of the person at this tab, in a form of its own. Missing for lists. */
  shows: text(LIMITS.helloBytes),
}
type More = Row<typeof MORE>
const MORE_FIELDS = Object.entries(MORE) as readonly [keyof More, Format<unknown>][]

/** `late`: the tab's timers are late, so leadership should not be handed to it. */
export type Hello = Of<typeof HELLO> & { readonly late: boolean } & { readonly [K in keyof More]?: More[K] | undefined }
export type Device = More['device']
export type Activity = More['activity']

/** At most LIMITS.helloBytes, given a person's name within LIMITS.listName and 64 hosted nodes with ids of 32 characters. */
export function encodeHello(hello: Hello): Uint8Array {
  const last = MORE_FIELDS.findLastIndex(([key]) => hello[key] !== undefined)
  const more = MORE_FIELDS.slice(0, last + 1).flatMap(([key, of]) => (hello[key] === undefined ? [null] : packed(of, hello[key])))
  return pack([...packed(HELLO, hello, HELLO_VERSION), hello.late, ...more])
}

/** Never throws. Fields after the known ones are ignored, so that a newer build can still be told that the protocols do not match. */
export function decodeHello(bytes: Uint8Array): Result<Hello, WireError> {
  return reading(bytes, LIMITS.helloBytes, readHello)
}

function readHello(value: unknown): Hello {
  if (!Array.isArray(value)) refuse('hello', 'not an array')
  version(value[0], HELLO_VERSION)
  const count = 1 + HELLO.size
  const hello = HELLO.take(fields(value.slice(0, count), 'hello', count), 1, 'hello')
  const more = MORE_FIELDS.map(([key, of], k) => [key, known(of, value, count + 1 + k)]).filter(([, one]) => one !== undefined)
  // Missing from older builds.
  const late = value.length > count && bool.take(value, count, 'late')
  return { ...hello, late, ...(Object.fromEntries(more) as Partial<More>) }
}

function known(of: Format<unknown>, all: readonly unknown[], at: number): unknown {
  // Most HELLOs lack some fields, and an exception takes longer than all the rest.
  if ((all[at] ?? null) === null) return undefined
  try {
    return of.take(all, at, '')
  } catch (error) {
    if (error instanceof Unreadable) return undefined
    throw error
  }
}
