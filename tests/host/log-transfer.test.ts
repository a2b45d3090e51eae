/** I10: which peer a newcomer asks for its log, how it handles invalid replies, and when a peer declines. */
import { describe, expect, test } from 'vitest'
import { TIMES } from '../../shared/limits.ts'
import { hashOf } from '../../shared/raft/hash.ts'
import type { Entry } from '../../shared/raft/types.ts'
import {
  decodeLogChunk,
  decodeLogRequest,
  encodeLogChunk,
  encodeLogRequest,
  packLog,
  unpackLog,
} from '../../shared/wire/log-transfer.ts'
import type { CommittedLog, LogChunk } from '../../shared/wire/log-transfer.ts'
import { CLUSTER, first, HostFixture, OTHER, voter } from './fixture.ts'

const LOG: CommittedLog = { snapshot: null, entries: voter('n1').entries }
const PACKED = packLog(LOG)
const DECLINED = { size: 0, bytes: new Uint8Array(0) }

class Newcomer extends HostFixture {
  result: CommittedLog | null | 'pending' = 'pending'
  readonly askedEarly: string[] = []

  inRoomWith(...tabs: readonly string[]): this {
    this.host.options.transport.sendEarly = (_, except) => {
      this.askedEarly.push(tabs.find((tab) => !except?.has(tab))!)
      return this.askedEarly.at(-1)!
    }
    return this
  }

  start(): this {
    void this.host.logFetcher.fetch().then((log) => (this.result = log))
    return this
  }

  meet(tab: string, fields: Partial<Parameters<HostFixture['sendHello']>[1]> = {}): this {
    this.sendHello(tab, { cluster: CLUSTER, hosted: [first(`node-${tab}`)], led: true, ...fields })
    return this
  }

  async receiveChunk(tab: string, fields: Partial<LogChunk> = {}): Promise<void> {
    this.listener.message(
      tab,
      encodeLogChunk({ cluster: CLUSTER, size: PACKED.length, offset: 0, bytes: PACKED, ...fields }),
    )
    await this.pass(0)
  }

  get requests(): number {
    return this.sent.filter((frame) => decodeLogRequest(frame).ok).length
  }
}

describe('I10: a newcomer', () => {
  test('waits for a chunk for as long as its fragments arrive', async () => {
    const newcomer = new Newcomer().start().meet('a')
    for (let k = 0; k < 5; k++) {
      newcomer.fragments++
      await newcomer.pass(TIMES.resend)
    }
    expect(newcomer.result).toBe('pending')
    await newcomer.pass(TIMES.resend)
    expect(newcomer.result).toBeNull()
  })

  test('asks one peer that has a leader, and ignores chunks from others', async () => {
    const newcomer = new Newcomer().start().meet('a').meet('b')
    await newcomer.receiveChunk('b')
    expect([newcomer.requests, newcomer.result]).toEqual([1, 'pending'])
    await newcomer.receiveChunk('a', { bytes: PACKED.subarray(0, 5) })
    await newcomer.receiveChunk('a', { offset: 5, bytes: PACKED.subarray(5) })
    expect(newcomer.result).toEqual(LOG)
  })

  test('does not ask or wait for a peer that has no leader', async () => {
    const newcomer = new Newcomer().start().meet('a', { led: false })
    await newcomer.pass(0)
    expect([newcomer.requests, newcomer.result]).toEqual([0, null])
  })

  test.each([
    ['a refusal', DECLINED, {}],
    ['a chunk of another cluster', { cluster: OTHER }, { 'log: another cluster': 1 }],
    ['a chunk out of order', { offset: 1, bytes: PACKED.subarray(1) }, { 'log: out of order': 1 }],
    ['a log that cannot be read', { size: 1, bytes: Uint8Array.of(1) }, { 'log: bad-field': 1 }],
  ])('asks the next peer at once after %s, and then joins without a log', async (_, fields, counts) => {
    const newcomer = new Newcomer().start().meet('a').meet('b')
    await newcomer.receiveChunk('a', fields)
    expect([newcomer.requests, newcomer.result, newcomer.host.frames.counts]).toEqual([2, 'pending', counts])
    await newcomer.receiveChunk('b', DECLINED)
    expect(newcomer.result).toBe(null)
  })

  test('sends its early request to a second tab if the first is silent, and keeps one request for a peer', async () => {
    const newcomer = new Newcomer().inRoomWith('a', 'b', 'c').start()
    await newcomer.pass(3 * TIMES.resend)
    expect([newcomer.askedEarly, newcomer.meet('c').requests]).toEqual([['a', 'b'], 1])
  })

  test("takes the reply to its early request although another peer's link came up first", async () => {
    const newcomer = new Newcomer().inRoomWith('a', 'b').start().meet('b').meet('a')
    await newcomer.receiveChunk('a')
    expect(newcomer.result).toEqual(LOG)
  })

  test('gives up on a silent peer', async () => {
    const newcomer = new Newcomer().start().meet('a')
    await newcomer.pass(TIMES.resend)
    expect(newcomer.result).toBe(null)
  })

  test('asks again when a direct link replaces the relayed one, but not for ever', async () => {
    const newcomer = new Newcomer().start().meet('a')
    for (const expected of [
      [2, 'pending'],
      [3, 'pending'],
      [3, null],
    ]) {
      newcomer.listener.down('a')
      await newcomer.meet('a').pass(0)
      expect([newcomer.requests, newcomer.result]).toEqual(expected)
    }
  })
})

describe('I10b: a member', () => {
  const noop = (index: number): Entry => ({ index, term: 1, time: 0, body: { type: 'noop' } })

  /**
   * A follower that got entries 2 and 3 from its leader, of which 2 is committed. The leader's log is on a majority up
   * to `matched`.
   */
  async function follower(matched: number): Promise<HostFixture> {
    const member = new HostFixture('n1')
    member.connect('leader', CLUSTER, first('n2'))
    const matches = [
      ['n1', 1],
      ['n2', matched],
      ['n3', matched],
    ] as const
    const append = { term: 1, prevLogIndex: 1, prevLogTerm: 1, entries: [noop(2), noop(3)], leaderCommit: 2, matches }
    await member.receive('leader', {
      type: 'AppendEntries',
      from: 'n2',
      to: 'n1',
      sentAt: 0,
      pace: 0,
      quiet: false,
      ...append,
    })
    return member
  }

  function replyOf(member: HostFixture): CommittedLog | 'declined' | 'unreadable' {
    member.connect('new', null)
    member.listener.message('new', encodeLogRequest({}))
    const chunk = decodeLogChunk(member.sent.at(-1)!)
    if (chunk.ok && chunk.value.size === 0) return 'declined'
    const log = chunk.ok ? unpackLog(chunk.value.bytes) : chunk
    return log.ok ? log.value : 'unreadable'
  }

  test('sends its committed entries and no others', async () => {
    expect(replyOf(await follower(2))).toEqual({ snapshot: null, entries: [...LOG.entries, noop(2)] })
  })

  test('declines while it is catching up', async () => {
    expect(replyOf(await follower(9))).toBe('declined')
  })

  test('declines without a leader, and without a node', () => {
    expect([replyOf(new HostFixture('n1')), replyOf(new HostFixture())]).toEqual(['declined', 'declined'])
  })

  test("declines if the newcomer's build cannot read the log", async () => {
    const member = await follower(2)
    member.replica.level = 2
    expect(replyOf(member)).toBe('declined')
  })
})

test('I10: a packed log with a snapshot is read back, unless the hash of the snapshot is wrong', () => {
  const [{ body }] = LOG.entries as [Entry]
  if (body.type !== 'configuration') throw new Error('the first entry is no configuration')
  const bytes = Uint8Array.of(1, 2, 3)
  const snapshot = {
    index: 7,
    term: 2,
    time: 5,
    configuration: { index: 1, configuration: body.configuration },
    bytes,
    hash: hashOf(bytes),
  }
  const log: CommittedLog = { snapshot, entries: [{ index: 8, term: 3, time: 6, body: { type: 'noop' } }] }
  expect(unpackLog(packLog(log))).toEqual({ ok: true, value: log })
  expect(unpackLog(packLog({ ...log, snapshot: { ...snapshot, hash: 1 } })).ok).toBe(false)
})
