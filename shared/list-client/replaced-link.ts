/**
 * What a member knows about the replacement of its list's link, and whom it still talks to. It learns of the
 * replacement from its log, its registry, a peer's HELLO or the server, and never forgets it.
 */
import type { Host } from '../host/host.ts'
import type { TabId } from '../host/ports.ts'
import { configurationOf } from '../raft/node.ts'
import { isMember } from '../raft/quorum.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import { PeerFilter } from '../supervisor/peer-filter.ts'
import { putFact, type LinkFacts } from '../supervisor/records.ts'
import type { Hello } from '../wire/hello.ts'
import { idOfToken } from '../wire/link-proofs.ts'
import { UNKNOWN_SUCCESSOR } from './link-records.ts'
import type { ListReplica } from './list-replica.ts'

/** The notice of a replacement: `replaced <successor id>`, and the token while the sender waits for the final entry. */
const NOTICE = /^replaced (\S{1,128})(?: (\S+))?$/
const MAX_IDS = 16

/** A list sends its notice in the field that a room uses for presence. */
const noticeIn = (hello: Hello): string | undefined => hello.shows

export class ReplacedLink {
  readonly transport: PeerFilter
  /** The replica of the current cluster. The owner sets it. */
  replica: ListReplica | null = null
  /** Null unless the list is open. The owner sets it. */
  client: { readonly host: Host } | null = null
  /**
   * The token of the new secret, while this tab has replaced the link but lacks the final entry. Call `update` after a
   * change.
   */
  token: string | null = null
  readonly #options: SupervisorOptions
  readonly #changed: () => void
  /**
   * The successors that this member has heard of. There are several only if two sides of a partition each replaced the
   * link.
   */
  readonly #successors = new Set<string>()
  /**
   * The members that were connected when this tab learned of the replacement. Replication continues, so that they get
   * the final entry.
   */
  readonly #members = new Set<TabId>()
  /** The HELLOs that show the token of a successor. */
  readonly #holders = new WeakSet<Hello>()
  #stored: string | null = null
  #announced: string | undefined

  /** `changed` is called, outside a node's step, whenever there is news of a replacement. */
  constructor(options: SupervisorOptions, changed: () => void) {
    this.#options = options
    this.#changed = changed
    this.transport = new PeerFilter(options.transport, {
      handleHello: (hello) => this.#handleHello(hello),
      allows: (hello) => this.#allows(hello),
    })
  }

  /** The id of the successor, or `UNKNOWN_SUCCESSOR`. Null unless the link is replaced. */
  get successor(): string | null {
    const applied = this.replica?.link.replacedBy
    if (applied !== undefined) this.learn(applied)
    if (applied !== undefined || this.#successors.size === 0) return applied ?? null
    return [...this.#successors].find((id) => id !== UNKNOWN_SUCCESSOR) ?? UNKNOWN_SUCCESSOR
  }

  /** The notice for this tab's HELLO. Undefined unless the link is replaced. */
  get notice(): string | undefined {
    const { successor, token } = this
    return successor === null ? undefined : ['replaced', successor, ...(token === null ? [] : [token])].join(' ')
  }

  /** True if every member that is still served has announced the replacement too. */
  get isKnownToMembers(): boolean {
    return this.transport.hellos.every((hello) => !this.#members.has(hello.tab) || noticeIn(hello) !== undefined)
  }

  hasHeardOf(successor: string): boolean {
    return this.successor === successor || this.#successors.has(successor)
  }

  /** Records a replacement. May be called within a node's step. */
  learn(successor: string): void {
    if (this.#successors.has(successor) || this.#successors.size >= MAX_IDS) return
    if (this.#successors.size === 0) {
      for (const hello of this.transport.hellos) if (this.#hostsMember(hello)) this.#members.add(hello.tab)
    }
    this.#successors.add(successor)
    this.#updateSoon()
  }

  /** Call with the link's stored facts whenever they are read. */
  handleFacts({ replacedBy }: LinkFacts): void {
    if (replacedBy === null) return
    this.#stored ??= replacedBy
    this.learn(replacedBy)
  }

  /**
   * Stores and announces what is known, and disconnects the host from hidden peers. Must not be called within a node's
   * step.
   */
  update(): void {
    const { successor, notice, transport } = this
    if (successor === null || this.client === null) return
    const { registry, room } = this.#options
    const { host } = this.client
    if (this.#stored !== successor) putFact(registry, room, 'replacedBy', successor).catch(() => (this.#stored = null))
    this.#stored = successor
    host.options.proposals.hold(true)
    if (notice !== this.#announced) host.resendHello()
    this.#announced = notice
    transport.update()
  }

  #handleHello(hello: Hello): void {
    const [, successor, token] = NOTICE.exec(noticeIn(hello) ?? '') ?? []
    if (token !== undefined && this.hasHeardOf(idOfToken(token))) this.#holders.add(hello)
    if (successor !== undefined) this.learn(successor)
    if (this.#successors.size > 0) this.#updateSoon()
  }

  #updateSoon(): void {
    void Promise.resolve().then(() => {
      this.update()
      this.#changed()
    })
  }

  /**
   * Tabs of other clusters are hidden too. Otherwise this tab could switch to one, and merge its log into a list that
   * is still open.
   */
  #allows(hello: Hello | undefined): boolean {
    if (this.successor === null) return true
    if (hello === undefined || hello.cluster !== this.client?.host.cluster) return false
    return this.#members.has(hello.tab) || this.#holders.has(hello) || (this.token !== null && this.#hostsMember(hello))
  }

  #hostsMember({ hosted }: Hello): boolean {
    const main = this.client?.host.main ?? null
    return main !== null && hosted.some(({ node }) => isMember(configurationOf(main), node))
  }
}
