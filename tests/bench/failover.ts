/** Times a failover as its users see it: from the fault until the next edit is agreed. */
import type { Page } from 'playwright-core'
import { nextLeaderKnownAt } from './handoff.ts'
import { closedAt, closeTabs, pause, settled, untilConnected, type Settled } from './tabs.ts'

export interface Failover {
  /** From the fault until all other tabs know the next leader, in ms. */
  readonly leader: number
  /** From the fault until an edit that a follower makes right after it is agreed there. */
  readonly edit: number
}

/** Resolves once the leader is gone, to a function that gives the time of the fault. */
export type Fault = (leader: Page) => Promise<() => number | Promise<number>>

/** A starting tab or browser raises the pace (E21), which shrinks slowly. `settled` waits two seconds more. */
const PACE_SETTLES_MS = 6_000

/** Returns the times, and the tabs as they were just before the fault. */
export async function failover(pages: readonly Page[], fault: Fault): Promise<Failover & { readonly before: Settled }> {
  await untilConnected(pages)
  // The edits prevent idle mode, which the part `wake` measures.
  await agreedAt(pages[0]!)
  await pause(PACE_SETTLES_MS)
  await agreedAt(pages[0]!)
  const before = await settled(pages)
  const timeOfFault = await fault(before.leader)
  const editedAt = await agreedAt(before.others[0]!)
  const knownAt = await nextLeaderKnownAt(before.others, before.id)
  const at = await timeOfFault()
  return { leader: knownAt - at, edit: editedAt - at, before }
}

/** The fault begins with `pagehide`, whose time only a page of the same browser and origin can read. */
export const closeTab: Fault = async (leader) => {
  const [context, url] = [leader.context(), leader.url()]
  await closeTabs([leader])
  return async () => {
    const reader = await context.newPage()
    await reader.goto(new URL('licenses.txt', url).href)
    return closedAt(reader).finally(() => reader.close())
  }
}

function agreedAt(page: Page): Promise<number> {
  return page.evaluate(async () => {
    if (!(await window.flotilla.add('next')).ok) throw new Error('the edit was refused')
    return performance.timeOrigin + performance.now()
  })
}
