/** Records a simulation run for the visualizer, mainly to inspect a violation. */
import { Recorder, shifted } from '../../../shared/host/trace-recorder.ts'
import type { NodeId } from '../../../shared/host/ports.ts'
import type { Transition } from '../../../shared/host/transition.ts'
import { commandLabel } from '../../../shared/list-client/command-labels.ts'
import { RecordingTimeline, blankFrame } from '../../../client/visualizer/playback/timeline.ts'
import type { Event, Recording, Participant } from '../../../shared/trace/types.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { runSeed } from './run.ts'
import type { RunOptions, FullStackResult } from './run.ts'

/** Like `runSeed`, with the same result, plus a recording of at most the last 30,000 events. */
export async function recordSeed(
  options: RunOptions,
): Promise<{ readonly verdict: FullStackResult; readonly recording: Recording }> {
  const log = new RunRecorder()
  const verdict = await runSeed({ ...options, transition: (transition, page, now) => log.note(transition, page, now) })
  return { verdict, recording: log.recording }
}

class RunRecorder {
  readonly #recorder = new Recorder(commandLabel)
  readonly #participants = new Map<NodeId, Participant>()
  readonly #events: Event[] = []
  /** The page that hosts each node, and whether it was frozen when last checked. */
  readonly #hosts = new Map<NodeId, { readonly page: SimPage; isFrozen: boolean }>()

  note(transition: Transition, page: SimPage, now: number): void {
    this.#pollHosts(now)
    const { node } = transition
    if (!this.#participants.has(node)) {
      this.#participants.set(node, { node, person: page.home.id, name: `Tab ${page.name}` })
    }
    if (transition.type === 'stopped') this.#hosts.delete(node)
    else if (this.#hosts.get(node)?.page !== page) this.#hosts.set(node, { page, isFrozen: false })
    const clock = page.clock.now()
    this.#events.push(...this.#recorder.handleTransition(transition, clock).map((event) => shifted(event, now - clock)))
  }

  /** Records crashes and freezes. Such pages report nothing, so they are polled at each event. */
  #pollHosts(at: number): void {
    for (const [node, host] of this.#hosts) {
      const { isAlive, isFrozen } = host.page
      if (!isAlive) {
        this.#hosts.delete(node)
        this.#events.push(shifted({ at, is: 'gone', node }, 0))
      } else if (isFrozen !== host.isFrozen) {
        host.isFrozen = isFrozen
        this.#events.push(shifted({ at, is: 'deed', deed: { do: isFrozen ? 'pause' : 'resume', node } }, 0))
      }
    }
  }

  get recording(): Recording {
    const timeline = new RecordingTimeline({
      crew: [...this.#participants.values()],
      from: blankFrame(0),
      events: this.#events,
    })
    return timeline.recording
  }
}
