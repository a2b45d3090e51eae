/** The commands of users who keep their list in sections. */
import { END } from '../../../shared/list/commands.ts'
import type { Command } from '../../../shared/list/commands.ts'
import type { List } from '../../../shared/list/list.ts'
import { headingOf } from '../../../shared/list/sections.ts'
import { sortCommand } from '../../../shared/list/sort.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { randomCommand } from './workload.ts'

/** A `ChooseCommand`. It ignores the level, because the list rises on demand. */
export function sectionCommand(seen: List, level: number, prng: Prng, text: string): Command {
  const { items } = seen.view()
  const headings = items.filter(({ heading }) => heading)
  const kind = prng.below(40)
  const anchor = items.length === 0 ? null : prng.pick(items).id
  if (kind < (headings.length < 3 ? 12 : 1)) {
    return { type: 'add', after: prng.pick([END, anchor]), text, heading: true }
  }
  if (anchor === null || kind < 24) return withSection(randomCommand(seen, level, prng, text), seen)
  if (kind < 29) return withSection({ type: 'move', id: prng.pick(items).id, after: anchor }, seen)
  if (kind < 33 && headings.length > 0) {
    return { type: 'move', id: prng.pick(headings).id, after: prng.pick([null, END, anchor]) }
  }
  if (kind < 35) return { type: 'convert', id: anchor, heading: !headings.some(({ id }) => id === anchor) }
  if (kind < 36) return { type: 'clear' }
  const direction = prng.pick([1, -1])
  const sort = sortCommand(seen, (one, other) => direction * (one.text < other.text ? -1 : 1))
  return sort ?? withSection({ type: 'add', after: END, text }, seen)
}

/** As the page does, names the section in which an item is added or dropped. */
function withSection(command: Command, { order, hasHeadings }: List): Command {
  if (!hasHeadings || (command.type !== 'add' && command.type !== 'move')) return command
  if (command.type === 'move' && order.find(command.id)?.item.heading) return command
  const anchor = command.after === null ? null : command.after === END ? order.last : order.find(command.after)
  return { ...command, section: headingOf(anchor)?.item.id ?? null }
}
