/** Checks the worked examples in the header comments of flow-control.ts and adaptive-timeout.ts. */
import { expect, test } from 'vitest'
import { acked, newFlow, sent } from '../../shared/raft/flow-control.ts'
import { setPace } from '../../shared/raft/adaptive-timeout.ts'
import { newProgress } from '../../shared/raft/election.ts'
import { begin } from '../../shared/raft/step-context.ts'
import { SETTINGS, draw } from '../support/cluster.ts'

const KIB = 1_024

test.each([
  [10, 96],
  [35, 80],
  [70, 32],
])('R18: an ack after %d ms changes a full 64 KiB window to %d KiB', (took, window) => {
  const settings = {
    appendBytes: 256 * KIB,
    appendsInFlight: 16,
    windowMin: 16 * KIB,
    chunkBytes: 256 * KIB,
    heartbeat: 50,
  }
  const full = sent({ ...newFlow(settings), window: 64 * KIB, leastTook: 10 }, { last: 1, bytes: 32 * KIB, sentAt: 0 })
  expect(acked(full, 1, { now: took, isLate: false }, settings).window).toBe(window * KIB)
})

test.each([
  [0, 200],
  [0.2, 250],
])('E21: a round trip of 100 ms varying by 25, with a loss rate of %d, gives a timeout of %d ms', (loss, pace) => {
  const leader = draw('A leader t1  1 |', ['A', 'B'])
  if (leader.role.name !== 'leader') throw new Error('A leads')
  const known = {
    ...newProgress(SETTINGS, 2, 0),
    ackedSentAt: 1_000,
    measured: { roundTrip: 100, variation: 25, loss },
  }
  const turn = begin(
    { ...leader, role: { ...leader.role, progress: new Map([['B', known]]) } },
    { now: 1_000, random: 0 },
  )
  setPace(turn)
  expect(turn.node.pace).toBe(pace)
})
