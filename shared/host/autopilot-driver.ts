/** Calls the autopilot with what the other tabs reported, about twice in each heartbeat interval. */
import { autopilot, handOver } from '../autopilot/autopilot.ts'
import type { Advice, Surroundings, TabSeen } from '../autopilot/member-health.ts'
import type { Farewell } from '../raft/messages.ts'
import { configurationOf } from '../raft/node.ts'
import type { RaftNode } from '../raft/node.ts'
import { leastPace } from '../raft/adaptive-timeout.ts'
import type { Index } from '../raft/types.ts'
import type { Hello } from '../wire/hello.ts'
import { LIMITS, TIMES } from '../limits.ts'
import type { Clock, Millis, NodeId } from './ports.ts'
import { TimerLag, STAYS_LATE } from './timer-lag.ts'
import type { Routes } from './routes.ts'
import type { Ticks } from './ticker.ts'

const RETRY_MS: Millis = 1_000
/** Leadership is handed over only after this long without edits, because edits wait during a transfer. */
const CALM_MS: Millis = 2_000

export class AutopilotDriver {
  readonly #punctuality: TimerLag
  readonly #farewells = new Map<NodeId, Millis>()
  #askedAt: Millis = -Infinity
  /** The last index of the log, and since when it has been the last. */
  #end: { readonly index: Index; readonly since: Millis } = { index: 0, since: -Infinity }
  #handedOverAt: Millis = -Infinity

  /** `changed` is called when this tab becomes late or punctual. */
  constructor(clock: Clock, ticks: Ticks, changed: () => void) {
    this.#punctuality = new TimerLag(clock, ticks, changed)
  }

  get isLate(): boolean {
    return this.#punctuality.isLate
  }

  /** A farewell is ignored if the node has been started again since. */
  hearFarewell({ nodes }: Farewell, routes: Routes, now: Millis): void {
    for (const { node, incarnation } of nodes) {
      if (incarnation >= routes.incarnationOf(node)) this.#farewells.set(node, now)
    }
  }

  /** What the leader should do next. Null if there is nothing to do, or if it was asked a moment ago. */
  advise(
    node: RaftNode,
    tabs: () => readonly TabSeen[],
    applied: Pick<Surroundings, 'level' | 'editedBy' | 'cannotStore'> & { readonly completing?: unknown },
    now: Millis,
  ): Advice | null {
    this.#punctuality.tolerance = (TIMES.heartbeat * leastPace(node)) / node.settings.electionMin
    // At rest answers come within moments of each other, and then none for seconds.
    if (node.role.name !== 'leader' || (!node.rests && now - this.#askedAt < TIMES.heartbeat / 2)) return null
    this.#askedAt = now
    const { votersMax, membersMax } = LIMITS
    const { lastIndex } = node.log
    if (lastIndex !== this.#end.index) this.#end = { index: lastIndex, since: now }
    const editedBy = now - this.#end.since < CALM_MS ? null : (applied.editedBy ?? null)
    const around = {
      now,
      tabs: applied.completing === undefined ? tabs() : tabs().map(asStaying),
      farewells: this.#farewells,
      votersMax,
      membersMax,
      ...applied,
      editedBy,
    }
    const next = handOver(node, applied.completing !== undefined ? givingWay(node, around) : around)
    const isToKeeper = next?.type === 'transfer' && around.tabs.some((tab) => tab.isKeeper === true && tab.hosted.includes(next.to))
    // A leader whose tab gets hidden hands over at once, and tries again soon if that failed. A keeper that was started again should not wait.
    const rest = around.tabs[0]?.seen === false || isToKeeper ? RETRY_MS : STAYS_LATE
    return autopilot(node, around) ?? this.#handOver(next, now, rest)
  }

  /** Not often: proposals wait during a transfer, and the target may fail to become leader. */
  #handOver(advice: Advice | null, now: Millis, rest: Millis): Advice | null {
    if (advice === null || now - this.#handedOverAt < rest) return null
    this.#handedOverAt = now
    return advice
  }
}

/** In a room, a program in Node without a folder is never seen, although it stays. */
const asStaying = (tab: TabSeen): TabSeen => ({ ...tab, isLeaving: false })

/** True for the keeper of a list that is shutting down, or was told to stop keeping it. */
export const isLeavingServer = ({ device, seen }: Pick<Hello, 'device' | 'seen'>): boolean => device === 'server' && seen === false

/** Where the leader completes the commands, the newest version should lead. An older leader counts as late, and only the newest may follow. */
function givingWay(node: RaftNode, around: Surroundings): Surroundings {
  const { voters } = configurationOf(node)
  const own = voters.find((voter) => voter.node === node.id)?.levels.max ?? Infinity
  const newest = Math.max(...voters.map(({ levels }) => levels.max))
  if (newest <= own) return around
  return { ...around, level: newest, tabs: around.tabs.map((tab) => (tab.hosted.includes(node.id) ? { ...tab, late: true } : tab)) }
}

/** This tab, and all connected tabs that host nodes of its list. */
export function tabsSeen(own: Hello, since: Millis, peers: Routes['peers']): readonly TabSeen[] {
  const others = peers.map(({ hello, since, saidAt }) => (hello.cluster === own.cluster ? tabSeen(hello, since, saidAt) : null))
  return [tabSeen(own, since, since), ...others].filter((seen) => seen !== null)
}

/** A tab as the autopilot sees it. Null if it hosts no node. */
function tabSeen({ hosted, machine, levels, votes, late, seen, activity, device }: Hello, since: Millis, saidAt: Millis): TabSeen | null {
  const main = hosted[0]
  if (main === undefined) return null
  return {
    main: { node: main.node, machine, levels, votes },
    hosted: hosted.map(({ node }) => node),
    since,
    saidAt,
    late,
    seen,
    isUsed: activity === 'active',
    isKeeper: device === 'server' && seen === true,
    isLeaving: isLeavingServer({ device, seen }),
  }
}
