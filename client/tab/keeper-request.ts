/** The status of the list's keeper on the signaling server (K10), and the handling of the Keep and Stop buttons. */
import { keepsList, type KeepRequests, type RememberedStop } from '../../shared/keeper/keep-requests.ts'
import type { Status } from '../../shared/host/status.ts'
import { isDecisionNumber, type KeepStatus } from '../../shared/signaling.ts'
import { isKeeper, isRemoteKeeper } from '../../shared/mesh/tab-id.ts'
import { setItem } from '../storage/web-storage.ts'
import { read } from '../storage/web-storage.ts'
import { LINK_REPORTED, LINK_SENT, type KeeperMemory } from './keeper-memory.ts'
import type { LogState } from './tab-keeper.ts'

/** Mirrors `ServerCopy` in client/view.ts. */
interface ServerCopy {
  readonly is: 'off' | 'lost' | 'coming' | 'on' | 'stuck' | 'away' | 'going' | 'unreachable'
  readonly problem: 'full' | 'tooManyNew' | 'failed' | 'notDeleted' | 'cannotStore' | 'refused' | null
  readonly isStopped?: true
  readonly isReadOnly?: true
  readonly canEncrypt?: true
  readonly onlyEncrypted?: true
  readonly needsConfirmation?: true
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
  readonly requests: Pick<KeepRequests, 'keep' | 'stop' | 'isRecovering' | 'needsConfirmation' | 'cancelStop'>
  readonly memory: KeeperMemory
  readonly log: { readonly state: LogState | null }
  /** `finish` is called whenever the keeper is seen to have the list. */
  readonly upload?: { isDue(): boolean; finish(): void }
  readonly changed: () => void
}

const READABLE = { ...LINK_SENT, isEncrypted: false }
const KEEPER_IDS_MAX = 16
const KEEP_PROBLEMS: Readonly<Record<string, ServerCopy['problem']>> = {
  'too-many-lists': 'full',
  'too-many-new-lists': 'tooManyNew',
}
const LOG_PROBLEMS: Readonly<Partial<Record<LogState, ServerCopy['problem']>>> = {
  'not-stored': 'cannotStore',
  refused: 'refused',
}

export class KeeperControl {
  readonly memory: KeeperMemory
  readonly #options: KeeperControlOptions
  /** True if a keeper has been connected since Keep was last pressed. */
  #hasSeenKeeper = false
  /** The keepers as last displayed, so that a button press applies to those that the user saw. */
  #keepers: readonly ClusterTab[] = []
  #wanted: boolean | null = null
  #problem: ServerCopy['problem'] = null
  /** The ids that the server has named as the encrypted keeper. A keeper may stay connected after its hold. */
  #encryptedKeepers: readonly string[] = []
  #hasReadableKeeper = false
  /** True if the last Stop was not sent, because it might have erased an agreed edit. */
  #needsConfirmation = false
  /** True until a new encrypted keeper leads alone. Until then, the server may not have the list yet. */
  #isKeeperNew = false

  constructor(options: KeeperControlOptions) {
    this.#options = options
    this.memory = options.memory
  }

  get logState(): LogState | null {
    return this.#options.log.state
  }

  /** Mirrors `Privacy` in client/view.ts. */
  get privacy(): { readonly isEncrypted: boolean; readonly isLinkKnown: boolean; readonly isReadable?: true } {
    const { facts, isReadable } = this.memory
    const { isEncrypted = false, isLinkKnown = false } = facts
    return { isEncrypted, isLinkKnown: isLinkKnown || this.#hasReadableKeeper, ...(isReadable && { isReadable }) }
  }

  /** Remembers how the list is kept. A keeper's id proves that it has the link, so it outranks the server's status. */
  observe(): void {
    const { server, client, memory } = this.#options
    const { keeps, hadLink, store } = server.keepStatus
    this.#isKeeperNew ||= store?.keeps === false
    const connected = client.status.peers.map(({ tab }) => tab).filter(isKeeper)
    const earlier = this.#encryptedKeepers.filter((id) => id !== store?.keeper).slice(-KEEPER_IDS_MAX)
    this.#encryptedKeepers = earlier.concat(store?.keeper ?? [])
    this.#hasReadableKeeper = connected.some((id) => !this.#encryptedKeepers.includes(id))
    if (keeps === true || hadLink === true) memory.learn(LINK_REPORTED)
    if (!connected.every(isRemoteKeeper)) memory.learn(READABLE)
    else if (store?.keeps === true) memory.remember({ isEncrypted: true })
    else if ((keeps === false || store?.onlyEncrypted) && memory.hadKeeper && memory.facts.isEncrypted !== true) {
      memory.remember({ isLinkKnown: true })
    }
  }

  /**
   * Returns the keeper's status. `hasList` means that this tab has the list. Null if no keeper is connected and none
   * can be requested, because the server keeps no lists or the secret would cross the network unencrypted.
   */
  update(tabs: readonly ClusterTab[], hasList: boolean): ServerCopy | null {
    const { memory, server } = this.#options
    this.observe()
    const copy = this.#status(tabs, hasList)
    if (copy === null) memory.isKept ??= false
    else if (copy.is === 'off' || copy.is === 'lost') memory.isKept = copy.problem === 'notDeleted'
    else if (copy.is !== 'going' && copy.is !== 'unreachable') memory.isKept = true
    if (copy === null) return null
    if (copy.is === 'on' && hasList && this.#keepers.some(({ reach }) => reach === 'up')) this.#options.upload?.finish()
    if (copy.is !== 'unreachable') memory.remember({ isKept: memory.isKept === true && !memory.isReadable })
    this.#needsConfirmation &&= keepsList(server.keepStatus) !== false
    return {
      ...copy,
      ...(copy.is === 'lost' && this.isStopped && { isStopped: true }),
      ...(server.keepStatus.store !== undefined && { canEncrypt: true }),
      ...(server.keepStatus.store?.onlyEncrypted && { onlyEncrypted: true }),
      ...((this.#needsConfirmation || this.#options.requests.needsConfirmation) && { needsConfirmation: true }),
    }
  }

  #status(tabs: readonly ClusterTab[], hasList: boolean): ServerCopy | null {
    // Keep and Stop do not concern a keeper on another computer.
    this.#keepers = tabs.filter(
      ({ id, device }) => device === 'server' && (!isRemoteKeeper(id) || this.#encryptedKeepers.includes(id)),
    )
    const isHere = this.#keepers.some(({ reach }) => reach === 'up')
    this.#hasSeenKeeper ||= isHere
    if (this.#options.client.status.signaling === 'down' && !isHere) {
      return { is: this.memory.isKept === true ? 'away' : 'unreachable', problem: this.#problem, isReadOnly: true }
    }
    if (keepsList(this.#options.server.keepStatus) === undefined || !isSecureContext) {
      return isHere ? { is: this.#withKeeper(tabs, hasList), problem: null, isReadOnly: true } : null
    }
    if (this.#wanted !== null) return { is: this.#wanted ? 'coming' : 'going', problem: null, isReadOnly: true }
    const problem = this.#problem ?? LOG_PROBLEMS[this.logState ?? 'starting'] ?? null
    return { is: isHere ? this.#withKeeper(tabs, hasList) : this.#withoutKeeper(hasList), problem }
  }

  /** True if the server's latest status says that it keeps the list. */
  get isKeptNow(): boolean {
    return keepsList(this.#options.server.keepStatus) === true
  }

  /** True if the server's newest decision is a Stop. A server that has lost the list has none. */
  get isStopped(): boolean {
    const { keeps, decidedAt, store } = this.#options.server.keepStatus
    // While an encrypted list's record is damaged, the server still has its Keep, and omits `keeps`.
    const isGone = store?.keeps !== true && (keeps === false || store?.onlyEncrypted === true)
    return isGone && decidedAt !== undefined
  }

  /** True until the server has a list that continues a kept one, unless it has refused it (G27). */
  get isUploadDue(): boolean {
    return this.#options.upload?.isDue() === true
  }

  /** True if a Keep or Stop can be sent now. */
  get canRequest(): boolean {
    const { server, client } = this.#options
    return (
      isSecureContext &&
      client.status.signaling === 'up' &&
      keepsList(server.keepStatus) !== undefined &&
      this.#wanted === null
    )
  }

  /** True if the list's members include this server's keeper, connected or not. */
  get hasKeeper(): boolean {
    return this.#keepers.length > 0
  }

  /** Sends a Keep or an unconfirmed Stop. Resolves to whether the server carried it out. */
  async request(on: boolean, isEncrypted = false): Promise<boolean> {
    if (!on) return (await this.stop(false)) === 'stopped'
    if (this.#wanted !== null) return false
    const { server, requests, changed } = this.#options
    // The choice may have been made at another server, as for the successor of a readable list (K60).
    isEncrypted ||= server.keepStatus.store?.onlyEncrypted === true
    this.#wanted = true
    this.memory.remember(isEncrypted ? { isEncrypted } : READABLE)
    changed()
    const refusal = await requests.keep(this.#missing, { isEncrypted, isLogUnreadable: this.logState === 'unreadable' })
    this.#wanted = null
    this.#hasSeenKeeper = false
    this.#problem = refusal === null ? null : (KEEP_PROBLEMS[refusal] ?? 'failed')
    changed()
    return refusal === null
  }

  /**
   * Sends a Stop. `not-current`: it was not sent, because the server may have the only copy of an agreed edit.
   * `isConfirmed`: the user accepts that loss.
   */
  async stop(isConfirmed: boolean): Promise<'stopped' | 'not-current' | 'failed'> {
    if (this.#wanted !== null) return 'failed'
    const { client, requests, changed } = this.#options
    this.#wanted = false
    this.#needsConfirmation = false
    changed()
    const connected = client.status.peers.flatMap(({ tab, nodes }) =>
      this.#keepers.some(({ id }) => id === tab) ? nodes : [],
    )
    const failure = await requests.stop([...this.#missing, ...connected], { isConfirmed })
    const result = failure === null ? 'stopped' : failure === 'not-current' ? failure : 'failed'
    this.#wanted = null
    this.#needsConfirmation = result === 'not-current'
    this.#problem = result === 'failed' ? 'notDeleted' : null
    changed()
    return result
  }

  /** The user does not want the Stop that was `not-current` after all. */
  cancelStop(): void {
    this.#options.requests.cancelStop()
    this.#needsConfirmation = false
    this.#options.changed()
  }

  get #missing(): readonly string[] {
    return this.#keepers.filter(({ reach }) => reach !== 'up').map(({ id }) => id)
  }

  #withKeeper(tabs: readonly ClusterTab[], hasList: boolean): ServerCopy['is'] {
    const { server, client, requests } = this.#options
    const { decidedAt, store } = server.keepStatus
    // After Stop, a keeper stays until it has handed over. If this server recorded no decision, the keeper runs on
    // another server behind the same address.
    if (keepsList(server.keepStatus) === false && decidedAt !== undefined) return 'going'
    if (!hasList) return 'on'
    if (!client.status.majority) return requests.isRecovering ? 'coming' : 'stuck'
    // A17: the keeper becomes leader once it has caught up. With exactly two voters, it could commit nothing after the
    // other has left. An encrypted keeper votes alone (K45).
    const leader = tabs.find(({ device, role }) => device === 'server' && role === 'leader')
    const voters = tabs.filter(({ voter }) => voter).length
    if (store?.keeps === true && voters === 1 && this.#keepers.some(({ voter }) => voter)) {
      this.#isKeeperNew &&= leader === undefined
      return this.#isKeeperNew ? 'coming' : 'on'
    }
    return leader !== undefined && leader.id !== store?.keeper && voters !== 2 ? 'on' : 'coming'
  }

  #withoutKeeper(hasList: boolean): ServerCopy['is'] {
    const { server, client, requests } = this.#options
    const { store } = server.keepStatus
    const { logState } = this
    if (logState === 'starting') {
      return !hasList || (this.#keepers.length > 0 && !this.#isKeeperNew) ? 'on' : 'coming'
    }
    // An unreadable log counts as a lost list (K46).
    if (store?.keeps === true && logState !== 'unreadable') return 'away'
    const { keeps } = server.keepStatus
    if (keeps === true && !this.#hasSeenKeeper) return hasList ? 'coming' : 'on'
    if (keeps === true) return 'away'
    const { majority, signaling } = client.status
    return this.#keepers.length > 0 && !majority && signaling === 'up' && !requests.isRecovering ? 'lost' : 'off'
  }
}

/**
 * The last Stop request made in this browser. Without localStorage it lasts as long as the page. A 0.4.0 page repeats
 * a Stop with the secret, so its key is used only for a readable list.
 */
export function rememberedStop(room: string, memory: KeeperMemory): { value: RememberedStop | null } {
  const [readableKey, tokenKey] = [`flotilla:stop:${room}`, `flotilla:token-stop:${room}`]
  if (read('localStorage', readableKey) !== null) memory.remember(LINK_SENT)
  let unstored: RememberedStop | null = null
  return {
    get value() {
      try {
        const stored = localStorage.getItem(readableKey) ?? localStorage.getItem(tokenKey)
        const { at, nodes, isPending, isUnsent } = JSON.parse(stored ?? '{}') as Record<string, unknown>
        return isDecisionNumber(at) && Array.isArray(nodes)
          ? {
              at,
              nodes: nodes.map(String),
              ...(isPending === true && { isPending }),
              ...(isUnsent === true && { isUnsent }),
            }
          : unstored
      } catch {
        return unstored
      }
    },
    set value(stop) {
      unstored = null
      try {
        const [key, otherKey] = memory.isReadable ? [readableKey, tokenKey] : [tokenKey, readableKey]
        localStorage.removeItem(otherKey)
        if (stop === null) localStorage.removeItem(key)
        else setItem(localStorage, key, JSON.stringify(stop))
      } catch {
        unstored = stop
      }
    },
  }
}
