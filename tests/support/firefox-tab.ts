/**
 * A tab of a real Firefox. Puppeteer has fewer selectors than Playwright, so elements are found by their attributes.
 */
import type { Page } from 'puppeteer-core'
import { WatchedTab, type DrivenPage } from './watched-tab.ts'

export class FirefoxTab extends WatchedTab {
  readonly #page: Page

  constructor(name: string, page: Page) {
    // The types of `evaluate` differ only for handles, which we never pass.
    super(name, page as unknown as DrivenPage)
    this.#page = page
    page.on('pageerror', (error) => this.problems.push(`error: ${String(error)}`))
    page.on('console', (message) => message.type() === 'error' && this.problems.push(`console: ${message.text()}`))
    page.on('close', () => this.markGone())
  }

  get machine(): object {
    return this.#page.browser()
  }

  async open(link: string): Promise<void> {
    await this.#page.goto(link)
  }

  async add(text: string): Promise<void> {
    const box = await this.#page.waitForSelector('[aria-label="Add an item"]')
    await box!.click()
    await this.#page.keyboard.type(text)
    await this.#page.keyboard.press('Enter')
  }

  async close(): Promise<void> {
    await this.#page.close()
  }
}
