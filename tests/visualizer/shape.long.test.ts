/** Checks that the diagram shows the essentials of Raft correctly: leaders, terms and commits. */
import { expect, test } from 'vitest'
import { stripOf } from '../../client/visualizer/log-cells.ts'
import { shapeOf } from '../../client/visualizer/shape.ts'
import { briefNodeStatus, describeSide, nodeStatus, votesLegend } from '../../client/visualizer/descriptions.ts'
import { RecordingTimeline } from '../../client/visualizer/playback/timeline.ts'
import { narrateAll } from '../support/narrate.ts'
import type { Cell, DrawnNode, Event, NodeView } from '../../shared/trace/types.ts'
import { recordPractice } from '../../client/visualizer/practice/simulation.ts'
import { drawn, entry, frameOf } from './fixture.ts'

const nameOf = (id: string): string => id

test('two simultaneous leaders are shown with different terms, and the older one as stale', async () => {
  let pairs = 0
  for (let seed = 1; seed <= 10; seed++) {
    const begun = (await recordPractice({ seed, nodes: 5, rules: 'paper', actions: [] }, 400)).events
    const first = begun.find((event) => event.is === 'turn' && event.now.role === 'leader')!
    const leader = 'node' in first ? first.node : ''
    const others = ['ana', 'ben', 'chi', 'dov', 'eve'].filter((id) => id !== leader)
    const some = [leader, others[0]!]
    const actions = [
      { at: 300, action: { do: 'cut', some, others: others.slice(1) } },
      { at: 900, action: { do: 'mend' } },
    ] as const
    const timeline = new RecordingTimeline(await recordPractice({ seed, nodes: 5, rules: 'paper', actions }, 1_200))
    for (const { at } of timeline.events) {
      const frame = timeline.frameAt(at)
      const leaders = frame.nodes
        .filter(({ role, state }) => role === 'leader' && state === 'up')
        .toSorted((a, b) => b.term - a.term)
      if (leaders.length < 2) continue
      pairs++
      expect(leaders.map((node) => shapeOf(node, frame))).toEqual(['leader', ...leaders.slice(1).map(() => 'old')])
      const shown = leaders.map((node) => nodeStatus(node, frame, nameOf))
      expect(shown).toEqual(leaders.map(({ term }) => `Leader, term ${term}`))
      expect(new Set(shown).size).toBe(leaders.length)
    }
  }
  expect(pairs).toBeGreaterThan(100)
})

/** Figure 8 of the Raft paper: an entry of an older term, stored by a majority, may still be lost. */
test('an entry that a majority has stored is not shown as committed until its leader commits it', () => {
  const rope: Cell = { ...entry(2, 'Rope'), edit: 'session.1' }
  const step = (at: number, node: string, now: Partial<NodeView>): Event => ({
    is: 'turn',
    at,
    node,
    heard: [],
    said: [],
    now,
  })
  const nodes = ['ana', 'ben', 'chi', 'dov', 'eve'].map((id) =>
    drawn(id, {
      term: 4,
      leader: 'ana',
      role: id === 'ana' ? 'leader' : 'follower',
      log: { first: 1, cells: [entry(1)] },
      commitIndex: 1,
    }),
  )
  const stored = ['ana', 'ben', 'chi'].map((node, nth) => step(nth + 1, node, { log: { first: 2, cells: [rope] } }))
  const asked: Event = { is: 'asked', at: 0, node: 'ana', edit: rope.edit!, text: 'Rope' }
  const known = step(20, 'ana', { log: { first: 3, cells: [entry(4)] }, commitIndex: 3 })
  const timeline = new RecordingTimeline({ crew: [], from: frameOf({ nodes }), events: [asked, ...stored, known] })

  const isOpen = (at: number): boolean[] =>
    timeline
      .frameAt(at)
      .nodes.flatMap((node: DrawnNode) =>
        stripOf(node, 19).cells.flatMap((cell) =>
          cell.is === 'entry' && cell.cell.text !== '' ? [!cell.committed] : [],
        ),
      )
  expect([isOpen(10), timeline.frameAt(10).edits[0]?.agreed]).toEqual([[true, true, true], false])
  expect([isOpen(20), timeline.frameAt(20).edits[0]?.agreed]).toEqual([[false, true, true], true])
  const sentences = narrateAll(timeline.recording).filter(({ text }) => text.includes('committed'))
  expect(sentences.map(({ at }) => at)).toEqual([20])
})

test('a side of a partition can commit if it has a majority of the voters, regardless of learners', () => {
  const voters = ['ana', 'ben', 'chi']
  const nodes = ['ana', 'ben', 'chi', 'dov', 'eve'].map((id) => drawn(id, { voters }))
  expect(describeSide(frameOf({ nodes }), ['ana', 'dov', 'eve'])).toBe('1 of 3 cannot')
  expect(describeSide(frameOf({ nodes }), ['ben', 'chi'])).toBe('2 of 3 can commit')
})

test("a follower's status shows its remaining timeout once its leader cannot reach it", () => {
  const nodes = [drawn('ana', { role: 'leader', deadline: null }), drawn('ben', { leader: 'ana', deadline: 150 })]
  const ben = nodes[1]!
  const cut = [{ do: 'cut', some: ['ana'], others: ['ben'] }] as const
  expect(nodeStatus(ben, frameOf({ nodes }), nameOf)).toBe('Follower, term 1')
  expect(nodeStatus(ben, frameOf({ nodes, faults: cut }), nameOf)).toBe('Follower, 150 ms left')
  expect(nodeStatus(ben, frameOf({ nodes: [{ ...nodes[0]!, state: 'gone' }, ben] }), nameOf)).toBe(
    'Follower, 150 ms left',
  )
})

test('E10: the legend and the node status do not call a pre-vote a vote', () => {
  const asking = drawn('ana', { role: 'pre-candidate', term: 4 })
  expect(votesLegend(frameOf({ nodes: [asking, drawn('ben')] }))).toEqual({
    asks: 'pre-vote request',
    yes: 'yes',
    no: 'no',
  })
  expect(votesLegend(frameOf({ nodes: [asking, drawn('ben', { role: 'candidate' })] }))?.asks).toBe('vote request')
  expect(votesLegend(frameOf({ nodes: [drawn('ben')] }))).toBeNull()
  expect(briefNodeStatus(asking, frameOf({ nodes: [asking] }), nameOf)).toBe('term 5 pre-vote')
})
