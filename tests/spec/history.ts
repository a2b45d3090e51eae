/** Helpers for writing valid and invalid cluster histories step by step. */
import { Check } from './check.ts'
import type { Deviation } from './check.ts'
import type { Observation, Started, Stepped, View } from './observation.ts'
import type {
  AppendEntries,
  AppendEntriesReply,
  Configuration,
  Entries,
  Entry,
  Id,
  Message,
  RequestVote,
  RequestVoteReply,
} from './state.ts'

export function configuration(voters: string, learners = '', guests = ''): Configuration {
  const ids = (text: string): readonly Id[] => (text === '' ? [] : text.split(' '))
  return { voters: ids(voters), learners: ids(learners), guests: ids(guests) }
}

/** A command, `noop`, or a configuration. */
export function entry(term: number, body: string | Configuration): Entry {
  if (typeof body === 'string') return { term, body, configuration: null }
  return { term, body: JSON.stringify(body), configuration: body }
}

interface Recorded {
  readonly view: View
  readonly log: Entries
  readonly incarnation: number
  readonly saves: number
}

/** The parts of a step that a test specifies. Everything else stays unchanged. */
export interface StepSpec {
  readonly inputs?: Stepped['inputs']
  readonly after?: Partial<View>
  /** Appended entries. */
  readonly entries?: Entries
  /** The length to which the log is truncated before appending. */
  readonly keep?: number
  /** `true` saves all new state; an object overrides fields of that save. */
  readonly save?: true | Partial<NonNullable<Stepped['save']>>
  readonly sent?: readonly Message[]
  /** Messages that wait for the issued or pending save. */
  readonly held?: readonly Message[]
  readonly confirmed?: Stepped['confirmed']
  readonly answered?: Stepped['answered']
  /** Changes to the default result of the step. */
  readonly but?: Partial<Stepped>
}

/** Tracks the state of each node, and fills in the parts of a step that a test leaves out. */
export class History {
  readonly check = new Check()
  readonly #nodes = new Map<Id, Recorded>()
  readonly #saved = new Map<Id, number>()

  get deviation(): Deviation | null {
    return this.check.deviation
  }

  see(observation: Observation): this {
    this.check.see(observation)
    return this
  }

  start(node: Id, start: Partial<Started> = {}): this {
    const incarnation = (this.#nodes.get(node)?.incarnation ?? 0) + 1
    const nothing = {
      currentTerm: 0,
      votedFor: null,
      log: [],
      compacted: 0,
      applied: 0,
      commitIndex: 0,
      asksFirst: false,
    }
    const started: Started = { type: 'started', node, incarnation, ...nothing, ...start }
    const { log, currentTerm, votedFor, commitIndex } = started
    const view: View = { ...INITIAL_VIEW, currentTerm, votedFor, commitIndex, configuration: newest(log) }
    this.#nodes.set(node, { view, log, incarnation, saves: 0 })
    this.#saved.set(node, log.length)
    this.#applied.delete(node)
    return this.see(started)
  }

  step(node: Id, spec: StepSpec): this {
    const before = this.#nodes.get(node)!
    const { entries = [], keep = before.log.length, sent = [], held = [] } = spec
    const log = [...before.log.slice(0, keep), ...entries]
    const view: View = { ...before.view, configuration: newest(log), ...spec.after }
    const saves = before.saves + (spec.save === undefined ? 0 : 1)
    const from = Math.min(keep, this.#saved.get(node)!) + 1
    const whole = {
      number: saves,
      currentTerm: view.currentTerm,
      votedFor: view.votedFor,
      from,
      entries: log.slice(from - 1),
      snapshot: 0,
    }
    if (spec.save !== undefined) this.#saved.set(node, log.length)
    const applied = log.slice(this.#applied.get(node) ?? 0, view.commitIndex)
    this.#applied.set(node, Math.max(this.#applied.get(node) ?? 0, view.commitIndex))
    this.#nodes.set(node, { view, log, incarnation: before.incarnation, saves })
    return this.see({
      type: 'stepped',
      node,
      incarnation: before.incarnation,
      inputs: spec.inputs ?? [],
      after: view,
      log: { from: keep + 1, entries },
      save: spec.save === undefined ? null : { ...whole, ...(spec.save === true ? {} : spec.save) },
      sent: [
        ...sent.map((message) => ({ message, after: null })),
        ...held.map((message) => ({ message, after: saves })),
      ],
      restored: null,
      applied,
      confirmed: spec.confirmed ?? spec.answered ?? [],
      answered: spec.answered ?? [],
      ...spec.but,
    })
  }

  readonly #applied = new Map<Id, number>()

  /** Completes the latest save, sends the messages that waited for it, and steps the node with the `saved` input. */
  saved(node: Id, sent: readonly Message[] = [], spec: StepSpec = {}): this {
    const { saves: number, incarnation } = this.#nodes.get(node)!
    this.see({ type: 'saved', node, incarnation, number, sent })
    return this.step(node, { ...spec, inputs: [{ type: 'saved', number }, ...(spec.inputs ?? [])] })
  }

  receive(node: Id, message: Message, spec: StepSpec = {}): this {
    return this.step(node, { ...spec, inputs: [{ type: 'message', message }, ...(spec.inputs ?? [])] })
  }
}

const INITIAL_VIEW = {
  role: 'follower',
  leader: null,
  votes: [],
  matchIndex: [],
  nextIndex: [],
  handingTo: null,
  snapshot: 0,
} as const

function newest(log: Entries): Configuration {
  return log.findLast(({ configuration }) => configuration !== null)?.configuration ?? configuration('')
}

export function asks(from: Id, to: Id, term: number, last: string, more: Partial<RequestVote> = {}): RequestVote {
  const [lastLogIndex, lastLogTerm] = last.split('@').map(Number) as [number, number]
  return { type: 'RequestVote', from, to, term, preVote: false, reason: 'timeout', lastLogIndex, lastLogTerm, ...more }
}

export function answers(asked: RequestVote, granted: boolean, term: number = asked.term): RequestVoteReply {
  return {
    type: 'RequestVoteReply',
    from: asked.to,
    to: asked.from,
    term,
    preVote: asked.preVote,
    granted,
    asked: asked.term,
  }
}

export function appends(
  from: Id,
  to: Id,
  term: number,
  prev: string,
  entries: Entries,
  leaderCommit: number,
  sentAt = 0,
): AppendEntries {
  const [prevLogIndex, prevLogTerm] = prev.split('@').map(Number) as [number, number]
  return {
    type: 'AppendEntries',
    from,
    to,
    term,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit,
    sentAt,
    quiet: false,
  }
}

export function acks(
  append: AppendEntries,
  commitIndex: number,
  matchIndex = append.prevLogIndex + append.entries.length,
): AppendEntriesReply {
  return {
    type: 'AppendEntriesReply',
    from: append.to,
    to: append.from,
    term: append.term,
    sentAt: append.sentAt,
    commitIndex,
    result: { success: true, matchIndex },
  }
}

export function refuses(append: AppendEntries, term: number, hint: string, commitIndex = 0): AppendEntriesReply {
  const [hintIndex, hintTerm] = hint.split('@').map(Number) as [number, number]
  const result = { success: false, prevLogIndex: append.prevLogIndex, hintIndex, hintTerm } as const
  return {
    type: 'AppendEntriesReply',
    from: append.to,
    to: append.from,
    term,
    sentAt: append.sentAt,
    commitIndex,
    result,
  }
}
