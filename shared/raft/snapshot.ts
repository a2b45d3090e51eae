/**
 * Snapshots (7, Figure 13; dissertation 5). Every node takes its own from what it has applied, and then removes the log
 * before it. A member that needs removed entries is sent the snapshot in chunks, beside the heartbeats.
 */
import { concatBytes } from '../bytes.ts'
import { adjustWindow, chunkBytes } from './flow-control.ts'
import { acknowledge, hasConflictingLeader, handleLeaderContact } from './follower.ts'
import { hashOf } from './hash.ts'
import { Log } from './log.ts'
import type { InstallSnapshot, InstallSnapshotReply } from './messages.ts'
import { configurationOf, contradicts, leaderOf } from './node.ts'
import type { IncomingSnapshot, Progress, RaftNode, OutgoingSnapshot } from './node.ts'
import { replyTiming, isResponsive, silentAfter } from './adaptive-timeout.ts'
import { isMember } from './quorum.ts'
import { forgetDurable } from './persistence.ts'
import { becomeFollower, send, setProgress } from './step-context.ts'
import type { Leader, StepContext } from './step-context.ts'
import type { Index, NodeId, Snapshot } from './types.ts'
import { isPart } from './proposal.ts'

/**
 * An unanswered chunk may be lost or still on a slow link, so after this long the leader asks how much has arrived. On
 * slower connections it waits longer; otherwise it would ask forever, since only the reply to its latest request
 * counts.
 */
const CHUNK_RETRY_MS = 1_000
/** For members that answer but lag behind, the log keeps up to this many times `logTail` entries. */
const LOG_TAIL_FACTOR_MAX = 4
/**
 * A log tail has at most this many parts (fragments of large commands), which are full-sized entries. Otherwise a few
 * large commands would make it hundreds of megabytes.
 */
const TAIL_PARTS_MAX = 256

/** A snapshot, and the offset from which to send it. */
type SnapshotPart = Pick<OutgoingSnapshot, 'snapshot' | 'offset'>

/**
 * Stores the state machine's snapshot at `index` and compacts the log. Ignored if it is outdated or would remove no
 * entries.
 */
export function takeSnapshot(ctx: StepContext, index: Index, bytes: Uint8Array): void {
  const { node } = ctx
  const lastIncludedEntry = node.log.at(index)
  const configuration = node.configurations.findLast((placedConfiguration) => placedConfiguration.index <= index)
  if (
    lastIncludedEntry === null ||
    configuration === undefined ||
    index > node.lastApplied ||
    index <= (node.snapshot?.index ?? 0)
  ) {
    return
  }
  const compactedLog = node.log.compact(compactionIndex(ctx, index))
  // No entry could be removed.
  if (compactedLog === node.log) return
  const { term, time } = lastIncludedEntry
  node.snapshot = { index, term, time, configuration, bytes, hash: hashOf(bytes) }
  node.log = compactedLog
}

/**
 * Installs a snapshot from a state transfer (I9). Anything that a tab has applied is committed, so every later leader
 * has it. Members ignore this and wait for their leader, so that the history of a device restored from a backup never
 * reaches a voter.
 */
export function installTransferred(ctx: StepContext, snapshot: Snapshot): void {
  const { node } = ctx
  if (leaderOf(node) !== null || isMember(configurationOf(node), node.id)) return
  becomeFollower(ctx, Math.max(node.currentTerm, snapshot.term), null)
  if (!commitIfLogCovers(node, snapshot)) replaceLog(ctx, snapshot)
}

/**
 * Sends a member its next snapshot chunk when due. Only one chunk is in flight at a time, so that a snapshot never
 * saturates a peer link.
 */
export function advanceSnapshotTransfer(ctx: StepContext, to: NodeId): void {
  const { node, moment } = ctx
  const progress = (node.role as Leader).progress.get(to)!
  const { sending: upload } = progress
  if (progress.departing !== null) return
  if (!isResponsive(node, node.role as Leader, progress, moment.now)) {
    // A silent member gets heartbeats only. When it answers one, it is asked how much of the snapshot it has.
    if (upload !== null) setProgress(ctx, to, { ...progress, sending: null })
    return
  }
  if (upload === null || upload.snapshot.index <= progress.matchIndex) {
    return sendChunk(ctx, to, startOf(node.snapshot!), 0)
  }
  if (!upload.isOut) return sendChunk(ctx, to, upload, chunkBytes(progress.flow, node.settings))
  if (moment.now - upload.sentAt >= Math.max(CHUNK_RETRY_MS, silentAfter(node, progress))) {
    sendChunk(ctx, to, upload, 0)
  }
}

/** True if the log no longer has the next entry for this member. */
export function needsSnapshot({ log }: RaftNode, { nextIndex }: Progress): boolean {
  return nextIndex <= log.base.index
}

/** Handles a member's report of how many snapshot bytes it has. */
export function handleInstallReply(ctx: StepContext, reply: InstallSnapshotReply): void {
  const { node } = ctx
  if (reply.term > node.currentTerm) return becomeFollower(ctx, reply.term, null)
  if (node.role.name !== 'leader' || reply.term < node.currentTerm) return
  const progress = node.role.progress.get(reply.from)
  if (progress === undefined) return
  const { sending: upload, flow } = progress
  const ackedSentAt = Math.max(progress.ackedSentAt, reply.sentAt)
  // Ignore replies about another snapshot, replies to earlier requests, and impossible offsets.
  const isForLatestChunk = upload !== null && reply.index === upload.snapshot.index && reply.sentAt >= upload.sentAt
  const isValidReply = isForLatestChunk && reply.offset <= upload.snapshot.bytes.length
  if (!isValidReply) return setProgress(ctx, reply.from, { ...progress, ackedSentAt })
  const { offset, bytes, sentAt } = upload
  const hasChunkArrived = reply.offset === offset + bytes
  setProgress(ctx, reply.from, {
    ...progress,
    ackedSentAt,
    sending: { ...upload, offset: reply.offset, isOut: false },
    flow: hasChunkArrived
      ? adjustWindow(flow, { bytes, bytesUnderWay: bytes, sentAt }, replyTiming(ctx), node.settings)
      : flow,
  })
}

/** Receiver of InstallSnapshot (Figure 13). Committed and matching entries stay as they are: nothing is rolled back. */
export function handleInstallSnapshot(ctx: StepContext, chunk: InstallSnapshot): void {
  const { node } = ctx
  if (chunk.term < node.currentTerm) return sendInstallReply(ctx, chunk, 0)
  const hasConflict = hasConflictingLeader(node, chunk)
  handleLeaderContact(ctx, chunk, node.role.name === 'follower' ? node.role.matches : [])
  if (hasConflict || contradicts(node, { index: chunk.index, term: chunk.lastTerm, time: chunk.lastTime })) {
    node.isContradicted = true
    return
  }
  if (commitIfLogCovers(node, { index: chunk.index, term: chunk.lastTerm })) return acknowledge(ctx, chunk, chunk.index)
  const incoming = addChunk(node.gathering, chunk)
  if (incoming === null) return sendInstallReply(ctx, chunk, 0)
  node.gathering = incoming
  if (incoming.offset < chunk.size) return sendInstallReply(ctx, chunk, incoming.offset)
  const bytes = concatBytes(incoming.chunks)
  node.gathering = null
  if (hashOf(bytes) !== chunk.hash) return sendInstallReply(ctx, chunk, 0)
  const { index, lastTerm: term, lastTime: time, configuration, hash } = chunk
  replaceLog(ctx, { index, term, time, configuration, bytes, hash })
  acknowledge(ctx, chunk, index)
}

/**
 * Receiver step 6: returns true if the log already covers the snapshot's last entry, and then commits up to that entry.
 */
function commitIfLogCovers(node: StepContext['node'], { index, term }: Pick<Snapshot, 'index' | 'term'>): boolean {
  if (index > node.commitIndex && node.log.termAt(index) !== term) return false
  node.commitIndex = Math.max(node.commitIndex, index)
  return true
}

/** Steps 7 and 8 of the receiver: no entry matches the snapshot, so it replaces the whole log. */
function replaceLog(ctx: StepContext, snapshot: Snapshot): void {
  const { node } = ctx
  forgetDurable(ctx, node.commitIndex)
  node.snapshot = snapshot
  node.log = Log.after({ index: snapshot.index, term: snapshot.term, time: snapshot.time })
  node.configurations = [snapshot.configuration]
  node.commitIndex = snapshot.index
  node.handedOut = snapshot.index
  ctx.restore = snapshot
}

/**
 * Adds a chunk. The same snapshot may continue under another leader. Returns null for a late chunk of an older
 * snapshot.
 */
function addChunk(incoming: IncomingSnapshot | null, chunk: InstallSnapshot): IncomingSnapshot | null {
  const { term: leaderTerm, index, lastTerm: term, hash, size, offset, bytes } = chunk
  const isSameSnapshot =
    incoming !== null &&
    incoming.index === index &&
    incoming.term === term &&
    incoming.hash === hash &&
    incoming.size === size
  if (!isSameSnapshot && incoming !== null && incoming.inTerm === leaderTerm && index < incoming.index) return null
  const partialSnapshot = isSameSnapshot
    ? { ...incoming, inTerm: leaderTerm }
    : { inTerm: leaderTerm, index, term, hash, size, chunks: [], offset: 0 }
  if (offset !== partialSnapshot.offset || bytes.length === 0 || offset + bytes.length > size) return partialSnapshot
  return { ...partialSnapshot, chunks: [...partialSnapshot.chunks, bytes], offset: offset + bytes.length }
}

/**
 * A transfer starts with an empty chunk, because the member may already have part of the snapshot from before a
 * disconnect or from another leader.
 */
function startOf(snapshot: Snapshot): SnapshotPart {
  return { snapshot, offset: 0 }
}

/** Sends one InstallSnapshot with up to `bytesMax` bytes from `offset`. With 0, it only asks for the offset. */
function sendChunk(ctx: StepContext, to: NodeId, { snapshot, offset }: SnapshotPart, bytesMax: number): void {
  const { node, moment } = ctx
  const { index, term: lastTerm, time: lastTime, configuration, hash } = snapshot
  const bytes = snapshot.bytes.subarray(offset, offset + bytesMax)
  send(ctx, {
    type: 'InstallSnapshot',
    to,
    term: node.currentTerm,
    index,
    lastTerm,
    lastTime,
    configuration,
    size: snapshot.bytes.length,
    hash,
    offset,
    bytes,
    sentAt: moment.now,
    from: node.id,
  })
  const progress = (node.role as Leader).progress.get(to)!
  setProgress(ctx, to, {
    ...progress,
    sending: { snapshot, offset, bytes: bytes.length, sentAt: moment.now, isOut: true },
  })
}

function sendInstallReply(ctx: StepContext, { from: to, sentAt, index }: InstallSnapshot, offset: number): void {
  const { id: from, currentTerm: term } = ctx.node
  send(ctx, { type: 'InstallSnapshotReply', to, term, sentAt, index, offset, from })
}

/**
 * The last index to remove from the log. `logTail` entries stay, and more for a member that answers and still needs
 * them, up to `LOG_TAIL_FACTOR_MAX` times as many.
 */
function compactionIndex({ node, moment }: StepContext, snapshotIndex: Index): Index {
  const { role, settings } = node
  const memberMatchIndexes: Index[] = []
  if (role.name === 'leader') {
    for (const progress of role.progress.values()) {
      if (isResponsive(node, role, progress, moment.now)) {
        memberMatchIndexes.push(Math.max(progress.matchIndex, progress.sending?.snapshot.index ?? 0))
      }
    }
  }
  return Math.max(
    Math.min(tailBase(node, snapshotIndex), ...memberMatchIndexes),
    snapshotIndex - LOG_TAIL_FACTOR_MAX * settings.logTail,
  )
}

/** The index before the tail that ends at `snapshotIndex`. */
function tailBase({ log, settings }: RaftNode, snapshotIndex: Index): Index {
  let partCount = 0
  for (let index = snapshotIndex; index > Math.max(snapshotIndex - settings.logTail, log.base.index); index--) {
    const { body } = log.at(index)!
    if (body.type === 'command' && isPart(body.command) && ++partCount > TAIL_PARTS_MAX) return index
  }
  return snapshotIndex - settings.logTail
}
