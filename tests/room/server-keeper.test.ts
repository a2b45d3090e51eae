import { expect, test } from 'vitest'
import { ServerKeeper } from '../../library/room/server-keeper.ts'
import { portsInMemory } from '../../shared/adapters/memory-storage.ts'
import { MemoryClock } from '../support/memory-clock.ts'

/** A member that is connected to its room's keeper, and knows no leader. */
async function besideLeaderlessKeeper(clock: MemoryClock, transport = {}): Promise<ServerKeeper> {
  const routes = { peers: [{ tab: 'keeper', hello: { hosted: [], led: false } }] }
  const host = { main: null, signaling: 'up', routes, options: { transport } }
  const options = {
    ports: portsInMemory(clock),
    member: { about: { secret: 'A'.repeat(22) } },
    client: { host, replica: { lastApplied: 1 } },
    mesh: { keepStatus: { store: { keeps: true, keeper: 'keeper' } } },
    isWanted: () => true,
    changed() {},
  }
  const keeper = new ServerKeeper(options as unknown as ConstructorParameters<typeof ServerKeeper>[0])
  keeper.changed()
  await clock.pass(0)
  return keeper
}

test.each([
  ['that is not suspended', 0],
  ['that was suspended for an hour', 3_600_000],
])('O26b: a page %s gives a keeper without a leader five seconds', async (_, suspension) => {
  const clock = new MemoryClock()
  const keeper = await besideLeaderlessKeeper(clock)
  clock.jump(suspension)
  await clock.pass(4_900)
  expect(keeper.wait).toBe('starting')
  await clock.pass(200)
  expect(keeper.wait).toBeNull()
})

test('O26b: a page waits for its keeper for as long as a download makes progress', async () => {
  const clock = new MemoryClock()
  const keeper = await besideLeaderlessKeeper(clock, { fragmentsFrom: () => Math.min(clock.now(), 60_000) })
  await clock.pass(60_000)
  expect(keeper.wait).toBe('starting')
  await clock.pass(10_000)
  expect(keeper.wait).toBeNull()
})
