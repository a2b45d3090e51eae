/** Remote carets: which tabs receive them, how often, and when they expire. */
import { expect, test } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import { decodeEditing, encodeEditing, type Caret } from '../../shared/wire/caret-frame.ts'
import { CLUSTER, OTHER, HostFixture, first } from './fixture.ts'

/** A host with a copy of the list, connected to these tabs. */
function connectedTo(...tabs: readonly string[]): HostFixture {
  const fixture = new HostFixture('n1')
  for (const tab of tabs) fixture.connect(tab, CLUSTER, first(`node-${tab}`))
  return fixture
}

/** The carets that this tab has sent. */
function sentCarets(fixture: HostFixture): readonly (Caret | null)[] {
  return fixture.sent.flatMap((frame) => {
    const read = decodeEditing(frame)
    return read.ok ? [read.value.caret] : []
  })
}

const receiveCaret = (fixture: HostFixture, tab: string, caret: Caret | null, cluster = CLUSTER): void =>
  fixture.listener.message(tab, encodeEditing({ cluster, caret }))
const remoteCarets = (fixture: HostFixture) => fixture.host.carets!.all.map(({ tab, item, at }) => [tab, item, at])
const inMilk = (at: number): Caret => ({ item: 's.1', at })

test('V5: a hundred caret moves in a second send about ten frames, including the last position', async () => {
  const fixture = connectedTo('t2')
  for (let at = 0; at < 100; at++) {
    fixture.host.carets!.move(inMilk(at))
    await fixture.clock.pass(10)
  }
  await fixture.clock.pass(1_000)
  expect(sentCarets(fixture).length).toBeLessThanOrEqual(11)
  expect(sentCarets(fixture).at(-1)).toEqual(inMilk(99))
  fixture.host.carets!.move(null)
  await fixture.clock.pass(60_000)
  expect(sentCarets(fixture).at(-1)).toBeNull()
  expect(sentCarets(fixture).filter((caret) => caret === null)).toHaveLength(1)
})

test('V5: an unmoved caret is resent only while the user types, and not when it is cleared and restored at once', async () => {
  const fixture = connectedTo('t2')
  fixture.host.carets!.move(inMilk(4))
  await fixture.clock.pass(60_000)
  expect(sentCarets(fixture)).toHaveLength(1)
  fixture.host.carets!.move(inMilk(4))
  await fixture.clock.pass(200)
  expect(sentCarets(fixture)).toHaveLength(2)
  fixture.host.carets!.move(null)
  fixture.host.carets!.move(inMilk(4))
  await fixture.clock.pass(200)
  expect(sentCarets(fixture)).toHaveLength(2)
})

test('V5: carets in one item stay in order of arrival until one leaves the item', () => {
  const fixture = connectedTo('t2', 't3')
  receiveCaret(fixture, 't2', inMilk(1))
  receiveCaret(fixture, 't3', inMilk(2))
  receiveCaret(fixture, 't2', inMilk(3))
  expect(remoteCarets(fixture)).toEqual([
    ['t2', 's.1', 3],
    ['t3', 's.1', 2],
  ])
  receiveCaret(fixture, 't2', { item: 's.2', at: 0 })
  receiveCaret(fixture, 't2', inMilk(0))
  expect(remoteCarets(fixture).map(([tab]) => tab)).toEqual(['t3', 't2'])
})

test('V5: a remote caret disappears when it is cleared, expires, or its tab disconnects', async () => {
  const fixture = connectedTo('t2', 't3', 't4')
  for (const tab of ['t2', 't3', 't4']) receiveCaret(fixture, tab, inMilk(1))
  receiveCaret(fixture, 't2', null)
  fixture.listener.down('t3')
  expect(remoteCarets(fixture)).toEqual([['t4', 's.1', 1]])
  await fixture.clock.pass(8_000)
  receiveCaret(fixture, 't4', inMilk(1))
  await fixture.clock.pass(8_000)
  expect(remoteCarets(fixture)).toHaveLength(1)
  await fixture.clock.pass(8_000)
  expect(remoteCarets(fixture)).toEqual([])
})

test('V5: counts and drops caret frames with another cluster, an invalid item or an out-of-range position', () => {
  const fixture = connectedTo('t2')
  receiveCaret(fixture, 't2', inMilk(1), OTHER)
  receiveCaret(fixture, 't2', inMilk(LIMITS.itemText + 1))
  receiveCaret(fixture, 't2', { item: '', at: 0 })
  receiveCaret(fixture, 't2', { item: 'x'.repeat(129), at: 0 })
  expect(remoteCarets(fixture)).toEqual([])
  expect(fixture.host.frames.counts['editing']).toBe(4)
})
