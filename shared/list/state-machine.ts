/** The list as a state machine for the replica: bytes in, results out. The caller provides the unpacking. */
import { LEVELS } from '../limits.ts'
import type { Applied, StateMachine, Union } from '../replica/state-machine.ts'
import { commandId, sessionOf } from './commands.ts'
import type { CommandResult } from './commands.ts'
import { Conflicts, parseResolve } from './conflicts.ts'
import { List } from './list.ts'
import { parseCommand } from './parse.ts'
import { applyAddressCommand, parseAddressCommand, restoreAddresses, type PushAddresses } from './push-addresses.ts'
import { parseReplace, restoreLinkHistory } from './replacement.ts'
import type { LinkHistory } from './replacement.ts'
import { readResult, restore, snapshot } from './snapshot.ts'
import { parseUnion, UnfinishedUnions, applyUnion } from './union.ts'
import type { UnionPart } from './union.ts'

/** Turns bytes into plain values. Never throws. Must give the same result in every build of a level. */
export type Unpack = (bytes: Uint8Array) => { readonly ok: true; readonly value: unknown } | { readonly ok: false }

const ACCEPTED: CommandResult = { ok: true, id: null, revision: null, overwrote: false }
const CHANGED: CommandResult = { ok: false, reason: 'changed' }

export class ListMachine implements StateMachine<CommandResult> {
  readonly #unpack: Unpack
  #list = new List()
  #unfinished = new UnfinishedUnions()
  #conflicts = new Conflicts()
  /** Once `replacedBy` is set, the owner must apply no more commands. Only the creator of a successor assigns this. */
  link: LinkHistory = {}
  /** Only the creator of a successor assigns this. */
  addresses: PushAddresses = []

  constructor(unpack: Unpack) {
    this.#unpack = unpack
  }

  /**
   * The agreed list. Callers may read or clone it, but must not apply commands to it. A restore replaces the object.
   */
  get list(): List {
    return this.#list
  }

  /** Callers must not modify the result. A union or a restore replaces the object. */
  get conflicts(): Conflicts {
    return this.#conflicts
  }

  /** The parts of unions whose last part has not arrived. */
  get unfinishedParts(): readonly UnionPart[] {
    return this.#unfinished.snapshot().flatMap(([, parts]) => parts)
  }

  apply(
    level: number,
    bytes: Uint8Array,
    { session, seq }: { readonly session: string; readonly seq: number },
  ): Applied<CommandResult> {
    const unpacked = this.#unpack(bytes)
    if (!unpacked.ok) return { known: true, result: { ok: false, reason: 'malformed' } }
    const part = parseUnion(unpacked.value, level)
    if (part !== null) return this.#applyUnionPart(session, part, level)
    const resolve = parseResolve(unpacked.value, level)
    if (resolve !== null) {
      this.#conflicts.resolve(resolve)
      return { known: true, result: ACCEPTED }
    }
    const replace = parseReplace(unpacked.value, level)
    if (replace !== null) {
      this.link = { ...this.link, replacedBy: replace.successor }
      return { known: true, result: ACCEPTED }
    }
    const addressCommand = parseAddressCommand(unpacked.value, level)
    if (addressCommand !== null) {
      this.addresses = applyAddressCommand(this.addresses, addressCommand)
      return { known: true, result: ACCEPTED }
    }
    const parsed = parseCommand(unpacked.value, level)
    if (parsed.ok) {
      return { known: true, result: this.#list.apply(level, parsed.value, { id: commandId(session, seq) }) }
    }
    if (parsed.error.type === 'malformed') return { known: true, result: { ok: false, reason: 'malformed' } }
    return { known: false }
  }

  snapshot(): unknown {
    return {
      ...snapshot(this.#list),
      ...(!this.#unfinished.isEmpty && { unfinished: this.#unfinished.snapshot() }),
      ...(!this.#conflicts.isEmpty && { conflicts: this.#conflicts.snapshot() }),
      ...this.link,
      ...(this.addresses.length > 0 && { addresses: this.addresses }),
    }
  }

  restore(value: unknown): boolean {
    const list = restore(value)
    if (list === null) return false
    const fields = value as Readonly<Partial<Record<'unfinished' | 'conflicts' | 'addresses', unknown>>>
    const unfinished = UnfinishedUnions.restore(fields.unfinished ?? [])
    const conflicts = fields.conflicts === undefined ? new Conflicts() : Conflicts.restore(fields.conflicts, LEVELS.max)
    const link = restoreLinkHistory(value)
    const addresses = restoreAddresses(fields.addresses)
    if (unfinished === null || conflicts === null || link === null || addresses === null) return false
    this.link = link
    this.addresses = addresses
    this.#conflicts = conflicts
    this.#list = list
    this.#unfinished = unfinished
    return true
  }

  readResult(value: unknown): CommandResult | null {
    return readResult(value)
  }

  #applyUnionPart(session: string, part: UnionPart, level: number): Applied<CommandResult> {
    const parts = this.#unfinished.take(session, part)
    if (typeof parts === 'string') return { known: true, result: parts === 'waits' ? ACCEPTED : CHANGED }
    const apply: Union<CommandResult>['apply'] = (hasSeen) => {
      const isNew = (id: string): boolean => !hasSeen(...sessionOf(id)!)
      const unseen = parts.flatMap(({ commands }) => commands.filter(([id]) => isNew(id)))
      const conflicts = this.#conflicts.merged(parts.flatMap((unionPart) => unionPart.conflicts ?? []))
      const orders = parts.flatMap(({ order }) => order ?? [])
      if (conflicts === null || !applyUnion(this.#list, level, unseen, orders)) return false
      this.#conflicts = conflicts
      return true
    }
    return {
      known: true,
      union: { time: part.time, tables: parts, apply, results: { done: ACCEPTED, refused: CHANGED } },
    }
  }
}
