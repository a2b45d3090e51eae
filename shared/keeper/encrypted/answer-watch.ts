/**
 * Notices that the encrypted keeper does not answer this tab's commands, before its rare heartbeats are missed (K40b).
 * It takes both signs: on a slow network answers are late but heartbeats keep coming, and an idle keeper is silent.
 */
import type { Clock, Millis, TabId } from '../../host/ports.ts'
import { LATE_MS, minPace } from '../../raft/adaptive-timeout.ts'
import { paced, type RaftNode } from '../../raft/node.ts'
import { KEEPER_PACE } from './keeper-run.ts'

interface AnswerWatchPorts {
  readonly clock: Clock
  readonly node: () => RaftNode | null
  readonly onOverdue: () => void
}

/** A command is overdue after this multiple of the usual time. */
const MARGIN = 1.5
/** The usual time until one has been measured. */
const FIRST_ESTIMATE: Millis = 300
/** From here on, the election timeout expires first. Without a limit, one outage would count for many commands. */
const USUAL_MAX: Millis = 800
/** Each faster answer lowers the usual time by this fraction of the difference. A slower one raises it at once. */
const NARROWING = 1 / 4

export class AnswerWatch {
  readonly #ports: AnswerWatchPorts
  #keeper: TabId | undefined
  #pending = 0
  /** When the wait for the next answer began. */
  #since: Millis = 0
  /** True if that wait began with a command, so that it spans the whole way to the keeper and back. */
  #isSample = false
  #usual: Millis | null = null
  /** When the leader was last heard, as of the moment at which the answer became overdue. */
  #overdueWith: Millis | null = null
  #cancelTimer: (() => void) | null = null

  constructor(ports: AnswerWatchPorts) {
    this.#ports = ports
  }

  /** True until the keeper is heard again. */
  get isOverdue(): boolean {
    return this.#overdueWith !== null && this.#overdueWith === this.#heardAt
  }

  /** `keeper`: the keeper, if another tab runs it. `pending`: the number of this tab's commands that are not agreed. */
  update(keeper: TabId | undefined, pending: number): void {
    const now = this.#ports.clock.now()
    const [isSameKeeper, isAnswered, isFirst] = [keeper === this.#keeper, pending < this.#pending, this.#pending === 0]
    if (isSameKeeper && isAnswered && this.#isSample) this.#measure(now - this.#since)
    this.#keeper = keeper
    this.#pending = pending
    if (!isSameKeeper || isAnswered || isFirst) this.#restart(now, isFirst && keeper !== undefined)
    else if (this.#cancelTimer === null && !this.isOverdue) this.#schedule()
  }

  close(): void {
    this.#cancelTimer?.()
    this.#cancelTimer = null
  }

  /**
   * Null unless this tab follows a leader at the keeper's usual pace for this many members (E31a). At any other, the
   * leader is busy or has other voters, and the election timeout fits.
   */
  get #heardAt(): Millis | null {
    const node = this.#ports.node()
    if (node?.role.name !== 'follower' || node.role.leader === null) return null
    return node.pace === Math.max(KEEPER_PACE, minPace(node)) ? node.role.heardAt : null
  }

  get #dueAt(): Millis {
    const heardAt = this.#heardAt
    if (heardAt === null || this.#keeper === undefined || this.#pending === 0) return Infinity
    const node = this.#ports.node()!
    // The interval between two heartbeats, plus the minimum election timeout for jitter.
    const silence = paced(node, node.settings.heartbeat) + node.settings.electionMin
    return Math.max(heardAt + silence, this.#since + MARGIN * (this.#usual ?? FIRST_ESTIMATE))
  }

  #measure(took: Millis): void {
    if (this.#heardAt === null) return
    const usual = this.#usual ?? took
    this.#usual = Math.min(Math.max(took, usual - (usual - took) * NARROWING), USUAL_MAX)
  }

  #restart(now: Millis, isSample: boolean): void {
    this.#since = now
    this.#isSample = isSample
    this.#overdueWith = null
    this.#schedule()
  }

  #schedule(): void {
    this.close()
    const { clock, onOverdue } = this.#ports
    const dueAt = Math.max(this.#dueAt, clock.now())
    if (dueAt === Infinity) return
    this.#cancelTimer = clock.wake(dueAt, () => {
      this.#cancelTimer = null
      // This page was stalled, so the answer may be waiting in its inbox.
      if (clock.now() - dueAt > LATE_MS) return this.#restart(clock.now(), false)
      if (this.#dueAt > dueAt) return this.#schedule()
      this.#overdueWith = this.#heardAt
      onOverdue()
    })
  }
}
