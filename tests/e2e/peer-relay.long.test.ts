/** Tabs whose direct links fail go on over a third one, and the page names it. */
import { afterAll, expect, test } from 'vitest'
import { relaysOnly } from '../support/broken-webrtc.ts'
import { Stage } from '../support/environment.ts'

const stage = new Stage()
afterAll(() => stage.close())

test('N7: a follower without a link to its leader edits, sees what others do, and is back on a link of its own', () =>
  stage.play(async (scene) => {
    const tabs = await scene.cluster(['A', 'B', 'C'], 'Round')
    const leader = await scene.leader(tabs)
    const [follower, third] = tabs.filter((tab) => tab !== leader)
    await follower!.part([leader])
    const { tab: id } = (await leader.status())!
    await follower!.cluster.click()
    const over = follower!.page.getByRole('row').filter({ hasText: /, over .+’s computer/ })
    await over.waitFor()
    for (const tab of tabs) await tab.add(`by ${tab.name}`)
    expect(await scene.agree()).toHaveLength(3)
    expect((await follower!.status())!.peers.map(({ tab }) => tab)).toContain(id)

    // Both links are cut at once, so the remaining tab cannot learn of one from the other.
    await third!.part([leader])
    await scene.until('nobody carries to the leader any more', async () => (await leader.status())!.peers.length === 0)
    for (const tab of [follower!, third!]) await tab.heal()
    await over.waitFor({ state: 'detached' })
    await leader.add('straight again')
    expect(await scene.agree()).toHaveLength(4)
  }))

test('N9: tabs of one browser agree without a network and without a signaling server', () =>
  stage.play(async (scene) => {
    scene.expectTrouble(/socket\.io|ERR_FAILED|WebSocket/)
    const { context } = await stage.machine('offline')
    await relaysOnly(context)
    await context.route(/\/socket\.io\//, (route) => route.abort())
    await context.routeWebSocket(/\/socket\.io\//, (socket) => void socket.close())
    const tabs = await scene.cluster(['offline', 'offline', 'offline'], 'On a train')
    for (const tab of tabs) await tab.add(`by ${tab.name}`)
    expect(await scene.agree()).toHaveLength(3)
    expect((await scene.statuses(tabs)).map(({ signaling }) => signaling)).toEqual(['down', 'down', 'down'])
    await tabs[0]!.crash()
    await tabs[1]!.add('after a crash')
    expect(await scene.agree()).toHaveLength(4)
  }))
