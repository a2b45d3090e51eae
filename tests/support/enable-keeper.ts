/** Enables the keeper for a list through the Share sheet, and waits for the keeper to lead. */
import type { Scenario } from './environment.ts'
import type { Tab } from './tab.ts'

/** Presses Keep in the Share sheet, and resolves when the sheet shows `answer`. */
export async function enableKeeper(tab: Tab, answer = 'This server keeps the list, too'): Promise<void> {
  await tab.page.getByRole('button', { name: 'Share' }).click()
  const sheet = tab.page.getByRole('dialog', { name: 'Share' })
  await sheet.getByRole('button', { name: 'Keep it on this server, too' }).click()
  await sheet.getByText(answer).waitFor()
  await tab.page.keyboard.press('Escape')
}

export function untilServerLeads(scenario: Scenario, tab: Tab): Promise<void> {
  return scenario.until(`the server leads ${tab.name}`, async () => {
    const { leader, peers } = (await tab.status())!
    return leader !== null && peers.some(({ tab: id, nodes }) => id.startsWith('00000000') && nodes.includes(leader))
  })
}
