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
  /** The id of the claim that won each square. */
  readonly squares: Record<string, string>
  readonly alarms: Record<string, Alarm>
  /** The ids that `onPeople` got last. */
  present: string[]
  upgrades: number
  readonly ballast: string[]
}

export const TAKEN = 'The square is taken.'

const GAME_START: Game = { ...START, title: PRIVATE, squares: {}, alarms: {}, present: [], upgrades: 0, ballast: [] }

/** `trueTime` is the simulation's. */
export function gameWith(version: number, trueTime: () => Millis): UntypedRoomOptions {
  const commands = {
    add: appWith(() => 0, false).commands['add']!,
    claim(state: Game, [id, square]: readonly [string, string]): string {
      if (state.squares[square] !== undefined) throw new Error(TAKEN)
      return (state.squares[square] = id)
    },
    arm(state: Game, [id, delay]: readonly [string, Millis], { now }: Context): void {
      state.alarms[id] = { due: now + delay, delay, armedAt: trueTime(), rungAt: [] }
    },
    // If no alarm is left, all ring again, so that the checker sees the surplus run.
    ring(state: Game): void {
      const due = nextAlarm(state)?.due
      for (const alarm of Object.values(state.alarms)) {
        if (due === undefined || (alarm.due === due && alarm.rungAt.length === 0)) alarm.rungAt.push(trueTime())
      }
    },
    grow: (state: Game, bytes: number): number => state.ballast.push(`${state.ballast.length}`.padEnd(bytes, PRIVATE)),
    shrink: (state: Game, length: number): void => void state.ballast.splice(length),
  }
  return {
    start: GAME_START,
    version,
    commands,
    timers: { ring: (state: Game) => nextAlarm(state)?.due },
    onPeople: (state: Game, people: readonly { readonly id: string }[]) =>
      void (state.present = people.map(({ id }) => id)),
    upgrade: (state: Game) => void state.upgrades++,
  } as unknown as UntypedRoomOptions
}

export function nextAlarm({ alarms }: Game): Alarm | undefined {
  return Object.values(alarms)
    .filter(({ rungAt }) => rungAt.length === 0)
    .toSorted((a, b) => a.due - b.due)[0]
}
