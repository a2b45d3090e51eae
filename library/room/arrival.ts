/** What `openRoom` waits for once it has the state: a keeper that is starting, and `onPeople`. */
import type { Clock, Millis } from '../../shared/host/ports.ts'
import { GRACE } from '../../shared/room/people-tracker.ts'
import { connectedPeople } from '../../shared/room/people.ts'
import type { Rules } from '../../shared/room/rules.ts'
import { handledIn, idInKey } from '../../shared/room/schedule.ts'
import type { RoomClient } from './room-client.ts'
import type { KeeperView } from './view.ts'

/**
 * Covers the fallback to a relay and a new leader's grace period. A leader whose app lacks `onPeople` never records an
 * arrival.
 */
export const ARRIVAL_TIMEOUT: Millis = 3 * GRACE
/** A run of `onPeople` that changes nothing notifies no listener, so the record is polled. */
const POLL_INTERVAL: Millis = 20

interface ArrivingMember {
  readonly client: RoomClient
  readonly rules: Rules
  readonly clock: Clock
  readonly me: string
  serverKeeper?(this: void): KeeperView | undefined
}

/** Lets a player close the page right after the first command, because the server then has it (O26b). */
export function waitForKeeper({ clock, serverKeeper }: ArrivingMember): Promise<void> {
  const isStarting = (): boolean => serverKeeper?.()?.wait === 'starting'
  return waitWhile(clock, isStarting, () => serverKeeper?.()?.progress)
}

/**
 * Waits until `onPeople` has run with this user, so that the app finds them in its state (O24). A run that threw counts.
 * Also resolves when `isBlocked` returns true.
 */
export function waitForArrival(member: ArrivingMember, isBlocked: () => boolean): Promise<void> {
  return waitWhile(member.clock, () => isArrivalPending(member) && !isBlocked())
}

/** The timeout starts again whenever `progress` returns another value. */
async function waitWhile(clock: Clock, isPending: () => boolean, progress = (): unknown => null): Promise<void> {
  let [seen, since] = [progress(), clock.now()]
  while (isPending() && clock.now() < since + ARRIVAL_TIMEOUT) {
    await new Promise<void>((resolve) => clock.wake(clock.now() + POLL_INTERVAL, resolve))
    if (progress() !== seen) [seen, since] = [progress(), clock.now()]
  }
}

function isArrivalPending({ client, rules, me }: ArrivingMember): boolean {
  // A member in Node without presence is not a person.
  if (!rules.onPeople || !connectedPeople(client.host).has(me)) return false
  const { people = [] } = handledIn(client.replica.leaderExecution.applied().value)
  return !people.some((key) => idInKey(key) === me)
}
