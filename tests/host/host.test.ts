/** Which messages a host accepts, and what it does for the nodes of its tab. The test controls the links. */
import { describe, expect, test } from 'vitest'
import type { NodeId } from '../../shared/host/ports.ts'
import type { Message } from '../../shared/raft/messages.ts'
import { CLUSTER, first, JOURNAL, OTHER, Scene, voter } from './fixture.ts'

const asks = (from: NodeId): Message => {
  return { type: 'RequestVote', from, to: 'n1', term: 9, preVote: false, reason: 'transfer', lastLogIndex: 9, lastLogTerm: 8 }
}

describe('K3: a host listens', () => {
  test('to the tab that hosts the sender', async () => {
    const fixture = new Scene('n1')
    fixture.meet('t2', CLUSTER, first('n2'))
    await fixture.hear('t2', asks('n2'))
    expect(fixture.term).toBe(9)
  })

  test('to no other tab that speaks for that node', async () => {
    const fixture = new Scene('n1')
    fixture.meet('t2', CLUSTER, first('n2'))
    fixture.meet('t3', CLUSTER, first('n3'))
    await fixture.hear('t3', asks('n2'))
    expect(fixture.term).toBe(1)
    expect(fixture.host.traffic.counts).toMatchObject({ 'not its tab': 1 })
  })

  test('to no tab of another cluster, and that tab is told so', async () => {
    const fixture = new Scene('n1')
    fixture.meet('t2', OTHER, first('n2'))
    expect(fixture.refused).toEqual(['t2: another cluster'])
    await fixture.hear('t2', asks('n2'), OTHER)
    await fixture.hear('t2', asks('n2'))
    expect(fixture.term).toBe(1)
  })

  test('to no node of another cluster, though builds that can unite the two stay connected', async () => {
    const fixture = new Scene('n1')
    Object.assign(fixture.replica, { levels: { min: 1, max: 3 } })
    fixture.meet('t2', CLUSTER, first('n2'))
    fixture.say('t2', { cluster: OTHER, hosted: [first('n9')], led: true })
    expect([fixture.refused, fixture.host.routes.tabOf('n2'), fixture.host.routes.peer('t2')?.hello.led]).toEqual([[], null, true])
    await fixture.hear('t2', asks('n9'), OTHER)
    expect(fixture.term).toBe(1)
    fixture.say('t3', { cluster: OTHER, hosted: [first('n8')] })
    expect(fixture.refused).toEqual(['t3: another cluster'])
  })

  test('to no frame of another cluster, whichever tab sends it', async () => {
    const fixture = new Scene('n1')
    fixture.meet('t2', CLUSTER, first('n2'))
    await fixture.hear('t2', asks('n2'), OTHER)
    expect(fixture.term).toBe(1)
    expect(fixture.host.traffic.counts).toMatchObject({ 'another cluster': 1 })
  })
})

describe('E26: the signaling server lost sight of a tab', () => {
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

  test('whose node leads: that is doubted, not forgotten', async () => {
    const fixture = new Scene('n1')
    fixture.meet('t2', CLUSTER, first('n2'))
    await fixture.hear('t2', heartbeat('n2'))
    fixture.listener.left('t2')
    await fixture.pass(0)
    expect(fixture.host.main?.role).toMatchObject({ name: 'follower', leader: 'n2', reason: 'leader-gone' })
  })

  test('whose node has moved: that says nothing of it', async () => {
    const fixture = new Scene('n1')
    fixture.meet('t2', CLUSTER, first('n2'))
    fixture.meet('t3', CLUSTER, first('n2', { incarnation: 2 }))
    await fixture.hear('t3', heartbeat('n2'))
    fixture.listener.left('t2')
    await fixture.pass(0)
    expect(fixture.host.main?.role).toMatchObject({ name: 'follower', leader: 'n2', reason: 'timeout' })
  })
})

describe('K3: a copied profile', () => {
  test.each([
    ['an older start of a node that runs here', first('n1', { incarnation: 1, nonce: 'theirs' })],
    ['an older start of a node that runs elsewhere', first('n2', { incarnation: 1 })],
  ])('%s is refused, after the time that a hello may be on its way', async (_, copy) => {
    const fixture = new Scene('n1')
    fixture.meet('t2', CLUSTER, first('n2', { incarnation: 2 }))
    fixture.meet('t3', CLUSTER, copy)
    expect(fixture.refused).toEqual([])
    await fixture.pass(3_000)
    expect(fixture.refused).toEqual(['t3: copied'])
  })

  test('is refused though its original has gone meanwhile', async () => {
    const fixture = new Scene('n1')
    fixture.meet('t2', CLUSTER, first('n2', { incarnation: 2 }))
    fixture.listener.down('t2')
    fixture.meet('t3', CLUSTER, first('n2', { incarnation: 1 }))
    await fixture.pass(3_000)
    expect(fixture.refused).toEqual(['t3: copied'])
  })

  test('is refused by a third tab that met the older start first, which says nothing new (simulator)', async () => {
    const fixture = new Scene('n1')
    fixture.meet('t2', CLUSTER, first('n2', { incarnation: 1 }))
    fixture.meet('t3', CLUSTER, first('n2', { incarnation: 2 }))
    await fixture.pass(3_000)
    expect(fixture.refused).toEqual(['t2: copied'])
  })

  test('is refused by a tab that met it before its own start of that node', async () => {
    const fixture = new Scene()
    fixture.meet('t2', CLUSTER, first('n1', { incarnation: 1, nonce: 'theirs' }))
    fixture.host.add(voter('n1'), JOURNAL)
    await fixture.pass(3_000)
    expect(fixture.refused).toEqual(['t2: copied'])
  })

  test('that is told so stops', () => {
    const fixture = new Scene('n1')
    fixture.listener.refused('t2', 'copied')
    expect(fixture.stopped).toEqual(['n1: copied'])
  })
})

describe('K5: nodes of one tab', () => {
  test('speak to each other, and the list is that of the main one only', async () => {
    const fixture = new Scene('n1', 'n3')
    await fixture.pass(3_000)
    expect(fixture.host.hosted.some(({ role }) => role.name === 'leader')).toBe(true)
    expect(fixture.applied.length).toBeGreaterThan(1)
    expect(fixture.applied).toEqual(fixture.applied.map((_, at) => at + 1))
  })

  test('never step again once the tab has left', async () => {
    const fixture = new Scene('n1')
    fixture.meet('t2', CLUSTER, first('n2'))
    fixture.host.leave()
    expect(fixture.stopped).toEqual(['n1: left'])
    await fixture.hear('t2', asks('n2'))
    expect(fixture.host.hosted).toEqual([])
  })
})

describe('a machine that stopped', () => {
  test('C11: stops its node where it has another state than the leader, and no other of the tab', async () => {
    const fixture = new Scene('n1', 'n2')
    await fixture.pass(0)
    fixture.replica.stop = { type: 'checksum', index: 1 }
    await fixture.pass(400)
    expect(fixture.stopped).toEqual(['n1: disagrees'])
    expect(fixture.host.hosted.map(({ id }) => id)).toEqual(['n2'])
  })
})
