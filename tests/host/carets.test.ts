/** Carets of people in other tabs: who is told, how often, and when they are forgotten. */
import { expect, test } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import { decodeEditing, encodeEditing, type Caret } from '../../shared/wire/caret-frame.ts'
import { encodeHello } from '../../shared/wire/hello.ts'
import { HELLO } from '../wire/samples.ts'
import { CLUSTER, OTHER, Scene, first } from './fixture.ts'

/** A tab with a copy of the list, and the tabs that it has met. */
function meeting(...tabs: readonly string[]): Scene {
  const fixture = new Scene('n1')
  for (const tab of tabs) fixture.meet(tab, CLUSTER, first(`node-${tab}`))
  return fixture
}

/** What this tab has said about its caret. */
function said(fixture: Scene): readonly (Caret | null)[] {
  return fixture.sent.flatMap((frame) => {
    const read = decodeEditing(frame)
    return read.ok ? [read.value.caret] : []
  })
}

const hear = (fixture: Scene, tab: string, caret: Caret | null, cluster = CLUSTER): void =>
  fixture.listener.message(tab, encodeEditing({ cluster, caret }))
const shown = (fixture: Scene) => fixture.host.carets.all.map(({ tab, item, at }) => [tab, item, at])
const inMilk = (at: number): Caret => ({ item: 's.1', at })

test('V5: a hundred key presses in a second are ten frames, and the last one is among them', async () => {
  const fixture = meeting('t2')
  for (let at = 0; at < 100; at++) {
    fixture.host.carets.move(inMilk(at))
    await fixture.clock.pass(10)
  }
  await fixture.clock.pass(1_000)
  expect(said(fixture).length).toBeLessThanOrEqual(11)
  expect(said(fixture).at(-1)).toEqual(inMilk(99))
  fixture.host.carets.move(null)
  await fixture.clock.pass(60_000)
  expect(said(fixture).at(-1)).toBeNull()
  expect(said(fixture).filter((caret) => caret === null)).toHaveLength(1)
})

test('V5: a caret that stays is repeated only while somebody types, and a field that is made anew is no news', async () => {
  const fixture = meeting('t2')
  fixture.host.carets.move(inMilk(4))
  await fixture.clock.pass(60_000)
  expect(said(fixture)).toHaveLength(1)
  fixture.host.carets.move(inMilk(4))
  await fixture.clock.pass(200)
  expect(said(fixture)).toHaveLength(2)
  fixture.host.carets.move(null)
  fixture.host.carets.move(inMilk(4))
  await fixture.clock.pass(200)
  expect(said(fixture)).toHaveLength(2)
})

test('V5: a tab of an older build is told nothing', async () => {
  const fixture = new Scene('n1')
  const older = { ...HELLO, tab: 'old', cluster: CLUSTER, protocol: { min: 1, max: 5 } }
  fixture.listener.up('old', encodeHello(older))
  fixture.host.carets.move(inMilk(4))
  await fixture.clock.pass(1_000)
  expect(said(fixture)).toEqual([])
})

test('V5: of two people in one item, whoever came first stays first, until they leave it', () => {
  const fixture = meeting('t2', 't3')
  hear(fixture, 't2', inMilk(1))
  hear(fixture, 't3', inMilk(2))
  hear(fixture, 't2', inMilk(3))
  expect(shown(fixture)).toEqual([
    ['t2', 's.1', 3],
    ['t3', 's.1', 2],
  ])
  hear(fixture, 't2', { item: 's.2', at: 0 })
  hear(fixture, 't2', inMilk(0))
  expect(shown(fixture).map(([tab]) => tab)).toEqual(['t3', 't2'])
})

test('V5: a caret goes when its person stops, falls silent or leaves', async () => {
  const fixture = meeting('t2', 't3', 't4')
  for (const tab of ['t2', 't3', 't4']) hear(fixture, tab, inMilk(1))
  hear(fixture, 't2', null)
  fixture.listener.down('t3')
  expect(shown(fixture)).toEqual([['t4', 's.1', 1]])
  await fixture.clock.pass(8_000)
  hear(fixture, 't4', inMilk(1))
  await fixture.clock.pass(8_000)
  expect(shown(fixture)).toHaveLength(1)
  await fixture.clock.pass(8_000)
  expect(shown(fixture)).toEqual([])
})

test('V5: carets of another cluster, without an item or far beyond any text are only counted', () => {
  const fixture = meeting('t2')
  hear(fixture, 't2', inMilk(1), OTHER)
  hear(fixture, 't2', inMilk(LIMITS.itemText + 1))
  hear(fixture, 't2', { item: '', at: 0 })
  hear(fixture, 't2', { item: 'x'.repeat(129), at: 0 })
  expect(shown(fixture)).toEqual([])
  expect(fixture.host.traffic.counts['editing']).toBe(4)
})
