/**
 * Injects faults into the real tabs of a practice list. Faults are resent periodically, and cleared by sending an empty
 * set.
 */
import type { TabId } from '../../../shared/host/ports.ts'
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import type { UserAction, ClusterFrame } from '../../../shared/trace/types.ts'
import { encodeFaults, type TabFaults } from '../../../shared/wire/trace-frames.ts'
import type { OpenList } from '../../tab/open-list.ts'

/** Resend interval. A tab clears a fault that is not repeated within five seconds. */
const RESEND_MS: Millis = 2_000

export class LiveFaults {
  readonly #list: OpenList
  readonly #by: () => string
  readonly #faultyTabs = new Set<TabId>()
  #cancel = (): void => {}

  /** `ended` is called with a tab's nodes when that tab's user clears its faults. */
  constructor(list: OpenList, by: () => string, ended: (nodes: readonly NodeId[]) => void) {
    this.#list = list
    this.#by = by
    if (list.faults !== null) list.faults.onEnded = (tab) => this.#faultyTabs.has(tab) && ended(this.#nodesOf(tab))
  }

  /** Sends the frame's faults to the tabs, and keeps resending them. */
  set(frame: ClusterFrame): void {
    this.#cancel()
    const { client, clock } = this.#list
    const { routes, hosted, options } = client.host
    const tabOf = (node: NodeId): TabId | null =>
      hosted.some(({ id }) => id === node) ? options.tab : routes.tabOf(node)
    const faults = faultsIn(frame, tabOf)
    for (const tab of new Set([...this.#faultyTabs, ...faults.keys()])) this.#send(tab, faults.get(tab) ?? NONE)
    this.#faultyTabs.clear()
    for (const tab of faults.keys()) this.#faultyTabs.add(tab)
    if (faults.size > 0) this.#cancel = clock.wake(clock.now() + RESEND_MS, () => this.set(frame))
  }

  end(): void {
    this.#cancel()
    for (const tab of this.#faultyTabs) this.#send(tab, NONE)
  }

  #nodesOf(tab: TabId): readonly NodeId[] {
    return this.#list.client.host.routes.peer(tab)?.hello.hosted.map(({ node }) => node) ?? []
  }

  #send(tab: TabId, faults: TabFaults): void {
    const { client, mesh, faults: own } = this.#list
    const { cluster, options } = client.host
    const by = this.#by()
    if (tab === options.tab) own?.apply(faults, { tab, name: by })
    else if (cluster !== null) mesh.send(tab, encodeFaults({ cluster, by, ...faults }))
  }
}

const NONE: TabFaults = { cut: [], paused: false, slow: 0, lose: 0 }

/**
 * The actions that clear all faults of these nodes. Partitions and message loss involve other nodes, so they are
 * cleared for all.
 */
export function actionsToClearFaults(nodes: readonly NodeId[], frame: ClusterFrame): readonly UserAction[] {
  const paused = frame.nodes.filter(({ id, state }) => state === 'paused' && nodes.includes(id))
  const resumed = paused.map(({ id }): UserAction => ({ do: 'resume', node: id }))
  const isShared = frame.faults.some(
    (fault) => fault.do === 'lose' || (fault.do === 'cut' && nodes.some((id) => concerns(fault, id))),
  )
  if (isShared) return [...resumed, { do: 'mend' }]
  const slow = nodes.filter((node) => frame.faults.some((fault) => fault.do === 'slow' && fault.node === node))
  return [...resumed, ...slow.map((node): UserAction => ({ do: 'slow', node, by: 0 }))]
}

function concerns({ some, others }: Extract<UserAction, { do: 'cut' }>, node: NodeId): boolean {
  return some.includes(node) || others.includes(node)
}

/** The faults per tab, omitting tabs that have none. A partition is listed for the tabs on both sides. */
export function faultsIn(
  { nodes, faults }: ClusterFrame,
  tabOf: (node: NodeId) => TabId | null,
): ReadonlyMap<TabId, TabFaults> {
  const all = new Map<TabId, TabFaults>()
  const add = (node: NodeId, more: (had: TabFaults) => Partial<TabFaults>): void => {
    const tab = tabOf(node)
    if (tab === null) return
    const had = all.get(tab) ?? NONE
    all.set(tab, { ...had, ...more(had) })
  }
  const tabsOf = (some: readonly NodeId[]): readonly TabId[] => some.flatMap((node) => tabOf(node) ?? [])
  for (const fault of faults) {
    if (fault.do === 'slow') add(fault.node, () => ({ slow: fault.by }))
    if (fault.do === 'lose') for (const { id } of nodes) add(id, () => ({ lose: Math.round(100 * fault.share) }))
    if (fault.do !== 'cut') continue
    for (const [here, there] of [[fault.some, fault.others] as const, [fault.others, fault.some] as const]) {
      for (const node of here) add(node, ({ cut }) => ({ cut: [...new Set([...cut, ...tabsOf(there)])] }))
    }
  }
  for (const { id, state } of nodes) if (state === 'paused') add(id, () => ({ paused: true }))
  return all
}
