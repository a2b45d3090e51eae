/** Narrates a recording, with one sentence per notable event. */
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { ENGLISH, type NarrationTexts } from './narration-en.ts'
import { namesOf } from './node-names.ts'
import type { NodeNames } from './node-names.ts'
import { frameAfter } from './apply-event.ts'
import { NotableEvents } from './notable-events.ts'
import type { Fact } from './notable-events.ts'
import type { Event, ClusterFrame, Participant } from '../../../shared/trace/types.ts'

export interface Sentence {
  /** The time of the frame that the sentence describes. */
  readonly at: Millis
  readonly text: string
  /** The nodes that the sentence is about. */
  readonly nodes: readonly NodeId[]
  readonly kind: Fact['kind']
}

/** The same event at several nodes within this time becomes one sentence. */
const MERGE_WINDOW_MS: Millis = 40

/** Describes a recording, which may still grow. */
export class Narrator {
  readonly #participants: readonly Participant[]
  readonly #names: NodeNames
  readonly #texts: NarrationTexts
  readonly #notableEvents: NotableEvents
  readonly #sentences: Sentence[] = []
  #frame: ClusterFrame
  /** The facts that make up the last sentence. */
  #parts: readonly Fact[] = []

  constructor(participants: readonly Participant[], from: ClusterFrame, texts: NarrationTexts = ENGLISH) {
    this.#participants = participants
    this.#texts = texts
    this.#names = namesOf(participants, texts)
    this.#notableEvents = new NotableEvents(this.#names, texts)
    this.#frame = from
  }

  /** The sentences so far. Only the last one can still change, when the same event occurs at another node. */
  get sentences(): readonly Sentence[] {
    return this.#sentences
  }

  /** Takes the next event. Events must arrive in time order. */
  handleEvent(event: Event): void {
    const before = this.#frame
    this.#frame = frameAfter(before, event)
    for (const fact of this.#notableEvents.factsOf(before, event, this.#frame)) this.#addFact(fact, event.at)
  }

  #addFact(fact: Fact, at: Millis): void {
    const [before, last] = [this.#sentences.at(-1), this.#parts.at(-1)]
    const isSame = fact.together !== null && fact.together === last?.together
    const isNow = before?.at === at
    // Simultaneous facts share one sentence, because they share one frame.
    const extendsLast =
      before !== undefined && (isNow || (isSame && this.#parts.length === 1 && at - before.at <= MERGE_WINDOW_MS))
    if (isNow && fact.kind === 'heartbeat') return
    if (!extendsLast) this.#parts = [fact]
    else if (isSame) this.#parts = [...this.#parts.slice(0, -1), this.#merge(last, fact)]
    else this.#parts = [...this.#parts, fact]
    if (extendsLast) this.#sentences.pop()
    const text = this.#parts
      .map(({ nodes, edits, say }) => say(this.#texts.list(nodes.map(this.#names)), nodes.length > 1, edits))
      .join(this.#texts.space)
    const kinds = this.#parts.map((part) => part.kind)
    const kind = kinds.find((one) => one === 'elected') ?? kinds.find((one) => one === 'leader') ?? fact.kind
    this.#sentences.push({ at, text, nodes: [...new Set(this.#parts.flatMap(({ nodes }) => nodes))], kind })
  }

  #merge(one: Fact, other: Fact): Fact {
    const nodes = this.#participants.flatMap(({ node }) =>
      one.nodes.includes(node) || other.nodes.includes(node) ? [node] : [],
    )
    return { ...other, nodes, edits: [...one.edits, ...other.edits] }
  }
}
