/** Generates random valid values of any format from its declaration, fast enough for a million inputs. */
import type { AppendEntries, AppendEntriesReply, Message } from '../../shared/raft/messages.ts'
import type { Body, Command, Configuration, Entry, Index, Levels, Member, Term } from '../../shared/raft/types.ts'
import type { Format } from '../../shared/wire/codec.ts'
import { command, configuration, levels } from '../../shared/wire/entries.ts'
import { Unreadable } from '../../shared/wire/fields.ts'
import { HELLO, type Hello } from '../../shared/wire/hello.ts'
import { MESSAGES, MESSAGE_TYPES } from '../../shared/wire/messages.ts'
import type { Prng } from './prng.ts'

const LETTERS = 'abcdefghijklmnopqrstuvwxyz0123456789_-'
const TEXTS = ['', 'Zoë 🐚', '\u{feff}mark', 'x'.repeat(64), '\u0000', '漢字', '\u{10ffff}']
const UINT_MAX = 2 ** 52
const LIST_MAX = 4
const TRIES = 10_000

export function any<T>(format: Format<T>, prng: Prng): T {
  return valueOf(format, prng) as T
}

/** Custom generators, for formats that are hand-written or that reject most random values. */
const CUSTOM = new Map<Format<unknown>, (prng: Prng) => unknown>([
  [command, anyCommand],
  [levels, anyLevels],
  [configuration, anyConfiguration],
  [MESSAGES.AppendEntries, anyAppend],
  [MESSAGES.AppendEntriesReply, anyReply],
])

function valueOf(format: Format<unknown>, prng: Prng): unknown {
  const own = CUSTOM.get(format)
  if (own !== undefined) return own(prng)
  const { like } = format
  switch (like.is) {
    case 'number':
      return Math.min((like.from ?? 0) + number(prng, like.most), like.most)
    case 'time':
      return millis(prng)
    case 'bool':
      return bool(prng)
    case 'id':
      return anyId(prng)
    case 'cluster':
      return Buffer.from(prng.bytes(16)).toString('hex')
    case 'text':
      return prng.pick(TEXTS.filter(({ length }) => length <= like.most))
    case 'bytes':
      return prng.bytes(prng.below(Math.min(like.most, 40)))
    case 'choice':
      return prng.pick(like.of)
    case 'null or':
      return bool(prng) ? null : valueOf(like.of, prng)
    case 'row':
      return valueOf(like.of, prng)
    case 'list':
      return times(prng.below(LIST_MAX + 1), () => valueOf(like.of, prng))
    case 'group':
      return Object.fromEntries(Object.entries(like.of).map(([key, of]) => [key, valueOf(of, prng)]))
    case 'entries': {
      const record = valueOf(like.of, prng) as { readonly term: Term }
      const previous = (like.previous as (record: unknown) => Index)(record)
      return { ...record, entries: entriesAfter(prng, previous, 0, record.term, prng.below(4)) }
    }
    case 'checked':
      return accepted(like.of, like.check as (value: unknown) => void, prng)
    case 'own':
      throw new Error('a format without a declaration')
    default:
      return like satisfies never
  }
}

function accepted(of: Format<unknown>, check: (value: unknown) => void, prng: Prng): unknown {
  let value = valueOf(of, prng)
  for (let left = TRIES; left > 0; left--) {
    try {
      check(value)
      return value
    } catch (error) {
      if (!(error instanceof Unreadable) || error.reason.type !== 'bad-field') throw error
      value = changed(of, value, error.reason.field.split('.'), prng)
    }
  }
  throw new Error('a format without values')
}

/** Regenerates only the rejected field of a group, which is faster than generating a whole new value. */
function changed(of: Format<unknown>, value: unknown, refused: readonly string[], prng: Prng): unknown {
  const { like } = of
  if (like.is === 'row') return changed(like.of, value, refused, prng)
  if (like.is !== 'group') return valueOf(of, prng)
  const fields = Object.entries(like.of)
  const [key, field] = (bool(prng) && fields.find(([name]) => refused.includes(name))) || prng.pick(fields)
  return { ...(value as object), [key]: valueOf(field, prng) }
}

export function times<T>(count: number, make: (k: number) => T): T[] {
  return Array.from({ length: count }, (_, k) => make(k))
}

export function anyId(prng: Prng): string {
  let id = ''
  for (let left = 1 + prng.below(prng.below(4) === 0 ? 40 : 6); left > 0; left--) {
    id += LETTERS[prng.below(LETTERS.length)]!
  }
  return id
}

/** A log-uniform number, so that every encoded width occurs. */
function number(prng: Prng, most = UINT_MAX): number {
  return Math.floor((most + 1) ** prng.next() - 1)
}

const millis = (prng: Prng): number => (bool(prng) ? number(prng) : prng.next() * 1e9)
const bool = (prng: Prng): boolean => prng.below(2) === 0

function anyCommand(prng: Prng): Command {
  const seq = 1 + number(prng, UINT_MAX - 1)
  return {
    header: { session: anyId(prng), seq, settled: Math.max(0, seq - 1 - prng.below(4)) },
    bytes: prng.bytes(prng.below(20)),
  }
}

function anyLevels(prng: Prng): Levels {
  const [a, b] = [1 + number(prng, UINT_MAX - 1), 1 + number(prng, UINT_MAX - 1)]
  return { min: Math.min(a, b), max: Math.max(a, b) }
}

function anyConfiguration(prng: Prng): Configuration {
  const ids = [...new Set(times(1 + prng.below(6), () => anyId(prng)))]
  const members = ids.map((node): Member => ({
    node,
    machine: anyId(prng),
    levels: anyLevels(prng),
    votes: bool(prng),
  }))
  const split = 1 + prng.below(members.length)
  return {
    voters: members.slice(0, split).map((member) => ({ ...member, votes: true })),
    learners: members.slice(split),
  }
}

function anyBody(prng: Prng): Body {
  switch (prng.below(8)) {
    case 0:
      return { type: 'noop' }
    case 1:
      return { type: 'level', level: 1 + number(prng, UINT_MAX - 1) }
    case 2:
      return { type: 'checksum', index: 1 + number(prng, UINT_MAX - 1), hash: prng.bytes(prng.below(33)) }
    case 3:
      return { type: 'configuration', configuration: anyConfiguration(prng) }
    default:
      return { type: 'command', command: anyCommand(prng) }
  }
}

/** Random entries that follow the index `previous`, with terms that rise from `low` to at most `high`. */
export function entriesAfter(prng: Prng, previous: Index, low: Term, high: Term, count: number): readonly Entry[] {
  let term = low
  return times(count, (k) => {
    if (prng.below(3) === 0) term += Math.floor(prng.next() * (high - term + 1))
    return { index: previous + 1 + k, term, time: number(prng), body: anyBody(prng) }
  })
}

function anyAppend(prng: Prng): AppendEntries {
  const term = number(prng)
  const prevLogIndex = prng.below(4) === 0 ? 0 : Math.min(number(prng), UINT_MAX - 100)
  const prevLogTerm = prevLogIndex === 0 ? 0 : Math.floor(prng.next() * (term + 1))
  const entries = entriesAfter(prng, prevLogIndex, prevLogTerm, term, prng.below(4))
  const matches = [...new Set(times(prng.below(6), () => anyId(prng)))].map((node) => [node, number(prng)] as const)
  const where = {
    from: anyId(prng),
    to: anyId(prng),
    term,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit: number(prng),
  }
  const rest = { sentAt: millis(prng), matches, pace: number(prng), quiet: entries.length === 0 && bool(prng) }
  const durable =
    where.leaderCommit < 2 ** 32 && bool(prng) ? { leaderDurable: where.leaderCommit + 1 + prng.below(300) } : {}
  return { type: 'AppendEntries', ...where, ...rest, ...durable, ...(bool(prng) ? { rests: true } : {}) }
}

function anyReply(prng: Prng): AppendEntriesReply {
  const prevLogIndex = number(prng)
  const hint = { prevLogIndex, hintIndex: Math.floor(prng.next() * (prevLogIndex + 1)), hintTerm: number(prng) }
  const result = bool(prng)
    ? ({ success: true, matchIndex: number(prng) } as const)
    : ({ success: false, ...hint } as const)
  const rest = {
    sentAt: millis(prng),
    commitIndex: number(prng),
    result,
    pace: number(prng),
    ...(bool(prng) ? { rests: true } : {}),
  }
  return {
    type: 'AppendEntriesReply',
    from: anyId(prng),
    to: anyId(prng),
    term: number(prng),
    ...rest,
    ...(bool(prng) ? { counts: true } : {}),
  }
}

export function anyMessage(prng: Prng): Message {
  return any<Message>(MESSAGES[prng.pick(MESSAGE_TYPES)], prng)
}

export function anyFrame(prng: Prng): { readonly cluster: string; readonly messages: readonly Message[] } {
  return {
    cluster: Buffer.from(prng.bytes(16)).toString('hex'),
    messages: times(1 + prng.below(3), () => anyMessage(prng)),
  }
}

export function anyHello(prng: Prng): Hello {
  return { ...any(HELLO, prng), late: bool(prng) }
}
