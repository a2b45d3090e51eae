/**
 * Maps a recorded step to a sequence of specification actions. Inputs are taken in order. Where a server has a choice
 * (when to campaign, what to send, whether to accept a proposal), the record shows the choice, and its guards are
 * checked.
 */
import type { Actor } from './action.ts'
import * as elections from './elections.ts'
import type { Candidacy } from './elections.ts'
import { handleInstallSnapshot, handleStateTransfer, type Reply } from './installs.ts'
import * as incarnations from './incarnations.ts'
import * as membership from './membership.ts'
import type { ObservedInput, Stepped } from './observation.ts'
import * as outcome from './outcome.ts'
import * as reads from './reads.ts'
import * as replication from './replication.ts'
import * as snapshots from './snapshots.ts'
import { configurationOf, isMajority, mayCampaign } from './state.ts'
import type {
  AppendEntries,
  AppendEntriesReply,
  Entries,
  Entry,
  Farewell,
  Id,
  Message,
  RequestVote,
  RequestVoteReply,
} from './state.ts'

interface StepContext {
  readonly actor: Actor
  readonly step: Stepped
  readonly logBefore: Entries
  /** Recorded replies that no action has explained yet, in order. */
  readonly replies: Reply[]
  readonly candidacies: Candidacy[]
  installed: number | null
}

/** Throws GuardFailed at the first part of the step that no action explains. */
export function explainStep(actor: Actor, step: Stepped): void {
  const replies = step.sent.map(({ message }) => message).filter(isReply)
  const context: StepContext = { actor, step, logBefore: actor.server.log, replies, candidacies: [], installed: null }
  actor.take(incarnations.run, step)
  for (const input of step.inputs) handleInput(context, input)
  campaign(context)
  explainLeadership(context)
  explainFollowerCommit(context)
  confirmOwnReads(context)
  for (const { message } of step.sent) explainSent(context, message)
  actor.take(outcome.answer, { unexplained: context.replies })
  explainStepDown(context)
  actor.take(snapshots.restore, { restored: step.restored, installed: context.installed })
  actor.take(replication.apply, { entries: step.applied })
  actor.take(outcome.conform, { step, logBefore: context.logBefore })
  for (const read of step.answered) actor.take(reads.answerRead, read)
  if (step.save !== null) actor.take(incarnations.issueSave, step.save)
  actor.take(incarnations.checkSaving, null)
  for (const { message, after } of step.sent) {
    if (after === null) actor.take(incarnations.send, { message, wasHeld: false })
    else actor.take(incarnations.hold, { message, after })
  }
}

function handleInput(context: StepContext, input: ObservedInput): void {
  const { actor } = context
  switch (input.type) {
    case 'message':
      actor.take(incarnations.receive, input.message)
      return handleMessage(context, input.message)
    case 'proposal':
      for (const command of input.commands) actor.cluster.commands.add(command)
      return takeCommands(context, input.commands)
    case 'mark': {
      const entry = entryAt(context, actor.server.log.length + 1)
      if (actor.server.role === 'leader' && entry?.body === input.body) actor.take(replication.mark, { entry })
      return
    }
    case 'saved':
      return actor.take(incarnations.handleSaved, input)
    case 'change':
      return changeMembers(context, input)
    case 'transfer':
      return void actor.try(membership.handOver, input)
    case 'abstain':
      return actor.take(elections.abstain, null)
    case 'suspended':
      return void actor.try(elections.giveUp, null)
    case 'read':
      actor.take(reads.askToRead, input)
      return gather(context, actor.id, input.id)
    case 'applied':
      return actor.take(replication.handleApplied, input)
    case 'lent':
      context.installed = handleStateTransfer(actor, input) ?? context.installed
      return
    case 'snapshot':
    case 'gone':
    case 'rest':
    case 'rouse':
    case 'wake':
  }
}

function handleMessage(context: StepContext, message: Message): void {
  switch (message.type) {
    case 'RequestVote':
      return handleRequestVote(context, message)
    case 'RequestVoteReply':
      return handleVoteReply(context, message)
    case 'AppendEntries':
      return handleAppendEntries(context, message)
    case 'AppendEntriesReply':
      return handleAppendReply(context, message)
    case 'TimeoutNow':
      if (message.term < context.actor.server.currentTerm) return
      followTerm(context, message)
      return campaignAtOnce(context, 'TimeoutNow')
    case 'Propose':
      return takeCommands(context, message.commands)
    case 'InstallSnapshot':
      context.installed = handleInstallSnapshot(context, message) ?? context.installed
      return
    case 'InstallSnapshotReply':
      return followTerm(context, message)
    case 'Farewell':
      return handleFarewell(context, message)
    case 'ReadIndex':
      return gather(context, message.from, message.id)
    case 'ReadIndexReply': {
      const { id, index } = message
      if (index !== null) context.actor.take(reads.handleReadIndexReply, { id, index })
      return
    }
    case 'ProposeRefused':
  }
}

/** Adopts a higher term from any message (5.1). */
function followTerm({ actor }: StepContext, { term }: Message): void {
  if (term > actor.server.currentTerm) actor.take(elections.updateTerm, { term })
}

function handleRequestVote(context: StepContext, asked: RequestVote): void {
  const { actor, replies } = context
  const [reply] = replies
  const isAnswer = reply?.type === 'RequestVoteReply' && reply.to === asked.from && reply.asked === asked.term
  if (!isAnswer || reply.preVote !== asked.preVote) return actor.take(elections.ignoreRequestVote, asked)
  replies.shift()
  if (!asked.preVote) followTerm(context, asked)
  if (!reply.granted) actor.take(elections.refuseVote, asked)
  else if (asked.preVote) actor.take(elections.grantPreVote, asked)
  else actor.take(elections.grantVote, asked)
  actor.take(outcome.reply, reply)
}

function handleVoteReply(context: StepContext, answer: RequestVoteReply): void {
  const { actor } = context
  // A granted pre-vote is for a term that has not started, so its term is not adopted.
  if (answer.term > actor.server.currentTerm && !(answer.preVote && answer.granted)) return followTerm(context, answer)
  if (!actor.may(elections.countVote, answer)) return
  actor.take(elections.countVote, answer)
  if (answer.preVote && couldWin(context) && mayCampaign(actor.server)) startElection(context, 'time')
}

function handleAppendEntries(context: StepContext, append: AppendEntries): void {
  const { actor, replies } = context
  const [reply] = replies
  if (append.term >= actor.server.currentTerm) {
    followTerm(context, append)
    actor.take(replication.followLeader, append)
  }
  const agreed = { append, result: { success: true, matchIndex: append.prevLogIndex + append.entries.length } } as const
  if (append.quiet && actor.may(replication.acceptEntries, agreed)) return actor.take(replication.acceptEntries, agreed)
  actor.take(outcome.answerAppend, { append, reply: reply ?? null })
  const { result } = replies.shift() as AppendEntriesReply
  if (result.success) actor.take(replication.acceptEntries, { append, result })
  else actor.take(replication.rejectEntries, { append, result })
  actor.take(outcome.reply, reply!)
}

function handleAppendReply(context: StepContext, answer: AppendEntriesReply): void {
  const { actor } = context
  followTerm(context, answer)
  const isKnown = replication.replicationTargets(actor.server).includes(answer.from)
  if (isKnown && actor.may(replication.countAck, answer)) actor.take(replication.countAck, answer)
  if (actor.may(reads.countReadAck, answer)) actor.take(reads.countReadAck, answer)
}

/** Registers a read at the leader. Any other server forwards or refuses it, which changes no state. */
function gather({ actor }: StepContext, node: Id, id: number): void {
  if (actor.may(reads.gatherRead, { node, id })) actor.take(reads.gatherRead, { node, id })
}

function handleFarewell(context: StepContext, message: Farewell): void {
  const { actor } = context
  if (message.append !== null) handleAppendEntries(context, message.append)
  if (!actor.may(membership.handleFarewell, message)) return
  actor.take(membership.handleFarewell, message)
  if (message.successors[0] === actor.id) campaignAtOnce(context, 'Farewell')
}

/** A leader appends a prefix of the commands and refuses the rest as busy. */
function takeCommands(context: StepContext, commands: readonly string[]): void {
  const { actor } = context
  for (const command of commands) {
    const entry = entryAt(context, actor.server.log.length + 1)
    if (actor.server.role !== 'leader' || entry?.body !== command) return
    actor.take(replication.clientRequest, { entry, command })
  }
}

function changeMembers(context: StepContext, { at, entry: asked }: Extract<ObservedInput, { type: 'change' }>): void {
  const { actor } = context
  const entry = entryAt(context, actor.server.log.length + 1)
  if (actor.server.role !== 'leader' || entry?.body !== asked.body || entry.configuration === null) return
  actor.take(membership.changeConfiguration, { at, entry: { ...entry, configuration: entry.configuration } })
}

/** The entry at this index after the step. */
function entryAt({ step: { log }, logBefore }: StepContext, index: number): Entry | undefined {
  return index < log.from ? logBefore[index - 1] : log.entries[index - log.from]
}

function campaignAtOnce(context: StepContext, why: 'TimeoutNow' | 'Farewell'): void {
  const { server } = context.actor
  if (server.role !== 'leader' && mayCampaign(server)) startElection(context, why)
}

function startElection({ actor, candidacies }: StepContext, why: 'time' | 'TimeoutNow' | 'Farewell'): void {
  actor.take(elections.timeout, { why })
  candidacies.push(elections.candidacyOf(actor.server))
}

function couldWin({ actor: { server } }: StepContext): boolean {
  return isMajority(configurationOf(server), (voter) => voter === server.id || server.votes.has(voter))
}

/** Explains role and term changes caused by an expired election timeout. */
function campaign(context: StepContext): void {
  const { actor, step, candidacies } = context
  const { after } = step
  const { role, currentTerm, asksFirst } = actor.server
  const asks = step.sent.some(({ message }) => message.type === 'RequestVote' && message.preVote)
  if (after.currentTerm > currentTerm) {
    // A sole voter passes its pre-vote without sending any request.
    if (asksFirst) actor.take(elections.preCampaign, null)
    startElection(context, 'time')
  } else if (after.role === 'pre-candidate' && (role !== 'pre-candidate' || asks)) {
    actor.take(elections.preCampaign, null)
    candidacies.push(elections.candidacyOf(actor.server))
  } else if (after.role === 'follower' && (role === 'candidate' || role === 'pre-candidate')) {
    actor.take(elections.giveUp, null)
  }
}

function explainLeadership(context: StepContext): void {
  const { actor, step } = context
  const { after } = step
  if (after.role === 'leader' && actor.server.role !== 'leader') {
    actor.take(elections.becomeLeader, { first: entryAt(context, actor.server.log.length + 1) })
  }
  if (actor.server.role === 'leader' && after.commitIndex > actor.server.commitIndex) {
    actor.take(replication.advanceCommitIndex, { to: after.commitIndex })
  }
}

function explainFollowerCommit({ actor, step: { after } }: StepContext): void {
  const { leaderDurable, commitIndex } = actor.server
  if (leaderDurable > commitIndex && after.commitIndex > commitIndex) {
    actor.take(replication.commitAsFollower, { to: after.commitIndex })
  }
}

/** Explains local reads that the leader confirmed without a ReadIndexReply. */
function confirmOwnReads({ actor, step }: StepContext): void {
  for (const { id, index } of step.confirmed) {
    if (!actor.server.confirmed.has(`${id} ${index}`)) actor.take(reads.confirmRead, { node: actor.id, id, index })
  }
}

function explainSent({ actor, step, candidacies }: StepContext, message: Message): void {
  switch (message.type) {
    case 'RequestVote':
      return actor.take(elections.requestVote, { message, candidacies })
    case 'AppendEntries':
      return actor.take(replication.appendEntries, { message, mayEndWith: null })
    case 'TimeoutNow':
      return actor.take(membership.timeoutNow, message)
    case 'InstallSnapshot':
      return actor.take(snapshots.sendSnapshot, message)
    case 'Propose':
      return actor.take(outcome.forward, { message, inputs: step.inputs })
    case 'Farewell':
      return actor.take(outcome.answer, { unexplained: [message] })
    case 'ReadIndex':
      return actor.take(reads.sendReadIndex, message)
    case 'ReadIndexReply': {
      const { to: node, id, index } = message
      // A refusal (null index) guarantees nothing, so it needs no action.
      if (index !== null) actor.take(reads.confirmRead, { node, id, index })
      return
    }
    case 'RequestVoteReply':
    case 'AppendEntriesReply':
    case 'InstallSnapshotReply':
    case 'ProposeRefused':
  }
}

function explainStepDown({ actor, step: { after } }: StepContext): void {
  if (actor.server.role === 'leader' && after.role === 'follower' && after.currentTerm === actor.server.currentTerm) {
    actor.take(actor.may(membership.stepDown, null) ? membership.stepDown : membership.loseQuorum, null)
  }
}

function isReply(message: Message): message is Reply {
  return (
    message.type === 'RequestVoteReply' ||
    message.type === 'AppendEntriesReply' ||
    message.type === 'InstallSnapshotReply'
  )
}
