/** Sends waiting commands and reads to the leader, and again when their time has come. */
import { leaderOf, type RaftNode } from '../raft/node.ts'
import type { RefusedProposal } from '../raft/step-context.ts'
import type { Command } from '../raft/types.ts'
import { TIMES } from '../limits.ts'
import type { HostContext } from './host-context.ts'
import type { Millis } from './ports.ts'
import type { Reads } from './reads.ts'
import type { NodeRunner } from './node-runner.ts'

/** By then, a tab that came from another cluster of the list has brought in what it has. Others may be away for a month. */
const BRINGS_MS: Millis = 20_000

type SendingHost = Pick<HostContext, 'cluster' | 'options' | 'routes'> & { readonly reads: Reads }

export class CommandSender {
  readonly #host: SendingHost
  readonly #mayPropose: (node: RaftNode) => boolean
  #cancelResend: (() => void) | null = null
  /** The node that sends again once a linearizable read has answered. Null if none is in flight. */
  #awaitsRead: NodeRunner | null = null

  /** While `mayPropose` is false, commands wait as they do without a leader. */
  constructor(host: SendingHost, mayPropose: (node: RaftNode) => boolean) {
    this.#host = host
    this.#mayPropose = mayPropose
  }

  refused(refusal: RefusedProposal): void {
    const { proposals, clock } = this.#host.options
    proposals.refused(refusal, clock.now(), this.#patienceWith(refusal))
  }

  /** How long to wait for an agreed command that the leader lacks. */
  #patienceWith({ session, expected }: RefusedProposal): Millis {
    const { options } = this.#host
    // The command was agreed in this cluster, so that node no longer leads.
    if (options.replica.lastSeq(session) >= expected) return Infinity
    return this.#patience
  }

  /** How long to wait for what was agreed in another cluster. */
  get #patience(): Millis {
    const { cluster, options, routes } = this.#host
    const now = options.clock.now()
    const mayBring = routes.peers.some(({ hello, since }) => hello.cluster !== cluster || now - since < BRINGS_MS)
    return mayBring ? BRINGS_MS : TIMES.resend
  }

  /** `isCurrent`: a linearizable read has just answered. */
  send(runner: NodeRunner, isCurrent = false): void {
    const { reads, options } = this.#host
    const { replica, proposals, clock } = options
    reads.ask(runner)
    const now = clock.now()
    const leader = this.#mayPropose(runner.node) ? leaderOf(runner.node) : null
    const due = proposals.due(leader, runner.node.currentTerm, now, {
      is: (command) => replica.isEarly(command),
      patience: this.#patience,
    })
    const commands = this.#checked(due, runner, isCurrent)
    if (commands.length > 0) runner.deliver([{ type: 'proposal', commands }])
    this.#cancelResend?.()
    // Without a leader no timer is needed: the turn that finds one calls this again.
    const at = leader === null ? Infinity : proposals.wakeAt(now)
    this.#cancelResend = at === Infinity ? null : clock.wake(at, () => this.send(runner))
  }

  /**
   * Conditions that the cluster cannot check are checked here, each time that they are sent (C31). A tab that was offline knows its leader
   * before it has caught up, so such a command and those behind it wait for a linearizable read.
   */
  #checked(due: readonly Command[], runner: NodeRunner, isCurrent: boolean): readonly Command[] {
    const { replica } = this.#host.options
    const first = due.findIndex(({ bytes }) => replica.needsCheck(bytes))
    if (first < 0) return due
    if (isCurrent) return replica.checked(due)
    this.#sendAfterRead(runner)
    return due.slice(0, first)
  }

  #sendAfterRead(runner: NodeRunner): void {
    const { reads, options } = this.#host
    const isAsked = this.#awaitsRead !== null
    this.#awaitsRead = runner
    if (isAsked) return
    const sendAll = (): void => {
      const newest = this.#awaitsRead ?? runner
      this.#awaitsRead = null
      options.proposals.resend(options.clock.now())
      this.send(newest, true)
    }
    void reads.linearizable(() => null).then(sendAll)
    reads.ask(runner)
  }
}
