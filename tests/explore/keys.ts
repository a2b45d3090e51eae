/**
 * Encodes a state as a short key, to recognise visited states. The key omits what no behaviour depends on:
 *
 * - Times. Clocks stand still between a model's ticks, and every deadline is set to "never" after each step. A timeout
 *   is a move that may
 * happen at any moment. Log time does not advance either.
 * - `heardAt`, `reason` and `graced`. They matter only for stickiness and late timers, and while time stands still only
 *   leaders are sticky.
 * Most models run without pre-vote, which only removes possible events. One model covers pre-vote.
 * - The size of a member's window, which entries never fill. Appends in flight are identified by their last entries.
 * - A leader's reads, and when it last sent anything. Models have no reads.
 * - When an idle period ended. A reply came either immediately or, after a silence, never.
 * - `matches` in messages and followers, which is only for display.
 * - A follower's `leaderDurable` once it is committed, and `counts` in replies, which is the same in all of them.
 * - `handedOut`, which equals `commitIndex` after every step, and `lastApplied`, which is unused. Save numbers matter
 *   only relative to each
 * other, so they are written relative to the newest.
 * - The log that the newest save covers. The core only checks whether it is the current one, and where the two diverge.
 * - The order of messages in flight or held back, and the number of equal ones. (Duplicates have their own bound.)
 *
 * Symmetry reduction: if nodes are interchangeable (`alike`), the smallest key over all their permutations represents
 * the state.
 */
import type { Message } from '../../shared/raft/messages.ts'
import type { RaftNode } from '../../shared/raft/node.ts'
import type { Body, Configuration, Entry, Member, NodeId } from '../../shared/raft/types.ts'
import type { Journal } from './journal.ts'
import type { Agreed, Bounds, InFlightMessage, Place, State, Model } from './state.ts'

type Naming = ReadonlyMap<NodeId, string>

export class Keys {
  readonly #namings: readonly Naming[]
  /** For each naming, the position of the node called k. */
  readonly #orders: readonly (readonly number[])[]
  readonly #flights = new Map<string, InFlightMessage>()
  readonly #configurations = new WeakMap<Configuration, Map<Naming, string>>()
  readonly #sorted: boolean

  constructor({ ids, alike = [] }: Pick<Model, 'ids' | 'alike'>) {
    const fixed = ids.map((id, at) => [id, String(at + 1)] as const)
    this.#namings = permutations(alike).map(
      (other) => new Map([...fixed, ...alike.map((id, k) => [id, String(ids.indexOf(other[k]!) + 1)] as const)]),
    )
    this.#orders = this.#namings.map((naming) => {
      const order: number[] = []
      for (const [at, id] of ids.entries()) order[Number(naming.get(id)) - 1] = at
      return order
    })
    this.#sorted = this.#namings.length > 1
  }

  of(state: State): string {
    let least = this.#text(state, 0)
    for (let naming = 1; naming < this.#namings.length; naming++) {
      const text = this.#text(state, naming)
      if (text < least) least = text
    }
    return least
  }

  /** Interns a message: equal messages share one object. */
  flying(message: Message): InFlightMessage {
    const key = this.#message(message, this.#namings[0]!)
    const known = this.#flights.get(key)
    if (known !== undefined) return known
    const keys = this.#namings.map((naming, k) => (k === 0 ? key : this.#message(message, naming)))
    const flying = { message, keys }
    this.#flights.set(key, flying)
    return flying
  }

  #text({ places, flight, past, left }: State, naming: number): string {
    let text = ''
    for (const at of this.#orders[naming]!) text += this.#placeKey(places[at]!, naming) + '|'
    const messages = flight.map(({ keys }) => keys[naming]!)
    if (messages.length > 1) messages.sort()
    return `${text}${messages.join(';')}|${past.led}${this.#agreed(past.agreed, this.#namings[naming]!)}|${bounds(left)}`
  }

  #placeKey(place: Place, naming: number): string {
    return (place.keys[naming] ??= this.#place(place, this.#namings[naming]!))
  }

  #place({ core, held, save, disk, record, clock }: Place, name: Naming): string {
    const stored = `${this.#disk(disk, name)}${disk.records.length > 0 ? record : ''}`
    if (core === null) return `${stored}x`
    const { issued } = core.saves
    const waiting = held.map(({ message, after }) => `${after! - issued.number}${this.#message(message, name)}`).sort()
    const saving =
      save === null
        ? ''
        : `s${save.term}${nodeKey(name, save.votedFor)}${save.commitIndex},${save.from}${this.#entries(save.entries, name)}`
    return `${stored}${this.#core(core, name)}${saving}h${waiting.join(';')}@${clock}`
  }

  #disk({ durable, records, late, hasCollided }: Journal, name: Naming): string {
    const { currentTerm, votedFor, entries, commitIndex } = durable
    const text = `${currentTerm}${nodeKey(name, votedFor)}${commitIndex}${this.#entries(entries, name)}`
    if (records.length === 0) return text
    const encodedRecords = records.map((record) => {
      return record.kind === 'save'
        ? `${record.term}${nodeKey(name, record.votedFor)}${record.from}${this.#entries(record.entries, name)}`
        : record.kind
    })
    const waiting = late.map(
      ({ number, save }) =>
        `${number}:${save.term}${nodeKey(name, save.votedFor)}${save.from}${this.#entries(save.entries, name)}`,
    )
    return `${text}(${encodedRecords.join(';')})(${waiting.join(';')})${hasCollided ? '!' : ''}`
  }

  #core(core: RaftNode, name: Naming): string {
    const { currentTerm, votedFor, log, commitIndex, saves, configurations } = core
    const { issued, inFlight, durable } = saves
    const inForce = configurations.at(-1)!
    const before = configurations.at(-2)
    const parts = log === issued.log ? '=' : String(log.divergence(issued.log))
    const placed = `${inForce.index}${this.#configuration(inForce.configuration, name)}${before ? this.#configuration(before.configuration, name) : ''}`
    const known = `${issued.term}${nodeKey(name, issued.votedFor)}${parts},${inFlight ? `${inFlight.term}${nodeKey(name, inFlight.votedFor)}${inFlight.lastIndex}` : '-'},${durable.term}${nodeKey(name, durable.votedFor)}${durable.lastIndex}`
    const rest = core.rests ? 'z' : ''
    return `${rest}${currentTerm}${nodeKey(name, votedFor)}${commitIndex}${this.#entries(log.slice(1), name)}${placed}${known}${this.#role(core, name)}`
  }

  #role({ role, commitIndex }: RaftNode, name: Naming): string {
    if (role.name === 'follower') {
      return `f${nodeKey(name, role.leader)}${role.leaderDurable > commitIndex ? role.leaderDurable : ''}`
    }
    if (role.name !== 'leader') {
      return `${role.name[0]}${[...role.granted]
        .map((id) => name.get(id)!)
        .sort()
        .join('')}`
    }
    const members = [...role.progress].map(
      ([
        id,
        { matchIndex, nextIndex, state, flow, ackedSentAt, commitSent, overtaken, since, departing, rests, counts },
      ]) => {
        const underWay = flow.underWay.map(({ last }) => last)
        return `${name.get(id)}${matchIndex},${nextIndex}${state[0]}${underWay.join('+')},${ackedSentAt},${commitSent},${overtaken},${since},${departing ? `${departing.index},${departing.until}` : ''}${rests ? 'z' : ''}${counts === true ? 'c' : ''}`
      },
    )
    return `l${members.sort().join(';')}${role.transfer ? `t${nodeKey(name, role.transfer.to)}${role.transfer.asked}` : ''}`
  }

  #message(message: Message, name: Naming): string {
    const head = `${name.get(message.from)}${name.get(message.to)}${message.term}`
    switch (message.type) {
      case 'RequestVote':
        return `${message.preVote ? 'P' : 'V'}${head},${message.lastLogIndex},${message.lastLogTerm}`
      case 'RequestVoteReply':
        return `${message.preVote ? 'p' : 'v'}${head},${message.asked}${message.granted ? '+' : '-'}`
      case 'AppendEntries':
        return `${message.quiet ? 'Q' : 'A'}${head},${message.prevLogIndex},${message.prevLogTerm},${message.leaderCommit},${message.leaderDurable ?? ''},${message.sentAt}${message.rests === true ? 'z' : ''}${this.#entries(message.entries, name)}`
      case 'AppendEntriesReply': {
        const { result } = message
        const outcome = result.success
          ? `+${result.matchIndex}`
          : `-${result.prevLogIndex},${result.hintIndex},${result.hintTerm}`
        return `a${head},${message.sentAt},${message.commitIndex}${outcome}${message.rests === true ? 'z' : ''}`
      }
      case 'Farewell': {
        const successors = message.successors.map((id) => name.get(id)).join('')
        return `F${head}${successors}${message.append ? this.#message(message.append, name) : ''}`
      }
      case 'TimeoutNow':
        return `T${head}`
      case 'Propose':
      case 'ProposeRefused':
      case 'ReadIndex':
      case 'ReadIndexReply':
      case 'InstallSnapshot':
      case 'InstallSnapshotReply':
        throw new Error('unexpected message: models propose only at the leader, and have no reads or snapshots')
    }
  }

  #agreed(agreed: readonly Agreed[], name: Naming): string {
    let text = ''
    for (const { entry, since } of agreed) text += `,${since}${this.#entry(entry, name)}`
    return text
  }

  #entries(entries: readonly Entry[], name: Naming): string {
    let text = '['
    for (const entry of entries) text += this.#entry(entry, name)
    return text + ']'
  }

  #entry({ term, body }: Entry, name: Naming): string {
    return `${term}${this.#body(body, name)}`
  }

  #body(body: Body, name: Naming): string {
    if (body.type === 'configuration') return this.#configuration(body.configuration, name)
    return body.type === 'command' ? `c${body.command.header.seq}` : body.type[0]!
  }

  #configuration(configuration: Configuration, name: Naming): string {
    let known = this.#configurations.get(configuration)
    if (known === undefined) this.#configurations.set(configuration, (known = new Map()))
    let text = known.get(name)
    if (text === undefined) {
      text = `{${this.#members(configuration.voters, name)}/${this.#members(configuration.learners, name)}}`
      known.set(name, text)
    }
    return text
  }

  /** Encodes members. Their order matters only for choosing the first successor among equals. */
  #members(members: readonly Member[], name: Naming): string {
    const names = members.map(({ node }) => name.get(node)!)
    return (this.#sorted ? names.sort() : names).join('')
  }
}

function bounds({
  timeouts,
  heartbeats,
  proposals,
  crashes,
  leaves,
  changes,
  ticks,
  copies,
  transfers,
  hints,
  rests,
}: Bounds): string {
  return `${timeouts},${heartbeats},${proposals},${crashes},${leaves},${changes},${ticks},${copies},${transfers},${hints},${rests}`
}

const nodeKey = (name: Naming, id: NodeId | null): string => (id === null ? '_' : `n${name.get(id)}`)

function permutations(ids: readonly NodeId[]): readonly (readonly NodeId[])[] {
  if (ids.length < 2) return [ids]
  return ids.flatMap((first) => permutations(ids.filter((id) => id !== first)).map((rest) => [first, ...rest]))
}

/**
 * A 53-bit hash of a text (cyrb53). For a million states, the probability that any two have the same hash is 1 in
 * 18,000.
 */
export function hash(text: string): number {
  let [a, b] = [0xdeadbeef, 0x41c6ce57]
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    a = Math.imul(a ^ code, 2_654_435_761)
    b = Math.imul(b ^ code, 1_597_334_677)
  }
  a = Math.imul(a ^ (a >>> 16), 2_246_822_507) ^ Math.imul(b ^ (b >>> 13), 3_266_489_909)
  b = Math.imul(b ^ (b >>> 16), 2_246_822_507) ^ Math.imul(a ^ (a >>> 13), 3_266_489_909)
  return 4_294_967_296 * (2_097_151 & b) + (a >>> 0)
}
