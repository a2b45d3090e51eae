import { describe, expect, test } from 'vitest'
import type { ListLives, ListRead } from '../../shared/list-client/list-client.ts'
import type { AppliedCommand } from '../../shared/list-client/list-replica.ts'
import { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { Scene, texts } from '../supervisor/fixture.ts'

describe('a phone goes on without the laptop', () => {
  test('G1 to G9: both edit apart, meet again, and have everything once; where both changed the same it is listed', async () => {
    const scene = await Scene.open()
    const { laptop, phone } = await scene.twoVoters()
    expect(phone.canGoOn).toBe(false)
    const milk = phone.replica.agreed.view().items[0]!.id

    scene.laptop.net.get('a')!.cut(['b'])
    await scene.until(() => phone.canGoOn)
    await scene.give(laptop, add('bread'))
    await scene.give(laptop, { type: 'edit', id: milk, revision: 1, text: 'oat milk' })
    const waits = scene.give(phone, add('salt'))
    const goesOn = phone.goOn()
    expect(await waits).toMatchObject({ ok: true })
    expect(await goesOn).toBe(true)
    expect(await scene.give(phone, { type: 'edit', id: milk, revision: 1, text: 'soy milk' })).toMatchObject({ ok: true })
    expect(phone.host.cluster).not.toBe(laptop.host.cluster)

    scene.laptop.net.get('a')!.heal()
    // No id can be less than the first id of this list.
    await scene.until(() => [laptop, phone].every((list) => texts(list).toSorted().join() === 'bread,oat milk,salt'))
    expect(phone.host.cluster).toBe(laptop.host.cluster)
    await scene.until(() => phone.conflicts.length > 0)
    const soy = { what: 'text', use: [{ type: 'edit', id: milk, revision: 2, text: 'soy milk' }] }
    expect(phone.conflicts).toMatchObject([soy])
    expect(laptop.conflicts).toEqual([])
    expect(await scene.give(laptop, add('tea'))).toMatchObject({ ok: true })
    await scene.until(() => texts(phone).join() === texts(laptop).join())
  })

  test('G5: nothing that a page showed is out of sight while it moves, and nothing is told twice', async () => {
    const scene = await Scene.open()
    const laptop = await scene.tab(scene.laptop, 'a')
    await scene.give(laptop, add('milk'))
    const told: string[] = []
    const own: string[] = []
    const lost: string[] = []
    const seen = new Set<string>()
    const look = (): void => {
      const now = phone === null ? [] : texts(phone)
      lost.push(...[...seen].filter((text) => !now.includes(text)))
      for (const text of now) seen.add(text)
    }
    let phone: ListLives | null = null
    const applied = ({ session, seq, command }: AppliedCommand): void => {
      told.push(`${session}.${seq}`)
      if (command.type === 'add' && phone?.proposals.isOwn(session) === true) own.push(command.text)
    }
    phone = await scene.tab(scene.phone, 'b', look, { applied })
    await scene.until(() => texts(phone).length === 1 && phone.status.voters.length === 2)

    scene.laptop.net.get('a')!.cut(['b'])
    await scene.until(() => phone.canGoOn)
    let read: ListRead | null = null
    void phone.read('linearizable').then((answer) => (read = answer))
    await scene.pass(3_000)
    expect(read).toBe(null)
    const waits = scene.give(phone, add('sugar'))
    expect(await phone.goOn()).toBe(true)
    expect(await waits).toMatchObject({ ok: true })
    await scene.until(() => read !== null)
    await scene.give(phone, add('salt'))
    await scene.give(laptop, add('bread'))

    scene.laptop.net.get('a')!.heal()
    await scene.until(() => texts(phone).length === 4 && texts(laptop).length === 4)
    expect([...seen].toSorted()).toEqual(['bread', 'milk', 'salt', 'sugar'])
    expect(lost).toEqual([])
    expect(new Set(told).size).toBe(told.length)
    // The page tells only what others did.
    expect(own).toEqual(['sugar', 'salt'])
    await scene.until(() => [...scene.phone.storage.nodes.values(), ...scene.laptop.storage.nodes.values()].length === 2)
  })

  test('G7, G9: a guest brings what only it and a lost device had, and its next edit does not wait for it', async () => {
    const scene = await Scene.open()
    const laptop = await scene.tab(scene.laptop, 'a')
    await scene.give(laptop, add('milk'))
    const phone = await scene.tab(scene.phone, 'b')
    const guest = await scene.tab(new Machine(), 'g', () => {}, {}, null)
    await scene.until(() => texts(phone).length === 1 && texts(guest).length === 1 && phone.status.voters.length === 2)
    // The laptop goes on alone, and is then lost together with everything that the phone never received.
    scene.laptop.net.get('b')!.cut(['a', 'g'])
    await scene.until(() => laptop.status.voters.length === 1)
    await scene.give(guest, add('salt'))
    laptop.leave()
    scene.laptop.net.get('a')!.cut(['b', 'g'])
    const waits = scene.give(guest, add('tea'))
    await scene.until(() => phone.canGoOn)
    expect(await phone.goOn()).toBe(true)
    scene.laptop.net.get('b')!.heal()
    scene.laptop.net.get('a')!.cut(['b', 'g'])
    await scene.until(() => guest.host.cluster === phone.host.cluster)
    const met = scene.laptop.clock.now()
    expect(await waits).toMatchObject({ ok: true })
    expect(scene.laptop.clock.now() - met).toBeLessThan(5_000)
    await scene.until(() => [phone, guest].every((list) => texts(list).toSorted().join() === 'milk,salt,tea'))
  })

  test('G9: a conflict is kept by the browser that stores the copy, though a guest with the same one is there first', async () => {
    const scene = await Scene.open()
    const laptop = await scene.tab(scene.laptop, 'a')
    await scene.give(laptop, add('milk'))
    const phone = await scene.tab(scene.phone, 'b')
    const guest = await scene.tab(new Machine(), 'g', () => {}, {}, null)
    await scene.until(() => texts(phone).length === 1 && texts(guest).length === 1 && phone.status.voters.length === 2)
    const milk = phone.replica.agreed.view().items[0]!.id
    scene.laptop.net.get('a')!.cut(['b', 'g'])
    await scene.until(() => phone.canGoOn)
    await phone.goOn()
    await scene.give(phone, { type: 'edit', id: milk, revision: 1, text: 'soy milk' })
    await scene.give(laptop, { type: 'edit', id: milk, revision: 1, text: 'oat milk' })
    await scene.until(() => texts(guest).join() === 'soy milk')

    scene.laptop.net.get('a')!.heal()
    scene.laptop.net.get('b')!.cut(['a', 'g'])
    await scene.until(() => guest.host.cluster === laptop.host.cluster && guest.status.leader !== null)
    await scene.pass(3_000)
    scene.laptop.net.get('b')!.heal()
    await scene.until(() => phone.conflicts.length > 0 && !guest.isMoving)
    expect(guest.conflicts).toEqual([])
  })

  test('G4: a tab without a copy that waits beside one decides, too', async () => {
    const scene = await Scene.open()
    const { laptop, phone } = await scene.twoVoters()
    // Before its farewell, after which the phone could lead.
    scene.laptop.net.get('a')!.cut(['b', 'c'])
    laptop.leave()
    const tablet = await scene.tab(new Machine(), 'c')
    expect(tablet.canGoOn).toBe(false)
    await scene.until(() => tablet.canGoOn)
    expect(await tablet.goOn()).toBe(true)
    await scene.until(() => texts(tablet).join() === 'milk')
    expect(tablet.host.cluster).toBe(phone.host.cluster)
    await scene.until(() => tablet.status.voters.length === 2)
    expect(await scene.give(tablet, add('bread'))).toMatchObject({ ok: true })
  })

  test('G4: a tab that opened after the loss goes on with the copy that another tab of its browser left', async () => {
    const scene = await Scene.open()
    const { laptop, phone } = await scene.twoVoters()
    scene.laptop.net.get('a')!.cut(['b', 'c'])
    laptop.leave()
    const later = await scene.tab(scene.phone, 'c')
    await scene.until(() => later.host.main !== null)
    phone.leave()
    await scene.until(() => later.canGoOn)
    expect(await later.goOn()).toBe(true)
    await scene.until(() => texts(later).join() === 'milk')
  })

  test('G4: not while somebody in touch is led, and never from nothing', async () => {
    const scene = await Scene.open()
    const phone = await scene.tab(scene.phone, 'b')
    expect([phone.canGoOn, await phone.goOn()]).toEqual([false, false])
    await scene.tab(scene.laptop, 'a')
    await scene.until(() => phone.status.leader !== null)
    expect([phone.canGoOn, await phone.goOn()]).toEqual([false, false])
  })
})
