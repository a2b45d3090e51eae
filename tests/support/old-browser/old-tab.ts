/** The tab of an old browser, as a member of a scenario. */
import { expect } from 'vitest'
import { WatchedTab } from '../watched-tab.ts'
import type { Driver } from './driver.ts'

/** XPaths. A name matches if the element's label or text contains it, and must not contain a double quote. */
const named = (name: string): string => `[contains(@aria-label, "${name}") or contains(normalize-space(), "${name}")]`
export const button = (name: string): string => `//button${named(name)}`
export const labelled = (label: string): string => `//*[@aria-label="${label}"]`
export const status = (text: string): string => `//*[@role="status"]${named(text)}`
export const MENU = '//*[@role="menu"]'
export const SHEET = '//dialog[@open]'

export class OldTab extends WatchedTab {
  readonly driver: Driver

  constructor(driver: Driver) {
    super('old', { ...driver, url: unsupported, exposeFunction: unsupported })
    this.driver = driver
  }

  get machine(): object {
    return this.driver
  }

  async add(text: string): Promise<void> {
    await this.typeInto(labelled('Add an item'), text)
    await this.driver.press('Enter')
  }

  async typeInto(xpath: string, text: string): Promise<void> {
    await this.driver.click(xpath)
    await this.driver.type(text)
  }

  /** Clicks `opener`, and then these entries of its menu and submenus. */
  async choose(opener: string, ...entries: readonly string[]): Promise<void> {
    await this.driver.click(opener)
    for (const entry of entries) await this.driver.click(MENU + button(entry))
  }

  async untilVisible(xpath: string): Promise<void> {
    await expect.poll(() => this.visibleTexts(xpath), { message: `${xpath} is visible` }).not.toEqual([])
  }

  async untilHidden(xpath: string): Promise<void> {
    await expect.poll(() => this.visibleTexts(xpath), { message: `${xpath} is hidden` }).toEqual([])
  }

  /** The texts of the matching elements that are rendered. */
  visibleTexts(xpath: string): Promise<readonly string[]> {
    return this.driver.evaluate((path) => {
      const found = document.evaluate(path, document, null, XPathResult.ORDERED_NODE_SNAPSHOT_TYPE)
      return Array.from({ length: found.snapshotLength }, (_, i) => found.snapshotItem(i) as Element)
        .filter((element) => element.getClientRects().length > 0 && getComputedStyle(element).visibility === 'visible')
        .map((element) => element.textContent.trim())
    }, xpath)
  }

  async close(): Promise<void> {
    this.markGone()
    await this.driver.close()
  }
}

function unsupported(): never {
  throw new Error('The driver of an old browser does not support this.')
}
