/** Whoever was shown a list has it: a tab that was never admitted takes over a copy, keeps it, hands it on, and writes (I9). */
import { describe, expect, test } from 'vitest'
import type { ListLives } from '../../shared/list-client/list-client.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine } from './machine.ts'
import { add } from './replicas.ts'
import { Scene, texts } from './fixture.ts'

interface Alone {
  readonly scene: Scene
  readonly laptop: ListLives
  readonly phone: ListLives
}

/** Two machines vote. The phone is out of touch with the laptop, which leads. */
async function alone(scene?: Scene): Promise<Alone> {
  const all = scene ?? (await Scene.open(5))
  const laptop = await all.tab(all.laptop, 'a')
  await all.give(laptop, add('milk'))
  const phone = await all.tab(all.phone, 'b')
  await all.until(() => texts(phone).length === 1 && phone.status.voters.length === 2)
  all.laptop.net.get('a')!.cut(['b', 'b2', 'c', 'c2', 'd', 'g'])
  await all.until(() => phone.status.leader === null)
  return { scene: all, laptop, phone }
}

const conflicting = (list: ListLives): readonly string[] =>
  list.conflicts.flatMap(({ use }) => use.flatMap((command) => ('text' in command ? [command.text] : [])))

test('I9: a newcomer has the list from a member without a leader, hands it on, has it alone later, and its edits are agreed once', async () => {
  const { scene, laptop, phone } = await alone()
  const tablet = new Machine()
  const first = await scene.tab(tablet, 'c')
  await scene.until(() => texts(first).join() === 'milk')
  expect(first.status.leader).toBe(null)
  phone.leave()
  await scene.pass(1_000)
  const second = await scene.tab(new Machine(), 'd')
  await scene.until(() => texts(second).join() === 'milk')
  void second.submit(packCommand(add('salt')))
  first.leave()
  await scene.pass(1_000)

  const again = await scene.tab(tablet, 'c2')
  expect(texts(again)).toEqual(['milk'])
  expect(again.hadStored).toBe(true)
  void again.submit(packCommand(add('tea')))
  await scene.pass(30_000)
  expect([again, second].map(({ status, proposals }) => [status.leader, proposals.count])).toEqual([
    [null, 1],
    [null, 1],
  ])
  scene.laptop.net.get('a')!.heal()
  const back = await scene.tab(scene.phone, 'b2')
  const all = [laptop, back, again, second]
  await scene.until(() => all.every((one) => texts(one).toSorted().join() === 'milk,salt,tea'))
  expect(new Set(all.map(({ host }) => host.cluster)).size).toBe(1)
})

test('I9, I2: a newcomer is admitted although the log was compacted past its copy', async () => {
  const scene = await Scene.open(5)
  const options = scene.options.bind(scene)
  scene.options = (machine, tab) => {
    const given = options(machine, tab)
    return { ...given, snapshotAfter: 2_000, settings: { ...given.settings, logTail: 5 } }
  }
  const { laptop, phone } = await alone(scene)
  const tablet = new Machine()
  const first = await scene.tab(tablet, 'c')
  await scene.until(() => texts(first).join() === 'milk')
  const { id, log } = first.host.main!
  void first.submit(packCommand(add('tea')))
  await scene.pass(300)
  first.leave()
  // The laptop goes on alone (A7).
  for (let k = 0; k < 60; k++) await scene.give(laptop, add(`more ${k}`))
  expect(laptop.host.main!.log.base.index).toBeGreaterThan(log.lastIndex)
  scene.laptop.net.get('a')!.heal()
  const again = await scene.tab(tablet, 'c2')
  await scene.until(() => [laptop, phone, again].every((one) => texts(one).length === 62))
  expect(again.host.main!.id).toBe(id)
  await scene.until(() => laptop.status.voters.length === 3)
})

test('I9, G4: a guest has the list in memory, and a browser that can store it goes on for both', async () => {
  const { scene, phone } = await alone()
  const guest = await scene.tab(new Machine(), 'g', () => {}, {}, null)
  await scene.until(() => texts(guest).join() === 'milk')
  void guest.submit(packCommand(add('tea')))
  await scene.until(() => guest.canGoOn)
  await guest.goOn()
  await scene.until(() => [guest, phone].every((one) => texts(one).length === 2 && one.status.leader !== null))
})

test('G4, G6: two newcomers alone go on without the others, unite, and come back to them with their edits', async () => {
  const { scene, laptop, phone } = await alone()
  const [c, d] = [await scene.tab(new Machine(), 'c'), await scene.tab(new Machine(), 'd')]
  await scene.until(() => [c, d].every((one) => texts(one).join() === 'milk'))
  phone.leave()
  await scene.until(() => c.canGoOn && d.canGoOn)
  await Promise.all([c.goOn(), d.goOn()])
  await scene.until(() => c.host.cluster === d.host.cluster && [c, d].every(({ status }) => status.leader !== null))
  await scene.give(c, add('tea'))
  await scene.give(laptop, add('salt'))
  scene.laptop.net.get('a')!.heal()
  const back = await scene.tab(scene.phone, 'b2')
  const all = [laptop, back, c, d]
  await scene.until(() => all.every((one) => !one.isMoving && texts(one).toSorted().join() === 'milk,salt,tea'))
  expect(new Set(all.map(({ host }) => host.cluster)).size).toBe(1)
})

describe('the list has gone on elsewhere, and the newcomer has only the copy that a member left behind lent to it', () => {
  /** Three vote. One of them goes on alone, and the other two agree on something else. Then only the second is there, and somebody comes. */
  async function behind() {
    const scene = await Scene.open(5)
    const a = await scene.tab(scene.laptop, 'a')
    await scene.give(a, add('milk'))
    const b = await scene.tab(scene.phone, 'b')
    const on = await scene.tab(new Machine(), 'c')
    await scene.until(() => on.status.voters.length === 3 && [on, b].every((one) => texts(one).length === 1))
    const { net } = scene.laptop
    net.get('c')!.cut(['a', 'b', 'b2', 'n'])
    await scene.until(() => on.canGoOn)
    const milk = a.replica.agreed.view().items[0]!.id
    await scene.give(a, { type: 'edit', id: milk, revision: 1, text: 'soy milk' })
    await scene.until(() => texts(b).join() === 'soy milk')
    await on.goOn()
    await scene.give(on, { type: 'edit', id: milk, revision: 1, text: 'oat milk' })
    net.crash('a')
    a.leave()
    b.leave()
    await scene.pass(1_000)
    const member = await scene.tab(scene.phone, 'b2')
    const newcomer = await scene.tab(new Machine(), 'n')
    await scene.until(() => texts(newcomer).join() === 'soy milk')
    return { scene, on, member, newcomer }
  }

  test('G9: the member is asked about what conflicts, not the newcomer', async () => {
    const { scene, on, member, newcomer } = await behind()
    scene.laptop.net.get('c')!.heal()
    await scene.until(() => [member, newcomer].every((one) => one.host.cluster === on.host.cluster && !one.isMoving))
    await scene.pass(30_000)
    expect([on, member, newcomer].map(conflicting)).toEqual([[], ['soy milk'], []])
  })

  test('G9: if the member does not come soon, the newcomer is asked, and later the member, too', async () => {
    const { scene, on, member, newcomer } = await behind()
    member.leave()
    scene.laptop.net.get('c')!.heal()
    await scene.until(() => newcomer.host.cluster === on.host.cluster && !newcomer.isMoving)
    await scene.pass(30_000)
    expect(conflicting(newcomer)).toEqual(['soy milk'])
    const back = await scene.tab(scene.phone, 'b3')
    await scene.until(() => back.host.cluster === on.host.cluster && !back.isMoving)
    await scene.pass(30_000)
    expect(conflicting(back)).toEqual(['soy milk'])
  })
})
