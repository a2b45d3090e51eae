/** A room in two hidden tabs of a laptop, and on a visible phone. Each call of `room.show` sends a HELLO. */
import { expect, test } from 'vitest'
import { Scenario } from './kept-room/scenario.ts'

const APP = { start: { count: 0 }, commands: { add: (state: { count: number }) => ++state.count } }

test.each([
  ['its other tab', 1],
  ['the leader itself', 0],
])('L13b: a hidden laptop hands over within a second while %s calls `room.show` every 100 ms', async (_, busy) => {
  const scenario = new Scenario(APP)
  const { simulation } = scenario.deployment
  const laptop = scenario.newBrowser()
  const leader = await scenario.open(laptop, { keeper: false, createsRoom: true })
  const phone = await scenario.open(scenario.newBrowser(), { keeper: false })
  const tabs = [leader, await scenario.open(laptop, { keeper: false })]
  await scenario.wait(6_000)
  await leader.do('add')
  await scenario.wait(3_000)
  const leads = (tab: typeof phone): boolean => tab.client?.host.main?.role.name === 'leader'
  expect(leads(leader)).toBe(true)

  const show = (): void => {
    tabs[busy]!.page.deliver(() => tabs[busy]!.room!.show({ position: simulation.now }))
    simulation.after(100, show)
  }
  show()
  await leader.do('add')
  for (const tab of tabs) tab.setHidden(true)
  expect(await scenario.wait(1_000, () => leads(phone))).toBe(true)
})
