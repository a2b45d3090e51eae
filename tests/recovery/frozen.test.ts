/** A phone is put away during a cluster switch: its page is frozen, and its peer links are dead. */
import { expect, test } from 'vitest'
import { ListClient } from '../../shared/list-client/list-client.ts'
import type { TransportListener } from '../../shared/host/ports.ts'
import { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

class FreezablePage {
  /** Events queued while the page is frozen. Null while it runs. */
  #missed: (() => void)[] | null = null
  #dropsMessages = false

  freeze(): void {
    this.#missed = []
    this.#dropsMessages = true
  }

  resume(): void {
    const missed = this.#missed ?? []
    this.#missed = null
    for (const run of missed) run()
  }

  /** Resumes message delivery, as when the browser has replaced its dead peer links. */
  reconnect(): void {
    this.#dropsMessages = false
  }

  async open(fixture: BrowsersFixture, machine: Machine, tab: string): Promise<ListClient> {
    const { clock, transport, ...options } = fixture.options(machine, tab)
    const later = (run: () => void): void => {
      if (this.#missed === null) run()
      else this.#missed.push(run)
    }
    const listen = transport.listen.bind(transport)
    transport.listen = (page): void => {
      const events = Object.entries(page) as [keyof TransportListener, (...args: unknown[]) => void][]
      const wrapped = events.map(([name, handler]) => [
        name,
        (...args: unknown[]) => (name === 'message' && this.#dropsMessages ? undefined : later(() => handler(...args))),
      ])
      listen(Object.fromEntries(wrapped) as TransportListener)
    }
    const now = { now: () => clock.now(), wall: () => clock.wall(), random: () => clock.random() }
    const opened = ListClient.open(
      { ...options, transport, clock: { ...now, wake: (at, run) => clock.wake(at, () => later(run)) } },
      () => {},
    )
    await fixture.pass(50)
    return opened
  }
}

test('G5a: time during which the page was frozen does not count as leaderless', async () => {
  const fixture = await BrowsersFixture.open(400)
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(laptop, add('milk'))
  const frozenPage = new FreezablePage()
  const phone = await frozenPage.open(fixture, fixture.phone, 'b')
  const tablet = await fixture.tab(new Machine(), 'c')
  await fixture.until(() => [phone, tablet].every((one) => texts(one).length === 1 && one.status.voters.length === 3))
  fixture.laptop.net.get('a')!.cut(['b', 'c'])
  laptop.leave()
  fixture.laptop.net.get('b')!.cut(['c'])
  await fixture.until(() => tablet.canForceNewCluster)
  await tablet.forceNewCluster()
  await fixture.submit(tablet, add('tea'))
  fixture.laptop.net.get('b')!.heal()
  await fixture.until(() => phone.host.cluster === tablet.host.cluster)
  await fixture.pass(600)
  frozenPage.freeze()
  await fixture.pass(60_000)
  frozenPage.resume()
  await fixture.pass(2_000)
  frozenPage.reconnect()
  const out = fixture.laptop.clock.now()
  await fixture.until(() => texts(phone).length === 2)
  expect(fixture.laptop.clock.now() - out).toBeLessThan(15_000)
})
