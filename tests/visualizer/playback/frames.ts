/** Checks that the frame at any time equals the nodes' real states at that time. */
import { expect } from 'vitest'
import { Recorder } from '../../../shared/host/trace-recorder.ts'
import type { Transition } from '../../../shared/host/transition.ts'
import type { NodeId } from '../../../shared/raft/types.ts'
import { RecordingTimeline, blankFrame, frameAt } from '../../../client/visualizer/playback/timeline.ts'
import { nodeViewOf } from '../../../shared/trace/node-view.ts'
import type { NodeView } from '../../../shared/trace/types.ts'
import { runSeed } from '../../sim/harness/run.ts'
import { drawnIn } from './events.ts'

const describeBytes = (bytes: Uint8Array): string => `${bytes.length} bytes`

/**
 * Records a run with many faults: crashes, lost profiles and tiny snapshots. Times are step numbers, not clock
 * readings.
 */
async function timeline(
  seed: number,
): Promise<{ readonly timeline: RecordingTimeline; readonly truth: readonly (readonly [NodeId, NodeView])[] }> {
  const timeline = new RecordingTimeline({ crew: [], from: blankFrame(0), events: [] })
  const recorder = new Recorder(describeBytes)
  const truth: (readonly [NodeId, NodeView])[] = []
  const onTransition = (transition: Transition): void => {
    if (transition.type !== 'started' && transition.type !== 'stepped') {
      return timeline.add(recorder.handleTransition(transition, truth.length))
    }
    truth.push([transition.node, nodeViewOf(transition.after, describeBytes)])
    timeline.add(recorder.handleTransition(transition, truth.length))
  }
  await runSeed({ seed, transition: onTransition, profile: { chaos: 1_500, quiet: 1_500, copies: 0 } })
  return { timeline, truth }
}

export async function checkFrames(seed: number): Promise<void> {
  const { timeline: whole, truth } = await timeline(seed)
  const { recording } = whole
  expect(truth.length).toBeGreaterThan(500)
  const first = truth.findIndex((_, k) => k + 1 >= whole.begins)
  // Seek backwards, because that must give the same frames.
  for (let k = truth.length - 1; k >= first; k -= 13) {
    const [id, view] = truth[k]!
    expect(drawnIn(frameAt(recording, k + 1), id), `moment ${k + 1}`).toEqual(view)
  }
}
