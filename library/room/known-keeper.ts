/** Remembers the node of a room's keeper, so that a member knows whom it waits for while the server cannot say (O26g). */
import { configurationOf, type RaftNode } from '../../shared/raft/node.ts'
import { isVoter } from '../../shared/raft/quorum.ts'
import type { NodeId } from '../../shared/raft/types.ts'
import type { Registry } from '../../shared/supervisor/ports.ts'
import { putFact, splitRecords } from '../../shared/supervisor/records.ts'

export class KnownKeeper {
  readonly #registry: Registry
  readonly #room: string
  #node: NodeId | null = null

  /** `changed` is called if an earlier visit has stored a node. */
  constructor(registry: Registry, room: string, changed: () => void) {
    this.#registry = registry
    this.#room = room
    registry.nodes(room).then(
      (records) => {
        this.#node ??= splitRecords(records).link.keeperNode
        if (this.#node !== null) changed()
      },
      () => {}, // The member then knows only a keeper that it meets.
    )
  }

  /** True if this browser has ever seen the room's keeper. */
  get isKnown(): boolean {
    return this.#node !== null
  }

  remember(node: NodeId | undefined): void {
    if (node === undefined || node === this.#node) return
    this.#node = node
    putFact(this.#registry, this.#room, 'keeperNode', node).catch(() => {}) // The next visit tries again.
  }

  /** True if the keeper is a voter according to this node's log. */
  votesIn(main: RaftNode | null): boolean {
    return main !== null && this.#node !== null && isVoter(configurationOf(main), this.#node)
  }
}
