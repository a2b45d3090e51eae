/** Turns the transitions of nodes into the events of a recording. */
import type { Message } from '../raft/messages.ts'
import type { RaftNode } from '../raft/node.ts'
import type { Input } from '../raft/step.ts'
import type { Command, Millis, NodeId } from '../raft/types.ts'
import { summarizeMessage } from '../trace/message-summary.ts'
import { changesOf, nodeViewOf } from '../trace/node-view.ts'
import type { CommandLabeler } from '../trace/node-view.ts'
import type { Event, MessageSummary, NodeView } from '../trace/types.ts'
import type { Transition } from './transition.ts'

/** Records the nodes of one tab. All times are by that tab's clock; `shifted` converts them. */
export class Recorder {
  readonly #label: CommandLabeler
  /** Nodes that were recorded in full once. */
  readonly #recorded = new Set<NodeId>()
  /** The newest recorded command of each session. */
  readonly #lastSeq = new Map<string, number>()

  /** `label` gives a command a short description. */
  constructor(label: CommandLabeler) {
    this.#label = label
  }

  /**
   * The events of a transition that happened at `at`, usually one or none. A node's full state is recorded the first
   * time it appears.
   */
  handleTransition(transition: Transition, at: Millis): readonly Event[] {
    switch (transition.type) {
      case 'started':
        return this.recordState([transition.after], at)
      case 'stepped':
        return this.#stepped(transition, at)
      case 'saved':
        return stepEvents(transition.node, at, [], transition.sent)
      case 'left':
        return stepEvents(transition.node, at, [], transition.said)
      case 'stopped':
        this.#recorded.delete(transition.node)
        return [{ at, is: 'gone', node: transition.node }]
    }
  }

  /** Events with the full state of these nodes, for a recording that begins now. */
  recordState(nodes: readonly RaftNode[], at: Millis): readonly Event[] {
    return nodes.flatMap((node) => {
      this.#recorded.add(node.id)
      return [
        ...stepEvents(node.id, at, [], [], { log: NO_LOG }),
        ...stepEvents(node.id, at, [], [], nodeViewOf(node, this.#label)),
      ]
    })
  }

  /**
   * Records that a client submitted a command at this node, even if no leader is known. Empty if the command was
   * recorded before.
   */
  recordCommand(node: NodeId, { header, bytes }: Pick<Command, 'header' | 'bytes'>, at: Millis): readonly Event[] {
    const { session, seq } = header
    if (seq <= (this.#lastSeq.get(session) ?? 0)) return []
    this.#lastSeq.set(session, seq)
    return [{ at, is: 'asked', node, edit: `${session}.${seq}`, text: this.#label(bytes) }]
  }

  #stepped(
    { node, before, after, inputs, output }: Extract<Transition, { type: 'stepped' }>,
    at: Millis,
  ): readonly Event[] {
    const commands = inputs.flatMap((input) => (input.type === 'proposal' ? input.commands : []))
    const submitted = commands.flatMap((command) => this.recordCommand(node, command, at))
    const sent = output.send.flatMap((outgoing) => (outgoing.after === null ? [outgoing.message] : []))
    const received = inputs.flatMap(messageIn)
    if (!this.#recorded.has(node)) {
      return [...submitted, ...this.recordState([after], at), ...stepEvents(node, at, received, sent)]
    }
    const { now: changes, isLogAnew } = changesOf(before, after, this.#label)
    const cleared = isLogAnew ? stepEvents(node, at, [], [], { log: NO_LOG }) : []
    return [...submitted, ...cleared, ...stepEvents(node, at, received, sent, changes)]
  }
}

/** Converts an event to a clock that is ahead by `offset`, rounded to a microsecond. */
export function shifted(event: Event, offset: Millis): Event {
  const at = toMicrosecond(event.at + offset)
  return event.is === 'turn' ? { ...event, at, now: atClock(event.now, offset) } : { ...event, at }
}

/** Converts a node view to a clock that is ahead by `offset`. */
export function atClock<T extends Partial<NodeView>>(view: T, offset: Millis): T {
  const { deadline } = view
  return typeof deadline === 'number' ? { ...view, deadline: toMicrosecond(deadline + offset) } : view
}

function toMicrosecond(time: Millis): Millis {
  return Math.round(time * 1_000) / 1_000
}

/** An empty log. The entries that follow are the whole log. */
const NO_LOG: NodeView['log'] = { first: 1, cells: [] }

function messageIn(input: Input): readonly Message[] {
  return input.type === 'message' ? [input.message] : []
}

function stepEvents(
  node: NodeId,
  at: Millis,
  received: readonly Message[],
  sent: readonly Message[],
  changes: Extract<Event, { is: 'turn' }>['now'] = {},
): readonly Event[] {
  if (received.length === 0 && sent.length === 0 && Object.keys(changes).length === 0) return []
  const summarize = (messages: readonly Message[]): readonly MessageSummary[] => messages.map(summarizeMessage)
  return [{ at, is: 'turn', node, heard: summarize(received), said: summarize(sent), now: changes }]
}
