/** Checks that the practice simulation is deterministic, and that its recording matches its nodes. */
import { describe, expect, test } from 'vitest'
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { leaderIn } from '../../../client/visualizer/playback/queries.ts'
import { KEEPER_SCENARIO } from '../../../client/visualizer/practice/scenarios.ts'
import { frameAt } from '../../../client/visualizer/playback/timeline.ts'
import type { UserAction, Flight } from '../../../shared/trace/types.ts'
import { Prng } from '../../../shared/sim/prng.ts'
import { findSeed } from '../../../client/visualizer/practice/find-seed.ts'
import {
  PARTICIPANTS,
  PracticeSimulation,
  recordPractice,
  withActions,
  type Practice,
} from '../../../client/visualizer/practice/simulation.ts'
import { drawnIn } from '../playback/events.ts'

/** A random user action on a random node. */
function drawAction(prng: Prng): UserAction {
  const node = prng.pick(PARTICIPANTS).node
  const some = PARTICIPANTS.flatMap((one) => (prng.chance(0.5) ? [one.node] : []))
  return prng.pick<UserAction>([
    { do: 'cut', some, others: PARTICIPANTS.flatMap((one) => (some.includes(one.node) ? [] : [one.node])) },
    { do: 'mend' },
    { do: 'pause', node },
    { do: 'resume', node },
    { do: 'slow', node, by: prng.between(0, 100) },
    { do: 'lose', share: prng.between(0, 0.4) },
    { do: 'crash', node },
    { do: 'leave', node },
    { do: 'open', node },
    { do: 'open', node },
    { do: 'add', node, text: 'Rope' },
    { do: 'add', node, text: 'Kite' },
  ])
}

function drawPractice(seed: number): Practice {
  const prng = new Prng(seed, 'actions')
  const times = Array.from({ length: 12 }, () => prng.between(0, 1_000)).toSorted((a, b) => a - b)
  const actions = times.map((at) => ({ at, action: drawAction(prng) }))
  return { seed, nodes: 5, rules: prng.pick(['paper', 'ours']), actions }
}

describe('PracticeSimulation', () => {
  test('E2: a practice starts with full election timeouts of 150 to 300 ms, as its first scenario says', async () => {
    for (let seed = 1; seed <= 20; seed++) {
      const { timeline } = await PracticeSimulation.begin({ seed, nodes: 5, rules: 'paper', actions: [] })
      const left = timeline.frameAt(0).nodes.map(({ deadline }) => deadline!)
      expect(left).toHaveLength(5)
      expect(Math.min(...left), `seed ${seed}`).toBeGreaterThan(148)
      expect(Math.max(...left), `seed ${seed}`).toBeLessThan(300)
    }
  })

  test("a practice's frames match its nodes and all invariants hold, under random user actions", async () => {
    let checks = 0
    for (let seed = 1; seed <= 30; seed++) {
      const simulation = await PracticeSimulation.begin(drawPractice(seed))
      for (const at of [300, 700, 1_200]) {
        await simulation.runTo(at)
        expect(simulation.violation, `seed ${seed}`).toBeNull()
        const { nodeViews: portraits, timeline } = simulation
        const shown = timeline.frameAt(timeline.ends)
        for (const [node, view] of portraits) {
          expect(drawnIn(shown, node), `seed ${seed} at ${timeline.ends}: ${node}`).toEqual(view)
        }
        for (const { id, state } of shown.nodes) {
          if (state !== 'up') expect(portraits.has(id), `${state} ${id}`).toBe(state === 'paused')
        }
        checks += portraits.size
      }
    }
    expect(checks).toBeGreaterThan(300)
  })

  test('a practice is deterministic, and a user action changes nothing before its time', async () => {
    const practice = drawPractice(7)
    const recording = await recordPractice(practice, 1_000)
    expect(await recordPractice(practice, 1_000)).toEqual(recording)
    const [first] = practice.actions
    const at = first!.at + 1
    const changed = withActions(practice, at, [{ do: 'crash', node: 'eve' }])
    expect(changed.actions).toEqual([first, { at, action: { do: 'crash', node: 'eve' } }])
    const other = await recordPractice(changed, 1_000)
    expect(frameAt(other, at)).toEqual(frameAt(recording, at))
    expect(frameAt(other, 1_000)).not.toEqual(frameAt(recording, 1_000))
  })

  test('A17: with a keeper, a hidden phone loses its vote before it sleeps, and two other phones then vote', async () => {
    const { practice, at } = (await findSeed(KEEPER_SCENARIO, 'ours'))!
    const recording = await recordPractice(withActions(practice, at, [{ do: 'pause', node: 'ana' }]), at + 1_500)
    const votersAt = (when: Millis): readonly NodeId[] | undefined =>
      leaderIn(frameAt(recording, when))?.voters.toSorted()
    expect(votersAt(at)).toEqual(['ana', 'ben', 'pharos'])
    expect(votersAt(recording.events.find(({ is }) => is === 'deed')!.at)).toEqual(['pharos'])
    expect(votersAt(at + 1_500)).toEqual(['ben', 'chi', 'pharos'])
  })

  test('a user action is dropped when the user goes back to its time and performs another', async () => {
    const crashed = withActions({ seed: 1, nodes: 5, rules: 'paper', actions: [] }, 300, [{ do: 'crash', node: 'ana' }])
    const stateOfAna = async (practice: Practice): Promise<string | undefined> =>
      frameAt(await recordPractice(practice, 400), 400).nodes.find(({ id }) => id === 'ana')?.state
    expect(await stateOfAna(crashed)).toBe('gone')
    const add: UserAction = { do: 'add', node: 'ben', text: 'Rope' }
    expect(await stateOfAna(withActions(crashed, 300, [add]))).toBe('up')
    // Once the crash is visible, another action at that time no longer undoes it.
    const seen = (await recordPractice(crashed, 400)).events.find(({ is }) => is === 'gone')!.at
    expect(await stateOfAna(withActions(crashed, seen, [add]))).toBe('gone')
  })
})

describe('network faults in a practice', () => {
  /** Summarizes loss and latency of the messages sent in this period, on Ana's links and on all others. */
  async function linkSummary(
    actions: Practice['actions'],
    from: number,
    to: number,
  ): Promise<readonly [ana: string, others: string]> {
    const recording = await recordPractice({ seed: 1, nodes: 5, rules: 'paper', actions }, to)
    const flights = new Map<string, Flight>()
    for (let at = from; at < to; at += 2) {
      for (const flight of frameAt(recording, at).flights) flights.set(JSON.stringify(flight), flight)
    }
    const summarize = (some: readonly Flight[]): string => {
      const lost = some.filter(({ arrives }) => arrives === null).length
      const slowest = Math.max(...some.map(({ left, arrives }) => (arrives ?? left) - left))
      return `${lost === 0 ? 'none' : lost === some.length ? 'all' : 'some'} lost, ${slowest > 50 ? 'slow' : 'quick'}`
    }
    const isOfAna = (flight: Flight): boolean => flight.from === 'ana' || flight.to === 'ana'
    const all = [...flights.values()].filter(({ left }) => left > from)
    return [summarize(all.filter(isOfAna)), summarize(all.filter((flight) => !isOfAna(flight)))]
  }
  const others = ['ben', 'chi', 'dov', 'eve']
  const cut = { at: 300, action: { do: 'cut', some: ['ana'], others } } as const
  const slow = { at: 300, action: { do: 'slow', node: 'ana', by: 60 } } as const
  const lose = { at: 300, action: { do: 'lose', share: 0.5 } } as const
  // Ana is leader, so the others exchange messages only after she is gone.
  const elect = { at: 301, action: { do: 'pause', node: 'ana' } } as const
  const mend = { at: 800, action: { do: 'mend' } } as const

  test('a partition drops all messages between its sides, and no others, until it is mended', async () => {
    expect(await linkSummary([cut], 350, 700)).toEqual(['all lost, quick', 'none lost, quick'])
    expect(await linkSummary([cut, mend], 1_100, 1_300)).toEqual(['none lost, quick', expect.any(String)])
  })

  test('a slowed node stays slow until its delay is reset or the network is mended', async () => {
    expect((await linkSummary([slow], 350, 700))[0]).toBe('none lost, slow')
    expect((await linkSummary([slow, { at: 400, action: { ...slow.action, by: 0 } }], 500, 700))[0]).toBe(
      'none lost, quick',
    )
    expect((await linkSummary([slow, mend], 950, 1_200))[0]).toBe('none lost, quick')
  })

  test('random message loss affects all links until it is turned off', async () => {
    expect((await linkSummary([lose], 350, 700))[0]).toBe('some lost, quick')
    expect((await linkSummary([lose, { at: 400, action: { do: 'lose', share: 0 } }], 410, 700))[0]).toBe(
      'none lost, quick',
    )
    expect((await linkSummary([lose, elect], 500, 900))[1]).toBe('some lost, quick')
  })
})
