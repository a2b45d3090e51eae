/**
 * The transition relation of a model: the possible moves and their results, computed with the real Raft core. It does
 * not use the core simulation's server, which mutates in place: here thousands of states share one immutable
 * `ActionContext`, and a journal with late writes is replayed by the real code.
 */
import { farewells } from '../../shared/raft/farewell.ts'
import { configurationIndex, mayCampaign, start } from '../../shared/raft/node.ts'
import type { RaftNode, Role, Settings } from '../../shared/raft/node.ts'
import type { Save } from '../../shared/raft/persistence.ts'
import { step } from '../../shared/raft/step.ts'
import type { Input, Outgoing } from '../../shared/raft/step.ts'
import type { Message } from '../../shared/raft/messages.ts'
import type { Command, Configuration, Entry, Millis, NodeId } from '../../shared/raft/types.ts'
import { memberOf } from '../sim/core/cluster.ts'
import { ROOMY } from '../support/settings.ts'
import { add, createJournal, hinted, isHintDue, open } from './journal.ts'
import type { Journal } from './journal.ts'
import { Keys } from './keys.ts'
import { PlaceMemo } from './memoize.ts'
import { isDeadMessage } from './dead-messages.ts'
import {
  InvariantViolation,
  checkCommitted,
  checkLogMatching,
  observeStep,
  checkPromise,
  checkJournalUpdate,
  checkCommitQuorum,
} from './invariants.ts'
import { copyMessage, normalizeMessage } from './in-flight.ts'
import { withHeartbeatDue, awaitsReply, withoutDeadlines, withSilentMembers } from './timer-moves.ts'
import { ZERO_BOUNDS, spend } from './state.ts'
import type { Bounds, InFlightMessage, Move, StateHistory, Place, State, Model } from './state.ts'

const SETTINGS: Settings = { ...ROOMY, preVote: false, appendsInFlight: 2, uncommittedMax: 100 }

/**
 * Which invariants to check. `harm`: only Figure 3 of the Raft paper, to follow a mutant to its consequences. `all`:
 * also durability of promises, and the core's own assertions. `none`: for lookahead.
 */
export type Invariants = 'none' | 'harm' | 'all'

/** A mutable copy of a state, while a move is applied. */
interface Draft {
  readonly places: Place[]
  flight: InFlightMessage[]
  past: StateHistory
  readonly left: Bounds
}

export class Moves {
  readonly keys: Keys
  readonly #model: Model
  readonly #invariants: Invariants
  readonly #settings: Settings
  readonly #dropsDeadMessages: boolean
  readonly #memo = new PlaceMemo()

  constructor(model: Model, invariants: Invariants, { forgetsSpent = true } = {}) {
    this.#dropsDeadMessages = forgetsSpent
    this.#model = model
    this.#invariants = invariants
    this.#settings = { ...SETTINGS, ...model.settings }
    this.keys = new Keys(model)
  }

  /** The initial state: all nodes have started, with one configuration that is stored and known to be committed. */
  first(): State {
    const { ids, voters, learners = [], bounds, lateWrites = false } = this.#model
    const entry: Entry = {
      index: 1,
      term: 0,
      time: 0,
      body: { type: 'configuration', configuration: configuration(voters, learners) },
    }
    const places = ids.map((id): Place => this.#started(id, createJournal(id, [entry], lateWrites), 0))
    return { places, flight: [], past: { led: 0, agreed: [{ entry, since: 0 }] }, left: { ...ZERO_BOUNDS, ...bounds } }
  }

  /**
   * All moves that are possible in this state. A message that is never delivered counts as lost, so loss is not a move.
   */
  from(state: State): readonly Move[] {
    const moves: Move[] = []
    for (const flying of state.flight) {
      if (state.places[this.#at(flying.message.to)]?.core == null) continue
      moves.push({ type: 'deliver', flying })
      if (state.left.copies > 0) moves.push({ type: 'copy', flying })
    }
    for (let at = 0; at < state.places.length; at++) this.#ownMoves(state, at, moves)
    const { may } = this.#model
    return may === undefined ? moves : moves.filter((move) => may(move, state))
  }

  /**
   * The state after a move. Null if nothing relevant changes, or if the core throws while its own assertions are not
   * being checked.
   */
  after(state: State, move: Move): State | null {
    const draft: Draft = { places: [...state.places], flight: [...state.flight], past: state.past, left: state.left }
    try {
      if (!this.#apply(draft, move)) return null
    } catch (error) {
      if (this.#invariants === 'all' || error instanceof InvariantViolation) throw error
      return null
    }
    if (this.#dropsDeadMessages) this.#dropDeadMessages(draft)
    return { ...draft, left: spend(state.left, move) }
  }

  #ownMoves({ places, left }: State, at: number, moves: Move[]): void {
    const place = places[at]!
    const { core, save, disk } = place
    for (let k = 0; k < disk.late.length; k++) moves.push({ type: 'land', at })
    if (core === null) {
      moves.push({ type: 'restart', at })
      return
    }
    if (save !== null) moves.push({ type: 'saved', at })
    if (left.hints > 0 && isHintDue(place)) moves.push({ type: 'hint', at })
    if (left.crashes > 0) moves.push({ type: 'crash', at })
    if (left.crashes > 0 && save !== null && this.#model.lateWrites === true) moves.push({ type: 'late', at })
    if (left.leaves > 0) moves.push({ type: 'leave', at })
    if (left.ticks > 0) moves.push({ type: 'tick', at })
    if (core.rests) moves.push({ type: 'rouse', at })
    if (left.rests > 0 && !core.rests && (core.role.name === 'leader' || core.role.name === 'pre-candidate')) {
      moves.push({ type: 'rest', at })
    }
    if (core.role.name !== 'leader') {
      if (left.timeouts > 0 && core.currentTerm < this.#model.termMax && mayCampaign(core)) {
        moves.push({ type: 'timeout', at })
      }
      return
    }
    if (left.heartbeats > 0) moves.push({ type: 'heartbeat', at })
    if (left.heartbeats > 0 && awaitsReply(core)) moves.push({ type: 'silence', at })
    if (left.proposals > 0) moves.push({ type: 'propose', at })
    for (const { id } of left.transfers > 0 ? places : []) {
      if (id !== place.id) moves.push({ type: 'transfer', at, to: id })
    }
    if (left.changes === 0) return
    for (const next of this.#model.changes?.(core, place) ?? []) moves.push({ type: 'change', at, configuration: next })
  }

  #apply(draft: Draft, move: Move): boolean {
    if (move.type === 'deliver' || move.type === 'copy') {
      if (move.type === 'deliver') draft.flight.splice(draft.flight.indexOf(move.flying), 1)
      this.#step(draft, this.#at(move.flying.message.to), move.flying, {
        type: 'message',
        message: copyMessage(move.flying.message),
      })
      return true
    }
    const { at } = move
    const place = draft.places[at]!
    switch (move.type) {
      case 'timeout':
        return this.#step(draft, at, 'timeout', { type: 'wake' }, (core) => ({
          ...core.role,
          deadline: place.clock,
          graced: true,
        }))
      case 'heartbeat':
        return this.#step(draft, at, 'heartbeat', { type: 'wake' }, withHeartbeatDue)
      case 'silence':
        return this.#step(draft, at, 'silence', { type: 'wake' }, (core) =>
          withHeartbeatDue({ ...core, role: withSilentMembers(core.role) }),
        )
      case 'propose': {
        const seq = 1 + (this.#model.bounds.proposals ?? 0) - draft.left.proposals
        return this.#step(draft, at, `propose ${seq}`, { type: 'proposal', commands: [command(seq)] })
      }
      case 'change': {
        const { configuration } = move
        return this.#step(draft, at, configuration, {
          type: 'change',
          at: configurationIndex(place.core!),
          configuration,
        })
      }
      case 'transfer':
        return this.#step(draft, at, `transfer ${move.to}`, { type: 'transfer', to: move.to })
      case 'rest':
      case 'rouse':
        return this.#step(draft, at, move.type, { type: move.type })
      case 'saved':
        return this.#saved(draft, at)
      case 'hint':
        draft.places[at] = { ...place, disk: hinted(place.disk, place.core!.commitIndex), keys: [] }
        return true
      case 'crash':
      case 'late':
        return this.#crash(draft, at, move.type === 'late')
      case 'restart':
        return this.#restart(draft, at)
      case 'land':
        return this.#land(draft, at)
      case 'leave':
        return this.#farewell(draft, at)
      case 'tick':
        draft.places[at] = { ...place, clock: place.clock + (this.#model.tickMs ?? 0), keys: [] }
        return true
    }
  }

  /** Steps a node's core with one input. `change` is the memoization key. Returns false if nothing relevant changed. */
  #step(draft: Draft, at: number, change: unknown, input: Input, adjust?: (core: RaftNode) => Role): boolean {
    const place = draft.places[at]!
    const before = place.core!
    const { core, after, waiting, leaving } = this.#memo.of(place, change, () =>
      this.#computeStep(place, input, adjust),
    )
    if (input.type === 'change' && core.log === before.log) return false
    draft.places[at] = after
    if (core.log !== before.log && this.#invariants === 'all') checkLogMatching(core, draft.places)
    if (this.#invariants === 'all') checkCommitQuorum(before, core, draft.places, draft.past)
    if (this.#invariants !== 'none') draft.past = observeStep(before, core, draft.past)
    draft.places[at] = waiting
    this.#send(draft, leaving)
    // As in the host, the next step learns what was applied.
    if (core.commitIndex > before.commitIndex) {
      this.#step(draft, at, 'applied', { type: 'applied', index: core.commitIndex })
    }
    return true
  }

  /**
   * Computes a step: the node `after` it, the same node with the messages `waiting` for a save, and the messages
   * `leaving` immediately.
   */
  #computeStep(place: Place, input: Input, adjust?: (core: RaftNode) => Role) {
    const before = place.core!
    const { node, output } = step(adjust ? { ...before, role: adjust(before) } : before, [input], {
      now: place.clock,
      random: 0,
    })
    const core = withoutDeadlines(node, place.clock)
    const after: Place = { ...place, core, save: output.save ?? place.save, keys: [] }
    const sent = output.send.map((outgoing) => ({ ...outgoing, message: normalizeMessage(outgoing.message) }))
    const held = sent.filter((outgoing) => outgoing.after !== null)
    const waiting: Place = held.length === 0 ? after : { ...after, held: [...place.held, ...held], keys: [] }
    const leaving = sent
      .filter((outgoing) => outgoing.after === null)
      .map(({ message }) => this.#flying(message, after))
    return { core, after, waiting, leaving }
  }

  #flying(message: Message, place: Place): InFlightMessage {
    if (this.#invariants === 'all') checkPromise(message, place)
    return this.keys.flying(message)
  }

  #send({ flight }: Draft, leaving: readonly InFlightMessage[]): void {
    for (const flying of leaving) if (!flight.includes(flying)) flight.push(flying)
  }

  /**
   * Completes a save as the host does: sends the messages that waited for it, except acks of an older term, then
   * notifies the core.
   */
  #saved(draft: Draft, at: number): boolean {
    const place = draft.places[at]!
    const save = place.save!
    const { after, leaving } = this.#memo.of(place, 'landed', () => this.#landed(place, save))
    // Another host is writing this journal, so the node stops.
    if (after === null) return this.#crash(draft, at, false)
    draft.places[at] = after
    this.#send(draft, leaving)
    return this.#step(draft, at, 'saved', { type: 'saved', number: save.number })
  }

  #landed(place: Place, save: Save): { readonly after: Place | null; readonly leaving: readonly InFlightMessage[] } {
    const disk = add(place.disk, place.record + 1, save)
    if (disk === null) return { after: null, leaving: [] }
    if (this.#invariants === 'all') checkJournalUpdate(place.id, place.disk, disk)
    const isDue = ({ after }: Outgoing): boolean => after! <= save.number
    const held = place.held.filter((outgoing) => !isDue(outgoing))
    const after: Place = { ...place, disk, record: place.record + 1, save: null, held, keys: [] }
    const due = place.held.filter((outgoing) => isDue(outgoing) && outgoing.message.term >= place.core!.currentTerm)
    return { after, leaving: due.map(({ message }) => this.#flying(message, after)) }
  }

  #crash(draft: Draft, at: number, isLate: boolean): boolean {
    const place = draft.places[at]!
    draft.places[at] = this.#memo.of(place, isLate ? 'late' : 'crash', (): Place => {
      const { id, disk, save, record, clock } = place
      const late = isLate && save !== null ? [...disk.late, { number: record + 1, save }] : disk.late
      return { id, core: null, held: [], save: null, disk: { ...disk, late }, record: 0, clock, keys: [] }
    })
    return true
  }

  #restart(draft: Draft, at: number): boolean {
    const before = draft.places[at]!
    const place = this.#memo.of(before, 'restart', () => {
      const { id, disk, clock } = before
      const opened = open(disk)
      if (opened === null) throw new InvariantViolation(`the journal of ${id} contradicts itself`)
      if (this.#invariants === 'all') checkJournalUpdate(id, disk, opened)
      return this.#started(id, opened, clock)
    })
    draft.places[at] = place
    if (this.#invariants !== 'none') {
      draft.past = { ...draft.past, agreed: checkCommitted(place.core!, 1, draft.past.agreed) }
    }
    return true
  }

  #started(id: NodeId, disk: Journal, clock: Millis): Place {
    const moment = { now: clock, random: 0 }
    const { node } = step(start(id, disk.durable, this.#settings, moment), [{ type: 'wake' }], moment)
    return {
      id,
      core: withoutDeadlines(node, clock),
      held: [],
      save: null,
      disk,
      record: disk.records.length,
      clock,
      keys: [],
    }
  }

  /** The oldest write of a dead host reaches the disk now, or collides and is aborted. */
  #land(draft: Draft, at: number): boolean {
    const place = draft.places[at]!
    const [{ number, save }, ...late] = place.disk.late as [Journal['late'][number], ...Journal['late']]
    const landed = add(place.disk, number, save) ?? { ...place.disk, hasCollided: true }
    if (this.#invariants === 'all') checkJournalUpdate(place.id, place.disk, landed)
    draft.places[at] = { ...place, disk: { ...landed, late }, keys: [] }
    return true
  }

  /** A graceful shutdown, like `leave` in shared/host: sends the farewells, saves nothing, and never steps again. */
  #farewell(draft: Draft, at: number): boolean {
    const { id, core, clock } = draft.places[at]!
    const messages = farewells(core!, [{ node: id, incarnation: 1 }], { now: clock, random: 0 }, () => true)
    const place = draft.places[at]!
    this.#send(
      draft,
      messages.map((farewell) => this.#flying(normalizeMessage(farewell), place)),
    )
    return this.#crash(draft, at, false)
  }

  #dropDeadMessages(draft: Draft): void {
    const place = (id: NodeId): Place => draft.places[this.#at(id)]!
    const isDead = ({ message }: InFlightMessage): boolean =>
      isDeadMessage(message, place(message.to), place(message.from), this.#model.termMax)
    if (draft.flight.some(isDead)) draft.flight = draft.flight.filter((flying) => !isDead(flying))
  }

  #at(id: NodeId): number {
    return Number(id.slice(1)) - 1
  }
}

const configuration = (voters: readonly NodeId[], learners: readonly NodeId[] = []): Configuration => {
  return { voters: voters.map(memberOf), learners: learners.map(memberOf) }
}

const command = (seq: number): Command => ({ header: { session: 's', seq, settled: 0 }, bytes: new Uint8Array() })
