/** Gets the command that replaces a list's link into the log. */
import type { Host } from '../host/host.ts'
import type { Replace } from '../list/replacement.ts'
import { ownerFor, sessionName } from '../replica/session-name.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import { packCommand } from '../wire/commands.ts'

export const packReplace = (successor: string): Uint8Array =>
  packCommand({ type: 'replace', successor } satisfies Replace)

export class FinalEntry {
  readonly #options: SupervisorOptions
  /**
   * The command has a session of its own that is never stored, so it cannot follow the pending edits into the new list.
   */
  #session: string | null = null
  #read: { readonly host: Host; isDone: boolean } | null = null

  constructor(options: SupervisorOptions) {
    this.#options = options
  }

  /** Call periodically until the link is replaced. */
  propose(host: Host, successor: string): void {
    const { clock, randomId } = this.#options
    const { proposals, replica, person } = host.options
    host.idle.recordActivity()
    if (!this.#isCaughtUp(host)) return
    if (proposals.pending().some(({ session }) => session === this.#session)) return
    this.#session = sessionName(replica.time, ownerFor(person.id, randomId()))
    const commands = [{ seq: 1, command: packReplace(successor) }]
    proposals.takeOver({ session: this.#session, settled: 0, last: 1, commands }, 0, clock.wall(), true)
    host.propose()
  }

  /** Call once the link is replaced, by this command or another. */
  withdraw(host: Host): void {
    if (this.#session !== null) host.options.proposals.abandon(this.#session)
    this.#session = null
  }

  /**
   * This tab's state must be current first, because the successor starts from it if no member is left to send the final
   * entry.
   */
  #isCaughtUp(host: Host): boolean {
    if (this.#read?.host === host) return this.#read.isDone
    const read = { host, isDone: false }
    this.#read = read
    void host.reads.linearizable(() => (read.isDone = true))
    host.propose()
    return false
  }
}
