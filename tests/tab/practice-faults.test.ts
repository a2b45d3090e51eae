/** Faults in tabs of a practice list. Tabs of other lists ignore them. */
import { expect, test } from 'vitest'
import { Faults } from '../../client/tab/practice-faults.ts'
import type { TransportListener } from '../../shared/host/ports.ts'
import { encodeFaults, encodeWatch, type TabFaults } from '../../shared/wire/trace-frames.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { CLUSTER, first, HostFixture } from '../host/fixture.ts'

const FREE: TabFaults = { cut: [], paused: false, slow: 0, lose: 0 }
const MESSAGE = Uint8Array.of(0, 1, 2)
const WATCH = encodeWatch({ cluster: CLUSTER, looking: 1 })

class FaultyTab {
  readonly clock = new MemoryClock()
  readonly sent: string[] = []
  readonly heard: string[] = []
  readonly faults: Faults
  #listener!: TransportListener

  constructor() {
    const ignore = (): void => {}
    const transport = {
      setHello: ignore,
      send: (tab: string, message: Uint8Array) => void this.sent.push(`${tab} ${message[0]}`),
      farewell: ignore,
      refuse: ignore,
      listen: (listener: TransportListener) => void (this.#listener = listener),
      cut: ignore,
      heal: ignore,
      close: ignore,
    }
    this.faults = new Faults(this.clock, transport, () => CLUSTER, ignore)
    const message = (tab: string, bytes: Uint8Array): void => void this.heard.push(`${tab} ${bytes[0]}`)
    const rest = { up: ignore, hello: ignore, down: ignore, refused: ignore, signaling: ignore, left: ignore }
    this.faults.transport.listen({ ...rest, message })
  }

  is(faults: Partial<TabFaults>): void {
    this.#listener.message('lab', encodeFaults({ cluster: CLUSTER, by: 'Ana', ...FREE, ...faults }))
  }

  hears(tab: string, message: Uint8Array): void {
    this.#listener.message(tab, message)
  }

  sends(tab: string, message: Uint8Array): void {
    this.faults.transport.send(tab, message)
  }
}

test('a cut drops frames to and from the listed tabs, except those of the cluster panel', () => {
  const tab = new FaultyTab()
  tab.is({ cut: ['far'] })
  expect(tab.faults.heldBy).toEqual({ tab: 'lab', name: 'Ana' })
  for (const other of ['near', 'far']) {
    tab.sends(other, MESSAGE)
    tab.sends(other, WATCH)
    tab.hears(other, MESSAGE)
    tab.hears(other, WATCH)
  }
  expect(tab.sent).toEqual(['near 0', 'near 4', 'far 4'])
  expect(tab.heard).toEqual(['near 0', 'near 4', 'far 4'])
})

test('a paused tab defers timers and incoming frames, and runs them in order when it resumes', async () => {
  const tab = new FaultyTab()
  tab.faults.clock.wake(10, () => void tab.heard.push('a timer'))
  const cancel = tab.faults.clock.wake(10, () => void tab.heard.push('a timer that was cancelled'))
  tab.is({ paused: true })
  await tab.clock.pass(20)
  cancel()
  tab.hears('b', MESSAGE)
  expect(tab.heard).toEqual([])
  tab.is({})
  await tab.clock.pass(0)
  expect(tab.heard).toEqual(['a timer', 'b 0'])
  expect(tab.faults.heldBy).toBeNull()
})

test('a slow fault delays outgoing frames, and a loss of 100 percent drops them', async () => {
  const tab = new FaultyTab()
  tab.is({ slow: 100 })
  tab.sends('b', MESSAGE)
  await tab.clock.pass(99)
  expect(tab.sent).toEqual([])
  await tab.clock.pass(1)
  expect(tab.sent).toEqual(['b 0'])
  tab.is({ lose: 100 })
  tab.sends('b', MESSAGE)
  await tab.clock.pass(1_000)
  expect(tab.sent).toEqual(['b 0'])
})

test('faults last while the panel repeats them, and expire five seconds after it stops', async () => {
  const tab = new FaultyTab()
  for (let repeat = 0; repeat < 5; repeat++) {
    tab.is({ paused: true })
    await tab.clock.pass(2_000)
  }
  expect(tab.faults.heldBy).not.toBeNull()
  await tab.clock.pass(3_000)
  expect(tab.faults.heldBy).toBeNull()
})

test("the panel is notified when a tab's user ends its faults, and again on each repeat", async () => {
  const [lab, tab] = [new FaultyTab(), new FaultyTab()]
  const ended: string[] = []
  lab.faults.onEnded = (of) => void ended.push(of)
  tab.is({ paused: true })
  tab.faults.end()
  tab.is({ paused: true })
  expect(tab.sent).toEqual(['lab 6', 'lab 6'])
  lab.hears('tab', encodeFaults({ cluster: CLUSTER, by: '', ...FREE }))
  expect(ended).toEqual(['tab'])
  // A panel that clears its own faults does not trigger `onEnded`.
  lab.is({ paused: true })
  lab.is({})
  expect(ended).toEqual(['tab'])
  expect(lab.faults.heldBy).toBeNull()
})

test('after the user ends the faults, the panel is ignored until it has been silent for five seconds', async () => {
  const tab = new FaultyTab()
  tab.is({ paused: true })
  tab.faults.end()
  for (let repeat = 0; repeat < 5; repeat++) {
    await tab.clock.pass(2_000)
    tab.is({ paused: true })
    expect(tab.faults.heldBy).toBeNull()
  }
  await tab.clock.pass(5_000)
  tab.is({ paused: true })
  expect(tab.faults.heldBy).not.toBeNull()
})

test('a host without fault injection counts a faults frame as unknown and keeps running', async () => {
  const fixture = new HostFixture('n1')
  fixture.connect('t2', CLUSTER, first('n2'))
  await fixture.pass(400)
  const term = fixture.term!
  fixture.listener.message(
    't2',
    encodeFaults({ cluster: CLUSTER, by: 'Ana', cut: ['t2'], paused: true, slow: 1_000, lose: 100 }),
  )
  const before = fixture.sent.length
  await fixture.pass(1_000)
  expect(fixture.sent.length).toBeGreaterThan(before)
  expect(fixture.term).toBeGreaterThanOrEqual(term)
  expect(fixture.host.frames.counts).toMatchObject({ 'frame unknown': 1 })
})
