/** A tab's status, its traffic and election counters, and its stream of transitions. */
import { describe, expect, test } from 'vitest'
import { statusOf } from '../../shared/host/status.ts'
import type { Status } from '../../shared/host/status.ts'
import type { AppendEntries, AppendResult, Message } from '../../shared/raft/messages.ts'
import type { NodeId, Term } from '../../shared/raft/types.ts'
import { encodeFrame } from '../../shared/wire/envelope.ts'
import { CLUSTER, first, HostFixture, messagesOf } from './fixture.ts'

class ConnectedHost extends HostFixture {
  constructor(...nodes: readonly NodeId[]) {
    super(...nodes)
    this.connect('t2', CLUSTER, first('n2'))
    if (!nodes.includes('n3')) this.connect('t3', CLUSTER, first('n3'))
  }

  get status(): Status {
    return statusOf(this.host)
  }

  /** The messages that the host sent to other tabs. */
  get messages(): readonly Message[] {
    return this.sent.flatMap((frame) => messagesOf(frame))
  }

  /** Makes n1 the leader of term 2, with its first entry in flight. */
  async lead(): Promise<void> {
    await this.receive('t2', heartbeat(1))
    await this.receive('t2', { type: 'TimeoutNow', from: 'n2', to: 'n1', term: 1 })
    await this.receive('t2', {
      type: 'RequestVoteReply',
      from: 'n2',
      to: 'n1',
      term: 2,
      preVote: false,
      granted: true,
      asked: 2,
    })
    expect(this.status).toMatchObject({ role: 'leader', term: 2, leader: 'n1' })
  }

  answer(from: 'n2' | 'n3', result: AppendResult, roundTripMs = 0): Promise<void> {
    const tab = from === 'n2' ? 't2' : 't3'
    const sentAt = this.clock.now() - roundTripMs
    return this.receive(tab, {
      type: 'AppendEntriesReply',
      from,
      to: 'n1',
      term: 2,
      sentAt,
      commitIndex: 1,
      result,
      pace: 0,
    })
  }
}

const heartbeat = (term: Term, from = 'n2'): AppendEntries => {
  const where = { prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 1 }
  return {
    type: 'AppendEntries',
    from,
    to: 'n1',
    term,
    ...where,
    entries: [],
    sentAt: 0,
    matches: [],
    pace: 0,
    quiet: false,
  }
}

describe('V1: status', () => {
  test("a follower's status has its log positions and the members, without progress", async () => {
    const fixture = new ConnectedHost('n1')
    await fixture.receive('t2', heartbeat(2))
    expect(fixture.status).toMatchObject({
      role: 'follower',
      term: 2,
      leader: 'n2',
      snapshotIndex: 0,
      firstIndex: 1,
      lastIndex: 1,
      commitIndex: 1,
    })
    expect(fixture.status.members).toEqual(['n1', 'n2', 'n3'].map((node) => ({ node, voter: true, progress: null })))
  })

  test('the status distinguishes learners from voters', async () => {
    const fixture = new ConnectedHost('n1')
    await fixture.lead()
    await fixture.answer('n2', { success: true, matchIndex: 2 })
    fixture.connect('t4', CLUSTER, first('n4'))
    for (const _ of [1, 2, 3]) {
      await fixture.pass(100)
      await fixture.answer('n2', { success: true, matchIndex: 2 })
    }
    expect(fixture.status.learners).toEqual(['n4'])
    expect(fixture.status.members.filter(({ voter }) => !voter)).toMatchObject([
      { node: 'n4', progress: { state: 'probe', matchIndex: 0 } },
    ])
  })

  test("a leader's status has the replication progress of every other member", async () => {
    const fixture = new ConnectedHost('n1')
    await fixture.lead()
    await fixture.pass(30)
    await fixture.answer('n2', { success: true, matchIndex: 2 }, 30)
    expect(fixture.status.members).toEqual([
      { node: 'n1', voter: true, progress: null },
      {
        node: 'n2',
        voter: true,
        progress: {
          state: 'stream',
          matchIndex: 2,
          nextIndex: 3,
          inFlight: 0,
          bytesInFlight: 0,
          windowBytes: 1e6,
          roundTripMs: 30,
        },
      },
      {
        node: 'n3',
        voter: true,
        progress: {
          state: 'probe',
          matchIndex: 0,
          nextIndex: 2,
          inFlight: 1,
          bytesInFlight: 64,
          windowBytes: 1e6,
          roundTripMs: null,
        },
      },
    ])
  })

  test("a leader's status shows which member is being sent a snapshot, and the remaining log range", async () => {
    const fixture = new ConnectedHost('n1')
    fixture.snapshot = Uint8Array.of(1)
    await fixture.lead()
    await fixture.answer('n2', { success: true, matchIndex: 2 })
    await fixture.pass(100)
    await fixture.answer('n3', { success: false, prevLogIndex: 1, hintIndex: 0, hintTerm: 0 })
    expect(fixture.status).toMatchObject({ snapshotIndex: 2, firstIndex: 3, lastIndex: 2, commitIndex: 2 })
    expect(fixture.status.members[2]?.progress?.state).toBe('snapshot')
  })

  test('the status of a tab without a node has all fields, with empty values', () => {
    const none = {
      id: null,
      term: 0,
      leader: null,
      members: [],
      snapshotIndex: 0,
      firstIndex: 1,
      lastIndex: 0,
      commitIndex: 0,
    }
    const nothing = { bytes: { sent: 0, received: 0 }, entriesPerMessage: null, elections: 0, electionMs: null }
    expect(statusOf(new HostFixture().host)).toMatchObject({ ...none, ...nothing })
  })
})

describe('V2: traffic counters', () => {
  test('counts all bytes of sent and received frames, including unreadable ones', async () => {
    const fixture = new ConnectedHost('n1')
    const received = encodeFrame(CLUSTER, [heartbeat(2)])
    fixture.listener.message('t2', received)
    fixture.listener.message('t2', Uint8Array.of(255, 255, 255))
    await fixture.pass(1_000)
    const sent = fixture.sent.reduce((sum, frame) => sum + frame.byteLength, 0)
    expect(fixture.messages.length).toBeGreaterThan(1)
    expect(fixture.messages.length).toBeLessThan(fixture.sent.length)
    expect(fixture.status.bytes).toEqual({ sent, received: received.byteLength + 3 })
  })

  test('entriesPerMessage averages over AppendEntries with entries, and ignores heartbeats', async () => {
    const fixture = new ConnectedHost('n1')
    await fixture.lead()
    await fixture.answer('n2', { success: true, matchIndex: 2 })
    for (const text of [1, 2, 3]) void fixture.host.options.proposals.submit(Uint8Array.of(text), 0)
    fixture.host.propose()
    await fixture.pass(200)
    const counts = fixture.messages.flatMap((message) =>
      message.type === 'AppendEntries' ? [message.entries.length] : [],
    )
    expect(counts.filter((count) => count === 0).length).toBeGreaterThan(2)
    const carried = counts.filter((count) => count > 0)
    expect(carried.length).toBeGreaterThan(1)
    expect(carried).toContain(3)
    expect(fixture.status.entriesPerMessage).toBe(carried.reduce((sum, count) => sum + count) / carried.length)
  })
})

describe('V3: election statistics', () => {
  test("electionMs runs from the old leader's last message to the new leader's first, across several terms", async () => {
    const fixture = new ConnectedHost('n1')
    await fixture.receive('t2', heartbeat(2))
    expect(fixture.status).toMatchObject({ elections: 1, electionMs: null })
    await fixture.pass(40)
    await fixture.receive('t2', heartbeat(2))
    await fixture.pass(400)
    expect(fixture.status.leader).toBeNull()
    await fixture.receive('t3', heartbeat(5, 'n3'))
    expect(fixture.status).toMatchObject({ leader: 'n3', elections: 2, electionMs: 400 })
  })

  test('no election is counted when the same leader resumes after a silence', async () => {
    const fixture = new ConnectedHost('n1')
    await fixture.receive('t2', heartbeat(2))
    await fixture.pass(400)
    await fixture.receive('t2', heartbeat(2))
    expect(fixture.status).toMatchObject({ leader: 'n2', elections: 1, electionMs: null })
  })

  test("a tab with two nodes counts only its main node's elections", async () => {
    const fixture = new ConnectedHost('n1', 'n3')
    await fixture.pass(3_000)
    const { id, elections } = fixture.status
    const rises = fixture.transitions.filter(
      (seen) => seen.type === 'stepped' && seen.after.currentTerm > seen.before.currentTerm,
    )
    expect(elections).toBeGreaterThan(0)
    expect(rises.length).toBeGreaterThan(elections)
    expect(elections).toBe(rises.filter(({ node }) => node === id).length)
  })

  test('electionMs ends when this node becomes leader, and begins at its last step as leader', async () => {
    const fixture = new ConnectedHost('n1')
    await fixture.receive('t2', heartbeat(1))
    await fixture.pass(70)
    await fixture.receive('t2', { type: 'TimeoutNow', from: 'n2', to: 'n1', term: 1 })
    await fixture.receive('t2', {
      type: 'RequestVoteReply',
      from: 'n2',
      to: 'n1',
      term: 2,
      preVote: false,
      granted: true,
      asked: 2,
    })
    expect(fixture.status).toMatchObject({ role: 'leader', elections: 1, electionMs: 70 })
    await fixture.pass(130)
    await fixture.receive('t3', heartbeat(7, 'n3'))
    expect(fixture.status).toMatchObject({ leader: 'n3', elections: 2, electionMs: 30 })
  })
})

describe('V4: transitions', () => {
  test("each step's transition starts from the previous one's state, and transitions list every sent message", async () => {
    const fixture = new ConnectedHost('n1')
    await fixture.lead()
    await fixture.answer('n2', { success: true, matchIndex: 2 })
    await fixture.pass(100)
    let node = null
    const listed: Message[] = []
    for (const transition of fixture.transitions) {
      if (transition.type === 'started') node = transition.after
      if (transition.type === 'saved') listed.push(...transition.sent)
      if (transition.type !== 'stepped') continue
      expect(transition.before).toBe(node)
      node = transition.after
      listed.push(...transition.output.send.filter(({ after }) => after === null).map(({ message }) => message))
    }
    expect(node).toBe(fixture.host.main)
    expect(listed.map(({ type }) => type)).toContain('RequestVote')
    expect(listed).toEqual(fixture.messages)
  })
})
