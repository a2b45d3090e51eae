import { describe, expect, test } from 'vitest'
import { Routes } from '../../shared/host/routes.ts'
import type { Message } from '../../shared/raft/messages.ts'
import type { Hello, HostedNode } from '../../shared/wire/hello.ts'

const hello = (tab: string, ...hosted: HostedNode[]): Hello => ({
  protocol: { min: 1, max: tab.startsWith('old') ? Number(tab.slice(3)) : 5 },
  build: 'test',
  late: false,
  cluster: null,
  tab,
  machine: 'm',
  person: { id: 'p', name: '' },
  votes: true,
  levels: { min: 1, max: 1 },
  hosted,
})
const node = (id: string, incarnation: number, nonce = 'x'): HostedNode => ({ node: id, incarnation, nonce })

describe('K3: Routes', () => {
  test('a HELLO adds routes to its nodes, and a lost peer link removes them', () => {
    const routes = new Routes()
    routes.hello('t1', hello('t1', node('a', 1), node('b', 1)), 0)
    expect([routes.tabOf('a'), routes.tabOf('b')]).toEqual(['t1', 't1'])
    routes.down('t1')
    expect([routes.tabOf('a'), routes.peers]).toEqual([null, []])
  })

  test("strips message fields that the receiving tab's protocol does not know", () => {
    const routes = new Routes()
    routes.hello('t1', hello('t1', node('a', 1)), 0)
    routes.hello('old4', hello('old4', node('b', 1)), 0)
    const address = { from: 'x', term: 1, sentAt: 1 }
    const asked = {
      type: 'AppendEntries',
      ...address,
      prevLogIndex: 0,
      prevLogTerm: 0,
      entries: [],
      leaderCommit: 0,
      matches: [],
    } as const
    const answer = {
      type: 'AppendEntriesReply',
      ...address,
      commitIndex: 0,
      result: { success: true, matchIndex: 0 },
    } as const
    const leaving = { type: 'Farewell', ...address, nodes: [], successors: [] } as const
    const messagesTo = (to: string): readonly Message[] => [
      { ...asked, to, pace: 300, quiet: true, rests: true },
      { ...answer, to, pace: 300, rests: true },
      { ...leaving, to, append: { ...asked, to, pace: 300, quiet: false } },
      { type: 'TimeoutNow', from: 'x', to, term: 1 },
    ]
    const sent = routes.groupByTab([...messagesTo('a'), ...messagesTo('b')])
    expect(sent.get('t1')).toEqual(messagesTo('a'))
    const [, , ...others] = messagesTo('b')
    expect(sent.get('old4')).toStrictEqual([
      { ...asked, to: 'b', pace: 300, quiet: true },
      { ...answer, to: 'b', pace: 300 },
      ...others,
    ])
  })

  test("routes to the tab with a node's newest incarnation", () => {
    const routes = new Routes()
    routes.hello('t1', hello('t1', node('a', 1)), 0)
    expect(routes.hello('t2', hello('t2', node('a', 2)), 0)).toEqual([])
    expect(routes.tabOf('a')).toBe('t2')
  })

  test('detects a clone by a lower incarnation or another nonce, even after the original disconnected', () => {
    const routes = new Routes()
    routes.hello('t1', hello('t1', node('a', 3, 'x')), 0)
    routes.down('t1')
    expect(routes.hello('t2', hello('t2', node('a', 2)), 0)).toEqual(['a'])
    expect(routes.hello('t3', hello('t3', node('a', 3, 'y')), 0)).toEqual(['a'])
    expect(routes.hello('t4', hello('t4', node('a', 3, 'x')), 0)).toEqual([])
  })

  test('detects a clone of a locally hosted node', () => {
    const routes = new Routes()
    routes.own(node('a', 2, 'x'))
    expect(routes.hello('t1', hello('t1', node('a', 1)), 0)).toEqual(['a'])
  })

  test("a peer's `since` changes only when its hosted nodes change", () => {
    const routes = new Routes()
    routes.hello('t1', hello('t1', node('a', 1)), 5)
    routes.hello('t1', hello('t1', node('a', 1)), 9)
    expect(routes.peer('t1')?.since).toBe(5)
    routes.hello('t1', hello('t1', node('a', 1), node('b', 1)), 12)
    expect(routes.peer('t1')?.since).toBe(12)
  })
})
