/** Drives one Raft node: inbox -> step -> send -> save -> apply. The core makes all decisions. */
import type { Message } from '../raft/messages.ts'
import { start } from '../raft/node.ts'
import type { RaftNode, Settings } from '../raft/node.ts'
import type { Save } from '../raft/persistence.ts'
import { step } from '../raft/step.ts'
import type { Input, Outgoing, Output, Step } from '../raft/step.ts'
import type { RefusedProposal } from '../raft/step-context.ts'
import type { Entry, Index, Moment, NodeId, SaveNumber, Snapshot } from '../raft/types.ts'
import { encodeRecord } from '../wire/journal-record.ts'
import type { Replayed } from '../wire/journal-replay.ts'
import { rewrite } from '../wire/journal-rewrite.ts'
import { TIMES } from '../limits.ts'
import type { Clock, Journal, Millis, Result, SaveError } from './ports.ts'
import { sleep } from './sleep.ts'
import type { Transition } from './transition.ts'

/** Why a node has stopped. The tab's other nodes keep running. */
export type Stopped =
  | { readonly why: 'left' }
  | { readonly why: 'storage'; readonly error: SaveError }
  | { readonly why: 'broken'; readonly error: unknown }
  /** Another tab has seen a newer incarnation of this node, so this is a restored or cloned profile (K3). */
  | { readonly why: 'copied' }
  /** After the entry at `index`, the leader's state differed from the one here. */
  | { readonly why: 'disagrees'; readonly index: Index }

/**
 * A runner's callbacks to its host, called within a step and in this order. The host must not call back into the runner
 * synchronously.
 */
export interface RunnerEvents {
  /** Filters the inputs of a step before the core sees them. */
  admit(node: RaftNode, inputs: readonly Input[]): readonly Input[]
  /**
   * Called before a step takes effect. If it returns false, the step is discarded and the node is frozen as diverged.
   */
  readonly accepts?: ((before: RaftNode, step: Step) => boolean) | undefined
  send(messages: readonly Message[]): void
  /** The state machine has to start from this snapshot. Called before `apply`. */
  restore(snapshot: Snapshot): void
  /** Returns true if one of the entries is a command whose result a client here waits for. */
  apply(entries: readonly Entry[]): boolean
  refused(refusals: readonly RefusedProposal[]): void
  /** Delivers read results. Called after `apply`, so that a read sees everything applied in this step. */
  read(output: Pick<Output, 'answer' | 'unanswered'>): void
  /** Called after every step that took effect. */
  changed(before: RaftNode, after: RaftNode): void
  stopped(stopped: Stopped): void
  /**
   * Reports that saves are blocked because the quota is exhausted or the browser closed the database. Null: saves
   * succeed again.
   */
  readonly waits?: ((why: 'full' | 'lost' | null) => void) | undefined
  /** Reports every transition to observers, which must not call back. */
  readonly transition?: ((transition: Transition) => void) | undefined
}

export class NodeRunner {
  readonly incarnation: number
  readonly nonce: string
  readonly #identity: Pick<Replayed, 'cluster' | 'node' | 'machine' | 'createdAt'>
  readonly #journal: Journal
  readonly #clock: Clock
  readonly #events: RunnerEvents
  #node: RaftNode
  #inbox: Input[] = []
  #cannotStore = false
  #isStepDue = false
  #isFrozen = false
  #awaitingSave: Outgoing[] = []
  /**
   * The number of the newest journal record. It differs from the core's save numbers: commit hints are records too, and
   * the core restarts its count at each start.
   */
  #lastRecord: number
  #hintedCommit: Index
  #storedCommit: Index
  #hintedAt: Millis = -Infinity
  #cancelHint: (() => void) | null = null
  #hintWrite: Promise<void> | null = null
  #cancelWake: (() => void) | null = null
  #wakeAt: Millis = Infinity
  #stopped: Stopped | null = null

  /** Starts the node from its replayed journal. `journal` has records up to `saved.last`. */
  constructor(saved: Replayed, journal: Journal, settings: Settings, clock: Clock, events: RunnerEvents) {
    this.incarnation = saved.incarnation
    this.nonce = saved.nonce
    this.#identity = saved
    this.#journal = journal
    this.#clock = clock
    this.#events = events
    this.#lastRecord = saved.last
    this.#hintedCommit = this.#storedCommit = saved.commitIndex
    const { term: currentTerm, votedFor, entries, commitIndex, compaction } = saved
    this.#node = start(
      saved.node,
      { currentTerm, votedFor, entries, commitIndex, compaction },
      settings,
      this.#moment(),
    )
    events.transition?.({ type: 'started', ...this.#self, after: this.#node })
    this.deliver([{ type: 'wake' }])
  }

  get node(): RaftNode {
    return this.#node
  }

  get stopped(): Stopped | null {
    return this.#stopped
  }

  /** Queues inputs for the next step, which consumes the whole inbox. */
  deliver(inputs: readonly Input[]): void {
    if (this.#stopped !== null || this.#isFrozen) return
    for (const input of inputs) this.#inbox.push(input)
    if (this.#isStepDue || this.#inbox.length === 0) return
    this.#isStepDue = true
    void Promise.resolve().then(() => this.#step())
  }

  /**
   * Marks the node as diverged from its leader. It takes no more steps, so that its log stays as it is for
   * reconciliation (G10).
   */
  freeze(): void {
    this.#isFrozen = true
    this.#inbox = []
    this.#node = { ...this.#node, isContradicted: true }
  }

  /** Stops the node permanently. A save in flight may still complete. */
  stop(stopped: Stopped): void {
    if (this.#stopped !== null) return
    this.#cancelHint?.()
    // Persist the commit index, so that after a reload the page shows agreed edits as agreed, even if no other tab is
    // open.
    if (stopped.why === 'left') this.#writeHint()
    this.#stopped = stopped
    this.#inbox = []
    this.#awaitingSave = []
    this.#cancelWake?.()
    this.#journal.close()
    this.#events.transition?.({ type: 'stopped', ...this.#self, why: stopped.why })
    this.#events.stopped(stopped)
  }

  get #self(): { readonly node: NodeId; readonly incarnation: number } {
    return { node: this.#node.id, incarnation: this.incarnation }
  }

  #moment(): Moment {
    return { now: this.#clock.now(), random: this.#clock.random() }
  }

  #step(): void {
    this.#isStepDue = false
    if (this.#stopped !== null || this.#isFrozen) return
    const before = this.#node
    try {
      const inputs = this.#events.admit(before, this.#inbox)
      this.#inbox = []
      const { node, output } = step(before, inputs, this.#moment())
      if (this.#events.accepts?.(before, { node, output }) === false) return this.freeze()
      this.#node = node
      // Send first: messages that need no save should leave before a save starts and before observers run.
      this.#sendNow(output.send)
      this.#events.transition?.({ type: 'stepped', ...this.#self, before, inputs, output, after: node })
      this.#handleOutput(output)
      this.#events.changed(before, node)
    } catch (error) {
      // A broken invariant stops this node only, not the page and not the other nodes of the tab.
      this.stop({ why: 'broken', error })
    }
  }

  #sendNow(send: readonly Outgoing[]): void {
    const messages: Message[] = []
    for (const outgoing of send) {
      if (outgoing.after === null) messages.push(outgoing.message)
      else this.#awaitingSave.push(outgoing)
    }
    if (messages.length > 0) this.#events.send(messages)
  }

  #handleOutput(output: Output): void {
    if (output.save !== null) this.#save(output.save)
    if (output.restore !== null) {
      this.#events.restore(output.restore)
      this.deliver([{ type: 'applied', index: output.restore.index }])
    }
    if (output.apply.length > 0) {
      const isAwaited = this.#events.apply(output.apply)
      this.#reportApplied(output.apply.at(-1)!.index, isAwaited)
    }
    if (output.save === null) this.#scheduleHint()
    if (output.refused.length > 0) this.#events.refused(output.refused)
    if (output.answer.length > 0 || output.unanswered.length > 0) this.#events.read(output)
    this.#setTimer(output.wake)
  }

  /**
   * Reports the applied index to the core, which triggers the next step. If a client is waiting for a result, that step
   * runs in a separate task, so that the client's next edit can share its messages.
   */
  #reportApplied(index: Index, isAwaited: boolean): void {
    const input = { type: 'applied', index } as const
    if (!isAwaited) return this.deliver([input])
    this.#inbox.push(input)
    this.#clock.wake(this.#clock.now(), () => this.deliver([]))
  }

  #save(save: Save): void {
    this.#cancelHint?.()
    this.#cancelHint = null
    this.#hintedCommit = save.commitIndex
    if (this.#hintWrite === null) return this.#write(save)
    // Wait for a commit hint that is being written. If it fails, its number stays free, and a save after that gap would
    // make the journal look damaged.
    void this.#hintWrite.then(() => this.#write(save)).catch((error: unknown) => this.stop({ why: 'broken', error }))
  }

  #write({ number, ...content }: Save): void {
    if (this.#stopped !== null) return
    const first = this.#lastRecord + 1
    const { incarnation, nonce } = this
    const isRewrite = content.compaction !== null
    const records = isRewrite
      ? rewrite({ ...this.#identity, incarnation, nonce, ...content }, first)
      : [encodeRecord(first, { kind: 'save', ...content })]
    this.#lastRecord += records.length
    const write = (): Promise<Result<null, SaveError>> =>
      isRewrite ? this.#journal.compact(first, records) : this.#journal.append(first, records[0]!)
    void this.#append(write).then((error) => {
      if (error === null) this.#storedCommit = content.commitIndex
      if (error !== null) return this.stop({ why: 'storage', error })
      this.#release(number)
      this.deliver([{ type: 'saved', number }])
    })
  }

  /**
   * Writes a record. An aborted save is retried once under the same number, because an aborted transaction leaves
   * nothing behind. A full quota or a lost database is retried indefinitely: peers see a slow disk, and later changes
   * go into the next save.
   */
  async #append(write: () => Promise<Result<null, SaveError>>): Promise<SaveError | null> {
    let hasAborted = false
    while (this.#stopped === null) {
      const result = await write()
      if (result.ok || this.#stopped !== null) break
      const { error } = result
      if (error.type === 'collision') return error
      if (error.type === 'aborted') {
        if (hasAborted) return error
        hasAborted = true
        continue
      }
      this.#cannotStore = true
      this.#events.waits?.(error.type)
      await sleep(this.#clock, TIMES.storeAgain)
    }
    this.#cannotStore = false
    this.#events.waits?.(null)
    return null
  }

  /**
   * Sends the messages that waited for this save. Those of an older term are dropped, because the entries that they
   * acknowledge may be gone by now.
   */
  #release(number: SaveNumber): void {
    if (this.#stopped !== null) return
    const due = this.#awaitingSave.filter(({ after }) => after !== null && after <= number)
    this.#awaitingSave = this.#awaitingSave.filter(({ after }) => after === null || after > number)
    const messages = due.map(({ message }) => message).filter(({ term }) => term >= this.#node.currentTerm)
    this.#events.transition?.({ type: 'saved', ...this.#self, number, sent: messages })
    if (messages.length > 0) this.#events.send(messages)
  }

  /** True if no write is in flight. Only then does `stop` leave a journal with all that the node has applied. */
  get isSaved(): boolean {
    return this.#node.saves.inFlight === null && this.#hintWrite === null
  }

  /** The commit index with which the node would restart. */
  get storedCommit(): Index {
    return this.#storedCommit
  }

  /** Writes a due commit hint now, unless a write is in flight. */
  flushHint(): void {
    this.#writeHint()
  }

  /** True while saves are blocked by a full quota or a lost database. */
  get cannotStore(): boolean {
    return this.#cannotStore
  }

  /**
   * If no save follows soon after a commit, stores the commit index alone, so that the page shows after a crash what
   * was agreed.
   */
  #scheduleHint(): void {
    if (this.#cancelHint !== null || !this.#isHintDue) return
    const at = Math.max(this.#clock.now() + TIMES.commitHint, this.#hintedAt + TIMES.commitHintPause)
    this.#cancelHint = this.#clock.wake(at, () => {
      this.#cancelHint = null
      this.#writeHint()
    })
  }

  /** True if the commit index has advanced since it was persisted, and no save or hint is in flight. */
  get #isHintDue(): boolean {
    const { commitIndex, saves } = this.#node
    return (
      this.#stopped === null && saves.inFlight === null && this.#hintWrite === null && commitIndex > this.#hintedCommit
    )
  }

  /** Writes a commit hint if one is due. If it fails, its number is used again; only a collision stops the node. */
  #writeHint(): void {
    if (!this.#isHintDue) return
    const { commitIndex } = this.#node
    this.#hintedCommit = commitIndex
    this.#hintedAt = this.#clock.now()
    const record = ++this.#lastRecord
    const bytes = encodeRecord(record, { kind: 'hint', commitIndex })
    this.#hintWrite = this.#append(() => this.#journal.append(record, bytes)).then((error) => {
      this.#hintWrite = null
      if (error === null) this.#storedCommit = commitIndex
      if (error?.type === 'collision') this.stop({ why: 'storage', error })
      else if (error !== null) this.#lastRecord--
      this.#scheduleHint()
    })
  }

  /**
   * Deadlines mostly move later. Keeping the earlier timer, and setting it again when it fires, is cheaper than
   * replacing it each time.
   */
  #setTimer(at: Millis): void {
    if (at >= this.#wakeAt) return
    this.#cancelWake?.()
    this.#wakeAt = at
    if (at === Infinity) return
    this.#cancelWake = this.#clock.wake(at, () => {
      this.#wakeAt = Infinity
      this.deliver([{ type: 'wake' }])
    })
  }
}
