/** The crosses that the cluster panel draws for lost messages between real tabs. */
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

/** The latest time that the panel can show. It is read from the slider, which cannot move further. */
function latestTime({ page }: Tab): Promise<number> {
  return page.getByRole('slider').evaluate((slider: HTMLInputElement) => {
    slider.value = slider.max
    slider.dispatchEvent(new Event('input', { bubbles: true }))
    return slider.valueAsNumber
  })
}

/**
 * Moves the playhead back from the latest time, where arrivals are still missing, by at most `ms`, not beyond `since`,
 * and only up to the first cross. Counts the positions at which the diagram shows a message, and a cross. It never
 * yields to the page, so the recording does not grow meanwhile. Rejects unless the legend explains the cross exactly
 * while one is drawn.
 */
function scrub(
  { page }: Tab,
  limits: { readonly since: number; readonly ms: number },
): Promise<{ readonly messages: number; readonly crosses: number }> {
  return page.getByRole('slider').evaluate(async (slider: HTMLInputElement, { since, ms }) => {
    const seek = (at: number): Promise<void> => {
      slider.valueAsNumber = at
      slider.dispatchEvent(new Event('input', { bubbles: true }))
      // Svelte updates the DOM in a microtask.
      return Promise.resolve()
    }
    await seek(Number(slider.max))
    const latest = slider.valueAsNumber
    const drawn = { messages: 0, crosses: 0 }
    // A cross is drawn for 11 ms.
    for (let at = latest; at > Math.max(since, latest - ms) && drawn.crosses === 0; at -= 10) {
      await seek(at)
      if (document.querySelector('.mesh circle.target') !== null) drawn.messages++
      const hasCross = document.querySelector('.mesh path.lost') !== null
      if (hasCross) drawn.crosses++
      const legend = document.querySelector('p.legend')!.textContent
      if (legend.includes('lost') !== hasCross) throw new Error(`cross: ${hasCross}, legend: ${legend}`)
    }
    return drawn
  }, limits)
}

/** Blocks the tab for longer than a report interval, so that its receipts and its reports are late. */
function keepBusy({ page }: Tab): Promise<void> {
  return page.evaluate(() => {
    const end = performance.now() + 300
    while (performance.now() < end);
  })
}

test('V8: the cluster panel draws crosses for a partition and a closed tab, but not for a slow tab or 100 ms of delay', () =>
  environment.play(async (scenario) => {
    const observer = await scenario.createList('A', 'A1', 'Island weekend')
    const { page } = observer
    const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
    await observer.cluster.click()
    await press('Full window')
    await press('Create a practice list')
    await page.waitForURL(/#practice[\w-]{14}$/)
    const others = [await scenario.open('A', 'A2', observer.link), await scenario.open('A', 'A3', observer.link)]
    const tabs = [observer, ...others]
    await scenario.settled(tabs)
    await observer.cluster.click()
    await press('Full window')
    const leader = await scenario.leader(tabs)
    const follower = others.find((tab) => tab !== leader)!

    /** Makes edits until the diagram has shown enough messages, none of them as lost. */
    const expectNoCross = async (what: string, disturb = (): Promise<void> => Promise.resolve()): Promise<void> => {
      const since = await latestTime(observer)
      const total = { messages: 0, crosses: 0, rounds: 0 }
      await scenario.until(`the diagram shows messages ${what}`, async () => {
        await Promise.all([disturb(), page.evaluate(() => window.flotilla.add('Tent'))])
        const { messages, crosses } = await scrub(observer, { since, ms: 200 })
        total.messages += messages
        total.crosses += crosses
        return ++total.rounds >= 3 && total.messages >= 10
      })
      expect(total.crosses, `crosses ${what}`).toBe(0)
    }
    const untilCross = (what: string, since: number): Promise<void> =>
      scenario.until(
        `the diagram shows a cross ${what}`,
        async () => (await scrub(observer, { since, ms: Infinity })).crosses > 0,
      )

    await expectNoCross('with a slow tab', () => keepBusy(follower))
    await page.locator(`button[data-node="${(await follower.status())!.id}"]`).click()
    await press('Slow down')
    // The panel lags behind the tabs, and its tools show the faults at the playhead.
    await scenario.until('the diagram has reached the delay', async () => {
      await latestTime(observer)
      return page.getByRole('button', { name: 'Normal speed' }).isVisible()
    })
    await expectNoCross('with 100 ms of delay')
    await press('Normal speed')

    await press('Partition')
    await untilCross('in a partition', await latestTime(observer))
    await press('Repair all')
    await scenario.settled(tabs)
    const repaired = await latestTime(observer)
    await follower.close()
    await untilCross('after a tab has closed', repaired)
  }))
