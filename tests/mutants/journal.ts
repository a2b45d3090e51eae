/** Mutants for bugs in the journal's records, in reading them back, and in what messages carry. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const record = inFile('journalRecord')
const replay = inFile('journalReplay')
const rewrite = inFile('journalRewrite')
const entries = inFile('entries')
const messages = inFile('messages')
const birth = inFile('createList')
const minting = inFile('nodeStart')

const START = ": [encodeRecord(number, { kind: 'start', incarnation: state.incarnation, nonce })]"

const RECORDS: readonly Mutant[] = [
  mutant(
    'a flipped bit is not noticed',
    'ours',
    record(
      "if (!hasValidChecksum(bytes, packed)) return reject({ type: 'checksum' })\n",
      '  void hasValidChecksum(bytes, packed)\n',
      'decodeRecord',
    ),
  ),
  mutant(
    'half of a checksum is compared',
    'ours',
    record(
      'for (let k = 0; k < CHECKSUM_BYTES; k++)',
      'for (let k = 0; k < CHECKSUM_BYTES / 2; k++)',
      'hasValidChecksum',
    ),
  ),
  mutant(
    'a record under a wrong key is taken',
    'ours',
    record(
      "if (read.ok && read.value.number !== number) { return reject({ type: 'bad-field', field: 'number', why: `is ${read.value.number}` }) }",
      '',
      'decodeRecord',
    ),
  ),
  mutant(
    'entries that no start could read become durable',
    'ours',
    record('  assertReadable(value)\n', '  if (value.length === 0) assertReadable(value)\n', 'encodeRecord'),
  ),
  mutant(
    'a record does not hold the vote',
    'liferaft index.js',
    record('votedFor: orNull(id)', 'votedFor: { ...orNull(id), put: (to) => to.push(null) }', 'HARD_STATE'),
  ),
  mutant(
    'a record does not hold the commit index',
    'ours',
    record('commitIndex: uint', 'commitIndex: { ...uint, put: (to) => to.push(0) }', 'HARD_STATE'),
  ),
  mutant(
    'a term in the log may fall',
    'Figure 3',
    entries("if (entry.term < term) refuse('entries', 'a term falls')\n", '', 'readEntries'),
  ),
  mutant(
    'entries of the future are read',
    'Figure 3',
    entries(
      "if (entries.length > 0 && term > lastTerm) refuse('entries', 'a term of the future')\n",
      '',
      'readEntries',
    ),
  ),
  mutant(
    'a configuration may name a node twice',
    'ours',
    entries(
      "if (nodes.size !== voters.length + learners.length) refuse('configuration', 'names a node twice')\n",
      '',
      'checkMembers',
    ),
  ),
  mutant(
    'a configuration without voters is read',
    'ours',
    entries("  if (voters.length === 0) refuse('voters', 'none')\n", '', 'checkMembers'),
  ),
  mutant(
    'a command may acknowledge its own result',
    'thesis 6.3',
    entries("if (settled >= seq) refuse('header.settled', 'not before seq')\n", '', 'readCommand'),
  ),
  mutant(
    'log time is not stored',
    'ours',
    entries(
      'return [ENTRY_VERSION, 2, term, time, header.session',
      'return [ENTRY_VERSION, 2, term, 0 * time, header.session',
      'packEntry',
    ),
  ),
]

const REPLAYS: readonly Mutant[] = [
  mutant(
    'a missing number is not noticed',
    'ours',
    replay(
      "if (number !== first.number + k) return reject({ type: 'gap', expected: first.number + k, got: number })\n",
      '',
      'replay',
    ),
  ),
  mutant(
    'a term that falls is not noticed',
    'ours',
    replay("  if (save.term < state.term) return 'the term falls'\n", '', 'validateSave'),
  ),
  mutant(
    'a second vote in a term is not noticed',
    'ours',
    replay(
      "if (save.term === state.term && state.votedFor !== null && save.votedFor !== state.votedFor) { return 'two votes in one term' }",
      '',
      'validateSave',
    ),
  ),
  mutant(
    'missing entries are not noticed',
    'ours',
    replay("  if (save.from > lastIndex(state) + 1) return 'entries are missing'\n", '', 'validateSave'),
  ),
  mutant(
    'a term that falls along the log is not noticed',
    'ours',
    replay(
      "if (before !== undefined && first !== undefined && first.term < before.term) return 'a term in the log falls'\n",
      '',
      'validateSave',
    ),
  ),
  mutant(
    'a committed entry may be dropped',
    'ours',
    replay(
      "if (save.from + save.entries.length - 1 < committed) return 'a committed entry is dropped'\n",
      '',
      'validateSave',
    ),
  ),
  mutant(
    'a committed entry may be replaced',
    'ours',
    replay(
      "if (save.entries[index - save.from]!.term !== entries[index - base.index - 1]!.term) { return 'a committed entry is replaced' }",
      '',
      'validateSave',
    ),
  ),
  mutant(
    'an incarnation may be skipped',
    'ours',
    replay(
      'if (content.incarnation !== state.incarnation + 1)',
      'if (content.incarnation <= state.incarnation)',
      'advance',
    ),
  ),
  mutant(
    'a later save does not cut off the entries that it replaces',
    'ours',
    replay(
      'state.entries.length = save.from - state.base.index - 1',
      'state.entries.length = Math.max(state.entries.length, save.from - state.base.index - 1)',
      'applySave',
    ),
  ),
  mutant(
    'the vote is not read back',
    'liferaft index.js',
    replay('  state.votedFor = save.votedFor\n', '', 'applySave'),
  ),
  mutant('the term is not read back', '@usex/raft', replay('  state.term = save.term\n', '', 'applySave')),
  mutant(
    'the commit index may lie beyond the log',
    'ours',
    replay('Math.min(state.commitIndex, lastIndex(state)), state', 'state.commitIndex, state', 'replay'),
  ),
  mutant(
    'a hint is not read back',
    'ours',
    replay('      state.commitIndex = content.commitIndex\n      return null', '      return null', 'advance'),
  ),
  mutant(
    'a rewrite without its end is taken',
    'ours',
    replay(
      "if (isRewriteIncomplete(state)) { return reject({ type: 'contradiction', number: last, why: 'a rewrite without its end' }) }",
      '',
      'replay',
    ),
  ),
  mutant(
    'a retired node runs again',
    'ours',
    replay(
      "    case 'retired':\n      return { type: 'retired', number, why: content.why }\n    case 'save'",
      "    case 'retired':\n      return null\n    case 'save'",
      'advance',
    ),
  ),
  mutant(
    'a rewrite forgets the vote',
    'ours',
    rewrite("{ ...state, kind: 'base'", "{ ...state, votedFor: null, kind: 'base'", 'baseRecord'),
  ),
  mutant(
    'a rewrite holds its first part only',
    'ours',
    rewrite('const saves = all.map(', 'const saves = all.slice(1).map(', 'rewrite'),
  ),
  mutant(
    'a journal is never rewritten',
    'ours',
    replay(
      'const replace = state.records > LIMITS.journalRecordsBeforeRewrite',
      'const replace = state.records > Infinity',
      'beginStart',
    ),
  ),
]

const STARTS: readonly Mutant[] = [
  mutant(
    'a start is no new incarnation',
    'ours',
    replay('incarnation: incarnation + 1, nonce }', 'incarnation, nonce }', 'beginStart'),
  ),
  mutant('a start takes no number', 'ours', replay(START, ': []', 'beginStart')),
  mutant(
    'a start continues under the last number of its predecessor',
    'ours',
    replay('last: state.last + records.length', 'last: state.last', 'beginStart'),
  ),
  mutant(
    'the founder of a list has not voted for itself',
    'ours',
    birth('votedFor: identity.node,', 'votedFor: null,', 'createListNode'),
  ),
  mutant(
    'a list is founded with nothing in its log',
    'ours',
    birth('commitIndex: entries.length, entries }', 'commitIndex: 0, entries: [] }', 'createListNode'),
  ),
  mutant(
    'a node that is created to join counts as a voter',
    'ours',
    minting(
      '{ term: 0, votedFor: null, commitIndex: 0, entries: [] }',
      "{ term: 1, votedFor: identity.node, commitIndex: 1, entries: [{ index: 1, term: 1, time: 0, body: { type: 'configuration', configuration: { voters: [{ node: identity.node, machine: identity.machine, levels: { min: 1, max: 1 }, votes: true }], learners: [] } } }] }",
      'createEmptyNode',
    ),
  ),
]

const MESSAGES: readonly Mutant[] = [
  mutant(
    'a vote refused arrives as given',
    'ours',
    messages('granted: bool', 'granted: { ...bool, put: (to) => to.push(true) }'),
  ),
  mutant(
    'an answer carries the term of its sender, not that of the request',
    'openraft 511f33c7',
    messages('asked: uint', 'asked: { ...uint, put: (to) => to.push(to[3]) }'),
  ),
  mutant(
    'a pre-vote arrives as a vote request',
    'ours',
    messages('preVote: bool, reason', 'preVote: { ...bool, put: (to) => to.push(false) }, reason'),
  ),
  mutant(
    'an ack does not say which message it answers',
    'ours',
    messages('term, sentAt, commitIndex, outcome,', 'term, 0 * sentAt, commitIndex, outcome,', 'putReply'),
  ),
]

export const JOURNAL: readonly Mutant[] = [...RECORDS, ...REPLAYS, ...STARTS, ...MESSAGES]
