/** Tests the timeline that a cluster panel merges from the reports of a list's tabs, each with its own clock. */
import { expect, test } from 'vitest'
import { TraceCollector } from '../../../client/visualizer/live/collector.ts'
import { nodeViewOf } from '../../../shared/trace/node-view.ts'
import { narrateAll } from '../../support/narrate.ts'
import type { Event } from '../../../shared/trace/types.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { decodeSeen, encodeSeen } from '../../../shared/wire/trace-frames.ts'
import { SETTLED_ROOM } from '../fixture.ts'
import { SimTabs } from './fixture.ts'
import { checkFirstFrames, checkLiveTranscript, readAlong } from './panel-checks.ts'

function openPanel(page: SimPage): TraceCollector {
  return new TraceCollector(page.client!.host, page.clock, SETTLED_ROOM, () => {})
}

function narrated({ timeline }: TraceCollector): readonly string[] {
  return narrateAll(timeline.timeline.recording)
    .filter(({ kind }) => kind !== 'heartbeat')
    .map(({ text }) => text)
}

/** Asserts that the clocks are aligned: no message arrives noticeably before it was sent, or is in flight for long. */
function expectClocksSet(events: readonly Event[]): void {
  const turns = events.filter((event) => event.is === 'turn')
  const said = new Map(
    turns.flatMap(({ at, said: messages }) => messages.map((message) => [JSON.stringify(message), at] as const)),
  )
  const latencies = turns.flatMap(({ at, heard }) =>
    heard.flatMap((message) => (said.has(JSON.stringify(message)) ? [at - said.get(JSON.stringify(message))!] : [])),
  )
  expect(latencies.length).toBeGreaterThan(100)
  expect(Math.min(...latencies)).toBeGreaterThan(-5)
  expect(Math.max(...latencies)).toBeLessThan(20)
}

test.each([
  ['closed', 'one each'],
  ['closed', 'one for all'],
  ['killed', 'one for all'],
] as const)(
  'a panel opened after an election narrates it in order (leader %s, browsers: %s)',
  async (end, browsers) => {
    const tabs = await SimTabs.open(1, 5, browsers)
    const { page: closed, node: old } = tabs.leader!
    if (end === 'closed') closed.leave()
    else closed.crash()
    await tabs.until('another leads', () => tabs.leader !== null && tabs.leader.node.id !== old.id)
    await tabs.pass(3_000)
    const leader = tabs.leader!
    const collector = openPanel(tabs.pages.find((page) => page !== leader.page)!)
    await tabs.pass(5_000)
    const { id, currentTerm } = leader.node
    const sentences = narrated(collector)
    const places = [
      `${old.id} is gone.`,
      `requests votes for term ${currentTerm}.`,
      `for ${id} in term ${currentTerm}.`,
      `${id} has 3 of 5 votes. It leads term ${currentTerm}. There was no leader for `,
      `follow ${id} in term ${currentTerm}.`,
    ].map((expected) => sentences.findIndex((text) => text.includes(expected)))
    expect(places, sentences.join('\n')).toEqual(places.toSorted((a, b) => a - b))
    expect(places[0], sentences.join('\n')).toBeGreaterThanOrEqual(0)
    // The timeline starts with all nodes that were present, however much their clocks differ.
    const { timeline } = collector.timeline
    const first = timeline.frameAt(timeline.begins).nodes.map(({ term, leader }) => `${leader} leads ${term}`)
    expect(first).toEqual(Array(5).fill(`${old.id} leads ${currentTerm - 1}`))
    // No node is narrated as back if it was never away.
    expect(sentences.filter((text) => text.includes('is back'))).toEqual([])
    expectClocksSet(timeline.events)
    collector.close()
  },
)

test('a panel opened later narrates a killed leader as gone, then as back once another tab adopted its node', async () => {
  const tabs = await SimTabs.open(2, 5, 'by turns in two')
  const { page, node: old } = tabs.leader!
  page.crash()
  await tabs.until('another leads', () => tabs.leader !== null && tabs.leader.node.id !== old.id)
  await tabs.pass(3_000)
  const leader = tabs.leader!
  const collector = openPanel(leader.page)
  await tabs.pass(5_000)
  const sentences = narrated(collector)
  const story = [`${old.id} is gone.`, `${old.id} is back`, `${leader.node.id} has 2 of 2 votes. It leads`].map(
    (expected) => sentences.findIndex((text) => text.includes(expected)),
  )
  expect(story[0], sentences.join('\n')).toBeGreaterThanOrEqual(0)
  expect(story, sentences.join('\n')).toEqual(story.toSorted((a, b) => a - b))
  collector.close()
})

test("a past election's vote request is narrated once, even if the candidate's own vote was slow to save", async () => {
  const tabs = await SimTabs.open(3, 3, 'one each', Infinity, [200, 300])
  const { page: closed, node: old } = tabs.leader!
  closed.leave()
  await tabs.until('another leads', () => tabs.leader !== null && tabs.leader.node.id !== old.id)
  await tabs.pass(3_000)
  const leader = tabs.leader!
  const collector = openPanel(tabs.pages.find((page) => page !== leader.page)!)
  await tabs.pass(5_000)
  const { id, currentTerm } = leader.node
  const sentences = narrated(collector)
  expect(
    sentences.filter((text) => text.startsWith(id) && text.includes(`requests votes for term ${currentTerm}`)),
    sentences.join('\n'),
  ).toHaveLength(1)
  collector.close()
})

test("an open panel's last frame matches the real nodes, and shows a crashed leader as gone", async () => {
  const tabs = await SimTabs.open(2, 5)
  const old = tabs.leader!
  const viewer = tabs.pages.find((page) => page !== old.page)!
  const collector = openPanel(viewer)
  await tabs.pass(2_000)
  old.page.crash()
  await tabs.until('another leads', () => tabs.leader !== null && tabs.leader.node.id !== old.node.id)
  await tabs.pass(6_000)
  const { timeline } = collector.timeline
  const frame = timeline.frameAt(timeline.ends)
  expect(frame.nodes.find(({ id }) => id === old.node.id)).toMatchObject({ state: 'gone', role: 'leader' })
  for (const node of tabs.pages.flatMap(({ nodes }) => nodes)) {
    const { deadline: _, log, ...view } = nodeViewOf(node, () => '')
    const drawn = frame.nodes.find(({ id }) => id === node.id)
    expect(drawn).toMatchObject({ ...view, state: 'up' })
    expect(drawn!.log.cells.map(({ term }) => term)).toEqual(log.cells.map(({ term }) => term))
  }
  expect(narrated(collector).filter((text) => text === `${old.node.id} is gone.`)).toHaveLength(1)
  expectClocksSet(timeline.events)
  collector.close()
})

test.each([4])('a transcript built live during an election equals one built afterwards (seed %i)', checkLiveTranscript)

test('a node that another tab of its browser adopts is narrated as gone, then as back', async () => {
  const tabs = await SimTabs.open(7, 2, 'one for all')
  const old = tabs.leader!
  const { real: collector, sentences } = readAlong(tabs.pages.find((page) => page !== old.page)!)
  await tabs.pass(2_000)
  old.page.crash()
  await tabs.until('its node is hosted again', () =>
    tabs.pages.some(({ nodes }) => nodes.some(({ id }) => id === old.node.id)),
  )
  await tabs.pass(6_000)
  const [gone, back] = [`${old.node.id} is gone.`, `${old.node.id} is back`].map((expected) =>
    sentences().findIndex((text) => text.includes(expected)),
  )
  expect(gone, sentences().join('\n')).toBeGreaterThan(0)
  expect(back, sentences().join('\n')).toBeGreaterThan(gone!)
  // Once the other node leads alone, it removes the node of the closed tab.
  const { timeline } = collector.timeline
  const hosted = tabs.pages.flatMap(({ nodes }) => nodes.map(({ id }) => id))
  const drawn = timeline.frameAt(timeline.ends).nodes.filter(({ state }) => state === 'up')
  expect(drawn.map(({ id }) => id)).toEqual(hosted)
  collector.close()
})

test('with two browsers, a killed leader is shown as gone within two seconds, and does nothing until another tab adopts its node', async () => {
  // Either voter can win the election. With this seed, the adopted node loses.
  const tabs = await SimTabs.open(1, 5, 'by turns in two')
  const old = tabs.leader!
  const { real: collector, sentences } = readAlong(tabs.pages.find(({ machine }) => machine !== old.page.machine)!)
  await tabs.pass(2_000)
  old.page.crash()
  await tabs.pass(2_000)
  const last = collector.timeline.timeline
  expect(last.frameAt(last.ends).nodes.find(({ id }) => id === old.node.id)?.state).toBe('gone')
  await tabs.until('another leads', () => tabs.leader !== null && tabs.leader.node.id !== old.node.id)
  await tabs.pass(4_000)
  const { id } = old.node
  const { id: leader, currentTerm } = tabs.leader!.node
  // Other nodes may vote at the same moment and share the sentence.
  const did = sentences().flatMap((text) => text.split(/\. ?/).filter((part) => part.startsWith(`${id} `)))
  expect(did.slice(did.indexOf(`${id} is gone`)), sentences().join('\n')).toEqual([
    `${id} is gone`,
    `${id} is back, as a follower in term ${old.node.currentTerm}`,
    `${id} votes for ${leader} in term ${currentTerm}`,
  ])
  // E6: both voters are needed. The other three nodes are learners.
  expect(sentences().join('\n')).toContain(`${leader} has 2 of 2 votes.`)
  expect(sentences().join('\n')).toMatch(new RegExp(`votes? for ${leader}, but .* do(?:es)? not count`))
  const { timeline } = collector.timeline
  const most = timeline.events.map(({ at }) => timeline.frameAt(at).nodes.map(({ votes }) => votes.length))
  expect(Math.max(...most.flat())).toBeLessThanOrEqual(2)
  collector.close()
})

test.each([1])(
  'a panel shows all tabs from its first frame on, including those that have not reported yet (seed %i)',
  checkFirstFrames,
)

test('elections that a tab reports again, as after a reconnect, are narrated only once', async () => {
  const tabs = await SimTabs.open(9, 3)
  const viewer = tabs.pages.find((page) => page !== tabs.leader!.page)!
  const collector = openPanel(viewer)
  await tabs.pass(5_000)
  const before = narrated(collector)
  expect(before.join()).toContain('It leads term')
  for (const { client } of tabs.pages.filter((page) => page !== viewer)) {
    const close = client!.host.trace!.open((from, seen) => {
      const read = decodeSeen(encodeSeen(seen))
      if (read.ok && seen.of === 'past') collector.timeline.handleReport(from, read.value, viewer.clock.now())
    })
    close()
  }
  await tabs.pass(1_000)
  expect(narrated(collector)).toEqual(before)
  collector.close()
})

test('tabs stop sending trace reports after the panel is closed', async () => {
  const tabs = await SimTabs.open(3, 3)
  const viewer = tabs.pages.find((page) => page !== tabs.leader!.page)!
  const before = await bytesPerSecond(tabs)
  const collector = openPanel(viewer)
  await tabs.pass(2_000)
  const open = await bytesPerSecond(tabs)
  collector.close()
  await tabs.pass(6_000)
  const closed = await bytesPerSecond(tabs)
  expect(open).toBeGreaterThan(before * 1.2)
  expect(closed).toBeLessThan(before * 1.1)
})

test('K8: opening a panel wakes an idle cluster, which goes idle again with the panel open, and later edits still appear', async () => {
  const tabs = await SimTabs.open(1, 3, 'one and another', 10_000)
  const areIdle = (): boolean => tabs.pages.every((page) => page.client!.host.idle.isIdle)
  const [page, other] = tabs.pages
  await tabs.pass(20_000)
  expect(areIdle()).toBe(true)
  const collector = openPanel(page!)
  await tabs.pass(1_000)
  expect(areIdle()).toBe(false)
  await tabs.pass(40_000)
  expect(areIdle()).toBe(true)
  other!.deliver(() => void other!.client!.submit(new Uint8Array(1)))
  await tabs.pass(2_000)
  const { commitIndex } = tabs.leader!.node
  const { timeline } = collector.timeline
  expect(timeline.frameAt(timeline.ends).nodes.map((node) => `${node.state}, ${node.commitIndex} committed`)).toEqual(
    tabs.pages.map(() => `up, ${commitIndex} committed`),
  )
  collector.close()
})

async function bytesPerSecond(tabs: SimTabs): Promise<number> {
  const sent = (): number => tabs.pages.reduce((sum, page) => sum + page.client!.status.bytes.sent, 0)
  const before = sent()
  await tabs.pass(2_000)
  return (sent() - before) / 2
}
