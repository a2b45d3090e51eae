/** Round-trip fuzzing: every valid value decodes to what was encoded. */
import { describe, expect, test } from 'vitest'
import type { Message } from '../../shared/raft/messages.ts'
import { decodeFrame, encodeFrame } from '../../shared/wire/envelope.ts'
import { decodeHello, encodeHello } from '../../shared/wire/hello.ts'
import { decodeMessage, encodeMessage, MESSAGE_TYPES } from '../../shared/wire/messages.ts'
import { decodeRecord, encodeRecord, RECORDS, type RecordContent } from '../../shared/wire/journal-record.ts'
import { decodeReport, encodeReport, REPORT, type Report } from '../../shared/wire/report.ts'
import type { Result } from '../../shared/wire/result.ts'
import { walk } from '../support/cluster-walk.ts'
import type { Prng } from './prng.ts'
import { INPUTS, FUZZ_TIMEOUT, rounds, same } from './rounds.ts'
import { any, anyFrame, anyHello, anyMessage } from './values.ts'

/** The message types that nodes send when they never compact their logs. */
const EXPECTED_TYPES = MESSAGE_TYPES.filter((type) => !type.startsWith('InstallSnapshot'))

function expectRoundTrip(sent: unknown, read: Result<unknown, unknown>): void {
  if (!read.ok) throw new Error(`refused: ${JSON.stringify(read.error)}`)
  if (!same(read.value, sent)) throw new Error('the value changed in a round trip')
}

describe('W1 W2: round-trip fuzzing', () => {
  test(
    'random messages of every type survive a round trip',
    () => {
      const outcome = (message: Message): string => {
        expectRoundTrip(message, decodeMessage(encodeMessage(message)))
        return message.type
      }
      const outcomes = rounds(21, INPUTS * 0.6, { make: anyMessage, outcome })
      expect(outcomes.missing(MESSAGE_TYPES)).toEqual([])
    },
    FUZZ_TIMEOUT,
  )

  test(
    'random frames with several messages survive a round trip',
    () => {
      const outcome = (frame: ReturnType<typeof anyFrame>): string => {
        expectRoundTrip({ ...frame, refused: [] }, decodeFrame(encodeFrame(frame.cluster, frame.messages)))
        return 'arrived'
      }
      expect(rounds(22, INPUTS * 0.1, { make: anyFrame, outcome }).of('arrived')).toBe(INPUTS * 0.1)
    },
    FUZZ_TIMEOUT,
  )

  test(
    'random HELLOs survive a round trip',
    () => {
      const outcome = (hello: ReturnType<typeof anyHello>): string => {
        expectRoundTrip(hello, decodeHello(encodeHello(hello)))
        return hello.cluster === null ? 'looking' : 'member'
      }
      const outcomes = rounds(23, INPUTS * 0.15, { make: anyHello, outcome })
      expect(outcomes.missing(['looking', 'member'])).toEqual([])
    },
    FUZZ_TIMEOUT,
  )

  test(
    'random reports survive a round trip',
    () => {
      const outcome = (report: Report): string => {
        expectRoundTrip(report, decodeReport(encodeReport(report)))
        return report.nodes.length === 0 ? 'empty' : 'of some'
      }
      expect(
        rounds(24, INPUTS * 0.15, { make: (prng) => any(REPORT, prng), outcome }).missing(['empty', 'of some']),
      ).toEqual([])
    },
    FUZZ_TIMEOUT,
  )

  test(
    'random journal records survive a round trip, and fail to decode under another record number',
    () => {
      const make = (prng: Prng): RecordContent => any<RecordContent>(prng.pick(Object.values(RECORDS)), prng)
      const outcome = (content: RecordContent): string => {
        const bytes = encodeRecord(7, content)
        expectRoundTrip(content, decodeRecord(7, bytes))
        if (decodeRecord(8, bytes).ok) throw new Error('read under another number')
        if (bytes.buffer.byteLength !== bytes.length) throw new Error('a view of a larger buffer')
        return content.kind
      }
      expect(rounds(25, INPUTS * 0.05, { make, outcome }).missing(Object.keys(RECORDS))).toEqual([])
    },
    FUZZ_TIMEOUT,
  )

  test(
    'every message from simulations with membership changes and crashes survives a round trip',
    () => {
      const counts = new Map<string, number>()
      for (let seed = 1; seed <= 20; seed++) {
        const simulation = {
          voters: ['a', 'b', 'c', 'd', 'e'],
          learners: ['f'],
          steps: 1_000,
          changes: true,
          farewells: true,
        }
        for (const message of walk(seed, simulation).network.sent) {
          expectRoundTrip(message, decodeMessage(encodeMessage(message)))
          counts.set(message.type, (counts.get(message.type) ?? 0) + 1)
        }
      }
      expect(EXPECTED_TYPES.filter((type) => !counts.has(type))).toEqual([])
    },
    FUZZ_TIMEOUT,
  )
})
