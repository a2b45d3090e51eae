/**
 * A server of the core-only simulation: its clock drifts, its timers are late, its writes take time, and it may be
 * frozen.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { farewells } from '../../../shared/raft/farewell.ts'
import type { Message } from '../../../shared/raft/messages.ts'
import type { Durable, RaftNode } from '../../../shared/raft/node.ts'
import type { Save } from '../../../shared/raft/persistence.ts'
import type { Input, Output } from '../../../shared/raft/step.ts'
import type { Entry, Moment, NodeId, Index, Snapshot } from '../../../shared/raft/types.ts'
import type { ScheduledEvent } from '../../../shared/sim/event-queue.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { SafetyChecker } from '../../../shared/sim/safety-checker.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import type { CoreProfile } from './parameters.ts'
import { CoreServer, type CoreWrite } from './server.ts'
import { assert } from '../../../shared/assert.ts'

/** The environment of a `TimedServer`. */
export interface ServerOwner {
  readonly simulation: Simulation
  readonly invariants: SafetyChecker
  readonly prng: Prng
  readonly profile: CoreProfile
  send(message: Message): void
  /** Called with the refusals and read results for the server's clients. */
  reportToClients(server: TimedServer, output: Pick<Output, 'refused' | 'answer' | 'unanswered'>): void
}

type Fate = 'lost' | 'landed' | 'late'

export class TimedServer {
  readonly id: NodeId
  /** The server's name in traces and violations. */
  readonly name: string
  readonly #owner: ServerOwner
  readonly #server: CoreServer<HashMachine>
  readonly #rate: number
  readonly #offset: Millis
  #inbox: Input[] = []
  /** The event that completes the write in flight. */
  #landing: ScheduledEvent | null = null
  #nextStep: ScheduledEvent | null = null
  #timer: ScheduledEvent | null = null
  /** When the timer fires. The core never needs to be woken earlier. */
  #wakeAt: Millis = Infinity
  #frozenUntil: Millis = -Infinity

  /** `initialEntry` is the entry that all initial voters have stored and know to be committed. */
  constructor(owner: ServerOwner, id: NodeId, initialEntry: Entry | null) {
    const { prng, profile } = owner
    this.#owner = owner
    this.id = id
    this.name = id
    this.#rate = 1 + prng.between(-1, 1) * profile.clock.drift
    this.#offset = prng.between(0, 1_000_000)
    const first = initialEntry && {
      number: 0,
      term: 0,
      votedFor: null,
      commitIndex: 1,
      from: 1,
      entries: [initialEntry],
      compaction: null,
    }
    this.#server = new CoreServer(id, first, HashMachine.from)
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
    const isOld = simulation.prng(`core ${this.name} ${this.#server.starts}`).chance(profile.oldCores)
    const core = this.#server.start(
      isOld ? { ...profile.settings, followerCommit: false } : profile.settings,
      this.#moment(),
    )
    if (simulation.isTracing) simulation.trace(this.name, `starts, its ${this.#server.starts}th life`)
    invariants.checkNodes(this, [core])
    this.#step([{ type: 'wake' }])
  }

  /** Crashes the server. A write in flight is lost, has already landed, or lands after the next start. */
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
    for (const planned of [writing && this.#landing, this.#nextStep, this.#timer]) {
      if (planned !== null) planned.run = null
    }
    this.#server.crash()
    this.#landing = this.#nextStep = this.#timer = null
    this.#wakeAt = Infinity
    this.#frozenUntil = -Infinity
    this.#inbox = []
    invariants.forget(this)
  }

  /** Shuts down as a tab does: sends farewells, saves nothing, and does not step again until restarted. */
  leave(): void {
    if (this.core === null) return
    if (this.#owner.simulation.isTracing) this.#owner.simulation.trace(this.name, 'leaves')
    const messages = farewells(
      this.core,
      [{ node: this.id, incarnation: this.#server.starts }],
      this.#moment(),
      () => true,
    )
    for (const farewell of messages) this.#send(farewell)
    this.crash()
  }

  /**
   * Suspends the server for `lasts` ms while its inputs queue up. `isNotified`: the core then gets a `suspended` input.
   */
  freeze(lasts: Millis, isNotified: boolean): void {
    if (this.core === null) return
    if (this.#owner.simulation.isTracing) {
      this.#owner.simulation.trace(this.name, `is frozen for ${lasts.toFixed(0)} ms`)
    }
    this.#frozenUntil = this.#owner.simulation.now + lasts
    if (isNotified) this.#inbox.push({ type: 'suspended' })
    this.#scheduleStep(lasts)
  }

  deliver(input: Input): void {
    if (this.core === null) return
    this.#inbox.push(input)
    if (this.#nextStep !== null) return
    const wait = Math.max(this.#frozenUntil - this.#owner.simulation.now, this.#owner.profile.gather)
    if (wait > 0) this.#scheduleStep(wait)
    else this.#takeInbox()
  }

  #scheduleStep(wait: Millis): void {
    if (this.#nextStep !== null) this.#nextStep.run = null
    this.#nextStep = this.#owner.simulation.after(wait, () => {
      this.#nextStep = null
      if (this.#owner.simulation.now < this.#frozenUntil) {
        this.#scheduleStep(this.#frozenUntil - this.#owner.simulation.now)
      } else this.#takeInbox()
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
    invariants.checkNodes(this, [this.core!])
    if (output.save !== null) this.#save(output.save)
    for (const message of leaving) this.#send(message)
    this.#apply(output)
    if (output.refused.length > 0 || output.answer.length > 0 || output.unanswered.length > 0) {
      this.#owner.reportToClients(this, output)
    }
    this.#wake(output.wake)
  }

  /**
   * Applies entries immediately. The core learns of that in a later step, together with any inputs that arrive before
   * it.
   */
  #apply(output: Output): void {
    const { restore, apply } = output
    if (restore === null && apply.length === 0) return
    if (restore !== null && this.#owner.simulation.isTracing) {
      this.#owner.simulation.trace(this.name, `installs a snapshot up to ${restore.index}`)
    }
    this.#server.apply(output)
    const { index } = this.#server.machine
    this.#inbox.push({ type: 'applied', index })
    if (this.#nextStep === null) this.#scheduleStep(Math.max(this.#frozenUntil - this.#owner.simulation.now, 0))
    if (index - (this.core!.snapshot?.index ?? 0) < this.#owner.profile.snapshotAfter) return
    this.#inbox.push({ type: 'snapshot', index, bytes: this.#server.machine.bytes })
  }

  #send(message: Message): void {
    this.#owner.invariants.sent(message)
    this.#owner.send(message)
  }

  #save(save: Save): void {
    const { simulation, prng, profile } = this.#owner
    const [min, max] = profile.disk.save
    const duration = prng.chance(profile.disk.slow) ? prng.between(0, profile.disk.slowMax) : prng.between(min, max)
    this.#landing = simulation.after(duration, () => this.#saved(save))
  }

  /**
   * Completes a save. As in the host, held messages of an older term are dropped. If another write took the record
   * number, the server stops.
   */
  #saved(save: Save): void {
    const due = this.#server.finish(save)
    if (due === null) return this.crash()
    this.#stored(save)
    for (const message of due) if (message.term >= this.core!.currentTerm) this.#send(message)
    this.deliver({ type: 'saved', number: save.number })
  }

  #land(write: CoreWrite): void {
    if (this.#server.store(write)) this.#stored(write.save)
  }

  #stored(save: Save): void {
    const { journals } = this.#owner.invariants
    if (save.compaction !== null) {
      journals.compacted(this.id, { ...save, base: save.compaction.base, covered: save.compaction.snapshot })
    }
    journals.saved(this.id, save)
  }

  /**
   * Sets the timer only if `at` is earlier. Deadlines mostly move later, so a timer that fires too early is rearmed
   * without a step.
   */
  #wake(at: Millis): void {
    if (at >= this.#wakeAt) return
    this.#wakeAt = at
    if (this.#timer !== null) this.#timer.run = null
    this.#timer = this.#owner.simulation.at(this.#simulationTimeOf(at), () => this.#onTimer())
  }

  #onTimer(): void {
    const { prng, profile } = this.#owner
    const { late, lateMax } = profile.clock
    this.#timer = null
    this.#wakeAt = Infinity
    const due = this.#server.wake
    if (due > this.#now()) return this.#wake(due)
    if (!prng.chance(late)) return this.deliver({ type: 'wake' })
    this.#wakeAt = due
    this.#timer = this.#owner.simulation.after(prng.between(0, lateMax), () => {
      this.#timer = null
      this.#wakeAt = Infinity
      this.deliver({ type: 'wake' })
    })
  }

  /** The simulation time at which this server's rounded clock first shows at least `at`. */
  #simulationTimeOf(at: Millis): Millis {
    const { rounding } = this.#owner.profile.clock
    const rounded = rounding === 0 ? at : Math.ceil(at / rounding) * rounding
    // Corrects for floating-point error in the division.
    const shown = rounded < at ? rounded + rounding : rounded
    return (shown - this.#offset) / this.#rate + EPSILON_MS
  }
}

const EPSILON_MS: Millis = 1e-6

// A minimal state machine: a running hash of the applied entries, in order.

/** The size of a snapshot: large enough for several chunks. */
const SIZE = 24

export class HashMachine {
  /** The index of the last applied entry. */
  index: Index
  #hash: number

  private constructor(index: Index, hash: number) {
    this.index = index
    this.#hash = hash
  }

  static from(this: void, snapshot: Snapshot | null): HashMachine {
    return snapshot === null
      ? new HashMachine(0, 0)
      : new HashMachine(snapshot.index, new DataView(snapshot.bytes.buffer).getUint32(0))
  }

  apply({ index, term, time }: Entry): void {
    assert(index === this.index + 1, 'entries are applied in order, each once')
    this.index = index
    for (const part of [index, term, time]) this.#hash = Math.imul(this.#hash ^ part, 0x01000193) >>> 0
  }

  get bytes(): Uint8Array {
    const bytes = new Uint8Array(SIZE)
    const view = new DataView(bytes.buffer)
    for (let at = 0; at < SIZE; at += 4) view.setUint32(at, this.#hash)
    return bytes
  }
}
