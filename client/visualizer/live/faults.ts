/** Causes faults in the real tabs of a practice list. It repeats them for each tab, and sends empty ones at the end. */
import type { TabId } from '../../../shared/host/ports.ts'
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import type { UserAction, ClusterFrame } from '../../../shared/trace/types.ts'
import { encodeFaults, type TabFaults } from '../../../shared/wire/trace-frames.ts'
import type { OpenList } from '../../tab/open-list.ts'

/** Tabs end a fault that is not repeated within five seconds. */
const AGAIN: Millis = 2_000

export class RealFaults {
  readonly #list: OpenList
  readonly #by: () => string
  readonly #told = new Set<TabId>()
  #cancel = (): void => {}

  /** `ended` is called when the person at a tab has ended its faults, with the nodes hosted there. */
  constructor(list: OpenList, by: () => string, ended: (nodes: readonly NodeId[]) => void) {
    this.#list = list
    this.#by = by
    if (list.faults !== null) list.faults.onEnded = (tab) => this.#told.has(tab) && ended(this.#nodesOf(tab))
  }

  /** Takes the current faults from the picture. */
  set(picture: ClusterFrame): void {
    this.#cancel()
    const { client, clock } = this.#list
    const { routes, hosted, options } = client.host
    const tabOf = (node: NodeId): TabId | null => (hosted.some(({ id }) => id === node) ? options.tab : routes.tabOf(node))
    const faults = faultsIn(picture, tabOf)
    for (const tab of new Set([...this.#told, ...faults.keys()])) this.#tell(tab, faults.get(tab) ?? NONE)
    this.#told.clear()
    for (const tab of faults.keys()) this.#told.add(tab)
    if (faults.size > 0) this.#cancel = clock.wake(clock.now() + AGAIN, () => this.set(picture))
  }

  end(): void {
    this.#cancel()
    for (const tab of this.#told) this.#tell(tab, NONE)
  }

  #nodesOf(tab: TabId): readonly NodeId[] {
    return this.#list.client.host.routes.peer(tab)?.hello.hosted.map(({ node }) => node) ?? []
  }

  #tell(tab: TabId, faults: TabFaults): void {
    const { client, mesh, faults: own } = this.#list
    const { cluster, options } = client.host
    const by = this.#by()
    if (tab === options.tab) own?.obey(faults, { tab, name: by })
    else if (cluster !== null) mesh.send(tab, encodeFaults({ cluster, by, ...faults }))
  }
}

const NONE: TabFaults = { cut: [], paused: false, slow: 0, lose: 0 }

/** The deeds that end all faults of these nodes. Partitions and losses also concern other nodes, so they end for all. */
export function deedsToFree(nodes: readonly NodeId[], picture: ClusterFrame): readonly UserAction[] {
  const paused = picture.nodes.filter(({ id, state }) => state === 'paused' && nodes.includes(id))
  const resumed = paused.map(({ id }): UserAction => ({ do: 'resume', node: id }))
  const isShared = picture.faults.some((fault) => fault.do === 'lose' || (fault.do === 'cut' && nodes.some((id) => concerns(fault, id))))
  if (isShared) return [...resumed, { do: 'mend' }]
  const slow = nodes.filter((node) => picture.faults.some((fault) => fault.do === 'slow' && fault.node === node))
  return [...resumed, ...slow.map((node): UserAction => ({ do: 'slow', node, by: 0 }))]
}

function concerns({ some, others }: Extract<UserAction, { do: 'cut' }>, node: NodeId): boolean {
  return some.includes(node) || others.includes(node)
}

/** The faults of each tab. Tabs without faults are left out. Both sides of a partition have it. */
export function faultsIn({ nodes, faults }: ClusterFrame, tabOf: (node: NodeId) => TabId | null): ReadonlyMap<TabId, TabFaults> {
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
