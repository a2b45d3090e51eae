/** The tabs of an open list as a source: current events and earlier elections. */
import type { Clock } from '../../../shared/host/ports.ts'
import type { Host } from '../../../shared/host/host.ts'
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import type { RecordingTimeline } from '../playback/timeline.ts'
import type { Sentence } from '../playback/narrator.ts'
import type { UserAction, Participant } from '../../../shared/trace/types.ts'
import { RealTabs } from './collector.ts'
import type { Source, FilmStop } from '../source.ts'
import { Story } from '../story.ts'

export class RealSource implements Source {
  readonly #tabs: RealTabs
  #film = $state.raw<RecordingTimeline>()!
  #story = $state.raw<Story>()!
  #until = $state<Millis>(0)
  #isBegun = false

  /** `changed`: the film has grown. `isAnew`: something earlier changed too, so it is another film. */
  constructor(host: Host, clock: Clock, sailor: (node: NodeId) => Participant, changed: (isAnew: boolean) => void) {
    this.#tabs = new RealTabs(host, clock, sailor, ({ film, until }) => {
      const isAnew = this.#film !== film
      if (isAnew) {
        this.#film = film
        this.#story = new Story(film, null)
      }
      this.#story.read()
      this.#until = until
      if (this.#isBegun) changed(isAnew)
    })
    this.#isBegun = true
  }

  get film(): RecordingTimeline {
    return this.#film
  }

  get until(): Millis {
    return this.#until
  }

  readonly #read = $derived.by(() => this.#story.until(this.#until))

  get told(): readonly Sentence[] {
    return this.#read.told
  }

  /** A time without events is one stop, however many heartbeats it has, so that Back leads to the event before it. */
  readonly stops = $derived.by((): readonly FilmStop[] =>
    this.#read.stops.filter(({ sentence }, nth, all) => nth === 0 || sentence !== all[nth - 1]!.sentence),
  )

  /** Nothing has to be requested: the film grows by itself. */
  want(): void {}

  /** What a person does. It happens now. */
  do(deeds: readonly UserAction[]): void {
    this.#tabs.do(deeds)
  }

  close(): void {
    this.#tabs.close()
  }
}
