/** Forces a new cluster through the page's "Go on without…" button, and waits for edits to be agreed. */
import type { Scenario } from './environment.ts'
import type { Tab } from './tab.ts'

/** The cluster panel offers the button at once, so this opens the panel if the page does not show the button yet. */
export async function forceNewCluster(tab: Tab): Promise<void> {
  const question = tab.page.getByRole('button', { name: /^Go on without/ })
  if (!(await question.first().isVisible())) await tab.cluster.click()
  await question.first().click()
  const sheet = tab.page.getByRole('dialog', { name: /^Go on without/ })
  await sheet.getByRole('button', { name: 'Go on', exact: true }).click()
}

/**
 * Waits until this tab has no pending edits, and these items are agreed and rendered. Rendering lags behind the log, and
 * the next typed item goes below the last rendered one.
 */
export async function untilAgreed(scenario: Scenario, tab: Tab, ...texts: readonly string[]): Promise<void> {
  await scenario.until(`${texts.join(', ')} are agreed in ${tab.name}`, async () => {
    const agreed = (await tab.items()).map(({ text }) => text)
    const shown = (await tab.shown()).map(({ text }) => text)
    return texts.every((text) => agreed.includes(text) && shown.includes(text)) && (await tab.pendingCount()) === 0
  })
}
