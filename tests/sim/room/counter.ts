/** The app of the room simulation: one command, which counts and records how often it was run for each id. */
import { plain } from '../../../shared/room/draft.ts'
import { packCall } from '../../../shared/room/payload.ts'
import type { RoomReplica, Rules } from '../../../shared/room/room-replica.ts'

export interface Counter {
  count: number
  readonly runs: Record<string, number>
  /** What the command with each id returned. */
  readonly answers: Record<string, number>
}

export const START = plain<Counter>({ count: 0, runs: {}, answers: {} }, 'start')

export const COMMANDS: Rules['commands'] = {
  add(state: Counter, id: string) {
    state.runs[id] = (state.runs[id] ?? 0) + 1
    return (state.answers[id] = ++state.count)
  },
}

export function addCommand(id: string): Uint8Array {
  return packCall({ name: 'add', argument: id, by: 'somebody', version: 1 })
}

export function counterOf(replica: RoomReplica | null | undefined): Readonly<Counter> {
  return replica === null || replica === undefined || replica.lastApplied === 0 ? START : (replica.agreed as Counter)
}
