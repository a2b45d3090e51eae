/**
 * The playback position and its movement, either sentence by sentence or continuously. Playback is slowed down: the
 * fastest message in flight takes 0.6 s. A gap without messages takes 0.6 s, or 2 s without a leader, because the
 * election timers are then worth watching. The displayed time is always the recording's own.
 */
import type { Millis } from '../../shared/raft/types.ts'
import type { Sentence } from './playback/narrator.ts'
import { UNRECEIVED_MS } from './playback/timeline.ts'
import type { ClusterFrame } from '../../shared/trace/types.ts'
import type { Source, PlaybackStop } from './source.ts'

const SHOWN_MS = 600
const LEADERLESS_GAP_MS = 2_000
/** Minimum assumed latency. Between tabs of one machine it is too short to measure. */
const SHORTEST_MS: Millis = 0.2
/** Upper bound on how far a sentence shifts in time when a live timeline is rebuilt. */
const MOVED_MS: Millis = 1_000
/** Cap on the time between animation frames, so that playback does not jump after a stall. */
const FRAME_MAX_MS = 100
/** How long Next plays while no further sentence is known. None may ever come, as when every node has crashed. */
const NEXT_TIMEOUT_MS = 2_000

interface Span {
  readonly from: Millis
  readonly to: Millis
}

export class Playhead {
  readonly #source: Source
  #at = $state<Millis>(0)
  /** The index of the last stop reached. Several stops may have the same time. */
  #stop = $state(0)
  /** The furthest stop that was reached. Later ones have not been shown yet. */
  #furthest = $state(0)
  #seen = $state<Millis>(0)
  #runs = $state<'no' | 'to-next' | 'on'>('no')
  /** Plays in real time. */
  isFast = $state(false)
  /** The stop at which playback ends. */
  #goal = 0
  /** The sentence of the last stop reached. */
  #currentSentence: Pick<Sentence, 'at' | 'text'> | null = null
  #gap: Span | null = null
  #animationFrame = 0
  #startedAt = 0
  #drawnAt = 0

  constructor(source: Source) {
    this.#source = source
    this.#at = source.timeline.begins
    this.#seen = this.#at
  }

  readonly frame = $derived.by((): ClusterFrame => {
    // oxlint-disable-next-line typescript/no-meaningless-void-operator -- reading the state subscribes to it
    void this.#source.until
    return this.#source.timeline.frameAt(this.#at)
  })

  get at(): Millis {
    return this.#at
  }

  /** The latest time that has been shown. */
  get seen(): Millis {
    return this.#seen
  }

  get runs(): 'no' | 'to-next' | 'on' {
    return this.#runs
  }

  /**
   * The time to announce to screen readers. During playback it is that of the last sentence: a change on every frame
   * would make them drop the sentences.
   */
  get sentenceAt(): Millis {
    return this.#runs === 'no' ? this.#at : (this.#source.stops[this.#stop]?.at ?? this.#at)
  }

  get isPlaying(): boolean {
    return this.#runs === 'on'
  }

  get isFirst(): boolean {
    return this.#stop === 0 && this.#at <= (this.#source.stops[0]?.at ?? this.#at)
  }

  /** True if a later stop has something new to read. */
  get hasEventsAhead(): boolean {
    return this.#source.stops.some((_, nth) => nth > this.#stop && !this.#isRepeated(nth))
  }

  get stop(): number {
    return this.#stop
  }

  /** The index of the current sentence in `sentences`. */
  get sentence(): number {
    return this.#source.stops[this.#stop]?.sentence ?? 0
  }

  readonly sentences = $derived.by((): readonly Sentence[] =>
    this.#source.sentences.slice(0, (this.#source.stops[this.#furthest]?.sentence ?? 0) + 1),
  )

  toggle(): void {
    if (this.isPlaying) this.pause()
    else this.play()
  }

  play(): void {
    this.#run('on')
  }

  pause(): void {
    cancelAnimationFrame(this.#animationFrame)
    this.#runs = 'no'
  }

  /** Plays to the next new sentence. Jumps there instead if already on the way, or if `jumps` is set. */
  next(jumps = false): void {
    const goal = this.#runs === 'to-next' ? this.#goal : this.#nextNewStop(this.#stop)
    const next = this.#source.stops[goal]
    if (next !== undefined && (jumps || this.#runs === 'to-next' || next.at <= this.#at)) return this.#stopAt(goal)
    this.#goal = goal
    this.#run('to-next')
  }

  /** Goes to the previous sentence, or to the beginning. */
  back(): void {
    const here = this.#source.stops[this.#stop]
    if (here !== undefined && this.#at > here.at) return this.#stopAt(this.#stop)
    let stop = Math.max(0, this.#stop - 1)
    while (stop > 0 && this.#isRepeated(stop)) stop--
    this.#stopAt(stop)
  }

  goToSentence(sentence: number): void {
    const stop = this.#source.stops.findIndex((one) => one.sentence === sentence)
    if (stop >= 0) this.#stopAt(stop)
  }

  first(): void {
    this.#stopAt(0)
  }

  /** Seeks to the latest time that has been shown. */
  last(): void {
    this.go(this.#seen)
  }

  go(at: Millis): void {
    this.pause()
    this.#gap = null
    this.#at = Math.min(this.#seen, Math.max(this.#source.timeline.begins, at))
    this.#stop = Math.max(
      0,
      this.#source.stops.findLastIndex((stop) => stop.at <= this.#at),
    )
    this.#rememberSentence()
  }

  /**
   * Call after the timeline was rebuilt: restores the position at the same sentence, and resumes playback if it was
   * running.
   */
  stay(): void {
    const [runs, here] = [this.#runs, this.#currentSentence]
    const isNear = (at: Millis): boolean => here !== null && Math.abs(at - here.at) < MOVED_MS
    const same = this.#source.sentences.filter(({ at, text }) => text === here?.text && isNear(at))
    const [again] = same.toSorted((a, b) => Math.abs(a.at - here!.at) - Math.abs(b.at - here!.at))
    this.go(again === undefined ? this.#at : again.at + (this.#at - here!.at))
    if (runs === 'on') this.play()
    if (runs === 'to-next') this.next()
  }

  #rememberSentence(): void {
    this.#currentSentence = this.#source.sentences[this.#source.stops[this.#stop]?.sentence ?? -1] ?? null
  }

  /** Allows seeking anywhere in the recording. With `isLive`, also seeks to the end. */
  reveal(isLive: boolean): void {
    this.#furthest = Math.max(0, this.#source.stops.length - 1)
    this.#seen = this.#source.until
    if (isLive) this.go(this.#seen)
  }

  /** The next stop with something new. A repeated round of heartbeats counts only if nothing else follows. */
  #nextNewStop(stop: number): number {
    const notable = this.#source.stops.findIndex((_, nth) => nth > stop && !this.#isRepeated(nth))
    return notable < 0 ? stop + 1 : notable
  }

  #isRepeated(stop: number): boolean {
    const [before, here] = [this.#source.stops[stop - 1], this.#source.stops[stop]]
    return before !== undefined && before.sentence === here?.sentence && before.chapter === here.chapter
  }

  /** Marks everything after the playhead as not yet shown, because the recording changes from here on. */
  forget(): void {
    this.#seen = this.#at
    this.#furthest = this.#stop
    this.#gap = null
  }

  #stopAt(stop: number): void {
    this.pause()
    this.#gap = null
    this.#reach(stop, this.#source.stops[stop]!.at)
  }

  #reach(stop: number, at: Millis): void {
    const isNew = stop !== this.#stop
    this.#stop = stop
    if (isNew) this.#rememberSentence()
    this.#at = at
    this.#furthest = Math.max(this.#furthest, stop)
    this.#seen = Math.max(this.#seen, at)
    this.#source.want(at)
  }

  #run(how: 'to-next' | 'on'): void {
    cancelAnimationFrame(this.#animationFrame)
    this.#runs = how
    this.#startedAt = performance.now()
    this.#drawnAt = this.#startedAt
    this.#source.want(this.#at)
    this.#animationFrame = requestAnimationFrame((now) => this.#draw(now))
  }

  #draw(now: number): void {
    const passed = Math.min(FRAME_MAX_MS, Math.max(0, now - this.#drawnAt))
    this.#drawnAt = now
    const to = Math.min(this.#at + passed * this.#speed(), this.#source.until)
    if (this.#advance(to) || (this.#source.isWhole === true && to >= this.#source.until)) return this.pause()
    const isWaiting = this.#runs === 'to-next' && this.#goal >= this.#source.stops.length
    if (isWaiting && now - this.#startedAt > NEXT_TIMEOUT_MS) return this.pause()
    this.#animationFrame = requestAnimationFrame((next) => this.#draw(next))
  }

  /** Advances to a time through all stops before it. Returns true if playback ends at one of them. */
  #advance(to: Millis): boolean {
    let next: PlaybackStop | undefined
    while ((next = this.#source.stops[this.#stop + 1]) !== undefined && next.at <= to) {
      this.#reach(this.#stop + 1, next.at)
      if (next.halts || (this.#runs === 'to-next' && this.#stop >= this.#goal)) return true
    }
    this.#reach(this.#stop, Math.max(this.#at, to))
    return false
  }

  /** Playback speed, in milliseconds of recording per real millisecond. */
  #speed(): number {
    if (this.isFast) return 1
    const latencies = this.frame.flights.map(({ left, arrives }) => (arrives === null ? UNRECEIVED_MS : arrives - left))
    if (latencies.length > 0) {
      this.#gap = null
      return Math.max(SHORTEST_MS, Math.min(...latencies)) / SHOWN_MS
    }
    if (this.#gap === null || this.#gap.to <= this.#at) this.#gap = { from: this.#at, to: this.#endOfGap() }
    const hasLeader = this.frame.nodes.some(({ role, state }) => role === 'leader' && state === 'up')
    return Math.max(SHORTEST_MS, this.#gap.to - this.#gap.from) / (hasLeader ? SHOWN_MS : LEADERLESS_GAP_MS)
  }

  #endOfGap(): Millis {
    const next = this.#source.timeline.events.find(
      (event) => event.at > this.#at && event.is === 'turn' && event.said.length > 0,
    )
    return next?.at ?? this.#source.until
  }
}
