/**
 * Locks between real tabs that are closed, crashed and reloaded. Runs the same scenarios that tests/contract runs in
 * memory.
 */
import type { Browser } from 'puppeteer-core'
import { afterAll, beforeAll, describe, test } from 'vitest'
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
    take: (name, timeout) =>
      page.evaluate(([name, timeout]) => window.contract.locks.take(name, timeout), [name, timeout] as const),
    release: (name) => page.evaluate((name) => window.contract.locks.release(name), name),
    held: () => page.evaluate(() => window.contract.locks.held(), null),
    watch: (name) => page.evaluate((name) => window.contract.locks.watch(name), name),
    unwatch: (name) => page.evaluate((name) => window.contract.locks.unwatch(name), name),
    freed: (name) => page.evaluate((name) => window.contract.locks.freed(name), name),
    ask: (node) => page.evaluate((node) => window.contract.locks.ask(node), node),
    answerFor: (nodes) => page.evaluate((nodes) => window.contract.locks.answerFor(nodes), nodes),
  }
}

interface LocksTab {
  readonly document: LocksDocument
  close(): Promise<void>
  crash(): Promise<void>
  reload(): Promise<void>
}

/**
 * Returns a function that makes one scenario's environment. Every scenario uses new lock names, so it reuses the tabs
 * that are still open.
 */
function reusingTabs(openTab: () => Promise<LocksTab>): () => LocksEnvironment {
  const tabs = new Map<LocksDocument, LocksTab>()
  const remove = (document: LocksDocument): LocksTab => {
    const tab = tabs.get(document)!
    tabs.delete(document)
    return tab
  }
  return () => {
    const spare = [...tabs.keys()]
    return {
      async open() {
        if (spare.length > 0) return spare.pop()!
        const tab = await openTab()
        tabs.set(tab.document, tab)
        return tab.document
      },
      name: unused,
      close: (document) => remove(document).close(),
      crash: (document) => remove(document).crash(),
      reload: (document) => tabs.get(document)!.reload(),
    }
  }
}

describe('Chromium: Locks between tabs', () => {
  let machine: Machine
  beforeAll(async () => {
    machine = await startChromium()
  })
  afterAll(() => machine.discard())

  const environment = reusingTabs(async () => {
    const page = await openContractPage(machine.context, bare.url)
    const crash = async (): Promise<void> => {
      const crashed = page.waitForEvent('crash')
      // The navigation never completes, because it crashes the tab.
      page.goto('chrome://crash').catch(() => {})
      await crashed
    }
    return { document: remote(page), close: () => page.close(), crash, reload: () => reloadContractPage(page) }
  })

  test.each(locksScenarios)('$title', ({ play }) => play(environment()))
})

describe.skipIf(findFirefox() === null)('Firefox: Locks between tabs', () => {
  let firefox: Browser
  beforeAll(async () => {
    firefox = await startFirefox()
  }, 120_000)
  afterAll(() => firefox.close())

  const environment = reusingTabs(async () => {
    const page = await firefox.newPage()
    // A background tab gets no animation frames, so poll with a timer.
    const ready = async (): Promise<void> => {
      await page.waitForFunction(() => 'contract' in window, { polling: 50 })
    }
    await page.goto(bare.url)
    await ready()
    // Firefox offers no way to crash a single tab, so `crash` closes it.
    const close = (): Promise<void> => page.close()
    return { document: remote(page as EvaluatingPage), close, crash: close, reload: () => page.reload().then(ready) }
  })

  test.each(locksScenarios)('$title', ({ play }) => play(environment()))
})
