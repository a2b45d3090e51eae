/** A server that keeps the list encrypted. Its member runs only while a tab holds the log. */
import type { MachineId, Millis } from '../../../shared/host/ports.ts'
import type { KeepDecision } from '../../../shared/keeper/decision.ts'
import { STOP_WITHIN } from '../../../shared/keeper/headless-member.ts'
import { configurationOf } from '../../../shared/raft/node.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { Storage } from '../../../shared/sim/storage.ts'
import { asPersonId } from '../checkers/checked-browsers.ts'
import { SimHolder, type HolderEnvironment } from '../keeper/holder.ts'
import { SimKeeper, type KeeperEnvironment } from './keeper.ts'

interface Environment extends KeeperEnvironment, HolderEnvironment {
  reaches(from: number, to: number): boolean
}

/** The contents of the log at some moment. They include the keeper's machine id. */
export interface LogVersion {
  readonly id: MachineId
  readonly storage: Storage
}

const PROMOTED_WITHIN: Millis = 5_000

export class SimEncryptedKeeper extends SimKeeper {
  readonly #environment: Environment
  readonly #holder: SimHolder
  readonly #versions: LogVersion[] = []
  #lastHolder: SimPage | null = null
  #mayPromoteSince: Millis | null = null

  constructor(environment: Environment, machine: SimMachine) {
    super(environment, machine)
    this.#environment = environment
    this.#holder = new SimHolder(environment, {
      machine,
      isGranting: () => this.isReady && this.keeps,
      isConnected: (page) => this.isRunning && environment.reaches(page.machine, machine.index),
      startKeeper: (holder) => {
        this.wasRestored &&= holder === this.#lastHolder
        this.#lastHolder = holder
        super.open()
      },
      endKeeper: (keeper, isGraceful) => this.end(keeper, isGraceful),
    })
  }

  /** A prefix of the log, or a branch that an earlier rollback or Stop abandoned. Null if the server has no log. */
  earlierVersion(prng: Prng): LogVersion | null {
    if (!this.keeps || this.#versions.length === 0) return null
    return prng.pick(prng.chance(0.5) ? this.#versions.slice(-10) : this.#versions)
  }

  override apply(decision: KeepDecision): void {
    const { simulation } = this.#environment
    const hadLog = this.keeps
    super.apply(decision)
    if (this.keeps === hadLog) return
    if (this.keeps) {
      this.machine.id = asPersonId(simulation.randomId())
      this.#recordVersion()
    } else simulation.after(STOP_WITHIN, () => this.decision === decision && this.#holder.fence())
  }

  /** The server cannot open the list. */
  override open(): void {}

  /** The keeper never hands over at shutdown, because its holder only sees the socket close. */
  override shutDown(_isGraceful: boolean, onStopped: () => void): void {
    super.shutDown(false, onStopped)
  }

  override tick(): void {
    if (this.machine.pages.length > 0) this.#recordVersion()
    this.#checkHandover()
  }

  #recordVersion(): void {
    this.#versions.push({ id: this.machine.id, storage: this.machine.storage.copy('') })
  }

  /** After Stop, a keeper that is the only voter must promote a tab while its holder could vote (K48). */
  #checkHandover(): void {
    const { simulation } = this.#environment
    const holder = this.#holder.page
    const leader = this.machine.pages[0]?.nodes.find(({ role }) => role.name === 'leader')
    const { voters = [], learners = [] } = leader === undefined ? {} : configurationOf(leader)
    const couldVote =
      holder?.isFrozen === false && learners.some(({ node, votes }) => votes && node === holder.nodes[0]?.id)
    const mayPromote = !this.keeps && voters.length === 1 && couldVote
    this.#mayPromoteSince = mayPromote ? (this.#mayPromoteSince ?? simulation.now) : null
    if (this.#mayPromoteSince !== null && simulation.now - this.#mayPromoteSince >= PROMOTED_WITHIN) {
      simulation.fail('a stopped keeper hands over', `${this.name} has not promoted ${holder?.name}`)
    }
  }
}
