import { describe, expect, test } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import type { Message } from '../../shared/raft/messages.ts'
import { decodeMessage, encodeMessage } from '../../shared/wire/messages.ts'
import { pack, unpack } from '../../shared/wire/msgpack.ts'
import { APPEND, command, entry, MESSAGES, member } from './samples.ts'

/** The result of decoding `message` after one of its packed fields was changed. A path leads to nested fields. */
function refusal(message: Message, path: readonly number[], value: unknown): unknown {
  const packed = unpack(encodeMessage(message), LIMITS.messageBytes)
  if (!packed.ok) throw new Error('a sample is broken')
  let place = packed.value as unknown[]
  for (const step of path.slice(0, -1)) place = place[step] as unknown[]
  place[path.at(-1)!] = value
  const result = decodeMessage(pack(packed.value))
  if (result.ok) return 'accepted'
  return result.error.type === 'bad-field' ? `${result.error.field}: ${result.error.why}` : result.error
}

const sample = (name: string): Message => MESSAGES[name]!
const VOTE = sample('RequestVote by timeout')
const LEAVING = sample('Farewell of a leader')
const CHUNK = sample('InstallSnapshot, a chunk')
const REFUSED_APPEND = sample('AppendEntriesReply, rejected with a hint')
const COUNTING = { ...REFUSED_APPEND, counts: true }
const ENTRY = (k: number, field: number): number[] => [8, k, field]

test.each([true, false])('a RequestVoteReply with granted %s survives encoding', (granted) => {
  const reply = { ...sample('RequestVoteReply'), granted }
  expect(decodeMessage(encodeMessage(reply))).toEqual({ ok: true, value: reply })
})

describe('message validation', () => {
  test.each<[string, Message, number[], unknown, unknown]>([
    ['an unknown type', VOTE, [0], 12, { type: 'unknown', what: 'message', got: 12 }],
    ['a type that is text', VOTE, [0], 'RequestVote', 'type: not a whole number in range'],
    ['another type', VOTE, [0], 1, 'RequestVoteReply: has 8 fields, not 7'],
    ['no sender', VOTE, [1], '', 'from: not an id'],
    ['a sender in capitals', VOTE, [1], 'A', 'from: not an id'],
    ['a sender that is too long', VOTE, [1], 'a'.repeat(41), 'from: not an id'],
    ['a receiver that is a number', VOTE, [2], 7, 'to: not an id'],
    ['a negative term', VOTE, [3], -1, 'term: not a whole number in range'],
    ['a fractional term', VOTE, [3], 1.5, 'term: not a whole number in range'],
    ['a term beyond the safe integers', VOTE, [3], 2 ** 53, 'term: not a whole number in range'],
    ['an infinite term', VOTE, [3], Infinity, 'term: not a whole number in range'],
    ['a preVote that is 1', VOTE, [4], 1, 'preVote: not a boolean'],
    ['an unknown reason', VOTE, [5], 3, 'reason: not one of the choices'],
    ['a reason that is text', VOTE, [5], 'length', 'reason: not one of the choices'],
    ['a null index', VOTE, [6], null, 'lastLogIndex: not a whole number in range'],
    ['a NaN timestamp', APPEND, [7], NaN, 'sentAt: not a time'],
    ['a negative timestamp', APPEND, [7], -1, 'sentAt: not a time'],
    ['a term before the first entry', APPEND, [5], 1, 'prevLogTerm: before the first entry'],
    ['a previous term of the future', sample('AppendEntries with a pace'), [5], 4, 'prevLogTerm: of the future'],
    ['a null pace', sample('AppendEntries with a pace'), [10], null, 'pace: not a whole number in range'],
    ['a trailing quiet flag that is false', sample('AppendEntries, quiet'), [11], false, 'quiet: not true'],
    ['entries and the quiet flag', { ...APPEND, quiet: true }, [11], true, 'quiet: with entries'],
    ['a numeric rests flag', sample('AppendEntries at rest'), [12], 1, 'rests: not true'],
    ['a field after leaderDurable', { ...APPEND, leaderDurable: 500 }, [15], 1, 'AppendEntries: has 16 fields, not 11'],
    [
      'a leaderDurable that does not exceed leaderCommit',
      { ...APPEND, leaderDurable: 500 },
      [14],
      0,
      'leaderDurable: zero',
    ],
    [
      'a trailing prevLogTime that is null',
      { ...APPEND, prevLogTime: 5 },
      [13],
      null,
      'prevLogTime: not a whole number in range',
    ],
    ['a numeric counts flag', sample('AppendEntriesReply at rest'), [9], 1, 'counts: not true'],
    ['a field after the counts flag', COUNTING, [10], 1, 'AppendEntriesReply: has 11 fields, not 8'],
    ['an incomplete pair in matches', APPEND, [9], ['a'], 'matches: not pairs'],
    ['a node that matches twice', APPEND, [9], ['a', 1, 'a', 2], 'matches: names a node twice'],
    ['a hint index beyond prevLogIndex', REFUSED_APPEND, [6, 1], 10, 'result.hintIndex: after prevLogIndex'],
    ['an answer of two numbers', REFUSED_APPEND, [6], [1, 2], 'result: has 2 fields, not 3'],
    ['an answer without numbers', REFUSED_APPEND, [6], [], 'result: has 0 fields, not 3'],
    ['an extra TimeoutNow field', sample('TimeoutNow'), [4], 1, 'TimeoutNow: has 5 fields, not 4'],
    ['commands that are no list', sample('Propose'), [4], {}, 'commands: not an array'],
    ['a command without seq', sample('Propose'), [4, 0, 1], 0, 'header.seq: zero'],
    ['a command that settles its own seq', sample('Propose'), [4, 0, 2], 1, 'header.settled: not before seq'],
    ['a command that is text', sample('Propose'), [4, 0, 3], 'add', 'command.bytes: not bytes'],
    ['an unknown refusal', sample('ProposeRefused'), [6], 4, 'reason: not one of the choices'],
    ['a read id that is text', sample('ReadIndex'), [4], 'r1', 'id: not a whole number in range'],
    ['a negative read index', sample('ReadIndexReply with an index'), [5], -1, 'index: not a whole number in range'],
    ['a leaving node without incarnation', LEAVING, [4, 1], null, 'nodes.incarnation: not a whole number in range'],
    ['a null successor', LEAVING, [5, 0], null, 'successors: not an id'],
    ['snapshot index zero', CHUNK, [5], 0, 'index: zero'],
    ['a snapshot of a future term', CHUNK, [6], 4, 'snapshot.term: of the future'],
    ['a configuration from after the snapshot', CHUNK, [8], 6, 'snapshot.configuration.index: more than 5'],
    ['a snapshot that is too large', CHUNK, [10], LIMITS.snapshotBytes + 1, `size: more than ${LIMITS.snapshotBytes}`],
    ['a chunk from beyond the end', CHUNK, [12], 5, 'offset: more than 4'],
    ['a chunk that is longer than the rest', CHUNK, [13], new Uint8Array(3), 'bytes: more than 2 bytes'],
    ['a malformed append in a farewell', LEAVING, [6], ['a', 'b'], 'type: not a whole number in range'],
    ['a farewell in a farewell', LEAVING, [6], [7, 'a', 'b', 3, [], [], null], 'append: not AppendEntries'],
  ])('rejects a message with %s', (_, message, path, value, expected) => {
    expect(refusal(message, path, value)).toEqual(expected)
  })

  test.each<[string, number[], unknown, unknown]>([
    ['a newer version', ENTRY(3, 0), 2, { type: 'version', got: 2 }],
    ['an unknown kind', ENTRY(3, 1), 5, { type: 'unknown', what: 'entry', got: 5 }],
    ['too few fields', [8, 3], [1, 0, 2], 'entry: has 3 fields, not 9'],
    ['a decreasing term', ENTRY(4, 2), 1, 'entries: a term falls'],
    ['a term of the future', ENTRY(4, 2), 4, 'entries: a term of the future'],
    ['a time with a fraction', ENTRY(3, 3), 0.5, 'entry.time: not a whole number in range'],
    ['an infinite time', ENTRY(3, 3), Infinity, 'entry.time: not a whole number in range'],
    ['a no-op of a session', ENTRY(3, 4), 'sess', 'entry.session: not empty'],
    ['a no-op that carries something', ENTRY(3, 7), 1, 'entry.payload: not empty'],
    ['a no-op whose reserved field is set', ENTRY(3, 8), Uint8Array.of(1), 'entry.session: not empty'],
    ['a level of zero', ENTRY(1, 7), 0, 'entry.level: zero'],
    ['a null checksum', ENTRY(4, 7), null, 'entry.checksum: not an array'],
    ['a checksum that is too long', [8, 4, 7, 1], new Uint8Array(65), 'entry.checksum.hash: more than 64 bytes'],
    ['a command of no session', ENTRY(2, 4), '', 'header.session: not an id'],
    [
      'a command larger than an entry',
      ENTRY(2, 7),
      new Uint8Array(LIMITS.entryBytes + 1),
      'command.bytes: more than 16384 bytes',
    ],
    ['a command whose reserved field is set', ENTRY(2, 8), new Uint8Array(1), 'command: more than its bytes'],
    ['a configuration without learners', [8, 0, 7], [[]], 'configuration: has 1 fields, not 2'],
    ['a configuration without voters', [8, 0, 7, 0], [], 'voters: none'],
    ['a voter that does not vote', [8, 0, 7, 0, 0, 4], false, 'voters: has one that does not vote'],
    ['a voter that is a learner too', [8, 0, 7, 1, 0, 0], 'a', 'configuration: names a node twice'],
    ['a node twice among the voters', [8, 0, 7, 0, 1, 0], 'a', 'configuration: names a node twice'],
    ['an inverted level range', [8, 0, 7, 0, 0, 2], 3, 'levels: upside down'],
    ['a member without a machine', [8, 0, 7, 0, 0, 1], null, 'member.machine: not an id'],
    [
      '65 voters',
      [8, 0, 7, 0],
      Array.from({ length: 65 }, (_, k) => [`n${k}`, 'm', 1, 1, true]),
      'voters: has 65 items, at most 64 may be',
    ],
    [
      '65 members',
      [8, 0, 7],
      [[['a', 'm', 1, 1, true]], Array.from({ length: 64 }, (_, k) => [`n${k}`, 'm', 1, 1, true])],
      'configuration: has more than 64 members',
    ],
  ])('rejects log entries with %s', (_, path, value, expected) => {
    expect(refusal(APPEND, path, value)).toEqual(expected)
  })

  test('rejects an entry whose term is lower than prevLogTerm', () => {
    const entries = [entry(8, 1)]
    const bytes = encodeMessage({ ...APPEND, prevLogIndex: 7, prevLogTerm: 2, entries })
    expect(decodeMessage(bytes)).toMatchObject({ ok: false, error: { field: 'entries', why: 'a term falls' } })
  })

  test('decodes a negative zero as zero', () => {
    const bytes = Buffer.from('9404a161a162cb8000000000000000', 'hex')
    expect(decodeMessage(bytes)).toEqual({ ok: true, value: { type: 'TimeoutNow', from: 'a', to: 'b', term: 0 } })
  })

  test('the largest allowed message survives a round trip', () => {
    const voters = Array.from({ length: LIMITS.membersMax }, (_, k) => member(`n${k}`))
    const largest: Message = {
      ...APPEND,
      term: 2 ** 52,
      prevLogIndex: 2 ** 52 - 2,
      prevLogTerm: 2 ** 52,
      entries: [
        { ...entry(2 ** 52 - 1, 2 ** 52, { type: 'configuration', configuration: { voters, learners: [] } }), time: 1 },
        { ...entry(2 ** 52, 2 ** 52, command(2 ** 52, new Uint8Array(LIMITS.entryBytes))), time: 2 ** 52 },
      ],
      matches: voters.map(({ node }) => [node, 2 ** 52]),
    }
    expect(decodeMessage(encodeMessage(largest))).toEqual({ ok: true, value: largest })
  })

  test('rejects a message above LIMITS.messageBytes without decoding it', () => {
    expect(decodeMessage(new Uint8Array(LIMITS.messageBytes + 1))).toMatchObject({
      ok: false,
      error: { type: 'too-large' },
    })
  })

  test('encoding throws for entries with a gap', () => {
    expect(() => encodeMessage({ ...APPEND, entries: [entry(1, 1), entry(3, 1)] })).toThrow(
      'packed entries follow each other',
    )
    expect(() => encodeMessage({ ...APPEND, prevLogIndex: 1, prevLogTerm: 1, entries: [entry(1, 1)] })).toThrow(
      'packed entries follow each other',
    )
  })
})

test('R23: leaderDurable and counts match their golden bytes', () => {
  const addressed = { from: 'a', to: 'b', term: 3, sentAt: 0, pace: 150 }
  const entries = { prevLogIndex: 7, prevLogTerm: 2, leaderCommit: 6, entries: [], matches: [], quiet: true }
  const append = { type: 'AppendEntries', ...addressed, ...entries } as const
  const reply = {
    type: 'AppendEntriesReply',
    ...addressed,
    commitIndex: 6,
    result: { success: true, matchIndex: 7 },
  } as const
  for (const [message, bytes] of [
    [{ ...append, leaderDurable: 7 }, '9f02a161a16203070206009090cc96c3c2c001'],
    [{ ...reply, counts: true }, '9a03a161a1620300069107cc96c2c3'],
  ] as const) {
    expect(Buffer.from(encodeMessage(message)).toString('hex')).toBe(bytes)
    expect(decodeMessage(encodeMessage(message))).toEqual({ ok: true, value: message })
  }
})
