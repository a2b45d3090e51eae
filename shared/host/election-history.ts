/**
 * Keeps the turns of a tab's last elections, for cluster panels that are opened later. Outside elections this costs a few comparisons a
 * turn.
 */
import { configurationOf, leaderOf } from '../raft/node.ts'
import type { RaftNode } from '../raft/node.ts'
import type { Input } from '../raft/step.ts'
import type { Words } from '../trace/node-view.ts'
import type { Event } from '../trace/types.ts'
import { Recorder } from './trace-recorder.ts'
import type { Millis, NodeId } from './ports.ts'
import type { Transition } from './transition.ts'

const ELECTIONS_MAX = 10
/** A tab without connections campaigns without end. Only its newest events are kept. */
const EVENTS_MAX = 200
/** An election is recorded for this long after its last turn, so that the first heartbeats are included. */
const CALM: Millis = 120

/** If the last leader was heard longer ago than this, the node was waiting for something else. */
const AGO_MAX: Millis = 1_000

interface Election {
  readonly recorder: Recorder
  readonly drawn: Set<NodeId>
  readonly events: Event[]
  until: Millis
}

export class ElectionHistory {
  readonly #words: Words
  readonly #now: () => Millis
  #kept: readonly Election[] = []
  #open: Election | null = null

  constructor(words: Words, now: () => Millis) {
    this.#words = words
    this.#now = now
  }

  /** The events of each election, the newest election first. Each begins with the whole state of the nodes. */
  get elections(): readonly (readonly Event[])[] {
    return this.#kept.map(({ events }) => events).toReversed()
  }

  hear(transition: Transition): void {
    const isOfOne = isOfElection(transition)
    if (!isOfOne && this.#open === null) return
    const at = this.#now()
    // Votes and requests for them are sent once they are stored, however long that takes.
    if (this.#open !== null && sendsVotes(transition)) this.#open.until = at + CALM
    if (this.#open !== null && (at > this.#open.until || this.#open.events.length >= EVENTS_MAX)) this.#open = null
    if (isOfOne) {
      this.#open ??= this.#begin()
      this.#open.until = at + CALM
    }
    if (this.#open !== null) note(this.#open, transition, at)
  }

  #begin(): Election {
    const election = { recorder: new Recorder(this.#words), drawn: new Set<NodeId>(), events: [], until: 0 }
    this.#kept = [...this.#kept.slice(1 - ELECTIONS_MAX), election]
    return election
  }
}

/** Records a node's state before its first turn in this election, that is, since it last heard a leader. */
function note({ recorder, drawn, events }: Election, transition: Transition, at: Millis): void {
  if (transition.type === 'stepped' && !drawn.has(transition.node)) {
    events.push(...recorder.draw([transition.before], waitsSince(transition.before, at)))
  } else if (transition.type !== 'started' && !drawn.has(transition.node)) return
  drawn.add(transition.node)
  events.push(...recorder.hear(transition, at))
}

function waitsSince({ role }: RaftNode, at: Millis): Millis {
  return role.name === 'follower' && role.heardAt > at - AGO_MAX ? role.heardAt : at
}

function isOfElection(transition: Transition): boolean {
  if (transition.type !== 'stepped') return false
  const { before, after, inputs } = transition
  const isOne = before.currentTerm !== after.currentTerm || isUnled(before) || isUnled(after) || inputs.some(isAboutLeading)
  // A node that is only joining also looks for a leader, but it is no voter.
  return isOne && configurationOf(before).voters.some(({ node }) => node === before.id)
}

function sendsVotes(transition: Transition): boolean {
  return transition.type === 'saved' && transition.sent.some(({ type }) => type === 'RequestVote' || type === 'RequestVoteReply')
}

function isUnled(node: RaftNode): boolean {
  return leaderOf(node) === null
}

function isAboutLeading(input: Input): boolean {
  if (input.type !== 'message') return false
  const { type } = input.message
  return type === 'RequestVote' || type === 'RequestVoteReply' || type === 'TimeoutNow' || type === 'Farewell'
}
