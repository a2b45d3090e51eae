/**
 * Connects an open list to the keeper on its server. When the link is replaced, the server deletes the old list and
 * keeps the new one.
 */
import { FINAL_STOP } from '../../shared/keeper/decision.ts'
import { KeepRequests } from '../../shared/keeper/keep-requests.ts'
import type { LinkOptions } from '../../shared/list-client/link-replacement.ts'
import type { ListClient } from '../../shared/list-client/list-client.ts'
import type { KeepRequest, KeepStatus } from '../../shared/signaling.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import { removeFact, splitRecords } from '../../shared/supervisor/records.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { createPracticeSecret, createSecret, isPractice } from '../../shared/wire/share-link.ts'
import type { LazyMesh } from '../network/lazy-mesh.ts'
import { KeeperControl, rememberedStop } from './keeper-request.ts'

interface Connection {
  readonly mesh: LazyMesh
  readonly client: ListClient
  readonly requests: KeepRequests
  readonly control: KeeperControl
}

export class ServerLink {
  readonly secret: string
  readonly #room: string
  readonly #ports: Pick<SupervisorPorts, 'registry' | 'clock'>
  #connection: Connection | null = null
  /** The secret of the list that the server kept before this one, until the server has been asked. */
  #predecessor: string | null = null
  #isAsking = false
  /** The status in answer to which the final Stop was last sent. */
  #stoppedAt: KeepStatus | null = null

  constructor(ports: Pick<SupervisorPorts, 'registry' | 'clock'>, secret: string) {
    this.secret = secret
    this.#room = keysOf(secret).room
    this.#ports = ports
  }

  optionsFor(mesh: LazyMesh): LinkOptions {
    return {
      secret: this.secret,
      server: mesh,
      createSecret: () =>
        (isPractice(this.secret) ? createPracticeSecret : createSecret)(crypto.getRandomValues(new Uint8Array(16))),
      isKept: () => mesh.keepStatus.keeps ?? this.#connection?.control.isKept === true,
    }
  }

  /** Call once the list is open. Returns the handler of Keep and Stop. */
  connect(mesh: LazyMesh, client: ListClient, changed: () => void): KeeperControl {
    const { secret } = this
    const { clock, registry } = this.#ports
    const server = {
      get keepStatus(): KeepStatus {
        return mesh.keepStatus
      },
      keep: (request: KeepRequest) =>
        mesh.keep({ ...request, ...(this.#predecessor !== null && { replaces: this.#predecessor }) }),
    }
    const requests = new KeepRequests({ clock, client, server, secret, stop: rememberedStop(this.#room) })
    const control = new KeeperControl({ server, client, requests, changed })
    this.#connection = { mesh, client, requests, control }
    mesh.onKeepStatus = () => {
      requests.update()
      this.update()
      changed()
    }
    requests.update()
    this.update()
    void registry
      .nodes(this.#room)
      .then((records) => {
        this.#predecessor = splitRecords(records).link.keptPredecessor
        this.update()
      })
      .catch(() => {}) // The next page load reads it again.
    return control
  }

  /** Call whenever the list or the server's status may have changed. */
  update(): void {
    if (this.#connection === null) return
    const { mesh, client, control } = this.#connection
    const status = mesh.keepStatus
    if (status.decidedAt === FINAL_STOP) client.link.handleServerReport()
    if (client.link.isReplaced) {
      // The keeper usually notices by itself, but not if it could not open the list, or has an older build.
      if (status.keeps !== true || status === this.#stoppedAt || !isSecureContext) return
      this.#stoppedAt = status
      void mesh.keep({ secret: this.secret, on: false, isFinal: true })
    } else if (this.#predecessor !== null && !this.#isAsking && control.canRequest) {
      void this.#keepSuccessor(status, control)
    }
  }

  close(): void {
    this.#connection?.requests.close()
    this.#connection = null
  }

  /** Asks once per page load until the server agrees, unless a user has pressed Keep or Stop for this list since. */
  async #keepSuccessor({ decidedAt }: KeepStatus, control: KeeperControl): Promise<void> {
    this.#isAsking = true
    if (decidedAt === undefined && !(await control.request(true))) return
    this.#predecessor = null
    await removeFact(this.#ports.registry, this.#room, 'keptPredecessor').catch(() => {}) // The next page load finds the decision.
  }
}
