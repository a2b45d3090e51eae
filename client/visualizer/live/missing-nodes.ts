/**
 * Tracks which nodes no connected tab runs (V9). Reports cannot tell: a node's end may be lost with a link, or lie
 * between an election's recording and the opening of the panel, and no later report mentions the node.
 */
import type { Millis, NodeId } from '../../../shared/raft/types.ts'

/** A tab that is disconnected for this long is drawn as gone, and so is a node that no tab hosts. */
export const GONE_AFTER_MS: Millis = 400

export class MissingNodes {
  /** The nodes that ran lately, and since when each has had no host. Null while it runs. */
  readonly #unhostedSince = new Map<NodeId, Millis | null>()

  /** True if the node has not run since the panel was opened, or has had no host for `GONE_AFTER_MS`. */
  has(node: NodeId): boolean {
    return !this.#unhostedSince.has(node)
  }

  /** Takes a sign that a node runs. Its first steps may arrive before the HELLO that names it. */
  markRunning(node: NodeId): void {
    this.#unhostedSince.set(node, null)
  }

  /** Takes the nodes that this tab and the connected ones host now. */
  update(hosted: readonly NodeId[], now: Millis): void {
    for (const [node, since] of this.#unhostedSince) {
      if (since === null) this.#unhostedSince.set(node, now)
      else if (now - since >= GONE_AFTER_MS) this.#unhostedSince.delete(node)
    }
    for (const node of hosted) this.markRunning(node)
  }
}
