/** Runs practice without a browser: the Worker runs in-process, and animation frames fire without delay. */
import { vi } from 'vitest'
import * as seeds from '../../client/visualizer/practice/find-seed.ts'
import { Run } from '../../client/visualizer/practice/run.svelte.ts'
import type { Scenario } from '../../client/visualizer/practice/scenario-steps.ts'
import { SCENARIOS } from '../../client/visualizer/practice/scenarios.ts'
import { once } from './once.ts'

type Listener = (event: { readonly data: unknown }) => void

const FRAME_MS = 50
/** Limit on animation frames, far more than any sentence needs. */
const FRAMES_MAX = 10_000

let [toWorker, toPage]: [Listener, Listener] = [() => {}, () => {}]
/** Called once the Worker has answered every request. */
let answered: () => void = () => {}
/** The number of requests that the Worker has not answered yet. */
let pending = 0
let frames: FrameRequestCallback[] = []
let now = 0

class InProcessWorker {
  addEventListener(_: string, listener: Listener): void {
    toPage = listener
  }
  postMessage(data: unknown): void {
    pending++
    toWorker({ data: structuredClone(data) })
  }
  terminate(): void {}
}

const { findSeed } = seeds
/** The search for a scenario's seed is deterministic, and can take longer than the scenario. */
const findSeedOnce = once((id: Scenario['id'], rules: 'paper' | 'ours', from: number) =>
  findSeed(
    SCENARIOS.find((one) => one.id === id)!,
    rules,
    from,
  ),
)

/** Stubs the browser globals and loads the Worker's module. Call it before all tests of a file. */
export async function startInProcessWorker(): Promise<void> {
  vi.stubGlobal('Worker', InProcessWorker)
  vi.stubGlobal('addEventListener', (_: string, listener: Listener) => (toWorker = listener))
  vi.stubGlobal('postMessage', (data: unknown) => {
    pending--
    toPage({ data: structuredClone(data) })
    if (pending === 0) answered()
  })
  vi.stubGlobal('requestAnimationFrame', (draw: FrameRequestCallback) => frames.push(draw))
  vi.stubGlobal('cancelAnimationFrame', () => (frames = []))
  vi.spyOn(performance, 'now').mockImplementation(() => now)
  vi.spyOn(seeds, 'findSeed').mockImplementation(({ id }, rules, from = 1) => findSeedOnce(id, rules, from))
  await import('../../client/visualizer/practice/worker.ts')
}

export async function begin(scenario: Scenario, rules: 'paper' | 'ours', jumps = false, from = 0): Promise<Run> {
  const run = new Run(scenario, rules, () => jumps, from)
  await settle(run)
  return run
}

/** Runs animation frames until playback has stopped and the Worker has answered. */
export async function settle({ playhead }: Run): Promise<void> {
  for (let drawn = 0; drawn < FRAMES_MAX; drawn++) {
    if (pending > 0) await new Promise<void>((resolve) => (answered = resolve))
    if (playhead.runs === 'no') return
    now += FRAME_MS
    const due = frames
    frames = []
    for (const draw of due) draw(now)
  }
  throw new Error(`still ${playhead.runs} at ${playhead.at}`)
}
