/** A model of a list that forks and is merged again, driven by a sequence of choices that fast-check can shrink. */
import fc from '../support/fast-check.ts'
import type { State, ListDiff } from '../../shared/list-client/diff.ts'
import { commandId } from '../../shared/list/commands.ts'
import type { Command, CommandId, CommandResult, ItemId } from '../../shared/list/commands.ts'
import { List } from '../../shared/list/list.ts'
import { LEVELS } from '../../shared/limits.ts'
import { headingOf } from '../../shared/list/sections.ts'
import { sortCommand } from '../../shared/list/sort.ts'
import { inverse } from '../../shared/list/undo.ts'
import { applyUnion } from '../../shared/list/union.ts'

export class Copy implements State {
  agreed = new List()
  readonly level: number
  time = 0
  #seqs = new Map<string, number>()
  /** For each expired session, the log time of its last command. */
  readonly #forgotten = new Map<string, number>()
  #undos = new Map<string, Command[]>()
  #refused = new Map<CommandId, CommandResult>()

  constructor(level: number = LEVELS.max) {
    this.level = level
  }

  lastSeq(session: string): number {
    return this.#seqs.get(session) ?? 0
  }

  resultOf(session: string, seq: number): CommandResult | null {
    return this.#refused.get(commandId(session, seq)) ?? null
  }

  isExpired(session: string): boolean {
    return this.#forgotten.has(session)
  }

  usedAt(session: string): number {
    return this.#forgotten.get(session) ?? this.time
  }

  forget(session: string, usedAt: number): void {
    this.#seqs.delete(session)
    this.#forgotten.set(session, usedAt)
  }

  clone(): Copy {
    const copy = new Copy(this.level)
    copy.agreed = this.agreed.clone()
    copy.#seqs = new Map(this.#seqs)
    copy.#refused = new Map(this.#refused)
    copy.#undos = new Map([...this.#undos].map(([session, undos]) => [session, [...undos]]))
    return copy
  }

  do(session: string, command: Command): CommandResult {
    const id = this.#next(session)
    const undo = inverse(this.agreed, command, id)
    const result = this.agreed.apply(this.level, command, { id })
    if (!result.ok) this.#refused.set(id, result)
    if (result.ok && undo !== null) this.#undos.set(session, [...(this.#undos.get(session) ?? []), undo])
    return result
  }

  undo(session: string): void {
    const command = this.#undos.get(session)?.pop()
    if (command !== undefined) this.agreed.apply(this.level, command, { id: this.#next(session) })
  }

  /**
   * Applies a diff and marks the other copy's commands as seen. Returns the diff if it was refused, and otherwise
   * nothing.
   */
  unite(other: Copy, diff: ListDiff): readonly ListDiff[] {
    const commands = diff.commands.map(({ id, command }) => [id, command] as const)
    const isApplied = applyUnion(this.agreed, this.level, commands, diff.order === null ? [] : [diff.order])
    for (const [session, seq] of other.#seqs) this.#seqs.set(session, Math.max(seq, this.lastSeq(session)))
    return isApplied ? [] : [diff]
  }

  /** All values that can change, by name, including those of deleted items. */
  get facts(): Facts {
    const facts = new Map<string, Fact>([['name', { id: null, what: 'name', value: this.agreed.name }]])
    for (let slot = this.agreed.order.first; slot !== null; slot = slot.next) {
      const { id, text, done, heading, holder = false } = slot.item
      const values = { text, done: heading ? 'heading' : done, holder, presence: !slot.deleted }
      for (const what of ['text', 'done', 'holder', 'presence'] as const) {
        facts.set(`${id} ${what}`, { id, what, value: values[what] })
      }
    }
    return facts
  }

  /** The heading of each item that is not deleted. Null above the first heading. */
  get sections(): ReadonlyMap<ItemId, ItemId | null> {
    const items = this.agreed.view().items.filter(({ heading }) => heading !== true)
    return new Map(items.map(({ id }) => [id, headingOf(this.agreed.order.find(id))?.item.id ?? null]))
  }

  get summary(): string {
    const { name, items } = this.agreed.view()
    return `${name}: ${items.map(({ text, done, heading, holder = '' }) => (heading ? '#' : '') + text + (done ? '✓' : '') + holder).join(' ')}`
  }

  #next(session: string): string {
    const seq = this.lastSeq(session) + 1
    this.#seqs.set(session, seq)
    return commandId(session, seq)
  }
}

export interface Fact {
  readonly id: ItemId | null
  readonly what: 'name' | 'text' | 'done' | 'holder' | 'presence'
  readonly value: string | boolean
}

export type Facts = ReadonlyMap<string, Fact>

/** A random user action. Its indexes are taken modulo what exists. */
export interface ModelStep {
  readonly who: number
  readonly what: (typeof SECTION_KINDS)[number]
  readonly item: number
  readonly other: number
}

export function perform(
  copy: Pick<Copy, 'agreed' | 'do' | 'undo'>,
  { who, what, item, other }: ModelStep,
  sessions: readonly string[],
): void {
  const session = sessions[who % sessions.length]!
  const slots: ItemId[] = []
  for (let slot = copy.agreed.order.first; slot !== null; slot = slot.next) slots.push(slot.item.id)
  const id = slots[item % Math.max(slots.length, 1)]
  const text = `${'abcdefgh'[other % 8]}${session}`
  if (what === 'undo') return copy.undo(session)
  if (what === 'rename') return void copy.do(session, { type: 'rename', name: text })
  if (what === 'clear') return void copy.do(session, { type: 'clear' })
  if (what === 'sort') {
    const sort = sortCommand(copy.agreed, (one, next) => one.text.localeCompare(next.text, 'en'))
    if (sort) copy.do(session, sort)
    return
  }
  if (what === 'heading') return void copy.do(session, { type: 'add', after: id ?? null, text, heading: true })
  if (what === 'add' || id === undefined) return void copy.do(session, { type: 'add', after: id ?? null, text })
  const after = slots[other % (slots.length + 1)] ?? null
  const { revision, done, heading, holder = null } = copy.agreed.order.find(id)!.item
  const commands = {
    edit: { type: 'edit', id, revision, text },
    check: { type: 'check', id, done: !done },
    convert: { type: 'convert', id, heading: heading !== true },
    move: { type: 'move', id, after },
    // Some takes are made without having seen the current holder.
    take: { type: 'take', id, taken: other % 3 > 0, from: other < 5 ? holder : null },
    delete: { type: 'delete', id },
    restore: { type: 'restore', id },
  } as const
  copy.do(session, commands[what])
}

const KINDS = [
  'add',
  'add',
  'edit',
  'edit',
  'check',
  'move',
  'take',
  'take',
  'delete',
  'restore',
  'rename',
  'undo',
] as const
/** With the commands of level 6. */
export const SECTION_KINDS = [
  ...KINDS,
  'add',
  'move',
  'move',
  'move',
  'heading',
  'heading',
  'convert',
  'convert',
  'sort',
  'clear',
] as const

export function modelSteps(
  maxLength: number,
  kinds: readonly ModelStep['what'][] = KINDS,
): fc.Arbitrary<readonly ModelStep[]> {
  const step = fc.record({
    what: fc.constantFrom(...kinds),
    who: fc.nat({ max: 2 }),
    item: fc.nat({ max: 5 }),
    other: fc.nat({ max: 7 }),
  })
  return fc.array(step, { maxLength, size: 'max' })
}

/** The sessions before the fork. In the new cluster the same users have the sessions in `SINCE`. */
export const BEFORE = ['ada', 'ben', 'chi']
export const SINCE = ['ada-2', 'ben-2', 'chi-2']
