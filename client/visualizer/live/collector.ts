/**
 * Collects trace events from a list's tabs into a growing timeline. While the panel is open, it keeps asking the tabs
 * for them.
 */
import type { Host } from '../../../shared/host/host.ts'
import type { Clock, TabId } from '../../../shared/host/ports.ts'
import type { PeerTab } from '../../../shared/host/routes.ts'
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import type { UserAction, Participant } from '../../../shared/trace/types.ts'
import { encodeWatch } from '../../../shared/wire/trace-frames.ts'
import { hasMet, membersIn } from '../../../shared/list-client/queries.ts'
import { MergedTimeline } from './merged-timeline.ts'
import { GONE_AFTER_MS } from './missing-nodes.ts'

const TICK_MS: Millis = 250
/** Tick interval while the cluster is idle. Tabs then report at the same rate. */
const IDLE_TICK_MS: Millis = 5_000
/** How often the watch request is renewed. Tabs stop reporting after five seconds of activity without a renewal. */
const RENEW_MS: Millis = 2_000
/** Time after a tab is lost by which its peers have reported its last messages. */
const FINAL_AFTER_MS: Millis = 2_000

/** What the page knows about the room, beyond its host. */
export interface WatchedRoom {
  readonly participantOf: (node: NodeId) => Participant
  /** True if the room has tabs that were not connected yet. */
  readonly awaitsTabs: () => boolean
}

export class TraceCollector {
  readonly timeline: MergedTimeline
  readonly #host: Host
  /** The page's clock. Practice faults may delay the host's clock. */
  readonly #clock: Clock
  readonly #changed: (timeline: MergedTimeline) => void
  readonly #openedAt: Millis
  /** Per tab: when the last watch request was sent, and since when the tab should report without a gap. */
  readonly #watches = new Map<TabId, { readonly at: Millis; readonly looking: number }>()
  readonly #lost = new Map<TabId, Millis>()
  readonly #stop: () => void
  #cancelTick = (): void => {}
  #isIdle = false

  /** `changed` is called when the timeline has grown or was replaced. */
  constructor(host: Host, clock: Clock, room: WatchedRoom, changed: (timeline: MergedTimeline) => void) {
    this.#host = host
    this.#clock = clock
    this.#changed = changed
    this.#openedAt = clock.now()
    this.timeline = new MergedTimeline(room.participantOf, (node) => room.awaitsTabs() && isUnmetMember(host, node))
    // Opening the panel wakes an idle cluster. A panel that stays open does not keep it awake.
    host.idle.recordActivity()
    if (host.trace === null) throw new Error('the cluster panel needs a host that publishes traces')
    this.#stop = host.trace.open((from, seen) => {
      const peer = host.routes.peer(from)
      if (peer !== null && this.#watches.get(from)?.looking !== this.#watchId(peer)) {
        this.timeline.markDisconnected(from)
      }
      this.timeline.handleReport(from, seen, clock.now())
      if (this.#isIdle && !host.idle.isIdle) this.#tick()
    })
    this.#tick()
  }

  /** Records user actions at the current time and shows them immediately. */
  do(actions: readonly UserAction[]): void {
    this.timeline.do(actions, this.#clock.now())
    this.#changed(this.timeline)
  }

  close(): void {
    this.#cancelTick()
    this.#stop()
  }

  #tick(): void {
    const now = this.#clock.now()
    const { routes, cluster, hosted } = this.#host
    const peers = routes.peers.filter(({ hello }) => hello.cluster === cluster)
    for (const peer of peers) this.#requestTrace(peer, now)
    this.#handleLostTabs(new Set(peers.map(({ tab }) => tab)), now)
    const own = hosted.map(({ id }) => id)
    this.timeline.tick(now, peers, own)
    this.#changed(this.timeline)
    this.#isIdle = this.#host.idle.isIdle
    this.#cancelTick()
    this.#cancelTick = this.#clock.wake(now + (this.#isIdle ? IDLE_TICK_MS : TICK_MS), () => this.#tick())
  }

  #requestTrace(peer: PeerTab, now: Millis): void {
    const { cluster, frames } = this.#host
    const looking = this.#watchId(peer)
    const last = this.#watches.get(peer.tab)
    if (cluster === null || (last?.looking === looking && now - last.at < RENEW_MS)) return
    // The link may have gone down and up since the last tick. Reports that are in flight belong to the old watch, and
    // may follow a gap.
    if (last?.looking !== looking) this.timeline.markDisconnected(peer.tab)
    this.#watches.set(peer.tab, { at: now, looking })
    frames.send(peer.tab, encodeWatch({ cluster, looking }))
  }

  /** Identifies a watch. It changes after any reconnect, however brief, which makes the tab resend its full state. */
  #watchId({ since }: PeerTab): number {
    return Math.round(Math.max(this.#openedAt, since))
  }

  #handleLostTabs(connected: ReadonlySet<TabId>, now: Millis): void {
    for (const tab of this.#watches.keys()) {
      if (connected.has(tab)) continue
      this.#watches.delete(tab)
      this.timeline.markDisconnected(tab)
      this.#lost.set(tab, now)
    }
    for (const [tab, at] of this.#lost) {
      const isFinal = now - at >= FINAL_AFTER_MS
      if (isFinal || connected.has(tab)) this.#lost.delete(tab)
      if (!connected.has(tab) && now - at >= GONE_AFTER_MS) this.timeline.markLost(tab, at, isFinal)
    }
  }
}

/** Without a copy of the list, this tab knows no members, so any node may be one. */
function isUnmetMember(host: Host, node: NodeId): boolean {
  if (hasMet({ host }, node)) return false
  const members = membersIn({ host })
  return members.length === 0 || members.some((member) => member.node === node)
}
