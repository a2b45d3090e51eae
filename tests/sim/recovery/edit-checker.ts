/** What people saw agreed, wherever it was, and what must have become of it once all are back together. */
import type { AppliedCommand, ListReplica } from '../../../shared/list-client/list-replica.ts'
import type { Conflict } from '../../../shared/list-client/diff.ts'
import { commandId, sessionOf } from '../../../shared/list/commands.ts'
import type { Command, ItemId } from '../../../shared/list/commands.ts'
import { Values } from './value-checker.ts'
import type { Writer } from './value-checker.ts'

type Edit = Extract<Command, { type: 'edit' }>

export class HistoryChecker {
  /** Commands that a page has shown as agreed, by name. */
  readonly #shown = new Map<string, Command>()
  readonly #edits = new Map<string, Edit>()
  /** For each text, and for each command that set one, the edits that replaced it. */
  readonly #replacedBy = new Map<string, Set<string>>()
  /** Items that somebody wanted to delete. */
  readonly #deleted = new Set<ItemId>()
  /** Texts of items, and ids, that were listed for somebody to decide. */
  readonly #listed = new Set<string>()
  /** Items of which was listed who took them. */
  readonly #listedTakes = new Set<ItemId>()
  readonly #values = new Values()
  #isNameListed = false

  /** Also called for commands that are not agreed yet. */
  given(id: string, command: Command, by: Writer): void {
    this.#values.given(id, command, by)
    if (command.type === 'edit') {
      this.#edits.set(id, command)
      if (command.was !== undefined) this.#note(command.was, id)
    }
    if (command.type === 'delete') this.#deleted.add(command.id)
  }

  applied({ session, seq, command, result, replaced }: AppliedCommand): void {
    if (!result.ok) return
    const id = commandId(session, seq)
    this.#shown.set(id, command)
    for (const by of replaced?.by ?? []) this.#note(by, id)
  }

  isDeleted(id: ItemId): boolean {
    return this.#deleted.has(id)
  }

  #note(replaced: string, by: string): void {
    this.#replacedBy.set(replaced, (this.#replacedBy.get(replaced) ?? new Set()).add(by))
  }

  /** How many changes were listed for somebody to decide. */
  get listed(): number {
    return this.#listed.size + this.#listedTakes.size
  }

  list(conflicts: readonly Conflict[]): void {
    for (const command of conflicts.flatMap(({ use }) => use)) {
      if (command.type === 'rename') this.#isNameListed = true
      if ('id' in command) (command.type === 'take' ? this.#listedTakes : this.#listed).add(command.id)
      if ('text' in command) this.#listed.add(command.text)
    }
  }

  /** Those of them that one of these copies has. If all who had one are lost, its number may have been filled. */
  survivors(copies: readonly ListReplica[]): readonly string[] {
    const isIn = (id: string, command: Command, copy: ListReplica): boolean => {
      const [session, seq] = sessionOf(id)!
      const isFilled = copy.resultOf(session, seq)?.ok === false || (command.type === 'add' && copy.agreed.order.find(id) === null)
      return copy.lastSeq(session) >= seq && !isFilled
    }
    return [...this.#shown].flatMap(([id, command]) => (copies.some((copy) => isIn(id, command, copy)) ? [id] : []))
  }

  /** Describes what is wrong with the united list. Null if nothing is. */
  problemWith(replica: ListReplica, survivors: readonly string[]): string | null {
    const texts = replica.agreed.view().items.map(({ text }) => text)
    const twice = texts.find((text, at) => texts.indexOf(text) !== at)
    if (twice !== undefined) return `"${twice}" is there twice`
    for (const id of survivors) {
      const [session, seq] = sessionOf(id)!
      if (replica.lastSeq(session) < seq && !replica.isExpired(session)) return `${id} was shown as agreed and never seen again`
      const command = this.#shown.get(id)!
      if (command.type === 'add' && !this.#isAccountedFor(id, command.text, replica))
        return `${id} ("${command.text}") was agreed and is gone`
      if (command.type === 'edit' && !this.#hasWords(id, command, replica))
        return `${id} changed ${command.id} to "${command.text}", which is gone`
    }
    const sure = new Set(survivors)
    const isListed = (item: ItemId | null): boolean =>
      item === null ? this.#isNameListed : [this.#listed, this.#listedTakes].some((listed) => listed.has(item))
    return this.#values.problemWith(replica, (id) => sure.has(id), isListed)
  }

  #isAccountedFor(id: ItemId, text: string, replica: ListReplica): boolean {
    const slot = replica.agreed.order.find(id)
    // An item that is listed as missing has its last words there.
    const texts = [text, ...[...this.#edits.values()].flatMap((edit) => (edit.id === id ? edit.text : []))]
    return (slot !== null && !slot.deleted) || this.#deleted.has(id) || this.#listed.has(id) || texts.some((one) => this.#listed.has(one))
  }

  /** The words are there, in the item's history, or listed, or somebody replaced them by others for which that is so. */
  #hasWords(id: string, { id: item, text }: Edit, replica: ListReplica, asked = new Set<string>()): boolean {
    asked.add(id)
    const slot = replica.agreed.order.find(item)
    const isThere = slot !== null && !slot.deleted && slot.item.text.includes(text)
    const isRemembered = replica.agreed.past?.of(item).some(({ was }) => was?.includes(text)) === true
    if (isThere || isRemembered || this.#listed.has(text) || this.#deleted.has(item)) return true
    const later = [id, text].flatMap((one) => [...(this.#replacedBy.get(one) ?? [])])
    return later.some((one) => !asked.has(one) && this.#hasWords(one, this.#edits.get(one)!, replica, asked))
  }
}
