/**
 * Fuzzes records and whole journals: valid, damaged, reordered or mixed. The result must be a consistent state or a
 * typed error.
 */
import { describe, expect, test } from 'vitest'
import { recordSum } from '../../shared/wire/hash.ts'
import { decodeRecord, encodeRecord, type RecordContent } from '../../shared/wire/journal-record.ts'
import { beginStart, replay, type Replayed } from '../../shared/wire/journal-replay.ts'
import { RECORDS } from '../wire/samples.ts'
import { mutate, type Prng } from './prng.ts'
import { damaged, outcomeOf, type Fuzzed } from './formats.ts'
import { anyHistory, histories, type History, type Written } from './history.ts'
import { INPUTS, FUZZ_TIMEOUT, rounds, same } from './rounds.ts'

/** Adds a correct checksum, so that only field validation can detect the damage. */
function withChecksum(bytes: Uint8Array): Uint8Array {
  if (bytes.length < 8) return bytes
  const copy = bytes.slice()
  copy.set(recordSum(copy.subarray(8)), 0)
  return copy
}

const RECORD: Fuzzed<RecordContent> = {
  name: 'with a recomputed checksum',
  seed: 31,
  share: 0.5,
  good: Object.values(RECORDS).map((content) => encodeRecord(7, content)),
  decode: (bytes) => decodeRecord(7, bytes),
  encode: (content) => encodeRecord(7, content),
  head: 8,
  fixUp: withChecksum,
  refusals: ['malformed', 'bad-field', 'unknown', 'version'],
}

const TORN: Fuzzed<RecordContent> = {
  ...RECORD,
  name: 'with its original checksum',
  seed: 32,
  share: 0.2,
  fixUp: (bytes) => bytes,
  refusals: ['checksum'],
}

/**
 * The number of journals. Each has about four records and is read three times: unchanged, for a start, and again after
 * it.
 */
const JOURNALS = (INPUTS * 0.3) / 10
const OTHER_JOURNALS = histories(33, 100)

interface Case {
  readonly damage: Damage
  readonly history: History
  readonly records: readonly Written[]
}

const DAMAGES = ['none', 'cut', 'missing', 'swapped', 'twice', 'flipped', 'mended', 'lent', 'retired'] as const
type Damage = (typeof DAMAGES)[number]
/**
 * The kinds of damage that must always be detected, with the expected result. Other damage may be consistent by chance.
 */
const CERTAIN: Readonly<Partial<Record<Damage, string>>> = {
  none: 'accepted',
  missing: 'gap',
  swapped: 'gap',
  twice: 'gap',
  flipped: 'unreadable',
}

function anyCase(prng: Prng): Case {
  const history = anyHistory(prng)
  const damage = prng.pick(DAMAGES)
  const { records } = history
  // There are too few records for this kind of damage.
  if (records.length < 3) return { damage: 'none', history, records }
  return { damage, history, records: damagedBy(damage, records, prng) }
}

function damagedBy(damage: Damage, records: readonly Written[], prng: Prng): readonly Written[] {
  const at = prng.below(records.length)
  const inside = 1 + prng.below(records.length - 2)
  const { number, bytes } = records[at]!
  switch (damage) {
    case 'none':
      return records
    case 'cut':
      return records.slice(0, at)
    case 'missing':
      return records.toSpliced(inside, 1)
    case 'swapped':
      return records.with(inside, records[inside + 1]!).with(inside + 1, records[inside]!)
    case 'twice':
      return records.toSpliced(inside, 0, records[inside]!)
    case 'flipped': {
      const bit = prng.below(bytes.length * 8)
      return records.with(at, { number, bytes: bytes.with(bit >> 3, bytes[bit >> 3]! ^ (1 << (bit & 7))) })
    }
    case 'mended':
      return records.with(at, { number, bytes: withChecksum(mutate(bytes, prng.pick(records).bytes, prng)) })
    case 'lent':
      return records.with(at, { number, bytes: encodeRecord(number, prng.pick(prng.pick(OTHER_JOURNALS).contents)) })
    case 'retired':
      return [...records.slice(0, at), { number, bytes: encodeRecord(number, { kind: 'retired', why: 'removed' }) }]
  }
}

function outcome({ damage, history, records }: Case): string {
  const result = replay(records)
  const started = beginStart('fresh')(records)
  if (started.ok !== result.ok) throw new Error('a start and a replay disagree')
  const actual = result.ok ? 'accepted' : result.error.type
  const certain = CERTAIN[damage]
  if (certain !== undefined && actual !== certain) throw new Error(`${damage}: ${actual}`)
  if (result.ok) checkConsistent(result.value)
  if (started.ok) checkRestart(records, started.value.records, started.value.state)
  if (damage === 'none' && result.ok) {
    const { incarnation, nonce, term, votedFor, commitIndex, entries } = result.value
    if (!same({ incarnation, nonce, term, votedFor, commitIndex, entries }, history.state)) {
      throw new Error('replay gives a different state than was written')
    }
  }
  return actual
}

function checkConsistent({ entries, term, commitIndex }: Replayed): void {
  if (commitIndex > entries.length) throw new Error('commitIndex is beyond the log')
  for (const [k, entry] of entries.entries()) {
    if (entry.index !== k + 1) throw new Error('an entry out of place')
    if (entry.term < (entries[k - 1]?.term ?? 0) || entry.term > term) throw new Error('terms that fall')
  }
}

function checkRestart(before: readonly Written[], added: readonly Uint8Array[], state: Replayed): void {
  const number = before.at(-1)!.number + 1
  const again = replay([...before, ...added.map((bytes, k) => ({ number: number + k, bytes }))])
  if (!again.ok || !same(again.value, state)) throw new Error('the records of a start do not replay to its state')
}

describe('J4 W1: journal fuzzing', () => {
  test.each<Fuzzed<RecordContent>>([RECORD, TORN])(
    'a damaged record $name decodes to a value or a typed error',
    (format) => {
      const times = INPUTS * format.share
      const make = damaged(format)
      const outcomes = rounds(format.seed, times, { make, outcome: (bytes) => outcomeOf(format, bytes) })
      if (times >= 50_000) expect(outcomes.missing(format.refusals)).toEqual([])
      if (format === RECORD) expect(outcomes.of('accepted')).toBeGreaterThan(times / 1_000)
      else expect(outcomes.of('checksum')).toBeGreaterThan(times * 0.9)
    },
    FUZZ_TIMEOUT,
  )

  test(
    'replay detects every missing, swapped, duplicated or corrupted record, and reads an intact journal as written',
    () => {
      let records = 0
      const make = (prng: Prng): Case => {
        const one = anyCase(prng)
        records += one.records.length
        return one
      }
      const outcomes = rounds(34, JOURNALS, { make, outcome })
      expect(outcomes.missing(['empty', 'gap', 'unreadable', 'contradiction', 'retired'])).toEqual([])
      expect(outcomes.of('accepted')).toBeGreaterThan(JOURNALS / 10)
      expect(records).toBeGreaterThan(JOURNALS * 3)
    },
    FUZZ_TIMEOUT,
  )
})
