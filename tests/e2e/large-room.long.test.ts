/** Sparse topology: a room with too many tabs for a full mesh (N15). */
import { afterAll, expect, test } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

declare global {
  interface Window {
    connections: Set<RTCPeerConnection>
  }
}

const MACHINES = ['A', 'B', 'C']
/** The smallest room that is sparse. */
const TABS = LIMITS.linkedTabs + 2

const environment = new TestEnvironment()
afterAll(() => environment.close())

function trackConnections(): void {
  window.connections = new Set()
  const { prototype } = RTCPeerConnection
  const open = Object.getOwnPropertyDescriptor(prototype, 'setLocalDescription')!
    .value as RTCPeerConnection['setLocalDescription']
  prototype.setLocalDescription = function (this: RTCPeerConnection, ...description: Parameters<typeof open>) {
    window.connections.add(this)
    return open.apply(this, description)
  } as typeof open
}

const linksOf = ({ page }: Tab): Promise<number> =>
  page.evaluate(() => [...window.connections].filter(({ connectionState }) => connectionState === 'connected').length)

/**
 * A newcomer reaches the other learners only after three seconds. Checks every state of its panel until it has reached
 * them all.
 */
async function expectNoneGoneWhileConnecting({ page, cluster }: Tab): Promise<void> {
  const seen = await page.evaluateHandle(() => {
    const gone = new Set<string | undefined>()
    const look = (): void => {
      for (const boat of document.querySelectorAll<HTMLElement>('button[data-role="gone"]')) {
        gone.add(boat.dataset['node'])
      }
    }
    new MutationObserver(look).observe(document.body, { subtree: true, childList: true, attributes: true })
    return gone
  })
  await cluster.click()
  const panel = page.getByRole('complementary', { name: 'Cluster' })
  await page.getByRole('button', { name: `Cluster: ${TABS} tabs, all connected` }).waitFor({ timeout: 60_000 })
  await panel.locator('button[data-role="unknown"]').first().waitFor({ state: 'detached' })
  // One tab was closed.
  expect(await seen.evaluate((gone) => gone.size)).toBeLessThanOrEqual(1)
  const own = await panel.getByRole('rowheader', { name: /, this tab$/ }).innerText()
  expect(await panel.locator('[data-node] b').filter({ hasText: ', this tab' }).innerText()).toBe(own.trim())
}

test(
  'N15a: ten tabs agree edits over a sparse topology, also after one leaves and another joins',
  { timeout: 300_000 },
  () =>
    environment.play(async (scenario) => {
      for (const name of MACHINES) await (await environment.machine(name)).context.addInitScript(trackConnections)
      // Any tab of a machine may get its vote, so the other tabs open only once each machine has a voter.
      const tabs = [...(await scenario.cluster(MACHINES, 'Class'))]
      await scenario.settled(tabs)
      await tabs[0]!.add('Welcome')
      for (let k = tabs.length; k < TABS; k++) {
        const machine = MACHINES[k % MACHINES.length]!
        tabs.push(await scenario.open(machine, `${machine}${k + 1}`, tabs[0]!.link))
      }
      await scenario.untilJoined(tabs)
      await scenario.until('every tab is connected to every other', async () =>
        (await scenario.statuses(tabs)).every(({ peers }) => peers.length === TABS - 1),
      )
      const last = tabs.at(-1)!
      expect((await last.status())!.voters).not.toContain((await last.status())!.id)
      expect(await linksOf(last)).toBeLessThan(LIMITS.linkedTabs)
      await last.add('by the last')
      expect(await scenario.agree()).toEqual(['Welcome', 'by the last'])

      await last.close()
      const next = await scenario.open('C', 'next', tabs[0]!.link)
      await expectNoneGoneWhileConnecting(next)
      await scenario.untilJoined([...tabs.slice(0, -1), next])
      await next.add('by the next')
      expect(await scenario.agree()).toHaveLength(3)
    }),
)
