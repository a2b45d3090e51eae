/**
 * Records the steps of a tab's recent elections, for cluster panels that are opened later. Outside elections this costs
 * a few comparisons per step.
 */
import { configurationOf, leaderOf } from '../raft/node.ts'
import type { RaftNode } from '../raft/node.ts'
import type { Input } from '../raft/step.ts'
import type { CommandLabeler } from '../trace/node-view.ts'
import type { Event } from '../trace/types.ts'
import { Recorder } from './trace-recorder.ts'
import type { Millis, NodeId } from './ports.ts'
import type { Transition } from './transition.ts'

const ELECTIONS_MAX = 10
/**
 * A disconnected tab campaigns forever, so a recording is cut at this many events and only the newest recordings
 * remain.
 */
const EVENTS_MAX = 200
/** Recording continues for this long after an election's last step, to include the first heartbeats. */
const TAIL_MS: Millis = 120

/** A recording starts at the last message from the old leader, unless that is older than this. */
const LOOKBACK_MAX: Millis = 1_000

interface Election {
  readonly recorder: Recorder
  readonly drawn: Set<NodeId>
  readonly events: Event[]
  until: Millis
}

export class ElectionHistory {
  readonly #label: CommandLabeler
  readonly #now: () => Millis
  #elections: readonly Election[] = []
  #open: Election | null = null

  constructor(label: CommandLabeler, now: () => Millis) {
    this.#label = label
    this.#now = now
  }

  /** The events of each election, newest election first. Each recording begins with the full state of the nodes. */
  get elections(): readonly (readonly Event[])[] {
    return this.#elections.map(({ events }) => events).toReversed()
  }

  handleTransition(transition: Transition): void {
    const isElection = isElectionStep(transition)
    if (!isElection && this.#open === null) return
    const at = this.#now()
    // RequestVote and its reply are sent only after they are persisted, however long that takes, so extend the
    // recording.
    if (this.#open !== null && sendsVotes(transition)) this.#open.until = Math.max(this.#open.until, at + TAIL_MS)
    if (this.#open !== null && (at > this.#open.until || this.#open.events.length >= EVENTS_MAX)) this.#open = null
    if (isElection) {
      this.#open ??= this.#begin()
      // All rounds of an election share one recording. Otherwise ten rounds would evict its beginning, and all earlier
      // elections.
      this.#open.until = transition.type === 'stepped' && isLeaderless(transition.after) ? Infinity : at + TAIL_MS
    }
    if (this.#open !== null) record(this.#open, transition, at)
  }

  #begin(): Election {
    const election = { recorder: new Recorder(this.#label), drawn: new Set<NodeId>(), events: [], until: 0 }
    this.#elections = [...this.#elections.slice(1 - ELECTIONS_MAX), election]
    return election
  }
}

/**
 * Records a transition. A node's first step in an election is preceded by its full state, dated at its last contact
 * with a leader.
 */
function record({ recorder, drawn: recordedNodes, events }: Election, transition: Transition, at: Millis): void {
  if (transition.type === 'stepped' && !recordedNodes.has(transition.node)) {
    events.push(...recorder.recordState([transition.before], waitsSince(transition.before, at)))
  } else if (transition.type !== 'started' && !recordedNodes.has(transition.node)) return
  recordedNodes.add(transition.node)
  events.push(...recorder.handleTransition(transition, at))
}

function waitsSince({ role }: RaftNode, at: Millis): Millis {
  return role.name === 'follower' && role.heardAt > at - LOOKBACK_MAX ? role.heardAt : at
}

function isElectionStep(transition: Transition): boolean {
  if (transition.type !== 'stepped') return false
  const { before, after, inputs } = transition
  const isElection =
    before.currentTerm !== after.currentTerm ||
    isLeaderless(before) ||
    isLeaderless(after) ||
    inputs.some(isElectionMessage)
  // A joining node is leaderless too, but takes no part in elections.
  return isElection && configurationOf(before).voters.some(({ node }) => node === before.id)
}

function sendsVotes(transition: Transition): boolean {
  return (
    transition.type === 'saved' &&
    transition.sent.some(({ type }) => type === 'RequestVote' || type === 'RequestVoteReply')
  )
}

function isLeaderless(node: RaftNode): boolean {
  return leaderOf(node) === null
}

function isElectionMessage(input: Input): boolean {
  if (input.type !== 'message') return false
  const { type } = input.message
  return type === 'RequestVote' || type === 'RequestVoteReply' || type === 'TimeoutNow' || type === 'Farewell'
}
