/** Lays out a log as cells of known width. The newest entries get one cell each, and all earlier ones share one. */
import type { Cell, DrawnNode } from '../../shared/trace/types.ts'
import type { Index } from '../../shared/raft/types.ts'

export type DrawnCell =
  /** `snapshot`: the `last` index if a snapshot covers all of this cell, or else null. */
  | {
      readonly is: 'early'
      readonly label: string
      readonly last: Index
      readonly under: boolean
      readonly snapshot: Index | null
    }
  | {
      readonly is: 'entry'
      readonly index: Index
      readonly cell: Cell
      readonly committed: boolean
      /** The first visible entry of a short term, which is labelled with the word "Term". */
      readonly begins: boolean
      /** A long term is printed only on its first visible entry. */
      readonly showsTerm: boolean
    }
  | { readonly is: 'room'; readonly nth: number }

/** Widths in rem, for numbers of up to two digits. */
const EARLY = 2.5
const SNAPSHOT = 6.5
const PLAIN = 1.25
const WITH_TERM = 3.125
const WITH_TEXT = 3.5
const GAP = 0.125
const DIGIT = 0.5

const extraWidth = (number: number): number => DIGIT * Math.max(0, String(number).length - 2)
const earlyWidth = (last: Index, isSnapshot: boolean): number => (isSnapshot ? SNAPSHOT : EARLY) + extraWidth(last)

export interface Strip {
  readonly cells: readonly DrawnCell[]
  /** Length of the commit line in rem: up to the end of the last committed cell. */
  readonly commit: number
}

/** A node's last log index and commit index. Null if they have not been reported. */
export function logOf({
  log,
  commitIndex,
}: Pick<DrawnNode, 'log' | 'commitIndex'>): { readonly lastIndex: Index; readonly commitIndex: Index } | null {
  return log.first === 0 ? null : { lastIndex: log.first + log.cells.length - 1, commitIndex }
}

/** Lays out a node's log in `width` rem. Entries of term 0 are bootstrap entries, and get no cells of their own. */
export function stripOf({ log, commitIndex, snapshotIndex = 0 }: DrawnNode, width: number): Strip {
  const firstShown = log.cells.findIndex(({ term }) => term > 0)
  let from = firstShown < 0 ? log.cells.length : firstShown
  const fitsEntirely = log.first + from <= 1 && lengthOf(drawnFrom(log, from, commitIndex)) <= width
  const spaceAfter = (early: Index): number =>
    fitsEntirely ? width : width - earlyWidth(early, early > 0 && early <= snapshotIndex) - GAP
  while (lengthOf(drawnFrom(log, from, commitIndex)) > spaceAfter(log.first + from - 1) && from < log.cells.length) {
    from++
  }
  const early = log.first + from - 1
  const [left, snapshot] = [spaceAfter(early), early <= snapshotIndex ? early : null]
  const entries = drawnFrom(log, from, commitIndex)
  const first: readonly DrawnCell[] =
    early < 1 ? [] : [{ is: 'early', label: rangeLabel(early), last: early, under: early <= commitIndex, snapshot }]
  const free = Math.max(0, Math.floor((left - GAP - lengthOf(entries)) / (PLAIN + GAP)))
  const cells = [...first, ...entries, ...Array.from({ length: free }, (_, nth): DrawnCell => ({ is: 'room', nth }))]
  return { cells, commit: Math.max(0, lengthOf(cells.filter(isCommitted))) }
}

function drawnFrom({ first, cells }: DrawnNode['log'], from: number, commitIndex: Index): readonly DrawnCell[] {
  return cells.slice(from).map((cell, nth, shown): DrawnCell => {
    const index = first + from + nth
    const [isFirst, isShort] = [shown[nth - 1]?.term !== cell.term, extraWidth(cell.term) === 0]
    return {
      is: 'entry',
      index,
      cell,
      committed: index <= commitIndex,
      begins: cell.text === '' && isFirst && isShort,
      showsTerm: isFirst || isShort,
    }
  })
}

function rangeLabel(early: Index): string {
  return early === 1 ? '1' : early < 10 ? `1–${early}` : `≤ ${early}`
}

function isCommitted(cell: DrawnCell): boolean {
  return cell.is === 'early' ? cell.under : cell.is === 'entry' && cell.committed
}

function lengthOf(cells: readonly DrawnCell[]): number {
  return cells.reduce((sum, cell) => sum + widthOf(cell) + GAP, -GAP)
}

/** In rem. */
export function widthOf(cell: DrawnCell): number {
  if (cell.is === 'early') return earlyWidth(cell.last, cell.snapshot !== null)
  if (cell.is === 'room') return PLAIN
  const width = cell.cell.text !== '' ? WITH_TEXT : cell.begins ? WITH_TERM : PLAIN
  return width + (cell.showsTerm ? extraWidth(cell.cell.term) : 0)
}
