/** Turns the transitions of nodes into the events of a recording. */
import type { Message } from '../raft/messages.ts'
import type { RaftNode } from '../raft/node.ts'
import type { Input } from '../raft/step.ts'
import type { Command, Millis, NodeId } from '../raft/types.ts'
import { noteOf } from '../trace/message-summary.ts'
import { changesOf, portraitOf } from '../trace/node-view.ts'
import type { Words } from '../trace/node-view.ts'
import type { Event, MessageSummary, NodeView } from '../trace/types.ts'
import type { Transition } from './transition.ts'

/** Records the nodes of one tab. All times are by that tab's clock; `shifted` converts them. */
export class Recorder {
  readonly #words: Words
  /** Nodes that were recorded in full once. */
  readonly #drawn = new Set<NodeId>()
  /** The newest recorded command of each session. */
  readonly #asked = new Map<string, number>()

  /** `words` describes the bytes of a command in a word or two. */
  constructor(words: Words) {
    this.#words = words
  }

  /**
   * The events of a transition that happened at `at`: mostly one or none. The first time that a node appears, its whole state is
   * recorded.
   */
  hear(transition: Transition, at: Millis): readonly Event[] {
    switch (transition.type) {
      case 'started':
        return this.draw([transition.after], at)
      case 'stepped':
        return this.#stepped(transition, at)
      case 'saved':
        return turn(transition.node, at, [], transition.sent)
      case 'left':
        return turn(transition.node, at, [], transition.said)
      case 'stopped':
        this.#drawn.delete(transition.node)
        return [{ at, is: 'gone', node: transition.node }]
    }
  }

  /** The whole state of these nodes, for a recording that begins now. */
  draw(nodes: readonly RaftNode[], at: Millis): readonly Event[] {
    return nodes.flatMap((node) => {
      this.#drawn.add(node.id)
      return [...turn(node.id, at, [], [], { log: NO_LOG }), ...turn(node.id, at, [], [], portraitOf(node, this.#words))]
    })
  }

  /** A client submitted a command at this node, even if no leader is known. Empty if that was recorded before. */
  ask(node: NodeId, { header, bytes }: Pick<Command, 'header' | 'bytes'>, at: Millis): readonly Event[] {
    const { session, seq } = header
    if (seq <= (this.#asked.get(session) ?? 0)) return []
    this.#asked.set(session, seq)
    return [{ at, is: 'asked', node, edit: `${session}.${seq}`, text: this.#words(bytes) }]
  }

  #stepped({ node, before, after, inputs, output }: Extract<Transition, { type: 'stepped' }>, at: Millis): readonly Event[] {
    const asked = inputs.flatMap((input) => (input.type === 'proposal' ? input.commands : []))
    const told = asked.flatMap((command) => this.ask(node, command, at))
    const said = output.send.flatMap((outgoing) => (outgoing.after === null ? [outgoing.message] : []))
    const heard = inputs.flatMap(messageIn)
    if (!this.#drawn.has(node)) return [...told, ...this.draw([after], at), ...turn(node, at, heard, said)]
    const { now, isLogAnew } = changesOf(before, after, this.#words)
    const cleared = isLogAnew ? turn(node, at, [], [], { log: NO_LOG }) : []
    return [...told, ...cleared, ...turn(node, at, heard, said, now)]
  }
}

/** The same event by a clock that is ahead by `by`, rounded to a microsecond. */
export function shifted(event: Event, by: Millis): Event {
  const at = toMicrosecond(event.at + by)
  return event.is === 'turn' ? { ...event, at, now: atClock(event.now, by) } : { ...event, at }
}

/** The same portrait by a clock that is ahead by `by`. */
export function atClock<T extends Partial<NodeView>>(portrait: T, by: Millis): T {
  const { deadline } = portrait
  return typeof deadline === 'number' ? { ...portrait, deadline: toMicrosecond(deadline + by) } : portrait
}

function toMicrosecond(time: Millis): Millis {
  return Math.round(time * 1_000) / 1_000
}

/** An empty log. The entries that follow are the whole log. */
const NO_LOG: NodeView['log'] = { first: 1, cells: [] }

function messageIn(input: Input): readonly Message[] {
  return input.type === 'message' ? [input.message] : []
}

function turn(
  node: NodeId,
  at: Millis,
  heard: readonly Message[],
  said: readonly Message[],
  now: Extract<Event, { is: 'turn' }>['now'] = {},
): readonly Event[] {
  if (heard.length === 0 && said.length === 0 && Object.keys(now).length === 0) return []
  const notesOf = (messages: readonly Message[]): readonly MessageSummary[] => messages.map(noteOf)
  return [{ at, is: 'turn', node, heard: notesOf(heard), said: notesOf(said), now }]
}
