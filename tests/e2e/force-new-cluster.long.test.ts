/**
 * A browser that the majority needs is lost. A user forces a new cluster, and the list continues under the same share
 * link.
 */
import { afterAll, expect, test } from 'vitest'
import { forceNewCluster, untilAgreed } from '../support/force-new-cluster.ts'
import { killMachine } from '../support/kill.ts'
import { isPosix } from '../support/platform.ts'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

test.skipIf(!isPosix)(
  'G2 to G9: forcing a new cluster restores editing; when the lost browser returns, its edits merge once and conflicts are shown',
  () =>
    environment.play(async (scenario) => {
      const [ana, ben] = await scenario.cluster(['A', 'B'], 'Two people')
      const { link } = ben!
      await ana!.add('Tent')
      await scenario.agree()
      // The second edit makes the other browser persist that the first is agreed. After a crash it may not know this of
      // the last edit.
      await ana!.add('Pegs')
      await scenario.agree()
      await scenario.until('the tab that edited last is leader', async () => (await ana!.status())!.role === 'leader')
      await scenario.settled([ana!, ben!])
      await killMachine(await environment.machine('B'))
      await ana!.add('Stove')
      // Not in the editor: Chromium flushes localStorage late, so after the kill the draft could reopen the editor, and a
      // row shows no conflict while it is edited.
      await ana!.page.evaluate(() => window.flotilla.edit(window.flotilla.items()[0]!.id, 'Large tent'))
      await untilAgreed(scenario, ana!, 'Stove', 'Large tent')
      // The leader of two browsers continues as the only voter (A7, E19).
      const { id, voters } = (await ana!.status())!
      expect(voters).toEqual([id])
      await killMachine(await environment.machine('A'))

      await environment.restart('B')
      const again = await scenario.open('B', 'B3', link)
      await again.add('Rope')
      await again.edit('Tent', 'Small tent')
      await forceNewCluster(again)
      await untilAgreed(scenario, again, 'Rope', 'Small tent')
      const chi = await scenario.open('C', 'C4', link)
      await scenario.until('the newcomer sees the list', async () => (await chi.shown()).length === 3)
      await chi.add('Lamp')
      expect([...(await scenario.agree([again, chi]))].toSorted()).toEqual(['Lamp', 'Pegs', 'Rope', 'Small tent'])

      await environment.restart('A')
      const back = await scenario.open('A', 'A5', link)
      const all = ['Lamp', 'Pegs', 'Rope', 'Small tent', 'Stove']
      for (const tab of [again, chi, back]) await untilAgreed(scenario, tab, ...all)
      expect([...(await scenario.agree([again, chi, back]))].toSorted()).toEqual(all)
      // The losing text of the conflict stays, even for a new tab, until a user resolves it.
      await back.row('Small tent').getByText('“Large tent”').waitFor()
      // Other users see the conflict only while its author is away (G13).
      await back.close()
      const ofOthers = again.row('Small tent').getByText('Another copy had “Large tent”')
      await ofOthers.waitFor()
      const author = await scenario.open('A', 'A6', link)
      await ofOthers.waitFor({ state: 'detached' })
      await author.row('Small tent').getByRole('button', { name: 'Use my version' }).click()
      await untilAgreed(scenario, again, 'Large tent')
    }),
)
