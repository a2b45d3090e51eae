/**
 * Tracks a tab's switch to another cluster. The previous cluster's replica stays on display, and commands and reads
 * wait, until its log has been merged.
 */
import type { HostedReplica } from '../host/hosted-replica.ts'
import type { NodeSupervisor } from '../supervisor/supervisor.ts'
import type { Unreported } from './strategy.ts'

export class ClusterSwitch<R, M extends HostedReplica<R>> implements Unreported {
  readonly #onComplete: () => void
  #previous: M | null = null
  #to: NodeSupervisor<R, M> | null = null
  /** True until the tab has applied everything that the new cluster agreed before the switch. */
  #isBehind = false
  /** Pending reads. Each function retries one in the current cluster. */
  readonly #reads = new Set<() => void>()

  /** `onComplete` is called when the new cluster's replica goes on display. */
  constructor(onComplete: () => void) {
    this.#onComplete = onComplete
  }

  /** The previous cluster's replica. Null once the switch is complete. */
  get left(): M | null {
    return this.#previous
  }

  /**
   * True while the tab catches up with the new cluster. Tabs that merged their logs into it earlier may have left
   * since.
   */
  get isBehind(): boolean {
    return this.#isBehind
  }

  isNew({ session, seq }: { readonly session: string; readonly seq: number }): boolean {
    return this.#previous === null || this.#previous.lastSeq(session) < seq
  }

  /**
   * Starts a switch. `replica` is the one displayed until now. Pending commands are held back, because they may depend
   * on edits that the new cluster does not have yet.
   */
  begin(replica: M, to: NodeSupervisor<R, M>, reconciler: { whenReconciled(): Promise<void> }): void {
    this.#previous ??= replica
    this.#to = to
    this.#isBehind = true
    to.proposals.hold(true)
    void to.host.reads.linearizable(() => {
      if (this.#to === to) this.#isBehind = false
      return reconciler.whenReconciled().then(() => this.#end(to))
    })
  }

  /** Runs a read, and repeats it in the new cluster after a switch. The first result wins. */
  read<T>(shown: NodeSupervisor<R, M>, query: (supervisor: NodeSupervisor<R, M>) => Promise<T>): Promise<T> {
    return new Promise((resolve) => {
      const attempt = (): void => {
        void query(this.#to ?? shown).then((read) => this.#reads.delete(attempt) && resolve(read))
      }
      this.#reads.add(attempt)
      if (this.#previous === null) attempt()
    })
  }

  #end(to: NodeSupervisor<R, M>): void {
    if (this.#to !== to) return
    this.#previous = null
    to.proposals.hold(false)
    for (const attempt of this.#reads) attempt()
    to.host.propose()
    this.#onComplete()
  }
}
