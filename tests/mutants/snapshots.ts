/** Mutants for bugs in snapshots: taking, sending, installing, storing and reading them back. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const snapshot = inFile('snapshot')
const saves = inFile('persistence')
const replication = inFile('replication')
const replica = inFile('replica')
const applying = inFile('applier')
const replay = inFile('journalReplay')
const rewrite = inFile('journalRewrite')

const HERE = 'if (index > node.commitIndex && node.log.termAt(index) !== term) return false'
const ACK = 'acknowledge(ctx, chunk, index)\n}'
const SAID_AT_ONCE =
  "  const result = { success: true, matchIndex: index } as const\n  send(ctx, { type: 'AppendEntriesReply', from: node.id, to: chunk.from, term: chunk.term, sentAt: 0, commitIndex: index, result })\n}"

const TAKING: readonly Mutant[] = [
  mutant(
    'a snapshot covers entries that are not applied',
    '§7; thesis 5.1',
    snapshot('index > node.lastApplied || ', '', 'takeSnapshot'),
  ),
  mutant(
    'a snapshot holds the newest configuration, not the one in force at its end',
    'thesis 5.1',
    snapshot(
      'node.configurations.findLast((placedConfiguration) => placedConfiguration.index <= index)',
      'node.configurations.at(-1)',
      'takeSnapshot',
    ),
  ),
  mutant(
    'a new snapshot is not saved',
    '§7',
    saves(
      'snapshot === null || snapshot === lastIssuedSave.snapshot ? null : {',
      'snapshot === null || log !== null ? null : {',
      'issueSave',
    ),
  ),
  mutant(
    'with a snapshot, only the new part of the log is saved',
    'ours',
    saves('compaction === null ? divergenceIndex : log.base.index + 1', 'divergenceIndex', 'issueSave'),
  ),
  mutant(
    'no tail is kept beside a snapshot',
    'ours',
    snapshot('tailBase(node, snapshotIndex), ...memberMatchIndexes', 'snapshotIndex', 'compactionIndex'),
  ),
]

const SENDING: readonly Mutant[] = [
  mutant(
    'a leader that has nothing but its snapshot never sends it',
    'openraft afd6508b (#1828)',
    snapshot(
      'return nextIndex <= log.base.index',
      'return nextIndex <= log.base.index && log.lastIndex > log.base.index',
      'needsSnapshot',
    ),
  ),
  mutant(
    'the next chunk of a snapshot does not wait for the answer to the last',
    'ours',
    snapshot(
      'if (!upload.isOut) return sendChunk',
      'if (upload.snapshot !== null) return sendChunk',
      'advanceSnapshotTransfer',
    ),
  ),
  mutant(
    'a lost chunk of a snapshot is never sent again',
    'ours',
    snapshot('sendChunk(ctx, to, upload, 0)', '', 'advanceSnapshotTransfer'),
  ),
  mutant(
    'a member that has installed a snapshot is sent it again and again',
    'ours',
    snapshot(
      'if (upload === null || upload.snapshot.index <= progress.matchIndex) {',
      'if (upload === null) {',
      'advanceSnapshotTransfer',
    ),
  ),
  mutant(
    'a snapshot begins from its first byte whatever is there',
    'ours',
    snapshot(
      'offset: reply.offset, isOut: false',
      'offset: upload.offset + (reply.offset > upload.offset ? reply.offset - upload.offset : 0), isOut: false',
      'handleInstallReply',
    ),
    snapshot(
      'return sendChunk(ctx, to, startOf(node.snapshot!), 0)',
      'return sendChunk(ctx, to, startOf(node.snapshot!), node.settings.chunkBytes)',
      'advanceSnapshotTransfer',
    ),
    snapshot(
      'const isSameSnapshot = incoming !== null && incoming.index === index',
      'const isSameSnapshot = incoming !== null && offset > 0 && incoming.index === index',
      'addChunk',
    ),
  ),
  mutant(
    'a silent member is sent chunks of a snapshot',
    'ours',
    snapshot(
      'if (!isResponsive(node, node.role as Leader, progress, moment.now)) {',
      'if (!isResponsive(node, node.role as Leader, progress, -Infinity)) {',
      'advanceSnapshotTransfer',
    ),
  ),
  mutant(
    'a leader with a snapshot looks before the beginning of its log',
    'etcd 76f1249',
    replication('Math.max(progress.nextIndex - 1, node.log.base.index)', 'progress.nextIndex - 1', 'sendAppend'),
  ),
]

const INSTALLING: readonly Mutant[] = [
  mutant(
    'a snapshot is installed over a longer committed log',
    'openraft ac3e5a89 (#1892); Figure 13',
    snapshot(
      HERE,
      'if (index <= node.commitIndex || node.log.termAt(index) !== term) return false',
      'commitIfLogCovers',
    ),
  ),
  mutant(
    'a log that agrees with a snapshot loses the entries after it',
    'Figure 13, 6',
    snapshot(HERE, 'if (index > node.commitIndex) return false', 'commitIfLogCovers'),
  ),
  mutant(
    'a log that has an entry where a snapshot ends is taken to agree',
    'Figure 13, 6',
    snapshot(
      HERE,
      'if (index > node.commitIndex && node.log.termAt(index) === null) return false',
      'commitIfLogCovers',
    ),
  ),
  mutant(
    'a snapshot is installed without its hash',
    'ours',
    snapshot('if (hashOf(bytes) !== chunk.hash) return sendInstallReply(ctx, chunk, 0)', '', 'handleInstallSnapshot'),
  ),
  mutant(
    'a snapshot is acknowledged before it is saved',
    'jraft 9f6f5dc2 (#1243, result of persist ignored)',
    snapshot(ACK, SAID_AT_ONCE, 'handleInstallSnapshot'),
  ),
  mutant(
    'entries that were durable before a snapshot count for the log after it',
    'ours',
    snapshot('forgetDurable(ctx, node.commitIndex)', '', 'replaceLog'),
  ),
  mutant(
    'a snapshot brings no configuration',
    'openraft 01e813a5 (#1808)',
    snapshot('  node.configurations = [snapshot.configuration]\n', '', 'replaceLog'),
  ),
  mutant(
    'chunks of two snapshots are mixed',
    'openraft 2eccb9e1; Figure 13, 5',
    snapshot(
      'incoming !== null && incoming.index === index && incoming.term === term && incoming.hash === hash && incoming.size === size',
      'incoming !== null && incoming.size >= 0',
      'addChunk',
    ),
  ),
  mutant(
    'a late chunk of an older snapshot throws away the newer',
    'NuRaft 9de4522; Figure 13, 5',
    snapshot(
      'if (!isSameSnapshot && incoming !== null && incoming.inTerm === leaderTerm && index < incoming.index) return null',
      '',
      'addChunk',
    ),
  ),
  mutant(
    'entries that a snapshot covers are applied again',
    '§7',
    snapshot('  node.handedOut = snapshot.index\n', '', 'replaceLog'),
  ),
  mutant(
    'an installed snapshot does not reach the state machine',
    '§7',
    snapshot('ctx.restore = snapshot', '', 'replaceLog'),
  ),
  mutant(
    'a snapshot ends without log time',
    'ours',
    snapshot('term: snapshot.term, time: snapshot.time }', 'term: snapshot.term, time: 0 }', 'replaceLog'),
  ),
  mutant(
    'AppendEntries that begin before the end of a snapshot are refused',
    '§7',
    replication(
      'if (!isPrevCompacted && node.log.termAt(request',
      'if (node.log.termAt(request',
      'handleAppendEntries',
    ),
  ),
]

const STATES: readonly Mutant[] = [
  mutant('a snapshot forgets the sessions', 'thesis 6.3', replica('this.#sessions = restoredSessions', '', 'restore')),
  mutant(
    'a snapshot forgets the level',
    'ours',
    replica('    this.#level = level\n    this.#time = time\n', '    this.#time = time\n', 'restore'),
  ),
  mutant(
    'a snapshot forgets log time',
    'ours',
    replica('    this.#level = level\n    this.#time = time\n', '    this.#level = level\n', 'restore'),
  ),
  mutant(
    'a client whose command arrived in a snapshot never gets its result',
    'ours',
    applying('    proposals.restored(replica, clock.now())\n', '', 'restore'),
  ),
  mutant(
    'a snapshot is taken however small the log is beside it',
    'thesis 5.1.3',
    applying('logBytes > Math.max(snapshotBytes, atLeast)', 'logBytes > atLeast', 'isSnapshotDue'),
  ),
]

const STORED: readonly Mutant[] = [
  mutant(
    'journal records from before a snapshot are read',
    'ours',
    replay(
      'stored.findLastIndex(({ bytes }) => looksCompacted(bytes))',
      'stored.findIndex(({ bytes }) => looksCompacted(bytes))',
      'replay',
    ),
  ),
  mutant(
    'a stored snapshot is read without its hash',
    'ours',
    replay("  if (hashOf(bytes) !== record.hash) return 'a snapshot of another hash'\n", '', 'addChunk'),
  ),
  mutant(
    'a stored snapshot may be missing its last chunks',
    'ours',
    replay(
      'return installing !== null && compaction === null',
      'return installing !== null && compaction === undefined',
      'isSnapshotIncomplete',
    ),
  ),
  mutant(
    'a stored snapshot loses the entries after it',
    'ours',
    rewrite(
      'return [first, ...pieces]',
      'state = { ...state, entries: [] }\n  return [first, ...pieces]',
      'snapshotRecords',
    ),
    rewrite(
      'const lastIndex = base.index + state.entries.length',
      'const lastIndex = snapshot.index',
      'snapshotRecords',
    ),
    rewrite(
      'return [...head, ...saves].map',
      'return [...head, ...(state.compaction === null ? saves : [])].map',
      'rewrite',
    ),
  ),
  mutant(
    'a journal is read with the commit index before its snapshot',
    'raft-rs 7e7322b (#417)',
    replay(
      'Math.max(Math.min(state.commitIndex, lastIndex(state)), state.compaction?.snapshot.index ?? 0)',
      'Math.min(state.commitIndex, lastIndex(state))',
      'replay',
    ),
  ),
]

export const SNAPSHOTS: readonly Mutant[] = [...TAKING, ...SENDING, ...INSTALLING, ...STATES, ...STORED]
