/** The join stage of a tab without a copy while no peer answers. */
import { expect, test } from 'vitest'
import { JoinProgress } from '../../client/state/join-progress.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { openOlderTab } from '../supervisor/older-tab.ts'
import { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

test.each([
  ['up', 'linked', false, 'nobody'],
  ['up', 'linked', true, 'older'],
  ['up', 'apart', true, 'networks'],
  ['up', 'impossible', false, 'browser'],
  ['down', 'linked', false, 'server'],
] as const)(
  'with signaling %s, reach %s and a refused older tab %s, a tab without a copy waits for the reason %s',
  async (signaling, reach, hasRefusedOlder, why) => {
    const machine = new Machine(0)
    const options = machine.options('t1')
    const listen = options.transport.listen.bind(options.transport)
    options.transport.listen = (listener) => {
      listen(listener)
      listener.signaling(signaling)
    }
    const client = await ListClient.open(options, () => {})
    if (hasRefusedOlder) openOlderTab(machine.net, { protocol: { min: 3, max: 9 } })
    await machine.clock.pass(10)
    const progress = new JoinProgress({ client, reach: () => reach }, 0)
    expect(progress.update(1_000).at).toBe(reach === 'apart' || reach === 'impossible' ? 'waiting' : 'looking')
    expect(progress.update(5_000).at).toBe(signaling === 'up' ? 'waiting' : 'looking')
    expect(progress.update(8_000)).toEqual({ at: 'waiting', why })
    client.leave()
  },
)

test('a joining tab stays in the looking stage for as long as a peer link is being set up', async () => {
  const client = await ListClient.open(new Machine().options('t1'), () => {})
  const progress = new JoinProgress({ client, reach: () => 'trying' }, 0)
  expect(progress.update(60_000)).toEqual({ at: 'looking' })
  client.leave()
})

test.each([300, 5_000])(
  'without a leader, a tab gets the list and the pending edit of a sibling tab that closes %i ms after it opened',
  async (later) => {
    const fixture = await BrowsersFixture.open(5)
    const laptop = await fixture.tab(fixture.laptop, 'a')
    await fixture.submit(laptop, add('milk'))
    const first = await fixture.tab(fixture.phone, 'b')
    await fixture.until(() => texts(first).length === 1 && first.status.voters.length === 2)
    fixture.laptop.net.crash('a')
    void first.submit(packCommand(add('tea')))
    await fixture.pass(5_000)
    const second = await fixture.tab(fixture.phone, 'c')
    const progress = new JoinProgress({ client: second, reach: () => 'linked' }, fixture.laptop.clock.now())
    await fixture.pass(later)
    const node = first.host.main!.id
    first.leave()
    await fixture.until(() => progress.update(fixture.laptop.clock.now()).at === 'here')
    await fixture.until(() => second.proposals.count === 1 && second.status.hosted.includes(node))
    expect(texts(second)).toEqual(['milk'])
  },
)

test('a joining tab stays in the looking stage while an encrypted keeper starts', async () => {
  const client = await ListClient.open(new Machine().options('t1'), () => {})
  const progress = new JoinProgress({ client, reach: () => 'linked' }, 0)
  expect([progress.update(10_000, true).at, progress.update(10_000).at]).toEqual(['looking', 'waiting'])
  client.leave()
})
