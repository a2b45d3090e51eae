/** The picture of a moment equals the states of the nodes at that moment. */
import { describe, expect, test } from 'vitest'
import { Recorder } from '../../../shared/host/trace-recorder.ts'
import type { Transition } from '../../../shared/host/transition.ts'
import type { NodeId } from '../../../shared/raft/types.ts'
import { RecordingTimeline, blankPicture, pictureAt } from '../../../client/visualizer/playback/timeline.ts'
import { portraitOf } from '../../../shared/trace/node-view.ts'
import type { NodeView } from '../../../shared/trace/types.ts'
import { runSeed } from '../../sim/harness/run.ts'
import { drawnIn } from './events.ts'

const words = (bytes: Uint8Array): string => `${bytes.length} bytes`

/** A world with many faults: crashes, lost profiles, tiny snapshots. The clocks are not adjusted. */
async function film(seed: number): Promise<{ readonly film: RecordingTimeline; readonly truth: readonly (readonly [NodeId, NodeView])[] }> {
  const film = new RecordingTimeline({ crew: [], from: blankPicture(0), events: [] })
  const recorder = new Recorder(words)
  const truth: (readonly [NodeId, NodeView])[] = []
  const look = (transition: Transition): void => {
    if (transition.type !== 'started' && transition.type !== 'stepped') return film.add(recorder.hear(transition, truth.length))
    truth.push([transition.node, portraitOf(transition.after, words)])
    film.add(recorder.hear(transition, truth.length))
  }
  await runSeed({ seed, transition: look, profile: { chaos: 1_500, quiet: 1_500, copies: 0 } })
  return { film, truth }
}

describe('in wild worlds', () => {
  test.each([1, 3, 5, 6])('seed %i: after every turn the picture is what the node is', async (seed) => {
    const { film: whole, truth } = await film(seed)
    const { recording } = whole
    expect(truth.length).toBeGreaterThan(500)
    const first = truth.findIndex((_, k) => k + 1 >= whole.begins)
    // Backwards, because going back must show the same.
    for (let k = truth.length - 1; k >= first; k -= 13) {
      const [id, portrait] = truth[k]!
      expect(drawnIn(pictureAt(recording, k + 1), id), `moment ${k + 1}`).toEqual(portrait)
    }
  })
})
