/**
 * The most recent commands behind a room's state. They are part of each snapshot, so a member that got the state without its log can still
 * run them again in another cluster (O7).
 */
import { LIMITS } from '../limits.ts'
import type { MachineHistory } from '../replica/state-machine.ts'
import { pack, unpack } from '../wire/msgpack.ts'
import type { RoomCall } from './payload.ts'

/** The history's size limit. Every joining member downloads the history, so large commands shorten it. */
export const HISTORY_BYTES = 1024 * 1024

export interface NumberedCall extends RoomCall {
  readonly session: string
  readonly seq: number
}

/** The argument stays packed: nested in a snapshot, it could exceed the decoder's depth limit. */
type Recorded = NumberedCall & { readonly argument: Uint8Array }
/** The fields that many commands share, stored once per snapshot. */
type Caller = readonly [session: string, name: string, by: string, version: number]
type Row = readonly [caller: number, seq: number, argument: Uint8Array]

export class CommandHistory implements MachineHistory {
  #recorded: Recorded[] = []
  #bytes = 0

  /** Oldest first. */
  get calls(): readonly NumberedCall[] {
    return this.#recorded.flatMap((recorded) => {
      const read = unpack(recorded.argument, LIMITS.entryBytes)
      return read.ok ? [{ ...recorded, argument: read.value }] : []
    })
  }

  add(session: string, seq: number, { name, argument, by, version }: RoomCall): void {
    this.#push({ session, seq, name, argument: pack(argument), by, version })
  }

  snapshot(): readonly [readonly Caller[], readonly Row[]] {
    const callers: Caller[] = []
    const positions = new Map<string, number>()
    const rows = this.#recorded.map(({ session, seq, name, argument, by, version }): Row => {
      const caller = [session, name, by, version] as const
      const key = JSON.stringify(caller)
      if (!positions.has(key)) positions.set(key, callers.push(caller) - 1)
      return [positions.get(key)!, seq, argument]
    })
    return [callers, rows]
  }

  /** Snapshots of older builds have no history. The state is valid without one, so whatever cannot be read is left out. */
  restore(snapshot: unknown): void {
    this.#recorded = []
    this.#bytes = 0
    const [callers, rows] = arrayOf(snapshot).map(arrayOf)
    for (const row of rows ?? []) {
      const [caller, seq, argument] = arrayOf(row)
      const [session, name, by, version] = arrayOf(isInteger(caller) ? callers?.[caller] : null)
      const isCaller = typeof session === 'string' && typeof name === 'string' && typeof by === 'string' && isInteger(version)
      // A copy, because a view would keep the whole snapshot in memory.
      if (isCaller && isInteger(seq) && argument instanceof Uint8Array)
        this.#push({ session, seq, name, argument: new Uint8Array(argument), by, version })
    }
  }

  #push(recorded: Recorded): void {
    this.#recorded.push(recorded)
    this.#bytes += sizeOf(recorded)
    while (this.#recorded.length > LIMITS.roomTail || this.#bytes > HISTORY_BYTES) this.#bytes -= sizeOf(this.#recorded.shift()!)
  }
}

const sizeOf = ({ name, argument, by }: Recorded): number => name.length + argument.length + by.length
const arrayOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])
const isInteger = (value: unknown): value is number => Number.isSafeInteger(value)
