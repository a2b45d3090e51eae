/**
 * Entries and configurations, in the same format for messages and for the journal. An entry's index follows from its
 * place in the array.
 */
import { LIMITS } from '../limits.ts'
import { assert, unreachable } from '../assert.ts'
import type { Body, Command, Configuration, Entry, Index, Term } from '../raft/types.ts'
import { bool, checked, group, id, list, packed, positive, row, type Format } from './codec.ts'
import * as field from './fields.ts'
import { fields, refuse, uint, Unreadable } from './fields.ts'

/** The version of the entry format: [version, kind, term, time, session, seq, settled, payload, null]. */
const ENTRY_VERSION = 1
const ENTRY_FIELDS = 9
/** The size of an array of entries is limited by its bytes. This limit only matters for entries without content. */
const ENTRIES_MAX = 1 << 18
const HASH_MAX = 64

const KINDS = ['noop', 'configuration', 'command', 'level', 'checksum'] as const

/** Packs the entries that follow `previous`. They must be in order and without gaps; anything else is a bug. */
export function packEntries(entries: readonly Entry[], previous: Index): readonly unknown[] {
  const all: unknown[] = []
  for (const entry of entries) {
    assert(entry.index === previous + all.length + 1, 'packed entries follow each other')
    all.push(packEntry(entry))
  }
  return all
}

function packEntry(entry: Entry): readonly unknown[] {
  const { body, term, time } = entry
  switch (body.type) {
    case 'noop':
      return [ENTRY_VERSION, 0, term, time, '', 0, 0, null, null]
    case 'configuration':
      return [ENTRY_VERSION, 1, term, time, '', 0, 0, ...packed(configuration, body.configuration), null]
    case 'command': {
      const { header, bytes } = body.command
      return [ENTRY_VERSION, 2, term, time, header.session, header.seq, header.settled, bytes, null]
    }
    case 'level':
      return [ENTRY_VERSION, 3, term, time, '', 0, 0, body.level, null]
    case 'checksum':
      return [ENTRY_VERSION, 4, term, time, '', 0, 0, [body.index, body.hash], null]
    default:
      return unreachable(body)
  }
}

/**
 * Reads entries that follow `previous`. Terms must start at `previousTerm` or above, never decrease, and end at
 * `lastTerm` or below (Log Matching, §5.3: a leader only appends entries of its own term to a log that holds older
 * ones).
 */
export function readEntries(value: unknown, previous: Index, previousTerm: Term, lastTerm: Term): readonly Entry[] {
  const all = field.list(value, 'entries', ENTRIES_MAX)
  if (previous + all.length > Number.MAX_SAFE_INTEGER) refuse('entries', 'beyond the last index')
  const entries: Entry[] = []
  let term = previousTerm
  let session = ''
  for (const one of all) {
    const entry = readEntry(one, previous + entries.length + 1, session)
    if (entry.term < term) refuse('entries', 'a term falls')
    term = entry.term
    if (entry.body.type === 'command') session = entry.body.command.header.session
    entries.push(entry)
  }
  if (entries.length > 0 && term > lastTerm) refuse('entries', 'a term of the future')
  return entries
}

function readEntry(value: unknown, index: Index, lastSession: string): Entry {
  const all = fields(value, 'entry', ENTRY_FIELDS)
  field.version(all[0], ENTRY_VERSION)
  return { index, term: uint(all[2], 'entry.term'), time: uint(all[3], 'entry.time'), body: readBody(all, lastSession) }
}

function readBody(all: readonly unknown[], lastSession: string): Body {
  const kind = KINDS[uint(all[1], 'entry.kind')]
  if (kind === undefined) throw new Unreadable({ type: 'unknown', what: 'entry', got: uint(all[1], 'entry.kind') })
  if (kind === 'command') return { type: 'command', command: readCommand(all, 4, lastSession) }
  if (all[4] !== '' || all[5] !== 0 || all[6] !== 0 || all[8] !== null) refuse('entry.session', 'not empty')
  const payload = all[7]
  switch (kind) {
    case 'noop':
      if (payload !== null) refuse('entry.payload', 'not empty')
      return { type: 'noop' }
    case 'configuration':
      return { type: 'configuration', configuration: configuration.take(all, 7, 'configuration') }
    case 'level':
      return { type: 'level', level: field.positive(payload, 'entry.level') }
    case 'checksum': {
      const [at, hash] = fields(payload, 'entry.checksum', 2)
      return {
        type: 'checksum',
        index: field.positive(at, 'entry.checksum.index'),
        hash: field.bytesUpTo(hash, 'entry.checksum.hash', HASH_MAX),
      }
    }
    default:
      return unreachable(kind)
  }
}

/** [session, seq, settled, payload, null], as in a Propose. */
export const command: Format<Command> = {
  size: 5,
  like: { is: 'own' },
  put: (to, { header, bytes }) => void to.push(header.session, header.seq, header.settled, bytes, null),
  take: (from, at) => readCommand(from, at, ''),
}

/** If the session equals the previous one, the same string object is returned, so that a log stores it once. */
function readCommand(all: readonly unknown[], at: number, lastSession: string): Command {
  const session = all[at] === lastSession && lastSession !== '' ? lastSession : field.id(all[at], 'header.session')
  const seq = field.positive(all[at + 1], 'header.seq')
  const settled = uint(all[at + 2], 'header.settled')
  if (settled >= seq) refuse('header.settled', 'not before seq')
  if (all[at + 4] !== null) refuse('command', 'more than its bytes')
  return { header: { session, seq, settled }, bytes: field.bytesUpTo(all[at + 3], 'command.bytes', LIMITS.entryBytes) }
}

export const levels = checked(group('levels.', { min: positive, max: positive }), ({ min, max }) => {
  if (min > max) refuse('levels', 'upside down')
})

const member = row('member', group('member.', { node: id, machine: id, levels, votes: bool }))

export const configuration: Format<Configuration> = checked(
  row(
    'configuration',
    group('', { voters: list(member, LIMITS.membersMax), learners: list(member, LIMITS.membersMax) }),
  ),
  checkMembers,
)

function checkMembers({ voters, learners }: Configuration): void {
  const nodes = new Set([...voters, ...learners].map(({ node }) => node))
  if (nodes.size !== voters.length + learners.length) refuse('configuration', 'names a node twice')
  if (nodes.size > LIMITS.membersMax) refuse('configuration', `has more than ${LIMITS.membersMax} members`)
  if (voters.length === 0) refuse('voters', 'none')
  if (!voters.every(({ votes }) => votes)) refuse('voters', 'has one that does not vote')
}
