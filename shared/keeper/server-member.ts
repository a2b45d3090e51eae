/**
 * A cluster member without a page of its own. It runs the same supervisor as a tab, and its peer links go through the
 * signaling server.
 */
import { openHeadlessMesh } from '../adapters/headless-mesh.ts'
import type { Mesh } from '../mesh/mesh.ts'
import { generateKeeperId } from '../mesh/tab-id.ts'
import type { OpenSignaling } from '../mesh/types.ts'
import { HeadlessMember, type HeadlessClient, type HeadlessPorts, type ReasonToClose } from './headless-member.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import { openLink, type RunningMember, type Opening } from '../supervisor/connect.ts'
import { BUILD } from '../limits.ts'
import type { JoinRequest, KeepStatus } from '../signaling.ts'
import type { TabId } from '../host/ports.ts'
import { derive } from '../wire/hash.ts'
import type { ListKeys } from '../wire/keys.ts'
import type { OpenPorts } from './ports.ts'

export { HAND_OVER_WITHIN, type ReasonToClose } from './headless-member.ts'

export interface ServerMemberOptions
  extends
    Pick<Opening<Mesh>, 'secret' | 'replication' | 'settings' | 'presence' | 'app'>,
    Pick<HeadlessPorts, 'onFailure'> {
  readonly opening: OpenPorts
  readonly signalingFor: (request: JoinRequest) => OpenSignaling
  /** See `MeshOptions.hasUnlimitedSignals`. */
  readonly hasUnlimitedSignals: boolean
  /** True for a keeper, which persists everything and is long-lived. */
  readonly keeps: boolean
  /** The member's id in the signaling room. Default: a new one. */
  readonly tab?: TabId
}

/** How the owner of a keeper connects and supervises it, for a list or a room. */
export interface ServeOptions extends Pick<ServerMemberOptions, 'signalingFor' | 'hasUnlimitedSignals' | 'tab'> {
  /** Overrides the settings that tabs use. */
  readonly tuning?: Partial<Pick<SupervisorOptions, 'settings' | 'snapshotAfter' | 'votesAlone'>>
  /** Reports why the member must be closed. */
  readonly onFailure?: (reason: ReasonToClose) => void
  /** Called whenever the member may have changed, but not during a step, and not after a list's link was replaced. */
  readonly onChange?: () => void
}

/** `random` is a result of `SupervisorPorts.randomId`. */
export const newKeeperId = ({ signalKey }: ListKeys, random: string, isRemote: boolean): TabId =>
  generateKeeperId(signalKey, derive(signalKey, `keeper ${random}`, 12), isRemote)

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
    { opening, signalingFor, hasUnlimitedSignals, keeps, tab, onFailure, ...rest }: ServerMemberOptions,
    begin: (options: SupervisorOptions, changed: () => void, mesh: Mesh) => Promise<L>,
  ): Promise<ServerMember<L>> {
    const { ports } = opening
    let member: ServerMember<L> | null = null
    let isLeaving = false
    const opened = await openLink<Mesh, L>(
      {
        ...rest,
        ports,
        newTab: (keys) => tab ?? newKeeperId(keys, ports.randomId(), !hasUnlimitedSignals),
        connect: (id, keys) => openHeadlessMesh(id, keys, { clock: ports.clock, signalingFor, hasUnlimitedSignals }),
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
