/** What a runner does while saves are slow, fail or collide, and which messages it sends in the meantime. */
import { describe, expect, test } from 'vitest'
import type { Journal, Result, SaveError } from '../../shared/host/ports.ts'
import { NodeRunner } from '../../shared/host/node-runner.ts'
import type { Stopped } from '../../shared/host/node-runner.ts'
import type { Message } from '../../shared/raft/messages.ts'
import type { Entry } from '../../shared/raft/types.ts'
import { decodeRecord, encodeRecord } from '../../shared/wire/journal-record.ts'
import { replay } from '../../shared/wire/journal-replay.ts'
import type { Replayed } from '../../shared/wire/journal-replay.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { ROOMY } from '../support/settings.ts'

/** No timer expires by itself. */
const SETTINGS = { ...ROOMY, electionMin: 150_000, electionMax: 300_000, checkQuorum: 2_000_000, logTail: 1 }
const OK = { ok: true, value: null } as const
const ABORTED = { ok: false, error: { type: 'aborted', why: 'test' } } as const
const COLLISION = { ok: false, error: { type: 'collision' } } as const

/** Started from one record: n1 follows n2 in term 1 of a cluster of three. */
function voter(): Replayed {
  const voters = ['n1', 'n2', 'n3'].map((node) => ({ node, machine: node, levels: { min: 1, max: 1 }, votes: true }))
  const first: Entry = { index: 1, term: 1, time: 0, body: { type: 'configuration', configuration: { voters, learners: [] } } }
  const identity = { node: 'n1', machine: 'n1', cluster: '0'.repeat(32), nonce: 'x', createdAt: 0 }
  const bytes = encodeRecord(1, { kind: 'birth', incarnation: 1, ...identity, term: 1, votedFor: 'n2', commitIndex: 1, entries: [first] })
  const read = replay([{ number: 1, bytes }])
  if (!read.ok) throw new Error('a birth that cannot be read')
  return read.value
}

class Scene {
  readonly clock = new MemoryClock()
  readonly writes: { readonly what: string; readonly end: (result: Result<null, SaveError>) => void }[] = []
  readonly sent: string[] = []
  readonly restored: number[] = []
  readonly stopped: Stopped[] = []
  readonly waits: ('full' | 'lost' | null)[] = []
  readonly runner: NodeRunner

  constructor(apply: () => boolean = () => false) {
    const journal: Journal = {
      append: (number, record) => {
        const read = decodeRecord(number, record)
        const kind = read.ok ? read.value.kind : 'unreadable'
        return new Promise((end) => this.writes.push({ what: `${number} ${kind}`, end }))
      },
      compact: (first, records) => {
        const kinds = records.map((record, k) => {
          const read = decodeRecord(first + k, record)
          return read.ok ? read.value.kind : 'unreadable'
        })
        return new Promise((end) => this.writes.push({ what: `${first} ${kinds.join(' ')} anew`, end }))
      },
      close: () => {},
    }
    this.runner = new NodeRunner(voter(), journal, SETTINGS, this.clock, {
      admit: (_, inputs) => inputs,
      send: (messages) => this.sent.push(...messages.map(({ type, term, to }) => `${type} t${term} to ${to}`)),
      restore: ({ index }) => this.restored.push(index),
      apply,
      refused: () => {},
      read: () => {},
      changed: () => {},
      stopped: (why) => this.stopped.push(why),
      waits: (why) => this.waits.push(why),
    })
  }

  get written(): readonly string[] {
    return this.writes.map(({ what }) => what)
  }

  async hear(...messages: readonly Message[]): Promise<void> {
    this.runner.deliver(messages.map((message) => ({ type: 'message', message })))
    await this.pass(0)
  }

  /** Ends the newest write with this result. */
  async end(result: Result<null, SaveError>): Promise<void> {
    this.writes.at(-1)!.end(result)
    await this.pass(0)
  }

  async pass(ms: number): Promise<void> {
    await new Promise((resolve) => setImmediate(resolve))
    await this.clock.pass(ms)
    await new Promise((resolve) => setImmediate(resolve))
  }
}

const asks = (from: string, term: number): Message => {
  return { type: 'RequestVote', from, to: 'n1', term, preVote: false, reason: 'transfer', lastLogIndex: 9, lastLogTerm: 1 }
}
const appends = (index: number, leaderCommit: number): Message => {
  const entries: Entry[] = [{ index, term: 2, time: 0, body: { type: 'noop' } }]
  const before = { prevLogIndex: index - 1, prevLogTerm: index === 2 ? 1 : 2 }
  return {
    type: 'AppendEntries',
    from: 'n2',
    to: 'n1',
    term: 2,
    ...before,
    entries,
    leaderCommit,
    sentAt: 0,
    matches: [],
    pace: 0,
    quiet: false,
  }
}

describe('J2: a save', () => {
  test('is done when its journal says so: until then nothing that waits for it is said, and nothing counts as durable', async () => {
    const fixture = new Scene()
    await fixture.hear(asks('n2', 2))
    await fixture.pass(5_000)
    expect(fixture.written).toEqual(['2 save'])
    expect(fixture.sent).toEqual([])
    expect(fixture.runner.node.saves.durable).toMatchObject({ term: 1 })
    await fixture.end(OK)
    expect(fixture.sent).toEqual(['RequestVoteReply t2 to n2'])
    expect(fixture.runner.node.saves.durable).toMatchObject({ term: 2, votedFor: 'n2' })
  })

  test('that fails is tried once more under its own number', async () => {
    const fixture = new Scene()
    await fixture.hear(asks('n2', 2))
    await fixture.end(ABORTED)
    expect(fixture.written).toEqual(['2 save', '2 save'])
    expect(fixture.sent).toEqual([])
    await fixture.end(OK)
    expect(fixture.sent).toEqual(['RequestVoteReply t2 to n2'])
    expect(fixture.stopped).toEqual([])
  })

  test('that fails twice stops its node, and what waited for it is never said', async () => {
    const fixture = new Scene()
    await fixture.hear(asks('n2', 2))
    await fixture.end(ABORTED)
    await fixture.end(ABORTED)
    expect(fixture.stopped).toEqual([{ why: 'storage', error: ABORTED.error }])
    await fixture.pass(1_000_000)
    expect(fixture.written.length).toBe(2)
    expect(fixture.sent).toEqual([])
  })

  test.each(['full', 'lost'] as const)('J8: for which the browser is %s waits, and later changes follow in order', async (type) => {
    const fixture = new Scene()
    await fixture.hear(asks('n2', 2))
    for (let k = 0; k < 3; k++) {
      await fixture.end({ ok: false, error: { type } })
      expect(fixture.waits).toEqual(Array(k + 1).fill(type))
      await fixture.hear(appends(2 + k, 1))
      await fixture.pass(1_500)
    }
    expect(fixture.written).toEqual(['2 save', '2 save', '2 save', '2 save'])
    expect(fixture.sent).toEqual([])
    await fixture.end(OK)
    expect(fixture.waits.at(-1)).toBe(null)
    expect(fixture.written.at(-1)).toBe('3 save')
    await fixture.end(OK)
    expect(fixture.sent[0]).toBe('RequestVoteReply t2 to n2')
    expect(fixture.stopped).toEqual([])
    expect(fixture.runner.node.saves.durable.lastIndex).toBe(4)
  })

  test('J1: whose number is taken stops its node at once: somebody else runs it', async () => {
    const fixture = new Scene()
    await fixture.hear(asks('n2', 2))
    await fixture.end(COLLISION)
    expect(fixture.written.length).toBe(1)
    expect(fixture.stopped).toEqual([{ why: 'storage', error: COLLISION.error }])
    expect(fixture.sent).toEqual([])
  })

  test('S3: sends the messages that waited for it, and none that wait for the next', async () => {
    const fixture = new Scene()
    await fixture.hear(asks('n2', 2))
    await fixture.hear(appends(2, 1))
    expect(fixture.written.length, 'one is under way').toBe(1)
    await fixture.end(OK)
    expect(fixture.sent).toEqual(['RequestVoteReply t2 to n2'])
    expect(fixture.written).toEqual(['2 save', '3 save'])
    await fixture.end(OK)
    expect(fixture.sent).toEqual(['RequestVoteReply t2 to n2', 'AppendEntriesReply t2 to n2'])
  })

  test('S3: lets nothing go whose term is over by then', async () => {
    const fixture = new Scene()
    await fixture.hear(asks('n2', 2))
    await fixture.hear(asks('n3', 3))
    await fixture.end(OK)
    expect(fixture.sent).toEqual([])
    await fixture.end(OK)
    expect(fixture.sent).toEqual(['RequestVoteReply t3 to n3'])
  })
})

describe('S11: a commit hint', () => {
  test('is not written beside a save, whose number comes first', async () => {
    const fixture = new Scene()
    await fixture.hear(appends(2, 1))
    await fixture.end(OK)
    await fixture.hear(appends(3, 2))
    await fixture.hear({ ...appends(3, 3), entries: [], prevLogIndex: 3 } as Message)
    expect(fixture.runner.node.commitIndex).toBe(3)
    await fixture.pass(5_000)
    expect(fixture.written).toEqual(['2 save', '3 save'])
  })

  test('is written at once when the tab closes, so that a reload shows as agreed what was agreed', async () => {
    const fixture = new Scene()
    await fixture.hear(appends(2, 1))
    await fixture.end(OK)
    await fixture.hear({ ...appends(3, 2), entries: [] } as Message)
    fixture.runner.stop({ why: 'left' })
    expect(fixture.written).toEqual(['2 save', '3 hint'])
  })

  test('is written soon after a commit that follows a pause, and then once a second at most', async () => {
    const fixture = new Scene()
    const commit = (index: number): Promise<void> => fixture.hear({ ...appends(index + 1, index), entries: [] } as Message)
    await fixture.hear(appends(2, 1))
    await fixture.end(OK)
    await commit(2)
    await fixture.pass(100)
    expect(fixture.written).toEqual(['2 save', '3 hint'])
    await fixture.end(OK)
    for (let index = 3; index < 10; index++) {
      await fixture.hear(appends(index, index - 1))
      await fixture.end(OK)
      await commit(index)
      await fixture.pass(100)
    }
    expect(fixture.written.filter((what) => what.endsWith('hint'))).toEqual(['3 hint'])
    await fixture.pass(500)
    expect(fixture.written.at(-1)).toBe('11 hint')
  })

  test('is written after the save that was under way when the commit index moved', async () => {
    const fixture = new Scene()
    await fixture.hear(appends(2, 1))
    await fixture.hear({ ...appends(3, 2), entries: [] } as Message)
    await fixture.pass(5_000)
    expect(fixture.runner.node.commitIndex).toBe(2)
    expect(fixture.written).toEqual(['2 save'])
    await fixture.end(OK)
    await fixture.pass(100)
    expect(fixture.written).toEqual(['2 save', '3 hint'])
  })

  test('is written alone, and one whose number is taken stops its node', async () => {
    const fixture = new Scene()
    await fixture.hear(appends(2, 1))
    await fixture.end(OK)
    await fixture.hear({ ...appends(3, 2), entries: [] } as Message)
    await fixture.pass(1_500)
    expect(fixture.written).toEqual(['2 save', '3 hint'])
    await fixture.end(COLLISION)
    expect(fixture.stopped).toEqual([{ why: 'storage', error: COLLISION.error }])
  })
})

describe('a node that stopped', () => {
  test('because a rule broke says why, and steps no more', async () => {
    const fixture = new Scene(() => {
      throw new Error('broken on purpose')
    })
    await fixture.pass(0)
    expect(fixture.stopped).toMatchObject([{ why: 'broken' }])
    const { node } = fixture.runner
    await fixture.hear(asks('n2', 2))
    expect(fixture.runner.node).toBe(node)
  })

  test('K5: because its tab left hears nothing, saves nothing and lets nothing go', async () => {
    const fixture = new Scene()
    await fixture.hear(asks('n2', 2))
    const { node } = fixture.runner
    fixture.runner.stop({ why: 'left' })
    await fixture.end(OK)
    await fixture.hear(asks('n3', 3))
    await fixture.pass(1_000_000)
    expect(fixture.runner.node).toBe(node)
    expect(fixture.sent).toEqual([])
    expect(fixture.written.length).toBe(1)
  })
})
