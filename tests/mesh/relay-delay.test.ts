import { expect, test } from 'vitest'
import type { MeshPeerOwner } from '../../shared/mesh/options.ts'
import { overloadDelay, relayDelay } from '../../shared/mesh/relay-delay.ts'
import { Topology } from '../../shared/mesh/topology.ts'

/** By default a tab without a vote among twelve others, so that the extra timeout is three seconds. */
function tab({ others = 12, role = 'learner', isCrowded = false, isOffline = false, lateAt = -Infinity }) {
  const peer = { isInRoom: true, holdsSlot: false, direct: null, canLink: false, usesServer: false }
  const peers = new Map(Array.from({ length: others }, (_, k) => [`${k}`, { ...peer, tab: `${k}` }]))
  const rules = { others: 8 }
  const topology = new Topology(rules, peers, { isSibling: () => isCrowded })
  topology.recount()
  topology.vote(role !== 'learner', role === 'leader')
  if (lateAt >= 0) topology.tick(lateAt, true)
  return { topology, isSignalingUp: () => !isOffline } as MeshPeerOwner
}

test.each([
  ['a tab of a small room', { others: 3 }, [3_000, 3_000]],
  ['a tab of a small room without signaling', { others: 3, isOffline: true }, [1_000, 1_000]],
  ['a tab of a large room without signaling', { isOffline: true }, [5_000, 5_000]],
  ['the leader of a large room', { role: 'leader' }, [500, 500]],
  ['a constrained leader', { role: 'leader', isCrowded: true }, [3_000, 3_000]],
  ['a voter of a large room', { role: 'voter' }, [3_000, 3_000]],
  ['a constrained voter', { role: 'voter', isCrowded: true }, [9_000, 9_000]],
  ['a learner of a large room', {}, [3_000, 3_750]],
  ['a constrained learner', { isCrowded: true }, [6_000, 12_750]],
])('N16a N16d N18d: %s looks for a relay after its own delay', (_, state, range) => {
  expect([0, 1].map((jitter) => relayDelay('0', tab(state), () => jitter))).toEqual(range)
})

test.each([
  ['a leader waits until three seconds after its late timer', { role: 'leader', lateAt: 1_000 }, 4_000],
  ['a leader waits for two extra timeouts at most', { role: 'leader', lateAt: 60_000 }, 6_000],
  ['the leader of a small room does not wait', { others: 3, role: 'leader', lateAt: 1_000 }, 0],
  ['a voter that does not lead does not wait', { role: 'voter', lateAt: 1_000 }, 0],
])('N18e: when overloaded, %s', (_, state, delay) => {
  expect(overloadDelay(tab(state), 0)).toBe(delay)
})
