/** What people see while their tab moves to another cluster: their old copy, until everything from it has arrived. */
import type { HostedReplica } from '../host/hosted-replica.ts'
import type { NodeSupervisor } from '../supervisor/supervisor.ts'
import type { Unreported } from './strategy.ts'

export class ClusterSwitch<R, M extends HostedReplica<R>> implements Unreported {
  readonly #arrived: () => void
  #left: M | null = null
  #to: NodeSupervisor<R, M> | null = null
  /** Not everything that the other cluster agreed on before this tab came has been applied. */
  #isBehind = false
  /** Reads without an answer. Each asks the cluster in which the list is now. */
  readonly #reads = new Set<() => void>()

  /** `arrived` is called when the list of the other cluster is shown. */
  constructor(arrived: () => void) {
    this.#arrived = arrived
  }

  /** The copy that the tab came with. Null when it is no longer needed. */
  get left(): M | null {
    return this.#left
  }

  /** Whoever brought copies into that cluster before this tab came may be gone again. */
  get isBehind(): boolean {
    return this.#isBehind
  }

  isNew({ session, seq }: { readonly session: string; readonly seq: number }): boolean {
    return this.#left === null || this.#left.lastSeq(session) < seq
  }

  /**
   * `replica`: what people have seen until now. Commands under way are held back, because they may build on edits that the other cluster
   * does not have yet.
   */
  begin(replica: M, to: NodeSupervisor<R, M>, copies: { whenReconciled(): Promise<void> }): void {
    this.#left ??= replica
    this.#to = to
    this.#isBehind = true
    to.proposals.hold(true)
    void to.host.reads.linearizable(() => {
      if (this.#to === to) this.#isBehind = false
      return copies.whenReconciled().then(() => this.#end(to))
    })
  }

  /** Waits for the first answer of the cluster in which the tab is then. */
  read<T>(shown: NodeSupervisor<R, M>, look: (supervisor: NodeSupervisor<R, M>) => Promise<T>): Promise<T> {
    return new Promise((resolve) => {
      const ask = (): void => {
        void look(this.#to ?? shown).then((read) => this.#reads.delete(ask) && resolve(read))
      }
      this.#reads.add(ask)
      if (this.#left === null) ask()
    })
  }

  #end(to: NodeSupervisor<R, M>): void {
    if (this.#to !== to) return
    this.#left = null
    to.proposals.hold(false)
    for (const ask of this.#reads) ask()
    to.host.propose()
    this.#arrived()
  }
}
