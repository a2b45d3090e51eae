/**
 * Connects an open list to the keeper on its server. When the link is replaced, the server deletes the old list and
 * keeps the new one.
 */
import { FINAL_STOP } from '../../shared/keeper/decision.ts'
import { KeepRequests, keepsList } from '../../shared/keeper/keep-requests.ts'
import { peersReportExposure } from '../../shared/keeper/link-exposure.ts'
import type { LinkOptions } from '../../shared/list-client/link-replacement.ts'
import type { ListClient } from '../../shared/list-client/list-client.ts'
import type { KeepFailure, KeepRequest, KeepStatus } from '../../shared/signaling.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import { removeFact, splitRecords } from '../../shared/supervisor/records.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { createPracticeSecret, createSecret, isPractice } from '../../shared/wire/share-link.ts'
import type { LazyMesh } from '../network/lazy-mesh.ts'
import { deleteLogCache } from '../storage/log-cache-name.ts'
import { SharedValue } from '../storage/web-storage.ts'
import { KeeperMemory, LINK_REPORTED } from './keeper-memory.ts'
import { KeeperControl, rememberedStop } from './keeper-request.ts'
import { LazyKeeper, loadTabKeeper } from './lazy-keeper.ts'

type ServerLinkPorts = Pick<SupervisorPorts, 'registry' | 'clock' | 'randomId'> &
  Partial<Pick<SupervisorPorts, 'locks'>>

/** The list that the server kept before this one, and whether this one is to be encrypted. */
interface KeptPredecessor {
  readonly secret: string
  readonly isEncrypted: boolean
}

interface Connection {
  readonly mesh: LazyMesh
  readonly client: ListClient
  readonly requests: KeepRequests
  readonly control: KeeperControl
  readonly keeper: LazyKeeper
}

export class ServerLink {
  readonly secret: string
  readonly #room: string
  readonly #ports: ServerLinkPorts
  readonly #memory: KeeperMemory
  #connection: Connection | null = null
  /** Stored until the server has this list, so that a later page can finish the upload. Undefined until it is read. */
  #predecessor: KeptPredecessor | null | undefined
  /** This page's Keep for the successor. */
  #keep: 'unsent' | 'sent' | 'accepted' | 'refused' = 'unsent'
  #mayHaveLogCache: boolean
  /** The status in answer to which the final Stop was last sent. */
  #stoppedAt: KeepStatus | null = null
  /** What this tab's HELLO says (K50). */
  #isLinkExposed: boolean

  constructor(ports: ServerLinkPorts, secret: string) {
    this.secret = secret
    this.#room = keysOf(secret).room
    this.#ports = ports
    this.#memory = new KeeperMemory(this.#room)
    this.#isLinkExposed = this.#memory.isLinkExposed
    this.#mayHaveLogCache = this.#memory.facts.isEncrypted === true
    if (this.#memory.facts.isKept === true) void loadTabKeeper()
  }

  get isLinkExposed(): boolean {
    return this.#isLinkExposed
  }

  optionsFor(mesh: LazyMesh): LinkOptions {
    return {
      secret: this.secret,
      server: mesh,
      createSecret: () =>
        (isPractice(this.secret) ? createPracticeSecret : createSecret)(crypto.getRandomValues(new Uint8Array(16))),
      isKept: () => keepsList(mesh.keepStatus) ?? this.#memory.isKept === true,
    }
  }

  /** Call once the list is open. Returns the handler of Keep and Stop. */
  connect(mesh: LazyMesh, client: ListClient, changed: () => void): KeeperControl {
    const { secret } = this
    const { clock, registry } = this.#ports
    const memory = this.#memory
    const hasKeeper = (): boolean => this.#connection?.control.hasKeeper === true
    const keeper = new LazyKeeper({
      ...this.#ports,
      secret,
      tab: client.status.tab,
      client,
      server: mesh,
      hasKeeper,
      changed,
    })
    const server = {
      get keepStatus(): KeepStatus {
        return mesh.keepStatus
      },
      keep: (request: KeepRequest, isEncrypted: boolean) => this.#send(request, isEncrypted),
    }
    const stop = rememberedStop(this.#room, memory)
    const lostKeepers = new SharedValue<readonly string[]>(`flotilla:lost-keepers:${this.#room}`, (nodes) =>
      Array.isArray(nodes) ? nodes.map(String) : [],
    )
    const requests = new KeepRequests({ clock, client, server, holder: keeper, secret, stop, lostKeepers, changed })
    const upload = { isDue: () => this.#isUploadDue, finish: () => this.#forgetPredecessor() }
    const control = new KeeperControl({ server, client, requests, memory, log: keeper, upload, changed })
    this.#connection = { mesh, client, requests, control, keeper }
    const handleStatus = (): void => {
      control.observe()
      requests.update()
      this.update()
    }
    mesh.onKeepStatus = () => {
      handleStatus()
      changed()
    }
    handleStatus()
    void registry
      .nodes(this.#room)
      .then((records) => {
        const { keptPredecessor, encryptedPredecessor } = splitRecords(records).link
        const old = encryptedPredecessor ?? keptPredecessor
        this.#predecessor = old === null ? null : { secret: old, isEncrypted: encryptedPredecessor !== null }
        this.update()
      })
      .catch(() => (this.#predecessor ??= null)) // The next page load reads it again.
    return control
  }

  /** Call whenever the list or the server's status may have changed. */
  update(): void {
    if (this.#connection === null) return
    const { mesh, client, control, keeper } = this.#connection
    const status = mesh.keepStatus
    // Any server can claim this. Only a readable list can have been replaced without a marker (G21a).
    if (status.decidedAt === FINAL_STOP && this.#memory.facts.isEncrypted !== true) client.link.handleServerReport()
    this.#shareExposure(client)
    keeper.update()
    this.#updateLogCache(client.link.isReplaced ? false : status.store?.keeps)
    if (client.link.isReplaced) {
      // A readable keeper usually notices by itself, but not if it could not open the list, or has an older build.
      if (keepsList(status) !== true || status === this.#stoppedAt || !isSecureContext) return
      this.#stoppedAt = status
      void this.#send({ secret: this.secret, on: false, isFinal: true })
    } else if (this.#predecessor && this.#keep !== 'sent' && control.canRequest) {
      void this.#keepSuccessor(status, control, this.#predecessor)
    }
  }

  /** Call before the mesh closes, because a keeper in this tab needs its socket for its last writes. */
  close(): void {
    this.#connection?.keeper.close()
    this.#connection?.requests.close()
    this.#connection = null
  }

  #shareExposure(client: ListClient): void {
    if (this.#isLinkExposed) return
    if (peersReportExposure(client.host)) this.#memory.learn(LINK_REPORTED)
    this.#isLinkExposed = this.#memory.isLinkExposed
    // Deferred, because `update` may be called during a node's step.
    if (this.#isLinkExposed) queueMicrotask(() => this.#connection?.client.host.resendHello())
  }

  /** Deletes the cached log once the server has none (K44a). `hasLog` is undefined while that is unknown. */
  #updateLogCache(hasLog: boolean | undefined): void {
    if (hasLog === false && this.#mayHaveLogCache) deleteLogCache(this.#room)
    this.#mayHaveLogCache = hasLog ?? this.#mayHaveLogCache
  }

  /**
   * The only place that gives the server a secret (K49): with a readable Keep, or with a Stop if the server has the
   * link already and takes no tokens.
   */
  async #send(request: KeepRequest, isEncrypted = false): Promise<KeepFailure | null> {
    if (this.#connection === null) return 'no-reply'
    const { mesh, keeper } = this.#connection
    if (!request.on) {
      const { keeps, store } = mesh.keepStatus
      return keeps !== undefined && store === undefined && this.#memory.isReadable
        ? mesh.keep(request)
        : keeper.decide(request)
    }
    const old = this.#predecessor
    const keep = old && (isEncrypted || !old.isEncrypted) ? { ...request, replaces: old.secret } : request
    return isEncrypted ? keeper.decide(keep) : mesh.keep(keep)
  }

  /** Asks once per page load, unless the server has a Keep or Stop for this list already. */
  async #keepSuccessor(
    { decidedAt }: KeepStatus,
    control: KeeperControl,
    { isEncrypted }: KeptPredecessor,
  ): Promise<void> {
    if (decidedAt === undefined && this.#keep === 'unsent') {
      this.#keep = 'sent'
      const isAccepted = await control.request(true, isEncrypted || this.#memory.facts.isEncrypted === true)
      this.#keep = isAccepted ? 'accepted' : 'refused'
    }
    if (control.isStopped) this.#forgetPredecessor()
  }

  get #isUploadDue(): boolean {
    return this.#predecessor !== null && (this.#keep !== 'refused' || this.#connection?.control.isKeptNow === true)
  }

  #forgetPredecessor(): void {
    if (!this.#predecessor) return
    const fact = this.#predecessor.isEncrypted ? 'encryptedPredecessor' : 'keptPredecessor'
    this.#predecessor = null
    removeFact(this.#ports.registry, this.#room, fact).catch(() => {}) // The next page load finds the decision.
  }
}
