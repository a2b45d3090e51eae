/** Everything that we may send is read unchanged at the other end. */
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
import { INPUTS, PATIENCE, rounds, same } from './rounds.ts'
import { any, anyFrame, anyHello, anyMessage } from './values.ts'

/** What cores say that keep their whole logs. */
const SAID = MESSAGE_TYPES.filter((type) => !type.startsWith('InstallSnapshot'))

function arrives(sent: unknown, read: Result<unknown, unknown>): void {
  if (!read.ok) throw new Error(`refused: ${JSON.stringify(read.error)}`)
  if (!same(read.value, sent)) throw new Error('arrives as another')
}

describe('W1 W2: every message arrives as it was sent', () => {
  test(
    'messages',
    () => {
      const outcome = (message: Message): string => {
        arrives(message, decodeMessage(encodeMessage(message)))
        return message.type
      }
      const outcomes = rounds(21, INPUTS * 0.6, { make: anyMessage, outcome })
      expect(outcomes.missing(MESSAGE_TYPES)).toEqual([])
    },
    PATIENCE,
  )

  test(
    'frames of several',
    () => {
      const outcome = (frame: ReturnType<typeof anyFrame>): string => {
        arrives({ ...frame, refused: [] }, decodeFrame(encodeFrame(frame.cluster, frame.messages)))
        return 'arrived'
      }
      expect(rounds(22, INPUTS * 0.1, { make: anyFrame, outcome }).of('arrived')).toBe(INPUTS * 0.1)
    },
    PATIENCE,
  )

  test(
    'HELLO',
    () => {
      const outcome = (hello: ReturnType<typeof anyHello>): string => {
        arrives(hello, decodeHello(encodeHello(hello)))
        return hello.cluster === null ? 'looking' : 'member'
      }
      const outcomes = rounds(23, INPUTS * 0.15, { make: anyHello, outcome })
      expect(outcomes.missing(['looking', 'member'])).toEqual([])
    },
    PATIENCE,
  )

  test(
    'reports',
    () => {
      const outcome = (report: Report): string => {
        arrives(report, decodeReport(encodeReport(report)))
        return report.nodes.length === 0 ? 'empty' : 'of some'
      }
      expect(rounds(24, INPUTS * 0.15, { make: (prng) => any(REPORT, prng), outcome }).missing(['empty', 'of some'])).toEqual([])
    },
    PATIENCE,
  )

  test(
    'records of a journal, under their own number only',
    () => {
      const make = (prng: Prng): RecordContent => any<RecordContent>(prng.pick(Object.values(RECORDS)), prng)
      const outcome = (content: RecordContent): string => {
        const bytes = encodeRecord(7, content)
        arrives(content, decodeRecord(7, bytes))
        if (decodeRecord(8, bytes).ok) throw new Error('read under another number')
        if (bytes.buffer.byteLength !== bytes.length) throw new Error('a view of a larger buffer')
        return content.kind
      }
      expect(rounds(25, INPUTS * 0.05, { make, outcome }).missing(Object.keys(RECORDS))).toEqual([])
    },
    PATIENCE,
  )

  test(
    'everything that cores say to each other while members come, go and crash',
    () => {
      const said = new Map<string, number>()
      for (let seed = 1; seed <= 20; seed++) {
        const simulation = { voters: ['a', 'b', 'c', 'd', 'e'], learners: ['f'], steps: 1_000, changes: true, farewells: true }
        for (const message of walk(seed, simulation).network.sent) {
          arrives(message, decodeMessage(encodeMessage(message)))
          said.set(message.type, (said.get(message.type) ?? 0) + 1)
        }
      }
      expect(SAID.filter((type) => !said.has(type))).toEqual([])
    },
    PATIENCE,
  )
})
