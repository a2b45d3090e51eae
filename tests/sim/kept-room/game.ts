/** The app of the kept room's simulation: the counter of the other room simulations, and what a game over days needs. */
import type { UntypedRoomOptions } from '../../../library/room/options.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import type { Context } from '../../../shared/room/rules.ts'
import { PRIVATE } from '../encrypted/secret.ts'
import { appWith, START, type Counter } from '../room/counter.ts'

export interface Alarm {
  /** On the room's clock. */
  readonly due: Millis
  readonly delay: Millis
  /** In the simulation's time, which no real app knows. */
  readonly armedAt: Millis
  readonly rungAt: Millis[]
}

export interface Game extends Counter {
  readonly title: string
  /** The ids of the players' commands that succeeded, in the order in which they ran. */
  readonly played: string[]
  /** How many times `move` has succeeded. */
  turn: number
  /** The id of the claim that won each square. */
  readonly squares: Record<string, string>
  readonly alarms: Record<string, Alarm>
  /** The ids that `onPeople` got last. */
  present: string[]
  upgrades: number
  readonly ballast: string[]
}

type Move = (state: Game, argument: unknown, context: Context) => unknown

export const NEWEST_VERSION = 2
export const TAKEN = 'The square is taken.'
const TOO_OLD = 'This state is too old to upgrade.'
export const WRONG_TURN = 'That is not the current turn.'

const GAME_START: Game = {
  ...START,
  title: PRIVATE,
  played: [],
  turn: 0,
  squares: {},
  alarms: {},
  present: [],
  upgrades: 0,
  ballast: [],
}

/** `trueTime` is the simulation's. `upgrade` throws on a state with fewer than `playedMin` commands. */
export function gameWith(version: number, trueTime: () => Millis, playedMin = 0): UntypedRoomOptions {
  const moves = {
    add: appWith(() => 0, false).commands['add']!,
    claim(state: Game, [id, square]: readonly [string, string]): string {
      if (state.squares[square] !== undefined) throw new Error(TAKEN)
      return (state.squares[square] = id)
    },
    arm(state: Game, [id, delay]: readonly [string, Millis], { now }: Context): void {
      state.alarms[id] = { due: now + delay, delay, armedAt: trueTime(), rungAt: [] }
    },
    // Unlike a claim, a move that was refused may succeed in a later state.
    move(state: Game, [, turn]: readonly [string, number]): number {
      if (turn !== state.turn) throw new Error(WRONG_TURN)
      return ++state.turn
    },
    look: (_: Game, [id, bytes]: readonly [string, number]): string => id.padEnd(bytes, PRIVATE),
    grow: (state: Game, [, bytes]: readonly [string, number]): number =>
      state.ballast.push(`${state.ballast.length}`.padEnd(bytes, PRIVATE)),
    shrink: (state: Game): void => void state.ballast.splice(0),
  }
  const commands = {
    ...Object.fromEntries(Object.entries(moves).map(([name, run]) => [name, recorded(run as Move)])),
    // If no alarm is left, all ring again, so that the checker sees the surplus run.
    ring(state: Game): void {
      const due = nextAlarm(state)?.due
      for (const alarm of Object.values(state.alarms)) {
        if (due === undefined || (alarm.due === due && alarm.rungAt.length === 0)) alarm.rungAt.push(trueTime())
      }
    },
  }
  return {
    // A room that a newer version creates has nothing to upgrade.
    start: { ...GAME_START, upgrades: version - 1 },
    version,
    commands,
    timers: { ring: (state: Game) => nextAlarm(state)?.due },
    onPeople: (state: Game, people: readonly { readonly id: string }[]) =>
      void (state.present = people.map(({ id }) => id)),
    upgrade: (state: Game) => {
      if (state.played.length < playedMin) throw new Error(TOO_OLD)
      state.upgrades++
    },
  } as unknown as UntypedRoomOptions
}

/** The argument of a player's command is its id, or an array that begins with it. */
export const idIn = (argument: unknown): string => [argument].flat()[0] as string

function recorded(run: Move): Move {
  return (state, argument, context) => {
    const result = run(state, argument, context)
    state.played.push(idIn(argument))
    return result
  }
}

export function nextAlarm({ alarms }: Game): Alarm | undefined {
  return Object.values(alarms)
    .filter(({ rungAt }) => rungAt.length === 0)
    .toSorted((a, b) => a.due - b.due)[0]
}
