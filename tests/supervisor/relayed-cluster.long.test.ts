/** A cluster whose tabs do not all reach each other, over the real mesh in virtual time. */
import { expect, test } from 'vitest'
import { packCommand } from '../../shared/wire/commands.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { FakeNetwork } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { ROOMY } from '../support/settings.ts'
import { Machine } from './machine.ts'

class Room {
  readonly machine: Machine
  readonly network: FakeNetwork
  readonly clients = new Map<string, ListClient>()

  constructor(machine: Machine) {
    this.machine = machine
    this.network = new FakeNetwork(machine.clock)
  }

  static async of(...tabs: readonly string[]): Promise<Room> {
    const room = new Room(await Machine.withList())
    for (const tab of tabs) await room.open(tab)
    await room.machine.clock.pass(10_000)
    expect(room.get(tabs[0]!).status.voters).toHaveLength(tabs.length)
    return room
  }

  async open(tab: string): Promise<void> {
    const transport = this.network.place(tab).mesh
    const remembered = { get: () => null, set: () => {} }
    const opened = ListClient.open({ ...this.machine.options(tab), settings: ROOMY, transport, remembered }, () => {})
    await this.machine.clock.pass(100)
    this.clients.set(tab, await opened)
  }

  get(tab: string): ListClient {
    return this.clients.get(tab)!
  }

  get leader(): string {
    return [...this.clients].find(([, { status }]) => status.role === 'leader')![0]
  }

  get terms(): readonly number[] {
    return [...this.clients.values()].map(({ status }) => status.term)
  }
}

test('N7: a follower that cannot reach its leader is relayed by a third tab, and no election happens', async () => {
  const room = await Room.of('a', 'b', 'c')
  const { clock } = room.machine
  const { leader, terms } = room
  const follower = room.get(leader === 'a' ? 'b' : 'a')
  room.network.part(leader, follower.host.options.tab)
  await clock.pass(1_500)
  const added = follower.submit(packCommand({ type: 'add', after: null, text: 'Tent' }))
  await clock.pass(500)
  expect(await added).toMatchObject({ ok: true })
  await clock.pass(60_000)
  expect(room.terms).toEqual(terms)
  expect(follower.status).toMatchObject({ majority: true, leader: room.get(leader).status.id })
})

test('N7: a newcomer that reaches only a follower receives the list', async () => {
  const room = await Room.of('a', 'b', 'c')
  const { leader } = room
  room.network.part(leader, 'd')
  await room.open('d')
  await room.machine.clock.pass(5_000)
  expect(room.get('d').replica.agreed.view().name).toBe('Camping')
})

test("N7: every tab's edits are agreed when any two of the peer links among five tabs are broken", async () => {
  for (let seed = 1; seed <= 3; seed += 1) {
    const room = await Room.of('a', 'b', 'c', 'd', 'e')
    const { clock } = room.machine
    const prng = new MemoryClock(seed)
    const pick = (): string => [...room.clients.keys()][Math.floor(prng.random() * 5)]!
    let count = 0
    for (let round = 0; round < 5; round += 1) {
      room.network.heal()
      // With at most two missing links, any two of five tabs still have a third one in common.
      for (const _ of 'xx') {
        const [one, other] = [pick(), pick()]
        if (prng.random() < 0.5) room.network.part(one, other)
        else room.network.blockIncoming(one, other)
      }
      await clock.pass(4_000)
      let agreed = 0
      for (const client of room.clients.values()) {
        void client.submit(packCommand({ type: 'add', after: null, text: `${(count += 1)}` })).then(() => (agreed += 1))
      }
      await clock.pass(2_000)
      expect(agreed, `seed ${seed}, round ${round}`).toBe(room.clients.size)
    }
    for (const client of room.clients.values()) {
      expect(client.replica.agreed.view().items.length, `seed ${seed}`).toBe(count)
    }
  }
})
