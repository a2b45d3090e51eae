/** Three browsers form a cluster on a network with delay, and go on after the leader's tab closes. */
import { closeTab, failover } from './failover.ts'
import { p50, round, type Figures } from './figures.ts'
import { SETTLE_MS } from './latency-lists.ts'
import { Testbed } from './latency-testbed.ts'
import type { Options } from './options.ts'
import { closeTabs, createList, openTab, pause, untilVoters } from './tabs.ts'

export function cluster(options: Options): Promise<Figures> {
  return Testbed.run(options, async (testbed) => {
    const [first, ...others] = testbed.browsers
    const samples = await testbed.sample(async () => {
      const creator = await createList(first, await testbed.newOrigin())
      await pause(SETTLE_MS)
      const newcomers = await Promise.all(others.map((browser) => openTab(browser, creator.url())))
      const pages = [creator, ...newcomers]
      await untilVoters(pages, pages.length)
      const formedAt = performance.timeOrigin + performance.now()
      const navigations = await Promise.all(newcomers.map((page) => page.evaluate(() => performance.timeOrigin)))
      const { edit, before } = await failover(pages, closeTab)
      await closeTabs(before.others)
      return { formed: formedAt - Math.min(...navigations), edit }
    })
    return {
      cluster_formed_ms: round(p50(samples.map(({ formed }) => formed)), 0),
      cluster_failover_edit_ms: round(p50(samples.map(({ edit }) => edit)), 0),
    }
  })
}
