/** The contract of every Registry: it remembers everything across pages, and its machine id never changes. */
import type { ListRecord, NodeRecord, Outbox, Registry } from '../../shared/supervisor/ports.ts'
import type { Loss } from './lose.ts'
import { check, same, type ContractScenario } from './scenario.ts'

export interface OriginEnvironment {
  /** Another page of the same browser, with its stored data. */
  readonly page: () => { readonly registry: Registry; readonly outbox: Outbox }
  /** A new room. */
  readonly room: () => string
  /** Absent for a keeper. */
  readonly isBrowser?: true
  /** The browser closes the database during the next write. */
  readonly lose?: (loss: Loss, times?: number) => void
}

const list = (room: string, visitedAt: number, name = 'Groceries'): ListRecord => ({
  room,
  secret: 'AAAAAAAAAAAAAAAAAAAAAA',
  name,
  visitedAt,
  items: 3,
  pending: 1,
  agreedAt: null,
})

const node = (node: string, room: string): NodeRecord => ({
  node,
  room,
  lastTerm: 1,
  lastIndex: 2,
  incarnation: 3,
  retired: false,
})

export const registryScenarios: readonly ContractScenario<OriginEnvironment>[] = [
  {
    title: 'pages that ask concurrently get the same machine id and the same person id',
    async play(environment) {
      const pages = Array.from({ length: 6 }, () => environment.page().registry)
      const answers = await Promise.all(pages.flatMap((page) => [page.machine(), page.person().then(({ id }) => id)]))
      const machines = new Set(answers.filter((_, i) => i % 2 === 0))
      const people = new Set(answers.filter((_, i) => i % 2 === 1))
      same([machines.size, people.size], [1, 1], 'machines and people')
      check(/^[0-9a-z]{16,}$/.test([...machines][0] ?? ''), 'a machine is named in lower case and digits')
      check(![...people].some((person) => machines.has(person)), 'a person is not a machine')
      same(await environment.page().registry.machine(), [...machines][0], 'machine later')
    },
  },
  {
    title: 'registry and outbox writes are stored once although the browser closes the database',
    async play(environment) {
      for (const loss of ['idle', 'stored', 'not-stored'] as const) {
        const room = environment.room()
        const { registry, outbox } = environment.page()
        await registry.machine()
        environment.lose?.(loss)
        await registry.putList(list(room, 1_000))
        environment.lose?.(loss)
        await outbox.put(room, 's', 1, Uint8Array.of(1))
        environment.lose?.(loss)
        await outbox.put(room, 's', 2, Uint8Array.of(2))
        environment.lose?.(loss)
        await outbox.settle(room, 's', 1)
        same((await registry.lists()).filter((one) => one.room === room).length, 1, `${loss}: lists`)
        const [session] = await environment.page().outbox.sessions(room)
        same(
          session,
          { session: 's', settled: 1, last: 2, commands: [{ seq: 2, command: Uint8Array.of(2) }] },
          `${loss}: session`,
        )
      }
    },
  },
  {
    title: "a person's id stays the same when the name changes",
    async play(environment) {
      const { id } = await environment.page().registry.person()
      await environment.page().registry.setPersonName('Ada')
      same(await environment.page().registry.person(), { id, name: 'Ada' }, 'person')
      await environment.page().registry.setPersonName('')
      same(await environment.page().registry.person(), { id, name: '' }, 'person')
    },
  },
  {
    title: 'lists() returns the newest record of each list, the last visited first',
    async play(environment) {
      const [a, b] = [environment.room(), environment.room()]
      const { registry } = environment.page()
      await registry.putList(list(a, 1_000))
      await registry.putList(list(b, 2_000))
      await registry.putList(list(a, 3_000, 'Renamed'))
      const ours = (await environment.page().registry.lists()).filter(({ room }) => room === a || room === b)
      same(ours, [list(a, 3_000, 'Renamed'), list(b, 2_000)], 'lists')
    },
  },
  {
    title: 'nodes() returns the nodes of one list, and removeNode() removes one of them',
    async play(environment) {
      const [a, b] = [environment.room(), environment.room()]
      const { registry } = environment.page()
      await registry.putNode(node(`${a}1`, a))
      await registry.putNode(node(`${a}2`, a))
      await registry.putNode(node(`${b}1`, b))
      await registry.putNode({ ...node(`${a}1`, a), lastIndex: 9, retired: true })
      const later = environment.page().registry
      const found = [...(await later.nodes(a))].sort((x, y) => (x.node < y.node ? -1 : 1))
      same(found, [{ ...node(`${a}1`, a), lastIndex: 9, retired: true }, node(`${a}2`, a)], 'nodes of a')
      await later.removeNode(`${a}1`)
      await later.removeNode('never-seen')
      same(await environment.page().registry.nodes(a), [node(`${a}2`, a)], 'nodes of a')
      same(await environment.page().registry.nodes(b), [node(`${b}1`, b)], 'nodes of b')
    },
  },
  {
    title: 'putNode() with another room moves the record',
    needs: 'isBrowser',
    async play(environment) {
      const [a, b] = [environment.room(), environment.room()]
      const { registry } = environment.page()
      await registry.putNode(node(`of-${a}`, a))
      await registry.putNode(node(`of-${a}`, b))
      same([await registry.nodes(a), await registry.nodes(b)], [[], [node(`of-${a}`, b)]], 'nodes')
      await registry.forgetList(a)
      await registry.removeNode(`of-${a}`)
      same(await registry.nodes(b), [], 'nodes after the removal')
    },
  },
  {
    title: 'nodes() and removeNode() see a putNode() that has not resolved yet',
    async play(environment) {
      const room = environment.room()
      const { registry } = environment.page()
      const record = node(`of-${room}`, room)
      const [, found] = await Promise.all([registry.putNode(record), registry.nodes(room)])
      same(found, [record], 'nodes')
      await Promise.all([registry.putNode(node(`also-${room}`, room)), registry.removeNode(`also-${room}`)])
      same(await registry.nodes(room), [record], 'nodes after the removal')
    },
  },
  {
    title: 'the registry shares no object with its callers',
    async play(environment) {
      const room = environment.room()
      const { registry } = environment.page()
      const record = () => ({ ...node(`of-${room}`, room), clashes: [{ id: 'one' }] })
      const given = record()
      await registry.putNode(given)
      given.clashes[0]!.id = 'changed by the writer'
      Object.assign((await registry.nodes(room))[0]!.clashes![0]!, { id: 'changed by a reader' })
      same(await registry.nodes(room), [record()], 'nodes')
      await registry.putList(list(room, 1_000))
      const stored = async () => (await registry.lists()).find((one) => one.room === room)!
      Object.assign(await stored(), { name: 'Changed by a reader' })
      same(await stored(), list(room, 1_000), 'list')
    },
  },
  {
    title: 'removeListRecord() leaves the nodes and the outbox',
    async play(environment) {
      const room = environment.room()
      const { registry, outbox } = environment.page()
      await registry.putList(list(room, 1_000))
      await registry.putNode(node(`of-${room}`, room))
      await outbox.put(room, 's', 1, Uint8Array.of(1))
      await registry.removeListRecord(room)
      same(
        (await registry.lists()).filter((one) => one.room === room),
        [],
        'lists',
      )
      same([(await registry.nodes(room)).length, (await outbox.sessions(room)).length], [1, 1], 'nodes and sessions')
    },
  },
  {
    title: "forgetList() removes that list's nodes and outbox, and no others",
    async play(environment) {
      const a = environment.room()
      const rooms = [a, `${a}x`, a.slice(0, -1)] // A name must not match others that begin with it.
      const { registry, outbox } = environment.page()
      for (const room of rooms) {
        await registry.putList(list(room, 1_000))
        await registry.putNode(node(`of-${room}`, room))
        await outbox.put(room, 's', 1, Uint8Array.of(1))
        await outbox.put(room, 't', 1, Uint8Array.of(1))
        await outbox.settle(room, 't', 1)
      }
      await registry.forgetList(a)
      const later = environment.page()
      const left = (await later.registry.lists()).map(({ room }) => room).filter((room) => rooms.includes(room))
      same(left.sort(), rooms.slice(1).sort(), 'lists')
      for (const room of rooms) {
        const kept = room !== a
        same((await later.registry.nodes(room)).length, kept ? 1 : 0, `nodes of ${room}`)
        same((await later.outbox.sessions(room)).length, kept ? 2 : 0, `sessions of ${room}`)
      }
    },
  },
  {
    title: 'forgetList() leaves the records that it is told to retain',
    async play(environment) {
      const room = environment.room()
      const { registry } = environment.page()
      await registry.putList(list(room, 1_000))
      for (const key of ['retained', 'other']) await registry.putNode(node(`${key}-${room}`, room))
      await registry.forgetList(room, [`retained-${room}`])
      same(await environment.page().registry.nodes(room), [node(`retained-${room}`, room)], 'records')
    },
  },
]
