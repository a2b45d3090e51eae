import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import type { ChannelFrame } from '../../shared/mesh/frames.ts'
import {
  dueAt,
  startHandshake,
  handleFrame,
  tickLiveness,
  frameSent,
  shortenTimeout,
  type Liveness,
  type LinkStep,
} from '../../shared/mesh/link-liveness.ts'
import { FakeNetwork } from '../support/fake-network.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const HELLO = new Uint8Array([1])

/** The two ends of one channel. Each sends a message as soon as its link is up. */
class Ends {
  readonly links: [Liveness, Liveness]
  readonly inFlight: [ChannelFrame[], ChannelFrame[]] = [[], []]
  received = 0

  constructor(one: Liveness, other: Liveness) {
    this.links = [one, other]
  }

  take(end: 0 | 1, { link, send, event }: LinkStep): void {
    this.links[end] = link
    this.inFlight[end].push(...send.map((type): ChannelFrame => (type === 'ping' ? { type } : { type, hello: HELLO })))
    if (event === 'up') this.inFlight[end].push({ type: 'whole', message: HELLO })
  }

  deliver(from: 0 | 1, now: number): void {
    const frame = this.inFlight[from].shift()
    const to = from === 0 ? 1 : 0
    if (frame === undefined) return
    if (frame.type === 'whole') {
      expect(this.links[to].name).toBe('up')
      this.received += 1
    }
    this.take(to, handleFrame(this.links[to], frame, now))
  }
}

describe('Link handshake and liveness', () => {
  const schedule = fc.array(
    fc.constantFrom<['deliver' | 'pass', 0 | 1]>(['deliver', 0], ['deliver', 1], ['pass', 0], ['pass', 1]),
    {
      maxLength: 40,
    },
  )
  /** An end that has just opened, or one that has been sending `ask` without an answer, as after a cut. */
  const start = fc.constantFrom(
    startHandshake(0),
    tickLiveness(startHandshake(-100), -100, false).link,
    tickLiveness(startHandshake(0), 0, false).link,
  )

  test('N2: the first end to come up sends no message that the other would drop, in any order of events', async () => {
    await fc.assert(
      fc.property(start, start, schedule, (one, other, steps) => {
        const ends = new Ends(one, other)
        let now = 0
        const step = ([what, end]: readonly ['deliver' | 'pass', 0 | 1]) => {
          now += 10
          if (what === 'deliver') ends.deliver(end, now)
          else ends.take(end, tickLiveness(ends.links[end], now, false))
        }
        for (const each of steps) step(each)
        for (let calm = 0; calm < 200; calm += 1) {
          for (const what of ['pass', 'deliver'] as const) for (const end of [0, 1] as const) step([what, end])
        }
        expect([...ends.links.map(({ name }) => name), ends.received]).toEqual(['up', 'up', 2])
      }),
      { numRuns: 2_000 },
    )
  })

  test("a `tell` frame stores the peer's HELLO but does not complete the handshake", () => {
    const link = handleFrame(startHandshake(0), { type: 'tell', hello: HELLO }, 1).link
    expect([link.name, link.hello]).toEqual(['greeting', HELLO])
  })

  test('sending a frame postpones the next ping, but not the next `ask` of a handshake', () => {
    const greeting = startHandshake(0)
    expect(dueAt(frameSent(greeting, 10, 1_000), 1_000)).toBe(dueAt(greeting, 1_000))
    const { link } = handleFrame(greeting, { type: 'answer', hello: HELLO }, 0, 1_000)
    expect(dueAt(frameSent(link, 10, 1_000), 1_000)).toBe(dueAt(link, 1_000) + 10)
  })

  test('a link sends pings only while it has no other traffic', async () => {
    const clock = new MemoryClock()
    const network = new FakeNetwork(clock)
    const [a, b] = [network.open('a'), network.open('b')]
    await clock.pass(100)
    const before = a.ends[0]!.sent
    for (let at = 0; at < 50; at += 1) {
      a.mesh.send('b', new Uint8Array(1))
      await clock.pass(100)
    }
    expect(a.ends[0]!.sent - before).toBe(50)
    await clock.pass(5_000)
    expect(a.ends[0]!.sent - before).toBeGreaterThan(65)
    expect([a.eventLog.length, b.eventLog.filter((event) => event === 'down a')]).toEqual([1, []])
  })
})

test.each([0, 5_000])('N16c: a shortened timeout counts from the change, after a grace of %i ms', (grace) => {
  const { link: quiet } = handleFrame(startHandshake(0), { type: 'answer', hello: HELLO }, 0, 30_000)
  const link = shortenTimeout(quiet, 6_000, { from: 30_000, to: 1_000, grace })
  expect([6_999, 7_000].map((now) => tickLiveness(link, now + grace, false, 1_000).event)).toEqual([null, 'down'])
})

describe('Link liveness on a slow line', () => {
  const message = (bytes: number): ChannelFrame => ({ type: 'whole', message: new Uint8Array(bytes) })
  const ANSWER: ChannelFrame = { type: 'answer', hello: HELLO }
  const lost = tickLiveness(handleFrame(startHandshake(0), ANSWER, 0).link, 1_000, false).link
  /** The link after this frame has ended its silence, and the peer has answered. */
  const upAfter = (frame: ChannelFrame) => handleFrame(handleFrame(lost, frame, 2_000).link, ANSWER, 2_000).link
  const survives = (link: Liveness, silence: number) => tickLiveness(link, link.heard + silence, false).event !== 'down'

  test('N3d: a link tolerates six seconds of silence after a large frame has ended one, but not after a small frame', () => {
    const slow = upAfter(message(8_192))
    expect([survives(slow, 5_999), survives(slow, 6_000), survives(upAfter(message(100)), 1_000)]).toEqual([
      true,
      false,
      false,
    ])
  })

  test('N3d: a link counts as fast again half a minute after the last large frame that was late', () => {
    const heardUntil = (end: number, every: number) => {
      let link = upAfter(message(8_192))
      for (let now = 2_000; now <= end; now += every) link = handleFrame(link, message(8_192), now).link
      return link
    }
    expect([survives(heardUntil(40_000, 200), 1_000), survives(heardUntil(40_000, 2_000), 1_000)]).toEqual([
      false,
      true,
    ])
  })

  test('N3d: a lost link sends one extra `ask` for the frames that were queued, not one for each', () => {
    let link = lost
    const asks = [1_100, 1_160, 1_220].flatMap((now) => {
      const step = handleFrame(link, message(100), now)
      link = step.link
      return step.send
    })
    expect(asks).toEqual(['ask'])
  })

  test('N3e: a lost link backs off to one `ask` in four seconds, and asks at once when the peer is back', () => {
    let link = lost
    const pauses = Array.from({ length: 10 }, () => {
      const now = link.due
      link = tickLiveness(link, now, false).link
      return Math.round(link.due - now)
    })
    expect(pauses).toEqual([250, 250, 375, 563, 844, 1_266, 1_898, 2_848, 4_000, 4_000])
    expect(handleFrame(link, message(100), link.due - 3_000).send).toEqual(['ask'])
  })

  test.each([
    ['lost', lost],
    ['live', upAfter(message(100))],
  ])('N3e: a %s link replies once to `ask` frames that were queued together', (_, link) => {
    const replies = [3_000, 3_030, 3_060, 3_250].map((now) => {
      const step = handleFrame(link, { type: 'ask', hello: HELLO }, now)
      link = step.link
      return step.send.includes('answer')
    })
    expect(replies).toEqual([true, false, false, true])
  })
})

test('N2: a peer learns a HELLO that changed at any moment of the handshake', async () => {
  for (let changedAt = 0; changedAt < 400; changedAt += 10) {
    const clock = new MemoryClock()
    const network = Object.assign(new FakeNetwork(clock), { roundTrip: 40 })
    const [a, b] = [network.open('a'), network.open('b')]
    await clock.pass(changedAt)
    for (const { mesh } of [a, b]) mesh.setHello(new TextEncoder().encode('changed'))
    await clock.pass(500)
    const known = [a, b].map(({ recorder }) => recorder!.sofar.findLast((event) => 'hello' in event))
    expect(known, `at ${changedAt} ms`).toMatchObject([{ hello: btoa('changed') }, { hello: btoa('changed') }])
  }
})

test.each([
  [8_192, 'stays up', []],
  [100, 'goes down', ['down c']],
])(
  'N3d: after a late frame of %i bytes from one peer, another link that is silent for two seconds %s',
  async (bytes, _, events) => {
    const clock = new MemoryClock()
    const network = new FakeNetwork(clock)
    const [a, b, c] = [network.open('a'), network.open('b'), network.open('c')]
    await clock.pass(1_000)
    network.arrivesAfter = 1_500
    b.mesh.send('a', new Uint8Array(bytes))
    network.arrivesAfter = 1
    b.stall(1_600)
    await clock.pass(3_000)
    const before = a.eventLog.length
    c.stall(2_000)
    await clock.pass(1_900)
    expect(a.eventLog.slice(before)).toEqual(events)
  },
)
