/** The list as a state machine for the replica: bytes in, results out. The caller provides the unpacking. */
import type { Applied, StateMachine, Union } from '../replica/machine.ts'
import { commandId, sessionOf } from './commands.ts'
import type { CommandResult } from './commands.ts'
import { List } from './list.ts'
import { parseCommand } from './parse.ts'
import { readResult, restore, snapshot } from './snapshot.ts'
import { parseUnion, Unfinished, unite } from './union.ts'
import type { UnionPart } from './union.ts'

/** Turns bytes into plain values. Never throws. Must give the same result in every build of a level. */
export type Unpack = (bytes: Uint8Array) => { readonly ok: true; readonly value: unknown } | { readonly ok: false }

const ACCEPTED: CommandResult = { ok: true, id: null, revision: null, overwrote: false }
const CHANGED: CommandResult = { ok: false, reason: 'changed' }

export class ListMachine implements StateMachine<CommandResult> {
  readonly #unpack: Unpack
  #list = new List()
  #unfinished = new Unfinished()

  constructor(unpack: Unpack) {
    this.#unpack = unpack
  }

  /** The agreed list. Look at it or clone it, but apply nothing to it. A restore replaces the object. */
  get list(): List {
    return this.#list
  }

  apply(level: number, bytes: Uint8Array, { session, seq }: { readonly session: string; readonly seq: number }): Applied<CommandResult> {
    const unpacked = this.#unpack(bytes)
    if (!unpacked.ok) return { known: true, result: { ok: false, reason: 'malformed' } }
    const part = parseUnion(unpacked.value, level)
    if (part !== null) return this.#take(session, part, level)
    const parsed = parseCommand(unpacked.value, level)
    if (parsed.ok) return { known: true, result: this.#list.apply(level, parsed.value, { id: commandId(session, seq) }) }
    if (parsed.error.type === 'malformed') return { known: true, result: { ok: false, reason: 'malformed' } }
    return { known: false }
  }

  snapshot(): unknown {
    const list = snapshot(this.#list)
    return this.#unfinished.isEmpty ? list : { ...list, unfinished: this.#unfinished.snapshot() }
  }

  restore(value: unknown): boolean {
    const list = restore(value)
    const unfinished = list === null ? null : Unfinished.restore((value as { readonly unfinished?: unknown }).unfinished ?? [])
    if (list === null || unfinished === null) return false
    this.#list = list
    this.#unfinished = unfinished
    return true
  }

  readResult(value: unknown): CommandResult | null {
    return readResult(value)
  }

  #take(session: string, part: UnionPart, level: number): Applied<CommandResult> {
    const parts = this.#unfinished.take(session, part)
    if (typeof parts === 'string') return { known: true, result: parts === 'waits' ? ACCEPTED : CHANGED }
    const apply: Union<CommandResult>['apply'] = (hasSeen) => {
      const isNew = (id: string): boolean => !hasSeen(...sessionOf(id)!)
      return unite(
        this.#list,
        level,
        parts.flatMap(({ commands }) => commands.filter(([id]) => isNew(id))),
      )
    }
    return { known: true, union: { time: part.time, tables: parts, apply, results: { done: ACCEPTED, refused: CHANGED } } }
  }
}
