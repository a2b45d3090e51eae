/** Records every heading, status and alert that a page shows, however briefly. */
import type { BrowserContext, Page } from 'playwright-core'

type RecordingGlobal = typeof globalThis & { said?: Set<string> }

/** Starts recording in all pages that this browser loads from now on. */
export const recordNotices = (context: BrowserContext): Promise<unknown> =>
  context.addInitScript(() => {
    const said = new Set<string>()
    Object.assign(globalThis, { said })
    const record = (): void =>
      document.querySelectorAll('h1, [role=status], [role=alert]').forEach((one) => said.add(one.textContent))
    new MutationObserver(record).observe(document, { subtree: true, childList: true, characterData: true })
  })

/** The recorded texts, one per line. */
export const recordedNotices = (page: Page): Promise<string> =>
  page.evaluate(() => [...(globalThis as RecordingGlobal).said!].join('\n'))
