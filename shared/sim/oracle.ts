/**
 * Checks the guarantees for clients (Raft §8): every result matches the committed log, each command takes effect once
 * and in session order, and nothing takes effect that was not submitted.
 */
import type { CommandId, CommandResult } from '../list/commands.ts'
import type { List, ListView } from '../list/list.ts'
import { ListMachine } from '../list/state-machine.ts'
import { SKIP, type ListReplica } from '../list-client/list-replica.ts'
import type { ListRead } from '../list-client/list-client.ts'
import { LEVELS } from '../limits.ts'
import type { Entry, Index } from '../raft/types.ts'
import type { SessionLimits } from '../replica/sessions.ts'
import { unpackCommand } from '../wire/commands.ts'
import { isSameBytes } from './entry-equality.ts'
import { OrderChecker } from './order-checker.ts'
import { SessionModel } from './session-model.ts'
import type { Simulation } from './simulation.ts'

interface SubmittedCommand {
  readonly bytes: Uint8Array
  /** The command is in an outbox on disk and must not be lost. */
  isKept: boolean
  /** A client received the result. */
  isAnswered: boolean
  /** A client received the result `unknown`, because the command's session had expired. */
  isGivenBack: boolean
}

interface Outcome {
  readonly index: Index
  readonly result: string
}

export interface Client {
  readonly name: string
  readonly session: string
  readonly lastApplied: Index
}

export class Oracle {
  /** Called after each command that the reference list has accepted or refused. */
  onApplied: ((id: CommandId, bytes: Uint8Array, result: CommandResult, list: List) => void) | null = null
  readonly order: OrderChecker
  readonly #simulation: Simulation
  /** Reference state machine for the list alone. Sessions are checked by a separate model. */
  readonly #reference = new ListMachine(unpackCommand)
  readonly #submitted = new Map<string, SubmittedCommand>()
  readonly #outcomes = new Map<string, Outcome>()
  readonly #sessions: SessionModel
  readonly #wiped = new Set<string>()
  readonly #shown = new WeakMap<object, Index>()
  readonly #answered = new Map<string, number>()
  #lastApplied: Index = 0
  #level: number = LEVELS.min
  #firstCommand: string | null = null

  constructor(simulation: Simulation, limits: SessionLimits) {
    this.#simulation = simulation
    this.order = new OrderChecker(simulation)
    this.#sessions = new SessionModel(limits)
  }

  get lastApplied(): Index {
    return this.#lastApplied
  }

  get view(): ListView {
    return this.#reference.list.view()
  }

  get answered(): number {
    return [...this.#submitted.values()].filter(({ isAnswered }) => isAnswered).length
  }

  /**
   * The log index at which the command took effect. Infinity if it did not, for example because its sequence number was
   * skipped.
   */
  indexOf(name: string): Index {
    const outcome = this.#outcomes.get(name)
    return outcome === undefined || outcome.result === SKIPPED ? Infinity : outcome.index
  }

  submitted(session: string, seq: number, bytes: Uint8Array): void {
    this.#submitted.set(nameOf(session, seq), {
      bytes: bytes.slice(),
      isKept: false,
      isAnswered: false,
      isGivenBack: false,
    })
  }

  /** Records that these sessions' outbox was deleted, so their unanswered commands may be lost. */
  wiped(sessions: readonly string[]): void {
    for (const session of sessions) this.#wiped.add(session)
    for (const [name, asked] of this.#submitted) if (this.#wiped.has(sessionOf(name))) asked.isKept = false
  }

  /**
   * Records that a command is durable in an outbox. A filler for a lost sequence number does not count, and neither
   * does a write that a page which has left retries after that filler was committed.
   */
  stored(session: string, seq: number, bytes: Uint8Array): void {
    const name = nameOf(session, seq)
    const asked = this.#submitted.get(name)
    if (this.#wiped.has(session) || this.#outcomes.get(name)?.result === SKIPPED) return
    if (asked !== undefined && isSameBytes(asked.bytes, bytes)) asked.isKept = true
  }

  /** Called with every entry of the committed log, in order. */
  committed(entry: Entry): void {
    const { body, index } = entry
    this.#lastApplied = index
    const fate = this.#sessions.take(entry)
    if (body.type === 'level') this.#level = Math.max(this.#level, body.level)
    if (body.type !== 'command') return
    const { header, bytes } = body.command
    const { session, seq } = header
    const name = nameOf(session, seq)
    this.#firstCommand ??= name
    if (fate === 'gap') return this.#simulation.fail('no gaps in a session', `${name} is committed at ${index}`)
    if (fate !== 'next') return
    if (this.#submitted.get(name)?.isGivenBack) {
      return this.#simulation.fail('what was given back takes no effect', `${name} at ${index}`)
    }
    const applied = this.#reference.apply(this.#level, bytes, header)
    if (!applied.known || 'union' in applied) {
      return this.#simulation.fail('the committed log applies', `${name} at ${index}`)
    }
    this.#checkSubmitted(name, bytes)
    this.#outcomes.set(name, { index, result: JSON.stringify(applied.result) })
    if (!isSameBytes(bytes, SKIP)) this.order.applied(name, index)
    this.onApplied?.(name, bytes, applied.result, this.#reference.list)
  }

  /**
   * Checks a result that a client received. It must match the log or, if the session expired, what the list still
   * shows.
   */
  checkResult(client: Client, seq: number, result: CommandResult): void {
    const name = nameOf(client.session, seq)
    const before = this.#answered.get(client.session) ?? 0
    if (seq !== before + 1) this.#simulation.fail('results come in the order of the session', `${name} after ${before}`)
    this.#answered.set(client.session, seq)
    if (isUnknown(result)) return
    const outcome = this.#outcomes.get(name)
    if (outcome === undefined) {
      return this.#simulation.fail('what is agreed is committed', `${client.name} was told of ${name}`)
    }
    const text = JSON.stringify(result)
    const isSeen = result.ok && this.isExpired(client.session) && JSON.parse(outcome.result).ok === true
    if (outcome.result !== text && !isSeen) {
      this.#simulation.fail('one outcome', `${client.name} was told ${text} of ${name}; it is ${outcome.result}`)
    }
    if (client.lastApplied < outcome.index) {
      this.#simulation.fail('read your writes', `${client.name} does not show ${name}`)
    }
    this.#submitted.get(name)!.isAnswered = true
  }

  /** True if no further command of this session will take effect. */
  isExpired(session: string): boolean {
    return this.#sessions.isExpired(session)
  }

  /**
   * Checks a result reported to the page that held the command, either its own or one that adopted the session. Only
   * expired sessions may get `unknown`.
   */
  settled(
    name: string,
    { session, seq }: { readonly session: string; readonly seq: number },
    result: CommandResult,
  ): void {
    const asked = this.#submitted.get(nameOf(session, seq))
    if (!isUnknown(result) || asked === undefined) return
    asked.isGivenBack = true
    if (this.#simulation.isTracing) this.#simulation.trace(name, `is given back ${session}.${seq}`)
    // The result is reported during a step, whose entries the oracle sees only when the step ends.
    void Promise.resolve().then(() => {
      if (!this.isExpired(session)) {
        this.#simulation.fail('only what expired is given back', `${name} was given back ${session}.${seq}`)
      }
    })
  }

  /** Checks a linearizable read: it must include everything that was agreed anywhere when it began. */
  read(name: string, read: ListRead, agreed: Index): void {
    if (read.index < agreed) {
      this.#simulation.fail(
        'reads see what was agreed',
        `${name} was shown ${read.index}, with ${agreed} agreed before`,
      )
    }
    if (read.index !== this.#lastApplied) return
    const [shown, given] = [JSON.stringify({ name: read.name, items: read.items }), JSON.stringify(this.view)]
    if (shown !== given) {
      this.#simulation.fail('a read shows what is committed', `${name} was shown ${shown}, the log gives ${given}`)
    }
  }

  /** Checks monotonic reads: a page's applied index never decreases. A reloaded page starts afresh. */
  checkMonotonic(page: object, name: string, lastApplied: Index): void {
    const before = this.#shown.get(page) ?? 0
    if (lastApplied < before) {
      this.#simulation.fail('monotonic reads', `${name} showed ${before} and shows ${lastApplied}`)
    }
    this.#shown.set(page, lastApplied)
  }

  /** Checks that a page's agreed list equals the result of the committed log. */
  checkView(name: string, replica: ListReplica): void {
    if (replica.stop !== null) {
      return this.#simulation.fail('nobody stops applying', `${name}: ${JSON.stringify(replica.stop)}`)
    }
    if (replica.lastApplied !== this.lastApplied) return
    const [shown, agreed] = [JSON.stringify(replica.agreed.view()), JSON.stringify(this.view)]
    if (shown !== agreed) this.#simulation.fail('equal lists', `${name} shows ${shown}, the log gives ${agreed}`)
  }

  /** Final check, once every command could finish: all stored or answered commands must be in the log. */
  checkNothingLost(): void {
    for (const [name, { isKept, isAnswered, isGivenBack: isUnknown, bytes }] of this.#submitted) {
      if (isUnknown || (!isKept && !isAnswered)) continue
      const outcome = this.#outcomes.get(name)
      if (outcome === undefined) return this.#simulation.fail('nothing is lost', `${name} was kept and never came`)
      if (outcome.result === SKIPPED && !isSameBytes(bytes, SKIP)) {
        return this.#simulation.fail('nothing is lost', `${name} was kept and was skipped`)
      }
    }
  }

  #checkSubmitted(name: string, bytes: Uint8Array): void {
    if (name === this.#firstCommand || isSameBytes(bytes, SKIP)) return
    const asked = this.#submitted.get(name)
    if (asked === undefined || !isSameBytes(asked.bytes, bytes)) {
      this.#simulation.fail('no phantoms', `${name} is not what was asked for`)
    }
  }
}

const SKIPPED = JSON.stringify({ ok: false, reason: 'skipped' })

function isUnknown(result: CommandResult): boolean {
  return !result.ok && result.reason === 'unknown'
}

function sessionOf(name: string): string {
  return name.slice(0, name.lastIndexOf('.'))
}

function nameOf(session: string, seq: number): string {
  return `${session}.${seq}`
}
