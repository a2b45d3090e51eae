/**
 * State transfer without a leader (I9): a tab that was never admitted fetches the list, persists it, passes it on, and
 * can edit.
 */
import { describe, expect, test } from 'vitest'
import { CONFLICT_LEVEL, REPLICA } from '../../shared/limits.ts'
import type { ListClient } from '../../shared/list-client/list-client.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine } from './machine.ts'
import { add } from './replicas.ts'
import { BrowsersFixture, texts } from './fixture.ts'

interface Setup {
  readonly fixture: BrowsersFixture
  readonly laptop: ListClient
  readonly phone: ListClient
}

/** Two machines vote. The phone is cut off from the laptop, which is the leader. */
async function leaderlessPhone(fixture?: BrowsersFixture): Promise<Setup> {
  const all = fixture ?? (await BrowsersFixture.open(5))
  const laptop = await all.tab(all.laptop, 'a')
  await all.submit(laptop, add('milk'))
  const phone = await all.tab(all.phone, 'b')
  await all.until(() => texts(phone).length === 1 && phone.status.voters.length === 2)
  all.laptop.net.get('a')!.cut(['b', 'b2', 'c', 'c2', 'd', 'g'])
  await all.until(() => phone.status.leader === null)
  return { fixture: all, laptop, phone }
}

const conflictTexts = (list: ListClient): readonly string[] =>
  list.conflicts.flatMap(({ use }) => use.flatMap((command) => ('text' in command ? [command.text] : [])))

test('I9: a newcomer fetches the list from a leaderless member, passes it on and persists it, and its edits are later agreed once', async () => {
  const { fixture, laptop, phone } = await leaderlessPhone()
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
  const fixture = await BrowsersFixture.open(5)
  const options = fixture.options.bind(fixture)
  fixture.options = (machine, tab) => {
    const given = options(machine, tab)
    return { ...given, snapshotAfter: 2_000, settings: { ...given.settings, logTail: 5 } }
  }
  const { laptop, phone } = await leaderlessPhone(fixture)
  const tablet = new Machine()
  const first = await fixture.tab(tablet, 'c')
  await fixture.until(() => texts(first).join() === 'milk')
  const { id, log } = first.host.main!
  void first.submit(packCommand(add('tea')))
  await fixture.pass(300)
  first.leave()
  // The laptop keeps committing alone (A7).
  for (let k = 0; k < 60; k++) await fixture.submit(laptop, add(`more ${k}`))
  expect(laptop.host.main!.log.base.index).toBeGreaterThan(log.lastIndex)
  fixture.laptop.net.get('a')!.heal()
  const again = await fixture.tab(tablet, 'c2')
  await fixture.until(() => [laptop, phone, again].every((one) => texts(one).length === 62))
  expect(again.host.main!.id).toBe(id)
  await fixture.until(() => laptop.status.voters.length === 3)
})

test('I9, G4: a guest fetches the list into memory, and a browser with storage forces a new cluster for it', async () => {
  const { fixture, phone } = await leaderlessPhone()
  const guest = await fixture.tab(new Machine(), 'g', () => {}, {}, null)
  await fixture.until(() => texts(guest).join() === 'milk')
  void guest.submit(packCommand(add('tea')))
  await fixture.until(() => guest.canForceNewCluster)
  await guest.forceNewCluster()
  await fixture.until(() => [guest, phone].every((one) => texts(one).length === 2 && one.status.leader !== null))
})

test('G4, G6: two newcomers each force a cluster, merge them, and later rejoin the original cluster with their edits', async () => {
  const { fixture, laptop, phone } = await leaderlessPhone()
  const [c, d] = [await fixture.tab(new Machine(), 'c'), await fixture.tab(new Machine(), 'd')]
  await fixture.until(() => [c, d].every((one) => texts(one).join() === 'milk'))
  phone.leave()
  await fixture.until(() => c.canForceNewCluster && d.canForceNewCluster)
  await Promise.all([c.forceNewCluster(), d.forceNewCluster()])
  await fixture.until(() => c.host.cluster === d.host.cluster && [c, d].every(({ status }) => status.leader !== null))
  await fixture.submit(c, add('tea'))
  await fixture.submit(laptop, add('salt'))
  fixture.laptop.net.get('a')!.heal()
  const back = await fixture.tab(fixture.phone, 'b2')
  const all = [laptop, back, c, d]
  await fixture.until(() => all.every((one) => !one.isSwitching && texts(one).toSorted().join() === 'milk,salt,tea'))
  expect(new Set(all.map(({ host }) => host.cluster)).size).toBe(1)
})

describe('a newcomer that fetched its state from a member of an abandoned cluster', () => {
  /**
   * Of three voters, one forces its own cluster while the other two agree on a conflicting edit. Then only one of those
   * two remains, and a newcomer fetches its state.
   */
  async function abandonedCluster(level: number = REPLICA.levels.max) {
    const fixture = await BrowsersFixture.open(5)
    fixture.maxLevel = level
    const a = await fixture.tab(fixture.laptop, 'a')
    await fixture.submit(a, add('milk'))
    const b = await fixture.tab(fixture.phone, 'b')
    const forced = await fixture.tab(new Machine(), 'c')
    await fixture.until(() => forced.status.voters.length === 3 && [forced, b].every((one) => texts(one).length === 1))
    const { net } = fixture.laptop
    net.get('c')!.cut(['a', 'b', 'b2', 'n'])
    await fixture.until(() => forced.canForceNewCluster)
    const milk = a.replica.agreed.view().items[0]!.id
    await fixture.submit(a, { type: 'edit', id: milk, revision: 1, text: 'soy milk' })
    await fixture.until(() => texts(b).join() === 'soy milk')
    await forced.forceNewCluster()
    await fixture.submit(forced, { type: 'edit', id: milk, revision: 1, text: 'oat milk' })
    net.crash('a')
    a.leave()
    b.leave()
    await fixture.pass(1_000)
    const member = await fixture.tab(fixture.phone, 'b2')
    const newcomer = await fixture.tab(new Machine(), 'n')
    await fixture.until(() => texts(newcomer).join() === 'soy milk')
    return { fixture, on: forced, member, newcomer }
  }

  test('G9 G13b: a conflict whose author is away is recorded once and shown on every connected page', async () => {
    const { fixture, on: forced, member, newcomer } = await abandonedCluster()
    fixture.laptop.net.get('c')!.heal()
    await fixture.until(() =>
      [member, newcomer].every((one) => one.host.cluster === forced.host.cluster && !one.isSwitching),
    )
    await fixture.pass(30_000)
    expect([forced, member, newcomer].map(conflictTexts)).toEqual([['soy milk'], ['soy milk'], ['soy milk']])
  })

  test('G9c: if the list cannot record the conflict, the newcomer gives the member time to merge first', async () => {
    const { fixture, on: forced, member, newcomer } = await abandonedCluster(CONFLICT_LEVEL - 1)
    member.leave()
    fixture.laptop.net.get('c')!.heal()
    await fixture.until(() => newcomer.host.cluster === forced.host.cluster)
    await fixture.pass(8_000)
    expect(conflictTexts(newcomer)).toEqual([])
    await fixture.pass(8_000)
    expect(conflictTexts(newcomer)).toEqual(['soy milk'])
  })

  test('G9: a conflict is shown to the newcomer if the member stays away, and to the member when it returns', async () => {
    const { fixture, on: forced, member, newcomer } = await abandonedCluster()
    member.leave()
    fixture.laptop.net.get('c')!.heal()
    await fixture.until(() => newcomer.host.cluster === forced.host.cluster && !newcomer.isSwitching)
    await fixture.pass(30_000)
    expect(conflictTexts(newcomer)).toEqual(['soy milk'])
    const back = await fixture.tab(fixture.phone, 'b3')
    await fixture.until(() => back.host.cluster === forced.host.cluster && !back.isSwitching)
    await fixture.pass(30_000)
    expect(conflictTexts(back)).toEqual(['soy milk'])
  })
})
