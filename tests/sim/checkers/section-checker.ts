/**
 * Invariant: an item is only ever in a section that a user put it in, by adding, moving or restoring it, or by adding,
 * restoring, converting or deleting a heading around it. Sorts, section moves and unions put no item into another
 * section.
 */
import type { AppliedCommand } from '../../../shared/list-client/applied-reporter.ts'
import { commandId } from '../../../shared/list/commands.ts'
import type { Command, CommandId, ItemId } from '../../../shared/list/commands.ts'
import type { List } from '../../../shared/list/list.ts'
import { allSlots, startsSection } from '../../../shared/list/sections.ts'

/** A heading, or null above the first one. */
type Section = ItemId | null

export class SectionChecker {
  /** The sections in which each item has been for a valid reason, in any cluster. */
  readonly #sections = new Map<ItemId, Set<Section>>()
  /** For each heading, the sections that its items would have joined if it had been removed, in any cluster. */
  readonly #above = new Map<ItemId, Set<Section>>()
  /**
   * The submitted commands that no page was seen applying. They may still take effect, from the uncommitted end of a
   * log.
   */
  readonly #unobserved = new Map<CommandId, Command>()
  /** The items for which a deletion or a conversion to an item was submitted. */
  readonly #removed = new Set<ItemId>()
  /** A conversion to a heading can lose a conflict with a tick or a take (G9). */
  readonly #converted = new Set<ItemId>()
  readonly #tickedOrTaken = new Set<ItemId>()
  /** For each clear, the items that it covered wherever it was applied. */
  readonly #cleared = new Map<CommandId, readonly ItemId[]>()
  /** Unticking an item makes it a suggestion again (C36). */
  readonly #unticked = new Set<ItemId>()
  #commands = 0

  /** How many headings, conversions, sorts and clears were applied. */
  get commands(): number {
    return this.#commands
  }

  given(id: CommandId, command: Command): void {
    this.#unobserved.set(id, command)
    if (command.type === 'delete' || (command.type === 'convert' && !command.heading)) this.#removed.add(command.id)
    if (command.type === 'convert') this.#converted.add(command.id)
    if (command.type === 'check' || command.type === 'take') this.#tickedOrTaken.add(command.id)
    if (command.type === 'check' && !command.done && command.back === undefined) this.#unticked.add(command.id)
  }

  /** Checks the list right after a member has applied a command. Returns the violation, if any. */
  observe({ session, seq, command, result }: AppliedCommand, list: List): string | null {
    if (!result.ok) return null
    const id = commandId(session, seq)
    if (this.#unobserved.delete(id) && ('heading' in command || command.type === 'sort' || command.type === 'clear')) {
      this.#commands++
    }
    if (command.type === 'clear') {
      const covered = [...list.view().items.map((item) => item.id), ...list.tombstones]
      this.#cleared.set(id, this.#cleared.get(id)?.filter((item) => covered.includes(item)) ?? covered)
    }
    return this.problemIn(list, [[id, command]])
  }

  /** Describes the first item that is in a section without a reason. `applied`: the command that led to this list. */
  problemIn(list: List, applied: readonly (readonly [CommandId, Command])[] = []): string | null {
    this.#recordAbove(list)
    let section: Section = null
    for (const slot of allSlots(list.order)) {
      const { id } = slot.item
      const heading = startsSection(slot)
      const known = this.#sections.get(id) ?? new Set()
      this.#sections.set(id, known)
      if (heading) {
        // A heading that is converted to an item joins the section above.
        known.add(section)
        section = id
      }
      if (heading || known.has(section)) continue
      const isExplained = [...applied, ...this.#unobserved].some(([by, command]) => places(by, command, id, section))
      // A heading can be added above a deleted item that another cluster restores.
      if (slot.deleted && !isExplained) continue
      if (!isExplained && !this.#afterRemovals(known).has(section)) {
        return `${id} is under ${section}, but was put only under ${[...known].map(String).join(', ')}`
      }
      known.add(section)
    }
    return null
  }

  /** Covers all slots, because a heading may be deleted or an item in this list. */
  #recordAbove({ order }: List): void {
    let section: Section = null
    for (const slot of allSlots(order)) {
      const { id } = slot.item
      this.#above.set(id, (this.#above.get(id) ?? new Set<Section>()).add(section))
      if (startsSection(slot)) section = id
    }
  }

  /** The sections that the items of `sections` can be in after any of the submitted removals of headings. */
  #afterRemovals(sections: ReadonlySet<Section>): ReadonlySet<Section> {
    const reached = new Set(sections)
    for (const heading of reached) {
      if (heading !== null && this.#mayBeRemoved(heading)) {
        for (const above of this.#above.get(heading) ?? []) reached.add(above)
      }
    }
    return reached
  }

  #mayBeRemoved(heading: ItemId): boolean {
    return this.#removed.has(heading) || (this.#converted.has(heading) && this.#tickedOrTaken.has(heading))
  }

  /** Describes the first item that one of the `required` commands cleared and that is suggested again. */
  unclearedIn({ order }: List, required: readonly CommandId[]): string | null {
    for (const by of required) {
      const item = this.#cleared.get(by)?.find((id) => order.find(id)?.cleared === false && !this.#unticked.has(id))
      if (item !== undefined) return `${by} cleared ${item}, which is suggested again`
    }
    return null
  }
}

/** True if the command, whose id is `by`, can put this item into this section. */
function places(by: CommandId, command: Command, item: ItemId, section: Section): boolean {
  const subject = command.type === 'add' ? by : 'id' in command ? command.id : undefined
  if (command.type === 'move') return subject === item
  return ['add', 'restore', 'convert'].includes(command.type) && (subject === item || subject === section)
}
