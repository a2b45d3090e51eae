/** Guests store nothing: what they know of another cluster is gone with their page. */
import { describe, expect, test } from 'vitest'
import type { ListLives } from '../../shared/list-client/list-client.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { Scene, texts } from '../supervisor/fixture.ts'

interface Apart {
  readonly laptop: ListLives
  readonly phone: ListLives
  readonly guest: ListLives
  readonly milk: string
}

/** The phone goes on without the laptop, with a guest beside it. Both sides change the milk, and the phone adds tea afterwards. */
async function goneOn(scene: Scene): Promise<Apart> {
  const laptop = await scene.tab(scene.laptop, 'a')
  await scene.give(laptop, add('milk'))
  const phone = await scene.tab(scene.phone, 'b')
  const guest = await scene.tab(new Machine(), 'g', () => {}, {}, null)
  await scene.until(() => texts(phone).length === 1 && texts(guest).length === 1 && phone.status.voters.length === 2)
  const milk = phone.replica.agreed.view().items[0]!.id
  scene.laptop.net.get('a')!.cut(['b', 'g'])
  await scene.until(() => phone.canGoOn)
  await phone.goOn()
  await scene.give(phone, add('bread', milk))
  await scene.give(phone, { type: 'edit', id: milk, revision: 1, text: 'soy milk' })
  await scene.give(phone, add('tea', milk))
  await scene.give(laptop, { type: 'edit', id: milk, revision: 1, text: 'oat milk' })
  await scene.until(() => texts(guest).join() === 'soy milk,tea,bread')
  return { laptop, phone, guest, milk }
}

const wordsIn = (list: ListLives): readonly string[] =>
  list.conflicts.flatMap(({ use }) => use.flatMap((command) => ('text' in command ? [command.text] : [])))

describe('a guest that meets the others before the browser that stores the same copy', () => {
  test('G9: leaves what conflicts to that browser, however late it comes', async () => {
    const scene = await Scene.open()
    const { laptop, phone, guest } = await goneOn(scene)
    scene.laptop.net.get('a')!.heal()
    scene.laptop.net.get('b')!.cut(['a', 'g'])
    await scene.until(() => guest.host.cluster === laptop.host.cluster && !guest.isMoving)
    await scene.pass(20_000)
    guest.leave()
    scene.laptop.net.get('b')!.heal()
    await scene.until(() => phone.host.cluster === laptop.host.cluster && !phone.isMoving)
    await scene.until(() => texts(laptop).toSorted().join() === 'bread,oat milk,tea')
    await scene.pass(10_000)
    expect(wordsIn(phone)).toEqual(['soy milk'])
  })

  test('G9: leaves its own words, too, though it had an edit under way when it moved', async () => {
    const scene = await Scene.open()
    const { laptop, phone, guest, milk } = await goneOn(scene)
    await scene.give(guest, { type: 'edit', id: milk, revision: 2, text: 'rice milk' })
    await scene.until(() => texts(phone).includes('rice milk'))
    scene.laptop.net.get('b')!.cut(['a', 'g'])
    void guest.submit(packCommand(add('salt')))
    scene.laptop.net.get('a')!.heal()
    await scene.until(() => guest.host.cluster === laptop.host.cluster && !guest.isMoving)
    await scene.pass(20_000)
    guest.leave()
    scene.laptop.net.get('b')!.heal()
    await scene.until(() => phone.host.cluster === laptop.host.cluster && !phone.isMoving)
    await scene.until(() => texts(laptop).toSorted().join() === 'bread,oat milk,salt,tea')
    await scene.pass(10_000)
    expect(wordsIn(phone)).toEqual(['rice milk'])
  })
})

test('G7: what only a guest still has comes in, though it moved on before it could bring it to the first cluster that it met', async () => {
  const scene = await Scene.open()
  const laptop = await scene.tab(scene.laptop, 'a')
  await scene.give(laptop, add('milk'))
  const phone = await scene.tab(scene.phone, 'b')
  const tablet = await scene.tab(new Machine(), 'c')
  const guest = await scene.tab(new Machine(), 'g', () => {}, {}, null)
  const all = [phone, tablet, guest]
  await scene.until(() => all.every((tab) => texts(tab).length === 1 && tab.status.voters.length === 3))
  const air = scene.laptop.net
  air.get('a')!.cut(['b', 'c', 'g'])
  air.get('c')!.cut(['a', 'b', 'g'])
  for (const tab of [laptop, phone, tablet]) {
    await scene.until(() => tab.canGoOn)
    await tab.goOn()
  }
  await scene.give(phone, add('tea'))
  await scene.until(() => texts(guest).includes('tea'))

  air.get('b')!.cut(['a', 'c', 'g'])
  air.get('a')!.heal()
  await scene.until(() => guest.host.cluster === laptop.host.cluster)
  air.get('a')!.cut(['b', 'c', 'g'])
  expect(texts(laptop)).toEqual(['milk'])
  air.get('c')!.heal()
  await scene.until(() => guest.host.cluster === tablet.host.cluster)
  await scene.until(() => texts(tablet).toSorted().join() === 'milk,tea')
})

test.each([true, false])(
  'G3, G4: a browser that lost its copy goes on with that of a guest, whose page is still open: %s',
  async (isOpen) => {
    const scene = await Scene.open(5)
    const laptop = await scene.tab(scene.laptop, 'a')
    await scene.give(laptop, add('milk'))
    const guest = await scene.tab(new Machine(), 'g', () => {}, {}, null)
    await scene.until(() => texts(guest).length === 1)
    scene.laptop.net.get('a')!.cut(['g', 'c'])
    laptop.leave()
    void guest.submit(packCommand(add('tea')))
    const again = await scene.tab(new Machine(), 'c')
    await scene.until(() => again.canGoOn)
    if (!isOpen) guest.leave()
    expect(await again.goOn()).toBe(true)
    await scene.until(() => texts(again).join() === (isOpen ? 'tea,milk' : 'milk'))
    expect(await scene.give(again, add('salt'))).toMatchObject({ ok: true })
  },
)

test('G3, G5: a browser that has nothing and waits in another cluster comes to the guest that has the list', async () => {
  const scene = await Scene.open(5)
  const laptop = await scene.tab(scene.laptop, 'a')
  await scene.give(laptop, add('milk'))
  const guest = await scene.tab(new Machine(), 'g', () => {}, {}, null)
  await scene.until(() => texts(guest).length === 1)
  laptop.leave()
  scene.laptop.net.crash('a')
  const machine = new Machine()
  await machine.newcomer('empty', 'f'.repeat(32))
  const newcomer = await scene.tab(machine, 'b')
  await scene.until(() => newcomer.canGoOn)
  await newcomer.goOn()
  await scene.until(() => texts(newcomer).join() === 'milk' && !newcomer.isMoving)
  expect(await scene.give(newcomer, add('salt'))).toMatchObject({ ok: true })
})
