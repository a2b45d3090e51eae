/** When the page shows a notice that offers to force a new cluster. */
import { expect, test, vi } from 'vitest'
import type { Edits } from '../../client/state/edits.ts'
import { RecoveryState } from '../../client/state/recovery.ts'
import { People } from '../../client/state/people.ts'
import { ownerFor, sessionName } from '../../shared/replica/session-name.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture } from '../supervisor/fixture.ts'

// oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- a view makes no edits
const NO_EDITS = {} as Edits
const DAY = 24 * 60 * 60 * 1_000

test('G2: the offer to force a new cluster exists at once, and is due after a day, or at once in a tab without a copy', async () => {
  const fixture = await BrowsersFixture.open(10)
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(laptop, add('milk'))
  const phone = await fixture.tab(fixture.phone, 'b')
  await fixture.until(() => phone.status.voters.length === 2)
  fixture.laptop.net.get('a')!.cut(['b'])
  await fixture.until(() => phone.canForceNewCluster)
  const offer = (away: number, hasList = true, isKeeperStarting = false) => {
    const lost = { reach: 'lost', voter: true, lastHere: 0 }
    const seen = {
      status: phone.status,
      clusterView: { tabs: [lost] },
      missing: [lost],
      leaderlessSince: 0,
      people: { cameOnce: () => false },
      hasList,
      isKeeperStarting,
      agreedAt: 0,
    }
    return new RecoveryState(phone, NO_EDITS, () => DAY).view({ ...seen, now: DAY, wall: away } as never)?.offer
  }
  expect(offer(0)).toMatchObject({ isDue: false })
  expect(offer(DAY - 1)).toMatchObject({ isDue: false })
  expect(offer(DAY)).toMatchObject({ isDue: true })
  expect(offer(DAY, true, true), 'while an encrypted keeper starts').toBeNull()
  expect(offer(0, false)).toMatchObject({ isDue: true })
})

test('G2: the offer is due at once if every missing device came once and never edited', async () => {
  const fixture = await BrowsersFixture.open(10)
  const laptop = await fixture.tab(fixture.laptop, 'a')
  await fixture.submit(laptop, add('milk'))
  const phone = await fixture.tab(fixture.phone, 'b')
  await fixture.until(() => phone.status.voters.length === 2)
  fixture.laptop.net.get('a')!.cut(['b'])
  await fixture.until(() => phone.canForceNewCluster)
  const editor = 'ed170000'
  const sessions = [[sessionName(0, ownerFor(editor, 'page')), 1, 1, 0, []]] as const
  vi.spyOn(phone.replica, 'table', 'get').mockReturnValue({ sessions, forgottenAt: null })
  const isDue = (...ids: readonly string[]) => {
    const tabs = ids.map((id) => ({ id, person: { id }, reach: 'lost', voter: true, lastHere: 0 }))
    const people = { cameOnce: (id: string) => id !== 'regular' }
    const seen = { status: phone.status, clusterView: { tabs }, people, leaderlessSince: 0, hasList: true, wall: 0 }
    return new RecoveryState(phone, NO_EDITS, () => DAY).view({ ...seen, now: DAY } as never).offer?.isDue
  }
  expect(isDue('scanner')).toBe(true)
  expect(isDue(laptop.status.id!), 'a device that this page has met').toBe(false)
  expect([isDue('regular'), isDue(editor), isDue('scanner', 'regular')]).toEqual([false, false, false])
})

test('a device came once only if it has no name and was met in one brief visit, also across reloads', () => {
  const cameOnce = (name: string, visits: readonly number[], people = new People()) => {
    const tabs = [{ nodes: ['n2'], person: { id: 'other', name }, device: 'computer', votes: true }]
    for (const wall of visits) {
      people.update({ own: { nodes: ['n1'], votes: true }, tabs } as never, [], { id: 'ann', name: 'Ann' }, wall)
      people = new People({ members: people.members })
    }
    return people.cameOnce('n2')
  }
  const ofOlderBuild = new People({ members: [{ node: 'n2', person: { id: 'other', name: '' }, device: null, at: 0 }] })
  expect(cameOnce('', [0, 70_000])).toBe(true)
  expect([cameOnce('Ben', [0]), cameOnce('', [0, DAY]), cameOnce('', [0], ofOlderBuild)]).toEqual([false, false, false])
})
