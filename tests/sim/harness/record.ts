/** Records the world of a seed, so that people can look at what happened, above all when a law was broken. */
import { Recorder, shifted } from '../../../shared/host/trace-recorder.ts'
import type { NodeId } from '../../../shared/host/ports.ts'
import type { Transition } from '../../../shared/host/transition.ts'
import { wordsOf } from '../../../shared/list-client/command-labels.ts'
import { RecordingTimeline, blankPicture } from '../../../client/visualizer/playback/timeline.ts'
import type { Event, Recording, Participant } from '../../../shared/trace/types.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { runSeed } from './run.ts'
import type { RunOptions, WholeVerdict } from './run.ts'

/** Runs as `runSeed` does, with the same verdict. Keeps the last 30,000 events of a long run. */
export async function recordSeed(options: RunOptions): Promise<{ readonly verdict: WholeVerdict; readonly recording: Recording }> {
  const log = new Logbook()
  const verdict = await runSeed({ ...options, transition: (transition, page, now) => log.note(transition, page, now) })
  return { verdict, recording: log.recording }
}

class Logbook {
  readonly #recorder = new Recorder(wordsOf)
  readonly #crew = new Map<NodeId, Participant>()
  readonly #events: Event[] = []
  /** The pages that host each node, and whether they were frozen when last checked. */
  readonly #hosts = new Map<NodeId, { readonly page: SimPage; isFrozen: boolean }>()

  note(transition: Transition, page: SimPage, now: number): void {
    this.#lookAround(now)
    const { node } = transition
    if (!this.#crew.has(node)) this.#crew.set(node, { node, person: page.home.id, name: `Tab ${page.name}` })
    if (transition.type === 'stopped') this.#hosts.delete(node)
    else if (this.#hosts.get(node)?.page !== page) this.#hosts.set(node, { page, isFrozen: false })
    const clock = page.clock.now()
    this.#events.push(...this.#recorder.hear(transition, clock).map((event) => shifted(event, now - clock)))
  }

  /** Crashed and frozen pages report nothing. This is noticed at the next event. */
  #lookAround(at: number): void {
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
    const film = new RecordingTimeline({ crew: [...this.#crew.values()], from: blankPicture(0), events: this.#events })
    return film.recording
  }
}
