/** A tab that opens a majority of the voters does not wait for an election timeout. */
import { describe, expect, test } from 'vitest'
import { TIMES } from '../../shared/limits.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { CLUSTER, first, HostFixture, JOURNAL, voter } from '../host/fixture.ts'
import { Machine } from './machine.ts'

describe('E33: a tab that hosts a majority of the voters', () => {
  test('a sole voter leads before any election timeout could expire', async () => {
    const machine = await Machine.withList()
    const client = await ListClient.open(machine.options('t1'), () => {})
    await machine.clock.pass(TIMES.electionMin / 3)
    expect(client.host.main?.role.name).toBe('leader')
  })

  test('one of three voters waits, and leads at once when its tab starts a second one', async () => {
    const fixture = new HostFixture('n1')
    await fixture.pass(1)
    expect(fixture.host.main?.role.name).toBe('follower')
    fixture.host.add(voter('n2'), JOURNAL)
    await fixture.pass(1)
    expect(fixture.host.hosted.map(({ role }) => role.name)).toEqual(['leader', 'follower'])
  })

  test('a follower keeps its leader when its tab starts a second voter', async () => {
    const fixture = new HostFixture('n1')
    fixture.connect('t3', CLUSTER, first('n3'))
    const log = {
      prevLogIndex: 1,
      prevLogTerm: 1,
      entries: [],
      leaderCommit: 1,
      matches: [],
      sentAt: 0,
      pace: 0,
      quiet: false,
    }
    await fixture.receive('t3', { type: 'AppendEntries', from: 'n3', to: 'n1', term: 2, ...log })
    fixture.host.add(voter('n2'), JOURNAL)
    await fixture.pass(1)
    expect([fixture.term, fixture.host.main?.role]).toMatchObject([2, { name: 'follower', leader: 'n3' }])
  })
})
