/** What observers can read from a transition. */
import { expect, test } from 'vitest'
import { entriesAppended } from '../../shared/host/transition.ts'
import type { Transition } from '../../shared/host/transition.ts'
import type { RaftNode } from '../../shared/raft/node.ts'
import { Log } from '../../shared/raft/log.ts'
import { draw, drawnEntry } from '../support/cluster-diagram.ts'

const stepped = (before: RaftNode, log: Log): Transition => ({
  type: 'stepped',
  node: before.id,
  incarnation: 1,
  before,
  inputs: [],
  output: { save: null, send: [], restore: null, apply: [], refused: [], answer: [], unanswered: [], wake: Infinity },
  after: { ...before, log },
})

test("a step's new entries are those that were not in the log before, whether appended or replacing others", () => {
  const before = draw('A follower t3 1 1 | 2 2')
  const [third, fourth, fifth] = [drawnEntry(3, 3), drawnEntry(4, 3), drawnEntry(5, 3)] as const
  expect(entriesAppended(stepped(before, before.log))).toEqual([])
  expect(entriesAppended(stepped(before, before.log.append([fifth])))).toEqual([fifth])
  expect(entriesAppended(stepped(before, before.log.truncate(2)))).toEqual([])
  expect(entriesAppended(stepped(before, before.log.truncate(2).append([third, fourth])))).toEqual([third, fourth])
  expect(entriesAppended({ type: 'started', node: 'A', incarnation: 1, after: before })).toEqual([])
})
