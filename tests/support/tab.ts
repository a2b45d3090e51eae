/** A tab of a real Chromium, driven like a user would, through the texts and labels on the page. */
import type { BrowserContext, Locator, Page } from 'playwright-core'
import { WatchedTab } from './watched-tab.ts'

export class Tab extends WatchedTab {
  readonly page: Page
  /** All addresses that the page has contacted, including WebSockets. */
  readonly requests: string[] = []

  constructor(name: string, page: Page) {
    super(name, page)
    this.page = page
    page.on('pageerror', (error) => this.problems.push(`error: ${error.stack ?? String(error)}`))
    page.on('console', (message) => message.type() === 'error' && this.problems.push(`console: ${message.text()}`))
    page.on('request', (request) => this.requests.push(request.url()))
    page.on('websocket', (socket) => this.requests.push(socket.url()))
    page.on('close', () => this.markGone())
    page.on('crash', () => this.markGone())
  }

  get context(): BrowserContext {
    return this.page.context()
  }

  get machine(): object {
    return this.context
  }

  // Creates a list from the front page.

  async createList(name: string): Promise<void> {
    const field = this.page.getByRole('textbox', { name: 'Name a new list' })
    await field.fill(name)
    await field.press('Enter')
  }

  // Adds an item to the open list.

  async add(text: string): Promise<void> {
    const box = this.page.getByLabel('Add an item', { exact: true })
    await box.fill(text)
    await box.press('Enter')
  }

  row(text: string): Locator {
    return this.page
      .getByRole('list', { name: 'Items', exact: true })
      .getByRole('listitem')
      .filter({ has: this.page.getByRole('checkbox', { name: text, exact: true }) })
  }

  /** Clicks the text, types another one, and leaves with Escape, which saves it. */
  async edit(text: string, to: string): Promise<void> {
    await this.row(text).getByText(text, { exact: true }).click()
    const field = this.page.getByRole('textbox', { name: `Edit ${text}` })
    await field.fill(to)
    await field.press('Escape')
  }

  async check(text: string): Promise<void> {
    await this.row(text).locator('label').click()
  }

  /** Presses a key while the item has the focus. */
  async press(text: string, key: string): Promise<void> {
    await this.row(text).getByRole('checkbox').focus()
    await this.page.keyboard.press(key)
  }

  /** Chooses an entry in the item's menu. */
  async choose(text: string, entry: string): Promise<void> {
    await this.row(text).hover()
    await this.page.getByRole('button', { name: `Actions for ${text}` }).click()
    await this.page.getByRole('menuitem', { name: entry, exact: true }).click()
  }

  async rename(to: string): Promise<void> {
    await this.page.getByRole('heading', { level: 1 }).getByRole('button').click()
    const field = this.page.getByRole('textbox', { name: 'Name of the list' })
    await field.fill(to)
    await field.press('Enter')
  }

  async setUserName(name: string): Promise<void> {
    await this.page.getByRole('button', { name: 'List menu' }).click()
    await this.page.getByRole('menuitem', { name: 'Settings' }).click()
    await this.page.getByRole('menuitem', { name: /^You are/ }).click()
    const field = this.page.getByRole('dialog').getByRole('textbox', { name: 'Your name' })
    await field.fill(name)
    await field.press('Enter')
    await field.waitFor({ state: 'hidden' })
  }

  /** The cluster button. Its description has role, term and leader. */
  get cluster(): Locator {
    return this.page.getByRole('button', { name: /^Cluster:/ })
  }

  /** The notice that contains this text. */
  notice(text: string | RegExp): Locator {
    return this.page.getByRole('status').filter({ hasText: text })
  }

  async reload(): Promise<void> {
    await this.page.reload()
  }

  async close(): Promise<void> {
    await this.page.close()
  }

  /** Crashes the renderer, without pagehide or farewell. */
  async crash(): Promise<void> {
    const session = await this.context.newCDPSession(this.page)
    const crashed = this.page.waitForEvent('crash')
    session.send('Page.crash').catch(() => {}) // The crashed page cannot answer.
    await crashed
  }
}
