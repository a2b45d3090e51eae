/**
 * Simulates one election after a leader crash in virtual time, with real cores, a network and disks. It has no other
 * faults, so that ten thousand elections run quickly.
 */
import type { Message } from '../../shared/raft/messages.ts'
import type { Durable } from '../../shared/raft/node.ts'
import { start } from '../../shared/raft/node.ts'
import type { Save } from '../../shared/raft/persistence.ts'
import type { Input } from '../../shared/raft/step.ts'
import type { Entry, Millis, NodeId, Term } from '../../shared/raft/types.ts'
import { EventQueue } from '../../shared/sim/event-queue.ts'
import { serverOf, type ScriptedServer } from '../support/cluster-node.ts'
import { appendEntries } from '../support/cluster-messages.ts'
import { SETTINGS, configuration, drawnEntry } from '../support/cluster-diagram.ts'

/** Maps a random number in [0, 1) to the delay of one message or save. */
export type Delay = (random: number) => Millis

export interface Simulation {
  readonly servers: number
  /** How many servers are down besides the leader that crashes. */
  readonly failed: number
  readonly electionMin: Millis
  readonly electionMax: Millis
  /** The latency in one direction. */
  readonly latency: Delay
  readonly save: Delay
  readonly preVote: boolean
  /** Gives each server a log of a different length. Otherwise all logs are equal. */
  readonly logsDiffer: boolean
}

export interface Outcome {
  /**
   * The time from the last heartbeat, which started all timers, until every other running server has received
   * AppendEntries from the new leader. Null if the simulation was stopped early.
   */
  readonly electedAfter: Millis | null
  /** True if the first term with a candidate had a leader. */
  readonly firstTermWon: boolean
}

/** The term of the leader that crashes. */
const TERM: Term = 1
const EVENTS_MAX = 1_000_000

export function elect(simulation: Simulation, prng: () => number, { firstTermOnly = false } = {}): Outcome {
  const election = new Election(simulation, prng)
  for (let count = 0; count < EVENTS_MAX; count++) {
    const outcome = election.outcome(firstTermOnly)
    if (outcome !== null) return outcome
    election.next()
  }
  throw new Error('no leader was elected')
}

class Election {
  readonly #simulation: Simulation
  readonly #prng: () => number
  /** The running servers. None crashes during the election, so `core` is never null. */
  readonly #servers = new Map<NodeId, ScriptedServer>()
  readonly #events = new EventQueue()
  #now: Millis = 0
  #firstLeader: Term | null = null
  /** The highest term. Once it exceeds the first term with a candidate, that term is over. */
  #highest: Term = TERM
  readonly #reachedByLeader = new Set<NodeId>()

  constructor(simulation: Simulation, prng: () => number) {
    this.#simulation = simulation
    this.#prng = prng
    const { servers, failed, electionMin, electionMax, preVote } = simulation
    const settings = { ...SETTINGS, electionMin, electionMax, heartbeat: electionMin / 2, preVote }
    const ids = Array.from({ length: servers }, (_, k) => `s${k}`)
    const [leader, ...others] = ids as [NodeId, ...NodeId[]]
    for (const [k, id] of others.slice(failed).entries()) {
      const entries = logOf(ids, simulation.logsDiffer ? 1 + k : 1)
      const durable: Durable = { currentTerm: TERM, votedFor: leader, entries, commitIndex: 1 }
      this.#servers.set(id, serverOf(start(id, durable, settings, { now: 0, random: 0 })))
      // The last heartbeat reaches all servers at the same time. Their answers are lost, because the leader has
      // crashed.
      const heartbeat = {
        from: leader,
        to: id,
        term: TERM,
        prevLogIndex: entries.length,
        prevLogTerm: TERM,
        leaderCommit: 1,
      }
      this.#act(id, { type: 'message', message: appendEntries(heartbeat) })
    }
  }

  next(): void {
    const soonest = this.#soonest()
    const planned = this.#events.peek()
    if (planned === null || soonest.wake < planned.at) {
      this.#now = soonest.wake
      return this.#act(soonest.id, { type: 'wake' })
    }
    this.#events.take()
    this.#now = planned.at
    planned.run?.()
  }

  /** Null while the election is undecided. */
  outcome(firstTermOnly: boolean): Outcome | null {
    const firstTermWon = this.#firstLeader === TERM + 1
    if (firstTermOnly && (this.#firstLeader !== null || this.#highest > TERM + 1)) {
      return { electedAfter: null, firstTermWon }
    }
    return this.#reachedByLeader.size < this.#servers.size - 1 ? null : { electedAfter: this.#now, firstTermWon }
  }

  #act(id: NodeId, input: Input): void {
    const server = this.#server(id)
    const before = server.core!
    const { output, leaving } = server.step([input], { now: this.#now, random: this.#prng() })
    const node = server.core!
    if (node.role.name === 'leader' && before.role.name !== 'leader') {
      this.#firstLeader ??= node.currentTerm
      this.#reachedByLeader.clear()
    }
    this.#highest = Math.max(this.#highest, node.currentTerm)
    for (const message of leaving) this.#send(message)
    const { save } = output
    if (save === null) return
    const took = this.#simulation.save(this.#prng())
    if (took === 0) this.#saved(id, save)
    else this.#events.add(this.#now + took, () => this.#saved(id, save))
  }

  #saved(id: NodeId, save: Save): void {
    for (const message of this.#server(id).finish(save) ?? []) this.#send(message)
    this.#act(id, { type: 'saved', number: save.number })
  }

  #send(message: Message): void {
    if (this.#servers.has(message.to)) {
      this.#events.add(this.#now + this.#simulation.latency(this.#prng()), () => this.#receive(message))
    }
  }

  #receive(message: Message): void {
    this.#act(message.to, { type: 'message', message })
    if (message.type === 'AppendEntries' && message.term >= this.#server(message.to).core!.currentTerm) {
      this.#reachedByLeader.add(message.to)
    }
  }

  #soonest(): ScriptedServer {
    let soonest: ScriptedServer | null = null
    for (const server of this.#servers.values()) if (soonest === null || server.wake < soonest.wake) soonest = server
    return soonest!
  }

  #server(id: NodeId): ScriptedServer {
    return this.#servers.get(id)!
  }
}

/** A configuration and further entries, up to `length`. */
function logOf(ids: readonly NodeId[], length: number): readonly Entry[] {
  const first: Entry = {
    index: 1,
    term: TERM,
    time: 0,
    body: { type: 'configuration', configuration: configuration(ids) },
  }
  return [first, ...Array.from({ length: length - 1 }, (_, k) => drawnEntry(2 + k, TERM))]
}
