/** Collects a growing film of a list's tabs. While somebody watches, it asks them to report what happens to their nodes. */
import type { Host } from '../../../shared/host/host.ts'
import type { Clock, TabId } from '../../../shared/host/ports.ts'
import type { PeerTab } from '../../../shared/host/routes.ts'
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import type { UserAction, Participant } from '../../../shared/trace/types.ts'
import type { ClusterId } from '../../../shared/wire/envelope.ts'
import { encodeWatch } from '../../../shared/wire/trace-frames.ts'
import { RealFilm } from './merged-timeline.ts'
import { Reported } from './legacy-reports.ts'

/** Tabs report from this protocol on. */
const TELLS = 4
const LOOK: Millis = 250
/** While the cluster rests, tabs report this often. */
const REST_LOOK: Millis = 5_000
/** Tabs stop reporting if they are not asked again within five seconds of use. */
const ASK: Millis = 2_000
/** A tab that is not connected for this long is drawn as gone. */
const GONE: Millis = 400
/** By then the others have reported its last messages. */
const LAST_WORDS: Millis = 2_000

export class RealTabs {
  readonly film: RealFilm
  readonly #host: Host
  /** The page's clock. Practice faults may delay the one of the host. */
  readonly #clock: Clock
  readonly #changed: (film: RealFilm) => void
  readonly #openedAt: Millis
  /** When each tab was last asked, and since when it is to report without a gap. */
  readonly #asked = new Map<TabId, { readonly at: Millis; readonly looking: number }>()
  readonly #lost = new Map<TabId, Millis>()
  readonly #reported: Reported
  readonly #stop: () => void
  #cancelLook = (): void => {}
  #looksRarely = false

  /** `changed` is called when the film has grown or was replaced. */
  constructor(host: Host, clock: Clock, sailor: (node: NodeId) => Participant, changed: (film: RealFilm) => void) {
    this.#host = host
    this.#clock = clock
    this.#changed = changed
    this.#openedAt = clock.now()
    this.film = new RealFilm(sailor)
    this.#reported = new Reported(host)
    // Whoever looks wakes the cluster. A panel that is left open lets it rest again.
    host.resting.use()
    this.#stop = host.watching.open((from, seen) => {
      const peer = host.routes.peer(from)
      if (peer !== null && this.#asked.get(from)?.looking !== this.#lookingAt(peer)) this.film.miss(from)
      this.film.hear(from, seen, clock.now())
      if (this.#looksRarely && !host.resting.isResting) this.#look()
    })
    this.#look()
  }

  /** The deeds happen now and are shown at once. */
  do(deeds: readonly UserAction[]): void {
    this.film.do(deeds, this.#clock.now())
    this.#changed(this.film)
  }

  close(): void {
    this.#cancelLook()
    this.#stop()
  }

  #look(): void {
    const now = this.#clock.now()
    const { routes, cluster } = this.#host
    const peers = routes.peers.filter(({ hello }) => hello.cluster === cluster)
    for (const peer of peers) {
      if (peer.hello.protocol.max >= TELLS) this.#ask(peer, now)
      else if (cluster !== null) this.#drawOld(peer, cluster, now)
    }
    this.#mourn(new Set(peers.map(({ tab }) => tab)), now)
    this.film.look(now, peers)
    this.#changed(this.film)
    this.#looksRarely = this.#host.resting.isResting
    this.#cancelLook()
    this.#cancelLook = this.#clock.wake(now + (this.#looksRarely ? REST_LOOK : LOOK), () => this.#look())
  }

  #ask(peer: PeerTab, now: Millis): void {
    const { cluster, traffic } = this.#host
    const looking = this.#lookingAt(peer)
    const last = this.#asked.get(peer.tab)
    if (cluster === null || (last?.looking === looking && now - last.at < ASK)) return
    this.#asked.set(peer.tab, { at: now, looking })
    traffic.send(peer.tab, encodeWatch({ cluster, looking }))
  }

  /** Another number after a lost link, even if it was lost only for a moment. The tab then begins again with the whole state. */
  #lookingAt({ since }: PeerTab): number {
    return Math.round(Math.max(this.#openedAt, since))
  }

  #drawOld(peer: PeerTab, cluster: ClusterId, now: Millis): void {
    this.#asked.set(peer.tab, { at: now, looking: this.#lookingAt(peer) })
    this.film.hear(peer.tab, { cluster, of: 'now', until: now, events: this.#reported.of(peer, now) }, now)
  }

  #mourn(there: ReadonlySet<TabId>, now: Millis): void {
    for (const tab of this.#asked.keys()) {
      if (there.has(tab)) continue
      this.#asked.delete(tab)
      this.film.miss(tab)
      this.#lost.set(tab, now)
    }
    for (const [tab, at] of this.#lost) {
      const isFinal = now - at >= LAST_WORDS
      if (isFinal || there.has(tab)) this.#lost.delete(tab)
      if (!there.has(tab) && now - at >= GONE) this.film.lose(tab, at, isFinal)
    }
  }
}
