/**
 * A device cannot tell a suspension from a wall clock that was set forward. So after such a jump it asks the other
 * devices whether that time has passed (O15b).
 */
import type { HostContext } from '../host/host-context.ts'
import type { Clock, Millis } from '../host/ports.ts'
import { encodeClock } from '../wire/clock-frame.ts'
import type { ClockJump, RoomClock } from './room-clock.ts'

/** A smaller jump could not be told from the delay of a reply. */
const JUMP_MIN: Millis = 1_000
/** Includes a reconnection, because a jump also makes peer links time out. */
const REPLY_TIMEOUT: Millis = 5_000
export const ASK_EVERY: Millis = 250

export class JumpCheck {
  readonly #roomClock: RoomClock
  readonly #nextRequest: () => number
  readonly #changed: () => void
  /** The situation at the last update, which the next jump will find. */
  #before: { readonly clock: Clock; readonly leads: boolean; readonly hasWitness: boolean } | null = null
  #skipped: Millis | null = null
  #jump: (ClockJump & { readonly request: number; readonly at: Millis }) | null = null
  #askedAt: Millis = -Infinity

  constructor(roomClock: RoomClock, nextRequest: () => number, changed: () => void) {
    this.#roomClock = roomClock
    this.#nextRequest = nextRequest
    this.#changed = changed
    // A keeper has the server's time.
    if (roomClock.followsLeader) roomClock.unverifiedJump = () => this.#notice()
  }

  /** Call at least every `ASK_EVERY` while a jump is unverified. */
  update({ hosted, routes, frames, options: { clock, machine } }: HostContext): void {
    const [jump, now] = [this.#roomClock.unverifiedJump() && this.#jump, clock.now()]
    const witnesses = routes.peers.filter(({ hello }) => hello.machine !== machine)
    if (jump === null || now - jump.at >= REPLY_TIMEOUT) {
      this.#jump = null
      const leads = hosted.some(({ role }) => role.name === 'leader')
      this.#before = { clock, leads, hasWitness: witnesses.length > 0 }
      this.#notice()
    } else if (now - this.#askedAt >= ASK_EVERY) {
      this.#askedAt = now
      for (const { tab } of witnesses) frames.send(tab, encodeClock({ request: jump.request, time: null }))
    }
  }

  /**
   * `ahead` is how far the room's clock is ahead of a peer's reply. The reply only chooses between the times with and
   * without the jump, because that peer may never have measured a leader's clock.
   */
  decide(ahead: Millis): void {
    const { ms, isHidden } = this.#jump!
    this.#jump = null
    if (ahead + (isHidden ? ms : 0) > ms / 2) this.#roomClock.setBack(ms)
    this.#changed()
  }

  #notice(): ClockJump | null {
    if (this.#before === null) return null
    const { clock, leads, hasWitness } = this.#before
    const skipped = clock.skipped?.() ?? 0
    const ms = Math.round(skipped - (this.#skipped ?? skipped))
    this.#skipped = skipped
    if (ms >= JUMP_MIN && hasWitness) {
      this.#jump = { ms: ms + (this.#jump?.ms ?? 0), isHidden: leads, request: this.#nextRequest(), at: clock.now() }
      this.#changed()
    }
    return this.#jump
  }
}
