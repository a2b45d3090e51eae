/** Gets the command that replaces a list's link into the log. */
import type { Host } from '../host/host.ts'
import type { Millis } from '../host/ports.ts'
import { REPLACE_LEVEL } from '../limits.ts'
import type { Replace } from '../list/replacement.ts'
import { configurationOf, leaderOf } from '../raft/node.ts'
import { isVoter } from '../raft/quorum.ts'
import { ownerFor, sessionName } from '../replica/session-name.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import { packCommand } from '../wire/commands.ts'
import { encodeFrames } from '../wire/envelope.ts'
import type { ReplacedLink } from './replaced-link.ts'

/** How long a tab tries to take leadership from an older build, before it replaces the link without an entry. */
const OLDER_LEADER_MS: Millis = 5_000

export const packReplace = (successor: string): Uint8Array =>
  packCommand({ type: 'replace', successor } satisfies Replace)

export class FinalEntry {
  readonly #options: SupervisorOptions
  readonly #replaced: ReplacedLink
  /**
   * The command has a session of its own that is never stored, so it cannot follow the pending edits into the new list.
   */
  #session: string | null = null
  #read: { readonly host: Host; isDone: boolean } | null = null
  #olderLeaderSince: Millis | null = null

  constructor(options: SupervisorOptions, replaced: ReplacedLink) {
    this.#options = options
    this.#replaced = replaced
  }

  /** Call periodically until the link is replaced. */
  propose(host: Host, successor: string): void {
    const { clock, randomId } = this.#options
    const { proposals, replica, person } = host.options
    host.idle.recordActivity()
    if (!this.#isCaughtUp(host) || this.#displacesOlderLeader(host, successor)) return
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

  /**
   * Returns true while the leader's build does not know the command. A voter then campaigns, as it would in a
   * leadership transfer.
   */
  #displacesOlderLeader({ main, routes, cluster }: Host, successor: string): boolean {
    const leader = main === null ? null : leaderOf(main)
    const peer = routes.peers.find(({ tab }) => leader !== null && routes.tabOf(leader) === tab)
    if (main === null || leader === null || cluster === null) return false
    if (peer === undefined || peer.hello.levels.max >= REPLACE_LEVEL) {
      this.#olderLeaderSince = null
      return false
    }
    const now = this.#options.clock.now()
    this.#olderLeaderSince ??= now
    if (now - this.#olderLeaderSince >= OLDER_LEADER_MS) this.#replaced.declare(successor)
    else if (isVoter(configurationOf(main), main.id)) {
      for (const frame of encodeFrames(cluster, [
        { type: 'TimeoutNow', from: leader, to: main.id, term: main.currentTerm },
      ])) {
        this.#replaced.transport.inject(peer.tab, frame)
      }
    }
    return true
  }
}
