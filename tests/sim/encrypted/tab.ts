/** What a page adds to its list client: a keyed mesh, the `LogHolder`, and the buttons Keep and Stop. */
import type { NodeId } from '../../../shared/host/ports.ts'
import { withoutSecret } from '../../../shared/keeper/encrypted/decisions.ts'
import { LogHolder } from '../../../shared/keeper/encrypted/holder.ts'
import { KeepRequests, type RememberedStop } from '../../../shared/keeper/keep-requests.ts'
import type { ListClient } from '../../../shared/list-client/list-client.ts'
import type { Mesh } from '../../../shared/mesh/mesh.ts'
import { configurationOf } from '../../../shared/raft/node.ts'
import { membersOf } from '../../../shared/raft/quorum.ts'
import { readRefusal, type KeepFailure, type KeepRequest, type KeepStatus } from '../../../shared/signaling.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { PRIVATE, SECRET } from './secret.ts'
import type { SimSocket } from './socket.ts'

/** A keeper draws ids as the product does, whereas those of simulated browsers are short. */
export const isKeeperNode = (node: NodeId): boolean => node.length >= 32

export class EncryptedTab {
  readonly page: SimPage
  readonly client: ListClient
  readonly socket: SimSocket
  readonly holder: LogHolder
  readonly #requests: KeepRequests
  #isUpdateDue = false

  constructor(page: SimPage, client: ListClient, mesh: Mesh, socket: SimSocket, randomId: () => string) {
    this.page = page
    this.client = client
    this.socket = socket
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
    this.holder = new LogHolder({ ...common, tab, channel: socket.store, randomId, isVisible, changed() {} })
    const server = {
      get keepStatus(): KeepStatus {
        return mesh.keepStatus
      },
      async keep(request: KeepRequest): Promise<KeepFailure | null> {
        const answer = await socket.store.request(await withoutSecret(request, PRIVATE, randomId))
        return answer === null ? 'no-reply' : readRefusal(answer)
      },
    }
    this.#requests = new KeepRequests({ ...common, stop, server, lostKeepers: storage.lostKeepers })
    mesh.onKeepStatus = () => this.update()
  }

  update(): void {
    if (this.#isUpdateDue) return
    this.#isUpdateDue = true
    this.page.clock.wake(0, () => {
      this.#isUpdateDue = false
      this.#requests.update()
      this.holder.update()
    })
  }

  /** Users press Keep and Stop only once they see the list. Before that, a tab knows no keeper to give up (K12). */
  keep(): void {
    if (this.client.replica.lastApplied === 0) return
    const missing = this.#keeperNodes.filter((node) => this.client.host.routes.tabOf(node) === null)
    void this.#requests.keep(missing, { isEncrypted: true, isLogUnreadable: this.holder.problem === 'unreadable' })
  }

  stop(): void {
    if (this.client.replica.lastApplied === 0) return
    void this.#requests.stop(this.#keeperNodes)
  }

  /** As on `pagehide`. */
  close(): void {
    if (this.page.isFrozen) return this.crash()
    this.holder.close()
    this.page.leave()
  }

  crash(): void {
    this.page.crash()
    this.socket.reset()
  }

  thaw(): void {
    if (!this.page.isFrozen) return
    this.page.thaw()
    this.page.deliver(() => this.client.suspended())
  }

  get #keeperNodes(): readonly NodeId[] {
    const { main } = this.client.host
    return (main === null ? [] : membersOf(configurationOf(main))).map(({ node }) => node).filter(isKeeperNode)
  }
}
