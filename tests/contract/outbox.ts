/** The contract of every Outbox: commands that were put and are not settled are there for the next page, in order. */
import type { Outbox, OutboxSession } from '../../shared/supervisor/ports.ts'
import { same, type ContractScenario } from './scenario.ts'
import type { OriginEnvironment } from './registry.ts'

const command = (seq: number): Uint8Array => Uint8Array.of(seq, seq)

export const outboxScenarios: readonly ContractScenario<OriginEnvironment>[] = [
  {
    title: 'a room without commands has no sessions',
    async play(environment) {
      same(await environment.page().outbox.sessions(environment.room()), [], 'sessions')
    },
  },
  {
    title: "the outbox returns each session's commands in order of seq",
    async play(environment) {
      const room = environment.room()
      const { outbox } = environment.page()
      await Promise.all(Array.from({ length: 12 }, (_, i) => outbox.put(room, 'a', i + 1, command(i + 1))))
      await outbox.put(room, 'ab', 1, command(7))
      await outbox.put(environment.room(), 'a', 1, command(8))
      same(
        await sessions(environment, room),
        [
          {
            session: 'a',
            settled: 0,
            last: 12,
            commands: Array.from({ length: 12 }, (_, i) => ({ seq: i + 1, command: command(i + 1) })),
          },
          { session: 'ab', settled: 0, last: 1, commands: [{ seq: 1, command: command(7) }] },
        ],
        'sessions',
      )
    },
  },
  {
    title: 'a command that is a view of a larger buffer is copied when it is put',
    async play(environment) {
      const room = environment.room()
      const large = new Uint8Array(64).fill(1)
      const put = environment.page().outbox.put(room, 'a', 1, large.subarray(2, 4))
      large.fill(2)
      await put
      const [session] = await sessions(environment, room)
      same(session?.commands, [{ seq: 1, command: Uint8Array.of(1, 1) }], 'commands')
      same(session?.commands[0]?.command.buffer.byteLength, 2, 'bytes kept')
    },
  },
  {
    title: 'settle() deletes the commands up to a seq and stores that seq',
    async play(environment) {
      const room = environment.room()
      await fill(environment.page().outbox, room, 'a', 4)
      await environment.page().outbox.settle(room, 'a', 2)
      same(
        await sessions(environment, room),
        [{ session: 'a', settled: 2, last: 4, commands: [3, 4].map((seq) => ({ seq, command: command(seq) })) }],
        'sessions',
      )
    },
  },
  {
    title: 'settling beyond the last stored command is recorded, so that those numbers are not reused',
    async play(environment) {
      const room = environment.room()
      await environment.page().outbox.settle(room, 'a', 5)
      same(await sessions(environment, room), [{ session: 'a', settled: 5, last: 5, commands: [] }], 'sessions')
    },
  },
  {
    title: "a session's settled seq never decreases",
    async play(environment) {
      const room = environment.room()
      const { outbox } = environment.page()
      await fill(outbox, room, 'a', 4)
      await Promise.all([outbox.settle(room, 'a', 3), outbox.settle(room, 'a', 1)])
      await outbox.put(room, 'a', 2, command(2)) // This is late: the result is known already.
      same(
        await sessions(environment, room),
        [{ session: 'a', settled: 3, last: 4, commands: [{ seq: 4, command: command(4) }] }],
        'sessions',
      )
    },
  },
  {
    title: 'a settled session stays, with its last number, until it is dropped',
    async play(environment) {
      const room = environment.room()
      const { outbox } = environment.page()
      await fill(outbox, room, 'a', 2)
      await fill(outbox, room, 'b', 1)
      await outbox.settle(room, 'a', 2)
      const b = { session: 'b', settled: 0, last: 1, commands: [{ seq: 1, command: command(1) }] }
      same(await sessions(environment, room), [{ session: 'a', settled: 2, last: 2, commands: [] }, b], 'sessions')
      await outbox.drop(room, 'a')
      await outbox.drop(room, 'never-seen')
      same(await sessions(environment, room), [b], 'sessions')
    },
  },
  {
    title: 'sessions() and drop() see a put() that has not resolved yet',
    async play(environment) {
      const room = environment.room()
      const { outbox } = environment.page()
      const [, found] = await Promise.all([outbox.put(room, 'a', 1, command(1)), outbox.sessions(room)])
      same(found, [{ session: 'a', settled: 0, last: 1, commands: [{ seq: 1, command: command(1) }] }], 'sessions')
      await Promise.all([outbox.put(room, 'a', 2, command(2)), outbox.drop(room, 'a')])
      same(await sessions(environment, room), [], 'sessions after the drop')
    },
  },
  {
    title: 'a settle() that has not resolved yet does not bring back a dropped session',
    async play(environment) {
      const room = environment.room()
      const { outbox } = environment.page()
      await fill(outbox, room, 'a', 2)
      await Promise.all([outbox.settle(room, 'a', 2), outbox.drop(room, 'a')])
      same(await sessions(environment, room), [], 'sessions')
    },
  },
  {
    title: 'drop() deletes unsettled commands too',
    async play(environment) {
      const room = environment.room()
      const { outbox } = environment.page()
      await fill(outbox, room, 'a', 3)
      await outbox.settle(room, 'a', 1)
      await outbox.drop(room, 'a')
      same(await sessions(environment, room), [], 'sessions')
    },
  },
]

async function fill(outbox: Outbox, room: string, session: string, count: number): Promise<void> {
  for (let seq = 1; seq <= count; seq++) await outbox.put(room, session, seq, command(seq))
}

/** The sessions that a newly opened page reads. */
async function sessions(environment: OriginEnvironment, room: string): Promise<readonly OutboxSession[]> {
  return [...(await environment.page().outbox.sessions(room))].sort((a, b) => (a.session < b.session ? -1 : 1))
}
