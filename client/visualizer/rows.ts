/** A log as cells of known width. The newest entries have one cell each, and all earlier ones share one. */
import type { Cell, DrawnNode } from '../../shared/trace/types.ts'
import type { Index } from '../../shared/raft/types.ts'

export type DrawnCell =
  | { readonly is: 'early'; readonly words: string; readonly under: boolean }
  /** `begins`: it is the first of its term here, and says so in words. */
  | { readonly is: 'entry'; readonly index: Index; readonly cell: Cell; readonly committed: boolean; readonly begins: boolean }
  | { readonly is: 'room'; readonly nth: number }

/** Widths in rem, as in the stylesheet. */
const EARLY = 2.5
const PLAIN = 1.25
const NAMED = 3.125
const TOLD = 3.5
const GAP = 0.125

export interface Strip {
  readonly cells: readonly DrawnCell[]
  /** The length of the waterline in rem: up to the end of the last committed cell. */
  readonly commit: number
}

/** The last index of the log and the commit index. Null if nobody has reported them. */
export function logOf({
  log,
  commitIndex,
}: Pick<DrawnNode, 'log' | 'commitIndex'>): { readonly lastIndex: Index; readonly commitIndex: Index } | null {
  return log.first === 0 ? null : { lastIndex: log.first + log.cells.length - 1, commitIndex }
}

/** `room`: the available width in rem. Entries of term 0 are those with which every log began. */
export function stripOf({ log, commitIndex }: DrawnNode, room: number): Strip {
  const given = log.cells.findIndex(({ term }) => term > 0)
  let from = given < 0 ? log.cells.length : given
  const isWhole = log.first + from <= 1 && lengthOf(drawnFrom(log, from, commitIndex)) <= room
  const left = isWhole ? room : room - EARLY - GAP
  while (lengthOf(drawnFrom(log, from, commitIndex)) > left && from < log.cells.length) from++
  const early = log.first + from - 1
  const entries = drawnFrom(log, from, commitIndex)
  const first: readonly DrawnCell[] = early < 1 ? [] : [{ is: 'early', words: wordsFor(early), under: early <= commitIndex }]
  const free = Math.max(0, Math.floor((left - GAP - lengthOf(entries)) / (PLAIN + GAP)))
  const cells = [...first, ...entries, ...Array.from({ length: free }, (_, nth): DrawnCell => ({ is: 'room', nth }))]
  return { cells, commit: Math.max(0, lengthOf(cells.filter(isCommitted))) }
}

function drawnFrom({ first, cells }: DrawnNode['log'], from: number, commitIndex: Index): readonly DrawnCell[] {
  return cells.slice(from).map((cell, nth, shown): DrawnCell => {
    const index = first + from + nth
    return { is: 'entry', index, cell, committed: index <= commitIndex, begins: cell.text === '' && shown[nth - 1]?.term !== cell.term }
  })
}

function wordsFor(early: Index): string {
  return early === 1 ? '1' : early < 10 ? `1–${early}` : `≤ ${early}`
}

function isCommitted(cell: DrawnCell): boolean {
  return cell.is === 'early' ? cell.under : cell.is === 'entry' && cell.committed
}

function lengthOf(cells: readonly DrawnCell[]): number {
  return cells.reduce((sum, cell) => sum + widthOf(cell) + GAP, -GAP)
}

function widthOf(cell: DrawnCell): number {
  if (cell.is !== 'entry') return cell.is === 'early' ? EARLY : PLAIN
  return cell.cell.text !== '' ? TOLD : cell.begins ? NAMED : PLAIN
}
