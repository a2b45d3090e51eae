/** Enables the keeper for a list through the Share sheet, and waits for the keeper to lead. */
import { STAYS_LATE } from '../../shared/host/timer-lag.ts'
import type { Scenario } from './environment.ts'
import type { Tab } from './tab.ts'

export const KEEPER_KINDS = ['readable', 'encrypted'] as const
export type KeeperKind = (typeof KEEPER_KINDS)[number]

/** What the Share sheet says while the server keeps the list. */
export const KEPT_STATUS = {
  readable: 'This server keeps the list, too',
  encrypted: 'This server keeps an encrypted copy',
}

/**
 * Presses Keep in the Share sheet, and resolves when the sheet shows `answer`. A null `kind` is for a server with a
 * database, which offers no choice.
 */
export async function enableKeeper(
  tab: Pick<Tab, 'page'>,
  kind: KeeperKind | null = 'readable',
  answer: string = KEPT_STATUS[kind ?? 'encrypted'],
): Promise<void> {
  await tab.page.getByRole('button', { name: 'Share' }).click()
  const sheet = tab.page.getByRole('dialog', { name: 'Share' })
  const keep = sheet.getByRole('button', { name: 'Keep it on this server, too' })
  await keep.waitFor()
  // Released pages and servers offer no encryption.
  const checkbox = sheet.getByRole('checkbox')
  if (kind === 'encrypted' || (kind !== null && (await checkbox.count()) > 0)) {
    await checkbox.setChecked(kind === 'encrypted')
  }
  await keep.click()
  // A keeper whose timers have lagged on a busy machine may not lead for this long (L11).
  await sheet.getByText(answer).waitFor({ timeout: 3 * STAYS_LATE })
  await tab.page.keyboard.press('Escape')
}

export function untilServerLeads(scenario: Scenario, tab: Tab): Promise<void> {
  return scenario.until(`the server leads ${tab.name}`, async () => {
    const { leader, peers } = (await tab.status())!
    return leader !== null && peers.some(({ tab: id, nodes }) => id.startsWith('00000000') && nodes.includes(leader))
  })
}

/** The number of lists that the server keeps, of either kind. */
export async function keptLists({ url }: Scenario): Promise<number> {
  return Number(/^flotilla_kept_lists (\d+)$/m.exec(await (await fetch(`${url}metrics`)).text())![1])
}
