/** A server in a bare world: its clock drifts, its timers are late, its writes take time, and it may be frozen. */
import type { Millis } from '../../../shared/host/ports.ts'
import { farewells } from '../../../shared/raft/farewell.ts'
import type { Message } from '../../../shared/raft/messages.ts'
import type { Durable, RaftNode } from '../../../shared/raft/node.ts'
import type { Save } from '../../../shared/raft/persistence.ts'
import type { Input, Output } from '../../../shared/raft/step.ts'
import type { Entry, Moment, NodeId, Index, Snapshot } from '../../../shared/raft/types.ts'
import type { Planned } from '../../../shared/sim/event-queue.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { SafetyChecker } from '../../../shared/sim/safety-checker.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import type { BareProfile } from './parameters.ts'
import { BareServer, type BareWrite } from './server.ts'
import { assert } from '../../../shared/assert.ts'

/** What a server reports to its surroundings. */
export interface ServerOwner {
  readonly simulation: Simulation
  readonly invariants: SafetyChecker
  readonly prng: Prng
  readonly profile: BareProfile
  send(message: Message): void
  /** What the server's clients are told. */
  told(server: TimedServer, output: Pick<Output, 'refused' | 'answer' | 'unanswered'>): void
}

type Fate = 'lost' | 'landed' | 'late'

export class TimedServer {
  readonly id: NodeId
  /** The name under which the laws know this server. */
  readonly name: string
  readonly #owner: ServerOwner
  readonly #server: BareServer<BareMachine>
  readonly #rate: number
  readonly #offset: Millis
  #inbox: Input[] = []
  /** The event that completes the write under way. */
  #landing: Planned | null = null
  #turn: Planned | null = null
  #alarm: Planned | null = null
  /** When the timer rings. The core never asks to be woken before that. */
  #wakeAt: Millis = Infinity
  #frozenUntil: Millis = -Infinity

  /** `founding` is the entry that all founders have stored and know to be committed. */
  constructor(owner: ServerOwner, id: NodeId, founding: Entry | null) {
    const { prng, profile } = owner
    this.#owner = owner
    this.id = id
    this.name = id
    this.#rate = 1 + prng.between(-1, 1) * profile.clock.drift
    this.#offset = prng.between(0, 1_000_000)
    const first = founding && { number: 0, term: 0, votedFor: null, commitIndex: 1, from: 1, entries: [founding], compaction: null }
    this.#server = new BareServer(id, first, BareMachine.from)
    if (first !== null) this.#stored(first)
  }

  get core(): RaftNode | null {
    return this.#server.core
  }

  get isUp(): boolean {
    return this.core !== null
  }

  get durable(): Durable {
    return this.#server.durable
  }

  start(): void {
    if (this.core !== null) return
    const { simulation, invariants, profile } = this.#owner
    const core = this.#server.start(profile.settings, this.#moment())
    if (simulation.isTracing) simulation.trace(this.name, `starts, its ${this.#server.starts}th life`)
    invariants.look(this, [core])
    this.#step([{ type: 'wake' }])
  }

  /** A write under way is lost, had already landed, or lands after the next start. */
  crash(): void {
    if (this.core === null) return
    const { simulation, invariants, prng, profile } = this.#owner
    const roll = prng.next()
    const { lost, late } = profile.disk
    const fate: Fate = roll < lost ? 'lost' : roll < lost + late ? 'late' : 'landed'
    const { writing } = this.#server
    if (simulation.isTracing) simulation.trace(this.name, `crashes${writing === null ? '' : `, its write is ${fate}`}`)
    if (writing !== null && fate === 'landed') this.#land(writing)
    if (writing !== null && fate === 'late') simulation.after(prng.between(0, 2_000), () => this.#land(writing))
    for (const planned of [writing && this.#landing, this.#turn, this.#alarm]) if (planned !== null) planned.run = null
    this.#server.crash()
    this.#landing = this.#turn = this.#alarm = null
    this.#wakeAt = Infinity
    this.#frozenUntil = -Infinity
    this.#inbox = []
    invariants.forget(this)
  }

  /** Closes as a tab does: says farewell, saves nothing, and never steps again before the next start. */
  leave(): void {
    if (this.core === null) return
    if (this.#owner.simulation.isTracing) this.#owner.simulation.trace(this.name, 'leaves')
    const said = farewells(this.core, [{ node: this.id, incarnation: this.#server.starts }], this.#moment(), () => true)
    for (const farewell of said) this.#say(farewell)
    this.crash()
  }

  /** Nothing runs for this time. Messages wait. */
  freeze(lasts: Millis, isTold: boolean): void {
    if (this.core === null) return
    if (this.#owner.simulation.isTracing) this.#owner.simulation.trace(this.name, `is frozen for ${lasts.toFixed(0)} ms`)
    this.#frozenUntil = this.#owner.simulation.now + lasts
    if (isTold) this.#inbox.push({ type: 'suspended' })
    this.#planTurn(lasts)
  }

  deliver(input: Input): void {
    if (this.core === null) return
    this.#inbox.push(input)
    if (this.#turn !== null) return
    const wait = Math.max(this.#frozenUntil - this.#owner.simulation.now, this.#owner.profile.gather)
    if (wait > 0) this.#planTurn(wait)
    else this.#takeInbox()
  }

  #planTurn(wait: Millis): void {
    if (this.#turn !== null) this.#turn.run = null
    this.#turn = this.#owner.simulation.after(wait, () => {
      this.#turn = null
      if (this.#owner.simulation.now < this.#frozenUntil) this.#planTurn(this.#frozenUntil - this.#owner.simulation.now)
      else this.#takeInbox()
    })
  }

  #takeInbox(): void {
    const inputs = this.#inbox
    this.#inbox = []
    this.#step(inputs)
  }

  #now(): Millis {
    const { rounding } = this.#owner.profile.clock
    const now = this.#offset + this.#owner.simulation.now * this.#rate
    return rounding === 0 ? now : Math.floor(now / rounding) * rounding
  }

  #moment(): Moment {
    return { now: this.#now(), random: this.#owner.prng.next() }
  }

  #step(inputs: readonly Input[]): void {
    const { simulation, invariants } = this.#owner
    simulation.steps++
    const { output, leaving } = this.#server.step(inputs, this.#moment())
    invariants.look(this, [this.core!])
    if (output.save !== null) this.#save(output.save)
    for (const message of leaving) this.#say(message)
    this.#apply(output)
    if (output.refused.length > 0 || output.answer.length > 0 || output.unanswered.length > 0) this.#owner.told(this, output)
    this.#wake(output.wake)
  }

  /** Applies at once. The core learns of it in a separate turn, or together with inputs that arrive before that. */
  #apply(output: Output): void {
    const { restore, apply } = output
    if (restore === null && apply.length === 0) return
    if (restore !== null && this.#owner.simulation.isTracing)
      this.#owner.simulation.trace(this.name, `installs a snapshot up to ${restore.index}`)
    this.#server.apply(output)
    const { index } = this.#server.machine
    this.#inbox.push({ type: 'applied', index })
    if (this.#turn === null) this.#planTurn(Math.max(this.#frozenUntil - this.#owner.simulation.now, 0))
    if (index - (this.core!.snapshot?.index ?? 0) < this.#owner.profile.snapshotAfter) return
    this.#inbox.push({ type: 'snapshot', index, bytes: this.#server.machine.bytes })
  }

  #say(message: Message): void {
    this.#owner.invariants.sent(message)
    this.#owner.send(message)
  }

  #save(save: Save): void {
    const { simulation, prng, profile } = this.#owner
    const [least, most] = profile.disk.save
    const takes = prng.chance(profile.disk.slow) ? prng.between(0, profile.disk.slowMax) : prng.between(least, most)
    this.#landing = simulation.after(takes, () => this.#saved(save))
  }

  /** As in the host, messages of an older term are dropped. If another write took the number, this server stops. */
  #saved(save: Save): void {
    const due = this.#server.finish(save)
    if (due === null) return this.crash()
    this.#stored(save)
    for (const message of due) if (message.term >= this.core!.currentTerm) this.#say(message)
    this.deliver({ type: 'saved', number: save.number })
  }

  #land(write: BareWrite): void {
    if (this.#server.store(write)) this.#stored(write.save)
  }

  #stored(save: Save): void {
    const { journals } = this.#owner.invariants
    if (save.compaction !== null) journals.compacted(this.id, { ...save, base: save.compaction.base, covered: save.compaction.snapshot })
    journals.saved(this.id, save)
  }

  /** Deadlines mostly move later. A timer that rings too early is set again, without a step. */
  #wake(at: Millis): void {
    if (at >= this.#wakeAt) return
    this.#wakeAt = at
    if (this.#alarm !== null) this.#alarm.run = null
    this.#alarm = this.#owner.simulation.at(this.#simulationTimeOf(at), () => this.#ring())
  }

  #ring(): void {
    const { prng, profile } = this.#owner
    const { late, lateMax } = profile.clock
    this.#alarm = null
    this.#wakeAt = Infinity
    const due = this.#server.wake
    if (due > this.#now()) return this.#wake(due)
    if (!prng.chance(late)) return this.deliver({ type: 'wake' })
    this.#wakeAt = due
    this.#alarm = this.#owner.simulation.after(prng.between(0, lateMax), () => {
      this.#alarm = null
      this.#wakeAt = Infinity
      this.deliver({ type: 'wake' })
    })
  }

  /** The time at which this server's rounded clock will show at least `at`. */
  #simulationTimeOf(at: Millis): Millis {
    const { rounding } = this.#owner.profile.clock
    const rounded = rounding === 0 ? at : Math.ceil(at / rounding) * rounding
    // Corrects for rounding errors of the division.
    const shown = rounded < at ? rounded + rounding : rounded
    return (shown - this.#offset) / this.#rate + A_MOMENT
  }
}

const A_MOMENT: Millis = 1e-6

// A minimal state machine: it only knows which entries it applied, and in which order.

/** The size of a snapshot: large enough for several chunks. */
const SIZE = 24

export class BareMachine {
  /** The index of the last applied entry. */
  index: Index
  #print: number

  private constructor(index: Index, print: number) {
    this.index = index
    this.#print = print
  }

  static from(this: void, snapshot: Snapshot | null): BareMachine {
    return snapshot === null ? new BareMachine(0, 0) : new BareMachine(snapshot.index, new DataView(snapshot.bytes.buffer).getUint32(0))
  }

  apply({ index, term, time }: Entry): void {
    assert(index === this.index + 1, 'entries are applied in order, each once')
    this.index = index
    for (const part of [index, term, time]) this.#print = Math.imul(this.#print ^ part, 0x01000193) >>> 0
  }

  get bytes(): Uint8Array {
    const bytes = new Uint8Array(SIZE)
    const view = new DataView(bytes.buffer)
    for (let at = 0; at < SIZE; at += 4) view.setUint32(at, this.#print)
    return bytes
  }
}
