/** Whoever was shown a list has it: a tab that was never admitted takes over a copy, keeps it, hands it on, and writes (I9). */
import { describe, expect, test } from 'vitest'
import type { ListClient } from '../../shared/list-client/list-client.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine } from './machine.ts'
import { add } from './replicas.ts'
import { Scene, texts } from './fixture.ts'

interface Alone {
  readonly fixture: Scene
  readonly laptop: ListClient
  readonly phone: ListClient
}

/** Two machines vote. The phone is out of touch with the laptop, which leads. */
async function alone(fixture?: Scene): Promise<Alone> {
  const all = fixture ?? (await Scene.open(5))
  const laptop = await all.tab(all.laptop, 'a')
  await all.give(laptop, add('milk'))
  const phone = await all.tab(all.phone, 'b')
  await all.until(() => texts(phone).length === 1 && phone.status.voters.length === 2)
  all.laptop.net.get('a')!.cut(['b', 'b2', 'c', 'c2', 'd', 'g'])
  await all.until(() => phone.status.leader === null)
  return { fixture: all, laptop, phone }
}

const conflicting = (list: ListClient): readonly string[] =>
  list.conflicts.flatMap(({ use }) => use.flatMap((command) => ('text' in command ? [command.text] : [])))

test('I9: a newcomer has the list from a member without a leader, hands it on, has it alone later, and its edits are agreed once', async () => {
  const { fixture, laptop, phone } = await alone()
  const tablet = new Machine()
  const first = await fixture.tab(tablet, 'c')
  await fixture.until(() => texts(first).join() === 'milk')
  expect(first.status.leader).toBe(null)
  phone.leave()
  await fixture.pass(1_000)
  const second = await fixture.tab(new Machine(), 'd')
  await fixture.until(() => texts(second).join() === 'milk')
  void second.submit(packCommand(add('salt')))
  first.leave()
  await fixture.pass(1_000)

  const again = await fixture.tab(tablet, 'c2')
  expect(texts(again)).toEqual(['milk'])
  expect(again.hadStored).toBe(true)
  void again.submit(packCommand(add('tea')))
  await fixture.pass(30_000)
  expect([again, second].map(({ status, proposals }) => [status.leader, proposals.count])).toEqual([
    [null, 1],
    [null, 1],
  ])
  fixture.laptop.net.get('a')!.heal()
  const back = await fixture.tab(fixture.phone, 'b2')
  const all = [laptop, back, again, second]
  await fixture.until(() => all.every((one) => texts(one).toSorted().join() === 'milk,salt,tea'))
  expect(new Set(all.map(({ host }) => host.cluster)).size).toBe(1)
})

test('I9, I2: a newcomer is admitted although the log was compacted past its copy', async () => {
  const fixture = await Scene.open(5)
  const options = fixture.options.bind(fixture)
  fixture.options = (machine, tab) => {
    const given = options(machine, tab)
    return { ...given, snapshotAfter: 2_000, settings: { ...given.settings, logTail: 5 } }
  }
  const { laptop, phone } = await alone(fixture)
  const tablet = new Machine()
  const first = await fixture.tab(tablet, 'c')
  await fixture.until(() => texts(first).join() === 'milk')
  const { id, log } = first.host.main!
  void first.submit(packCommand(add('tea')))
  await fixture.pass(300)
  first.leave()
  // The laptop goes on alone (A7).
  for (let k = 0; k < 60; k++) await fixture.give(laptop, add(`more ${k}`))
  expect(laptop.host.main!.log.base.index).toBeGreaterThan(log.lastIndex)
  fixture.laptop.net.get('a')!.heal()
  const again = await fixture.tab(tablet, 'c2')
  await fixture.until(() => [laptop, phone, again].every((one) => texts(one).length === 62))
  expect(again.host.main!.id).toBe(id)
  await fixture.until(() => laptop.status.voters.length === 3)
})

test('I9, G4: a guest has the list in memory, and a browser that can store it goes on for both', async () => {
  const { fixture, phone } = await alone()
  const guest = await fixture.tab(new Machine(), 'g', () => {}, {}, null)
  await fixture.until(() => texts(guest).join() === 'milk')
  void guest.submit(packCommand(add('tea')))
  await fixture.until(() => guest.canForceNewCluster)
  await guest.forceNewCluster()
  await fixture.until(() => [guest, phone].every((one) => texts(one).length === 2 && one.status.leader !== null))
})

test('G4, G6: two newcomers alone go on without the others, unite, and come back to them with their edits', async () => {
  const { fixture, laptop, phone } = await alone()
  const [c, d] = [await fixture.tab(new Machine(), 'c'), await fixture.tab(new Machine(), 'd')]
  await fixture.until(() => [c, d].every((one) => texts(one).join() === 'milk'))
  phone.leave()
  await fixture.until(() => c.canForceNewCluster && d.canForceNewCluster)
  await Promise.all([c.forceNewCluster(), d.forceNewCluster()])
  await fixture.until(() => c.host.cluster === d.host.cluster && [c, d].every(({ status }) => status.leader !== null))
  await fixture.give(c, add('tea'))
  await fixture.give(laptop, add('salt'))
  fixture.laptop.net.get('a')!.heal()
  const back = await fixture.tab(fixture.phone, 'b2')
  const all = [laptop, back, c, d]
  await fixture.until(() => all.every((one) => !one.isMoving && texts(one).toSorted().join() === 'milk,salt,tea'))
  expect(new Set(all.map(({ host }) => host.cluster)).size).toBe(1)
})

describe('the list has gone on elsewhere, and the newcomer has only the copy that a member left behind lent to it', () => {
  /** Three vote. One of them goes on alone, and the other two agree on something else. Then only the second is there, and somebody comes. */
  async function behind() {
    const fixture = await Scene.open(5)
    const a = await fixture.tab(fixture.laptop, 'a')
    await fixture.give(a, add('milk'))
    const b = await fixture.tab(fixture.phone, 'b')
    const on = await fixture.tab(new Machine(), 'c')
    await fixture.until(() => on.status.voters.length === 3 && [on, b].every((one) => texts(one).length === 1))
    const { net } = fixture.laptop
    net.get('c')!.cut(['a', 'b', 'b2', 'n'])
    await fixture.until(() => on.canForceNewCluster)
    const milk = a.replica.agreed.view().items[0]!.id
    await fixture.give(a, { type: 'edit', id: milk, revision: 1, text: 'soy milk' })
    await fixture.until(() => texts(b).join() === 'soy milk')
    await on.forceNewCluster()
    await fixture.give(on, { type: 'edit', id: milk, revision: 1, text: 'oat milk' })
    net.crash('a')
    a.leave()
    b.leave()
    await fixture.pass(1_000)
    const member = await fixture.tab(fixture.phone, 'b2')
    const newcomer = await fixture.tab(new Machine(), 'n')
    await fixture.until(() => texts(newcomer).join() === 'soy milk')
    return { fixture, on, member, newcomer }
  }

  test('G9: the member is asked about what conflicts, not the newcomer', async () => {
    const { fixture, on, member, newcomer } = await behind()
    fixture.laptop.net.get('c')!.heal()
    await fixture.until(() => [member, newcomer].every((one) => one.host.cluster === on.host.cluster && !one.isMoving))
    await fixture.pass(30_000)
    expect([on, member, newcomer].map(conflicting)).toEqual([[], ['soy milk'], []])
  })

  test('G9: if the member does not come soon, the newcomer is asked, and later the member, too', async () => {
    const { fixture, on, member, newcomer } = await behind()
    member.leave()
    fixture.laptop.net.get('c')!.heal()
    await fixture.until(() => newcomer.host.cluster === on.host.cluster && !newcomer.isMoving)
    await fixture.pass(30_000)
    expect(conflicting(newcomer)).toEqual(['soy milk'])
    const back = await fixture.tab(fixture.phone, 'b3')
    await fixture.until(() => back.host.cluster === on.host.cluster && !back.isMoving)
    await fixture.pass(30_000)
    expect(conflicting(back)).toEqual(['soy milk'])
  })
})
