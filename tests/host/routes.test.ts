import { describe, expect, test } from 'vitest'
import { Routes } from '../../shared/host/routes.ts'
import type { Hello, HostedNode } from '../../shared/wire/hello.ts'
import { PROTOCOL } from '../../shared/wire/protocol.ts'

const hello = (tab: string, ...hosted: HostedNode[]): Hello => ({
  protocol: PROTOCOL,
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
