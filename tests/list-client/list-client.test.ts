import { describe, expect, test } from 'vitest'
import type { ListClient, ListRead } from '../../shared/list-client/list-client.ts'
import type { AppliedCommand } from '../../shared/list-client/applied-reporter.ts'
import { Machine } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture, texts } from '../supervisor/fixture.ts'

describe('ListClient after forcing a new cluster', () => {
  test('G1 to G9: two clusters that edited separately merge every change once and report a conflict where both changed one text', async () => {
    const fixture = await BrowsersFixture.open()
    const { laptop, phone } = await fixture.twoVoters()
    expect(phone.canForceNewCluster).toBe(false)
    const milk = phone.replica.agreed.view().items[0]!.id

    fixture.laptop.net.get('a')!.cut(['b'])
    await fixture.until(() => phone.canForceNewCluster)
    await fixture.submit(laptop, add('bread'))
    await fixture.submit(laptop, { type: 'edit', id: milk, revision: 1, text: 'oat milk' })
    const pending = fixture.submit(phone, add('salt'))
    const forced = phone.forceNewCluster()
    expect(await pending).toMatchObject({ ok: true })
    expect(await forced).toBe(true)
    expect(await fixture.submit(phone, { type: 'edit', id: milk, revision: 1, text: 'soy milk' })).toMatchObject({
      ok: true,
    })
    expect(phone.host.cluster).not.toBe(laptop.host.cluster)

    fixture.laptop.net.get('a')!.heal()
    // The laptop's cluster wins the merge, because its id is the lowest possible.
    await fixture.until(() => [laptop, phone].every((list) => texts(list).toSorted().join() === 'bread,oat milk,salt'))
    expect(phone.host.cluster).toBe(laptop.host.cluster)
    await fixture.until(() => phone.conflicts.length > 0)
    const soy = { what: 'text', use: [{ type: 'edit', id: milk, revision: 2, text: 'soy milk' }] }
    expect(phone.conflicts).toMatchObject([soy])
    expect(laptop.conflicts).toEqual([])
    expect(await fixture.submit(laptop, add('tea'))).toMatchObject({ ok: true })
    await fixture.until(() => texts(phone).join() === texts(laptop).join())
  })

  test('G5: during a cluster switch no visible item disappears and no command is reported twice', async () => {
    const fixture = await BrowsersFixture.open()
    const laptop = await fixture.tab(fixture.laptop, 'a')
    await fixture.submit(laptop, add('milk'))
    const reported: string[] = []
    const own: string[] = []
    const lost: string[] = []
    const seen = new Set<string>()
    const checkVisible = (): void => {
      const now = phone === null ? [] : texts(phone)
      lost.push(...[...seen].filter((text) => !now.includes(text)))
      for (const text of now) seen.add(text)
    }
    let phone: ListClient | null = null
    const applied = ({ session, seq, command }: AppliedCommand): void => {
      reported.push(`${session}.${seq}`)
      if (command.type === 'add' && phone?.proposals.isOwn(session) === true) own.push(command.text)
    }
    phone = await fixture.tab(fixture.phone, 'b', checkVisible, { applied })
    await fixture.until(() => texts(phone).length === 1 && phone.status.voters.length === 2)

    fixture.laptop.net.get('a')!.cut(['b'])
    await fixture.until(() => phone.canForceNewCluster)
    let read: ListRead | null = null
    void phone.read('linearizable').then((answer) => (read = answer))
    await fixture.pass(3_000)
    expect(read).toBe(null)
    const pending = fixture.submit(phone, add('sugar'))
    expect(await phone.forceNewCluster()).toBe(true)
    expect(await pending).toMatchObject({ ok: true })
    await fixture.until(() => read !== null)
    await fixture.submit(phone, add('salt'))
    await fixture.submit(laptop, add('bread'))

    fixture.laptop.net.get('a')!.heal()
    await fixture.until(() => texts(phone).length === 4 && texts(laptop).length === 4)
    expect([...seen].toSorted()).toEqual(['bread', 'milk', 'salt', 'sugar'])
    expect(lost).toEqual([])
    expect(new Set(reported).size).toBe(reported.length)
    // The phone's own commands are still recognized as its own after the switch.
    expect(own).toEqual(['sugar', 'salt'])
    await fixture.until(
      () => [...fixture.phone.storage.nodes.values(), ...fixture.laptop.storage.nodes.values()].length === 2,
    )
  })

  test('G7, G9: a guest merges an edit that only it and a lost device had, without delaying its next edit', async () => {
    const fixture = await BrowsersFixture.open()
    const laptop = await fixture.tab(fixture.laptop, 'a')
    await fixture.submit(laptop, add('milk'))
    const phone = await fixture.tab(fixture.phone, 'b')
    const guest = await fixture.tab(new Machine(), 'g', () => {}, {}, null)
    await fixture.until(
      () => texts(phone).length === 1 && texts(guest).length === 1 && phone.status.voters.length === 2,
    )
    // The laptop becomes the only voter, and is then lost with everything that the phone never received.
    fixture.laptop.net.get('b')!.cut(['a', 'g'])
    await fixture.until(() => laptop.status.voters.length === 1)
    await fixture.submit(guest, add('salt'))
    laptop.leave()
    fixture.laptop.net.get('a')!.cut(['b', 'g'])
    const pending = fixture.submit(guest, add('tea'))
    await fixture.until(() => phone.canForceNewCluster)
    expect(await phone.forceNewCluster()).toBe(true)
    fixture.laptop.net.get('b')!.heal()
    fixture.laptop.net.get('a')!.cut(['b', 'g'])
    await fixture.until(() => guest.host.cluster === phone.host.cluster)
    const met = fixture.laptop.clock.now()
    expect(await pending).toMatchObject({ ok: true })
    expect(fixture.laptop.clock.now() - met).toBeLessThan(5_000)
    await fixture.until(() => [phone, guest].every((list) => texts(list).toSorted().join() === 'milk,salt,tea'))
  })

  test('G9c: the browser that stores a copy gets its conflict, even if a guest with the same copy switches clusters first', async () => {
    const fixture = await BrowsersFixture.open()
    const laptop = await fixture.tab(fixture.laptop, 'a')
    await fixture.submit(laptop, add('milk'))
    const phone = await fixture.tab(fixture.phone, 'b')
    const guest = await fixture.tab(new Machine(), 'g', () => {}, {}, null)
    await fixture.until(
      () => texts(phone).length === 1 && texts(guest).length === 1 && phone.status.voters.length === 2,
    )
    const milk = phone.replica.agreed.view().items[0]!.id
    fixture.laptop.net.get('a')!.cut(['b', 'g'])
    await fixture.until(() => phone.canForceNewCluster)
    await phone.forceNewCluster()
    await fixture.submit(phone, { type: 'edit', id: milk, revision: 1, text: 'soy milk' })
    await fixture.submit(laptop, { type: 'edit', id: milk, revision: 1, text: 'oat milk' })
    await fixture.until(() => texts(guest).join() === 'soy milk')

    fixture.laptop.net.get('a')!.heal()
    fixture.laptop.net.get('b')!.cut(['a', 'g'])
    await fixture.until(() => guest.host.cluster === laptop.host.cluster && guest.status.leader !== null)
    await fixture.pass(3_000)
    fixture.laptop.net.get('b')!.heal()
    await fixture.until(() => phone.conflicts.length > 0 && !guest.isSwitching)
    expect(guest.conflicts).toEqual([])
  })

  test("G4: a tab without a copy can force a new cluster from a connected tab's copy", async () => {
    const fixture = await BrowsersFixture.open()
    const { laptop, phone } = await fixture.twoVoters()
    // Cut before the laptop's farewell, which would let the phone lead.
    fixture.laptop.net.get('a')!.cut(['b', 'c'])
    laptop.leave()
    // A tab that still has a leader would send the newcomer its log.
    await fixture.until(() => phone.status.leader === null)
    fixture.laptop.net.get('b')!.cut(['c'])
    const tablet = await fixture.tab(new Machine(), 'c')
    expect(tablet.canForceNewCluster).toBe(false)
    fixture.laptop.net.get('b')!.heal()
    await fixture.until(() => tablet.canForceNewCluster)
    expect(await tablet.forceNewCluster()).toBe(true)
    await fixture.until(() => texts(tablet).join() === 'milk')
    expect(tablet.host.cluster).toBe(phone.host.cluster)
    await fixture.until(() => tablet.status.voters.length === 2)
    expect(await fixture.submit(tablet, add('bread'))).toMatchObject({ ok: true })
  })

  test('G4: a tab opened after the leader was lost can force a new cluster from the copy of a closed tab of its browser', async () => {
    const fixture = await BrowsersFixture.open()
    const { laptop, phone } = await fixture.twoVoters()
    fixture.laptop.net.get('a')!.cut(['b', 'c'])
    laptop.leave()
    const later = await fixture.tab(fixture.phone, 'c')
    await fixture.until(() => later.host.main !== null)
    phone.leave()
    await fixture.until(() => later.canForceNewCluster)
    expect(await later.forceNewCluster()).toBe(true)
    await fixture.until(() => texts(later).join() === 'milk')
  })

  test('G4: refuses to force a new cluster without a copy or while there is a leader', async () => {
    const fixture = await BrowsersFixture.open()
    const phone = await fixture.tab(fixture.phone, 'b')
    expect([phone.canForceNewCluster, await phone.forceNewCluster()]).toEqual([false, false])
    await fixture.tab(fixture.laptop, 'a')
    await fixture.until(() => phone.status.leader !== null)
    expect([phone.canForceNewCluster, await phone.forceNewCluster()]).toEqual([false, false])
  })
})
