/** When the page shows a notice that offers to force a new cluster. */
import { expect, test } from 'vitest'
import type { Edits } from '../../client/state/edits.ts'
import { RecoveryState } from '../../client/state/recovery.ts'
import { add } from '../supervisor/replicas.ts'
import { BrowsersFixture } from '../supervisor/fixture.ts'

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
      hasList,
      isKeeperStarting,
      agreedAt: 0,
    }
    return new RecoveryState(phone, {} as Edits, () => DAY).view({ ...seen, now: DAY, wall: away } as never)?.offer
  }
  expect(offer(0)).toMatchObject({ isDue: false })
  expect(offer(DAY - 1)).toMatchObject({ isDue: false })
  expect(offer(DAY)).toMatchObject({ isDue: true })
  expect(offer(DAY, true, true), 'while an encrypted keeper starts').toBeNull()
  expect(offer(0, false)).toMatchObject({ isDue: true })
})
