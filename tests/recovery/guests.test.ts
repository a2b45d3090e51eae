/** Guests store nothing: what they know of another cluster is gone with their page. */
import { describe, expect, test } from 'vitest'
import type { ListClient } from '../../shared/list-client/list-client.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { Scene, texts } from '../supervisor/fixture.ts'

interface Apart {
  readonly laptop: ListClient
  readonly phone: ListClient
  readonly guest: ListClient
  readonly milk: string
}

/** The phone goes on without the laptop, with a guest beside it. Both sides change the milk, and the phone adds tea afterwards. */
async function goneOn(fixture: Scene): Promise<Apart> {
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.give(laptop, add('milk'))
  const phone = await fixture.tab(fixture.phone, 'b')
  const guest = await fixture.tab(new Machine(), 'g', () => {}, {}, null)
  await fixture.until(() => texts(phone).length === 1 && texts(guest).length === 1 && phone.status.voters.length === 2)
  const milk = phone.replica.agreed.view().items[0]!.id
  fixture.laptop.net.get('a')!.cut(['b', 'g'])
  await fixture.until(() => phone.canForceNewCluster)
  await phone.forceNewCluster()
  await fixture.give(phone, add('bread', milk))
  await fixture.give(phone, { type: 'edit', id: milk, revision: 1, text: 'soy milk' })
  await fixture.give(phone, add('tea', milk))
  await fixture.give(laptop, { type: 'edit', id: milk, revision: 1, text: 'oat milk' })
  await fixture.until(() => texts(guest).join() === 'soy milk,tea,bread')
  return { laptop, phone, guest, milk }
}

const wordsIn = (list: ListClient): readonly string[] =>
  list.conflicts.flatMap(({ use }) => use.flatMap((command) => ('text' in command ? [command.text] : [])))

describe('a guest that meets the others before the browser that stores the same copy', () => {
  test('G9: leaves what conflicts to that browser, however late it comes', async () => {
    const fixture = await Scene.open()
    const { laptop, phone, guest } = await goneOn(fixture)
    fixture.laptop.net.get('a')!.heal()
    fixture.laptop.net.get('b')!.cut(['a', 'g'])
    await fixture.until(() => guest.host.cluster === laptop.host.cluster && !guest.isMoving)
    await fixture.pass(20_000)
    guest.leave()
    fixture.laptop.net.get('b')!.heal()
    await fixture.until(() => phone.host.cluster === laptop.host.cluster && !phone.isMoving)
    await fixture.until(() => texts(laptop).toSorted().join() === 'bread,oat milk,tea')
    await fixture.pass(10_000)
    expect(wordsIn(phone)).toEqual(['soy milk'])
  })

  test('G9: leaves its own words, too, though it had an edit under way when it moved', async () => {
    const fixture = await Scene.open()
    const { laptop, phone, guest, milk } = await goneOn(fixture)
    await fixture.give(guest, { type: 'edit', id: milk, revision: 2, text: 'rice milk' })
    await fixture.until(() => texts(phone).includes('rice milk'))
    fixture.laptop.net.get('b')!.cut(['a', 'g'])
    void guest.submit(packCommand(add('salt')))
    fixture.laptop.net.get('a')!.heal()
    await fixture.until(() => guest.host.cluster === laptop.host.cluster && !guest.isMoving)
    await fixture.pass(20_000)
    guest.leave()
    fixture.laptop.net.get('b')!.heal()
    await fixture.until(() => phone.host.cluster === laptop.host.cluster && !phone.isMoving)
    await fixture.until(() => texts(laptop).toSorted().join() === 'bread,oat milk,salt,tea')
    await fixture.pass(10_000)
    expect(wordsIn(phone)).toEqual(['rice milk'])
  })
})

test('G7: what only a guest still has comes in, though it moved on before it could bring it to the first cluster that it met', async () => {
  const fixture = await Scene.open()
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.give(laptop, add('milk'))
  const phone = await fixture.tab(fixture.phone, 'b')
  const tablet = await fixture.tab(new Machine(), 'c')
  const guest = await fixture.tab(new Machine(), 'g', () => {}, {}, null)
  const all = [phone, tablet, guest]
  await fixture.until(() => all.every((tab) => texts(tab).length === 1 && tab.status.voters.length === 3))
  const air = fixture.laptop.net
  air.get('a')!.cut(['b', 'c', 'g'])
  air.get('c')!.cut(['a', 'b', 'g'])
  for (const tab of [laptop, phone, tablet]) {
    await fixture.until(() => tab.canForceNewCluster)
    await tab.forceNewCluster()
  }
  await fixture.give(phone, add('tea'))
  await fixture.until(() => texts(guest).includes('tea'))

  air.get('b')!.cut(['a', 'c', 'g'])
  air.get('a')!.heal()
  await fixture.until(() => guest.host.cluster === laptop.host.cluster)
  air.get('a')!.cut(['b', 'c', 'g'])
  expect(texts(laptop)).toEqual(['milk'])
  air.get('c')!.heal()
  await fixture.until(() => guest.host.cluster === tablet.host.cluster)
  await fixture.until(() => texts(tablet).toSorted().join() === 'milk,tea')
})

test.each([true, false])(
  'G3, G4: a browser that lost its copy goes on with that of a guest, whose page is still open: %s',
  async (isOpen) => {
    const fixture = await Scene.open(5)
    const laptop = await fixture.tab(fixture.laptop, 'a')
    await fixture.give(laptop, add('milk'))
    const guest = await fixture.tab(new Machine(), 'g', () => {}, {}, null)
    await fixture.until(() => texts(guest).length === 1)
    fixture.laptop.net.get('a')!.cut(['g', 'c'])
    laptop.leave()
    void guest.submit(packCommand(add('tea')))
    const again = await fixture.tab(new Machine(), 'c')
    await fixture.until(() => again.canForceNewCluster)
    if (!isOpen) guest.leave()
    expect(await again.forceNewCluster()).toBe(true)
    await fixture.until(() => texts(again).join() === (isOpen ? 'tea,milk' : 'milk'))
    expect(await fixture.give(again, add('salt'))).toMatchObject({ ok: true })
  },
)

test('G3, G5: a browser that has nothing and waits in another cluster comes to the guest that has the list', async () => {
  const fixture = await Scene.open(5)
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.give(laptop, add('milk'))
  const guest = await fixture.tab(new Machine(), 'g', () => {}, {}, null)
  await fixture.until(() => texts(guest).length === 1)
  laptop.leave()
  fixture.laptop.net.crash('a')
  const machine = new Machine()
  await machine.newcomer('empty', 'f'.repeat(32))
  const newcomer = await fixture.tab(machine, 'b')
  await fixture.until(() => newcomer.canForceNewCluster)
  await newcomer.forceNewCluster()
  await fixture.until(() => texts(newcomer).join() === 'milk' && !newcomer.isMoving)
  expect(await fixture.give(newcomer, add('salt'))).toMatchObject({ ok: true })
})
