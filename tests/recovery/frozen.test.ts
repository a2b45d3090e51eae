/** A phone is put away while it moves to another cluster. Its page is frozen, and its links are dead. */
import { expect, test } from 'vitest'
import { ListLives } from '../../shared/list-client/list-client.ts'
import type { TransportListener } from '../../shared/host/ports.ts'
import { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { Scene, texts } from '../supervisor/fixture.ts'

class Pocket {
  /** Events that the page will get later. Null while it runs. */
  #missed: (() => void)[] | null = null
  #isDeaf = false

  putIn(): void {
    this.#missed = []
    this.#isDeaf = true
  }

  takeOut(): void {
    const missed = this.#missed ?? []
    this.#missed = null
    for (const run of missed) run()
  }

  /** The browser has noticed that its links are dead, and made new ones. */
  hear(): void {
    this.#isDeaf = false
  }

  async open(scene: Scene, machine: Machine, tab: string): Promise<ListLives> {
    const { clock, transport, ...options } = scene.options(machine, tab)
    const later = (run: () => void): void => void (this.#missed === null ? run() : this.#missed.push(run))
    const listen = transport.listen.bind(transport)
    transport.listen = (page): void => {
      const events = Object.entries(page) as [keyof TransportListener, (...told: unknown[]) => void][]
      const heard = events.map(([name, tell]) => [
        name,
        (...told: unknown[]) => (name === 'message' && this.#isDeaf ? undefined : later(() => tell(...told))),
      ])
      listen(Object.fromEntries(heard) as TransportListener)
    }
    const now = { now: () => clock.now(), wall: () => clock.wall(), random: () => clock.random() }
    const opened = ListLives.open(
      { ...options, transport, clock: { ...now, wake: (at, run) => clock.wake(at, () => later(run)) } },
      () => {},
    )
    await scene.pass(50)
    return opened
  }
}

test('G5: the time in a pocket does not count as time without a leader', async () => {
  const scene = await Scene.open(400)
  const laptop = await scene.tab(scene.laptop, 'a')
  await scene.give(laptop, add('milk'))
  const pocket = new Pocket()
  const phone = await pocket.open(scene, scene.phone, 'b')
  const tablet = await scene.tab(new Machine(), 'c')
  await scene.until(() => [phone, tablet].every((one) => texts(one).length === 1 && one.status.voters.length === 3))
  scene.laptop.net.get('a')!.cut(['b', 'c'])
  laptop.leave()
  scene.laptop.net.get('b')!.cut(['c'])
  await scene.until(() => tablet.canGoOn)
  await tablet.goOn()
  await scene.give(tablet, add('tea'))
  scene.laptop.net.get('b')!.heal()
  await scene.until(() => phone.host.cluster === tablet.host.cluster)
  await scene.pass(600)
  pocket.putIn()
  await scene.pass(60_000)
  pocket.takeOut()
  await scene.pass(2_000)
  pocket.hear()
  const out = scene.laptop.clock.now()
  await scene.until(() => texts(phone).length === 2)
  expect(scene.laptop.clock.now() - out).toBeLessThan(15_000)
})
