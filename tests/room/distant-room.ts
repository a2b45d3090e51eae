/** A room whose members are a round trip of 100 ms apart, and a newcomer to it. */
import { MemoryMachine } from '../../shared/adapters/memory-locks.ts'
import { portsInMemory } from '../../shared/adapters/memory-storage.ts'
import type { Clock } from '../../shared/host/ports.ts'
import { COUNTER, MeshedRooms, type MeshedMember } from './meshed-rooms.ts'

export const ROUND_TRIP = 100
const NEWCOMER = 'newcomer'

export class DistantRoom extends MeshedRooms {
  /** The first one leads. */
  readonly members: MeshedMember[] = []

  /** A room whose count is 1. */
  static async of(size: number): Promise<DistantRoom> {
    const room = new DistantRoom()
    room.network.roundTrip = ROUND_TRIP
    room.clock.random = () => 0.5
    for (let k = 0; k < size; k++) {
      room.members.push(await room.open(`member-${k}`))
      await room.clock.pass(3_000)
    }
    await room.add()
    await room.clock.pass(1_000)
    return room
  }

  add({ room } = this.members[0]!): Promise<unknown> {
    return this.settle((room.do as { add(): Promise<unknown> }).add())
  }

  dropToNewcomer(isDropped: (frame: Uint8Array) => boolean): void {
    for (const { mesh } of this.network.tabs.values()) {
      const send = mesh.send.bind(mesh)
      mesh.send = (to, frame, mayBeLost) =>
        to === NEWCOMER && isDropped(frame) ? undefined : send(to, frame, mayBeLost)
    }
  }

  /** Returns when `openRoom` has resolved, with what the app saw at that moment. */
  async join({ clockAhead = 0 } = {}) {
    const { clock } = this
    const skewed: Clock = {
      now: () => clock.now(),
      wall: () => clock.wall() + clockAhead,
      random: () => clock.random(),
      wake: (at, callback) => clock.wake(at, callback),
    }
    const calledAt = clock.now()
    const opened = await this.open(NEWCOMER, {}, { ...portsInMemory(skewed), locks: new MemoryMachine(clock).open() })
    const ready = opened.member.whenReady(opened.handle, COUNTER).then((room) => ({
      state: room.state,
      waiting: room.waiting,
      people: room.people.length,
      clockError: room.now() - this.members[0]!.room.now(),
      leader: opened.member.client.status.leader,
      ms: clock.now() - calledAt,
    }))
    return { ...opened, calledAt, atOpening: await this.settle(ready) }
  }
}
