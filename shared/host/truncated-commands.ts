/**
 * Re-proposes commands that a leader truncated from this tab's logs (G12). Normally they were never committed, and
 * their clients resend them. But the commit index is persisted late (S11): after a reload, an agreed command can look
 * uncommitted, and a leader that was restored from a backup overwrites it. Sessions deduplicate commands, so an
 * unnecessary proposal is harmless.
 */
import { LIMITS, TIMES } from '../limits.ts'
import { leaderOf, type RaftNode } from '../raft/node.ts'
import type { Step } from '../raft/step.ts'
import type { Command } from '../raft/types.ts'
import type { HostOptions } from './options.ts'
import type { Millis } from './ports.ts'
import type { NodeRunner } from './node-runner.ts'
import { isPart } from '../raft/proposal.ts'

/** Retries are limited, because a leader may refuse a command permanently, for example at a lower level. */
const ATTEMPTS_MAX = 30

export class TruncatedCommands {
  readonly #options: Pick<HostOptions, 'clock' | 'replica'>
  #commands: readonly Command[] = []
  #attempts = 0
  #proposedAt: Millis = -Infinity

  constructor(options: Pick<HostOptions, 'clock' | 'replica'>) {
    this.#options = options
  }

  /** Call for every step that takes effect. */
  record({ log, commitIndex }: RaftNode, { node }: Step): void {
    if (log.lastIndex <= commitIndex || node.log.termAt(log.lastIndex) === log.lastTerm) return
    const commands = log
      .slice(commitIndex + 1)
      .flatMap(({ body }) => (body.type === 'command' && !isPart(body.command) ? [body.command] : []))
    this.#commands = [...this.#commands, ...this.#options.replica.reproposed(commands)]
    this.#attempts = 0
  }

  /** Call periodically, with the runner of the main node. */
  tick(main: NodeRunner): void {
    const { clock, replica } = this.#options
    if (this.#commands.length === 0) return
    this.#commands = this.#commands.filter(
      ({ header: { session, seq } }) => seq > replica.lastSeq(session) && !replica.isExpired(session),
    )
    if (this.#attempts >= ATTEMPTS_MAX) this.#commands = []
    if (this.#commands.length === 0 || leaderOf(main.node) === null || clock.now() - this.#proposedAt < TIMES.resend) {
      return
    }
    this.#attempts++
    this.#proposedAt = clock.now()
    main.deliver([{ type: 'proposal', commands: this.#commands.slice(0, LIMITS.proposalsInFlight) }])
  }
}
