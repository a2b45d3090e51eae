/** Decides which events deserve a sentence, by comparing the frames before and after each. */
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { doesVoteCount, isCut, nodeIn } from './queries.ts'
import { configurationSentences, isLogReportedAgain, snapshotSentences } from './log-sentences.ts'
import type { NarrationTexts, CampaignReason, VoteRefusalReason } from './narration-en.ts'
import type { NodeNames } from './node-names.ts'
import { isPreVote } from '../../../shared/trace/message-summary.ts'
import { isFullState } from '../../../shared/trace/node-view.ts'
import type {
  DrawnNode,
  Event,
  StepEvent,
  MessageSummary,
  ClusterFrame,
  UserAction,
  Cell,
} from '../../../shared/trace/types.ts'

export interface Fact {
  /**
   * `elected`: a new leader. `leader`: a leader stepping down, or the opening frame. `heartbeat`: a routine round of
   * heartbeats.
   */
  readonly kind: 'elected' | 'leader' | 'election' | 'log' | 'action' | 'heartbeat'
  readonly nodes: readonly NodeId[]
  /** Merge key: consecutive facts with the same key become one sentence about all their nodes. */
  readonly together: string | null
  /** The texts of the edits concerned, concatenated when facts are merged. */
  readonly edits: readonly string[]
  readonly say: (who: string, areMany: boolean, edits: readonly string[]) => string
}

/** One step of a node, with its state before (`was`) and after (`is`). */
interface ObservedStep {
  readonly turn: StepEvent
  readonly was: DrawnNode
  readonly is: DrawnNode
  readonly frame: ClusterFrame
}

/** Messages that only a leader sends. */
const LEADER_MESSAGES: ReadonlySet<MessageSummary['type']> = new Set<MessageSummary['type']>([
  'AppendEntries',
  'InstallSnapshot',
])

/** A node that campaigns this long before its timer expires was notified that its leader is gone. */
const EARLY_MS: Millis = 5

export class NotableEvents {
  readonly #names: NodeNames
  readonly #texts: NarrationTexts
  /** Why each candidate campaigns. */
  readonly #campaignReasons = new Map<NodeId, CampaignReason>()
  /** When each node last received a message from its leader. */
  readonly #leaderContactAt = new Map<NodeId, Millis>()
  /** The last time at which any node was leader. */
  #lastLeaderAt: Millis = -Infinity
  /** Per node, the leader that it was notified is gone. The notification shortens its election timeout. */
  readonly #lost = new Map<NodeId, NodeId>()
  /** Per node, the number of unsuccessful pre-vote rounds since it last had a leader, and their term. */
  readonly #failedPreVotes = new Map<NodeId, { readonly term: number; readonly times: number }>()
  /** For each node, the key of the newest AppendEntries with entries that it received and has not answered. */
  readonly #storing = new Map<NodeId, string>()

  /** The leader and term that each node was last narrated as following. */
  readonly #followed = new Map<NodeId, string>()

  /** The node that the last user action stopped. That action's sentence already covers its `gone` event. */
  #stoppedNode: NodeId | null = null

  constructor(names: NodeNames, texts: NarrationTexts) {
    this.#names = names
    this.#texts = texts
  }

  factsOf(before: ClusterFrame, event: Event, after: ClusterFrame): readonly Fact[] {
    if (before.nodes.some(({ role, state }) => role === 'leader' && state === 'up')) this.#lastLeaderAt = event.at
    switch (event.is) {
      case 'turn': {
        const [was, is] = [before, after].map(({ nodes }) => nodes.find(({ id }) => id === event.node))
        if (was === undefined || is === undefined) return []
        return this.#factsOfStep({ turn: event, was, is, frame: after })
      }
      case 'asked':
        return [this.#submitted(event.node, event.text)]
      case 'unknown':
        return []
      case 'gone': {
        const wasThere = before.nodes.some(({ id, state }) => id === event.node && state !== 'gone')
        return wasThere && this.#stoppedNode !== event.node
          ? [factFor('action', event.node, this.#texts.turns.isGone)]
          : []
      }
      case 'deed': {
        // An added item is narrated when it is submitted.
        if (event.deed.do === 'add') return []
        if (event.deed.do === 'open' && nodeIn(before, event.deed.node) === null) {
          return [factFor('action', event.deed.node, this.#texts.membership.opens)]
        }
        this.#stoppedNode = event.deed.do === 'crash' || event.deed.do === 'leave' ? event.deed.node : null
        const { nodes, text } = describeAction(event.deed, this.#names, this.#texts)
        return [{ kind: 'action', nodes, together: null, edits: [], say: () => text }]
      }
    }
  }

  #factsOfStep(step: ObservedStep): readonly Fact[] {
    const { was, is } = step
    if (is.state === 'gone') return []
    if (was.state === 'gone') {
      // A restarted node has lost its volatile state.
      for (const known of [
        this.#campaignReasons,
        this.#leaderContactAt,
        this.#lost,
        this.#failedPreVotes,
        this.#storing,
        this.#followed,
      ]) {
        known.delete(is.id)
      }
      return [factFor('action', is.id, (who) => this.#texts.turns.isBack(who, is.term))]
    }
    const why = this.#campaignReason(step)
    if (why !== null) this.#campaignReasons.set(is.id, why)
    const { heard, now, at } = step.turn
    const hasLeaderContact = heard.some(({ type, from }) => LEADER_MESSAGES.has(type) && from === is.leader)
    // A leader that steps down counts its silence from this moment.
    if (hasLeaderContact || typeof now.leader === 'string' || was.role === 'leader') {
      this.#leaderContactAt.set(is.id, at)
    }
    if (hasLeaderContact) this.#failedPreVotes.delete(is.id)
    if (hasLeaderContact) this.#lost.delete(is.id)
    else if (was.leader !== null && (wasTimeoutShortened(step) || hasFarewellFrom(was.leader, step.turn))) {
      this.#lost.set(is.id, was.leader)
    }
    // A full node view shows state from before tracing began, not changes, so it is not narrated.
    if (isFullState(step.turn)) return []
    return [...this.#election(step), ...this.#roles(step), ...this.#log(step), ...this.#heartbeats(step)]
  }

  /** Facts about vote requests and replies. */
  #election({ turn, is, frame }: ObservedStep): readonly Fact[] {
    const facts: Fact[] = []
    const next = turn.said.find(({ type }) => type === 'TimeoutNow')
    if (next !== undefined) {
      facts.push(factFor('election', is.id, (who) => this.#texts.turns.handsOver(who, this.#names(next.to))))
    }
    const asked = turn.said.find(({ type }) => type === 'RequestVote')
    if (asked !== undefined) facts.push(...this.#campaign(is, asked))
    for (const message of turn.said) {
      if (message.type !== 'RequestVoteReply' || isPreVote(message)) continue
      const candidate = this.#names(message.to)
      if (message.yes === true) {
        const { votes, learnerVotes } = this.#texts.turns
        const counts = doesVoteCount(is.id, nodeIn(frame, message.to) ?? is)
        const say: Fact['say'] = (who, areMany) =>
          counts ? votes(who, areMany, candidate, message.term) : learnerVotes(who, areMany, candidate)
        const together = `${message.to} has votes that ${counts ? 'count' : 'do not count'} in ${message.term}`
        facts.push({ kind: 'election', nodes: [is.id], together, edits: [], say })
      } else {
        const why = this.#refusalReason(message, is)
        facts.push(factFor('election', is.id, (who) => this.#texts.turns.refuses(who, candidate, why)))
      }
    }
    return facts
  }

  #campaign({ id }: DrawnNode, asked: MessageSummary): readonly Fact[] {
    const { turns } = this.#texts
    const why = this.#campaignReasons.get(id) ?? { is: 'no-leader' }
    if (!isPreVote(asked)) return [factFor('election', id, (who) => turns.asksForVotes(who, why, asked.term))]
    const before = this.#failedPreVotes.get(id)
    const times = before?.term === asked.term ? before.times + 1 : 0
    this.#failedPreVotes.set(id, { term: asked.term, times })
    if (times === 0) return [factFor('election', id, (who) => turns.asksWhether(who, why, asked.term))]
    // An isolated node retries indefinitely, so only the first retry is narrated.
    return times === 1 ? [factFor('election', id, (who) => turns.asksAgain(who, asked.term))] : []
  }

  /** Why the node starts a vote or pre-vote in this step. Null if it does not. */
  #campaignReason({ turn, was, is }: ObservedStep): CampaignReason | null {
    const waited = Math.round(turn.at - was.timerSince)
    // Not `waited`: a timer that was reset because a tab is gone does not show how long the leader was silent.
    const silence = this.#silenceOf(was, turn.at)
    const isAsking = is.role === 'candidate' || is.role === 'pre-candidate'
    if (!isAsking || (was.role === is.role && was.term === is.term)) return null
    if (was.role === 'candidate') return { is: 'did-not-win', term: was.term, ms: waited }
    if (is.role === 'pre-candidate') return silence
    if (turn.heard.some(({ type }) => type === 'TimeoutNow' || type === 'Farewell')) return { is: 'transfer' }
    return was.role === 'pre-candidate' ? { is: 'would-win' } : silence
  }

  #silenceOf({ id, leader, timerSince, deadline }: DrawnNode, at: Millis): CampaignReason {
    const lost = this.#lost.get(id) ?? (deadline !== null && at < deadline - EARLY_MS ? leader : null)
    if (lost !== null) return { is: 'leader-gone', name: this.#names(lost) }
    const since = this.#leaderContactAt.get(id) ?? (leader === null ? null : timerSince)
    // The node has been waiting since it started, perhaps since before the recording began.
    if (since === null) return { is: 'never-heard' }
    const ms = Math.round(at - since)
    // The recording has just begun, so the node's last leader contact is unknown.
    return ms === 0 ? { is: 'never-heard' } : { is: 'silence', ms }
  }

  #refusalReason({ to, key }: MessageSummary, is: DrawnNode): VoteRefusalReason {
    if (is.term > Number(key)) return { is: 'later-term', term: is.term }
    if (is.votedFor === is.id) return { is: 'own-vote', term: is.term }
    if (is.votedFor !== null && is.votedFor !== to) {
      return { is: 'other-vote', term: is.term, name: this.#names(is.votedFor) }
    }
    return { is: 'newer-log' }
  }

  #roles({ turn, was, is }: ObservedStep): readonly Fact[] {
    const { turns } = this.#texts
    if (is.role === 'leader' && was.role !== 'leader') {
      const granted = turn.heard.filter(({ type, yes }) => type === 'RequestVoteReply' && yes).map(({ from }) => from)
      const votes = new Set([...was.votes, ...granted].filter((voter) => doesVoteCount(voter, is)))
      // A candidate's own vote counts from the step that persists it, as in a single-node cluster.
      if (2 * votes.size <= is.voters.length) votes.add(is.id)
      const leaderlessMs = turn.at - this.#lastLeaderAt
      const since = leaderlessMs >= 1 && leaderlessMs < Infinity ? Math.round(leaderlessMs) : null
      return [factFor('elected', is.id, (who) => turns.leads(who, votes.size, is.voters.length, is.term, since))]
    }
    if (was.role === 'leader' && is.role !== 'leader') {
      const why = is.term > was.term ? is.term : is.voters.includes(is.id) ? 'unanswered' : 'removed'
      return [factFor('leader', is.id, (who) => turns.stepsDown(who, why))]
    }
    if (was.role === 'candidate' && is.role === 'follower' && is.leader === null && is.term > was.term) {
      return [factFor('election', is.id, (who) => turns.givesUp(who, is.term))]
    }
    if (is.leader === null || is.leader === was.leader || is.role === 'leader') return []
    // A learner does not campaign. If its tab often lags, it keeps forgetting and rediscovering the same leader, which
    // is narrated only once.
    const followed = `${is.leader} ${is.term}`
    if (!is.voters.includes(is.id) && this.#followed.get(is.id) === followed) return []
    this.#followed.set(is.id, followed)
    const leader = this.#names(is.leader)
    const say: Fact['say'] = (who, areMany) => turns.follows(who, areMany, leader, is.term)
    return [{ kind: 'election', nodes: [is.id], together: `${is.leader} is followed in ${is.term}`, edits: [], say }]
  }

  #log({ turn, was, is, frame }: ObservedStep): readonly Fact[] {
    const facts: Fact[] = []
    const passed = turn.said.find(({ type }) => type === 'Propose')
    if (passed !== undefined) facts.push(this.#forwarded(is.id, passed, frame))
    const { log } = this.#texts
    const dropped = quoted(droppedFrom(was, turn), this.#texts)
    if (dropped !== null) facts.push(factFor('log', is.id, (who) => log.drops(who, dropped)))
    const written = isLogReportedAgain(was, turn) ? null : quoted(editTexts(turn.now.log?.cells ?? []), this.#texts)
    if (is.role === 'leader' && written !== null) {
      facts.push(factFor('log', is.id, (who) => log.writes(who, written, is.voters.length > 1)))
    }
    const storing = turn.heard.findLast(({ type, entries }) => type === 'AppendEntries' && entries > 0)
    if (storing !== undefined) this.#storing.set(is.id, sentAt(storing))
    const stored = turn.said.some(
      (message) => message.type === 'AppendEntriesReply' && message.yes && sentAt(message) === this.#storing.get(is.id),
    )
    if (stored) {
      this.#storing.delete(is.id)
      const quotedEdits = quoted(
        editTexts(is.log.cells.slice(Math.max(0, is.commitIndex + 1 - is.log.first))),
        this.#texts,
      )
      if (quotedEdits !== null) {
        const say: Fact['say'] = (who, areMany) => log.stored(who, areMany, quotedEdits)
        facts.push({ kind: 'log', nodes: [is.id], together: `${quotedEdits} is stored in ${is.term}`, edits: [], say })
      }
    }
    const others = [
      ...configurationSentences(turn, was, is, this.#texts),
      ...snapshotSentences(turn, was, this.#names, this.#texts),
    ]
    return [...facts, ...this.#committed(was, is, frame), ...others.map((say) => factFor('log', is.id, say))]
  }

  /** The fact for a proposal forwarded to the leader. Of a batch, only the first edit's text is known. */
  #forwarded(node: NodeId, { key, to, entries }: MessageSummary, { edits }: ClusterFrame): Fact {
    const [text, leader] = [edits.find(({ id }) => id === key)?.text ?? '', this.#names(to)]
    const say: Fact['say'] = (who, _, all) =>
      this.#texts.log.passesOn(who, this.#texts.edit(all[0]!, all.length), leader)
    const rest = Array<string>(Math.max(0, entries - 1)).fill('')
    return { kind: 'log', nodes: [node], together: `${node} passes on to ${to}`, edits: [text, ...rest], say }
  }

  /** A round of heartbeats is one sentence. */
  #heartbeats({ turn, was, is, frame: { nodes, faults } }: ObservedStep): readonly Fact[] {
    const beats = turn.said.filter(({ type, entries }) => type === 'AppendEntries' && entries === 0)
    if (was.role !== 'leader' || beats.length < 2 || turn.now.commitIndex !== undefined) return []
    const voters = nodes.filter(({ id }) => is.voters.includes(id))
    const unreachable = voters.filter(
      ({ id, state }) => state === 'gone' || state === 'paused' || isCut(faults, is.id, id),
    )
    const later = voters.filter((node) => node.state === 'up' && node.term > is.term && !unreachable.includes(node))
    const all = (some: readonly DrawnNode[]): string => this.#texts.list(some.map(({ id }) => this.#names(id)))
    const say: Fact['say'] = (who) => this.#texts.turns.heartbeats(who, all(unreachable), all(later))
    return [{ ...factFor('heartbeat', is.id, say), together: `${is.id} beats` }]
  }

  #committed(was: DrawnNode, is: DrawnNode, frame: ClusterFrame): readonly Fact[] {
    if (is.commitIndex <= was.commitIndex) return []
    const { log, untyped, entry } = this.#texts
    const { first, cells } = is.log
    const committed = cells.slice(Math.max(0, was.commitIndex + 1 - first), Math.max(0, is.commitIndex + 1 - first))
    const edits = editTexts(committed)
    const quotedEdits = quoted(edits, this.#texts)
    const kind = cells[is.commitIndex - first]?.kind
    const what = quotedEdits ?? (kind === undefined ? entry(is.commitIndex) : untyped(kind))
    // A follower that is ahead of its leader has counted the majority itself (R23).
    const leader = nodeIn(frame, is.leader)
    const hasCounted = quotedEdits !== null && leader?.role === 'leader' && leader.commitIndex < is.commitIndex
    if (is.role === 'leader' || hasCounted) {
      const isEarlier = committed.some(({ edit, term }) => edit !== null && term < is.term)
      return [
        factFor('log', is.id, (who) =>
          isEarlier ? log.commitsEarlier(who, what) : log.commits(who, what, edits.length),
        ),
      ]
    }
    if (quotedEdits === null) return []
    const say: Fact['say'] = (who, areMany) => log.hearsCommitted(who, areMany, what, edits.length)
    return [{ kind: 'log', nodes: [is.id], together: `${is.commitIndex} is committed`, edits: [], say }]
  }

  #submitted(node: NodeId, text: string): Fact {
    const say: Fact['say'] = (who, _, edits) =>
      this.#texts.log.given(who, edits.length, text === '' ? null : quoted(edits, this.#texts))
    return { kind: 'log', nodes: [node], together: `${node} is given`, edits: [text], say }
  }
}

/**
 * True if the election deadline moved closer without a message, which means that the node was notified that its leader
 * is gone.
 */
function wasTimeoutShortened({ turn, was, is }: ObservedStep): boolean {
  const isSooner = is.deadline !== null && was.deadline !== null && is.deadline < was.deadline
  return isSooner && is.role === 'follower' && was.role === 'follower' && was.leader !== null && turn.heard.length === 0
}

/** True if this step received the leader's farewell, after which the node waits only for its slot as a successor. */
function hasFarewellFrom(leader: NodeId, { heard }: StepEvent): boolean {
  return heard.some(({ type, from }) => type === 'Farewell' && from === leader)
}

function sentAt({ key }: MessageSummary): string {
  return key.slice(0, key.indexOf(' '))
}

function factFor(kind: Fact['kind'], node: NodeId, say: Fact['say']): Fact {
  return { kind, nodes: [node], together: null, edits: [], say }
}

// Describes a user action in one sentence.

function describeAction(
  action: Exclude<UserAction, { do: 'add' }>,
  names: NodeNames,
  texts: NarrationTexts,
): { readonly nodes: readonly NodeId[]; readonly text: string } {
  const all = (nodes: readonly NodeId[]): string => texts.list(nodes.map(names))
  switch (action.do) {
    case 'cut': {
      const isLink = action.some.length === 1 && action.others.length === 1
      const say = isLink ? texts.actions.cutLink : texts.actions.cutNetwork
      return { nodes: [...action.some, ...action.others], text: say(all(action.some), all(action.others)) }
    }
    case 'mend':
      return { nodes: [], text: texts.actions.mend }
    case 'slow': {
      const who = names(action.node)
      return {
        nodes: [action.node],
        text: action.by > 0 ? texts.actions.slow(who, action.by) : texts.actions.quick(who),
      }
    }
    case 'lose':
      return {
        nodes: [],
        text: action.share > 0 ? texts.actions.lose(Math.round(action.share * 100)) : texts.actions.loseNone,
      }
    case 'pause':
    case 'resume':
    case 'crash':
    case 'leave':
    case 'open':
      return { nodes: [action.node], text: texts.actions[action.do](names(action.node)) }
  }
}

// Quoting user-typed entries.

/** The texts of the user edits among these entries. */
function editTexts(cells: readonly Cell[]): readonly string[] {
  return cells.flatMap(({ edit, text }) => (edit === null ? [] : [text]))
}

/**
 * Quotes edits for a sentence. Null if there are none. The texts may be empty, because recordings can be saved without
 * them.
 */
function quoted(labels: readonly string[], texts: NarrationTexts): string | null {
  return labels[0] === undefined ? null : texts.edit(labels[0], labels.length)
}

/** The texts of the user edits that this step removed from the log or overwrote. */
function droppedFrom({ log: { first, cells } }: DrawnNode, { now }: Extract<Event, { is: 'turn' }>): readonly string[] {
  if (now.log === undefined || now.log.cells.length === 0) return []
  const { cells: written } = now.log
  // The same edit may be in the log again, in a later term.
  const isRetained = (cell: Cell): boolean => written.some(({ edit, term }) => edit === cell.edit && term === cell.term)
  return editTexts(cells.slice(Math.max(0, now.log.first - first)).filter((cell) => !isRetained(cell)))
}
