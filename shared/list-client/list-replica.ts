/** The replica of a list in one tab. It also reports applied commands and unions to the page. */
import type { PendingCommand } from '../host/proposals.ts'
import { HostedReplica, type AppliedEntry, type OnDemand, type ReplicaSettings } from '../host/hosted-replica.ts'
import { CONDITION_LEVEL, CONFLICT_LEVEL, LIMITS, PUSH_LEVEL, REPLACE_LEVEL, SECTION_LEVEL } from '../limits.ts'
import {
  commandId,
  forLevel,
  itemsOf,
  levelOf,
  sessionOf,
  type Command,
  type CommandId,
  type CommandResult,
  type ItemId,
} from '../list/commands.ts'
import { parseResolve, type Conflicts, type Resolve } from '../list/conflicts.ts'
import { conditionsHold, withoutConditions } from '../list/conditions.ts'
import type { Item, List } from '../list/list.ts'
import { ListMachine } from '../list/state-machine.ts'
import { parseCommand } from '../list/parse.ts'
import { parseAddressCommand, type PushAddresses } from '../list/push-addresses.ts'
import { parseReplace, type LinkHistory, type Predecessor } from '../list/replacement.ts'
import { inferResult } from '../list/was-applied.ts'
import { parseUnion, UNFINISHED_MAX, type UnionPart } from '../list/union.ts'
import type { Command as Proposal, Entry, Index } from '../raft/types.ts'
import type { Batch } from '../replica/checksum.ts'
import { packCommand, unpackCommand } from '../wire/commands.ts'
import { wordsOf } from '../list/text-merge.ts'

/** The no-op command that fills the sequence number of a lost one. */
export const SKIP: Uint8Array = packCommand({ type: 'skip' })

export interface AppliedCommand {
  readonly session: string
  readonly seq: number
  readonly index: Index
  readonly command: Command
  readonly result: CommandResult
  /** For an edit: the text that it replaced, and the commands whose words the new text does not have. */
  readonly replaced: { readonly text: string; readonly by: readonly CommandId[] } | null
}

/** An applied union, which merged changes from another copy of the list. */
export interface AppliedUnion {
  readonly session: string
  readonly index: Index
  /** The command ids that the changes had in the other copy. */
  readonly changes: readonly CommandId[]
}

export class ListReplica extends HostedReplica<CommandResult> {
  override readonly onDemand: OnDemand
  /** The session that submitted the final entry. Null if there is none, or if it arrived in a snapshot. */
  finalSession: string | null = null
  readonly #applied: ((applied: AppliedCommand) => void) | undefined
  readonly #united: ((united: AppliedUnion) => void) | undefined
  /** Unions whose last part has not arrived, by session. */
  readonly #parts = new Map<string, readonly CommandId[]>()
  readonly #unpack: typeof unpackCommand
  readonly #machine: ListMachine
  readonly #edits = new RecentEdits()

  /** `applied` is called after every command from any session. */
  constructor(
    settings: ReplicaSettings,
    applied?: (applied: AppliedCommand) => void,
    united?: (united: AppliedUnion) => void,
  ) {
    const unpack = memoize(unpackCommand)
    const machine = new ListMachine(unpack)
    super(machine, settings)
    this.#unpack = unpack
    this.#machine = machine
    this.#applied = applied
    this.#united = united
    this.onDemand = {
      eagerLevel: settings.eagerLevel ?? Infinity,
      levels: settings.levels,
      forcedLevel: REPLACE_LEVEL,
      levelNeededBy: (bytes) => this.#levelNeededBy(bytes),
    }
  }

  /** The agreed list. Callers may read or clone it, but must not apply commands to it. */
  get agreed(): List {
    return this.#machine.list
  }

  /** The conflicts that the list has recorded. Callers must not modify them. */
  get conflicts(): Conflicts {
    return this.#machine.conflicts
  }

  /** The parts of unions whose last part has not arrived. */
  get unfinishedParts(): readonly UnionPart[] {
    return this.#machine.unfinishedParts
  }

  get link(): LinkHistory {
    return this.#machine.link
  }

  get addresses(): PushAddresses {
    return this.#machine.addresses
  }

  /** Turns this state into that of a list with a new link. Only for a replica that no node runs. */
  reopen(predecessors: readonly Predecessor[]): void {
    this.#machine.link = predecessors.length > 0 ? { predecessors } : {}
    this.#machine.addresses = []
  }

  override decide({ session, seq, bytes }: PendingCommand): CommandResult {
    const command = this.readOwn(bytes)
    return command === null
      ? { ok: false, reason: 'malformed' }
      : inferResult(this.agreed, command, commandId(session, seq))
  }

  override isValid(bytes: Uint8Array): boolean {
    return (
      this.read(bytes) !== null ||
      this.#unionIn(bytes) !== null ||
      this.readResolve(bytes) !== null ||
      this.#isReplace(bytes) ||
      this.#isAddressCommand(bytes)
    )
  }

  #isAddressCommand(bytes: Uint8Array, level = this.level): boolean {
    const unpacked = this.#unpack(bytes)
    return unpacked.ok && parseAddressCommand(unpacked.value, level) !== null
  }

  #isReplace(bytes: Uint8Array, level = this.level): boolean {
    const unpacked = this.#unpack(bytes)
    return unpacked.ok && parseReplace(unpacked.value, level) !== null
  }

  /**
   * Downgrades a command, because the list may have switched to a cluster that an older build holds at a lower level.
   */
  override reworded(bytes: Uint8Array): Uint8Array | null {
    const command = this.read(bytes) === null ? this.readOwn(bytes) : null
    const older = command === null ? null : withoutSections(command)
    return older === null || levelOf(older) > this.level ? null : packCommand(forLevel(this.level, older))
  }

  /**
   * Reads a command of this page. Its tab may have moved here from a cluster at a higher level, or the list has yet to
   * rise for it.
   */
  readOwn(bytes: Uint8Array): Command | null {
    const current = this.read(bytes)
    if (current !== null) return current
    const command = this.read(bytes, this.levels.max)
    if (command === null) return null
    return levelOf(command) <= this.level || levelOf(command) === SECTION_LEVEL ? forLevel(this.level, command) : null
  }

  /** See `OnDemand`. */
  #levelNeededBy(bytes: Uint8Array): number {
    // An older tab must not be able to prevent a replacement, since it may be the one that should lose access.
    if (this.#isReplace(bytes, this.levels.max)) return Infinity
    if (this.#isAddressCommand(bytes, this.levels.max)) return PUSH_LEVEL
    const command = this.read(bytes, SECTION_LEVEL)
    if (command !== null) return levelOf(command) === SECTION_LEVEL ? SECTION_LEVEL : 0
    const union = this.#unionIn(bytes, CONFLICT_LEVEL)
    if (union !== null) return union.conflicts === undefined ? 0 : CONFLICT_LEVEL
    return this.#unionIn(bytes, SECTION_LEVEL) === null ? 0 : SECTION_LEVEL
  }

  override needsCheck(bytes: Uint8Array): boolean {
    return this.level < CONDITION_LEVEL && this.readOwn(bytes)?.if !== undefined
  }

  /** Each condition is checked against the agreed list as the commands before it will leave it. */
  override checked(proposals: readonly Proposal[]): readonly Proposal[] {
    // A single command needs no copy of the list.
    const clone = proposals.length > 1 ? this.agreed.clone() : null
    return proposals.map(({ header, bytes }) => {
      const command = this.readOwn(bytes)
      if (command === null) return { header, bytes }
      if (!conditionsHold((clone ?? this.agreed).order, command)) return { header, bytes: SKIP }
      clone?.apply(Math.max(this.level, levelOf(command)), command, { id: commandId(header.session, header.seq) })
      return { header, bytes: command.if === undefined ? bytes : packCommand(withoutConditions(command)) }
    })
  }

  /** True if the command refers to an item from another copy of the list that is not merged yet. */
  override isEarly({ session, bytes }: PendingCommand): boolean {
    const command = this.readOwn(bytes)
    if (command === null) return false
    // The item that the command names as its section may have been converted to a heading in that copy.
    const section =
      'section' in command && typeof command.section === 'string' ? this.agreed.order.find(command.section) : null
    return (
      (section?.deleted === false && !section.item.heading) ||
      itemsOf(command).some((id) => this.#isYetToCome(id, session))
    )
  }

  #isYetToCome(item: ItemId, by: string): boolean {
    const [session, seq] = sessionOf(item) ?? [by, 0]
    return session !== by && this.lastSeq(session) < seq && !this.isExpired(session)
  }

  /** Parses a command at a level. Null if the bytes are not a valid command. */
  read(bytes: Uint8Array, level = this.level): Command | null {
    const unpacked = this.#unpack(bytes)
    if (!unpacked.ok) return null
    const parsed = parseCommand(unpacked.value, level)
    return parsed.ok ? parsed.value : null
  }

  /** Null unless the bytes are a `resolve` command at the current level. */
  readResolve(bytes: Uint8Array): Resolve | null {
    const unpacked = this.#unpack(bytes)
    return unpacked.ok ? parseResolve(unpacked.value, this.level) : null
  }

  override apply(entry: Entry, batch?: Batch): AppliedEntry<CommandResult> | null {
    // After the final entry, no command is applied or recorded and no session expires, so a late command stays pending
    // on its device.
    if (this.link.replacedBy !== undefined) {
      return super.apply(
        { ...entry, time: 0, body: entry.body.type === 'command' ? { type: 'noop' } : entry.body },
        batch,
      )
    }
    const before = this.#applied === undefined ? null : this.#editTarget(entry)
    const outcome = super.apply(entry, batch)
    if (outcome === null || entry.body.type !== 'command') return null
    if (this.link.replacedBy !== undefined) this.finalSession = outcome.session
    const { bytes } = entry.body.command
    const command = this.#applied === undefined || outcome.isRepeated ? null : this.read(bytes)
    if (command !== null) {
      const { session, seq, index, result } = outcome
      const replaced = before === null ? null : this.#replacedIn(before, command, commandId(session, seq))
      this.#applied?.({ session, seq, index, command, result, replaced })
    }
    const union = command === null ? this.#unionIn(bytes) : null
    if (union !== null && !outcome.isRepeated) this.#reportUnion(union, outcome)
    return { ...outcome, isUnion: union !== null }
  }

  #unionIn(bytes: Uint8Array, level = this.level): UnionPart | null {
    const unpacked = this.#unpack(bytes)
    return unpacked.ok ? parseUnion(unpacked.value, level) : null
  }

  #reportUnion({ more, commands }: UnionPart, { session, index, result }: AppliedEntry<CommandResult>): void {
    const changes = [...(this.#parts.get(session) ?? []), ...commands.map(([id]) => id)]
    this.#parts.delete(session)
    if (!result.ok) return
    if (more) this.#parts.set(session, changes)
    else if (changes.length > 0) this.#united?.({ session, index, changes: [...new Set(changes)] })
    for (const oldest of this.#parts.keys()) if (this.#parts.size > UNFINISHED_MAX) this.#parts.delete(oldest)
  }

  /** The item that an edit is about to change, and the command that set its text. */
  #editTarget({ body }: Entry): Before | null {
    const command = body.type === 'command' ? this.read(body.command.bytes) : null
    const slot = command?.type === 'edit' ? this.agreed.order.find(command.id) : null
    return slot === null ? null : { item: slot.item, by: slot.setBy.text }
  }

  #replacedIn({ item, by }: Before, command: Command, id: CommandId): AppliedCommand['replaced'] {
    const now = this.agreed.order.find(item.id)?.item ?? item
    const saw = command.type === 'edit' ? command.revision : item.revision
    const missing = this.#edits.missingIn(item.id, saw, now.text)
    if (now !== item) this.#edits.add(item.id, { revision: now.revision, by: id, before: item.text, after: now.text })
    return { text: item.text, by: missing.length === 0 ? [by] : missing }
  }
}

/** The text of a heading in a list that cannot have headings. */
export function headingAsText(text: string): string {
  return text.length < LIMITS.itemText ? `${text}:` : text
}

/**
 * A list below level 6 has no sections. A new heading becomes an item there, so that its text and the adds below it are
 * not lost.
 */
function withoutSections(command: Command): Command {
  if (command.type === 'add' && command.heading) {
    const { heading: _, ...item } = command
    return withoutSections({ ...item, text: headingAsText(item.text) })
  }
  if (command.type !== 'add' && command.type !== 'move') return command
  const { section: _, ...rest } = command
  return rest
}

interface Before {
  readonly item: Item
  readonly by: CommandId
}

/**
 * Memoizes by object identity. A command's bytes never change, and are read three times: to validate, apply and report
 * it.
 */
function memoize<T>(read: (bytes: Uint8Array) => T): (bytes: Uint8Array) => T {
  const known = new WeakMap<Uint8Array, T>()
  return (bytes) => {
    if (!known.has(bytes)) known.set(bytes, read(bytes))
    return known.get(bytes)!
  }
}

// The newest edits of each item since this tab opened the list. If an edit was made without having seen all of them,
// they show whose words were lost.

const ITEMS_MAX = 1_000
const EDITS_MAX = 20

interface RecentEdit {
  /** The revision that this edit made. */
  readonly revision: number
  readonly by: CommandId
  readonly added: readonly string[]
}

class RecentEdits {
  /** By item, most recently edited last. */
  readonly #edits = new Map<ItemId, readonly RecentEdit[]>()

  add(
    item: ItemId,
    { revision, by, before, after }: { revision: number; by: CommandId; before: string; after: string },
  ): void {
    const had = new Set(wordsOf(before))
    const added = wordsOf(after).filter((word) => !had.has(word))
    const edits = [...(this.#edits.get(item) ?? []), { revision, by, added }].slice(-EDITS_MAX)
    this.#edits.delete(item)
    this.#edits.set(item, edits)
    const [oldest] = this.#edits.keys()
    if (this.#edits.size > ITEMS_MAX) this.#edits.delete(oldest!)
  }

  /**
   * The edits after `revision` whose added words are not all in `text`. An edit that only removed words always counts.
   */
  missingIn(item: ItemId, revision: number, text: string): readonly CommandId[] {
    const there = new Set(wordsOf(text))
    const later = (this.#edits.get(item) ?? []).filter((edit) => edit.revision > revision)
    return later.filter(({ added }) => !added.length || !added.every((word) => there.has(word))).map(({ by }) => by)
  }
}
