/** Runs the autopilot on the leader, about twice per heartbeat interval, with what the other tabs reported. */
import { autopilot, handOver } from '../autopilot/autopilot.ts'
import { AUTOPILOT, type AutopilotAction, type AutopilotContext, type TabReport } from '../autopilot/member-health.ts'
import { rankKeepers } from '../autopilot/room-keepers.ts'
import type { Farewell } from '../raft/messages.ts'
import { configurationOf } from '../raft/node.ts'
import type { RaftNode } from '../raft/node.ts'
import { minPace } from '../raft/adaptive-timeout.ts'
import type { Index, Member } from '../raft/types.ts'
import type { Hello } from '../wire/hello.ts'
import { LIMITS, TIMES } from '../limits.ts'
import type { Clock, Millis, NodeId } from './ports.ts'
import { TimerLag, STAYS_LATE } from './timer-lag.ts'
import type { PeerTab, Routes } from './routes.ts'
import type { Ticks } from './ticker.ts'
import type { ClusterPolicy } from './cluster-policy.ts'
import { baseLevel, joinLevels, reaches } from '../replica/levels.ts'

const RETRY_MS: Millis = 1_000
/** Leadership is handed over only after this long without edits, because edits wait during a transfer. */
const QUIET_MS: Millis = 2_000
/**
 * A late leader stays for this long after an arrival. Newcomers would make its successor late too, and in a large room
 * a new voter has no links to most tabs yet.
 */
const SETTLE_MS: Millis = 10_000
/** Firefox hides a tab up to a tenth of a second before it closes it. */
const CLOSING_MS: Millis = 300

export class AutopilotDriver {
  readonly #timerLag: TimerLag
  readonly #farewells = new Map<NodeId, Millis>()
  #ranAt: Millis = -Infinity
  /** The last log index, and when it last changed. */
  #logEnd: { readonly index: Index; readonly since: Millis } = { index: 0, since: -Infinity }
  #handedOverAt: Millis = -Infinity

  /** `onChange` is called when this tab's timers start or stop lagging. */
  constructor(clock: Clock, ticks: Ticks, onChange: () => void) {
    this.#timerLag = new TimerLag(clock, ticks, onChange)
  }

  get isLate(): boolean {
    return this.#timerLag.isLate
  }

  /** Records a farewell, unless the node has restarted since sending it. */
  handleFarewell({ nodes }: Farewell, routes: Routes, now: Millis): void {
    for (const { node, incarnation } of nodes) {
      if (incarnation >= routes.incarnationOf(node)) this.#farewells.set(node, now)
    }
  }

  /**
   * Forgets the farewell of each node that has restarted. The node would otherwise count as departed until its first
   * ack, and be removed as soon as it is admitted. Call this before `routes` records the HELLO.
   */
  handleHello({ hosted }: Pick<Hello, 'hosted'>, routes: Routes): void {
    for (const { node, incarnation } of hosted) {
      if (incarnation > routes.incarnationOf(node)) this.#farewells.delete(node)
    }
  }

  /**
   * The leader's next membership change or leadership transfer. Null if there is none, or if the autopilot ran a moment
   * ago.
   */
  advise(
    node: RaftNode,
    tabs: () => readonly TabReport[],
    local: Pick<AutopilotContext, 'level' | 'editedBy' | 'cannotStore' | 'votesAlone'> & {
      readonly policy: ClusterPolicy
      readonly cannotUpgrade?: boolean
    },
    now: Millis,
  ): AutopilotAction | null {
    this.#timerLag.tolerance = (TIMES.heartbeat * minPace(node)) / node.settings.electionMin
    // Do not throttle in idle mode: heartbeat replies arrive in one burst, and then nothing for seconds.
    if (
      node.role.name !== 'leader' ||
      (!node.rests && now - this.#ranAt < TIMES.heartbeat / 2 && !hasFirstNewcomer(node, now))
    ) {
      return null
    }
    this.#ranAt = now
    const { lastIndex } = node.log
    if (lastIndex !== this.#logEnd.index) this.#logEnd = { index: lastIndex, since: now }
    const editedBy = now - this.#logEnd.since < QUIET_MS ? null : (local.editedBy ?? null)
    const { policy, cannotUpgrade = false } = local
    // Such a keeper offers a lower level than a tab of its own version that lacks the state, and must not yield to it.
    const isRanked = policy.ranksKeepers && !(cannotUpgrade && local.votesAlone === true)
    const rawReports = tabs()
    const reports = policy.reassignsVoteOnLeave ? rawReports : rawReports.map(asStaying)
    const context = {
      now,
      tabs: isRanked ? rankKeepers(reports) : reports,
      farewells: this.#farewells,
      ...local,
      raisesLevelAtOnce: policy.raisesLevelAtOnce,
      votersMax: LIMITS.votersMax,
      membersMax: LIMITS.membersMax,
      editedBy,
    }
    const isSettled = [...node.role.progress.values()].every(({ since }) => now - since >= SETTLE_MS)
    const handOverContext = isSettled || cannotUpgrade ? context : withOwnLag(node, context, false)
    const successors = policy.prefersNewestBuild ? newerVoters(node, context) : []
    const transfer = handOver(
      node,
      policy.prefersNewestBuild ? preferNewestBuild(node, handOverContext, successors) : handOverContext,
    )
    const isToKeeper =
      transfer?.type === 'transfer' &&
      context.tabs.some((tab) => tab.isKeeper === true && tab.hosted.includes(transfer.to))
    // A leader retries soon if its tab is hidden or it cannot run commands, and so does one beside a restarted keeper.
    const isUrgent = context.tabs[0]?.seen === false || isToKeeper || cannotUpgrade || successors.length > 0
    const minInterval = isUrgent ? RETRY_MS : STAYS_LATE
    const isDeferred = transfer !== null && !isToKeeper && this.#mayBeClosing(rawReports, now)
    return autopilot(node, context) ?? (isDeferred ? null : this.#throttleTransfer(transfer, now, minInterval))
  }

  /**
   * True if this page is hidden, and it or its window may be about to close (L13b). A transfer would then cost it the
   * leadership that it needs to remove itself with its farewell (L7).
   */
  #mayBeClosing(tabs: readonly TabReport[], now: Millis): boolean {
    const [ownTab] = tabs
    if (ownTab?.seen !== false || ownTab.isLeaving === true) return false
    const hiddenTabs = tabs.filter(({ main, seen }) => main.machine === ownTab.main.machine && seen === false)
    const times = [...hiddenTabs.map(({ seenSince, since }) => seenSince ?? since), ...this.#farewells.values()]
    return times.some((at) => now - at < CLOSING_MS)
  }

  /** Rate-limits leadership transfers: proposals wait during a transfer, and the target may fail to become leader. */
  #throttleTransfer(advice: AutopilotAction | null, now: Millis, minInterval: Millis): AutopilotAction | null {
    if (advice === null || now - this.#handedOverAt < minInterval) return null
    this.#handedOverAt = now
    return advice
  }
}

/**
 * True just after a sole voter admitted its only learner. The promotion must not be throttled, because the tab may
 * close first (A19).
 */
function hasFirstNewcomer(node: RaftNode, now: Millis): boolean {
  const { role } = node
  if (role.name !== 'leader' || role.progress.size !== 1 || configurationOf(node).voters.length !== 1) return false
  return [...role.progress.values()].every(({ since }) => now - since < AUTOPILOT.up)
}

/** In a room, a Node program without a data folder never reports itself as visible. Do not mistake that for leaving. */
const asStaying = (tab: TabReport): TabReport => ({ ...tab, isLeaving: false })

/** True for a list's keeper that is shutting down or was told to stop keeping the list. */
export const isLeavingServer = ({ device, seen }: Pick<Hello, 'device' | 'seen'>): boolean =>
  device === 'server' && seen === false

/** The base level that the node's tab offers, which falls if its `upgrade` fails (O4b). 0 if it is not connected. */
function offeredLevel({ tabs }: AutopilotContext, node: NodeId): number {
  return Math.max(
    0,
    ...tabs.filter(({ hosted }) => hosted.includes(node)).map(({ main }) => baseLevel(main.levels.max)),
  )
}

/** The connected voters with the newest build, if that is newer than the leader's. */
function newerVoters(node: RaftNode, context: AutopilotContext): readonly Member[] {
  const voters = configurationOf(node).voters.filter(({ levels }) => reaches(levels, context.level))
  const newestLevel = Math.max(...voters.map((voter) => offeredLevel(context, voter.node)))
  if (newestLevel <= offeredLevel(context, node.id)) return []
  return voters.filter((voter) => offeredLevel(context, voter.node) === newestLevel)
}

/**
 * Makes the leader yield to one of `successors`, even if their timers are late. Without any, it must not yield to an
 * older build, which would hand the lead back before the level has risen.
 */
function preferNewestBuild(node: RaftNode, context: AutopilotContext, successors: readonly Member[]): AutopilotContext {
  if (successors.length === 0) return { ...context, level: joinLevels(offeredLevel(context, node.id), context.level) }
  const isSuccessor = ({ hosted }: TabReport): boolean => successors.some((voter) => hosted.includes(voter.node))
  return { ...context, tabs: context.tabs.map((tab) => ({ ...tab, late: !isSuccessor(tab) })) }
}

/** Overrides whether the leader's own tab counts as late. */
function withOwnLag(node: RaftNode, context: AutopilotContext, late: boolean): AutopilotContext {
  return { ...context, tabs: context.tabs.map((tab) => (tab.hosted.includes(node.id) ? { ...tab, late } : tab)) }
}

/** The autopilot's view of this tab and of all connected tabs that host nodes of its cluster. */
export function tabsSeen(ownHello: Hello, since: Millis, peers: Routes['peers']): readonly TabReport[] {
  // Late timers are better than a leader that can run no command.
  const withUpgradeLag = (hello: Hello): Hello =>
    ownHello.cannotUpgrade === true ? { ...hello, late: hello.cannotUpgrade === true } : hello
  const others = peers.map((peer) =>
    peer.hello.cluster === ownHello.cluster ? tabReportOf(withUpgradeLag(peer.hello), peer) : null,
  )
  return [tabReportOf(ownHello, { since, saidAt: since, seenSince: since }), ...others].filter(
    (report) => report !== null,
  )
}

/** A tab as the autopilot sees it. Null if it hosts no node. */
function tabReportOf(hello: Hello, { since, saidAt, seenSince }: Omit<PeerTab, 'tab' | 'hello'>): TabReport | null {
  const { hosted, machine, levels, votes, late, seen, activity, device, screen } = hello
  const main = hosted[0]
  if (main === undefined) return null
  return {
    main: { node: main.node, machine, levels, votes },
    hosted: hosted.map(({ node }) => node),
    since,
    saidAt,
    late,
    seen,
    seenSince,
    isUsed: activity === 'active',
    isKeeper: device === 'server' && seen === true,
    isScreen: screen === true && seen === true,
    isLeaving: isLeavingServer({ device, seen }),
  }
}
