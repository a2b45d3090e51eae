import { expect, test } from 'vitest'
import { findFirefox, startFirefox } from '../support/browser.ts'
import { failedScenarios, serveContractPage } from '../support/contract-page.ts'

test.skipIf(findFirefox() === null)(
  'Disk, Registry, Outbox and Clock pass their contract tests in Firefox',
  async () => {
    const site = await serveContractPage()
    const firefox = await startFirefox()
    try {
      const page = await firefox.newPage()
      await page.goto(site.url)
      await page.waitForFunction(() => 'contract' in window)
      expect(await page.evaluate(() => window.contract.hasBuckets)).toBe(false)
      expect(failedScenarios(await page.evaluate(() => window.contract.playDisk('database')))).toEqual([])
      expect(failedScenarios(await page.evaluate(() => window.contract.playRegistry()))).toEqual([])
      expect(failedScenarios(await page.evaluate(() => window.contract.playOutbox()))).toEqual([])
      expect(failedScenarios(await page.evaluate(() => window.contract.playClock()))).toEqual([])
    } finally {
      await firefox.close()
      await site.close()
    }
  },
)
