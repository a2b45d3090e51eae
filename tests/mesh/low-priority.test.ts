/** Low-priority messages yield to all others, on every path. */
import { expect, test } from 'vitest'
import { encodeUtf8 } from '../../shared/mesh/utf8.ts'
import { FakeNetwork, type FakeNetworkTab } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const FILLER = new Uint8Array(4_000)
const URGENT = new Uint8Array(4_000).fill(1)
const countOf = ({ eventLog }: FakeNetworkTab, message: Uint8Array): number =>
  eventLog.filter((event) => event.endsWith(Buffer.from(message).toString('base64'))).length

/** The first two tabs have no direct link. */
async function relayed(...names: readonly string[]) {
  const clock = new MemoryClock()
  const network = new FakeNetwork(clock)
  network.part(names[0]!, names[1]!)
  const [from, to, relay] = names.map((name) => network.open(name))
  await clock.pass(10_000)
  return { clock, from: from!, to: to!, relay }
}

test.each([
  ['a relay peer', ['a', 'b', 'c']],
  ['the signaling server', ['a', 'b']],
  ['the signals to a keeper', ['a', '00000000ffff']],
])('O23: a flood of low-priority messages over %s neither delays nor displaces other messages', async (_, names) => {
  const { clock, from, to } = await relayed(...names)
  for (let round = 1; round <= 15; round++) {
    for (let step = 0; step < 40; step++) {
      await clock.pass(5)
      from.mesh.sendLowPriority(to.tab, FILLER)
    }
    from.mesh.send(to.tab, URGENT)
    await clock.pass(2)
    expect(countOf(to, URGENT)).toBe(round)
  }
  expect(countOf(to, FILLER)).toBeGreaterThan(10)
})

test.each(['from', 'relay'] as const)(
  'O23b: a backlog at the tab "%s" stops only low-priority messages, and the link stays up',
  async (busy) => {
    const tabs = await relayed('a', 'b', 'c')
    const { clock, from, to } = tabs
    for (const end of tabs[busy]!.ends) end.load = 20_000
    for (let step = 0; step < 50; step++) {
      from.mesh.sendLowPriority('b', FILLER)
      await clock.pass(50)
    }
    from.mesh.send('b', encodeUtf8('vote'))
    await clock.pass(2)
    expect(to.eventLog.filter((event) => !event.startsWith('up'))).toEqual([`a says ${btoa('vote')}`])
  },
)
