/** Builds the app's view of a room. Unchanged parts keep their object identity, so the app need not render them again. */
import type { Host } from '../../shared/host/host.ts'
import { hasKnownLeader } from '../../shared/host/hosted-nodes.ts'
import type { Clock, Millis } from '../../shared/host/ports.ts'
import type { Proposals } from '../../shared/host/proposals.ts'
import type { PeerTab } from '../../shared/host/routes.ts'
import type { StorageError } from '../../shared/supervisor/storage-errors.ts'
import type { Phase } from '../../shared/supervisor/options.ts'
import { configurationOf } from '../../shared/raft/node.ts'
import { membersOf } from '../../shared/raft/quorum.ts'
import type { RoomReplica } from '../../shared/room/room-replica.ts'
import { compare, patched } from '../../shared/room/patch.ts'
import type { RoomAnswer } from '../../shared/room/payload.ts'
import type { Device } from '../../shared/wire/hello.ts'
import type { KnownPeople } from './known-people.ts'
import type { Waiting } from './types.ts'
import { baseLevel } from '../../shared/replica/levels.ts'

/** The parts of the room's cluster client that the view reads. */
export interface RoomClientApi {
  readonly replica: RoomReplica
  readonly proposals: Proposals<RoomAnswer>
  readonly host: Host
  readonly phase: Phase
  readonly storageError: StorageError | null
}

export interface RoomView {
  readonly state: unknown
  readonly optimistic: unknown
  readonly people: readonly Readonly<Record<string, unknown>>[]
  readonly me: Readonly<Record<string, unknown>>
  readonly waiting: Waiting | null
}

interface ViewOptions {
  readonly client: RoomClientApi
  readonly clock: Clock
  readonly names: KnownPeople
  /** Shown until the room's own state is known. */
  readonly start: unknown
  /** This user's person id. `shown` is their presence. */
  readonly me: string
  readonly shown: { readonly all: object; readonly text: string }
}

/** How long a room may be leaderless before `waiting` is set. Longer than an election takes. */
const LEADERLESS_TIMEOUT: Millis = 1_000

export class RoomViewBuilder {
  readonly #options: ViewOptions
  readonly #changed: () => void
  #view: RoomView
  /** The state and the pending commands from which the optimistic state was computed. */
  #optimisticInputs: readonly unknown[] = []
  /** Null while there is a leader. */
  #leaderlessSince: Millis | null = null

  /** `changed` is called when the view may have changed because time has passed. */
  constructor(options: ViewOptions, changed: () => void) {
    this.#options = options
    this.#changed = changed
    const { start } = options
    this.#view = { state: start, optimistic: start, people: [], me: {}, waiting: null }
  }

  view(): RoomView {
    const { client, start, shown, me: id } = this.#options
    const { replica, proposals } = client
    const state = replica.lastApplied === 0 ? start : replica.agreed
    const me = shareEqualParts(this.#view.me, Object.freeze({ ...shown.all, id, isMe: true }))
    const people = shareEqualParts(this.#view.people, this.#people(me))
    const next = {
      state,
      optimistic: this.#optimistic(state, replica, proposals),
      people,
      me: people.find(({ isMe }) => isMe) ?? me,
      waiting: shareEqualParts(this.#view.waiting, this.#waiting()),
    }
    const hasChanged = (Object.keys(next) as (keyof RoomView)[]).some((key) => next[key] !== this.#view[key])
    if (hasChanged) this.#view = next
    return this.#view
  }

  #optimistic(state: unknown, replica: RoomReplica, proposals: Proposals<RoomAnswer>): unknown {
    const pending = proposals.pending()
    if (pending.length === 0 || replica.lastApplied === 0) {
      this.#optimisticInputs = []
      return state
    }
    const of = [state, ...pending.map(({ bytes }) => bytes)]
    const isKnown = of.length === this.#optimisticInputs.length && of.every((one, k) => one === this.#optimisticInputs[k])
    if (isKnown) return this.#view.optimistic
    this.#optimisticInputs = of
    return shareEqualParts(this.#view.optimistic, replica.expected(pending))
  }

  /** One entry per person, preferring their visible tab. Servers without presence are omitted. */
  #people(own: RoomView['me']): RoomView['people'] {
    const { client, me, shown, names } = this.#options
    const { main, routes } = client.host
    const others = new Map<string, PeerTab>()
    for (const peer of routes.peers) {
      const { person, seen, device, shows } = peer.hello
      if (isPerson(device, shows) && person.id !== me && (seen !== false || !others.has(person.id))) others.set(person.id, peer)
    }
    if (main !== null) names.update(routes.peers, new Set(membersOf(configurationOf(main)).map(({ node }) => node)), nameOf)
    const listed = [...others].map(([id, peer]) => ({ ...presenceOf(peer), id, isMe: false }))
    return isPerson(client.host.options.device, shown.text) ? [own, ...listed] : listed
  }

  #waiting(): Waiting | null {
    const { client, clock } = this.#options
    const { host, replica, phase, storageError } = client
    const { main, routes } = host
    const isOlder =
      replica.stop !== null ||
      host.refusedBy === 'protocol' ||
      routes.peers.some(({ hello }) => baseLevel(hello.levels.max) > baseLevel(replica.levels.max))
    if (isOlder || (phase.at === 'stopped' && phase.why.why !== 'storage')) return { for: 'reload' }
    if (phase.at === 'stopped' || storageError !== null) return { for: 'storage' }
    const now = clock.now()
    if (hasKnownLeader(main)) this.#leaderlessSince = null
    else if (this.#leaderlessSince === null) {
      this.#leaderlessSince = now
      clock.wake(now + LEADERLESS_TIMEOUT, this.#changed)
    }
    if (this.#leaderlessSince === null || now - this.#leaderlessSince < LEADERLESS_TIMEOUT) return null
    return main === null || replica.lastApplied === 0 ? { for: 'anybody' } : { for: 'people', people: this.#absentPeople() }
  }

  /** The people whose voters are not connected. */
  #absentPeople(): Extract<Waiting, { for: 'people' }>['people'] {
    const { names, client } = this.#options
    const { main, hosted, routes } = client.host
    const isHere = (node: string): boolean => hosted.some(({ id }) => id === node) || routes.tabOf(node) !== null
    const away = main === null ? [] : configurationOf(main).voters.filter(({ node }) => !isHere(node))
    const known = away.map(({ node, machine }) => names.of(node) ?? { id: routes.personOf(node)?.id ?? machine })
    return [...new Map(known.map((one) => [one.id, one])).values()]
  }
}

/** A server member without presence only stores the room, so it is not listed as a person. */
const isPerson = (device: Device | undefined, shows = '{}'): boolean => device !== 'server' || shows !== '{}'

/** Structural sharing: returns `now`, reusing every equal part of `before`. */
function shareEqualParts<T>(before: unknown, now: T): T {
  return patched(before, compare(before, now)) as T
}

function presenceOf({ hello }: PeerTab): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(hello.shows ?? '{}')) as Readonly<Record<string, unknown>>
  } catch {
    return {}
  }
}

function nameOf(peer: PeerTab): string | undefined {
  const { name } = presenceOf(peer) as { readonly name?: unknown }
  return typeof name === 'string' ? name : undefined
}
