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

/** Timeouts so long that no election timer fires during a test. */
const SETTINGS = { ...ROOMY, electionMin: 150_000, electionMax: 300_000, checkQuorum: 2_000_000, logTail: 1 }
const OK = { ok: true, value: null } as const
const ABORTED = { ok: false, error: { type: 'aborted', why: 'test' } } as const
const COLLISION = { ok: false, error: { type: 'collision' } } as const

/** A journal of one record, in which n1 follows n2 in term 1 of a cluster of three. */
function voter(): Replayed {
  const voters = ['n1', 'n2', 'n3'].map((node) => ({ node, machine: node, levels: { min: 1, max: 1 }, votes: true }))
  const first: Entry = {
    index: 1,
    term: 1,
    time: 0,
    body: { type: 'configuration', configuration: { voters, learners: [] } },
  }
  const identity = { node: 'n1', machine: 'n1', cluster: '0'.repeat(32), nonce: 'x', createdAt: 0 }
  const bytes = encodeRecord(1, {
    kind: 'birth',
    incarnation: 1,
    ...identity,
    term: 1,
    votedFor: 'n2',
    commitIndex: 1,
    entries: [first],
  })
  const read = replay([{ number: 1, bytes }])
  if (!read.ok) throw new Error('the creation record cannot be replayed')
  return read.value
}

class Fixture {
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

  async receive(...messages: readonly Message[]): Promise<void> {
    this.runner.deliver(messages.map((message) => ({ type: 'message', message })))
    await this.pass(0)
  }

  /** Completes the newest write with this result. */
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

const requestVote = (from: string, term: number): Message => {
  return {
    type: 'RequestVote',
    from,
    to: 'n1',
    term,
    preVote: false,
    reason: 'transfer',
    lastLogIndex: 9,
    lastLogTerm: 1,
  }
}
const appendEntries = (index: number, leaderCommit: number): Message => {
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

describe('J2: saves', () => {
  test('holds back dependent messages and reports nothing as durable until the journal completes a save', async () => {
    const fixture = new Fixture()
    await fixture.receive(requestVote('n2', 2))
    await fixture.pass(5_000)
    expect(fixture.written).toEqual(['2 save'])
    expect(fixture.sent).toEqual([])
    expect(fixture.runner.node.saves.durable).toMatchObject({ term: 1 })
    await fixture.end(OK)
    expect(fixture.sent).toEqual(['RequestVoteReply t2 to n2'])
    expect(fixture.runner.node.saves.durable).toMatchObject({ term: 2, votedFor: 'n2' })
  })

  test('retries an aborted save once, under the same record number', async () => {
    const fixture = new Fixture()
    await fixture.receive(requestVote('n2', 2))
    await fixture.end(ABORTED)
    expect(fixture.written).toEqual(['2 save', '2 save'])
    expect(fixture.sent).toEqual([])
    await fixture.end(OK)
    expect(fixture.sent).toEqual(['RequestVoteReply t2 to n2'])
    expect(fixture.stopped).toEqual([])
  })

  test('stops the node when a save aborts twice, and never sends the messages that waited for it', async () => {
    const fixture = new Fixture()
    await fixture.receive(requestVote('n2', 2))
    await fixture.end(ABORTED)
    await fixture.end(ABORTED)
    expect(fixture.stopped).toEqual([{ why: 'storage', error: ABORTED.error }])
    await fixture.pass(1_000_000)
    expect(fixture.written.length).toBe(2)
    expect(fixture.sent).toEqual([])
  })

  test.each(['full', 'lost'] as const)(
    'J8: retries a save that fails with "%s", and then saves later changes in order',
    async (type) => {
      const fixture = new Fixture()
      await fixture.receive(requestVote('n2', 2))
      for (let k = 0; k < 3; k++) {
        await fixture.end({ ok: false, error: { type } })
        expect(fixture.waits).toEqual(Array(k + 1).fill(type))
        await fixture.receive(appendEntries(2 + k, 1))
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
    },
  )

  test("J1: stops the node at once when a save's record number collides with another host's", async () => {
    const fixture = new Fixture()
    await fixture.receive(requestVote('n2', 2))
    await fixture.end(COLLISION)
    expect(fixture.written.length).toBe(1)
    expect(fixture.stopped).toEqual([{ why: 'storage', error: COLLISION.error }])
    expect(fixture.sent).toEqual([])
  })

  test('S3: a completed save releases the messages that waited for it, but not those of the next save', async () => {
    const fixture = new Fixture()
    await fixture.receive(requestVote('n2', 2))
    await fixture.receive(appendEntries(2, 1))
    expect(fixture.written.length, 'one save is in flight').toBe(1)
    await fixture.end(OK)
    expect(fixture.sent).toEqual(['RequestVoteReply t2 to n2'])
    expect(fixture.written).toEqual(['2 save', '3 save'])
    await fixture.end(OK)
    expect(fixture.sent).toEqual(['RequestVoteReply t2 to n2', 'AppendEntriesReply t2 to n2'])
  })

  test('S3: drops a message that waited for a save if its term has ended', async () => {
    const fixture = new Fixture()
    await fixture.receive(requestVote('n2', 2))
    await fixture.receive(requestVote('n3', 3))
    await fixture.end(OK)
    expect(fixture.sent).toEqual([])
    await fixture.end(OK)
    expect(fixture.sent).toEqual(['RequestVoteReply t3 to n3'])
  })
})

describe('S11: commit hints', () => {
  test('does not write a commit hint while a save is in flight', async () => {
    const fixture = new Fixture()
    await fixture.receive(appendEntries(2, 1))
    await fixture.end(OK)
    await fixture.receive(appendEntries(3, 2))
    await fixture.receive({ ...appendEntries(3, 3), entries: [], prevLogIndex: 3 } as Message)
    expect(fixture.runner.node.commitIndex).toBe(3)
    await fixture.pass(5_000)
    expect(fixture.written).toEqual(['2 save', '3 save'])
  })

  test('writes a commit hint at once when the tab closes', async () => {
    const fixture = new Fixture()
    await fixture.receive(appendEntries(2, 1))
    await fixture.end(OK)
    await fixture.receive({ ...appendEntries(3, 2), entries: [] } as Message)
    fixture.runner.stop({ why: 'left' })
    expect(fixture.written).toEqual(['2 save', '3 hint'])
  })

  test('writes a commit hint soon after the first commit, and then at most once a second', async () => {
    const fixture = new Fixture()
    const commit = (index: number): Promise<void> =>
      fixture.receive({ ...appendEntries(index + 1, index), entries: [] } as Message)
    await fixture.receive(appendEntries(2, 1))
    await fixture.end(OK)
    await commit(2)
    await fixture.pass(100)
    expect(fixture.written).toEqual(['2 save', '3 hint'])
    await fixture.end(OK)
    for (let index = 3; index < 10; index++) {
      await fixture.receive(appendEntries(index, index - 1))
      await fixture.end(OK)
      await commit(index)
      await fixture.pass(100)
    }
    expect(fixture.written.filter((what) => what.endsWith('hint'))).toEqual(['3 hint'])
    await fixture.pass(500)
    expect(fixture.written.at(-1)).toBe('11 hint')
  })

  test('writes a commit hint after the save that was in flight when the commit index advanced', async () => {
    const fixture = new Fixture()
    await fixture.receive(appendEntries(2, 1))
    await fixture.receive({ ...appendEntries(3, 2), entries: [] } as Message)
    await fixture.pass(5_000)
    expect(fixture.runner.node.commitIndex).toBe(2)
    expect(fixture.written).toEqual(['2 save'])
    await fixture.end(OK)
    await fixture.pass(100)
    expect(fixture.written).toEqual(['2 save', '3 hint'])
  })

  test("stops the node when a commit hint's record number collides", async () => {
    const fixture = new Fixture()
    await fixture.receive(appendEntries(2, 1))
    await fixture.end(OK)
    await fixture.receive({ ...appendEntries(3, 2), entries: [] } as Message)
    await fixture.pass(1_500)
    expect(fixture.written).toEqual(['2 save', '3 hint'])
    await fixture.end(COLLISION)
    expect(fixture.stopped).toEqual([{ why: 'storage', error: COLLISION.error }])
  })
})

describe('a stopped node', () => {
  test('an exception in a step stops the node as broken, and it takes no more steps', async () => {
    const fixture = new Fixture(() => {
      throw new Error('broken on purpose')
    })
    await fixture.pass(0)
    expect(fixture.stopped).toMatchObject([{ why: 'broken' }])
    const { node } = fixture.runner
    await fixture.receive(requestVote('n2', 2))
    expect(fixture.runner.node).toBe(node)
  })

  test('K5: a node stopped by its closing tab takes no steps, saves nothing and sends nothing', async () => {
    const fixture = new Fixture()
    await fixture.receive(requestVote('n2', 2))
    const { node } = fixture.runner
    fixture.runner.stop({ why: 'left' })
    await fixture.end(OK)
    await fixture.receive(requestVote('n3', 3))
    await fixture.pass(1_000_000)
    expect(fixture.runner.node).toBe(node)
    expect(fixture.sent).toEqual([])
    expect(fixture.written.length).toBe(1)
  })
})
