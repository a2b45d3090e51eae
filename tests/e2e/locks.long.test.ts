/** Locks between real tabs that are closed, crashed and reloaded. Runs the same scenarios that tests/contract runs in memory. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { locksScenarios, type LocksDocument, type LocksEnvironment } from '../contract/locks.ts'
import { unused } from '../contract/environments.ts'
import type { BarePage } from '../support/bare-page.ts'
import { findFirefox, startChromium, startFirefox, type Machine } from '../support/browser.ts'
import { openContractPage, reloadContractPage, serveContractPage } from '../support/contract-page.ts'

let bare: BarePage
beforeAll(async () => {
  bare = await serveContractPage()
})
afterAll(() => bare.close())

/** The methods that the pages of Playwright and Puppeteer share. */
interface EvaluatingPage {
  evaluate<Argument, Answer>(ask: (argument: Argument) => Answer | Promise<Answer>, argument: Argument): Promise<Answer>
}

function remote(page: EvaluatingPage): LocksDocument {
  return {
    take: (name, timeout) => page.evaluate(([name, timeout]) => window.contract.locks.take(name, timeout), [name, timeout] as const),
    release: (name) => page.evaluate((name) => window.contract.locks.release(name), name),
    held: () => page.evaluate(() => window.contract.locks.held(), null),
    watch: (name) => page.evaluate((name) => window.contract.locks.watch(name), name),
    unwatch: (name) => page.evaluate((name) => window.contract.locks.unwatch(name), name),
    freed: (name) => page.evaluate((name) => window.contract.locks.freed(name), name),
    ask: (node) => page.evaluate((node) => window.contract.locks.ask(node), node),
    answerFor: (nodes) => page.evaluate((nodes) => window.contract.locks.answerFor(nodes), nodes),
  }
}

describe('Chromium: Locks between tabs', () => {
  let machine: Machine
  beforeAll(async () => {
    machine = await startChromium()
  })
  afterAll(() => machine.discard())

  function tabs(): { readonly environment: LocksEnvironment; readonly closeAll: () => Promise<void> } {
    const pages = new Map<LocksDocument, Page>()
    const pageOf = (document: LocksDocument): Page => pages.get(document)!
    const open = async (): Promise<LocksDocument> => {
      const page = await openContractPage(machine.context, bare.url)
      const document = remote(page)
      pages.set(document, page)
      return document
    }
    const crash = async (document: LocksDocument): Promise<void> => {
      const crashed = pageOf(document).waitForEvent('crash')
      // The navigation never completes, because it crashes the tab.
      pageOf(document)
        .goto('chrome://crash')
        .catch(() => {})
      await crashed
    }
    const environment = {
      open,
      name: unused,
      close: (document: LocksDocument) => pageOf(document).close(),
      crash,
      reload: (document: LocksDocument) => reloadContractPage(pageOf(document)),
    }
    return { environment, closeAll: async () => void (await Promise.all([...pages.values()].map((page) => page.close()))) }
  }

  test.each(locksScenarios)('$title', async ({ play }) => {
    const { environment, closeAll } = tabs()
    try {
      await play(environment)
    } finally {
      await closeAll()
    }
  })
})

describe.skipIf(findFirefox() === null)('Firefox: Locks between tabs', () => {
  test('Locks pass their contract tests between Firefox tabs', async () => {
    const firefox = await startFirefox()
    try {
      const failures: string[] = []
      for (const { title, play } of locksScenarios) {
        const pages = new Map<LocksDocument, Awaited<ReturnType<typeof firefox.newPage>>>()
        const open = async (): Promise<LocksDocument> => {
          const page = await firefox.newPage()
          await page.goto(bare.url)
          await page.waitForFunction(() => 'contract' in window)
          const document = remote(page as EvaluatingPage)
          pages.set(document, page)
          return document
        }
        const close = async (document: LocksDocument): Promise<void> => pages.get(document)!.close()
        const reload = async (document: LocksDocument): Promise<void> => void (await pages.get(document)!.reload())
        // Firefox offers no way to crash a single tab, so `crash` closes it.
        await play({ open, name: unused, close, crash: close, reload }).catch((error: unknown) => {
          failures.push(`${title}: ${String(error)}`)
        })
        for (const page of pages.values()) if (!page.isClosed()) await page.close()
      }
      expect(failures).toEqual([])
    } finally {
      await firefox.close()
    }
  })
})
