/** The guided path from the end of practice to an election between the user's real tabs. */
import { afterAll, test } from 'vitest'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

/** Opens the last step of practice, presses Next until "Create a practice list" appears, and presses that. */
async function finishPractice(scenario: Scenario): Promise<Tab> {
  const tab = await scenario.open('S', 'S1', `${scenario.url}#practice/kept-list/99`)
  const begin = tab.page.getByRole('button', { name: 'Create a practice list' })
  await tab.page.getByRole('button', { name: 'Next' }).waitFor()
  for (let presses = 0; presses < 60 && !(await begin.isVisible()); presses++) {
    await tab.page.getByRole('button', { name: 'Next' }).click()
    await tab.page.locator('[data-runs=no]').waitFor()
  }
  await tab.page.getByText('press the boats above it, and close the leader’s tab').waitFor()
  await begin.click()
  return tab
}

test('the practice list guides the user to open five tabs and close the leader, then announces the new leader', () =>
  environment.play(async (scenario) => {
    const tabs = [await finishPractice(scenario)]
    for (const more of ['four more tabs', 'three more tabs', 'two more tabs', 'one more tab']) {
      const notice = tabs.at(-1)!.notice(`Open this list in ${more}`)
      const [page] = await Promise.all([
        tabs[0]!.context.waitForEvent('page'),
        notice.getByRole('button', { name: 'Open another tab' }).click(),
      ])
      tabs.push(scenario.adopt(page, `S${tabs.length + 1}`))
    }
    await scenario.untilJoined(tabs)
    for (const tab of tabs) {
      await tab.notice('Now press the boats above').waitFor()
      await tab.cluster.click()
      await tab.notice('Close the tab that leads').waitFor()
      // Users see one tab at a time. Five panels that draw at once make the leader late, and it hands over (L11).
      await tab.cluster.click()
      await tab.page.getByRole('complementary', { name: 'Cluster' }).waitFor({ state: 'detached' })
    }
    await scenario.settled(tabs)
    const leader = await scenario.leader(tabs)
    await leader.notice('It is this one').waitFor()
    await leader.close()
    for (const tab of tabs.filter((one) => one !== leader)) await tab.notice('Another tab leads now').waitFor()
  }))
