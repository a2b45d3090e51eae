/**
 * Golden bytes for every format. If one of these changes, the format needs a new version, and the old one must still be
 * readable.
 */
import { describe, expect, test } from 'vitest'
import { decodeBroadcast, encodeBroadcast } from '../../shared/wire/broadcast-frame.ts'
import { decodeClock, encodeClock } from '../../shared/wire/clock-frame.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { decodeChecksum, encodeChecksum } from '../../shared/wire/checksum-frame.ts'
import { decodeEditing, encodeEditing } from '../../shared/wire/caret-frame.ts'
import { compactFrame, expandFrame } from '../../shared/wire/compact-frame.ts'
import { decodeFrame, encodeFrame } from '../../shared/wire/envelope.ts'
import { decodeHello, encodeHello } from '../../shared/wire/hello.ts'
import { decodeMessage, encodeMessage } from '../../shared/wire/messages.ts'
import { decodeRecord, encodeRecord } from '../../shared/wire/journal-record.ts'
import {
  decodeFaults,
  decodeSeen,
  decodeWatch,
  encodeFaults,
  encodeSeen,
  encodeWatch,
} from '../../shared/wire/trace-frames.ts'
import { decodeReadReply, encodeReadReply, encodeReadRequest } from '../../shared/wire/join-read.ts'
import { decodeLogChunk, encodeLogChunk, encodeLogRequest, packLog } from '../../shared/wire/log-transfer.ts'
import { decodeBorrow, decodeLend, encodeBorrow, encodeLend } from '../../shared/wire/state-transfer.ts'
import { decodeReport, encodeReport } from '../../shared/wire/report.ts'
import {
  ADDRESS,
  APPEND_WITH_IDS,
  CHECKSUM,
  CLUSTER,
  EDITING,
  FAULTS,
  HELLO,
  LEND,
  MESSAGES,
  RECORDS,
  REPORT,
  SEEN,
  WATCH,
} from './samples.ts'

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex')
const unhex = (text: string): Uint8Array => Uint8Array.from(Buffer.from(text, 'hex'))

const GOLDEN_BORROW = '029402c410000102030405060708090a0b0c0d0e0f09cd012c'
const GOLDEN_LEND =
  '039c02c410000102030405060708090a0b0c0d0e0f09050702c4030102039292a26e3192a27031a341646192a26e32c003cf000001a0c4506c0904929195a26e31a36d6e310102c390'
const GOLDEN_BORROW_1 = '029401c410000102030405060708090a0b0c0d0e0f09cd012c'
const GOLDEN_LEND_1 = '039801c410000102030405060708090a0b0c0d0e0f09050702c4030102039292a26e3192a27031a341646192a26e32c0'

const GOLDEN_WATCH = '049301c410000102030405060708090a0b0c0d0e0fcd012c'
const GOLDEN_SEEN =
  '059601c410000102030405060708090a0b0c0d0e0f02cb40934a000000000094a161a162a163a178949600cd04ce00919701010003a4766f74650002919702000103a4313233300100dc001200030103020003000492000105c006920592940202a6736573733a37a4526f7065940300c0a0070508930001029600cd04cf0390909403c005cb4095e200000000009501cd04d000a6736573733a38a44b6974659302cd04d103'
const GOLDEN_FAULTS = '069701c410000102030405060708090a0b0c0d0e0fa3416e6191a474616232c2ccfa0a'
const GOLDEN_EDITING = '079301c410000102030405060708090a0b0c0d0e0f92a6736573732e37cd012c'
const GOLDEN_NOT_EDITING = '079301c410000102030405060708090a0b0c0d0e0fc0'

const GOLDEN_MESSAGES: Readonly<Record<string, string>> = {
  'RequestVote by timeout': '9800a161a16203c300cd012c02',
  'RequestVote by transfer': '9800a161a16203c2010000',
  'RequestVote, leader gone': '9800a161a16203c2020702',
  RequestVoteReply: '9701a161a16203c2c303',
  'AppendEntries with one of each kind':
    '9b02a161a16203000004cb40934a00000000009599010101cf000001a0c4506c01a00000929295a161a26d610102c395a162a26d620102c39195a163a26d630102c2c099010301cf000001a0c4506c02a0000001c099010201cf000001a0c4506c03a4736573730503c40109c099010002cf000001a0c4506c04a00000c0c099010402cf000001a0c4506c05a000009204c402cafec094a16105a16200cd0258',
  'AppendEntries with a pace': '9b02a161a16203050204cb40934a00000000009090cd0258',
  'AppendEntries, quiet': '9c02a161a16203050204cb40934a00000000009090cd0258c3',
  'AppendEntries at rest': '9d02a161a16203050204cb40934a00000000009090cd0258c2c3',
  'AppendEntriesReply at rest': '9903a161a1620301049105cc96c3',
  'AppendEntriesReply, it matches': '9803a161a16203cb40934a0000000000049105cc96',
  'AppendEntriesReply, rejected with a hint': '9803a161a16203010493090602cc96',
  'AppendEntriesReply with a pace': '9803a161a1620301049105cc96',
  TimeoutNow: '9404a161a16203',
  Propose: '9505a161a162039295a4736573730100c403010203c095a4736573730201c403010203c0',
  ProposeRefused: '9806a161a16203a473657373040102',
  ReadIndex: '9508a161a16203cd012c',
  'ReadIndexReply with an index': '9609a161a16203cd012c04',
  'ReadIndexReply without an index': '9609a161a16203cd012cc0',
  'InstallSnapshot, a chunk':
    '9e0aa161a16203cb40934a00000000000502cf000001a0c4506c0501929195a161a26d610102c39195a163a26d630102c204cf000800000000000702c402cafe',
  'InstallSnapshot, a progress probe':
    '9e0aa161a16203cb40934a00000000000502cf000001a0c4506c0501929195a161a26d610102c39195a163a26d630102c204cf000800000000000700c400',
  InstallSnapshotReply: '970ba161a16203cb40934a00000000000502',
  'Farewell of a follower': '9707a161a1620392a1610290c0',
  'Farewell of a leader':
    '9707a161a1620394a16102a1780192a162a1639b02a161a16203020104cb40934a00000000009399010201cf000001a0c4506c03a4736573730503c40109c099010002cf000001a0c4506c04a00000c0c099010402cf000001a0c4506c05a000009204c402cafec090cd0258',
}

const GOLDEN_RECORDS: Readonly<Record<string, string>> = {
  birth:
    '000594572185b3659d010001c410000102030405060708090a0b0c0d0e0fa161a46d616368cf000001a0c4506c0001a26e3101c0029299010101cf000001a0c4506c01a00000929295a161a26d610102c395a162a26d620102c39195a163a26d630102c2c099010301cf000001a0c4506c02a0000001c0',
  start: '000189d90fec6f559507010102a26e32',
  save: '0009d7ebcbd6783b9807020102a16202039399010201cf000001a0c4506c03a4736573730503c40109c099010002cf000001a0c4506c04a00000c0c099010402cf000001a0c4506c05a000009204c402cafec0',
  hint: '000d9b01968d98ce9407030105',
  base: '000dc7f81fc48d459e070401c410000102030405060708090a0b0c0d0e0fa161a46d616368cf000001a0c4506c0003a26e3302a16205cd012c9599010101cf000001a0c4506c01a00000929295a161a26d610102c395a162a26d620102c39195a163a26d630102c2c099010301cf000001a0c4506c02a0000001c099010201cf000001a0c4506c03a4736573730503c40109c099010002cf000001a0c4506c04a00000c0c099010402cf000001a0c4506c05a000009204c402cafec0',
  retired: '000befff7a6ad24994070501a772656d6f766564',
  compacted:
    '000942df3201f311dc0017070601c410000102030405060708090a0b0c0d0e0fa161a46d616368cf000001a0c4506c0003a26e3302a16205cd012c0301cf000001a0c4506c030502cf000001a0c4506c0501929195a161a26d610102c39195a163a26d630102c204cf0008000000000007',
  piece: '000ccaac7bab846594070701c402cafe',
}

const GOLDEN_FRAME = '0001000102030405060708090a0b0c0d0e0f000000000d9800a161a16203c300cd012c0200000000079404a161a16203'
const GOLDEN_COMPACT_FRAME =
  '000223eadf51848c0f4301289b02c103c10403050204cb40934a00000000009299010203cf000001a0c4506c06bf74315fc101d4d4d4d4d4d4d4d4d4d4d4d4d4d40100c402c10001c099010203cf000001a0c4506c07bf74315fc1050200c402c10002c096c10305c10405c102c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c305cc96'
const GOLDEN_HELLO =
  '9e010101a5302e312e30c410000102030405060708090a0b0c0d0e0fa474616231a46d616368a470657273a95a6fc3ab20f09f909ac301019293a16102a26e3193a17801a26e32c2'
const GOLDEN_REPORT = '019301c410000102030405060708090a0b0c0d0e0f9296a1610303a161050496a1780103c0cd012c04'
const GOLDEN_COMMAND = '920193a3616464a46d696c6bc0'

describe('golden encodings', () => {
  test('every sample message and record has golden bytes', () => {
    expect(Object.keys(GOLDEN_MESSAGES)).toEqual(Object.keys(MESSAGES))
    expect(Object.keys(GOLDEN_RECORDS)).toEqual(Object.keys(RECORDS))
  })

  test.each(Object.entries(MESSAGES))('the message "%s" matches its golden bytes', (name, message) => {
    expect(hex(encodeMessage(message))).toBe(GOLDEN_MESSAGES[name])
    expect(decodeMessage(unhex(GOLDEN_MESSAGES[name]!))).toEqual({ ok: true, value: message })
  })

  test.each(Object.entries(RECORDS))('the %s record matches its golden bytes', (name, content) => {
    const number = name === 'birth' ? 1 : 7
    expect(hex(encodeRecord(number, content))).toBe(GOLDEN_RECORDS[name])
    expect(decodeRecord(number, unhex(GOLDEN_RECORDS[name]!))).toEqual({ ok: true, value: content })
  })

  test('a frame with a RequestVote and a TimeoutNow matches its golden bytes', () => {
    const messages = [MESSAGES['RequestVote by timeout']!, MESSAGES['TimeoutNow']!]
    expect(hex(encodeFrame(CLUSTER, messages))).toBe(GOLDEN_FRAME)
    expect(decodeFrame(unhex(GOLDEN_FRAME))).toEqual({ ok: true, value: { cluster: CLUSTER, messages, refused: [] } })
  })

  test('a compact frame with every escape matches its golden bytes', () => {
    const plain = encodeFrame(CLUSTER, [APPEND_WITH_IDS])
    expect(hex(compactFrame(plain, ADDRESS))).toBe(GOLDEN_COMPACT_FRAME)
    expect(expandFrame(unhex(GOLDEN_COMPACT_FRAME), [ADDRESS])).toEqual({ ok: true, value: plain })
  })

  test('HELLO matches its golden bytes', () => {
    expect(hex(encodeHello(HELLO))).toBe(GOLDEN_HELLO)
    expect(decodeHello(unhex(GOLDEN_HELLO))).toEqual({ ok: true, value: HELLO })
  })

  test('a report matches its golden bytes', () => {
    expect(hex(encodeReport(REPORT))).toBe(GOLDEN_REPORT)
    expect(decodeReport(unhex(GOLDEN_REPORT))).toEqual({ ok: true, value: REPORT })
  })

  test('borrow and lend frames match their golden bytes', () => {
    const borrow = { cluster: CLUSTER, index: 9, offset: 300 }
    expect(hex(encodeBorrow(borrow))).toBe(GOLDEN_BORROW)
    expect(decodeBorrow(unhex(GOLDEN_BORROW))).toEqual({ ok: true, value: borrow })
    expect(hex(encodeLend(LEND))).toBe(GOLDEN_LEND)
    expect(decodeLend(unhex(GOLDEN_LEND))).toEqual({ ok: true, value: LEND })
  })

  test("a newcomer's read request and its reply match their golden bytes", () => {
    const reply = { cluster: LEND.cluster, index: 7, time: 300, heldMs: 2 }
    const golden = '0d9501c410000102030405060708090a0b0c0d0e0f07cd012c02'
    expect([hex(encodeReadRequest({})), hex(encodeReadReply(reply))]).toEqual(['0c9101', golden])
    expect(decodeReadReply(unhex(golden))).toEqual({ ok: true, value: reply })
  })

  test('log requests and log chunks match their golden bytes', () => {
    const bytes = packLog({ snapshot: null, entries: [{ index: 1, term: 2, time: 3, body: { type: 'noop' } }] })
    const chunk = { cluster: LEND.cluster, size: bytes.length, offset: 0, bytes }
    const golden = '0a9501c410000102030405060708090a0b0c0d0e0f0d00c40d92919901000203a00000c0c0c0'
    expect([hex(encodeLogRequest({})), hex(encodeLogChunk(chunk))]).toEqual(['099101', golden])
    expect(decodeLogChunk(unhex(golden))).toEqual({ ok: true, value: chunk })
  })

  test('broadcast frames match their golden bytes', () => {
    const batch = [unhex('37'), unhex('7b7d')]
    expect(hex(encodeBroadcast(batch))).toBe('0e920192c40137c4027b7d')
    expect(decodeBroadcast(unhex('0e920192c40137c4027b7d'))).toEqual({ ok: true, value: batch })
  })

  test('clock frames match their golden bytes', () => {
    const reply = { request: 7, time: 300 }
    expect([hex(encodeClock({ request: 7, time: null })), hex(encodeClock(reply))]).toEqual([
      '0b930107c0',
      '0b930107cd012c',
    ])
    expect(decodeClock(unhex('0b930107cd012c'))).toEqual({ ok: true, value: reply })
  })

  test('borrow and lend frames of version 1 are refused', () => {
    const refusal = { ok: false, error: { type: 'version', got: 1 } }
    expect([decodeBorrow(unhex(GOLDEN_BORROW_1)), decodeLend(unhex(GOLDEN_LEND_1))]).toEqual([refusal, refusal])
  })

  test('the watch, seen and faults frames of cluster panels match their golden bytes', () => {
    expect(hex(encodeWatch(WATCH))).toBe(GOLDEN_WATCH)
    expect(decodeWatch(unhex(GOLDEN_WATCH))).toEqual({ ok: true, value: WATCH })
    expect(hex(encodeSeen(SEEN))).toBe(GOLDEN_SEEN)
    expect(decodeSeen(unhex(GOLDEN_SEEN))).toEqual({ ok: true, value: SEEN })
    expect(hex(encodeFaults(FAULTS))).toBe(GOLDEN_FAULTS)
    expect(decodeFaults(unhex(GOLDEN_FAULTS))).toEqual({ ok: true, value: FAULTS })
  })

  test('caret frames match their golden bytes', () => {
    const noCaret = { cluster: CLUSTER, caret: null }
    expect(hex(encodeEditing(EDITING))).toBe(GOLDEN_EDITING)
    expect(decodeEditing(unhex(GOLDEN_EDITING))).toEqual({ ok: true, value: EDITING })
    expect(hex(encodeEditing(noCaret))).toBe(GOLDEN_NOT_EDITING)
    expect(decodeEditing(unhex(GOLDEN_NOT_EDITING))).toEqual({ ok: true, value: noCaret })
  })

  test.each([
    ['request', { ...CHECKSUM, hash: null }, '089401c410000102030405060708090a0b0c0d0e0fcd012cc0'],
    ['answer', CHECKSUM, '089401c410000102030405060708090a0b0c0d0e0fcd012cc4080102030405060708'],
  ])('a checksum %s matches its golden bytes', (_, frame, golden) => {
    expect(hex(encodeChecksum(frame))).toBe(golden)
    expect(decodeChecksum(unhex(golden))).toEqual({ ok: true, value: frame })
  })

  test('an AppendEntries probe ends with quiet, rests and prevLogTime', () => {
    const addressed = {
      type: 'AppendEntries',
      from: 'a',
      to: 'b',
      term: 3,
      sentAt: 0,
      pace: 150,
      quiet: false,
    } as const
    const heartbeat = { ...addressed, prevLogIndex: 7, prevLogTerm: 2, leaderCommit: 6, entries: [], matches: [] }
    const probe = { ...heartbeat, prevLogTime: 300 }
    expect(hex(encodeMessage(probe))).toBe('9e02a161a16203070206009090cc96c2c2cd012c')
    expect(decodeMessage(encodeMessage(probe))).toEqual({ ok: true, value: probe })
  })

  test('a packed command matches its golden bytes', () => {
    expect(hex(packCommand(['add', 'milk', null]))).toBe(GOLDEN_COMMAND)
  })
})
