/** Runs whole members of a room on the real mesh, in virtual time. */
import { expect } from 'vitest'
import { RoomMember } from '../../library/room/open.ts'
import type { RoomEnvironment } from '../../library/room/room-environment.ts'
import type { UntypedRoomOptions } from '../../library/room/options.ts'
import type { RoomHandle, UntypedRoom } from '../../library/room/room-handle.ts'
import { MemoryMachine } from '../../shared/adapters/memory-locks.ts'
import { portsInMemory } from '../../shared/adapters/memory-storage.ts'
import { openLink } from '../../shared/supervisor/connect.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import { FakeNetwork } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'

export const COUNTER: UntypedRoomOptions = {
  start: { count: 0 },
  commands: { add: (state) => ++(state as { count: number }).count },
}

export interface MeshedMember {
  readonly member: RoomMember
  readonly handle: RoomHandle
  readonly room: UntypedRoom
  readonly ports: SupervisorPorts
}

export class MeshedRooms {
  readonly clock = new MemoryClock()
  readonly network = new FakeNetwork(this.clock)
  #secret: string | null = null

  /**
   * The first call creates the room. Members with the same `ports` are tabs of one browser. Does not wait for the
   * state.
   */
  async open(tab: string, more: Partial<UntypedRoomOptions> = {}, ports = this.#newBrowser()): Promise<MeshedMember> {
    const options = { ...COUNTER, ...more }
    let restarts = 0
    const page = {
      ports,
      build: 'test',
      newTab: () => tab + '-again'.repeat(restarts++),
      connect: (id: string) =>
        this.network.place(id, undefined, ports.clock === this.clock ? undefined : ports.clock).mesh,
      watch: () => () => {},
    }
    const place: RoomEnvironment = {
      ports,
      isPage: true,
      notes: new Map(),
      server: 'http://localhost/',
      secret: this.#secret,
      linkTo: (secret) => `http://localhost/#${secret}`,
      async open(about, begin) {
        const opened = await openLink({ ...about, ...page }, (given) => begin(given))
        return { ...opened, leave: async () => opened.leave() }
      },
    }
    const member = await this.settle(RoomMember.open(place, options))
    this.#secret = member.secret
    const handle = member.addHandle(options)
    return { member, handle, room: handle.room, ports }
  }

  async until(condition: () => boolean): Promise<void> {
    for (let polls = 0; polls < 6_000 && !condition(); polls++) await this.clock.pass(10)
    expect(condition()).toBe(true)
  }

  /** Advances the clock until the promise has settled. */
  async settle<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false
    void Promise.allSettled([promise]).then(() => (isSettled = true))
    await new Promise((resolve) => setImmediate(resolve))
    await this.until(() => isSettled)
    return promise
  }

  #newBrowser(): SupervisorPorts {
    return { ...portsInMemory(this.clock), locks: new MemoryMachine(this.clock).open() }
  }
}
