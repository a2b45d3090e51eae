/** Records clients' calls and results, and checks the history of each item for linearizability. */
import type { Command, CommandResult, ItemId } from '../list/commands.ts'
import { edited } from '../list/text-merge.ts'
import type { Index } from '../raft/types.ts'
import { linearize } from './linearizable.ts'
import type { Linearization, Model, Operation } from './linearizable.ts'

/** A read of one item or of the list's name, from a state applied up to index `at`. */
interface ReadCall {
  readonly type: 'look'
  readonly at: Index
}

export interface ListCall {
  /** For an add, the id of the new item. For a read, the item that is read. */
  readonly id: string
  readonly command: Command | ReadCall
}

/** The result of a read: the item's visible fields, or null if it does not exist. */
export interface SeenValue {
  readonly seen: unknown
}

export type ListOperation = Operation<ListCall, CommandResult | SeenValue>

export class History {
  /** Logical clock, so that no two calls or returns have the same time. */
  #clock = 0
  readonly #open = new Map<string, { readonly asked: ListCall; readonly called: number }>()
  readonly #completed: (ListOperation & { readonly id: string })[] = []
  readonly #renames = new Set<string>()

  recordCall(id: string, command: Command): void {
    if (command.type === 'rename') this.#renames.add(id)
    this.#open.set(id, { asked: { id, command }, called: ++this.#clock })
  }

  recordResult(id: string, result: CommandResult): void {
    const open = this.#open.get(id)
    if (open === undefined) return
    this.#open.delete(id)
    // This command's sequence number was skipped, so it never takes effect and is not part of the history.
    if (!result.ok && result.reason === 'skipped') return
    this.#completed.push({ id, input: open.asked, output: result, called: open.called, returned: ++this.#clock })
  }

  /** The current logical time, to pass to `recordRead`. */
  now(): number {
    return ++this.#clock
  }

  /** Records a completed read. Unanswered reads have no effect. */
  recordRead(subject: string, seen: unknown, { called, at }: { readonly called: number; readonly at: Index }): void {
    const input = { id: subject, command: { type: 'look', at } } as const
    this.#completed.push({ id: subject, input, output: { seen }, called, returned: ++this.#clock })
  }

  /**
   * Describes the first item whose history is not linearizable, or returns null. `indexOf` gives a command's log index,
   * or Infinity. It only guides the search order.
   */
  check(indexOf: (id: string) => number = () => 0): string | null {
    const unknown = [...this.#open.values()].map(({ asked, called }): ListOperation => ({
      input: asked,
      output: null,
      called,
      returned: Infinity,
    }))
    for (const [subject, history] of bySubject([...this.#completed, ...unknown])) {
      const rankOf = (i: number): number => {
        const { id, command } = history[i]!.input
        return command.type === 'look' ? command.at + 0.5 : indexOf(id)
      }
      const found =
        subject === NAME ? linearize(nameModel(this.#renames), history, rankOf) : linearize(ITEM_MODEL, history, rankOf)
      if (found.is !== 'found') return describe(subject, history, found)
    }
    return null
  }
}

/** The list's name is checked like an item. */
export const NAME = 'the name'
export const FIRST_NAME = 'the list'

function bySubject(operations: readonly ListOperation[]): ReadonlyMap<string, readonly ListOperation[]> {
  const subjects = new Map<string, ListOperation[]>()
  for (const operation of operations) {
    const subject = subjectOf(operation.input)
    if (subject === null) continue
    const known = subjects.get(subject)
    if (known === undefined) subjects.set(subject, [operation])
    else known.push(operation)
  }
  return subjects
}

function subjectOf({ id, command }: ListCall): string | null {
  if (command.type === 'add' || command.type === 'look') return id
  if (command.type === 'rename') return NAME
  return 'id' in command ? command.id : null
}

interface KnownItem {
  readonly id: ItemId
  readonly text: string
  readonly revision: number
  readonly done: boolean
  /** The id of the take command that holds the item. */
  readonly holder: string | null
  readonly deleted: boolean
  readonly heading: boolean
  /** The edit that set the text. Absent before the first. */
  readonly setter?: string
}

const CHANGED: CommandResult = { ok: false, reason: 'changed' }

/** A sequential model of one item. It does not cover the order of items. */
export const ITEM_MODEL: Model<KnownItem | null, ListCall, CommandResult | SeenValue> = {
  initial: null,
  keyOf: (item) =>
    item === null
      ? ''
      : `${item.revision} ${item.done} ${item.holder} ${item.deleted} ${item.heading} ${item.setter} ${item.text}`,
  isSame: (one, other) => JSON.stringify(one) === JSON.stringify(other),
  step(item, { id, command }) {
    if (command.type === 'look') return { state: item, output: { seen: item?.deleted === true ? null : seenOf(item) } }
    if (command.type === 'add') {
      const added = {
        id,
        text: command.text,
        revision: 1,
        done: false,
        holder: null,
        deleted: false,
        heading: command.heading === true,
      }
      return { state: added, output: accepted(added) }
    }
    if (item === null) return { state: null, output: { ok: false, reason: 'gone' } }
    const changed = (to: Partial<KnownItem>, overwrote = false) => {
      const state = { ...item, ...to }
      return { state, output: accepted(state, overwrote) }
    }
    if (command.type === 'delete') return changed({ deleted: true })
    if (command.type === 'restore') return changed({ deleted: false })
    if (item.deleted) return { state: item, output: { ok: false, reason: 'deleted' } }
    if (command.type === 'convert') {
      return changed(command.heading === item.heading ? {} : { heading: command.heading, done: false, holder: null })
    }
    const isTickOrTake = (command.type === 'check' && command.done) || (command.type === 'take' && command.taken)
    if (item.heading && isTickOrTake) return { state: item, output: CHANGED }
    if (command.type === 'check') return changed({ done: command.done })
    if (command.type === 'take') {
      const isSeen = item.holder === command.from
      if (!command.taken) return changed({ holder: isSeen ? null : item.holder })
      return item.holder === null || isSeen ? changed({ holder: id }) : { state: item, output: CHANGED }
    }
    if (command.type !== 'edit') return changed({})
    const { text, isConflict } = edited(item, command)
    const { back, was } = command
    const guardHolds = back?.from === (item.setter ?? item.id)
    if (back !== undefined && (was === undefined ? !guardHolds : isConflict)) return { state: item, output: CHANGED }
    const setter = guardHolds ? (back.to ?? id) : id
    if (text === item.text) return changed(guardHolds ? { setter } : {})
    return changed({ text, revision: item.revision + 1, setter }, isConflict && back === undefined)
  },
}

interface KnownName {
  readonly name: string
  /** Null for the command that created the list. */
  readonly setter: string | null
}

/** A sequential model of the list's name. `renames`: the ids of all renames since the list was created. */
function nameModel(renames: ReadonlySet<string>): Model<KnownName, ListCall, CommandResult | SeenValue> {
  const setterOf = (id: string): string | null => (renames.has(id) ? id : null)
  return {
    initial: { name: FIRST_NAME, setter: null },
    keyOf: ({ name, setter }) => `${setter} ${name}`,
    isSame: (one, other) => JSON.stringify(one) === JSON.stringify(other),
    step(known, { id, command }) {
      if (command.type !== 'rename') return { state: known, output: { seen: known.name } }
      const { name, back } = command
      if (back !== undefined && setterOf(back.from) !== known.setter) return { state: known, output: CHANGED }
      const state = name === known.name && back === undefined ? known : { name, setter: setterOf(back?.to ?? id) }
      return { state, output: { ok: true, id: null, revision: null, overwrote: false } }
    },
  }
}

/** The fields of an item that a read observes. */
export function seenOf(
  item: (Pick<KnownItem, 'text' | 'revision' | 'done'> & { readonly holder?: string | null }) | null,
): SeenValue['seen'] {
  return item === null
    ? null
    : { text: item.text, revision: item.revision, done: item.done, holder: item.holder ?? null }
}

function accepted({ id, revision }: KnownItem, overwrote = false): CommandResult {
  return { ok: true, id, revision, overwrote }
}

function describe(
  subject: string,
  history: readonly ListOperation[],
  { is, longest, stuck }: Exclude<Linearization, { is: 'found' }>,
): string {
  const line = (i: number): string => {
    const { input, output, called, returned } = history[i]!
    return `  ${called} to ${returned}: ${JSON.stringify(input.command)} -> ${JSON.stringify(output)}`
  }
  const next = is === 'none' ? 'none of these can come next:' : 'none of these was seen to lead anywhere:'
  return [`${subject}: after`, ...longest.map(line), next, ...stuck.map(line)].join('\n')
}
