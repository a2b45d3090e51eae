/** Decides which events are worth a sentence, from the pictures before and after each. */
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { doesVoteCount, isCut, nodeIn } from './queries.ts'
import type { Says, Why, WhyNot } from './narration-en.ts'
import type { NodeNames } from './node-names.ts'
import { isPreVote } from '../../../shared/trace/message-summary.ts'
import { isPortrait } from '../../../shared/trace/node-view.ts'
import type { DrawnNode, Event, TurnEvent, MessageSummary, ClusterFrame, UserAction, Cell } from '../../../shared/trace/types.ts'

export interface Fact {
  /** `elected`: a new leader. `leader`: one that ends, or the first picture. `heartbeat`: a round of heartbeats, which happens all the time. */
  readonly kind: 'elected' | 'leader' | 'election' | 'log' | 'deed' | 'heartbeat'
  readonly nodes: readonly NodeId[]
  /** Consecutive facts with the same text here are merged into one sentence about all their nodes. */
  readonly together: string | null
  /** The texts of edits. They are merged too. */
  readonly edits: readonly string[]
  readonly say: (who: string, areMany: boolean, edits: readonly string[]) => string
}

/** One turn of a node. */
interface WitnessedTurn {
  readonly turn: TurnEvent
  readonly was: DrawnNode
  readonly is: DrawnNode
  readonly picture: ClusterFrame
}

/** Messages that only a leader sends. */
const LED: ReadonlySet<MessageSummary['type']> = new Set<MessageSummary['type']>(['AppendEntries', 'InstallSnapshot'])

/** A node that campaigns so long before its timer expires has word that its leader is gone. */
const EARLY: Millis = 5

export class NotableEvents {
  readonly #names: NodeNames
  readonly #says: Says
  /** Why each candidate campaigns. */
  readonly #why = new Map<NodeId, Why>()
  /** When each node last heard its leader. */
  readonly #ledAt = new Map<NodeId, Millis>()
  /** The last moment at which any node led. */
  #ledUntil: Millis = -Infinity
  /** The leader that each node was told is gone. This shortens its election timeout. */
  readonly #lost = new Map<NodeId, NodeId>()
  /** How often each node has asked for pre-votes without success since it heard a leader, and for which term. */
  readonly #vain = new Map<NodeId, { readonly term: number; readonly times: number }>()
  /** For each node, the key of the newest AppendEntries with entries that it received and has not answered. */
  readonly #storing = new Map<NodeId, string>()

  /** The leader and the term that each node was last said to follow. */
  readonly #followed = new Map<NodeId, string>()

  /** The node that the last deed stopped. That deed's sentence already said so. */
  #sentAway: NodeId | null = null

  constructor(names: NodeNames, says: Says) {
    this.#names = names
    this.#says = says
  }

  see(before: ClusterFrame, event: Event, after: ClusterFrame): readonly Fact[] {
    if (before.nodes.some(({ role, state }) => role === 'leader' && state === 'up')) this.#ledUntil = event.at
    switch (event.is) {
      case 'turn': {
        const [was, is] = [before, after].map(({ nodes }) => nodes.find(({ id }) => id === event.node))
        if (was === undefined || is === undefined) return []
        return this.#seeTurn({ turn: event, was, is, picture: after })
      }
      case 'asked':
        return [this.#given(event.node, event.text)]
      case 'gone': {
        const wasThere = before.nodes.some(({ id, state }) => id === event.node && state !== 'gone')
        return wasThere && this.#sentAway !== event.node ? [one('deed', event.node, this.#says.turns.isGone)] : []
      }
      case 'deed': {
        // An added item is reported when it is submitted.
        if (event.deed.do === 'add') return []
        this.#sentAway = event.deed.do === 'crash' || event.deed.do === 'leave' ? event.deed.node : null
        const { nodes, text } = wordsForDeed(event.deed, this.#names, this.#says)
        return [{ kind: 'deed', nodes, together: null, edits: [], say: () => text }]
      }
    }
  }

  #seeTurn(scene: WitnessedTurn): readonly Fact[] {
    const { was, is } = scene
    if (is.state === 'gone') return []
    if (was.state === 'gone') {
      // It remembers nothing of what it waited for.
      for (const known of [this.#why, this.#ledAt, this.#lost, this.#vain, this.#storing, this.#followed]) known.delete(is.id)
      return [one('deed', is.id, (who) => this.#says.turns.isBack(who, is.term))]
    }
    const why = this.#whyItAsks(scene)
    if (why !== null) this.#why.set(is.id, why)
    const { heard, now, at } = scene.turn
    const hearsLeader = heard.some(({ type, from }) => LED.has(type) && from === is.leader)
    // A leader that steps down misses one from then on.
    if (hearsLeader || typeof now.leader === 'string' || was.role === 'leader') this.#ledAt.set(is.id, at)
    if (hearsLeader) this.#vain.delete(is.id)
    if (hearsLeader) this.#lost.delete(is.id)
    else if (was.leader !== null && (waitsLess(scene) || isLeftBy(was.leader, scene.turn))) this.#lost.set(is.id, was.leader)
    // What happened before somebody watched did not happen now.
    if (isPortrait(scene.turn)) return []
    return [...this.#election(scene), ...this.#roles(scene), ...this.#log(scene), ...this.#heartbeats(scene)]
  }

  /** Who asks for votes, and who grants them. */
  #election({ turn, is, picture }: WitnessedTurn): readonly Fact[] {
    const facts: Fact[] = []
    const next = turn.said.find(({ type }) => type === 'TimeoutNow')
    if (next !== undefined) facts.push(one('election', is.id, (who) => this.#says.turns.handsOver(who, this.#names(next.to))))
    const asked = turn.said.find(({ type }) => type === 'RequestVote')
    if (asked !== undefined) facts.push(...this.#campaign(is, asked))
    for (const note of turn.said) {
      if (note.type !== 'RequestVoteReply' || isPreVote(note)) continue
      const candidate = this.#names(note.to)
      if (note.yes === true) {
        const { votes, votesInVain } = this.#says.turns
        const counts = doesVoteCount(is.id, nodeIn(picture, note.to) ?? is)
        const say: Fact['say'] = (who, areMany) =>
          counts ? votes(who, areMany, candidate, note.term) : votesInVain(who, areMany, candidate)
        const together = `${note.to} has votes that ${counts ? 'count' : 'do not count'} in ${note.term}`
        facts.push({ kind: 'election', nodes: [is.id], together, edits: [], say })
      } else {
        const why = this.#whyRefused(note, is)
        facts.push(one('election', is.id, (who) => this.#says.turns.refuses(who, candidate, why)))
      }
    }
    return facts
  }

  #campaign({ id }: DrawnNode, asked: MessageSummary): readonly Fact[] {
    const { turns } = this.#says
    const why = this.#why.get(id) ?? { is: 'no-leader' }
    if (!isPreVote(asked)) return [one('election', id, (who) => turns.asksForVotes(who, why, asked.term))]
    const before = this.#vain.get(id)
    const times = before?.term === asked.term ? before.times + 1 : 0
    this.#vain.set(id, { term: asked.term, times })
    if (times === 0) return [one('election', id, (who) => turns.asksWhether(who, why, asked.term))]
    // An isolated node repeats this for as long as it is alone. One sentence is enough.
    return times === 1 ? [one('election', id, (who) => turns.asksAgain(who, asked.term))] : []
  }

  /** Null unless the node begins to ask for votes or pre-votes. */
  #whyItAsks({ turn, was, is }: WitnessedTurn): Why | null {
    const waited = Math.round(turn.at - was.timerSince)
    // If the timer was reset because a tab is gone, it does not show how long the leader was silent.
    const silence = this.#silenceOf(was, turn.at)
    const isAsking = is.role === 'candidate' || is.role === 'pre-candidate'
    if (!isAsking || (was.role === is.role && was.term === is.term)) return null
    if (was.role === 'candidate') return { is: 'did-not-win', term: was.term, ms: waited }
    if (is.role === 'pre-candidate') return silence
    if (turn.heard.some(({ type }) => type === 'TimeoutNow' || type === 'Farewell')) return { is: 'told' }
    return was.role === 'pre-candidate' ? { is: 'would-win' } : silence
  }

  #silenceOf({ id, leader, timerSince, deadline }: DrawnNode, at: Millis): Why {
    const lost = this.#lost.get(id) ?? (deadline !== null && at < deadline - EARLY ? leader : null)
    if (lost !== null) return { is: 'leader-gone', name: this.#names(lost) }
    const since = this.#ledAt.get(id) ?? (leader === null ? null : timerSince)
    // It has been waiting since it was opened, perhaps since before the recording began.
    if (since === null) return { is: 'never-heard' }
    const ms = Math.round(at - since)
    // The recording began just now with a node that had heard its leader at some earlier time.
    return ms === 0 ? { is: 'never-heard' } : { is: 'silence', ms }
  }

  #whyRefused({ to, key }: MessageSummary, is: DrawnNode): WhyNot {
    if (is.term > Number(key)) return { is: 'later-term', term: is.term }
    if (is.votedFor === is.id) return { is: 'own-vote', term: is.term }
    if (is.votedFor !== null && is.votedFor !== to) return { is: 'other-vote', term: is.term, name: this.#names(is.votedFor) }
    return { is: 'newer-log' }
  }

  #roles({ turn, was, is }: WitnessedTurn): readonly Fact[] {
    const { turns } = this.#says
    if (is.role === 'leader' && was.role !== 'leader') {
      const granted = turn.heard.filter(({ type, yes }) => type === 'RequestVoteReply' && yes).map(({ from }) => from)
      const votes = new Set([...was.votes, ...granted].filter((voter) => doesVoteCount(voter, is)))
      // Its own vote counts from the turn in which it is stored, as in a cluster of one.
      if (2 * votes.size <= is.voters.length) votes.add(is.id)
      const unled = turn.at - this.#ledUntil
      const since = unled >= 1 && unled < Infinity ? Math.round(unled) : null
      return [one('elected', is.id, (who) => turns.leads(who, votes.size, is.voters.length, is.term, since))]
    }
    if (was.role === 'leader' && is.role !== 'leader') {
      const why = is.term > was.term ? is.term : is.voters.includes(is.id) ? 'unanswered' : 'removed'
      return [one('leader', is.id, (who) => turns.stepsDown(who, why))]
    }
    if (was.role === 'candidate' && is.role === 'follower' && is.leader === null && is.term > was.term) {
      return [one('election', is.id, (who) => turns.givesUp(who, is.term))]
    }
    if (is.leader === null || is.leader === was.leader || is.role === 'leader') return []
    // A learner does not campaign. One whose tab is often late only forgets its leader, and hears it again.
    const followed = `${is.leader} ${is.term}`
    if (!is.voters.includes(is.id) && this.#followed.get(is.id) === followed) return []
    this.#followed.set(is.id, followed)
    const leader = this.#names(is.leader)
    const say: Fact['say'] = (who, areMany) => turns.follows(who, areMany, leader, is.term)
    return [{ kind: 'election', nodes: [is.id], together: `${is.leader} is followed in ${is.term}`, edits: [], say }]
  }

  #log({ turn, was, is, picture }: WitnessedTurn): readonly Fact[] {
    const facts: Fact[] = []
    const passed = turn.said.find(({ type }) => type === 'Propose')
    if (passed !== undefined) facts.push(this.#passing(is.id, passed, picture))
    const { log } = this.#says
    const dropped = quoted(droppedFrom(was, turn), this.#says)
    if (dropped !== null) facts.push(one('log', is.id, (who) => log.drops(who, dropped)))
    const written = quoted(typed(turn.now.log?.cells ?? []), this.#says)
    if (is.role === 'leader' && written !== null) facts.push(one('log', is.id, (who) => log.writes(who, written, is.voters.length > 1)))
    const storing = turn.heard.findLast(({ type, entries }) => type === 'AppendEntries' && entries > 0)
    if (storing !== undefined) this.#storing.set(is.id, sentAt(storing))
    const stored = turn.said.some((note) => note.type === 'AppendEntriesReply' && note.yes && sentAt(note) === this.#storing.get(is.id))
    if (stored) {
      this.#storing.delete(is.id)
      const news = quoted(typed(is.log.cells.slice(Math.max(0, is.commitIndex + 1 - is.log.first))), this.#says)
      if (news !== null) {
        const say: Fact['say'] = (who, areMany) => log.stored(who, areMany, news)
        facts.push({ kind: 'log', nodes: [is.id], together: `${news} is stored in ${is.term}`, edits: [], say })
      }
    }
    return [...facts, ...this.#committed(was, is)]
  }

  /** Only the text of the first of several edits is known. */
  #passing(node: NodeId, { key, to, entries }: MessageSummary, { edits }: ClusterFrame): Fact {
    const [text, leader] = [edits.find(({ id }) => id === key)?.text ?? '', this.#names(to)]
    const say: Fact['say'] = (who, _, all) => this.#says.log.passesOn(who, this.#says.edit(all[0]!, all.length), leader)
    const rest = Array<string>(Math.max(0, entries - 1)).fill('')
    return { kind: 'log', nodes: [node], together: `${node} passes on to ${to}`, edits: [text, ...rest], say }
  }

  /** A round of heartbeats is one sentence. */
  #heartbeats({ turn, was, is, picture: { nodes, faults } }: WitnessedTurn): readonly Fact[] {
    const beats = turn.said.filter(({ type, entries }) => type === 'AppendEntries' && entries === 0)
    if (was.role !== 'leader' || beats.length < 2 || turn.now.commitIndex !== undefined) return []
    const voters = nodes.filter(({ id }) => is.voters.includes(id))
    const deaf = voters.filter(({ id, state }) => state !== 'up' || isCut(faults, is.id, id))
    const later = voters.filter((node) => node.term > is.term && !deaf.includes(node))
    const all = (some: readonly DrawnNode[]): string => this.#says.list(some.map(({ id }) => this.#names(id)))
    const say: Fact['say'] = (who) => this.#says.turns.heartbeats(who, all(deaf), all(later))
    return [{ ...one('heartbeat', is.id, say), together: `${is.id} beats` }]
  }

  #committed(was: DrawnNode, is: DrawnNode): readonly Fact[] {
    if (is.commitIndex <= was.commitIndex) return []
    const { log, untyped, entry } = this.#says
    const { first, cells } = is.log
    const committed = cells.slice(Math.max(0, was.commitIndex + 1 - first), Math.max(0, is.commitIndex + 1 - first))
    const edits = typed(committed)
    const news = quoted(edits, this.#says)
    const kind = cells[is.commitIndex - first]?.kind
    const what = news ?? (kind === undefined ? entry(is.commitIndex) : untyped(kind))
    if (is.role === 'leader') {
      const isEarlier = committed.some(({ edit, term }) => edit !== null && term < is.term)
      return [one('log', is.id, (who) => (isEarlier ? log.commitsEarlier(who, what) : log.commits(who, what, edits.length)))]
    }
    if (news === null) return []
    const say: Fact['say'] = (who, areMany) => log.hearsCommitted(who, areMany, what, edits.length)
    return [{ kind: 'log', nodes: [is.id], together: `${is.commitIndex} is committed`, edits: [], say }]
  }

  #given(node: NodeId, text: string): Fact {
    const say: Fact['say'] = (who, _, edits) => this.#says.log.given(who, edits.length, text === '' ? null : quoted(edits, this.#says))
    return { kind: 'log', nodes: [node], together: `${node} is given`, edits: [text], say }
  }
}

/** True if the deadline moved closer without a message: the node was told that its leader is gone. */
function waitsLess({ turn, was, is }: WitnessedTurn): boolean {
  const isSooner = is.deadline !== null && was.deadline !== null && is.deadline < was.deadline
  return isSooner && is.role === 'follower' && was.role === 'follower' && was.leader !== null && turn.heard.length === 0
}

/** True if the leader said farewell, so that the node waits only for its turn as a successor. */
function isLeftBy(leader: NodeId, { heard }: TurnEvent): boolean {
  return heard.some(({ type, from }) => type === 'Farewell' && from === leader)
}

function sentAt({ key }: MessageSummary): string {
  return key.slice(0, key.indexOf(' '))
}

function one(kind: Fact['kind'], node: NodeId, say: Fact['say']): Fact {
  return { kind, nodes: [node], together: null, edits: [], say }
}

// Describes what a person did to a cluster.

function wordsForDeed(
  deed: Exclude<UserAction, { do: 'add' }>,
  names: NodeNames,
  says: Says,
): { readonly nodes: readonly NodeId[]; readonly text: string } {
  const all = (nodes: readonly NodeId[]): string => says.list(nodes.map(names))
  switch (deed.do) {
    case 'cut': {
      const isLink = deed.some.length === 1 && deed.others.length === 1
      const say = isLink ? says.deeds.cutLink : says.deeds.cutNetwork
      return { nodes: [...deed.some, ...deed.others], text: say(all(deed.some), all(deed.others)) }
    }
    case 'mend':
      return { nodes: [], text: says.deeds.mend }
    case 'slow': {
      const who = names(deed.node)
      return { nodes: [deed.node], text: deed.by > 0 ? says.deeds.slow(who, deed.by) : says.deeds.quick(who) }
    }
    case 'lose':
      return { nodes: [], text: deed.share > 0 ? says.deeds.lose(Math.round(deed.share * 100)) : says.deeds.loseNone }
    case 'pause':
    case 'resume':
    case 'crash':
    case 'leave':
    case 'open':
      return { nodes: [deed.node], text: says.deeds[deed.do](names(deed.node)) }
  }
}

// The words of entries that people typed, as sentences quote them.

/** The texts that people typed in these entries. */
function typed(cells: readonly Cell[]): readonly string[] {
  return cells.flatMap(({ edit, text }) => (edit === null ? [] : [text]))
}

/** Null if there are none. Recordings may be saved without these texts. */
function quoted(texts: readonly string[], says: Says): string | null {
  return texts[0] === undefined ? null : says.edit(texts[0], texts.length)
}

/** Typed entries that were replaced by other entries or removed. */
function droppedFrom({ log: { first, cells } }: DrawnNode, { now }: Extract<Event, { is: 'turn' }>): readonly string[] {
  if (now.log === undefined || now.log.cells.length === 0) return []
  const { cells: written } = now.log
  // The same edit may be in the log again, in a later term.
  const isKept = (cell: Cell): boolean => written.some(({ edit, term }) => edit === cell.edit && term === cell.term)
  return typed(cells.slice(Math.max(0, now.log.first - first)).filter((cell) => !isKept(cell)))
}
