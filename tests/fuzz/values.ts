/** Random valid values of every format, made from its declaration and fast enough for a million. */
import type { AppendEntries, AppendEntriesReply, Message } from '../../shared/raft/messages.ts'
import type { Body, Command, Configuration, Entry, Index, Levels, Member, Term } from '../../shared/raft/types.ts'
import type { Format } from '../../shared/wire/codec.ts'
import { command, configuration, levels } from '../../shared/wire/entries.ts'
import { Unreadable } from '../../shared/wire/fields.ts'
import { HELLO, type Hello } from '../../shared/wire/hello.ts'
import { MESSAGES, MESSAGE_TYPES } from '../../shared/wire/messages.ts'
import type { Dice } from './prng.ts'

const LETTERS = 'abcdefghijklmnopqrstuvwxyz0123456789_-'
const TEXTS = ['', 'Zoë 🐚', '\u{feff}mark', 'x'.repeat(64), '\u0000', '漢字', '\u{10ffff}']
const UINT_MAX = 2 ** 52
const LIST_MAX = 4
const TRIES = 10_000

export function any<T>(format: Format<T>, dice: Dice): T {
  return valueOf(format, dice) as T
}

/** Formats that are written by hand, or of which few random values are valid. */
const OWN = new Map<Format<unknown>, (dice: Dice) => unknown>([
  [command, anyCommand],
  [levels, anyLevels],
  [configuration, anyConfiguration],
  [MESSAGES.AppendEntries, anyAppend],
  [MESSAGES.AppendEntriesReply, anyReply],
])

function valueOf(format: Format<unknown>, dice: Dice): unknown {
  const own = OWN.get(format)
  if (own !== undefined) return own(dice)
  const { like } = format
  switch (like.is) {
    case 'number':
      return Math.min((like.from ?? 0) + number(dice, like.most), like.most)
    case 'time':
      return millis(dice)
    case 'bool':
      return bool(dice)
    case 'id':
      return anyId(dice)
    case 'cluster':
      return Buffer.from(dice.bytes(16)).toString('hex')
    case 'text':
      return dice.pick(TEXTS.filter(({ length }) => length <= like.most))
    case 'bytes':
      return dice.bytes(dice.below(Math.min(like.most, 40)))
    case 'choice':
      return dice.pick(like.of)
    case 'null or':
      return bool(dice) ? null : valueOf(like.of, dice)
    case 'row':
      return valueOf(like.of, dice)
    case 'list':
      return times(dice.below(LIST_MAX + 1), () => valueOf(like.of, dice))
    case 'group':
      return Object.fromEntries(Object.entries(like.of).map(([key, of]) => [key, valueOf(of, dice)]))
    case 'entries': {
      const record = valueOf(like.of, dice) as { readonly term: Term }
      const previous = (like.previous as (record: unknown) => Index)(record)
      return { ...record, entries: entriesAfter(dice, previous, 0, record.term, dice.below(4)) }
    }
    case 'checked':
      return accepted(like.of, like.check as (value: unknown) => void, dice)
    case 'own':
      throw new Error('a format without a declaration')
    default:
      return like satisfies never
  }
}

function accepted(of: Format<unknown>, check: (value: unknown) => void, dice: Dice): unknown {
  let value = valueOf(of, dice)
  for (let left = TRIES; left > 0; left--) {
    try {
      check(value)
      return value
    } catch (error) {
      if (!(error instanceof Unreadable) || error.reason.type !== 'bad-field') throw error
      value = changed(of, value, error.reason.field.split('.'), dice)
    }
  }
  throw new Error('a format without values')
}

/** With another value for the refused field of a group. A whole new value would take longer. */
function changed(of: Format<unknown>, value: unknown, refused: readonly string[], dice: Dice): unknown {
  const { like } = of
  if (like.is === 'row') return changed(like.of, value, refused, dice)
  if (like.is !== 'group') return valueOf(of, dice)
  const fields = Object.entries(like.of)
  const [key, field] = (bool(dice) && fields.find(([name]) => refused.includes(name))) || dice.pick(fields)
  return { ...(value as object), [key]: valueOf(field, dice) }
}

export function times<T>(count: number, make: (k: number) => T): T[] {
  return Array.from({ length: count }, (_, k) => make(k))
}

export function anyId(dice: Dice): string {
  let id = ''
  for (let left = 1 + dice.below(dice.below(4) === 0 ? 40 : 6); left > 0; left--) id += LETTERS[dice.below(LETTERS.length)]!
  return id
}

/** Numbers of every width that the formats have. */
function number(dice: Dice, most = UINT_MAX): number {
  return Math.floor((most + 1) ** dice.next() - 1)
}

const millis = (dice: Dice): number => (bool(dice) ? number(dice) : dice.next() * 1e9)
const bool = (dice: Dice): boolean => dice.below(2) === 0

function anyCommand(dice: Dice): Command {
  const seq = 1 + number(dice, UINT_MAX - 1)
  return { header: { session: anyId(dice), seq, settled: Math.max(0, seq - 1 - dice.below(4)) }, bytes: dice.bytes(dice.below(20)) }
}

function anyLevels(dice: Dice): Levels {
  const [a, b] = [1 + number(dice, UINT_MAX - 1), 1 + number(dice, UINT_MAX - 1)]
  return { min: Math.min(a, b), max: Math.max(a, b) }
}

function anyConfiguration(dice: Dice): Configuration {
  const ids = [...new Set(times(1 + dice.below(6), () => anyId(dice)))]
  const members = ids.map((node): Member => ({ node, machine: anyId(dice), levels: anyLevels(dice), votes: bool(dice) }))
  const split = 1 + dice.below(members.length)
  return { voters: members.slice(0, split).map((member) => ({ ...member, votes: true })), learners: members.slice(split) }
}

function anyBody(dice: Dice): Body {
  switch (dice.below(8)) {
    case 0:
      return { type: 'noop' }
    case 1:
      return { type: 'level', level: 1 + number(dice, UINT_MAX - 1) }
    case 2:
      return { type: 'checksum', index: 1 + number(dice, UINT_MAX - 1), hash: dice.bytes(dice.below(33)) }
    case 3:
      return { type: 'configuration', configuration: anyConfiguration(dice) }
    default:
      return { type: 'command', command: anyCommand(dice) }
  }
}

/** After `previous`, with terms that rise from `low` to at most `high`. */
export function entriesAfter(dice: Dice, previous: Index, low: Term, high: Term, count: number): readonly Entry[] {
  let term = low
  return times(count, (k) => {
    if (dice.below(3) === 0) term += Math.floor(dice.next() * (high - term + 1))
    return { index: previous + 1 + k, term, time: number(dice), body: anyBody(dice) }
  })
}

function anyAppend(dice: Dice): AppendEntries {
  const term = number(dice)
  const prevLogIndex = dice.below(4) === 0 ? 0 : Math.min(number(dice), UINT_MAX - 100)
  const prevLogTerm = prevLogIndex === 0 ? 0 : Math.floor(dice.next() * (term + 1))
  const entries = entriesAfter(dice, prevLogIndex, prevLogTerm, term, dice.below(4))
  const matches = [...new Set(times(dice.below(6), () => anyId(dice)))].map((node) => [node, number(dice)] as const)
  const where = { from: anyId(dice), to: anyId(dice), term, prevLogIndex, prevLogTerm, entries, leaderCommit: number(dice) }
  const said = { sentAt: millis(dice), matches, pace: number(dice), quiet: entries.length === 0 && bool(dice) }
  return { type: 'AppendEntries', ...where, ...said, ...(bool(dice) ? { rests: true } : {}) }
}

function anyReply(dice: Dice): AppendEntriesReply {
  const prevLogIndex = number(dice)
  const hint = { prevLogIndex, hintIndex: Math.floor(dice.next() * (prevLogIndex + 1)), hintTerm: number(dice) }
  const result = bool(dice) ? ({ success: true, matchIndex: number(dice) } as const) : ({ success: false, ...hint } as const)
  const said = { sentAt: millis(dice), commitIndex: number(dice), result, pace: number(dice), ...(bool(dice) ? { rests: true } : {}) }
  return { type: 'AppendEntriesReply', from: anyId(dice), to: anyId(dice), term: number(dice), ...said }
}

export function anyMessage(dice: Dice): Message {
  return any<Message>(MESSAGES[dice.pick(MESSAGE_TYPES)], dice)
}

export function anyFrame(dice: Dice): { readonly cluster: string; readonly messages: readonly Message[] } {
  return { cluster: Buffer.from(dice.bytes(16)).toString('hex'), messages: times(1 + dice.below(3), () => anyMessage(dice)) }
}

export function anyHello(dice: Dice): Hello {
  return { ...any(HELLO, dice), late: bool(dice) }
}
