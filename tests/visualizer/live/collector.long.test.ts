/** The film that a cluster panel makes from the reports of a list's tabs, each with its own clock. */
import { expect, test } from 'vitest'
import { RealTabs } from '../../../client/visualizer/live/collector.ts'
import { Story } from '../../../client/visualizer/story.ts'
import type { RecordingTimeline } from '../../../client/visualizer/playback/timeline.ts'
import { portraitOf } from '../../../shared/trace/node-view.ts'
import { tellAll } from '../../support/told.ts'
import type { Event, Participant } from '../../../shared/trace/types.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { decodeSeen, encodeSeen } from '../../../shared/wire/trace-frames.ts'
import { SimTabs } from './fixture.ts'

const sailor = (node: string): Participant => ({ node, person: node, name: node })

function look(page: SimPage): RealTabs {
  return new RealTabs(page.client!.host, page.clock, sailor, () => {})
}

function told({ film }: RealTabs): readonly string[] {
  return tellAll(film.film.recording)
    .filter(({ kind }) => kind !== 'heartbeat')
    .map(({ text }) => text)
}

/** By our clock, no message is received before it was sent, and none is under way for long. */
function expectClocksSet(events: readonly Event[]): void {
  const turns = events.filter((event) => event.is === 'turn')
  const said = new Map(turns.flatMap(({ at, said: notes }) => notes.map((note) => [JSON.stringify(note), at] as const)))
  const ways = turns.flatMap(({ at, heard }) =>
    heard.flatMap((note) => (said.has(JSON.stringify(note)) ? [at - said.get(JSON.stringify(note))!] : [])),
  )
  expect(ways.length).toBeGreaterThan(100)
  expect(Math.min(...ways)).toBeGreaterThan(-5)
  expect(Math.max(...ways)).toBeLessThan(20)
}

test.each([
  ['closed', 'one each'],
  ['closed', 'one for all'],
  ['killed', 'one for all'],
] as const)('an election that nobody watched is told to whoever opens the panel later (%s, browsers: %s)', async (end, browsers) => {
  const tabs = await SimTabs.open(1, 5, browsers)
  const { page: closed, node: old } = tabs.leader!
  if (end === 'closed') closed.leave()
  else closed.crash()
  await tabs.until('another leads', () => tabs.leader !== null && tabs.leader.node.id !== old.id)
  await tabs.pass(3_000)
  const leader = tabs.leader!
  const real = look(tabs.pages.find((page) => page !== leader.page)!)
  await tabs.pass(5_000)
  const { id, currentTerm } = leader.node
  const sentences = told(real)
  const places = [
    `${old.id} is gone.`,
    `asks for votes, term ${currentTerm}.`,
    `for ${id}, term ${currentTerm}.`,
    `${id} has 3 of 5 votes. It leads term ${currentTerm}. Nobody had led for `,
    `follow ${id}, term ${currentTerm}.`,
  ].map((words) => sentences.findIndex((text) => text.includes(words)))
  expect(places, sentences.join('\n')).toEqual(places.toSorted((a, b) => a - b))
  expect(places[0], sentences.join('\n')).toBeGreaterThanOrEqual(0)
  // It begins with all nodes that were there, however much their clocks differ.
  const { film } = real.film
  const first = film.pictureAt(film.begins).nodes.map(({ term, leader }) => `${leader} leads ${term}`)
  expect(first).toEqual(Array(5).fill(`${old.id} leads ${currentTerm - 1}`))
  // No node is said to be back if it was never away.
  expect(sentences.filter((text) => text.includes('is back'))).toEqual([])
  expectClocksSet(film.events)
  real.close()
})

test('whoever opens the panel later reads that a killed leader went, although its node is back in another tab', async () => {
  const tabs = await SimTabs.open(2, 5, 'by turns in two')
  const { page, node: old } = tabs.leader!
  page.crash()
  await tabs.until('another leads', () => tabs.leader !== null && tabs.leader.node.id !== old.id)
  await tabs.pass(3_000)
  const leader = tabs.leader!
  const real = look(leader.page)
  await tabs.pass(5_000)
  const sentences = told(real)
  const story = [`${old.id} is gone.`, `${old.id} is back`, `${leader.node.id} has 2 of 2 votes. It leads`].map((words) =>
    sentences.findIndex((text) => text.includes(words)),
  )
  expect(story[0], sentences.join('\n')).toBeGreaterThanOrEqual(0)
  expect(story, sentences.join('\n')).toEqual(story.toSorted((a, b) => a - b))
  real.close()
})

test('the candidate of an earlier election is said to ask for votes, though its vote took long to store', async () => {
  const tabs = await SimTabs.open(3, 3, 'one each', Infinity, [200, 300])
  const { page: closed, node: old } = tabs.leader!
  closed.leave()
  await tabs.until('another leads', () => tabs.leader !== null && tabs.leader.node.id !== old.id)
  await tabs.pass(3_000)
  const leader = tabs.leader!
  const real = look(tabs.pages.find((page) => page !== leader.page)!)
  await tabs.pass(5_000)
  const { id, currentTerm } = leader.node
  const sentences = told(real)
  expect(
    sentences.filter((text) => text.startsWith(id) && text.includes(`asks for votes, term ${currentTerm}`)),
    sentences.join('\n'),
  ).toHaveLength(1)
  real.close()
})

test('while the panel is open its picture is that of the nodes, and a leader that crashes is seen to go', async () => {
  const tabs = await SimTabs.open(2, 5)
  const old = tabs.leader!
  const viewer = tabs.pages.find((page) => page !== old.page)!
  const real = look(viewer)
  await tabs.pass(2_000)
  old.page.crash()
  await tabs.until('another leads', () => tabs.leader !== null && tabs.leader.node.id !== old.node.id)
  await tabs.pass(6_000)
  const { film } = real.film
  const picture = film.pictureAt(film.ends)
  expect(picture.nodes.find(({ id }) => id === old.node.id)).toMatchObject({ state: 'gone', role: 'leader' })
  for (const node of tabs.pages.flatMap(({ nodes }) => nodes)) {
    const { deadline: _, log, ...portrait } = portraitOf(node, () => '')
    const drawn = picture.nodes.find(({ id }) => id === node.id)
    expect(drawn).toMatchObject({ ...portrait, state: 'up' })
    expect(drawn!.log.cells.map(({ term }) => term)).toEqual(log.cells.map(({ term }) => term))
  }
  expect(told(real).filter((text) => text === `${old.node.id} is gone.`)).toHaveLength(1)
  expectClocksSet(film.events)
  real.close()
})

/** The sentences of an open panel, read while the film grows. */
function readAlong(
  page: SimPage,
  changed?: (film: RecordingTimeline, texts: readonly string[]) => void,
): { readonly real: RealTabs; readonly sentences: () => readonly string[] } {
  let film: RecordingTimeline | null = null
  let story: Story | null = null
  const real = new RealTabs(page.client!.host, page.clock, sailor, (now) => {
    if (now.film !== film) [film, story] = [now.film, new Story(now.film, null)]
    story!.read()
    changed?.(now.film, textsOf(story!))
  })
  return { real, sentences: () => textsOf(story!) }
}

const textsOf = (story: Story): readonly string[] => story.until(Infinity).told.map(({ text }) => text)

test.each([4, 5, 6])('an open panel tells an election as whole as one that is opened afterwards (seed %i)', async (seed) => {
  const tabs = await SimTabs.open(seed, 5)
  const old = tabs.leader!
  const viewer = tabs.pages.find((page) => page !== old.page)!
  const { real, sentences } = readAlong(viewer)
  await tabs.pass(2_000)
  old.page.crash()
  await tabs.until('another leads', () => tabs.leader !== null && tabs.leader.node.id !== old.node.id)
  await tabs.pass(6_000)
  const afterwards = new Story(real.film.film, null)
  afterwards.read()
  expect(sentences()).toEqual(textsOf(afterwards))
  const { id, currentTerm } = tabs.leader!.node
  for (const words of [
    `${old.node.id} is gone.`,
    `asks for votes, term ${currentTerm}.`,
    `for ${id}, term ${currentTerm}.`,
    `It leads term ${currentTerm}.`,
  ])
    expect(sentences().join('\n')).toContain(words)
  real.close()
})

test('a node that another tab of the browser takes over is said to go and to come back, in this order', async () => {
  const tabs = await SimTabs.open(7, 2, 'one for all')
  const old = tabs.leader!
  const { real, sentences } = readAlong(tabs.pages.find((page) => page !== old.page)!)
  await tabs.pass(2_000)
  old.page.crash()
  await tabs.until('its node is hosted again', () => tabs.pages.some(({ nodes }) => nodes.some(({ id }) => id === old.node.id)))
  await tabs.pass(6_000)
  const [gone, back] = [`${old.node.id} is gone.`, `${old.node.id} is back`].map((words) =>
    sentences().findIndex((text) => text.includes(words)),
  )
  expect(gone, sentences().join('\n')).toBeGreaterThan(0)
  expect(back, sentences().join('\n')).toBeGreaterThan(gone!)
  // Once the other node leads alone, it removes the node of the closed tab.
  const { film } = real.film
  const hosted = tabs.pages.flatMap(({ nodes }) => nodes.map(({ id }) => id))
  const drawn = film.pictureAt(film.ends).nodes.filter(({ state }) => state === 'up')
  expect(drawn.map(({ id }) => id)).toEqual(hosted)
  real.close()
})

test('of two browsers, a leader that is killed is seen to go within two seconds, and does nothing until another tab hosts its node', async () => {
  const tabs = await SimTabs.open(2, 5, 'by turns in two')
  const old = tabs.leader!
  const { real, sentences } = readAlong(tabs.pages.find(({ machine }) => machine !== old.page.machine)!)
  await tabs.pass(2_000)
  old.page.crash()
  await tabs.pass(2_000)
  const last = real.film.film
  expect(last.pictureAt(last.ends).nodes.find(({ id }) => id === old.node.id)?.state).toBe('gone')
  await tabs.until('another leads', () => tabs.leader !== null && tabs.leader.node.id !== old.node.id)
  await tabs.pass(4_000)
  const { id } = old.node
  const { id: leader, currentTerm } = tabs.leader!.node
  // Others may vote at the same moment, and stand in the same sentence.
  const did = sentences().flatMap((text) => text.split(/\. ?/).filter((part) => part.startsWith(`${id} `)))
  expect(did.slice(did.indexOf(`${id} is gone`)), sentences().join('\n')).toEqual([
    `${id} is gone`,
    `${id} is back, as a follower in term ${old.node.currentTerm}`,
    `${id} votes for ${leader}, term ${currentTerm}`,
  ])
  // E6: both voters are needed. The three others only learn.
  expect(sentences().join('\n')).toContain(`${leader} has 2 of 2 votes.`)
  expect(sentences().join('\n')).toMatch(new RegExp(`votes? for ${leader}, but .* learners? do(?:es)? not count`))
  const { film } = real.film
  const most = film.events.map(({ at }) => film.pictureAt(at).nodes.map(({ votes }) => votes.length))
  expect(Math.max(...most.flat())).toBeLessThanOrEqual(2)
  real.close()
})

test.each([1, 2, 3])('from its first picture on, a panel shows all tabs, also those that have not reported yet (seed %i)', async (seed) => {
  const tabs = await SimTabs.open(seed, 3, 'one and another')
  const { id, currentTerm } = tabs.leader!.node
  const nodes = tabs.pages.flatMap((page) => page.nodes.map(({ id: node }) => `${node} up, ${id} leads term ${currentTerm}`)).toSorted()
  for (const page of tabs.pages) {
    const [pictures, texts] = [new Set<string>(), new Set<string>()]
    const { real } = readAlong(page, (film, sentences) => {
      const drawn = film
        .pictureAt(film.ends)
        .nodes.map(({ id: node, state, leader, term }) => `${node} ${state}, ${leader} leads term ${term}`)
      pictures.add(drawn.toSorted().join('; '))
      for (const text of sentences) texts.add(text)
    })
    await tabs.pass(5_000)
    real.close()
    expect([...pictures]).toEqual([nodes.join('; ')])
    expect([...texts].filter((text) => /gone|back/.test(text))).toEqual([])
  }
})

test('elections that a tab reports again, as it does after a lost link, are told once', async () => {
  const tabs = await SimTabs.open(9, 3)
  const viewer = tabs.pages.find((page) => page !== tabs.leader!.page)!
  const real = look(viewer)
  await tabs.pass(5_000)
  const before = told(real)
  expect(before.join()).toContain('It leads term')
  for (const { client } of tabs.pages.filter((page) => page !== viewer)) {
    const close = client!.host.watching.open((from, seen) => {
      const read = decodeSeen(encodeSeen(seen))
      if (read.ok && seen.of === 'past') real.film.hear(from, read.value, viewer.clock.now())
    })
    close()
  }
  await tabs.pass(1_000)
  expect(told(real)).toEqual(before)
  real.close()
})

test('a closed panel gets no more reports, and other tabs stop sending them', async () => {
  const tabs = await SimTabs.open(3, 3)
  const viewer = tabs.pages.find((page) => page !== tabs.leader!.page)!
  const before = await bytesPerSecond(tabs)
  const real = look(viewer)
  await tabs.pass(2_000)
  const open = await bytesPerSecond(tabs)
  real.close()
  await tabs.pass(6_000)
  const closed = await bytesPerSecond(tabs)
  expect(open).toBeGreaterThan(before * 1.2)
  expect(closed).toBeLessThan(before * 1.1)
})

test('K8: whoever opens a panel wakes the tabs. Left open it lets them rest, and misses nothing after that', async () => {
  const tabs = await SimTabs.open(1, 3, 'one and another', 10_000)
  const areResting = (): boolean => tabs.pages.every((page) => page.client!.host.resting.isResting)
  const [page, other] = tabs.pages
  await tabs.pass(20_000)
  expect(areResting()).toBe(true)
  const real = look(page!)
  await tabs.pass(1_000)
  expect(areResting()).toBe(false)
  await tabs.pass(40_000)
  expect(areResting()).toBe(true)
  other!.deliver(() => void other!.client!.submit(new Uint8Array(1)))
  await tabs.pass(2_000)
  const { commitIndex } = tabs.leader!.node
  const { film } = real.film
  expect(film.pictureAt(film.ends).nodes.map((node) => `${node.state}, ${node.commitIndex} committed`)).toEqual(
    tabs.pages.map(() => `up, ${commitIndex} committed`),
  )
  real.close()
})

async function bytesPerSecond(tabs: SimTabs): Promise<number> {
  const sent = (): number => tabs.pages.reduce((sum, page) => sum + page.client!.status.bytes.sent, 0)
  const before = sent()
  await tabs.pass(2_000)
  return (sent() - before) / 2
}
