/**
 * A simulation of the years of a server with kept rooms. The seed decides the workload and the faults. The server, its
 * stores and the library are the real ones, because retention is decided there; only the wall clock is simulated.
 */
import { expect } from 'vitest'
import { deleteRoom, readRoom } from '../../library/room/open-in-node.ts'
import { openRoomIn } from '../../library/room/open.ts'
import type { UntypedRoomOptions } from '../../library/room/options.ts'
import type { Room } from '../../library/room/types.ts'
import { systemClock } from '../../shared/adapters/clock.ts'
import { MemoryMachine } from '../../shared/adapters/memory-locks.ts'
import { portsInMemory } from '../../shared/adapters/memory-storage.ts'
import { signalingAt } from '../../shared/adapters/signaling-client.ts'
import { HAND_OVER_WITHIN, ServerMember } from '../../shared/keeper/server-member.ts'
import { Prng } from '../../shared/sim/prng.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { agingServer } from './aging-server.ts'
import { newFolder } from './folders.ts'
import { holder, OK, storeSocket } from './store-socket.ts'
import type { TestStore } from './stores.ts'

const ROOMS = 6
const APP = {
  start: { lines: [] as string[] },
  commands: { add: (state: { lines: string[] }, line: string) => state.lines.push(line) },
  keeper: 'server',
} as const

type Ledger = Room<typeof APP.start, typeof APP.commands, object, 'server'>

/** A browser profile: its storage outlasts its visits. */
class Device {
  readonly #storage = portsInMemory(null as never)

  async visit(server: string, secret: string | null, create: boolean, act: (room: Ledger) => Promise<void>) {
    const clock = systemClock()
    const ports = { ...this.#storage, clock, locks: new MemoryMachine(clock).open() }
    const network = { signalingFor: signalingAt(server, clock), hasUnlimitedSignals: false }
    const room = await openRoomIn(
      {
        ports,
        notes: new Map(),
        server,
        secret,
        linkTo: (named) => named,
        async open(about, begin) {
          const opening = { ports, release() {} }
          const member = await ServerMember.open({ ...about, ...network, keeps: false, onFailure() {}, opening }, begin)
          return {
            room: member.room,
            client: member.client,
            leave: () => member.close(HAND_OVER_WITHIN).then(() => {}),
          }
        },
      },
      { ...APP, create } as unknown as UntypedRoomOptions,
    )
    await act(room as unknown as Ledger).finally(() => room.leave().finally(() => clock.close()))
  }
}

interface ModelRoom {
  readonly secret: string
  /** Whether its app has the option `create`. */
  readonly create: boolean
  /** Every command that has resolved with `kept`. */
  readonly lines: string[]
  /** The devices that have a copy. */
  readonly members: Set<Device>
  isDeleted: boolean
}

/** Resolves to the events of the run. Rejects if a deleted room returns, or another loses a command. */
export async function runLifetime(seed: number, stores: readonly TestStore[]): Promise<ReadonlySet<string>> {
  const prng = new Prng(seed, 'lifetime')
  const events = new Set<string>()
  let store = stores[seed % stores.length]!
  // The server is full, and has little room for Stops. With a proxy, its limits apply to this computer too.
  const options = { keep: await store.create(), trustProxy: 1, keeperLimits: { rooms: ROOMS, stops: 2 } }
  const server = await agingServer(options)
  const url = (): string => `http://localhost:${server.port}/flotilla/`
  const linkOf = ({ secret }: ModelRoom): string => `${url()}#${secret}`
  const devices = [new Device(), new Device(), new Device()]
  const rooms: ModelRoom[] = []
  const live = (): ModelRoom[] => rooms.filter(({ isDeleted }) => !isDeleted)

  const edit = (model: ModelRoom, device: Device) => async (room: Ledger) => {
    expect([room.kept, room.state], 'a room opens with all its commands').toEqual([true, { lines: model.lines }])
    model.lines.push(`line ${model.lines.length} of ${model.secret}`)
    await room.do.add(model.lines.at(-1)!)
    model.members.add(device)
  }

  async function createRoom(): Promise<void> {
    const [device, create] = [prng.pick(devices), prng.chance(0.5)]
    const name = `${String(rooms.length).padStart(21, 'R')}A`
    await device.visit(url(), create ? name : null, create, (room) => {
      const model = { secret: room.secret, create, lines: [], members: new Set<Device>(), isDeleted: false }
      rooms.push(model)
      return edit(model, device)(room)
    })
  }

  async function visit(model: ModelRoom, device: Device): Promise<void> {
    if (!model.isDeleted) return device.visit(url(), model.secret, model.create, edit(model, device))
    await device.visit(url(), model.secret, model.create, async (room) => {
      await expect.poll(() => room.whyNotKept, { message: 'a member learns of the deletion' }).toBe('deleted')
      if (!model.members.has(device)) return
      // An app that ignores the deletion goes on from its copy.
      await room.goOn()
      await room.do.add('after the deletion')
      events.add(`a copy of a deleted room returns ${model.create ? 'with' : 'without'} create`)
    })
  }

  async function deleteOne(): Promise<void> {
    const model = prng.pick(live())
    const isOperator = prng.chance(0.4)
    if (isOperator) await store.commands(options.keep).delete(keysOf(model.secret).room)
    else expect(await deleteRoom({ link: linkOf(model) })).toBe(true)
    model.isDeleted = true
    events.add(`deleted by ${isOperator ? 'the operator' : 'the app'}`)
  }

  const faults: Readonly<Record<string, () => Promise<void>>> = {
    async 'backup and restore'() {
      const [file, target] = [newFolder(), prng.pick(stores)]
      await store.commands(options.keep).backUp(file)
      await server.restart(async () => {
        options.keep = await target.create()
        await target.commands(options.keep).restore(file, false)
      })
      store = target
    },
    async 'more Stops of lists than the server stores'() {
      for (let k = 0; k < 3; k++) {
        const list = await holder(server)
        expect([await list.send({ type: 'release' }), await list.stop()]).toEqual([OK, OK])
      }
    },
    async 'a new room at a full server'() {
      while (live().length < ROOMS) await createRoom()
      expect(await (await storeSocket(server)).keepRoom(), 'a full server refuses').toMatchObject({ ok: false })
    },
  }

  async function checkAll(): Promise<void> {
    for (const model of rooms) {
      const invariant = model.isDeleted ? 'no deleted room returns' : 'no other room is lost'
      const state = await readRoom({ ...APP, link: linkOf(model) })
      expect(state, invariant).toEqual(model.isDeleted ? null : { lines: model.lines })
    }
  }

  while (rooms.length < ROOMS) await createRoom()
  for (let k = 0; k < ROOMS; k++) await visit(prng.pick(rooms), prng.pick(devices))
  for (let k = 0; k < 2; k++) await deleteOne()
  // Nobody opens or reads the remaining rooms for over a year.
  for (const [name, fault] of Object.entries(faults).toSorted(() => prng.next() - 0.5)) {
    await server.pass(prng.between(125, 140))
    if (prng.chance(0.5)) await deleteOne()
    await fault()
    events.add(name)
  }
  await server.pass(prng.pick([0, 95]))
  await checkAll()
  for (const model of rooms) await visit(model, prng.chance(0.8) ? prng.pick([...model.members]) : new Device())
  await checkAll()
  return events
}
