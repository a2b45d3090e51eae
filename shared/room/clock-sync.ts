/**
 * Keeps a member's room clock in step with the leader's, so that it continues without a jump when this member leads
 * (O15).
 */
import type { HostContext } from '../host/host-context.ts'
import type { Millis, TabId } from '../host/ports.ts'
import { leaderOf } from '../raft/node.ts'
import { decodeClock, encodeClock } from '../wire/clock-frame.ts'
import { JumpCheck } from './jump-check.ts'
import type { RoomClock } from './room-clock.ts'

/** A slower reply gives only a rough time, so the request is repeated. */
const REPLY_WITHIN: Millis = 2_000
const VALID_FOR: Millis = 30_000

export class ClockSync {
  readonly #clock: RoomClock
  readonly #jumpCheck: JumpCheck
  #request = 0
  #asked: TabId | null = null
  #askedAt: Millis = 0
  #hasReply = false

  /** `changed` is called when a jump of the clock is noticed, and when a peer has answered about it. */
  constructor(clock: RoomClock, changed: () => void) {
    this.#clock = clock
    // A new number also discards a reply to a request from before the jump.
    this.#jumpCheck = new JumpCheck(clock, () => ++this.#request, changed)
  }

  /** Asks the leader if it is new or the last reply is old. No timer calls this, so an idle room sends nothing. */
  update(host: HostContext): void {
    const { main, routes, frames, options } = host
    this.#jumpCheck.update(host)
    if (this.#clock.unverifiedJump() !== null) return void (this.#asked = null)
    const leader = main && leaderOf(main)
    const tab = leader === null ? null : routes.tabOf(leader)
    const now = options.clock.now()
    if (tab === this.#asked && now - this.#askedAt < (this.#hasReply ? VALID_FOR : REPLY_WITHIN)) return
    this.#asked = tab
    this.#askedAt = now
    this.#hasReply = false
    if (tab !== null) frames.send(tab, encodeClock({ request: ++this.#request, time: null }))
  }

  /** `roomTime` is this member's current time, for a reply. */
  handleFrame({ frames, options }: HostContext, tab: TabId, bytes: Uint8Array, roomTime: Millis): void {
    const read = decodeClock(bytes)
    if (!read.ok) return frames.count('clock')
    const { request, time } = read.value
    if (this.#clock.unverifiedJump() !== null) {
      // A member that does not know the time tells nobody.
      return time !== null && request === this.#request ? this.#jumpCheck.decide(roomTime - time) : undefined
    }
    if (time === null) return frames.send(tab, encodeClock({ request, time: Math.round(roomTime) }))
    const roundTrip = options.clock.now() - this.#askedAt
    if (tab !== this.#asked || request !== this.#request) return
    this.#hasReply = roundTrip < REPLY_WITHIN
    this.#clock.adjust(time, roundTrip)
  }
}
