/** Which messages a host accepts, and how it runs the nodes of its tab, over a transport that the test controls. */
import { describe, expect, test } from 'vitest'
import type { NodeId } from '../../shared/host/ports.ts'
import type { Message } from '../../shared/raft/messages.ts'
import { compactFrame, isCompactFrame } from '../../shared/wire/compact-frame.ts'
import { encodeFrame } from '../../shared/wire/envelope.ts'
import { CLUSTER, first, JOURNAL, messagesOf, OTHER, HostFixture, voter } from './fixture.ts'

const requestVote = (from: NodeId): Message => {
  return {
    type: 'RequestVote',
    from,
    to: 'n1',
    term: 9,
    preVote: false,
    reason: 'transfer',
    lastLogIndex: 9,
    lastLogTerm: 8,
  }
}

describe('K3: host message routing', () => {
  test('accepts a message from the tab that hosts its sender', async () => {
    const fixture = new HostFixture('n1')
    fixture.connect('t2', CLUSTER, first('n2'))
    await fixture.receive('t2', requestVote('n2'))
    expect(fixture.term).toBe(9)
  })

  test('drops a message from a tab that does not host its sender', async () => {
    const fixture = new HostFixture('n1')
    fixture.connect('t2', CLUSTER, first('n2'))
    fixture.connect('t3', CLUSTER, first('n3'))
    await fixture.receive('t3', requestVote('n2'))
    expect(fixture.term).toBe(1)
    expect(fixture.host.frames.counts).toMatchObject({ 'not its tab': 1 })
  })

  test('refuses a tab of another cluster and drops its messages', async () => {
    const fixture = new HostFixture('n1')
    fixture.connect('t2', OTHER, first('n2'))
    expect(fixture.refused).toEqual(['t2: another cluster'])
    await fixture.receive('t2', requestVote('n2'), OTHER)
    await fixture.receive('t2', requestVote('n2'))
    expect(fixture.term).toBe(1)
  })

  test('stays connected to a tab of another cluster if both builds can merge clusters, but drops its messages', async () => {
    const fixture = new HostFixture('n1')
    Object.assign(fixture.replica, { offeredLevels: { min: 1, max: 3 } })
    fixture.connect('t2', CLUSTER, first('n2'))
    fixture.sendHello('t2', { cluster: OTHER, hosted: [first('n9')], led: true })
    expect([fixture.refused, fixture.host.routes.tabOf('n2'), fixture.host.routes.peer('t2')?.hello.led]).toEqual([
      [],
      null,
      true,
    ])
    await fixture.receive('t2', requestVote('n9'), OTHER)
    expect(fixture.term).toBe(1)
    fixture.sendHello('t3', { cluster: OTHER, hosted: [first('n8')] })
    expect(fixture.refused).toEqual(['t3: another cluster'])
  })

  test('drops a frame that names another cluster, even from a tab of the same cluster', async () => {
    const fixture = new HostFixture('n1')
    fixture.connect('t2', CLUSTER, first('n2'))
    await fixture.receive('t2', requestVote('n2'), OTHER)
    expect(fixture.term).toBe(1)
    expect(fixture.host.frames.counts).toMatchObject({ 'another cluster': 1 })
  })
})

describe('W4: compact frames between hosts', () => {
  const compact = (message: Message, cluster = CLUSTER): Uint8Array =>
    compactFrame(encodeFrame(cluster, [message]), [cluster, message.from, message.to])

  test('a reply to one node is sent in a compact frame', async () => {
    const fixture = new HostFixture('n1')
    fixture.connect('t2', CLUSTER, first('n2'))
    await fixture.receive('t2', requestVote('n2'))
    const replies = fixture.sent.filter((frame) => messagesOf(frame).length > 0)
    expect(replies.map(isCompactFrame)).toEqual([true])
  })

  test('messages for two nodes of one tab are sent in a plain frame, so that the loss of one node does not drop both', () => {
    const fixture = new HostFixture('n1')
    fixture.connect('t2', CLUSTER, first('n2'), first('n3'))
    const messages = ['n2', 'n3'].map((to): Message => ({ type: 'TimeoutNow', from: 'n1', to, term: 1 }))
    const before = fixture.sent.length
    fixture.host.frames.post(CLUSTER, messages)
    expect(fixture.sent.slice(before)).toEqual([encodeFrame(CLUSTER, messages)])
  })

  test.each([
    ['from the tab that hosts its sender', compact(requestVote('n2')), 9],
    ['from a node that another tab hosts', compact(requestVote('n3')), 1],
    ['from a node that the tab has not announced yet', compact(requestVote('n4')), 1],
    ['for a node that never ran here', compact({ ...requestVote('n2'), to: 'n4' }), 1],
    ['of another cluster', compact(requestVote('n2'), OTHER), 1],
  ])('a compact frame is delivered only if its whole address fits: one %s', async (_, frame, term) => {
    const fixture = new HostFixture('n1')
    fixture.connect('t2', CLUSTER, first('n2'))
    fixture.connect('t3', CLUSTER, first('n3'))
    expect(isCompactFrame(frame)).toBe(true)
    fixture.listener.message('t2', frame)
    await fixture.pass(0)
    expect(fixture.term).toBe(term)
    expect(fixture.host.frames.counts).toEqual(term === 9 ? {} : { 'frame bad-field': 1 })
  })
})

describe('E26: a tab that loses its signaling connection', () => {
  const heartbeat = (from: NodeId): Message => {
    const same = {
      prevLogIndex: 1,
      prevLogTerm: 1,
      entries: [],
      leaderCommit: 1,
      sentAt: 0,
      matches: [],
      pace: 0,
      quiet: false,
    } as const
    return { type: 'AppendEntries', from, to: 'n1', term: 9, ...same }
  }

  test("a follower suspects its leader, but does not forget it, when the leader's tab loses signaling", async () => {
    const fixture = new HostFixture('n1')
    fixture.connect('t2', CLUSTER, first('n2'))
    await fixture.receive('t2', heartbeat('n2'))
    fixture.listener.left('t2')
    await fixture.pass(0)
    expect(fixture.host.main?.role).toMatchObject({ name: 'follower', leader: 'n2', reason: 'leader-gone' })
  })

  test("C1a: pending commands are resent over a new link to the leader's tab, but not when another tab connects", async () => {
    const fixture = new HostFixture('n1')
    const proposals = () => fixture.sent.flatMap(messagesOf).filter(({ type }) => type === 'Propose').length
    fixture.connect('t2', CLUSTER, first('n2'))
    await fixture.receive('t2', heartbeat('n2'))
    void fixture.host.options.proposals.submit(Uint8Array.of(1), 0)
    fixture.host.propose()
    await fixture.pass(0)
    fixture.connect('t3', CLUSTER, first('n3'))
    await fixture.pass(0)
    expect(proposals()).toBe(1)
    fixture.connect('t2', CLUSTER, first('n2'))
    await fixture.pass(0)
    expect(proposals()).toBe(2)
  })

  test("a follower does not suspect its leader when the leader's former tab loses signaling", async () => {
    const fixture = new HostFixture('n1')
    fixture.connect('t2', CLUSTER, first('n2'))
    fixture.connect('t3', CLUSTER, first('n2', { incarnation: 2 }))
    await fixture.receive('t3', heartbeat('n2'))
    fixture.listener.left('t2')
    await fixture.pass(0)
    expect(fixture.host.main?.role).toMatchObject({ name: 'follower', leader: 'n2', reason: 'timeout' })
  })
})

describe('K3: cloned profiles', () => {
  test.each([
    ['an older start of a node that runs here', first('n1', { incarnation: 1, nonce: 'theirs' })],
    ['an older start of a node that runs elsewhere', first('n2', { incarnation: 1 })],
  ])('refuses a tab that hosts %s, after a grace period', async (_, copy) => {
    const fixture = new HostFixture('n1')
    fixture.connect('t2', CLUSTER, first('n2', { incarnation: 2 }))
    fixture.connect('t3', CLUSTER, copy)
    expect(fixture.refused).toEqual([])
    await fixture.pass(3_000)
    expect(fixture.refused).toEqual(['t3: copied'])
  })

  test('refuses a cloned profile even after the original has disconnected', async () => {
    const fixture = new HostFixture('n1')
    fixture.connect('t2', CLUSTER, first('n2', { incarnation: 2 }))
    fixture.listener.down('t2')
    fixture.connect('t3', CLUSTER, first('n2', { incarnation: 1 }))
    await fixture.pass(3_000)
    expect(fixture.refused).toEqual(['t3: copied'])
  })

  test('refuses an already connected clone when another tab reveals a newer incarnation (simulator)', async () => {
    const fixture = new HostFixture('n1')
    fixture.connect('t2', CLUSTER, first('n2', { incarnation: 1 }))
    fixture.connect('t3', CLUSTER, first('n2', { incarnation: 2 }))
    await fixture.pass(3_000)
    expect(fixture.refused).toEqual(['t2: copied'])
  })

  test('refuses an already connected clone when the same node starts locally', async () => {
    const fixture = new HostFixture()
    fixture.connect('t2', CLUSTER, first('n1', { incarnation: 1, nonce: 'theirs' }))
    fixture.host.add(voter('n1'), JOURNAL)
    await fixture.pass(3_000)
    expect(fixture.refused).toEqual(['t2: copied'])
  })

  test('stops its nodes when a peer refuses this tab as a clone', () => {
    const fixture = new HostFixture('n1')
    fixture.listener.refused('t2', 'copied')
    expect(fixture.stopped).toEqual(['n1: copied'])
  })
})

describe('K5: several nodes in one tab', () => {
  test("nodes of one tab exchange messages, and only the main node's log is applied", async () => {
    const fixture = new HostFixture('n1', 'n3')
    await fixture.pass(3_000)
    expect(fixture.host.hosted.some(({ role }) => role.name === 'leader')).toBe(true)
    expect(fixture.applied.length).toBeGreaterThan(1)
    expect(fixture.applied).toEqual(fixture.applied.map((_, at) => at + 1))
  })

  test('leave() stops all nodes, and later messages do not restart them', async () => {
    const fixture = new HostFixture('n1')
    fixture.connect('t2', CLUSTER, first('n2'))
    fixture.host.leave()
    expect(fixture.stopped).toEqual(['n1: left'])
    await fixture.receive('t2', requestVote('n2'))
    expect(fixture.host.hosted).toEqual([])
  })
})

describe('a stopped replica', () => {
  test("C11: a checksum mismatch stops the main node, but not the tab's other nodes", async () => {
    const fixture = new HostFixture('n1', 'n2')
    await fixture.pass(0)
    fixture.replica.stop = { type: 'checksum', index: 1 }
    await fixture.pass(400)
    expect(fixture.stopped).toEqual(['n1: disagrees'])
    expect(fixture.host.hosted.map(({ id }) => id)).toEqual(['n2'])
  })
})
