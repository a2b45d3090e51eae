/** Tests the reasons that the narration gives, with scripted events. */
import { expect, test } from 'vitest'
import { narrateAll } from '../../support/narrate.ts'
import type { Event, MessageSummary, NodeView } from '../../../shared/trace/types.ts'
import { PARTICIPANTS } from '../../../client/visualizer/practice/simulation.ts'
import { drawn, frameOf } from '../fixture.ts'

test('M9: a leader that steps down after its removal is narrated as removed, not as having lost its majority', () => {
  const ana = drawn('ana', { role: 'leader', leader: 'ana', deadline: null })
  const turn = (now: Partial<NodeView>): Event => ({ is: 'turn', at: 5, node: 'ana', heard: [], said: [], now })
  const textOf = (event: Event): string =>
    narrateAll({ version: 1, crew: PARTICIPANTS, from: frameOf({ nodes: [ana, drawn('ben')] }), events: [event] })[0]!
      .text
  expect(textOf(turn({ role: 'follower', leader: null, voters: ['ben', 'chi'] }))).toBe(
    'Ana is no longer a voter and becomes a follower.',
  )
  expect(textOf(turn({ role: 'follower', leader: null }))).toBe(
    'Ana got no response from a majority and becomes a follower.',
  )
})

test('L1: the narration of a leadership transfer names the target', () => {
  const asks = { type: 'TimeoutNow', from: 'ana', to: 'ben', term: 1, key: '', entries: 0, yes: null } as const
  const from = frameOf({ nodes: [drawn('ana', { role: 'leader', deadline: null }), drawn('ben')] })
  const events = [{ is: 'turn', at: 5, node: 'ana', heard: [], said: [asks], now: {} }] as const
  expect(narrateAll({ version: 1, crew: PARTICIPANTS, from, events }).map(({ text }) => text)).toEqual([
    'Ana asks Ben to take over as leader.',
  ])
})

test('a learner that rediscovers its leader is narrated once per term, and a voter every time', () => {
  const nodes = [
    drawn('ana', { role: 'leader', deadline: null }),
    drawn('ben'),
    drawn('chi', { voters: ['ana', 'ben'] }),
  ]
  const turn = (at: number, node: string, leader: string | null, term = 1): Event => ({
    is: 'turn',
    at,
    node,
    heard: [],
    said: [],
    now: { leader, term },
  })
  const events = ['chi', 'ben'].flatMap((node, nth) =>
    [0, 200, 400].flatMap((at) => [turn(nth * 1_000 + at + 1, node, 'ana'), turn(nth * 1_000 + at + 100, node, null)]),
  )
  const texts = narrateAll({
    version: 1,
    crew: PARTICIPANTS,
    from: frameOf({ nodes }),
    events: [...events, turn(3_000, 'chi', 'ben', 2)],
  })
  expect(texts.map(({ text }) => text)).toEqual([
    'Chi follows Ana in term 1.',
    ...Array<string>(3).fill('Ben follows Ana in term 1.'),
    'Chi follows Ben in term 2.',
  ])
})

test("a former leader's silence counts from its step-down, and only its first failed pre-vote retry is narrated", () => {
  const asks = { type: 'RequestVote', from: 'ana', to: 'ben', term: 2, key: 'pre 2', entries: 0, yes: null } as const
  const turn = (at: number, now: Partial<NodeView>, said: readonly MessageSummary[] = []): Event => ({
    is: 'turn',
    at,
    node: 'ana',
    heard: [],
    said,
    now,
  })
  const from = frameOf({ nodes: [drawn('ana', { role: 'leader', leader: 'ana', deadline: null }), drawn('ben')] })
  const again = [1_700, 2_500, 3_300, 4_100].flatMap((at) => [
    turn(at, { role: 'pre-candidate' }, [asks]),
    turn(at + 50, { role: 'follower' }),
  ])
  const events = [turn(1_000, { role: 'follower', leader: null, deadline: 1_200 }), ...again]
  expect(narrateAll({ version: 1, crew: PARTICIPANTS, from, events }).map(({ text }) => text)).toEqual([
    'Ana got no response from a majority and becomes a follower.',
    'Ana has not heard from a leader for 700 ms. It asks whether it could win term 2.',
    'No majority has said yes to Ana. It asks again whether it could win term 2.',
  ])
})

test("a restarted node's downtime is not narrated as silence from the leader", () => {
  const from = frameOf({ nodes: [drawn('ana', { leader: 'ben' }), drawn('ben', { role: 'leader', deadline: null })] })
  const heard = { type: 'AppendEntries', from: 'ben', to: 'ana', term: 1, key: '1 0', entries: 0, yes: null } as const
  const asks = { type: 'RequestVote', from: 'ana', to: 'ben', term: 2, key: '2', entries: 0, yes: null } as const
  const { id: _, timerSince: _since, state: _state, ...fullView } = drawn('ana')
  const turn = { is: 'turn', node: 'ana', heard: [], said: [] } as const
  const events: readonly Event[] = [
    { ...turn, at: 10, heard: [heard], now: { deadline: 200 } },
    { is: 'gone', at: 20, node: 'ana' },
    { ...turn, at: 5_000, now: fullView },
    { ...turn, at: 5_200, said: [asks], now: { role: 'candidate', term: 2, votedFor: 'ana' } },
  ]
  expect(narrateAll({ version: 1, crew: PARTICIPANTS, from, events }).at(-1)?.text).toBe(
    'Ana timed out waiting for a leader. It requests votes for term 2.',
  )
})

test('the narration never reports a leader silence of 0 ms', () => {
  const asks = { type: 'RequestVote', from: 'ben', to: 'ana', term: 2, key: 'pre 2', entries: 0, yes: null } as const
  const turn = { is: 'turn', at: 5, node: 'ben', heard: [] } as const
  const events = [
    { ...turn, said: [], now: { leader: 'ana', deadline: 5 } },
    { ...turn, said: [asks], now: { role: 'pre-candidate', leader: null, deadline: 300 } },
  ] as const
  const [last] = narrateAll({
    version: 1,
    crew: PARTICIPANTS,
    from: frameOf({ nodes: [drawn('ana'), drawn('ben')] }),
    events,
  }).slice(-1)
  expect(last?.text).toContain('Ben timed out waiting for a leader. It asks whether it could win term 2.')
})

test('a failed candidate gives its lost election as the reason for its next pre-vote', () => {
  const asks = { type: 'RequestVote', from: 'ana', to: 'ben', entries: 0, yes: null } as const
  const timeoutNow = { type: 'TimeoutNow', from: 'ben', to: 'ana', term: 1, key: '', entries: 0, yes: null } as const
  const turn = { is: 'turn', node: 'ana' } as const
  const events: readonly Event[] = [
    {
      ...turn,
      at: 5,
      heard: [timeoutNow],
      said: [{ ...asks, term: 2, key: '2' }],
      now: { role: 'candidate', term: 2, deadline: 205 },
    },
    {
      ...turn,
      at: 205,
      heard: [],
      said: [{ ...asks, term: 3, key: 'pre 3' }],
      now: { role: 'pre-candidate', deadline: 400 },
    },
  ]
  expect(
    narrateAll({ version: 1, crew: PARTICIPANTS, from: frameOf({ nodes: [drawn('ana'), drawn('ben')] }), events }).map(
      ({ text }) => text,
    ),
  ).toEqual([
    'Ana is asked to take over as leader. It requests votes for term 2.',
    'Ana did not win term 2 within 200 ms. It asks whether it could win term 3.',
  ])
})

test("a node that campaigns after the leader's farewell gives the farewell as its reason, not a timeout", () => {
  const farewell = { type: 'Farewell', from: 'ana', to: 'ben', term: 1, key: '', entries: 0, yes: null } as const
  const asks = { type: 'RequestVote', from: 'ben', to: 'chi', term: 2, key: 'pre 2', entries: 0, yes: null } as const
  const turn = { is: 'turn', node: 'ben' } as const
  const events: readonly Event[] = [
    { ...turn, at: 60, heard: [farewell], said: [], now: { leader: null, deadline: 110 } },
    { ...turn, at: 110, heard: [], said: [asks], now: { role: 'pre-candidate', deadline: 300 } },
  ]
  const from = frameOf({ nodes: [drawn('ana', { role: 'leader' }), drawn('ben', { leader: 'ana' }), drawn('chi')] })
  expect(narrateAll({ version: 1, crew: PARTICIPANTS, from, events }).map(({ text }) => text)).toEqual([
    'Ben learned that Ana is gone. It asks whether it could win term 2.',
  ])
})

test('log entries in a full node view are not narrated as new events', () => {
  const rope = { term: 1, kind: 'command', edit: 's.1', text: 'Rope' } as const
  const from = frameOf({ nodes: [drawn('ana', { role: 'leader', leader: 'ana', deadline: null }), drawn('ben')] })
  const { id: _, timerSince: _since, state: _state, ...fullView } = from.nodes[0]!
  const log = { first: 1, cells: [rope] }
  const turn = { is: 'turn', at: 5_000, node: 'ana', heard: [], said: [] } as const
  const textsOf = (now: Partial<NodeView>): readonly string[] =>
    narrateAll({ version: 1, crew: PARTICIPANTS, from, events: [{ ...turn, now }] }).map(({ text }) => text)
  expect(textsOf({ ...fullView, log, commitIndex: 1 })).toEqual([])
  expect(textsOf({ log, commitIndex: 1 })[0]).toContain('Ana writes “Rope” to its log')
})
