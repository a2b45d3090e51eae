/**
 * The leader's tab is closed or crashes: the time until all others know the next leader, and until the next edit is
 * agreed. Five tabs, as in Figure 16 of the extended paper.
 */
import { join } from 'node:path'
import type { BrowserContext, Page } from 'playwright-core'
import type { Machine } from '../support/browser.ts'
import { startServer } from '../../server/server.ts'
import { killMachine } from '../support/kill.ts'
import { wideSpread } from './figures.ts'
import type { Figures } from './figures.ts'
import { closeTab, failover, type Failover, type Fault } from './failover.ts'
import { inOneBrowser, untilConnected, openCluster, openTab, startMachine } from './tabs.ts'

const TABS = 5

const dist = join(import.meta.dirname, '../../dist')

export async function crashes(base: string, closings: number): Promise<Figures> {
  const count = Math.ceil(closings / 3)
  return {
    ...figuresOf('handoff', await inTabs(base, count, closeTab)),
    ...figuresOf('crash_local', await inTabs(base, count, crash)),
    ...figuresOf('crash_told', await browserKills(count, true)),
    ...figuresOf('crash_remote', await browserKills(count, false)),
  }
}

function figuresOf(name: string, samples: readonly Failover[]): Figures {
  const [leader, edit] = [samples.map((one) => one.leader), samples.map((one) => one.edit)]
  return { ...wideSpread(`${name}_ms`, leader), ...wideSpread(`${name}_edit_ms`, edit) }
}

/** The tabs share one browser, which releases a crashed tab's locks. */
async function inTabs(base: string, count: number, fault: Fault): Promise<readonly Failover[]> {
  return inOneBrowser(async (context) => {
    let pages = await openCluster(
      Array.from({ length: TABS }, () => context),
      base,
    )
    const url = pages[0]!.url()
    const times: Failover[] = []
    for (let k = 0; k < count; k++) {
      const { before, ...sample } = await failover(pages, fault)
      times.push(sample)
      await before.leader.close()
      pages = [...before.others, await openTab(context, url)]
    }
    return times
  })
}

/**
 * Kills the leader's browser; each tab has its own. With `isReported`, the signaling server reports the loss. Otherwise
 * it is stopped first, and only missing heartbeats reveal the crash.
 */
async function browserKills(count: number, isReported: boolean): Promise<readonly Failover[]> {
  let server = await startServer({ port: 0, dist })
  const { port } = server
  const machines = new Map<BrowserContext, Machine>()
  const start = async (profile?: string): Promise<BrowserContext> => {
    const machine = await startMachine(profile)
    machines.set(machine.context, machine)
    return machine.context
  }
  try {
    const contexts: BrowserContext[] = []
    for (let k = 0; k < TABS; k++) contexts.push(await start())
    let pages = await openCluster(contexts, `http://localhost:${port}/`)
    const url = pages[0]!.url()
    const times: Failover[] = []
    for (let k = 0; k < count; k++) {
      await untilSignaling(pages, 'up')
      if (!isReported) {
        await untilConnected(pages)
        await server.close()
        await untilSignaling(pages, 'down')
      }
      const { before, ...sample } = await failover(pages, async (leader) => {
        const killedAt = await killMachine(machines.get(leader.context())!)
        return () => killedAt
      })
      times.push(sample)
      const machine = machines.get(before.leader.context())!
      if (!isReported) server = await startServer({ port, dist })
      machines.delete(machine.context)
      pages = [...before.others, await openTab(await start(machine.profile), url)]
    }
    return times
  } finally {
    for (const machine of machines.values()) await machine.discard()
    await server.close()
  }
}

async function untilSignaling(pages: readonly Page[], state: 'up' | 'down'): Promise<void> {
  for (const page of pages) {
    await page.waitForFunction((wanted) => window.flotilla.status()!.signaling === wanted, state)
  }
}

/** Crashes the renderer. The fault begins with the request. */
async function crash(page: Page): ReturnType<Fault> {
  const session = await page.context().newCDPSession(page)
  const crashed = page.waitForEvent('crash')
  const at = performance.timeOrigin + performance.now()
  session.send('Page.crash').catch(() => {}) // The crashed page cannot answer.
  await crashed
  return () => at
}
