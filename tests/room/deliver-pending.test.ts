import { expect, test } from 'vitest'
import { deliverPending, DELIVER_WITHIN } from '../../library/room/deliver-pending.ts'
import { MemoryClock } from '../support/memory-clock.ts'

function leaving(count: number, waiting: { for: string } | null) {
  const [clock, proposals, room] = [new MemoryClock(), { count }, { waiting }]
  const delivery = deliverPending(clock, () => proposals.count, room)
  const progress = { isDone: false }
  void delivery?.then(() => (progress.isDone = true))
  return { clock, proposals, room, delivery, progress }
}

test('O17b: leave() is not delayed without pending commands, or while the room waits', () => {
  expect([leaving(0, null).delivery, leaving(1, { for: 'people' }).delivery]).toEqual([null, null])
})

test('O17b: leave() stops waiting for a command once the room cannot agree', async () => {
  const { clock, room, progress } = leaving(1, null)
  await clock.pass(DELIVER_WITHIN / 4)
  expect(progress.isDone).toBe(false)
  room.waiting = { for: 'server' }
  await clock.pass(DELIVER_WITHIN / 4)
  expect(progress.isDone).toBe(true)
})

test('O17b: leave() gives up on a command that gets no answer', async () => {
  const { clock, progress } = leaving(1, null)
  await clock.pass(2 * DELIVER_WITHIN)
  expect(progress.isDone).toBe(true)
})
