/** What is selected in the viewer. The inspector shows it, and the fault tools act on the selected nodes. */
import type { NodeId } from '../../../shared/raft/types.ts'
import type { Flight } from '../../../shared/trace/types.ts'
import type { Inspected } from '../practice/scenario-steps.ts'

/** A node, a message, or the list of recent messages. */
export type Subject = Inspected | { readonly list: true }

export class Selection {
  /** In order of selection. Only nodes can be selected together. */
  #subjects = $state.raw<readonly Subject[]>([])
  #isByStep = $state(false)

  readonly nodes: ReadonlySet<NodeId> = $derived(
    new Set(this.#subjects.flatMap((one) => ('node' in one ? [one.node] : []))),
  )

  /** What the inspector shows. Null if it is closed. */
  get subject(): Subject | null {
    return this.#subjects.at(-1) ?? null
  }

  get message(): Flight | null {
    const { subject } = this
    return subject !== null && 'message' in subject ? subject.message : null
  }

  /** A scenario step made the selection, not the user. */
  get isByStep(): boolean {
    return this.#isByStep
  }

  /** Selects or deselects a node. With `isMultiple`, the nodes that the user selected before stay selected. */
  toggleNode(node: NodeId, isMultiple: boolean): void {
    // A tool must not act on a node that only a step has selected.
    const others = isMultiple && !this.#isByStep ? [...this.nodes].filter((id) => id !== node) : []
    // The first press on the node of a step makes the selection the user's own.
    const ids = this.nodes.has(node) && !this.#isByStep ? others : [...others, node]
    this.#subjects = ids.map((id) => ({ node: id }))
    this.#isByStep = false
  }

  /** Replaces the selection. Null clears it. */
  select(subject: Subject | null): void {
    this.#subjects = subject === null ? [] : [subject]
    this.#isByStep = false
  }

  /**
   * Call when a scenario step begins. A step without a subject ends the previous step's selection, and keeps the
   * user's.
   */
  followStep(subject: Inspected | null): void {
    if (subject === null && !this.#isByStep) return
    this.select(subject)
    this.#isByStep = subject !== null
  }
}
