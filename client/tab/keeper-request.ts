/** The status of the list's keeper on the signaling server (K10), and the handling of the Keep and Stop buttons. */
import type { KeepRequests, RememberedStop } from '../../shared/keeper/keep-requests.ts'
import type { Status } from '../../shared/host/status.ts'
import { isDecisionNumber, type KeepStatus } from '../../shared/signaling.ts'
import { isRemoteKeeper } from '../../shared/mesh/tab-id.ts'

/** Mirrors `ServerCopy` in client/view.ts. */
interface ServerCopy {
  readonly is: 'off' | 'lost' | 'coming' | 'on' | 'stuck' | 'away' | 'going' | 'unreachable'
  readonly problem: 'full' | 'failed' | 'notDeleted' | null
  readonly isReadOnly?: true
}

/** A tab or keeper in the list's cluster. */
interface ClusterTab {
  /** The tab id, or the node id if it is not connected. */
  readonly id: string
  readonly device: string | null
  readonly reach: string
  readonly role: string
  readonly voter: boolean
}

interface KeeperControlOptions {
  readonly server: { readonly keepStatus: KeepStatus }
  readonly client: { readonly status: Pick<Status, 'peers' | 'majority' | 'signaling'> }
  readonly requests: Pick<KeepRequests, 'keep' | 'stop' | 'isRecovering'>
  readonly changed: () => void
}

export class KeeperControl {
  readonly #options: KeeperControlOptions
  /** True if a keeper has been connected since Keep was last pressed. */
  #hasSeenKeeper = false
  /** The keepers as last displayed, so that a button press applies to those that the user saw. */
  #keepers: readonly ClusterTab[] = []
  #wanted: boolean | null = null
  #problem: ServerCopy['problem'] = null
  /**
   * Whether the server kept the list when it was last connected. Undefined if unknown. The owner sets the stored value
   * at the start.
   */
  isKept: boolean | undefined

  constructor(options: KeeperControlOptions) {
    this.#options = options
  }

  /**
   * Returns the keeper's status. `hasList` means that this tab has the list. Null if no keeper is connected and none
   * can be requested, because the server keeps no lists or the secret would cross the network unencrypted.
   */
  update(tabs: readonly ClusterTab[], hasList: boolean): ServerCopy | null {
    const copy = this.#status(tabs, hasList)
    if (copy === null) this.isKept ??= false
    else if (copy.is === 'off' || copy.is === 'lost') this.isKept = copy.problem === 'notDeleted'
    else if (copy.is !== 'going' && copy.is !== 'unreachable') this.isKept = true
    return copy
  }

  #status(tabs: readonly ClusterTab[], hasList: boolean): ServerCopy | null {
    // Keep and Stop do not concern a keeper on another computer.
    this.#keepers = tabs.filter(({ id, device }) => device === 'server' && !isRemoteKeeper(id))
    const isHere = this.#keepers.some(({ reach }) => reach === 'up')
    this.#hasSeenKeeper ||= isHere
    if (this.#options.client.status.signaling === 'down' && !isHere) {
      return { is: this.isKept === true ? 'away' : 'unreachable', problem: this.#problem, isReadOnly: true }
    }
    if (this.#options.server.keepStatus.keeps === undefined || !isSecureContext) {
      return isHere ? { is: this.#withKeeper(tabs, hasList), problem: null, isReadOnly: true } : null
    }
    if (this.#wanted !== null) return { is: this.#wanted ? 'coming' : 'going', problem: null, isReadOnly: true }
    return { is: isHere ? this.#withKeeper(tabs, hasList) : this.#withoutKeeper(hasList), problem: this.#problem }
  }

  /** True if a Keep or Stop can be sent now. */
  get canRequest(): boolean {
    const { server, client } = this.#options
    return (
      isSecureContext &&
      client.status.signaling === 'up' &&
      server.keepStatus.keeps !== undefined &&
      this.#wanted === null
    )
  }

  /** Sends a Keep or a Stop. Resolves to whether the server confirmed it. */
  async request(on: boolean): Promise<boolean> {
    if (this.#wanted !== null) return false
    const { client, requests, changed } = this.#options
    this.#wanted = on
    changed()
    const missing = this.#keepers.filter(({ reach }) => reach !== 'up').map(({ id }) => id)
    const connected = client.status.peers.flatMap(({ tab, nodes }) =>
      this.#keepers.some(({ id }) => id === tab) ? nodes : [],
    )
    const refusal = await (on ? requests.keep(missing) : requests.stop([...missing, ...connected]))
    this.#wanted = null
    if (on) this.#hasSeenKeeper = false
    const isFull = refusal === 'too-many-lists' || refusal === 'too-many-new-lists'
    this.#problem = refusal === null ? null : !on ? 'notDeleted' : isFull ? 'full' : 'failed'
    changed()
    return refusal === null
  }

  #withKeeper(tabs: readonly ClusterTab[], hasList: boolean): ServerCopy['is'] {
    const { server, client, requests } = this.#options
    const { keeps, decidedAt } = server.keepStatus
    // After Stop, a keeper stays until it has handed over. If this server recorded no decision, the keeper runs on
    // another server behind the same address.
    if (keeps === false && decidedAt !== undefined) return 'going'
    if (!hasList) return 'on'
    if (!client.status.majority) return requests.isRecovering ? 'coming' : 'stuck'
    // A17: the keeper becomes leader once it has caught up. With exactly two voters, it could commit nothing after the
    // other has left.
    const leads = tabs.some(({ device, role }) => device === 'server' && role === 'leader')
    return leads && tabs.filter(({ voter }) => voter).length !== 2 ? 'on' : 'coming'
  }

  #withoutKeeper(hasList: boolean): ServerCopy['is'] {
    const { server, client, requests } = this.#options
    const { keeps, decidedAt } = server.keepStatus
    if (keeps === true && !this.#hasSeenKeeper) return hasList ? 'coming' : 'on'
    // An older server does not report that another user pressed Stop.
    if (keeps === true) return decidedAt === undefined ? 'off' : 'away'
    const { majority, signaling } = client.status
    return this.#keepers.length > 0 && !majority && signaling === 'up' && !requests.isRecovering ? 'lost' : 'off'
  }
}

/** The last Stop request made in this browser. Without localStorage it lasts as long as the page. */
export function rememberedStop(room: string): { value: RememberedStop | null } {
  const key = `flotilla:stop:${room}`
  let unstored: RememberedStop | null = null
  return {
    get value() {
      try {
        const { at, nodes } = JSON.parse(localStorage.getItem(key) ?? '{}') as Record<string, unknown>
        return isDecisionNumber(at) && Array.isArray(nodes) ? { at, nodes: nodes.map(String) } : unstored
      } catch {
        return unstored
      }
    },
    set value(stop) {
      unstored = null
      try {
        if (stop === null) localStorage.removeItem(key)
        else localStorage.setItem(key, JSON.stringify(stop))
      } catch {
        unstored = stop
      }
    },
  }
}
