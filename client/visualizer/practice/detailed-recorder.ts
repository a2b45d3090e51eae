/**
 * Records what only practice holds: the fields of messages, and each node's lastApplied, snapshot index, nextIndex and
 * matchIndex.
 */
import { Recorder } from '../../../shared/host/trace-recorder.ts'
import type { Transition } from '../../../shared/host/transition.ts'
import type { Message } from '../../../shared/raft/messages.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import type { Index, Millis } from '../../../shared/raft/types.ts'
import { cellOf, type CommandLabeler } from '../../../shared/trace/node-view.ts'
import type { Event, MessageFields, MessageSummary, NodeView, StepEvent } from '../../../shared/trace/types.ts'

type NodeDetails = Required<Pick<NodeView, 'lastApplied' | 'snapshotIndex' | 'progress'>>

export class DetailedRecorder extends Recorder {
  readonly #label: CommandLabeler
  readonly #hidden: number

  /**
   * The first `hidden` entries of every log are not drawn. The indexes in the details count from the entry after them.
   */
  constructor(label: CommandLabeler, hidden: number) {
    super(label)
    this.#label = label
    this.#hidden = hidden
  }

  override handleTransition(transition: Transition, at: Millis): readonly Event[] {
    const events = super.handleTransition(transition, at)
    const details = this.#changedDetails(transition)
    // The event of the step itself comes last. It is missing if the step changed nothing but details.
    const step = events.at(-1)
    if (step?.is !== 'turn') {
      const hasChanged = Object.keys(details).length > 0
      return hasChanged
        ? [...events, { at, is: 'turn', node: transition.node, heard: [], said: [], now: details }]
        : events
    }
    const { heard, said } = messagesOf(transition)
    const withFields = (
      summaries: readonly MessageSummary[],
      messages: readonly Message[],
    ): readonly MessageSummary[] =>
      summaries.map((summary, k) => ({ ...summary, fields: this.#fieldsOf(messages[k]!) }))
    const now = { ...step.now, ...details }
    const detailed: StepEvent = {
      ...step,
      heard: withFields(step.heard, heard),
      said: withFields(step.said, said),
      now,
    }
    return [...events.slice(0, -1), detailed]
  }

  detailsOf({ lastApplied, snapshot, role }: RaftNode): NodeDetails {
    const progress = [...(role.name === 'leader' ? role.progress : [])].map(([node, { nextIndex, matchIndex }]) => ({
      node,
      nextIndex: this.#drawn(nextIndex - 1) + 1,
      matchIndex: this.#drawn(matchIndex),
    }))
    return { lastApplied: this.#drawn(lastApplied), snapshotIndex: this.#drawn(snapshot?.index ?? 0), progress }
  }

  #changedDetails(transition: Transition): Partial<NodeDetails> {
    if (transition.type === 'started') return this.detailsOf(transition.after)
    if (transition.type !== 'stepped') return {}
    const before = this.detailsOf(transition.before)
    const { lastApplied, snapshotIndex, progress } = this.detailsOf(transition.after)
    return {
      ...(lastApplied !== before.lastApplied && { lastApplied }),
      ...(snapshotIndex !== before.snapshotIndex && { snapshotIndex }),
      ...(JSON.stringify(progress) !== JSON.stringify(before.progress) && { progress }),
    }
  }

  #drawn(index: Index): Index {
    return Math.max(0, index - this.#hidden)
  }

  #fieldsOf(message: Message): MessageFields {
    const { term, from } = message
    switch (message.type) {
      case 'RequestVote': {
        const { lastLogIndex, lastLogTerm, preVote } = message
        return {
          term,
          candidateId: from,
          lastLogIndex: this.#drawn(lastLogIndex),
          lastLogTerm,
          ...(preVote && { preVote }),
        }
      }
      case 'RequestVoteReply':
        return { term, voteGranted: message.granted, ...(message.preVote && { preVote: true }) }
      case 'AppendEntries':
        return {
          term,
          leaderId: from,
          prevLogIndex: this.#drawn(message.prevLogIndex),
          prevLogTerm: message.prevLogTerm,
          entries: message.entries
            .filter(({ index }) => index > this.#hidden)
            .map((entry) => ({ index: this.#drawn(entry.index), ...cellOf(entry, this.#label) })),
          leaderCommit: this.#drawn(message.leaderCommit),
        }
      case 'AppendEntriesReply': {
        const { result } = message
        if (result.success) return { term, success: true, matchIndex: this.#drawn(result.matchIndex) }
        const { prevLogIndex, hintIndex, hintTerm } = result
        return {
          term,
          success: false,
          prevLogIndex: this.#drawn(prevLogIndex),
          hintIndex: this.#drawn(hintIndex),
          hintTerm,
        }
      }
      case 'InstallSnapshot': {
        const { index, lastTerm: lastIncludedTerm, offset, bytes, size } = message
        const done = offset + bytes.length === size
        return {
          term,
          leaderId: from,
          lastIncludedIndex: this.#drawn(index),
          lastIncludedTerm,
          offset,
          data: bytes.length,
          done,
        }
      }
      case 'InstallSnapshotReply':
        return { term, lastIncludedIndex: this.#drawn(message.index), offset: message.offset }
      case 'Propose':
        return { term, commands: message.commands.map(({ bytes }) => ({ text: this.#label(bytes) })) }
      case 'ProposeRefused':
        return { term, reason: message.reason }
      case 'ReadIndexReply':
        return {
          term,
          success: message.index !== null,
          ...(message.index !== null && { readIndex: this.#drawn(message.index) }),
        }
      case 'Farewell':
        return { ...(message.append && this.#fieldsOf(message.append)), term, successors: message.successors }
      case 'ReadIndex':
      case 'TimeoutNow':
        return { term }
    }
  }
}

/** The messages of a transition, in the order of their summaries in its event. */
function messagesOf(transition: Transition): { readonly heard: readonly Message[]; readonly said: readonly Message[] } {
  if (transition.type === 'saved') return { heard: [], said: transition.sent }
  if (transition.type === 'left') return { heard: [], said: transition.said }
  if (transition.type !== 'stepped') return { heard: [], said: [] }
  return {
    heard: transition.inputs.flatMap((input) => (input.type === 'message' ? [input.message] : [])),
    said: transition.output.send.flatMap(({ after, message }) => (after === null ? [message] : [])),
  }
}
