/** From the end of practice to an election in one's own tabs, by pressing what is offered. */
import { afterAll, test } from 'vitest'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

/** Presses only Next until there is something else to press. */
async function finishPractice(scenario: Scenario): Promise<Tab> {
  const tab = await scenario.open('S', 'S1', `${scenario.url}#practice/kept-list`)
  const begin = tab.page.getByRole('button', { name: 'Begin a practice list' })
  await tab.page.getByRole('button', { name: 'Next' }).waitFor()
  for (let presses = 0; presses < 60 && !(await begin.isVisible()); presses++) {
    await tab.page.getByRole('button', { name: 'Next' }).click()
    await tab.page.locator('[data-runs=no]').waitFor()
  }
  await tab.page.getByText('press the boats above it, and close the leader’s tab').waitFor()
  await begin.click()
  return tab
}

test('practice ends with a list whose page leads to an election in one’s own tabs, and notices it', () =>
  environment.play(async (scenario) => {
    const tabs = [await finishPractice(scenario)]
    for (const more of ['four more tabs', 'three more tabs', 'two more tabs', 'one more tab']) {
      const notice = tabs.at(-1)!.slip(`Open this list in ${more}`)
      const [page] = await Promise.all([
        tabs[0]!.context.waitForEvent('page'),
        notice.getByRole('button', { name: 'Open another tab' }).click(),
      ])
      tabs.push(scenario.adopt(page, `S${tabs.length + 1}`))
    }
    await scenario.seated(tabs)
    for (const tab of tabs) {
      await tab.slip('Now press the boats above').waitFor()
      await tab.cluster.click()
      await tab.slip('Close the tab that leads').waitFor()
    }
    const leader = await scenario.leader(tabs)
    await leader.slip('It is this one').waitFor()
    await leader.close()
    for (const tab of tabs.filter((one) => one !== leader)) await tab.slip('Another tab leads now').waitFor()
  }))
