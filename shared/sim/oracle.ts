/**
 * What clients can rely on (8): every result is the one that the committed log gives, each command takes effect once and in the order of
 * its session, and nothing takes effect that nobody submitted.
 */
import type { CommandResult } from '../list/commands.ts'
import type { ListView } from '../list/list.ts'
import { ListMachine } from '../list/state-machine.ts'
import { SKIP, type ListReplica } from '../list-client/list-replica.ts'
import type { ListRead } from '../list-client/list-client.ts'
import { LEVELS } from '../limits.ts'
import type { Entry, Index } from '../raft/types.ts'
import type { SessionLimits } from '../replica/sessions.ts'
import { unpackCommand } from '../wire/commands.ts'
import { isSameBytes } from './entry-equality.ts'
import { SessionModel } from './session-model.ts'
import type { Simulation } from './simulation.ts'

interface AskedCommand {
  readonly bytes: Uint8Array
  /** The command is on disk and must not be lost any more. */
  isKept: boolean
  /** A client was told the result. */
  isAnswered: boolean
  /** A client was told that nobody knows whether it was applied, because its session had expired. */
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
  readonly #simulation: Simulation
  /** Only the list. Sessions are checked by a separate model. */
  readonly #reference = new ListMachine(unpackCommand)
  readonly #asked = new Map<string, AskedCommand>()
  readonly #outcomes = new Map<string, Outcome>()
  readonly #sessions: SessionModel
  readonly #wiped = new Set<string>()
  readonly #shown = new WeakMap<object, Index>()
  readonly #answered = new Map<string, number>()
  #lastApplied: Index = 0
  #level: number = LEVELS.min
  #founding: string | null = null

  constructor(simulation: Simulation, limits: SessionLimits) {
    this.#simulation = simulation
    this.#sessions = new SessionModel(limits)
  }

  get lastApplied(): Index {
    return this.#lastApplied
  }

  get view(): ListView {
    return this.#reference.list.view()
  }

  get answered(): number {
    return [...this.#asked.values()].filter(({ isAnswered }) => isAnswered).length
  }

  /** Where the command took effect. Infinity if it did not, for example because its number was given up. */
  indexOf(name: string): Index {
    const outcome = this.#outcomes.get(name)
    return outcome === undefined || outcome.result === SKIPPED ? Infinity : outcome.index
  }

  asked(session: string, seq: number, bytes: Uint8Array): void {
    this.#asked.set(nameOf(session, seq), { bytes: bytes.slice(), isKept: false, isAnswered: false, isGivenBack: false })
  }

  /** The outbox of these sessions was deleted, so commands without an answer may be lost. */
  wiped(sessions: readonly string[]): void {
    for (const session of sessions) this.#wiped.add(session)
    for (const [name, asked] of this.#asked) if (this.#wiped.has(sessionOf(name))) asked.isKept = false
  }

  /** A command is stored in an outbox. A filler for a lost number stores nothing. */
  kept(session: string, seq: number, bytes: Uint8Array): void {
    const asked = this.#asked.get(nameOf(session, seq))
    if (this.#wiped.has(session)) return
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
    this.#founding ??= name
    if (fate === 'gap') return this.#simulation.fail('no gaps in a session', `${name} is committed at ${index}`)
    if (fate !== 'next') return
    if (this.#asked.get(name)?.isGivenBack) return this.#simulation.fail('what was given back takes no effect', `${name} at ${index}`)
    const applied = this.#reference.apply(this.#level, bytes, header)
    if (!applied.known || 'union' in applied) return this.#simulation.fail('the committed log applies', `${name} at ${index}`)
    this.#checkAsked(name, bytes)
    this.#outcomes.set(name, { index, result: JSON.stringify(applied.result) })
  }

  /** A client was told a result. It must be the one in the log or, if the session had expired, what the list still shows. */
  told(client: Client, seq: number, result: CommandResult): void {
    const name = nameOf(client.session, seq)
    const before = this.#answered.get(client.session) ?? 0
    if (seq !== before + 1) this.#simulation.fail('results come in the order of the session', `${name} after ${before}`)
    this.#answered.set(client.session, seq)
    if (isGivenBack(result)) return
    const outcome = this.#outcomes.get(name)
    if (outcome === undefined) return this.#simulation.fail('what is agreed is committed', `${client.name} was told of ${name}`)
    const text = JSON.stringify(result)
    const isSeen = result.ok && this.isExpired(client.session) && JSON.parse(outcome.result).ok === true
    if (outcome.result !== text && !isSeen)
      this.#simulation.fail('one outcome', `${client.name} was told ${text} of ${name}; it is ${outcome.result}`)
    if (client.lastApplied < outcome.index) this.#simulation.fail('read your writes', `${client.name} does not show ${name}`)
    this.#asked.get(name)!.isAnswered = true
  }

  /** True if nothing more of this session will take effect. */
  isExpired(session: string): boolean {
    return this.#sessions.isExpired(session)
  }

  /** The result of a command was reported to the page that had it: its own page, or one that took the session over. */
  settled(name: string, { session, seq }: { readonly session: string; readonly seq: number }, result: CommandResult): void {
    const asked = this.#asked.get(nameOf(session, seq))
    if (!isGivenBack(result) || asked === undefined) return
    asked.isGivenBack = true
    if (this.#simulation.isTracing) this.#simulation.trace(name, `is given back ${session}.${seq}`)
    // The report comes within a turn. Its entries are known only at the end of that turn.
    void Promise.resolve().then(() => {
      if (!this.isExpired(session)) this.#simulation.fail('only what expired is given back', `${name} was given back ${session}.${seq}`)
    })
  }

  /** A read was answered. It must include everything that was agreed anywhere when it was asked. */
  read(name: string, read: ListRead, agreed: Index): void {
    if (read.index < agreed)
      this.#simulation.fail('reads see what was agreed', `${name} was shown ${read.index}, with ${agreed} agreed before`)
    if (read.index !== this.#lastApplied) return
    const [shown, given] = [JSON.stringify({ name: read.name, items: read.items }), JSON.stringify(this.view)]
    if (shown !== given) this.#simulation.fail('a read shows what is committed', `${name} was shown ${shown}, the log gives ${given}`)
  }

  /** What a page shows as agreed never goes back (monotonic reads). A reloaded page starts anew. */
  shown(page: object, name: string, lastApplied: Index): void {
    const before = this.#shown.get(page) ?? 0
    if (lastApplied < before) this.#simulation.fail('monotonic reads', `${name} showed ${before} and shows ${lastApplied}`)
    this.#shown.set(page, lastApplied)
  }

  /** What a page shows as agreed must be what the committed log gives. */
  checkView(name: string, replica: ListReplica): void {
    if (replica.stop !== null) return this.#simulation.fail('nobody stops applying', `${name}: ${JSON.stringify(replica.stop)}`)
    if (replica.lastApplied !== this.lastApplied) return
    const [shown, agreed] = [JSON.stringify(replica.agreed.view()), JSON.stringify(this.view)]
    if (shown !== agreed) this.#simulation.fail('equal lists', `${name} shows ${shown}, the log gives ${agreed}`)
  }

  /** At the end, when all could finish: everything that was on disk or was answered must be in the log. */
  checkNothingLost(): void {
    for (const [name, { isKept, isAnswered, isGivenBack, bytes }] of this.#asked) {
      if (isGivenBack || (!isKept && !isAnswered)) continue
      const outcome = this.#outcomes.get(name)
      if (outcome === undefined) return this.#simulation.fail('nothing is lost', `${name} was kept and never came`)
      if (outcome.result === SKIPPED && !isSameBytes(bytes, SKIP))
        return this.#simulation.fail('nothing is lost', `${name} was kept and was skipped`)
    }
  }

  #checkAsked(name: string, bytes: Uint8Array): void {
    if (name === this.#founding || isSameBytes(bytes, SKIP)) return
    const asked = this.#asked.get(name)
    if (asked === undefined || !isSameBytes(asked.bytes, bytes)) this.#simulation.fail('no phantoms', `${name} is not what was asked for`)
  }
}

const SKIPPED = JSON.stringify({ ok: false, reason: 'skipped' })

function isGivenBack(result: CommandResult): boolean {
  return !result.ok && result.reason === 'unknown'
}

function sessionOf(name: string): string {
  return name.slice(0, name.lastIndexOf('.'))
}

function nameOf(session: string, seq: number): string {
  return `${session}.${seq}`
}
