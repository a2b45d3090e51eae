/** Tests which messages count as lost, in hand-made recordings, in merged reports of tabs, and in practice. */
import { describe, expect, test } from 'vitest'
import { deliveryAt } from '../../../client/visualizer/inspector/flights.ts'
import { MergedTimeline } from '../../../client/visualizer/live/merged-timeline.ts'
import { reasonOf } from '../../../client/visualizer/playback/reason.ts'
import { RecordingTimeline } from '../../../client/visualizer/playback/timeline.ts'
import { recordPractice } from '../../../client/visualizer/practice/simulation.ts'
import type { Event, Flight, MessageSummary, StepEvent, UserAction } from '../../../shared/trace/types.ts'
import { CLUSTER } from '../../host/fixture.ts'
import { drawn, frameOf, SETTLED_ROOM } from '../fixture.ts'

const beat = (key: string, more: Partial<MessageSummary> = {}): MessageSummary => ({
  type: 'AppendEntries',
  from: 'ana',
  to: 'ben',
  term: 1,
  key,
  entries: 0,
  yes: null,
  ...more,
})
const step = (at: number, node: string, more: Partial<StepEvent> = {}): Event => ({
  is: 'turn',
  at,
  node,
  heard: [],
  said: [],
  now: {},
  ...more,
})
const sends = (at: number, key: string, more = {}): Event => step(at, 'ana', { said: [beat(key, more)] })
const receives = (at: number, key: string): Event => step(at, 'ben', { heard: [beat(key)] })
const hearsFromBen = (at: number, type: MessageSummary['type']): Event =>
  step(at, 'ana', { heard: [beat('', { type, from: 'ben', to: 'ana' })] })
const action = (at: number, deed: UserAction): Event => ({ is: 'deed', at, deed })
const cut = (at: number): Event => action(at, { do: 'cut', some: ['ana'], others: ['ben'] })
const gone = (at: number): Event => ({ is: 'gone', at, node: 'ben' })
const END = step(9_000, 'ana')

function fullView(at: number, node: string): Event {
  const { id: _id, timerSince: _timerSince, state: _state, ...now } = drawn(node, { voters: ['ana', 'ben'] })
  return step(at, node, { now })
}

/** The inspector's label and reason must agree on whether a message is lost. */
function isShownLost(timeline: RecordingTimeline, flight: Flight): boolean {
  const isLost = deliveryAt(timeline, flight, flight.left + 50) === 'lost'
  expect(reasonOf(timeline, flight).is === 'lost').toBe(isLost)
  return isLost
}

const lostIn = (timeline: RecordingTimeline): readonly Flight[] =>
  timeline.sentBetween(-Infinity, Infinity).filter((flight) => isShownLost(timeline, flight))
const keysOf = (flights: readonly Flight[]): readonly string[] => flights.map(({ key }) => key)

describe('a saved recording of real tabs', () => {
  const timelineOf = (events: readonly Event[]): RecordingTimeline =>
    new RecordingTimeline({ crew: [], from: frameOf({ nodes: [drawn('ana'), drawn('ben')] }), events })
  const begun = [sends(500, 'first'), receives(501, 'first')]
  const dropping = action(600, { do: 'lose', share: 1 / 3 })
  const later = [sends(1_050, 'later'), receives(1_051, 'later')]

  test.each<[string, readonly Event[]]>([
    ['the recording ends just after it', [sends(1_000, 'a')]],
    ['its receiver reports nothing more', [sends(1_000, 'a'), END]],
    ['its receiver is paused', [action(600, { do: 'pause', node: 'ben' }), sends(1_000, 'a'), END]],
    ['a skewed clock dates its receipt before it', [dropping, receives(700, 'a'), sends(1_000, 'a'), ...later, END]],
    ['it is repeated before it arrives', [dropping, sends(1_000, 'a'), sends(1_050, 'a'), receives(1_100, 'a'), END]],
    ['the receiver has a gap in its reports', [dropping, sends(1_000, 'a'), fullView(1_020, 'ben'), ...later, END]],
    ['a partition may not have reached the tabs yet', [cut(995), sends(1_000, 'a')]],
    [
      'the sender still hears a tab that the panel has lost',
      [gone(600), sends(1_000, 'a'), hearsFromBen(1_005, 'AppendEntriesReply'), END],
    ],
  ])('V8a: a message without a recorded arrival is not lost if %s', (_, events) => {
    expect(keysOf(lostIn(timelineOf([...begun, ...events])))).toEqual([])
  })

  test.each<[string, readonly Event[]]>([
    ['a partition separates the two, even at the end of the recording', [cut(600), sends(1_000, 'a')]],
    ['a partition has just begun, and the recording goes on', [cut(995), sends(1_000, 'a'), END]],
    ['its receiver was killed', [gone(600), sends(1_000, 'a')]],
    [
      'its receiver has said farewell',
      [gone(600), hearsFromBen(601, 'AppendEntriesReply'), hearsFromBen(602, 'Farewell'), sends(1_000, 'a')],
    ],
    ['messages are being dropped and a later one arrives', [dropping, sends(1_000, 'a'), ...later, END]],
  ])('V8b: a message is lost if %s', (_, events) => {
    expect(keysOf(lostIn(timelineOf([...begun, ...events])))).toEqual(['a'])
  })

  test('V8a: the inspector says that the arrival is unknown for a message that is neither received nor lost', () => {
    const timeline = timelineOf([sends(1_000, 'a'), END])
    const [flight] = timeline.sentBetween(0, 1_000)
    expect([1_001, 2_000].map((at) => deliveryAt(timeline, flight!, at))).toEqual(['inFlight', 'unknown'])
  })
})

describe('the merged reports of real tabs', () => {
  type Report = readonly ['now' | 'merged' | 'past', number, readonly Event[]]

  function merge(ofAna: readonly Event[], ofBen: readonly Report[]): RecordingTimeline {
    const merged = new MergedTimeline(SETTLED_ROOM.participantOf, () => false)
    const until = ofAna.at(-1)!.at
    const events = [fullView(0, 'ana'), ...ofAna]
    for (const [of, at, some] of ofBen) merged.handleReport('b', { cluster: CLUSTER, of, until: at, events: some }, at)
    merged.handleReport('a', { cluster: CLUSTER, of: 'now', until, events }, until)
    merged.tick(until, [], [])
    return merged.timeline
  }
  const sent = [sends(1_000, 'a'), sends(1_050, 'later'), END]
  const opening: Report = ['now', 250, [fullView(0, 'ben')]]
  const later = receives(1_051, 'later')

  test('V8b: a message is lost if a later one arrives while the receiver reports without a gap', () => {
    expect(keysOf(lostIn(merge(sent, [opening, ['now', 9_000, [later]]])))).toEqual(['a'])
  })

  test('V8a: a large message is not lost because a small one overtakes it', () => {
    const large = [sends(1_000, 'a', { entries: 40 }), ...sent.slice(1)]
    expect(keysOf(lostIn(merge(large, [opening, ['now', 9_000, [later]]])))).toEqual([])
  })

  test.each<[string, readonly Report[]]>([
    ['had not begun to report', [['now', 9_000, [fullView(1_020, 'ben'), later]]]],
    [
      'replaced its steps with its state',
      [opening, ['merged', 1_020, [fullView(1_020, 'ben')]], ['now', 9_000, [later]]],
    ],
    ['restarted its reports', [opening, ['now', 9_000, [fullView(1_020, 'ben'), later]]]],
    ['is late with its reports', [opening]],
    [
      'recorded only a part of an election',
      [
        ['past', 1_051, [fullView(500, 'ben'), later]],
        ['now', 9_000, [fullView(8_000, 'ben')]],
      ],
    ],
  ])('V8a: a message is not lost if its receiver %s', (_, reports) => {
    expect(keysOf(lostIn(merge(sent, reports)))).toEqual([])
  })

  test('V8a: thinning drops an old heartbeat together with its receipt', () => {
    const times = Array.from({ length: 6_100 }, (_, k) => 50 * (k + 1))
    const received = [fullView(0, 'ben'), ...times.map((at) => receives(at + 10, `${at}`))]
    const timeline = merge(
      [...times.map((at) => sends(at, `${at}`)), step(306_000, 'ana')],
      [['now', 306_000, received]],
    )
    const flights = timeline.sentBetween(-Infinity, Infinity)
    expect(flights.length).toBeLessThan(times.length)
    expect(keysOf(flights.filter(({ arrives }) => arrives === null))).toEqual([])
  })
})

describe('practice', () => {
  const record = (...actions: readonly UserAction[]) =>
    recordPractice(
      { seed: 3, nodes: 5, rules: 'paper', actions: actions.map((one) => ({ at: 300, action: one })) },
      700,
    )

  test.each<UserAction>([
    { do: 'cut', some: ['chi'], others: ['ana', 'ben', 'dov', 'eve'] },
    { do: 'crash', node: 'chi' },
    { do: 'lose', share: 1 / 3 },
  ])('V8c: after $do in practice, every message that does not arrive is lost', async (fault) => {
    const timeline = new RecordingTimeline(await record(fault))
    const missing = timeline.sentBetween(0, 700).filter(({ arrives }) => arrives === null)
    expect(missing.length).toBeGreaterThan(0)
    expect(missing.filter((flight) => !isShownLost(timeline, flight))).toEqual([])
  })

  test('V8c: no message to a slow or paused node is lost in practice, wherever the recording ends', async () => {
    const recording = await record({ do: 'slow', node: 'chi', by: 100 }, { do: 'pause', node: 'dov' })
    for (let until = 300; until < 900; until += 37) {
      const events = recording.events.filter(({ at }) => at <= until)
      expect(lostIn(new RecordingTimeline({ ...recording, events }))).toEqual([])
    }
  })
})
