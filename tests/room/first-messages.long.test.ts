/** `room.send` while a newcomer's direct link replaces its relayed connection. */
import { expect, test } from 'vitest'
import type { UntypedRoomOptions } from '../../library/room/options.ts'
import { framesIn } from '../../shared/mesh/server-relay.ts'
import { COUNTER, MeshedRooms } from './meshed-rooms.ts'

interface Table {
  seats: number
}

const TABLE: UntypedRoomOptions = {
  ...COUNTER,
  start: { seats: 0 },
  onPeople: (state, people) => void ((state as Table).seats = people.length),
}

test.each([0, 20, 60, 200])(
  'O23f: messages that are sent as onPeople seats a newcomer arrive once and in order, if WebRTC takes %i ms longer',
  async (delay) => {
    const rooms = new MeshedRooms()
    const { clock, network } = rooms
    network.roundTrip = 2
    network.forwardSignal = (from, to, bytes) =>
      void clock.wake(clock.now() + (framesIn(bytes) === null ? delay / 2 : 0), () =>
        network.deliver(from.tab, to, bytes),
      )
    const { room } = await rooms.open('ada', TABLE)
    await clock.pass(2_000)
    const cards = ['ace', 'king', 'queen', 'jack', 'ten']
    const unsubscribe = room.subscribe(({ state }) => {
      if ((state as Table).seats < 2) return
      unsubscribe()
      // Apart, so that they need several batches.
      for (const [at, card] of cards.entries()) clock.wake(clock.now() + 10 * at, () => room.send(card))
    })

    const received: unknown[] = []
    const options = { ...TABLE, onMessage: (value: unknown) => received.push(value) }
    const { member, handle } = await rooms.open('ben', options)
    await rooms.settle(member.whenReady(handle, options))
    await clock.pass(5_000)
    expect(received).toEqual(cards)
  },
)
