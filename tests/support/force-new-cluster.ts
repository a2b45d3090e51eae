/** Goes on without a device that is gone, as a person does. */
import type { Scenario } from './environment.ts'
import type { Tab } from './tab.ts'

/** The button of the fleet shows the question from the first moment on. */
export async function goOn(tab: Tab): Promise<void> {
  const question = tab.page.getByRole('button', { name: /^Go on without/ })
  if (!(await question.first().isVisible())) await tab.cluster.click()
  await question.first().click()
  const sheet = tab.page.getByRole('dialog', { name: /^Go on without/ })
  await sheet.getByRole('button', { name: 'Go on', exact: true }).click()
}

/** All edits of this tab are agreed, and these items are there. */
export async function untilAgreed(scenario: Scenario, tab: Tab, ...texts: readonly string[]): Promise<void> {
  await scenario.until(`${texts.join(', ')} are agreed in ${tab.name}`, async () => {
    const agreed = (await tab.items()).map(({ text }) => text)
    return texts.every((text) => agreed.includes(text)) && (await tab.pendingCount()) === 0
  })
}
