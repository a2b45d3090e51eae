/** What a page adds to its list client: a keyed mesh, the `LogHolder`, and the buttons Keep and Stop. */
import type { NodeId } from '../../../shared/host/ports.ts'
import { withoutSecret } from '../../../shared/keeper/encrypted/decisions.ts'
import { LogHolder } from '../../../shared/keeper/encrypted/holder.ts'
import { KeepRequests, keepsList, type RememberedStop } from '../../../shared/keeper/keep-requests.ts'
import { LIST_KEEPER } from '../../../shared/keeper/list-member.ts'
import type { ListClient } from '../../../shared/list-client/list-client.ts'
import type { Mesh } from '../../../shared/mesh/mesh.ts'
import { configurationOf } from '../../../shared/raft/node.ts'
import { membersOf } from '../../../shared/raft/quorum.ts'
import { readRefusal, type KeepFailure, type KeepRequest, type KeepStatus } from '../../../shared/signaling.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import { ConnectedTab } from './connected-tab.ts'
import type { SimLogCaches } from './log-caches.ts'
import { PRIVATE, SECRET } from './secret.ts'
import type { SimSocket } from './socket.ts'

/** A keeper draws ids as the product does, whereas those of simulated browsers are short. */
export const isKeeperNode = (node: NodeId): boolean => node.length >= 32

interface TabOwner {
  readonly simulation: Simulation
  readonly logCaches: SimLogCaches
  isLossAccepted: boolean
  questions: number
  hasGuestStopped: boolean
}

export class EncryptedTab extends ConnectedTab {
  readonly client: ListClient
  readonly holder: LogHolder
  readonly #requests: KeepRequests
  readonly #owner: TabOwner
  readonly #mesh: Mesh
  readonly #updateLink: () => void
  #isUpdateDue = false
  #requesting = 0
  #keeperLine = ''

  constructor(
    page: SimPage,
    client: ListClient,
    mesh: Mesh,
    socket: SimSocket,
    randomId: () => string,
    owner: TabOwner,
  ) {
    super(owner.simulation, page, socket)
    this.#owner = owner
    this.#mesh = mesh
    this.client = client
    const { clock, storage, tab, seat } = page
    const stop = {
      get value(): RememberedStop | null {
        return storage.stop
      },
      set value(value) {
        storage.stop = value
      },
    }
    const common = { clock, client, secret: SECRET, server: mesh }
    const isVisible = (): boolean => seat.isHidden !== true
    this.holder = new LogHolder({
      ...LIST_KEEPER,
      ...common,
      tab,
      channel: socket.store,
      randomId,
      isVisible,
      name: PRIVATE,
      hasKeeper: () => this.keeperNodes.length > 0,
      cache: page.options.locks === null ? undefined : owner.logCaches.of(page),
      onLogRead: (bytes) => socket.checkLog(bytes),
      changed() {},
    })
    const server = {
      get keepStatus(): KeepStatus {
        return mesh.keepStatus
      },
      async keep(request: KeepRequest): Promise<KeepFailure | null> {
        const answer = await socket.store.request(await withoutSecret(request, PRIVATE, randomId))
        return answer === null ? 'no-reply' : readRefusal(answer)
      },
    }
    this.#requests = new KeepRequests({
      ...common,
      stop,
      server,
      holder: this.holder,
      lostKeepers: storage.lostKeepers,
    })
    let stoppedAt: KeepStatus | null = null
    // As `ServerLink` does.
    this.#updateLink = () => {
      const status = mesh.keepStatus
      if (!client.link.isReplaced || status.store?.keeps !== true || status === stoppedAt) return
      stoppedAt = status
      void server.keep({ secret: SECRET, on: false, isFinal: true })
    }
    mesh.onKeepStatus = () => this.update()
  }

  update(): void {
    if (this.#isUpdateDue) return
    this.#isUpdateDue = true
    this.page.clock.wake(0, () => {
      this.#isUpdateDue = false
      this.#requests.update()
      this.holder.update()
      this.#updateLink()
      if (this.#owner.simulation.isTracing) this.#traceKeeper()
    })
  }

  get isKept(): boolean {
    return keepsList(this.#mesh.keepStatus) === true
  }

  get isRequesting(): boolean {
    return this.#requesting > 0
  }

  /** The page offers Keep only with the list. */
  keep(): void {
    if (this.client.replica.lastApplied === 0) return
    const missing = this.keeperNodes.filter((node) => this.client.host.routes.tabOf(node) === null)
    this.#owner.simulation.trace(this.page.name, 'presses Keep')
    void this.#requests.keep(missing, { isEncrypted: true, isLogUnreadable: this.holder.problem === 'unreadable' })
  }

  stop(): void {
    this.#owner.simulation.trace(this.page.name, 'presses Stop')
    this.#requesting++
    this.#owner.hasGuestStopped ||= this.page.home.isGuest === true
    void this.#stop().then(() => this.#requesting--)
  }

  async #stop(): Promise<void> {
    if ((await this.#requests.stop(this.keeperNodes)) !== 'not-current') return
    this.#owner.simulation.trace(this.page.name, 'confirms that changes may be lost')
    this.#owner.questions++
    this.#owner.isLossAccepted = true
    await this.#requests.stop(this.keeperNodes, { isConfirmed: true })
  }

  protected override handlePageHide(): void {
    this.holder.close()
  }

  protected override handleVisibilityChange(): void {
    this.holder.update()
  }

  #traceKeeper(): void {
    const client = this.holder.member?.client
    if (client === undefined) return
    const { id, role, term, lastIndex, commitIndex, voters, peers } = client.status
    const cluster = client.host.cluster?.slice(0, 10)
    const line = `runs keeper ${id} in ${cluster}: ${role} t${term} log ${lastIndex} commit ${commitIndex} {${voters.join()}}, ${peers.length} peers`
    if (line !== this.#keeperLine) this.#owner.simulation.trace(this.page.name, line)
    this.#keeperLine = line
  }

  get keeperNodes(): readonly NodeId[] {
    const { main } = this.client.host
    return (main === null ? [] : membersOf(configurationOf(main))).map(({ node }) => node).filter(isKeeperNode)
  }
}
