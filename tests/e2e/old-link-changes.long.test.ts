/** The question about other people's changes under a replaced link, in real browsers. */
import { afterAll, expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { TestEnvironment } from '../support/environment.ts'
import { forceNewCluster, untilAgreed } from '../support/force-new-cluster.ts'
import { replaceLink } from '../support/replace-link.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const press = ({ page }: Tab, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).press('Enter')

test('G25: the user’s own edit reaches the new link at once, and another person’s only after the user has accepted it', () =>
  environment.play(async (scenario) => {
    const [first, ben, eve] = (await scenario.cluster(['ann', 'ben', 'eve'], 'Groceries')) as [Tab, Tab, Tab]
    const oldLink = first.page.url()
    await first.close()
    await ben.add('Door code')
    await eve.add('From Eve')
    await untilAgreed(scenario, ben, 'Door code', 'From Eve')
    for (const tab of [eve, ben]) await tab.close()

    const ann = await scenario.open('ann', 'Ann again', oldLink)
    await forceNewCluster(ann)
    await ann.add('Milk')
    await untilAgreed(scenario, ann, 'Milk')
    const newLink = await replaceLink(ann)

    const back = await scenario.open('ben', 'Ben again', newLink)
    await untilAgreed(scenario, ann, 'Door code')
    await back.notice(en.oldChanges.title).waitFor()
    await back.reload()
    await back.notice(en.oldChanges.title).getByRole('button').press('Enter')
    const sheet = back.page.getByRole('dialog', { name: en.oldChanges.question })
    expect(await sheet.getByRole('listitem').textContent()).toMatch(/From Eve\s+Added by (?!Somebody|you)/)
    expect((await ann.items()).map(({ text }) => text)).not.toContain('From Eve')
    await press(back, en.oldChanges.add)
    await untilAgreed(scenario, ann, 'From Eve')
    await sheet.waitFor({ state: 'detached' })
  }))
