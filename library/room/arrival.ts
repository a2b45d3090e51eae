/** Makes `openRoom` wait until `onPeople` has run with this user, so that the app finds them in its state (O24). */
import type { Clock, Millis } from '../../shared/host/ports.ts'
import { GRACE } from '../../shared/room/people-tracker.ts'
import { connectedPeople } from '../../shared/room/people.ts'
import type { Rules } from '../../shared/room/rules.ts'
import { handledIn, idInKey } from '../../shared/room/schedule.ts'
import type { RoomClient } from './room-client.ts'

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
}

/** Also resolves when `isBlocked` returns true, and after `ARRIVAL_TIMEOUT`. A run of `onPeople` that threw counts. */
export async function waitForArrival(member: ArrivingMember, isBlocked: () => boolean): Promise<void> {
  const { clock } = member
  const deadline = clock.now() + ARRIVAL_TIMEOUT
  while (isArrivalPending(member) && !isBlocked() && clock.now() < deadline) {
    await new Promise<void>((resolve) => clock.wake(clock.now() + POLL_INTERVAL, resolve))
  }
}

function isArrivalPending({ client, rules, me }: ArrivingMember): boolean {
  // A member in Node without presence is not a person.
  if (!rules.onPeople || !connectedPeople(client.host).has(me)) return false
  const { people = [] } = handledIn(client.replica.leaderExecution.applied().value)
  return !people.some((key) => idInKey(key) === me)
}
