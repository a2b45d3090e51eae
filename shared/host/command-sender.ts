/** Sends pending commands and reads to the leader, and resends them when they time out. */
import { leaderOf, type RaftNode } from '../raft/node.ts'
import type { RefusedProposal } from '../raft/step-context.ts'
import type { Command } from '../raft/types.ts'
import { TIMES } from '../limits.ts'
import { sessionCreatedAt } from '../replica/session-name.ts'
import type { HostContext } from './host-context.ts'
import type { Millis } from './ports.ts'
import type { Reads } from './reads.ts'
import type { NodeRunner } from './node-runner.ts'

/**
 * Time allowed for a tab from another cluster of the list to reconcile its log. Tabs that are offline may stay away for
 * a month, so they are not awaited.
 */
const RECONCILE_MS: Millis = 20_000

type SendingHost = Pick<HostContext, 'cluster' | 'options' | 'routes'> & { readonly reads: Reads }

export class CommandSender {
  readonly #host: SendingHost
  readonly #mayPropose: (node: RaftNode) => boolean
  #cancelResend: (() => void) | null = null
  /** The node that resends when the pending linearizable read completes. Null if no read is in flight. */
  #runnerAwaitingRead: NodeRunner | null = null

  /** While `mayPropose` is false, commands wait as they do without a leader. */
  constructor(host: SendingHost, mayPropose: (node: RaftNode) => boolean) {
    this.#host = host
    this.#mayPropose = mayPropose
  }

  refused(refusal: RefusedProposal): void {
    const { proposals, clock } = this.#host.options
    const reason = refusal.reason === 'invalid' && this.#mayAwaitLevel(refusal) ? 'busy' : refusal.reason
    proposals.refused({ ...refusal, reason }, clock.now(), this.#timeoutFor(refusal))
  }

  #mayAwaitLevel({ session, seq }: RefusedProposal): boolean {
    const { proposals, replica } = this.#host.options
    const command = proposals.pending().find((one) => one.session === session && one.seq === seq)
    return command !== undefined && replica.mayAwaitLevel(command.bytes)
  }

  /** How long to wait for an agreed command that the leader lacks. */
  #timeoutFor({ session, expected }: RefusedProposal): Millis {
    const { options } = this.#host
    // The command was agreed in this cluster, so the refusing node is a stale leader.
    if (options.replica.lastSeq(session) >= expected) return Infinity
    return this.#reconcileTimeout
  }

  /** How long to wait for commands that were agreed in another cluster to be merged into this one. */
  get #reconcileTimeout(): Millis {
    const { cluster, options, routes } = this.#host
    const now = options.clock.now()
    const mayReconcile = routes.peers.some(
      ({ hello, since }) => hello.cluster !== cluster || now - since < RECONCILE_MS,
    )
    return mayReconcile ? RECONCILE_MS : TIMES.resend
  }

  /** Sends what is due. `isCurrent`: a linearizable read has just completed. */
  send(runner: NodeRunner, isCurrent = false): void {
    const { reads, options } = this.#host
    const { replica, proposals, clock } = options
    reads.ask(runner)
    const now = clock.now()
    const leader = this.#mayPropose(runner.node) ? leaderOf(runner.node) : null
    const due = proposals.due(leader, runner.node.currentTerm, now, {
      lastSeq: (session) => replica.lastSeq(session),
      isEarly: (command, lastSeq) => replica.isEarly(command, lastSeq),
      timeout: this.#reconcileTimeout,
      isAdmissible: ({ session, bytes }) => sessionCreatedAt(session) <= replica.time && replica.isValid(bytes),
    })
    const commands = this.#checkConditions(due, runner, isCurrent)
    if (commands.length > 0) runner.deliver([{ type: 'proposal', commands }])
    this.#cancelResend?.()
    // No timer is needed without a leader: the step that discovers one calls `send` again.
    const at = leader === null ? Infinity : proposals.wakeAt(now)
    this.#cancelResend = at === Infinity ? null : clock.wake(at, () => this.send(runner))
  }

  /**
   * Checks the conditions that the cluster cannot check, each time a command is sent (C31). A tab that was offline
   * learns its leader before it has caught up, so such a command and all later ones wait for a linearizable read.
   */
  #checkConditions(due: readonly Command[], runner: NodeRunner, isCurrent: boolean): readonly Command[] {
    const { replica } = this.#host.options
    const first = due.findIndex(({ bytes }) => replica.needsCheck(bytes))
    if (first < 0) return due
    if (isCurrent) return replica.checked(due)
    this.#sendAfterRead(runner)
    return due.slice(0, first)
  }

  #sendAfterRead(runner: NodeRunner): void {
    const { reads, options } = this.#host
    const isInFlight = this.#runnerAwaitingRead !== null
    this.#runnerAwaitingRead = runner
    if (isInFlight) return
    const sendAll = (): void => {
      const latestRunner = this.#runnerAwaitingRead ?? runner
      this.#runnerAwaitingRead = null
      options.proposals.resend(options.clock.now())
      this.send(latestRunner, true)
    }
    void reads.linearizable(() => null).then(sendAll)
    reads.ask(runner)
  }
}
