/** Practice without a browser: its Worker runs here, and frames are drawn as fast as they are asked for. */
import { vi } from 'vitest'
import { Run } from '../../client/visualizer/practice/run.svelte.ts'
import type { Scenario } from '../../client/visualizer/practice/scenario-steps.ts'

type Listener = (event: { readonly data: unknown }) => void

const FRAME_MS = 50
/** Far more than any sentence needs. */
const FRAMES_MAX = 10_000

let [toWorker, toPage]: [Listener, Listener] = [() => {}, () => {}]
/** Called once the Worker has answered everything. */
let answered: () => void = () => {}
/** What it has not answered yet. */
let open = 0
let frames: FrameRequestCallback[] = []
let now = 0

class WorkerHere {
  addEventListener(_: string, listener: Listener): void {
    toPage = listener
  }
  postMessage(data: unknown): void {
    open++
    toWorker({ data: structuredClone(data) })
  }
  terminate(): void {}
}

/** Call it before all tests of a file. */
export async function startWorkerHere(): Promise<void> {
  vi.stubGlobal('Worker', WorkerHere)
  vi.stubGlobal('addEventListener', (_: string, listener: Listener) => (toWorker = listener))
  vi.stubGlobal('postMessage', (data: unknown) => {
    open--
    toPage({ data: structuredClone(data) })
    if (open === 0) answered()
  })
  vi.stubGlobal('requestAnimationFrame', (draw: FrameRequestCallback) => frames.push(draw))
  vi.stubGlobal('cancelAnimationFrame', () => (frames = []))
  vi.spyOn(performance, 'now').mockImplementation(() => now)
  await import('../../client/visualizer/practice/worker.ts')
}

export async function begin(scenario: Scenario, rules: 'paper' | 'ours', leaps = false): Promise<Run> {
  const run = new Run(scenario, rules, () => leaps)
  await settle(run)
  return run
}

/** Until nothing moves and the Worker has answered. */
export async function settle({ playhead }: Run): Promise<void> {
  for (let drawn = 0; drawn < FRAMES_MAX; drawn++) {
    if (open > 0) await new Promise<void>((resolve) => (answered = resolve))
    if (playhead.runs === 'no') return
    now += FRAME_MS
    const due = frames
    frames = []
    for (const draw of due) draw(now)
  }
  throw new Error(`still ${playhead.runs} at ${playhead.at}`)
}
