/**
 * Helpers for full node views, which a tab resends whenever a watch restarts. For a known node, one counts as an event
 * only if something differs.
 */
import type { Cell, DrawnNode, Event, NodeView } from '../../../shared/trace/types.ts'

type PartialView = Partial<NodeView>

/** A full log arrives as two events, one that clears the old log and one with the entries. Merges each such pair. */
export function mergeLogResets(events: readonly Event[]): readonly Event[] {
  const joined: Event[] = []
  for (const event of events) {
    const last = joined.at(-1)
    const followsReset =
      last?.is === 'turn' && event.is === 'turn' && last.node === event.node && last.at === event.at && isEmptied(last)
    if (followsReset && event.now.log !== undefined) {
      joined[joined.length - 1] = { ...event, now: { ...last.now, ...event.now } }
    } else joined.push(event)
  }
  return joined
}

/** Returns the event, or null if it is a full view that only repeats what is `known`. */
export function unlessRedundant(event: Event, known: DrawnNode | undefined): Event | null {
  if (event.is !== 'turn' || !isFullNodeView(event.now) || known === undefined || known.state === 'gone') return event
  const { log, ...rest } = event.now
  const isKnown = Object.entries(rest).every(([part, value]) => isSame(value, known[part as keyof NodeView]))
  return isKnown && hasLog(known, log) && event.heard.length + event.said.length === 0 ? null : event
}

function isEmptied({ now, heard, said }: Extract<Event, { is: 'turn' }>): boolean {
  return now.log?.first === 1 && now.log.cells.length === 0 && heard.length + said.length === 0
}

export function isFullNodeView(now: PartialView): now is NodeView {
  return now.voters !== undefined && now.role !== undefined && now.log !== undefined
}

function isSame(one: unknown, other: unknown): boolean {
  return one === other || (Array.isArray(one) && Array.isArray(other) && one.join() === other.join())
}

function hasLog({ log: { first, cells } }: DrawnNode, log: NodeView['log']): boolean {
  const start = log.first - first
  const isSameCell = ({ term, edit }: Cell, nth: number): boolean =>
    cells[start + nth]?.term === term && cells[start + nth]?.edit === edit
  return start >= 0 && start + log.cells.length === cells.length && log.cells.every(isSameCell)
}
