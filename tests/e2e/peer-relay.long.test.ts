/**
 * Tabs without a direct connection communicate through a relay peer, or through BroadcastChannel within one browser.
 */
import { afterAll, expect, test } from 'vitest'
import { relaysOnly } from '../support/broken-webrtc.ts'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

test('N7: a follower that cannot reach its leader directly edits through a relay peer, and reconnects directly after healing', () =>
  environment.play(async (scenario) => {
    const tabs = await scenario.cluster(['A', 'B', 'C'], 'Round')
    const leader = await scenario.leader(tabs)
    const [follower, third] = tabs.filter((tab) => tab !== leader)
    await follower!.part([leader])
    const { tab: id } = (await leader.status())!
    await follower!.cluster.click()
    // The row may name any role: leadership can move at any time (L11), and the parted tabs still need their relay.
    const over = follower!.page.getByRole('row').filter({ hasText: /, via (?!the server)/ })
    await over.waitFor()
    for (const tab of [follower!, leader, third!]) await tab.add(`by ${tab.name}`)
    expect(await scenario.agree()).toHaveLength(3)
    expect((await follower!.status())!.peers.map(({ tab }) => tab)).toContain(id)

    // Cutting only the relay peer's direct link would not isolate the leader, because the signaling server then relays
    // (N10).
    for (const tab of [follower!, third!]) await tab.cut([leader])
    await scenario.until('the leader has no peers left', async () => (await leader.status())!.peers.length === 0)
    for (const tab of [follower!, third!]) await tab.heal()
    await scenario.settled(tabs)
    await over.waitFor({ state: 'detached' })
    await leader.add('straight again')
    expect(await scenario.agree()).toHaveLength(4)
  }))

test('N9: tabs of one browser agree without a network and without a signaling server', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(/socket\.io|ERR_FAILED|WebSocket/)
    const { context } = await environment.machine('offline')
    await relaysOnly(context)
    await context.route(/\/socket\.io\//, (route) => route.abort())
    await context.routeWebSocket(/\/socket\.io\//, (socket) => void socket.close())
    const tabs = await scenario.cluster(['offline', 'offline', 'offline'], 'On a train')
    for (const tab of tabs) await tab.add(`by ${tab.name}`)
    expect(await scenario.agree()).toHaveLength(3)
    expect((await scenario.statuses(tabs)).map(({ signaling }) => signaling)).toEqual(['down', 'down', 'down'])
    await scenario.settled(tabs)
    await tabs[0]!.crash()
    await tabs[1]!.add('after a crash')
    expect(await scenario.agree()).toHaveLength(4)
  }))
