/**
 * A cluster member on a server. It runs the same supervisor as a tab, but has no page, and its peer links go through
 * the signaling server.
 */
import { openHeadlessMesh } from '../../shared/adapters/headless-mesh.ts'
import type { Mesh } from '../../shared/mesh/mesh.ts'
import { generateKeeperId } from '../../shared/mesh/tab-id.ts'
import type { OpenSignaling } from '../../shared/mesh/types.ts'
import { HeadlessMember, type HeadlessClient, type HeadlessPorts } from '../../shared/keeper/headless-member.ts'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import { openLink, type RunningMember, type Opening } from '../../shared/supervisor/connect.ts'
import { BUILD } from '../../shared/limits.ts'
import type { JoinRequest, KeepStatus } from '../../shared/signaling.ts'
import type { OpenPorts } from './ports.ts'

export { HAND_OVER_WITHIN, type ReasonToClose } from '../../shared/keeper/headless-member.ts'

interface ServerMemberOptions
  extends
    Pick<Opening<Mesh>, 'secret' | 'replication' | 'settings' | 'presence' | 'app'>,
    Pick<HeadlessPorts, 'onFailure'> {
  readonly opening: OpenPorts
  readonly signalingFor: (request: JoinRequest) => OpenSignaling
  /** See `MeshOptions.isInServer`. */
  readonly isInServer: boolean
  /** True for a keeper, which persists everything and is long-lived. */
  readonly keeps: boolean
}

export class ServerMember<L extends HeadlessClient & RunningMember> extends HeadlessMember<L> {
  readonly room: string
  readonly #mesh: Mesh

  private constructor(room: string, mesh: Mesh, client: L, ports: HeadlessPorts) {
    super(client, ports)
    this.room = room
    this.#mesh = mesh
  }

  /** What the signaling server last said about its own keeper for this room. */
  get keepStatus(): KeepStatus {
    return this.#mesh.keepStatus
  }

  /**
   * Opens the member. `begin` creates its client, and must call `changed` whenever the client's state may have changed.
   */
  static async open<L extends HeadlessClient & RunningMember>(
    { opening, signalingFor, isInServer, keeps, onFailure, ...rest }: ServerMemberOptions,
    begin: (options: SupervisorOptions, changed: () => void, mesh: Mesh) => Promise<L>,
  ): Promise<ServerMember<L>> {
    const { ports } = opening
    let member: ServerMember<L> | null = null
    let isLeaving = false
    const opened = await openLink<Mesh, L>(
      {
        ...rest,
        ports,
        newTab: ({ signalKey }) => generateKeeperId(signalKey, crypto.getRandomValues(new Uint8Array(12)), !isInServer),
        connect: (tab, keys) => openHeadlessMesh(tab, keys, { clock: ports.clock, signalingFor, isInServer }),
        watch: () => () => {},
        build: BUILD,
        device: 'server',
        isSeen: () => keeps && !isLeaving,
      },
      (options, mesh) => begin(options, () => member?.update(), mesh),
    )
    member = new ServerMember(opened.room, opened.mesh, opened.client, {
      clock: ports.clock,
      onFailure,
      beginLeaving() {
        isLeaving = true
      },
      leave() {
        opened.leave()
        opened.mesh.close()
        opening.release()
      },
    })
    member.update()
    return member
  }
}
