/**
 * Builds the app's view of a room. Unchanged parts keep their object identity, so the app need not render them again.
 */
import type { Host } from '../../shared/host/host.ts'
import type { Clock, Millis } from '../../shared/host/ports.ts'
import type { Proposals } from '../../shared/host/proposals.ts'
import type { PeerTab } from '../../shared/host/routes.ts'
import type { StorageError } from '../../shared/supervisor/storage-errors.ts'
import type { Phase } from '../../shared/supervisor/options.ts'
import { configurationOf, leaderOf } from '../../shared/raft/node.ts'
import { isMember, isQuorum, membersOf } from '../../shared/raft/quorum.ts'
import { baseLevel } from '../../shared/replica/levels.ts'
import type { RoomReplica } from '../../shared/room/room-replica.ts'
import type { RoomAnswer } from '../../shared/room/payload.ts'
import { connectedPeople, parsePresence, presenceIn } from '../../shared/room/people.ts'
import { countOwnCommands } from './own-commands.ts'
import { isLeaderConnected } from './catch-up.ts'
import type { KnownPeople, KnownPerson } from './known-people.ts'
import { isSuperseded } from './newer-version.ts'
import { OptimisticState, shareEqualParts } from './optimistic-state.ts'
import { SUSPENDED_AFTER, type ServerKeeper } from './server-keeper.ts'
import type { Waiting, WaitingForServer, WhyNotKept } from './types.ts'
import { deriveWaiting, type OpeningStage } from './waiting.ts'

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
  readonly waiting: Waiting | WaitingForServer | null
  readonly online: boolean
  readonly kept: boolean
  readonly whyNotKept: WhyNotKept | null
  readonly pending: number
}

export type KeeperView = Pick<ServerKeeper, 'isKept' | 'isExpected' | 'whyNotKept' | 'wait' | 'progress' | 'runsHere'>

interface ViewOptions {
  readonly client: RoomClientApi
  readonly clock: Clock
  readonly names: KnownPeople
  /** Shown until the room's own state is known. */
  readonly start: unknown
  /** This user's person id. `shown` is their presence. */
  readonly me: string
  readonly shown: { readonly all: object; readonly text: string }
  isOnline(): boolean
  serverKeeper?(this: void): KeeperView | undefined
}

/** How long a room may lack a leader or a majority before `waiting` is set. Longer than an election takes. */
const BLOCKED_TIMEOUT: Millis = 1_000
/** Longer than a newer page takes to vote and lead, because `openRoom` stops waiting for `onPeople` then. */
const UPGRADE_TIMEOUT: Millis = 3_000

/** Tells whether a condition has held for `timeout` without a break. */
class BlockedTimer {
  readonly #clock: Clock
  readonly #timeout: Millis
  readonly #changed: () => void
  /** Null while the condition does not hold. */
  #blocked: { readonly isOverdue: boolean } | null = null

  constructor(clock: Clock, timeout: Millis, changed: () => void) {
    this.#clock = clock
    this.#timeout = timeout
    this.#changed = changed
  }

  get isOverdue(): boolean {
    return this.#blocked?.isOverdue === true
  }

  update(isBlocked: boolean): void {
    if (!isBlocked) this.#blocked = null
    else if (this.#blocked === null) this.#startTimeout(true)
  }

  #startTimeout(mayRestart: boolean): void {
    const clock = this.#clock
    const [blocked, dueAt] = [{ isOverdue: false }, clock.now() + this.#timeout]
    this.#blocked = blocked
    clock.wake(dueAt, () => {
      if (this.#blocked !== blocked) return
      // After a suspension the state is stale, and must not invite `goOn`. A throttled page's timers are always late.
      if (mayRestart && clock.now() - dueAt > SUSPENDED_AFTER) return this.#startTimeout(false)
      blocked.isOverdue = true
      this.#changed()
    })
  }
}

export class RoomViewBuilder {
  readonly #options: ViewOptions
  #view: RoomView
  readonly #optimistic: OptimisticState
  /** Runs while there is no leader with a majority. */
  readonly #quorumTimer: BlockedTimer
  /** Runs while no leader can run the commands of this version (O4a). */
  readonly #upgradeTimer: BlockedTimer

  /** `changed` is called when the view may have changed because time has passed. */
  constructor(options: ViewOptions, changed: () => void) {
    this.#options = options
    const { start, clock } = options
    this.#quorumTimer = new BlockedTimer(clock, BLOCKED_TIMEOUT, changed)
    this.#upgradeTimer = new BlockedTimer(clock, UPGRADE_TIMEOUT, changed)
    this.#optimistic = new OptimisticState(
      (commands, state) => options.client.replica.expected(commands, state),
      clock,
      changed,
    )
    const status = { waiting: null, online: true, kept: false, whyNotKept: null, pending: 0 }
    this.#view = { state: start, optimistic: start, people: [], me: {}, ...status }
  }

  view(stage: OpeningStage): RoomView {
    const { client, start, shown, me: id } = this.#options
    const { replica, proposals } = client
    const state = replica.lastApplied === 0 ? start : replica.agreed
    const me = shareEqualParts(this.#view.me, Object.freeze({ ...shown.all, id, isMe: true }))
    const people = shareEqualParts(this.#view.people, this.#people(me))
    const [pending, keeper] = [proposals.pending(), this.#options.serverKeeper?.()]
    // Until this member has caught up, its state may lack commands that the server has.
    const kept = stage === 'current' && keeper?.isKept === true
    const next = {
      state,
      optimistic: this.#optimistic.of(state, replica.lastApplied === 0 ? [] : pending),
      people,
      me: people.find(({ isMe }) => isMe) ?? me,
      waiting: shareEqualParts(this.#view.waiting, this.#waiting(stage)),
      online: this.#options.isOnline(),
      kept,
      whyNotKept: kept ? null : (keeper?.whyNotKept ?? null),
      pending: countOwnCommands(pending, client.host.options.person.id),
    }
    const hasChanged = (Object.keys(next) as (keyof RoomView)[]).some((key) => next[key] !== this.#view[key])
    if (hasChanged) this.#view = next
    return this.#view
  }

  /** One entry per person, preferring their visible tab. Servers without presence are omitted. */
  #people(own: RoomView['me']): RoomView['people'] {
    const { client, me, names } = this.#options
    const { main, routes } = client.host
    if (main !== null) {
      names.update(routes.peers, new Set(membersOf(configurationOf(main)).map(({ node }) => node)), nameOf)
    }
    return [...connectedPeople(client.host)].map(([id, presence]) =>
      id === me ? own : { ...parsePresence(presence), id, isMe: false },
    )
  }

  #waiting(stage: OpeningStage): RoomView['waiting'] {
    const { client } = this.#options
    const { host, replica, phase, storageError } = client
    const stop = phase.at === 'stopped' ? phase.why.why : null
    const isOlder = replica.stop !== null || host.refusedBy === 'protocol' || isSuperseded(client)
    this.#quorumTimer.update(stop === null && !this.#canAgree(stage === 'current'))
    this.#upgradeTimer.update(stage === 'current' && baseLevel(replica.level) < baseLevel(replica.offeredLevels.max))
    return deriveWaiting({
      needsReload: isOlder || (stop !== null && stop !== 'storage'),
      hasStorageError: stop === 'storage' || storageError !== null,
      stage,
      isBlocked: this.#quorumTimer.isOverdue,
      awaitsUpgrade: this.#upgradeTimer.isOverdue,
      isUnauthorized: host.options.transport.isUnauthorized === true,
      keeperWait: this.#options.serverKeeper?.()?.wait ?? null,
      hasState: host.main !== null && replica.lastApplied > 0,
      absentPeople: () => this.#absentPeople(),
    })
  }

  /** A leader of two voters never steps down, so knowing a leader is not enough. */
  #canAgree(isCaughtUp: boolean): boolean {
    const { host } = this.#options.client
    const { main, routes } = host
    const leader = main === null ? null : leaderOf(main)
    const isJoining = !isCaughtUp || main === null || !isMember(configurationOf(main), main.id)
    if (main === null || leader === null) return isJoining && isLeaderConnected(host)
    // A follower need not have links to all voters, so it misses only those whose link it has lost.
    const isUnmet = (voter: string): boolean => leader !== main.id && routes.personOf(voter) === null
    return isQuorum(configurationOf(main), (voter) => this.#isConnected(voter) || isUnmet(voter))
  }

  #isConnected(node: string): boolean {
    const { hosted, routes } = this.#options.client.host
    return hosted.some(({ id }) => id === node) || routes.tabOf(node) !== null
  }

  /** The people whose voters are not connected. A keeper is none. */
  #absentPeople(): Extract<Waiting, { for: 'people' }>['people'] {
    const { names, client } = this.#options
    const { main, routes } = client.host
    const voters = main === null ? [] : configurationOf(main).voters
    const away = voters.filter(({ node }) => !this.#isConnected(node))
    const known = away.map(
      ({ node, machine }): KnownPerson => names.of(node) ?? { id: routes.personOf(node)?.id ?? machine },
    )
    // This browser may not have met the server's keeper, or only with a build that took it for a person.
    const isKeeperAlone = voters.length === 1 && this.#options.serverKeeper?.()?.isExpected === true
    const people = known.filter(({ name, isKeeper = isKeeperAlone && name === undefined }) => !isKeeper)
    return [...new Map(people.map((one) => [one.id, one])).values()]
  }
}

function nameOf({ hello }: PeerTab): string | undefined {
  const { name } = parsePresence(presenceIn(hello))
  return typeof name === 'string' ? name : undefined
}
