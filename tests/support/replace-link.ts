/** Replaces a list's link by keyboard, through the share dialog. */
import type { Locator } from 'playwright-core'
import { en } from '../../client/i18n/en.ts'
import type { KeeperKind } from './enable-keeper.ts'
import type { Tab } from './tab.ts'

const TEXTS = en.replaceLink

/**
 * Unlike `click`, `press` does not wait for a button to be enabled. The page renders later than `status()` changes, so
 * it may still show that a majority is missing.
 */
const enabledButton = ({ page }: Tab, name: string): Locator =>
  page.getByRole('button', { name, exact: true, disabled: false })

export const confirmButton = (tab: Tab): Locator => enabledButton(tab, TEXTS.action)

export async function openConfirmation(tab: Tab): Promise<void> {
  await enabledButton(tab, en.general.share).press('Enter')
  await enabledButton(tab, `${TEXTS.action}…`).press('Enter')
  await tab.page.getByText(TEXTS.limit).waitFor()
}

/** Returns the new link. For a list that is kept readable, `kind` chooses how the server keeps its successor. */
export async function replaceLink(tab: Tab, kind?: KeeperKind): Promise<string> {
  await openConfirmation(tab)
  if (kind !== undefined) {
    await tab.page.getByRole('checkbox', { name: en.server.encrypt }).setChecked(kind === 'encrypted')
  }
  await confirmButton(tab).press('Enter')
  await tab.page.getByText(TEXTS.isNew).waitFor()
  await tab.page.keyboard.press('Escape')
  return tab.page.url()
}
