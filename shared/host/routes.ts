/** Which tab hosts which node, according to the tabs' HELLOs. The newest incarnation wins (K3). */
import type { Message } from '../raft/messages.ts'
import type { Address } from '../wire/compact-frame.ts'
import type { ClusterId } from '../wire/envelope.ts'
import type { Hello, HostedNode } from '../wire/hello.ts'
import type { Millis, NodeId, TabId } from './ports.ts'

export interface PeerTab {
  readonly tab: TabId
  readonly hello: Hello
  /** Since when the tab has hosted the same nodes. */
  readonly since: Millis
  /** When the tab's last HELLO arrived. */
  readonly saidAt: Millis
  /** When the first HELLO with the tab's current visibility arrived. */
  readonly seenSince: Millis
}

interface SeenNode {
  readonly incarnation: number
  readonly nonce: string
  /** The tab that hosts the node. Null if that is this tab, or if its peer link is down. */
  readonly tab: TabId | null
}

export class Routes {
  readonly #peers = new Map<TabId, PeerTab>()
  readonly #nodes = new Map<NodeId, SeenNode>()
  /** The latest incarnation of each node started in this tab. */
  readonly #localIncarnations = new Map<NodeId, number>()
  readonly #people = new Map<NodeId, Hello['person']>()

  /** The connected tabs. */
  get peers(): readonly PeerTab[] {
    return [...this.#peers.values()]
  }

  peer(tab: TabId): PeerTab | null {
    return this.#peers.get(tab) ?? null
  }

  /** The tab to which messages for a node are sent. Null if no connected tab hosts it. */
  tabOf(node: NodeId): TabId | null {
    return this.#nodes.get(node)?.tab ?? null
  }

  /** The person whose tab hosted a node last. Null if it was never connected. */
  personOf(node: NodeId): Hello['person'] | null {
    return this.#people.get(node) ?? null
  }

  /** The nodes whose messages go to this tab. */
  hostedBy(tab: TabId): readonly NodeId[] {
    const hosted = this.#peers.get(tab)?.hello.hosted ?? []
    return hosted.map(({ node }) => node).filter((node) => this.tabOf(node) === tab)
  }

  /**
   * Groups messages by the tab that hosts their receiver. Messages to nodes that no connected tab hosts are dropped.
   */
  groupByTab(messages: readonly Message[]): ReadonlyMap<TabId, readonly Message[]> {
    const byTab = new Map<TabId, Message[]>()
    for (const message of messages) {
      const tab = this.tabOf(message.to)
      if (tab === null) continue
      const group = byTab.get(tab)
      if (group === undefined) byTab.set(tab, [message])
      else group.push(message)
    }
    return byTab
  }

  /** The addresses that a message from this tab can have: from one of its nodes to one that was started here. */
  addressesFrom(tab: TabId, cluster: ClusterId | null): readonly Address[] {
    if (cluster === null) return []
    return this.hostedBy(tab).flatMap((from) =>
      [...this.#localIncarnations.keys()].map((to): Address => [cluster, from, to]),
    )
  }

  /** True if this HELLO shows that the tab has switched clusters, which means that its previous nodes have stopped. */
  hasMoved(tab: TabId, hello: Hello): boolean {
    const before = this.#peers.get(tab)?.hello.cluster ?? null
    return before !== null && before !== hello.cluster
  }

  incarnationOf(node: NodeId): number {
    return this.#nodes.get(node)?.incarnation ?? 0
  }

  /**
   * The incarnation with which a node started in this tab. Another tab may have seen a newer one, if this profile was
   * cloned or restored.
   */
  startedAs(node: NodeId): number {
    return this.#localIncarnations.get(node) ?? 0
  }

  /** Records a node that this tab hosts, so that clones of it in other tabs are detected. */
  own(hosted: HostedNode): void {
    this.#localIncarnations.set(hosted.node, hosted.incarnation)
    this.#nodes.set(hosted.node, { incarnation: hosted.incarnation, nonce: hosted.nonce, tab: null })
  }

  /**
   * Records a HELLO. Returns the nodes in it that are clones: a newer incarnation was seen, or the same one with
   * another nonce (a restored or cloned profile). Messages are not sent to clones.
   */
  hello(tab: TabId, hello: Hello, now: Millis): readonly NodeId[] {
    const before = this.#peers.get(tab)
    const isSame = before !== undefined && sameHosting(before.hello, hello)
    const seenSince = before !== undefined && before.hello.seen === hello.seen ? before.seenSince : now
    this.#release(tab)
    this.#peers.set(tab, { tab, hello, since: isSame ? before.since : now, saidAt: now, seenSince })
    for (const hosted of hello.hosted) {
      const { node, incarnation, nonce } = hosted
      this.#people.set(node, hello.person)
      if (!this.#isClone(hosted)) this.#nodes.set(node, { incarnation, nonce, tab })
    }
    return this.clonesOf(tab)
  }

  /** The nodes that a tab claims to host but that are known to be clones. */
  clonesOf(tab: TabId): readonly NodeId[] {
    const hosted = this.#peers.get(tab)?.hello.hosted ?? []
    return hosted.filter((hostedNode) => this.#isClone(hostedNode)).map(({ node }) => node)
  }

  /** Removes a disconnected tab. The incarnations of its nodes are remembered. */
  down(tab: TabId): void {
    this.#release(tab)
    this.#peers.delete(tab)
  }

  #isClone({ node, incarnation, nonce }: HostedNode): boolean {
    const route = this.#nodes.get(node)
    return (
      route !== undefined &&
      (incarnation < route.incarnation || (incarnation === route.incarnation && nonce !== route.nonce))
    )
  }

  #release(tab: TabId): void {
    for (const [node, route] of this.#nodes) if (route.tab === tab) this.#nodes.set(node, { ...route, tab: null })
  }
}

function sameHosting(a: Hello, b: Hello): boolean {
  const text = ({ hosted }: Hello): string => hosted.map(({ node, incarnation }) => `${node}.${incarnation}`).join()
  return text(a) === text(b)
}
