/** A list fixture: named users submit and undo commands, and `summary` shows the items as one string. */
import { commandId } from '../../shared/list/commands.ts'
import type { Anchor, Command, CommandId, CommandResult, ItemId } from '../../shared/list/commands.ts'
import { LEVELS } from '../../shared/limits.ts'
import { List } from '../../shared/list/list.ts'
import { inverse } from '../../shared/list/undo.ts'

export class ListFixture {
  list = new List()
  readonly #seqs = new Map<string, number>()
  /** The undo of each command that changed something, the newest last. */
  readonly #undos = new Map<string, Command[]>()

  do(person: string, command: Command): CommandResult {
    const id = this.#next(person)
    const undo = inverse(this.list, command, id)
    const result = this.list.apply(LEVELS.max, command, { id })
    if (result.ok && undo !== null) this.#stack(person).push(undo)
    return result
  }

  /** Undoes the newest command of this person. Returns the result, or null if there is nothing to undo. */
  undo(person: string): CommandResult | null {
    const undo = this.#stack(person).pop() ?? null
    return undo === null ? null : this.list.apply(LEVELS.max, undo, { id: this.#next(person) })
  }

  /** Undoes the newest command and then redoes it. */
  undoAndRedo(person: string): { undone: string; redone: string } {
    const undo = this.#stack(person).at(-1)!
    const id = this.#next(person)
    const redo = inverse(this.list, undo, id)!
    this.list.apply(LEVELS.max, undo, { id })
    const undone = this.summary
    this.list.apply(LEVELS.max, redo, { id: this.#next(person) })
    return { undone, redone: this.summary }
  }

  add(person: string, text: string, after: Anchor = 'end'): ItemId {
    const result = this.do(person, { type: 'add', after, text })
    if (!result.ok || result.id === null) throw new Error(`not added: ${text}`)
    return result.id
  }

  /** The name if there is one, then the items: `bread milk✓`. */
  get summary(): string {
    const { name, items } = this.list.view()
    const row = items.map((item) => item.text + (item.done ? '✓' : '')).join(' ')
    return name === '' ? row : `${name}: ${row}`
  }

  #next(person: string): CommandId {
    const seq = (this.#seqs.get(person) ?? 0) + 1
    this.#seqs.set(person, seq)
    return commandId(person, seq)
  }

  #stack(person: string): Command[] {
    const stack = this.#undos.get(person) ?? []
    this.#undos.set(person, stack)
    return stack
  }
}
