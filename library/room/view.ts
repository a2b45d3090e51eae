/** What a page sees of its room. Whatever did not change stays the same object, so a view need not draw it again. */
import type { Host } from '../../shared/host/host.ts'
import { isLed } from '../../shared/host/hosted-nodes.ts'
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
import type { Names } from './known-people.ts'
import type { Waiting } from './types.ts'

/** The room's nodes in this page. */
export interface RoomLife {
  readonly replica: RoomReplica
  readonly proposals: Proposals<RoomAnswer>
  readonly host: Host
  readonly phase: Phase
  readonly lack: StorageError | null
}

export interface RoomView {
  readonly state: unknown
  readonly optimistic: unknown
  readonly people: readonly Readonly<Record<string, unknown>>[]
  readonly waiting: Waiting | null
}

interface SightOptions {
  readonly client: RoomLife
  readonly clock: Clock
  readonly names: Names
  /** Shown until the room's own state is known. */
  readonly start: unknown
  /** The id of this person, and what they show. */
  readonly me: string
  readonly shown: { readonly all: object; readonly text: string }
}

/** Elections take less. */
const PATIENCE: Millis = 1_000

export class RoomViewBuilder {
  readonly #options: SightOptions
  readonly #changed: () => void
  #seen: RoomView
  /** For which state and which commands the optimistic one was computed. */
  #expectedOf: readonly unknown[] = []
  /** Null while there is a leader. */
  #unledSince: Millis | null = null

  /** `changed`: look again, because time has passed. */
  constructor(options: SightOptions, changed: () => void) {
    this.#options = options
    this.#changed = changed
    const { start } = options
    this.#seen = { state: start, optimistic: start, people: [], waiting: null }
  }

  look(): RoomView {
    const { client, start } = this.#options
    const { replica, proposals } = client
    const state = replica.lastApplied === 0 ? start : replica.agreed
    const next = {
      state,
      optimistic: this.#optimistic(state, replica, proposals),
      people: same(this.#seen.people, this.#people()),
      waiting: same(this.#seen.waiting, this.#waiting()),
    }
    const hasChanged = (Object.keys(next) as (keyof RoomView)[]).some((key) => next[key] !== this.#seen[key])
    if (hasChanged) this.#seen = next
    return this.#seen
  }

  #optimistic(state: unknown, replica: RoomReplica, proposals: Proposals<RoomAnswer>): unknown {
    const pending = proposals.pending()
    if (pending.length === 0 || replica.lastApplied === 0) {
      this.#expectedOf = []
      return state
    }
    const of = [state, ...pending.map(({ bytes }) => bytes)]
    const isKnown = of.length === this.#expectedOf.length && of.every((one, k) => one === this.#expectedOf[k])
    if (isKnown) return this.#seen.optimistic
    this.#expectedOf = of
    return same(this.#seen.optimistic, replica.expected(pending))
  }

  /** One for each person: the tab that they look at, if there are several. A server that shows nothing is nobody. */
  #people(): RoomView['people'] {
    const { client, me, shown, names } = this.#options
    const { main, routes } = client.host
    const others = new Map<string, PeerTab>()
    for (const peer of routes.peers) {
      const { person, seen, device, shows } = peer.hello
      if (isSomebody(device, shows) && person.id !== me && (seen !== false || !others.has(person.id))) others.set(person.id, peer)
    }
    if (main !== null) names.note(routes.peers, new Set(membersOf(configurationOf(main)).map(({ node }) => node)), nameOf)
    const own = isSomebody(client.host.options.device, shown.text) ? [{ ...shown.all, id: me, isMe: true }] : []
    return [...own, ...[...others].map(([id, peer]) => ({ ...shownBy(peer), id, isMe: false }))]
  }

  #waiting(): Waiting | null {
    const { client, clock } = this.#options
    const { host, replica, phase, lack } = client
    const { main, routes } = host
    const isOlder =
      replica.stop !== null || host.refusedBy === 'protocol' || routes.peers.some(({ hello }) => hello.levels.max > replica.levels.max)
    if (isOlder || (phase.at === 'stopped' && phase.why.why !== 'storage')) return { for: 'reload' }
    if (phase.at === 'stopped' || lack !== null) return { for: 'storage' }
    const now = clock.now()
    if (isLed(main)) this.#unledSince = null
    else if (this.#unledSince === null) {
      this.#unledSince = now
      clock.wake(now + PATIENCE, this.#changed)
    }
    if (this.#unledSince === null || now - this.#unledSince < PATIENCE) return null
    return main === null || replica.lastApplied === 0 ? { for: 'anybody' } : { for: 'people', people: this.#away() }
  }

  /** The people whose browsers vote, and are not connected. */
  #away(): Extract<Waiting, { for: 'people' }>['people'] {
    const { names, client } = this.#options
    const { main, hosted, routes } = client.host
    const isHere = (node: string): boolean => hosted.some(({ id }) => id === node) || routes.tabOf(node) !== null
    const away = main === null ? [] : configurationOf(main).voters.filter(({ node }) => !isHere(node))
    const known = away.map(({ node, machine }) => names.of(node) ?? { id: routes.personOf(node)?.id ?? machine })
    return [...new Map(known.map((one) => [one.id, one])).values()]
  }
}

/** A server may be there only to keep the room. */
const isSomebody = (device: Device | undefined, shows = '{}'): boolean => device !== 'server' || shows !== '{}'

/** The value before if it is equal, and all parts of it that are. */
function same<T>(before: unknown, now: T): T {
  return patched(before, compare(before, now)) as T
}

function shownBy({ hello }: PeerTab): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(hello.shows ?? '{}')) as Readonly<Record<string, unknown>>
  } catch {
    return {}
  }
}

function nameOf(peer: PeerTab): string | undefined {
  const { name } = shownBy(peer) as { readonly name?: unknown }
  return typeof name === 'string' ? name : undefined
}
