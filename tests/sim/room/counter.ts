/**
 * The app of the room simulation. `add` counts, and records how often it was run for each id. The other commands depend
 * on their order, throw, draw random numbers, start a timer and change more than fits into an entry.
 */
import { LIMITS } from '../../../shared/limits.ts'
import { plain } from '../../../shared/room/draft.ts'
import { packCall } from '../../../shared/room/payload.ts'
import type { RoomReplica, Rules } from '../../../shared/room/room-replica.ts'
import type { Context } from '../../../shared/room/rules.ts'

export interface Counter {
  count: number
  readonly runs: Record<string, number>
  /** What the command with each id returned. */
  readonly answers: Record<string, number>
  /** The ids of the commands that succeeded. */
  readonly order: string[]
  /** A random number for each such command, each tick and each run of `onPeople`. */
  readonly rolls: number[]
  lastTaskRoll: number | null
  /** How many cards each deck has left. */
  readonly decks: Record<string, number>
  /** Large after `deal`. The next command empties it, which keeps snapshots small. */
  padding: string
  ticksLeft: number
  nextTick: number | null
}

export type Move = 'deal' | 'draw' | 'wind'
/** `bytes` is what a `deal` changes. `filler` only makes the argument large. */
type MoveArgument = readonly [id: string, deck: string, bytes?: number, filler?: string]

const TICKS = 40
const TICK_MS = 100

export const START = plain<Counter>(
  {
    count: 0,
    runs: {},
    answers: {},
    order: [],
    rolls: [],
    lastTaskRoll: null,
    decks: {},
    padding: '',
    ticksLeft: 0,
    nextTick: null,
  },
  'start',
)

/** `hasTasks`: the app has a timer and `onPeople`. Without them, a room stays at format 1 until the first `deal`. */
export function appWith(random: () => number, hasTasks: boolean): Omit<Rules, 'wall'> {
  const record = (state: Counter, id: string): void => {
    state.order.push(id)
    state.rolls.push(random())
    state.padding = ''
  }
  const recordTask = (state: Counter): void => void state.rolls.push((state.lastTaskRoll = random()))
  const commands = {
    add(state: Counter, id: string): number {
      record(state, id)
      state.runs[id] = (state.runs[id] ?? 0) + 1
      return (state.answers[id] = ++state.count)
    },
    deal(state: Counter, [id, deck, bytes = LIMITS.entryBytes + 1]: MoveArgument): void {
      record(state, id)
      state.decks[deck] = 2
      state.padding = id.padEnd(bytes, id)
    },
    draw(state: Counter, [id, deck]: MoveArgument): void {
      record(state, id)
      if (!state.decks[deck]) throw new Error('The deck is empty.')
      state.decks[deck]--
    },
    wind(state: Counter, [id]: MoveArgument, { now }: Context): void {
      record(state, id)
      if (hasTasks) [state.ticksLeft, state.nextTick] = [TICKS, now + TICK_MS]
    },
    tick(state: Counter, _: undefined, { now }: Context): void {
      recordTask(state)
      state.nextTick = --state.ticksLeft > 0 ? now + TICK_MS : null
    },
  }
  return {
    version: 1,
    commands,
    ...(hasTasks && { timers: { tick: (state: Counter) => state.nextTick }, onPeople: recordTask }),
  }
}

export function addCommand(id: string): Uint8Array {
  return packCall({ name: 'add', argument: id, by: 'somebody', version: 1 })
}

export function counterOf(replica: RoomReplica | null | undefined): Readonly<Counter> {
  return replica === null || replica === undefined || replica.lastApplied === 0 ? START : (replica.agreed as Counter)
}
