/**
 * Checks commands before the leader appends them: each session's commands in seq order, each once, and only those valid
 * at the current level (C2).
 */
import type { Message, ProposeRefused } from '../raft/messages.ts'
import type { RaftNode } from '../raft/node.ts'
import { entrySize } from '../raft/replication.ts'
import type { Input } from '../raft/step.ts'
import type { RefusedProposal } from '../raft/step-context.ts'
import type { Command, Index, Millis, NodeId, Term } from '../raft/types.ts'
import { sessionCreatedAt } from '../replica/session-name.ts'
import type { HostedReplica, LeaderExecution } from './hosted-replica.ts'
import { commonLevel } from './applier.ts'
import { capacityOf, isPart, PART_HEADER } from '../raft/proposal.ts'

type AdmissionReplica = Pick<
  HostedReplica<unknown>,
  'lastSeq' | 'isExpired' | 'lastApplied' | 'level' | 'time' | 'isValid' | 'leaderExecution' | 'levels' | 'oldestLevel'
>

export interface AdmissionResult {
  readonly inputs: readonly Input[]
  /** Refusals for other nodes, and (`to` is null) for this tab's own clients. */
  readonly refusals: readonly { readonly to: NodeId | null; readonly refusal: RefusedProposal }[]
}

/**
 * Tracks the newest seq of each session, from the state machine and from the unapplied tail of the log. The tail is
 * scanned once per term, then incrementally.
 */
export class Admission {
  readonly #replica: AdmissionReplica
  #term: Term = 0
  #scannedIndex: Index = 0
  #appendedSeqs = new Map<string, number>()
  #editedBy: NodeId | null = null
  #neededLevel = 0
  /** The index of the newest level entry that the scan has seen. */
  #levelIndex: Index = 0
  /**
   * For leader execution: the state after the whole log, and after this step's commands too, which the core may still
   * reject.
   */
  #states: { readonly log: unknown; readonly turn: unknown } = { log: null, turn: null }

  constructor(replica: AdmissionReplica) {
    this.#replica = replica
  }

  /** The node whose client sent the last command that was accepted. Null before the first. */
  get editedBy(): NodeId | null {
    return this.#editedBy
  }

  /** The level that a command of this term has had to wait for, or 0. */
  get neededLevel(): number {
    return this.#neededLevel
  }

  /** Admits inputs and dispatches each refusal: `refuseLocal` for this tab's clients, `send` for another node. */
  filter(
    node: RaftNode,
    inputs: readonly Input[],
    refuseLocal: (refusal: RefusedProposal) => void,
    send: (message: Message) => void,
  ): readonly Input[] {
    const { inputs: admitted, refusals } = this.admit(node, inputs)
    for (const { to, refusal } of refusals) {
      if (to === null) refuseLocal(refusal)
      else send(refusalMessage(node, to, refusal))
    }
    return admitted
  }

  admit(node: RaftNode, inputs: readonly Input[]): AdmissionResult {
    if (node.role.name !== 'leader' || !inputs.some(isProposal)) return { inputs, refusals: [] }
    this.#scan(node)
    const stepSeqs = new Map<string, number>()
    const { lastApplied, leaderExecution } = this.#replica
    // A new leader applies everything from earlier terms together with its first entry. Until then, clients may know a
    // newer level. A follower may also apply a level entry of this term before the leader does (R23).
    const isCurrent =
      leaderExecution === undefined &&
      node.log.termAt(lastApplied) === node.currentTerm &&
      this.#levelIndex <= lastApplied
    // The leader may be another node of this tab than the one whose log is applied here.
    const isBehind = leaderExecution !== undefined && node.log.base.index > lastApplied
    const context = { time: Math.max(node.log.lastTime, this.#replica.time), isCurrent, isBehind, node }
    const refusals: { to: NodeId | null; refusal: RefusedProposal }[] = []
    // The core must not reject a completed command, because the next one is completed against its effect.
    let capacity = capacityOf(node)
    let freeBytes = freeBytesOf(node, leaderExecution?.uncommittedBytesMax())
    const admitted = inputs.map((input): Input => {
      const to = input.type === 'message' ? input.message.from : null
      const gapSessions = new Set<string>()
      // Commands that run again keep their order across sessions (O5), so none may overtake one that has to wait.
      let isBlocked = false
      const admitCommands = (commands: readonly Command[]): Command[] =>
        commands.flatMap((command) => {
          const { session, seq } = command.header
          let refusal = this.#check(stepSeqs, command, context)
          if (refusal === 'known') return []
          if (refusal === null) {
            const entries =
              leaderExecution === undefined
                ? [command]
                : capacity > 0 && freeBytes > 0 && !isBlocked
                  ? this.#complete(command, leaderExecution)
                  : []
            capacity -= entries.length
            for (const { bytes } of entries) freeBytes -= bytes.length
            if (entries.length > 0) {
              stepSeqs.set(session, seq)
              this.#editedBy = to ?? node.id
              return entries
            }
            refusal = { session, seq, reason: 'busy', expected: seq }
          }
          isBlocked ||= refusal.reason === 'busy'
          // Send one refusal per gap. The client resends everything from the gap for each refusal that it receives.
          if (refusal.reason !== 'gap' || !gapSessions.has(session)) refusals.push({ to, refusal })
          if (refusal.reason === 'gap') gapSessions.add(session)
          return []
        })
      if (input.type === 'proposal') return { ...input, commands: admitCommands(input.commands) }
      if (input.type !== 'message' || input.message.type !== 'Propose') return input
      return { ...input, message: { ...input.message, commands: admitCommands(input.message.commands) } }
    })
    return { inputs: admitted, refusals }
  }

  /**
   * Null if the command may be appended. `known` if nothing needs to be done: it is in the log already, its session has
   * expired, or it is a part.
   */
  #check(
    stepSeqs: Map<string, number>,
    { header, bytes }: Command,
    {
      time,
      isCurrent,
      isBehind,
      node,
    }: { readonly time: Millis; readonly isCurrent: boolean; readonly isBehind: boolean; readonly node: RaftNode },
  ): RefusedProposal | 'known' | null {
    const { session, seq } = header
    const lastSeq = stepSeqs.get(session) ?? this.#lastSeq(session)
    if (seq <= lastSeq || session === PART_HEADER.session) return 'known'
    if (this.#replica.isExpired(session)) return 'known'
    // The session was created in another cluster of the list, whose log time is ahead. A command appended now would
    // never take effect.
    if (lastSeq === 0 && sessionCreatedAt(session) > time) return { session, seq, reason: 'not-leader', expected: seq }
    if (seq > lastSeq + 1) return { session, seq, reason: 'gap', expected: lastSeq + 1 }
    if (isBehind) return { session, seq, reason: 'busy', expected: seq }
    if (this.#replica.isValid(bytes)) return null
    const awaitsLevel = this.#replica.level < commonLevel(node, this.#replica)
    return { session, seq, reason: isCurrent && !awaitsLevel ? 'invalid' : 'busy', expected: seq }
  }

  /** The entries for a command. None if it must wait for a level. */
  #complete(command: Command, leaderExecution: LeaderExecution<unknown>): readonly Command[] {
    const completion = leaderExecution.complete(this.#states.turn, command.bytes)
    if (typeof completion === 'number') {
      this.#neededLevel = completion
      return []
    }
    const { state, bytes, parts = [] } = completion
    this.#states = { ...this.#states, turn: state }
    return [...parts.map((part) => ({ header: PART_HEADER, bytes: part })), { ...command, bytes }]
  }

  /** The newest seq of a session in the log, applied or not. */
  #lastSeq(session: string): number {
    return Math.max(this.#appendedSeqs.get(session) ?? 0, this.#replica.lastSeq(session))
  }

  #scan(node: RaftNode): void {
    if (this.#term !== node.currentTerm) {
      this.#term = node.currentTerm
      this.#appendedSeqs = new Map()
      this.#neededLevel = 0
      this.#levelIndex = 0
      this.#scannedIndex = -1
    }
    const { lastApplied, leaderExecution } = this.#replica
    let { log: logState } = this.#states
    if (lastApplied > this.#scannedIndex) [this.#scannedIndex, logState] = [lastApplied, leaderExecution?.applied()]
    // Entries that are gone from the log were applied.
    for (let index = Math.max(this.#scannedIndex, node.log.base.index) + 1; index <= node.log.lastIndex; index++) {
      const body = node.log.at(index)!.body
      if (body.type === 'level') this.#levelIndex = index
      if (body.type !== 'command') continue
      const { session, seq } = body.command.header
      if (seq === this.#lastSeq(session) + 1) this.#appendedSeqs.set(session, seq)
      else if (!isPart(body.command)) continue
      logState = leaderExecution?.follow(logState, body.command.bytes)
    }
    this.#scannedIndex = node.log.lastIndex
    this.#states = { log: logState, turn: logState }
  }
}

function freeBytesOf({ log, commitIndex }: RaftNode, max: number | undefined): number {
  return max === undefined ? Infinity : log.slice(commitIndex + 1).reduce((free, entry) => free - entrySize(entry), max)
}

function isProposal(input: Input): boolean {
  return input.type === 'proposal' || (input.type === 'message' && input.message.type === 'Propose')
}

function refusalMessage(node: RaftNode, to: NodeId, refusal: RefusedProposal): ProposeRefused {
  return { type: 'ProposeRefused', from: node.id, to, term: node.currentTerm, ...refusal }
}
