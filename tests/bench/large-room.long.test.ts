/** V6: the reports that tabs of a large room send about their nodes. Real pages, nodes and links, in virtual time. */
import { expect, test, vi } from 'vitest'
import { decodeHello } from '../../shared/wire/hello.ts'
import { encodeWatch } from '../../shared/wire/trace-frames.ts'
import { CountedSimulation } from './counted-tabs.ts'
import type { CountedTab } from './counted-tabs.ts'

const TABS = 13
const hostOf = ({ page }: CountedTab) => page!.open!.client.host

test('V6: in a large room, a tab reports an edit only to an open panel, and a lost leader only if no new one is elected', async () => {
  const simulation = new CountedSimulation()
  const tabs = [await simulation.createList(['Tent'])]
  while (tabs.length < TABS) tabs.push(await simulation.open())
  await simulation.clock.pass(20_000)
  const [one, observer, other] = tabs.slice(-3) as [CountedTab, CountedTab, CountedTab]
  const reportedTo = (tab: CountedTab) => hostOf(tab).reports.of(one.peer.tab)[0]!.commitIndex
  const greeting = () => hostOf(other).routes.peer(one.peer.tab)!

  one.page!.action({ do: 'add', after: null, items: [{ text: 'Map', done: false }] })
  await simulation.clock.pass(1_000)
  hostOf(observer).frames.send(one.peer.tab, encodeWatch({ cluster: hostOf(one).cluster!, looking: 1 }))
  await simulation.clock.pass(1_000)
  expect(reportedTo(observer)).toBe(one.applied)
  expect(reportedTo(other)).toBeLessThan(one.applied)

  // Check what the tab sends rather than what arrives, because the departing leader is also its relay peer.
  const [said, term] = [vi.spyOn(one.peer.mesh, 'setHello'), hostOf(one).main!.currentTerm]
  hostOf(tabs[0]!).leave()
  await simulation.clock.pass(10_000)
  expect(hostOf(one).main!.currentTerm).toBeGreaterThan(term)
  expect(
    said.mock.calls.map(([bytes]) => decodeHello(bytes)).filter((read) => !read.ok || read.value.led !== true),
  ).toEqual([])

  // Cut the voters off from each other. They still relay for the other tabs.
  const voters = tabs.slice(1).filter((tab) => one.page!.open!.client.status.voters.includes(hostOf(tab).main!.id))
  for (const voter of voters) voter.peer.mesh.cut(voters.map(({ peer }) => peer.tab))
  hostOf(one).idle.recordActivity()
  await simulation.clock.pass(20_000)
  expect(greeting().hello.led).toBe(false)
  expect(reportedTo(other)).toBe(one.applied)
})
