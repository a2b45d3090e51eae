/**
 * A member on a server. It is one like any other, without a page: the same life, with its links over the signaling server. It leaves once
 * the others can go on without it.
 */
import { meshInNode } from '../../client/mesh/in-node.ts'
import type { Mesh } from '../../client/mesh/mesh.ts'
import { mintKeeper } from '../../client/mesh/proof.ts'
import type { Introduce } from '../../client/mesh/types.ts'
import { isLed } from '../../shared/host/hosted-nodes.ts'
import type { Millis } from '../../shared/host/ports.ts'
import type { Lack } from '../../shared/life/lacks.ts'
import { isCopied, type LifeOptions, type Phase } from '../../shared/life/options.ts'
import { openLink, type Living, type Opening, type OpenLink } from '../../shared/life/open-link.ts'
import { BUILD } from '../../shared/limits.ts'
import { configurationOf, isChangeInFlight } from '../../shared/raft/node.ts'
import type { JoinRequest } from '../../shared/signaling.ts'
import type { OpenPorts } from './ports.ts'

/** Why a member should be closed. `copied`: a tab knows a later start of this node, so its folder was restored from a backup. */
export type ReasonToClose = Lack | 'copied' | 'stopped'

/** A database may fail once and answer again. */
const STORES_WITHIN: Millis = 2_000
const GO_ON_EVERY: Millis = 1_000
/** How long a server that ends waits for a tab that can go on. It comes back, and so does its vote. */
export const HAND_OVER_WITHIN: Millis = 2_000

interface OpeningOnServer extends Pick<Opening<Mesh>, 'secret' | 'replication' | 'settings' | 'shows'> {
  readonly opening: OpenPorts
  readonly introduceBy: (request: JoinRequest) => Introduce
  /** See MeshOptions. */
  readonly isInServer: boolean
  /** True for a keeper: it stores everything, and is there for a long time. */
  readonly keeps: boolean
  /** Called once, when the member should be closed. It may be opened again, as a page is reloaded. */
  inTrouble(this: void, trouble: ReasonToClose): void
}

interface ServerLife extends Living {
  readonly lack: Lack | null
  readonly phase: Phase
  readonly canGoOn: boolean
  goOn(): Promise<boolean>
}

export class ServerMember<L extends ServerLife> {
  readonly room: string
  readonly life: L
  readonly #opening: OpenPorts
  readonly #opened: OpenLink<Mesh, L>
  readonly #stop: () => void
  readonly #inTrouble: (trouble: ReasonToClose) => void
  #hasEnded = false
  #cancelLack: (() => void) | null = null
  /** Called once the tabs can go on without this node. */
  #handedOver: (() => void) | null = null

  private constructor(opening: OpenPorts, opened: OpenLink<Mesh, L>, stop: () => void, inTrouble: (trouble: ReasonToClose) => void) {
    this.room = opened.room
    this.life = opened.life
    this.#opening = opening
    this.#opened = opened
    this.#stop = stop
    this.#inTrouble = inTrouble
  }

  /** `begin` calls `changed` whenever something may have changed. */
  static async open<L extends ServerLife>(
    { opening, introduceBy, isInServer, keeps, inTrouble, ...about }: OpeningOnServer,
    begin: (options: LifeOptions, changed: () => void) => Promise<L>,
  ): Promise<ServerMember<L>> {
    const { ports } = opening
    let member: ServerMember<L> | null = null
    let isStopping = false
    const opened = await openLink<Mesh, L>(
      {
        ...about,
        ports,
        newTab: ({ signalKey }) => mintKeeper(signalKey, crypto.getRandomValues(new Uint8Array(12))),
        connect: (tab, keys) => meshInNode(tab, keys, { clock: ports.clock, introduceBy, isInServer }),
        watch: () => () => {},
        build: BUILD,
        device: 'server',
        // A keeper that stops is treated by the others like a page that is about to close (A17).
        isSeen: () => keeps && !isStopping,
      },
      (options) => begin(options, () => (member === null ? undefined : member.#changed())),
    )
    const stop = (): void => {
      isStopping = true
      opened.life.host.announce()
    }
    member = new ServerMember(opening, opened, stop, inTrouble)
    member.#changed()
    return member
  }

  /** Leaves once the connected tabs can go on, or when `patience` is over. With 0 nothing is handed over. */
  async close(patience: Millis): Promise<void> {
    if (patience > 0 && this.#isNeeded) {
      this.#stop()
      await new Promise<void>((resolve) => {
        const { clock } = this.#opening.ports
        const cancel = clock.wake(clock.now() + patience, resolve)
        this.#handedOver = () => {
          cancel()
          resolve()
        }
      })
    }
    this.#end()
    this.#opened.leave()
    this.#opened.mesh.close()
    this.#opening.release()
  }

  /**
   * The folder was restored from a backup, and a tab knows a later start of the node in it. That node is retired, and perhaps it was the only
   * voter. Whoever restored the backup has decided that the others go on without it (G4).
   */
  goOn(): void {
    const { clock } = this.#opening.ports
    if (this.#hasEnded || isLed(this.life.host.main)) return
    if (this.life.canGoOn) void this.life.goOn()
    clock.wake(clock.now() + GO_ON_EVERY, () => this.goOn())
  }

  #changed(): void {
    if (this.#hasEnded) return
    const { clock } = this.#opening.ports
    const { lack, phase } = this.life
    if (phase.at === 'stopped') this.#fail(isCopied(phase) ? 'copied' : 'stopped')
    // Nothing could be agreed while this node leads.
    else if (lack !== null) this.#cancelLack ??= clock.wake(clock.now() + STORES_WITHIN, () => this.#fail(lack))
    else {
      this.#cancelLack?.()
      this.#cancelLack = null
    }
    if (this.#handedOver !== null && !this.#isNeeded) this.#handedOver()
  }

  #fail(trouble: ReasonToClose): void {
    this.#end()
    this.#inTrouble(trouble)
  }

  #end(): void {
    this.#hasEnded = true
    this.#cancelLack?.()
  }

  /**
   * True while the connected tabs could not go on without this node: nobody else has a vote that is committed, or the next leader needs
   * this one's vote, or its answer to commit its first entry.
   */
  get #isNeeded(): boolean {
    const { main, routes } = this.life.host
    if (main === null || routes.peers.length === 0) return false
    const { role } = main
    if (role.name !== 'leader') return main.log.termAt(main.commitIndex) !== main.currentTerm
    // One of two hands over as soon as it says that it ends (L13), perhaps in this very turn.
    return configurationOf(main).voters.length <= 2 || isChangeInFlight(main) || role.transfer !== null
  }
}
