/** Describes a recording in words, with one sentence for each thing that a person should notice. */
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { ENGLISH, type Says } from './narration-en.ts'
import { namesOf } from './node-names.ts'
import type { NodeNames } from './node-names.ts'
import { pictureAfter } from './apply-event.ts'
import { NotableEvents } from './notable-events.ts'
import type { Fact } from './notable-events.ts'
import type { Event, ClusterFrame, Participant } from '../../../shared/trace/types.ts'

export interface Sentence {
  /** The picture of this moment shows what the sentence says. */
  readonly at: Millis
  readonly text: string
  /** The nodes that the sentence is about. */
  readonly nodes: readonly NodeId[]
  readonly kind: Fact['kind']
}

/** The same event at several nodes within this time becomes one sentence. */
const TOGETHER_MS: Millis = 40

/** Describes a recording, which may still grow. */
export class Narrator {
  readonly #crew: readonly Participant[]
  readonly #names: NodeNames
  readonly #says: Says
  readonly #witness: NotableEvents
  readonly #sentences: Sentence[] = []
  #picture: ClusterFrame
  /** The facts in the last sentence. */
  #parts: readonly Fact[] = []

  constructor(crew: readonly Participant[], from: ClusterFrame, says: Says = ENGLISH) {
    this.#crew = crew
    this.#says = says
    this.#names = namesOf(crew, says)
    this.#witness = new NotableEvents(this.#names, says)
    this.#picture = from
  }

  /** Only the last sentence may still change, because the same thing may happen to the next node. */
  get sentences(): readonly Sentence[] {
    return this.#sentences
  }

  /** In the order of time. */
  hear(event: Event): void {
    const before = this.#picture
    this.#picture = pictureAfter(before, event)
    for (const fact of this.#witness.see(before, event, this.#picture)) this.#tell(fact, event.at)
  }

  #tell(fact: Fact, at: Millis): void {
    const [before, last] = [this.#sentences.at(-1), this.#parts.at(-1)]
    const isSame = fact.together !== null && fact.together === last?.together
    const isNow = before?.at === at
    // Facts of the same moment share one sentence, because the picture does not change between them.
    const goesOn = before !== undefined && (isNow || (isSame && this.#parts.length === 1 && at - before.at <= TOGETHER_MS))
    if (isNow && fact.kind === 'heartbeat') return
    if (!goesOn) this.#parts = [fact]
    else if (isSame) this.#parts = [...this.#parts.slice(0, -1), this.#joined(last, fact)]
    else this.#parts = [...this.#parts, fact]
    if (goesOn) this.#sentences.pop()
    const text = this.#parts
      .map(({ nodes, edits, say }) => say(this.#says.list(nodes.map(this.#names)), nodes.length > 1, edits))
      .join(this.#says.space)
    const kinds = this.#parts.map((part) => part.kind)
    const kind = kinds.find((one) => one === 'elected') ?? kinds.find((one) => one === 'leader') ?? fact.kind
    this.#sentences.push({ at, text, nodes: [...new Set(this.#parts.flatMap(({ nodes }) => nodes))], kind })
  }

  #joined(one: Fact, other: Fact): Fact {
    const nodes = this.#crew.flatMap(({ node }) => (one.nodes.includes(node) || other.nodes.includes(node) ? [node] : []))
    return { ...other, nodes, edits: [...one.edits, ...other.edits] }
  }
}
