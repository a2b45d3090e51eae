/** The public types of `flotilla/test`. */
import type { Doing, Frozen } from './types.ts'

export interface TestRoomOptions<State> {
  /** The time at which the clock starts, in ms since 1970. By default, the start of 2030 in UTC. */
  readonly now?: number
  /** The state to begin with, in place of the definition's `start`. */
  readonly state?: State
  /** Begins with a state that an older version of the app has stored, and runs `upgrade` on it. */
  readonly upgradeFrom?: { readonly version: number; readonly state: object }
}

/**
 * After each call, `onPeople` and the timers that are due have run. If one of them throws, that call throws its error,
 * although a real room would only log it.
 */
export interface TestRoom<State, Commands, Me> {
  /** The agreed state. Deeply frozen; unchanged parts keep their object identity. */
  readonly state: Frozen<State>
  /**
   * The commands, submitted by the person with this id, who need not have joined. Each returns the result, or throws
   * the error with which `room.do` would reject.
   *
   * If the definition has `onRefused`, a command between this person's `leave` and next `join` counts as left pending by
   * their earlier visit. If it is refused, it returns undefined, and that `join` calls `onRefused`.
   */
  as(id: string): TestCommands<Commands>
  /** The room's clock, in ms since 1970. Only `advance` moves it. */
  now(): number
  /**
   * Moves the clock forward. Timers fire in order, each with its own time as `now`. Throws if `ms` is negative or not
   * finite.
   */
  advance(ms: number): void
  /** Connects a person, or changes what they show. `me` is merged into the definition's `me`. */
  join(id: string, me?: Partial<Me>): void
  /** Disconnects a person at once, without the grace period of a real room. Throws if they have not joined. */
  leave(id: string): void
  /**
   * `room.send` for the person with this id. Everybody has one tab, so the sender gets nothing. Throws as a real room
   * does, but has no rate limit.
   */
  send(from: string, value: unknown, options?: { readonly to: string }): void
  /** The messages that reached this person while they had joined, oldest first, as the arguments of `onMessage`. */
  received(id: string): readonly (readonly [value: unknown, from: string])[]
}

export type TestCommands<Commands> = {
  readonly [Name in keyof Commands]: Doing<Commands>[Name] extends (...given: infer Given) => Promise<infer Answer>
    ? (...given: Given) => Answer
    : never
}
