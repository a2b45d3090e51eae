/** Maps each toolbar tool to the user actions that it applies to the selected nodes. */
import type { NodeId } from '../../shared/raft/types.ts'
import type { UserAction, ClusterFrame } from '../../shared/trace/types.ts'
import { TOOLS } from './descriptions.ts'
import type { ToolIconName } from './icons.ts'

export interface Tool {
  readonly sign: ToolIconName
  readonly label: string
  /** Empty if the tool cannot be used on these nodes. */
  readonly actions: readonly UserAction[]
}

const SLOW_MS = 100
const LOSS = 1 / 3
/** Items that are added if no text was typed. */
const ITEMS = ['Rope', 'Kite', 'Tent', 'Oats', 'Torch', 'Lamp', 'Soap', 'Salt', 'Tea', 'Map']

/** The tools in display order. `ofBoats` act on the selected nodes, and `ofAll` on the whole network. */
export function toolsFor(
  frame: ClusterFrame,
  chosen: ReadonlySet<NodeId>,
): { readonly ofBoats: readonly Tool[]; readonly ofAll: readonly Tool[] } {
  const { nodes, faults } = frame
  const selected = nodes.filter(({ id }) => chosen.has(id))
  const others = nodes.filter(({ id }) => !chosen.has(id)).map(({ id }) => id)
  const ids = selected.map(({ id }) => id)
  const up = selected.filter(({ state }) => state === 'up').map(({ id }) => id)
  const away = selected.filter(({ state }) => state === 'gone').map(({ id }) => id)
  const paused = selected.filter(({ state }) => state === 'paused').map(({ id }) => id)
  const slow = ids.filter((id) => faults.some((fault) => fault.do === 'slow' && fault.node === id))
  const areSlow = ids.length > 0 && slow.length === ids.length
  const losing = faults.some((fault) => fault.do === 'lose')
  const running = away.length === 0 ? [...up, ...paused] : []
  const each = (
    nodes: readonly NodeId[],
    what: 'pause' | 'resume' | 'crash' | 'leave' | 'open',
  ): readonly UserAction[] => nodes.map((node) => ({ do: what, node }))
  return {
    ofBoats: [
      {
        sign: 'part',
        label: TOOLS.partition,
        actions: ids.length > 0 && others.length > 0 ? [{ do: 'cut', some: ids, others }] : [],
      },
      {
        sign: 'cut',
        label: TOOLS.cut,
        actions: ids.length === 2 ? [{ do: 'cut', some: [ids[0]!], others: [ids[1]!] }] : [],
      },
      paused.length > 0
        ? { sign: 'play', label: TOOLS.resume, actions: each(paused, 'resume') }
        : { sign: 'pause', label: TOOLS.pause, actions: each(up, 'pause') },
      {
        sign: 'slow',
        label: areSlow ? TOOLS.normalSpeed : TOOLS.slow,
        actions: ids.map((node) => ({ do: 'slow', node, by: areSlow ? 0 : SLOW_MS })),
      },
      away.length > 0
        ? { sign: 'open', label: TOOLS.restart, actions: each(away, 'open') }
        : { sign: 'crash', label: TOOLS.crash, actions: each(running, 'crash') },
      { sign: 'leave', label: TOOLS.leave, actions: each(running, 'leave') },
      {
        sign: 'plus',
        label: TOOLS.add,
        actions: up.map((node, nth) => ({ do: 'add', node, text: freshItem(frame, nth) })),
      },
    ],
    ofAll: [
      {
        sign: 'lose',
        label: losing ? TOOLS.stopDropping : TOOLS.dropMessages,
        actions: [{ do: 'lose', share: losing ? 0 : LOSS }],
      },
      { sign: 'mend', label: TOOLS.repairAll, actions: faults.length > 0 ? [{ do: 'mend' }] : [] },
    ],
  }
}

/** The `nth` of the item texts that no edit has yet. */
export function freshItem({ edits }: ClusterFrame, nth: number): string {
  const unused = ITEMS.filter((item) => edits.every(({ text }) => text !== item))
  return unused[nth] ?? `Item ${edits.length + nth + 1}`
}
