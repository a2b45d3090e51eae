/**
 * Snapshots (7, Figure 13; dissertation 5). Every node takes its own from what it has applied, and then removes the log before it. A
 * member that needs removed entries is sent the snapshot in chunks, beside the heartbeats.
 */
import { arrived, chunkBytes } from './flow-control.ts'
import { acknowledge, hasRival, hearLeader } from './follower.ts'
import { hashOf } from './hash.ts'
import { Log } from './log.ts'
import type { InstallSnapshot, InstallSnapshotReply } from './messages.ts'
import { configurationOf, contradicts, leaderOf } from './node.ts'
import type { Gathering, Progress, RaftNode, Sending } from './node.ts'
import { hearing, isHeard, silentAfter } from './adaptive-timeout.ts'
import { isMember } from './quorum.ts'
import { forgetDurable } from './persistence.ts'
import { becomeFollower, send, setProgress } from './step-context.ts'
import type { Leader, Turn } from './step-context.ts'
import type { Index, NodeId, Snapshot } from './types.ts'

/**
 * A chunk without an answer for this long may be lost, or still on a slow link. The leader then asks how much has arrived. It waits longer
 * where answers take longer: it would ask for ever, since only the answer to its last question counts.
 */
const ASK_AGAIN_MS = 1_000
/** For members that answer but lag behind, the log keeps up to this many times `logTail` entries. */
const TAILS_MAX = 4

/** A snapshot, and the offset from which to send it. */
type SnapshotPart = Pick<Sending, 'snapshot' | 'offset'>

/** Takes over the state machine's state as of `index`. Ignored if it is of no use. */
export function takeSnapshot(turn: Turn, index: Index, bytes: Uint8Array): void {
  const { node } = turn
  const last = node.log.at(index)
  const configuration = node.configurations.findLast((placed) => placed.index <= index)
  if (last === null || configuration === undefined || index > node.lastApplied || index <= (node.snapshot?.index ?? 0)) return
  const log = node.log.compact(lastToGo(turn, index))
  // No entry could be removed.
  if (log === node.log) return
  const { term, time } = last
  node.snapshot = { index, term, time, configuration, bytes, hash: hashOf(bytes) }
  node.log = log
}

/**
 * I9: what any tab has applied is committed, so the log of every later leader has it. A member leaves this to its leader, so that the
 * history of a restored device never reaches a voter.
 */
export function takeLent(turn: Turn, snapshot: Snapshot): void {
  const { node } = turn
  if (leaderOf(node) !== null || isMember(configurationOf(node), node.id)) return
  becomeFollower(turn, Math.max(node.currentTerm, snapshot.term), null)
  if (!hasEndOf(node, snapshot)) replaceLog(turn, snapshot)
}

/** Sends the next chunk to a member if it is time. One chunk is under way at a time, so that snapshots never fill a link. */
export function sendChunk(turn: Turn, to: NodeId): void {
  const { node, moment } = turn
  const known = (node.role as Leader).progress.get(to)!
  const { sending } = known
  if (known.departing !== null) return
  if (!isHeard(node, node.role as Leader, known, moment.now)) {
    // A silent member gets heartbeats only. When it answers one, it is asked how much of the snapshot it has.
    if (sending !== null) setProgress(turn, to, { ...known, sending: null })
    return
  }
  if (sending === null || sending.snapshot.index <= known.matchIndex) return install(turn, to, begin(node.snapshot!), 0)
  if (!sending.isOut) return install(turn, to, sending, chunkBytes(known.flow, node.settings))
  if (moment.now - sending.sentAt >= Math.max(ASK_AGAIN_MS, silentAfter(node, known))) install(turn, to, sending, 0)
}

/** True if the log no longer has the next entry for this member. */
export function needsSnapshot({ log }: RaftNode, { nextIndex }: Progress): boolean {
  return nextIndex <= log.base.index
}

/** A member says how many bytes of the snapshot it has. */
export function hearInstallReply(turn: Turn, answer: InstallSnapshotReply): void {
  const { node } = turn
  if (answer.term > node.currentTerm) return becomeFollower(turn, answer.term, null)
  if (node.role.name !== 'leader' || answer.term < node.currentTerm) return
  const known = node.role.progress.get(answer.from)
  if (known === undefined) return
  const { sending, flow } = known
  const ackedSentAt = Math.max(known.ackedSentAt, answer.sentAt)
  // Ignore answers about another snapshot, answers to earlier questions, and impossible offsets.
  const isOurs = sending !== null && answer.index === sending.snapshot.index && answer.sentAt >= sending.sentAt
  const fits = isOurs && answer.offset <= sending.snapshot.bytes.length
  if (!fits) return setProgress(turn, answer.from, { ...known, ackedSentAt })
  const { offset, bytes, sentAt } = sending
  const hasArrived = answer.offset === offset + bytes
  setProgress(turn, answer.from, {
    ...known,
    ackedSentAt,
    sending: { ...sending, offset: answer.offset, isOut: false },
    flow: hasArrived ? arrived(flow, { bytes, bytesUnderWay: bytes, sentAt }, hearing(turn), node.settings) : flow,
  })
}

/** Receiver of InstallSnapshot (Figure 13). Committed and matching entries stay as they are: nothing is rolled back. */
export function answerInstall(turn: Turn, chunk: InstallSnapshot): void {
  const { node } = turn
  if (chunk.term < node.currentTerm) return reply(turn, chunk, 0)
  const isRivalled = hasRival(node, chunk)
  hearLeader(turn, chunk, node.role.name === 'follower' ? node.role.matches : [])
  if (isRivalled || contradicts(node, { index: chunk.index, term: chunk.lastTerm, time: chunk.lastTime })) {
    node.isContradicted = true
    return
  }
  if (hasEndOf(node, { index: chunk.index, term: chunk.lastTerm })) return acknowledge(turn, chunk, chunk.index)
  const gathered = gather(node.gathering, chunk)
  if (gathered === null) return reply(turn, chunk, 0)
  node.gathering = gathered
  if (gathered.offset < chunk.size) return reply(turn, chunk, gathered.offset)
  const bytes = joined(gathered)
  node.gathering = null
  if (hashOf(bytes) !== chunk.hash) return reply(turn, chunk, 0)
  const { index, lastTerm: term, lastTime: time, configuration, hash } = chunk
  replaceLog(turn, { index, term, time, configuration, bytes, hash })
  acknowledge(turn, chunk, index)
}

/** Step 6 of the receiver: a log that has the snapshot's last entry stays, and everything that a snapshot covers is committed. */
function hasEndOf(node: Turn['node'], { index, term }: Pick<Snapshot, 'index' | 'term'>): boolean {
  if (index > node.commitIndex && node.log.termAt(index) !== term) return false
  node.commitIndex = Math.max(node.commitIndex, index)
  return true
}

/** Steps 7 and 8 of the receiver: no entry matches the snapshot, so it replaces the whole log. */
function replaceLog(turn: Turn, snapshot: Snapshot): void {
  const { node } = turn
  forgetDurable(turn, node.commitIndex)
  node.snapshot = snapshot
  node.log = Log.after({ index: snapshot.index, term: snapshot.term, time: snapshot.time })
  node.configurations = [snapshot.configuration]
  node.commitIndex = snapshot.index
  node.handedOut = snapshot.index
  turn.restore = snapshot
}

/** Adds a chunk. The same snapshot may continue under another leader. Returns null for a late chunk of an older snapshot. */
function gather(known: Gathering | null, chunk: InstallSnapshot): Gathering | null {
  const { term: inTerm, index, lastTerm: term, hash, size, offset, bytes } = chunk
  const isSame = known !== null && known.index === index && known.term === term && known.hash === hash && known.size === size
  if (!isSame && known !== null && known.inTerm === inTerm && index < known.index) return null
  const so = isSame ? { ...known, inTerm } : { inTerm, index, term, hash, size, chunks: [], offset: 0 }
  if (offset !== so.offset || bytes.length === 0 || offset + bytes.length > size) return so
  return { ...so, chunks: [...so.chunks, bytes], offset: offset + bytes.length }
}

function joined({ chunks, size }: Gathering): Uint8Array {
  const bytes = new Uint8Array(size)
  let at = 0
  for (const chunk of chunks) {
    bytes.set(chunk, at)
    at += chunk.length
  }
  return bytes
}

/**
 * Begins with a question, because the member may have a part of the snapshot already: from before a broken link, or from another leader.
 */
function begin(snapshot: Snapshot): SnapshotPart {
  return { snapshot, offset: 0 }
}

function install(turn: Turn, to: NodeId, { snapshot, offset }: SnapshotPart, bytesMax: number): void {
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
  setProgress(turn, to, { ...known, sending: { snapshot, offset, bytes: bytes.length, sentAt: moment.now, isOut: true } })
}

function reply(turn: Turn, { from: to, sentAt, index }: InstallSnapshot, offset: number): void {
  const { id: from, currentTerm: term } = turn.node
  send(turn, { type: 'InstallSnapshotReply', to, term, sentAt, index, offset, from })
}

/**
 * The last index to remove from the log. `logTail` entries stay, and more for a member that answers and still needs them, up to TAILS_MAX
 * times as many.
 */
function lastToGo({ node, moment }: Turn, index: Index): Index {
  const { role, settings } = node
  const needed: Index[] = []
  if (role.name === 'leader') {
    for (const known of role.progress.values()) {
      if (isHeard(node, role, known, moment.now)) needed.push(Math.max(known.matchIndex, known.sending?.snapshot.index ?? 0))
    }
  }
  return Math.max(Math.min(index - settings.logTail, ...needed), index - TAILS_MAX * settings.logTail)
}
