/**
 * Snapshots (7, Figure 13; dissertation 5). Every node takes its own from what it has applied, and then removes the log
 * before it. A member that needs removed entries is sent the snapshot in chunks, beside the heartbeats.
 */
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
const TAILS_MAX = 4
/**
 * A tail has at most this many parts, which are full-sized entries. Otherwise a few large commands would make it
 * hundreds of megabytes.
 */
const TAIL_PARTS_MAX = 256

/** A snapshot, and the offset from which to send it. */
type SnapshotPart = Pick<OutgoingSnapshot, 'snapshot' | 'offset'>

/**
 * Stores the state machine's snapshot at `index` and compacts the log. Ignored if it is outdated or would remove no
 * entries.
 */
export function takeSnapshot(turn: StepContext, index: Index, bytes: Uint8Array): void {
  const { node } = turn
  const last = node.log.at(index)
  const configuration = node.configurations.findLast((placed) => placed.index <= index)
  if (
    last === null ||
    configuration === undefined ||
    index > node.lastApplied ||
    index <= (node.snapshot?.index ?? 0)
  ) {
    return
  }
  const log = node.log.compact(compactionIndex(turn, index))
  // No entry could be removed.
  if (log === node.log) return
  const { term, time } = last
  node.snapshot = { index, term, time, configuration, bytes, hash: hashOf(bytes) }
  node.log = log
}

/**
 * Installs a snapshot from a state transfer (I9). Anything that a tab has applied is committed, so every later leader
 * has it. Members ignore this and wait for their leader, so that the history of a device restored from a backup never
 * reaches a voter.
 */
export function installTransferred(turn: StepContext, snapshot: Snapshot): void {
  const { node } = turn
  if (leaderOf(node) !== null || isMember(configurationOf(node), node.id)) return
  becomeFollower(turn, Math.max(node.currentTerm, snapshot.term), null)
  if (!hasEndOf(node, snapshot)) replaceLog(turn, snapshot)
}

/**
 * Sends a member its next snapshot chunk when due. Only one chunk is in flight at a time, so that a snapshot never
 * saturates a peer link.
 */
export function sendChunk(turn: StepContext, to: NodeId): void {
  const { node, moment } = turn
  const known = (node.role as Leader).progress.get(to)!
  const { sending } = known
  if (known.departing !== null) return
  if (!isResponsive(node, node.role as Leader, known, moment.now)) {
    // A silent member gets heartbeats only. When it answers one, it is asked how much of the snapshot it has.
    if (sending !== null) setProgress(turn, to, { ...known, sending: null })
    return
  }
  if (sending === null || sending.snapshot.index <= known.matchIndex) return install(turn, to, begin(node.snapshot!), 0)
  if (!sending.isOut) return install(turn, to, sending, chunkBytes(known.flow, node.settings))
  if (moment.now - sending.sentAt >= Math.max(CHUNK_RETRY_MS, silentAfter(node, known))) install(turn, to, sending, 0)
}

/** True if the log no longer has the next entry for this member. */
export function needsSnapshot({ log }: RaftNode, { nextIndex }: Progress): boolean {
  return nextIndex <= log.base.index
}

/** Handles a member's report of how many snapshot bytes it has. */
export function handleInstallReply(turn: StepContext, answer: InstallSnapshotReply): void {
  const { node } = turn
  if (answer.term > node.currentTerm) return becomeFollower(turn, answer.term, null)
  if (node.role.name !== 'leader' || answer.term < node.currentTerm) return
  const known = node.role.progress.get(answer.from)
  if (known === undefined) return
  const { sending, flow } = known
  const ackedSentAt = Math.max(known.ackedSentAt, answer.sentAt)
  // Ignore replies about another snapshot, replies to earlier requests, and impossible offsets.
  const isOurs = sending !== null && answer.index === sending.snapshot.index && answer.sentAt >= sending.sentAt
  const fits = isOurs && answer.offset <= sending.snapshot.bytes.length
  if (!fits) return setProgress(turn, answer.from, { ...known, ackedSentAt })
  const { offset, bytes, sentAt } = sending
  const hasArrived = answer.offset === offset + bytes
  setProgress(turn, answer.from, {
    ...known,
    ackedSentAt,
    sending: { ...sending, offset: answer.offset, isOut: false },
    flow: hasArrived
      ? adjustWindow(flow, { bytes, bytesUnderWay: bytes, sentAt }, replyTiming(turn), node.settings)
      : flow,
  })
}

/** Receiver of InstallSnapshot (Figure 13). Committed and matching entries stay as they are: nothing is rolled back. */
export function handleInstallSnapshot(turn: StepContext, chunk: InstallSnapshot): void {
  const { node } = turn
  if (chunk.term < node.currentTerm) return reply(turn, chunk, 0)
  const isRivalled = hasConflictingLeader(node, chunk)
  handleLeaderContact(turn, chunk, node.role.name === 'follower' ? node.role.matches : [])
  if (isRivalled || contradicts(node, { index: chunk.index, term: chunk.lastTerm, time: chunk.lastTime })) {
    node.isContradicted = true
    return
  }
  if (hasEndOf(node, { index: chunk.index, term: chunk.lastTerm })) return acknowledge(turn, chunk, chunk.index)
  const gathered = addChunk(node.gathering, chunk)
  if (gathered === null) return reply(turn, chunk, 0)
  node.gathering = gathered
  if (gathered.offset < chunk.size) return reply(turn, chunk, gathered.offset)
  const bytes = concatChunks(gathered)
  node.gathering = null
  if (hashOf(bytes) !== chunk.hash) return reply(turn, chunk, 0)
  const { index, lastTerm: term, lastTime: time, configuration, hash } = chunk
  replaceLog(turn, { index, term, time, configuration, bytes, hash })
  acknowledge(turn, chunk, index)
}

/**
 * Receiver step 6: returns true if the log already covers the snapshot's last entry, and then commits up to that entry.
 */
function hasEndOf(node: StepContext['node'], { index, term }: Pick<Snapshot, 'index' | 'term'>): boolean {
  if (index > node.commitIndex && node.log.termAt(index) !== term) return false
  node.commitIndex = Math.max(node.commitIndex, index)
  return true
}

/** Steps 7 and 8 of the receiver: no entry matches the snapshot, so it replaces the whole log. */
function replaceLog(turn: StepContext, snapshot: Snapshot): void {
  const { node } = turn
  forgetDurable(turn, node.commitIndex)
  node.snapshot = snapshot
  node.log = Log.after({ index: snapshot.index, term: snapshot.term, time: snapshot.time })
  node.configurations = [snapshot.configuration]
  node.commitIndex = snapshot.index
  node.handedOut = snapshot.index
  turn.restore = snapshot
}

/**
 * Adds a chunk. The same snapshot may continue under another leader. Returns null for a late chunk of an older
 * snapshot.
 */
function addChunk(known: IncomingSnapshot | null, chunk: InstallSnapshot): IncomingSnapshot | null {
  const { term: inTerm, index, lastTerm: term, hash, size, offset, bytes } = chunk
  const isSame =
    known !== null && known.index === index && known.term === term && known.hash === hash && known.size === size
  if (!isSame && known !== null && known.inTerm === inTerm && index < known.index) return null
  const partial = isSame ? { ...known, inTerm } : { inTerm, index, term, hash, size, chunks: [], offset: 0 }
  if (offset !== partial.offset || bytes.length === 0 || offset + bytes.length > size) return partial
  return { ...partial, chunks: [...partial.chunks, bytes], offset: offset + bytes.length }
}

function concatChunks({ chunks, size }: IncomingSnapshot): Uint8Array {
  const bytes = new Uint8Array(size)
  let at = 0
  for (const chunk of chunks) {
    bytes.set(chunk, at)
    at += chunk.length
  }
  return bytes
}

/**
 * A transfer starts with an empty chunk, because the member may already have part of the snapshot from before a
 * disconnect or from another leader.
 */
function begin(snapshot: Snapshot): SnapshotPart {
  return { snapshot, offset: 0 }
}

function install(turn: StepContext, to: NodeId, { snapshot, offset }: SnapshotPart, bytesMax: number): void {
  const { node, moment } = turn
  const { index, term: lastTerm, time: lastTime, configuration, hash } = snapshot
  const bytes = snapshot.bytes.subarray(offset, offset + bytesMax)
  send(turn, {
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
  const known = (node.role as Leader).progress.get(to)!
  setProgress(turn, to, {
    ...known,
    sending: { snapshot, offset, bytes: bytes.length, sentAt: moment.now, isOut: true },
  })
}

function reply(turn: StepContext, { from: to, sentAt, index }: InstallSnapshot, offset: number): void {
  const { id: from, currentTerm: term } = turn.node
  send(turn, { type: 'InstallSnapshotReply', to, term, sentAt, index, offset, from })
}

/**
 * The last index to remove from the log. `logTail` entries stay, and more for a member that answers and still needs
 * them, up to TAILS_MAX times as many.
 */
function compactionIndex({ node, moment }: StepContext, index: Index): Index {
  const { role, settings } = node
  const needed: Index[] = []
  if (role.name === 'leader') {
    for (const known of role.progress.values()) {
      if (isResponsive(node, role, known, moment.now)) {
        needed.push(Math.max(known.matchIndex, known.sending?.snapshot.index ?? 0))
      }
    }
  }
  return Math.max(Math.min(tailBase(node, index), ...needed), index - TAILS_MAX * settings.logTail)
}

/** The index before the tail that ends at `index`. */
function tailBase({ log, settings }: RaftNode, index: Index): Index {
  let parts = 0
  for (let at = index; at > Math.max(index - settings.logTail, log.base.index); at--) {
    const { body } = log.at(at)!
    if (body.type === 'command' && isPart(body.command) && ++parts > TAIL_PARTS_MAX) return at
  }
  return index - settings.logTail
}
