import { isDeepStrictEqual } from 'node:util'
import { describe, expect, test } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import type { Message, Propose } from '../../shared/raft/messages.ts'
import { decodeFrame, encodeFrame, encodeFrames, frameKind } from '../../shared/wire/envelope.ts'
import { encodeMessage } from '../../shared/wire/messages.ts'
import { decodeReport, encodeReport } from '../../shared/wire/report.ts'
import { APPEND, CLUSTER, command, entry, MESSAGES, REPORT } from './samples.ts'

const all = Object.values(MESSAGES)
// Compared with isDeepStrictEqual, because toEqual takes minutes for megabytes.
const size = LIMITS.entryBytes - 100

/** Decodes these frames in order and returns their messages. */
function decodeAll(frames: readonly Uint8Array[]): Message[] {
  return frames.flatMap((bytes) => {
    expect(bytes.length).toBeLessThanOrEqual(LIMITS.messageBytes)
    const frame = decodeFrame(bytes)
    if (!frame.ok) throw new Error(JSON.stringify(frame.error))
    expect(frame.value).toMatchObject({ cluster: CLUSTER, refused: [] })
    return [...frame.value.messages]
  })
}

describe('message frames', () => {
  test('one frame carries several messages in order', () => {
    const [frame, ...more] = encodeFrames(CLUSTER, all)
    expect(more).toEqual([])
    expect(decodeFrame(frame!)).toEqual({ ok: true, value: { cluster: CLUSTER, messages: all, refused: [] } })
    expect(frame).toEqual(encodeFrame(CLUSTER, all))
  })

  test('no frame is produced for an empty list of messages', () => {
    expect(encodeFrames(CLUSTER, [])).toEqual([])
  })

  test('messages that exceed LIMITS.messageBytes are split over several frames, in order', () => {
    const appends = Array.from({ length: 600 }, (_, k) => {
      return { ...APPEND, entries: [entry(1, 1, command(1, new Uint8Array(size)))], leaderCommit: k }
    })
    const frames = encodeFrames(CLUSTER, appends)
    expect(frames.length).toBe(3)
    expect(isDeepStrictEqual(decodeAll(frames), appends)).toBe(true)
  })

  test('an oversized Propose is split into several, in order of seq', () => {
    const propose: Propose = {
      type: 'Propose',
      from: 'a',
      to: 'b',
      term: 3,
      commands: Array.from(
        { length: LIMITS.proposalsInFlight },
        (_, k) => command(k + 1, new Uint8Array(size)).command,
      ),
    }
    const arrived = decodeAll(encodeFrames(CLUSTER, [propose]))
    expect(arrived.length).toBeGreaterThan(1)
    const commands = arrived.flatMap((message) => (message.type === 'Propose' ? message.commands : []))
    expect(isDeepStrictEqual(commands, propose.commands)).toBe(true)
  })

  test('W3: a message of an unknown type is rejected without affecting the others in its frame', () => {
    const strange = encodeMessage(MESSAGES['TimeoutNow']!)
    strange[1] = 99
    const frame = encodeFrame(CLUSTER, [MESSAGES['RequestVoteReply']!, MESSAGES['TimeoutNow']!, APPEND])
    const at = Buffer.from(frame).indexOf(Buffer.from(encodeMessage(MESSAGES['TimeoutNow']!)))
    frame.set(strange, at)
    expect(decodeFrame(frame)).toMatchObject({
      ok: true,
      value: {
        messages: [{ type: 'RequestVoteReply' }, { type: 'AppendEntries' }],
        refused: [{ type: 'unknown', what: 'message', got: 99 }],
      },
    })
  })

  test.each<[string, (frame: Uint8Array) => Uint8Array, unknown]>([
    ['of no bytes', () => new Uint8Array(0), { type: 'malformed', why: 'cut short' }],
    ['that is truncated in its header', (frame) => frame.subarray(0, 17), { type: 'malformed', why: 'cut short' }],
    ['that is truncated in a message', (frame) => frame.subarray(0, -1), { type: 'malformed', why: 'cut short' }],
    ['that is truncated in a length field', (frame) => frame.subarray(0, 21), { type: 'malformed', why: 'cut short' }],
    ['of a report', (frame) => frame.with(0, 1), { type: 'unknown', what: 'frame', got: 1 }],
    ['of an unknown kind', (frame) => frame.with(0, 2), { type: 'unknown', what: 'frame', got: 2 }],
    ['of a newer version', (frame) => frame.with(1, 2), { type: 'version', got: 2 }],
    ['with something else before a message', (frame) => frame.with(18, 1), { type: 'malformed', why: 'no message' }],
    ['with a message of four gigabytes', (frame) => frame.with(19, 255), { type: 'malformed', why: 'cut short' }],
    [
      'above LIMITS.messageBytes',
      () => new Uint8Array(LIMITS.messageBytes + 1),
      { type: 'too-large', bytes: LIMITS.messageBytes + 1, limit: LIMITS.messageBytes },
    ],
  ])('a frame %s is rejected', (_, change, error) => {
    expect(decodeFrame(change(encodeFrame(CLUSTER, [APPEND])))).toEqual({ ok: false, error })
  })

  test('a frame with more than 64 unreadable messages is rejected as a whole', () => {
    const head = encodeFrame(CLUSTER, [])
    const empty = (count: number): Uint8Array => Uint8Array.from([...head, ...new Uint8Array(5 * count)])
    const allowed = decodeFrame(empty(64))
    expect(allowed.ok && allowed.value.refused.length).toBe(64)
    expect(decodeFrame(empty(65))).toEqual({ ok: false, error: { type: 'malformed', why: 'little that can be read' } })
  })

  test('the first byte distinguishes a message frame from a report', () => {
    expect(frameKind(encodeFrame(CLUSTER, all))).toBe('messages')
    expect(frameKind(encodeReport(REPORT))).toBe('report')
    expect(frameKind(Uint8Array.of(255))).toBe(null)
    expect(frameKind(new Uint8Array(0))).toBe(null)
    expect(decodeReport(encodeFrame(CLUSTER, all))).toEqual({
      ok: false,
      error: { type: 'unknown', what: 'frame', got: 0 },
    })
  })

  test('encoding a frame throws for an invalid cluster id', () => {
    expect(() => encodeFrame('00', all)).toThrow('32 hexadecimal digits')
    expect(() => encodeFrame('G'.repeat(32), all)).toThrow('lower case hexadecimal')
  })
})
