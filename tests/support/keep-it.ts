/** A list that the server keeps, as people ask for it. */
import type { Scenario } from './environment.ts'
import type { Tab } from './tab.ts'

/** Resolves when the sheet says this. */
export async function keepIt(tab: Tab, answer = 'This server keeps the list, too'): Promise<void> {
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
