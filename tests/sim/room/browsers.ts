/** Simulated browsers in a room whose only command increments a counter. Within one history, each number may be returned only once (O1). */
import { ClusterClient } from '../../../shared/recovery/cluster-client.ts'
import { hasKnownLeader } from '../../../shared/host/hosted-nodes.ts'
import type { Millis, NodeId } from '../../../shared/host/ports.ts'
import { createSeededNode, storeFirstNode } from '../../../shared/supervisor/create-node.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import { AnswerTracker } from '../../../shared/room/answer-tracker.ts'
import { replicationOf, RoomReplica, type Rules } from '../../../shared/room/room-replica.ts'
import type { RoomAnswer } from '../../../shared/room/payload.ts'
import { roomRecoveryStrategy } from '../../../shared/room/recovery-strategy.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import { SimPage } from '../../../shared/sim/page.ts'
import { Browsers, FIRST } from '../recovery/browsers.ts'
import { addCommand, COMMANDS, counterOf, START } from './counter.ts'
import { AnswerChecker, CommandChecker, DivergenceChecker, type ActiveMember } from './invariants.ts'

export const UNIQUE_ANSWERS = 'no two answers are the same number'

const COMPARE_EVERY: Millis = 250
/** A page submits no more commands while this many are pending. */
const WAITING_MAX = 20

export class RoomBrowsers extends Browsers {
  readonly answers = new Set<unknown>()
  readonly commands = new CommandChecker(this.simulation, this.machines, () => this.#replicaWith(() => 0))
  readonly heldAnswers = new AnswerChecker(this.simulation)
  readonly #trackers = new WeakMap<SimPage, AnswerTracker>()
  readonly #divergence = new DivergenceChecker(this.simulation)
  readonly #clients = new WeakMap<SimPage, ClusterClient<RoomAnswer, RoomReplica>>()
  /** The commands whose callers are still waiting. */
  readonly #unanswered = new Map<string, SimPage>()
  #submitted = 0

  async createRoom(machine: SimMachine): Promise<void> {
    const tab = machine.newTab(null)
    const page = new SimPage(this, machine, tab)
    const { disk, clock } = page.options
    const state = this.#replicaWith(() => clock.wall())
    state.begin(START, Math.round(clock.wall()))
    this.simulation.answered()
    await storeFirstNode(page.options, { cluster: FIRST }, (identity) => createSeededNode(disk, identity, state))
    page.crash()
    this.open(machine, tab)
    this.#compareStates()
  }

  /** Submits the increment command in this page. */
  add(page: SimPage): void {
    page.deliver(() => {
      const client = this.clientOf(page)
      if (client === null || client.proposals.count >= WAITING_MAX) return
      const id = `c${++this.#submitted}`
      this.simulation.trace(page.name, `gives ${id} as ${client.proposals.session}.${client.proposals.nextSeq}`)
      this.#unanswered.set(id, page)
      void this.#trackers
        .get(page)!
        .submit(addCommand(id))
        .then((answer) => this.#answered(page, id, answer))
    })
  }

  /** Forces a new cluster in this page, as the app's `goOn` does. */
  forceNewCluster(page: SimPage): void {
    page.deliver(() => {
      const client = this.clientOf(page)
      if (client?.canForceNewCluster !== true) return
      this.simulation.trace(page.name, 'forces a new cluster')
      void client.forceNewCluster()
    })
  }

  clientOf(page: SimPage): ClusterClient<RoomAnswer, RoomReplica> | null {
    return this.#clients.get(page) ?? null
  }

  /** The commands of open pages that have no answer yet. */
  get unanswered(): readonly string[] {
    return [...this.#unanswered].filter(([, page]) => page.isAlive).map(([id]) => id)
  }

  /** The counter value that each page shows. */
  get counts(): readonly number[] {
    return this.pages.map((page) => counterOf(this.clientOf(page)?.replica).count)
  }

  override changed(page: SimPage, nodes: readonly RaftNode[]): void {
    super.changed(page, nodes)
    this.#trackers.get(page)?.check()
    this.commands.handleState(page, counterOf(this.clientOf(page)?.replica))
  }

  override died(page: SimPage): void {
    super.died(page)
    this.commands.handlePageGone(page)
  }

  override stopped(page: SimPage, node: NodeId): void {
    this.simulation.after(1, () => {
      const phase = this.clientOf(page)?.phase
      if (phase?.at !== 'stopped' || (this.restored > 0 && phase.why.why === 'copied')) return
      this.simulation.fail('no page stops', `${page.name} stopped ${node}: ${JSON.stringify(phase.why)}`)
    })
  }

  protected override load(page: SimPage): void {
    const [replication, rules] = [this.#replication, rulesWith(() => page.clock.wall())]
    page.load(
      (changed) =>
        new ClusterClient({ ...page.options, replication }, roomRecoveryStrategy(replication, rules, page.name), { changed }).begin(),
      (client) => {
        this.#clients.set(page, client)
        this.#trackers.set(
          page,
          new AnswerTracker({ client }, ({ argument }, before, after) =>
            this.heldAnswers.handleChange(page, String(argument), before, after),
          ),
        )
      },
    )
  }

  #compareStates(): void {
    const members = this.pages.flatMap((page): readonly ActiveMember[] => {
      const client = this.clientOf(page)
      if (client === null || client.isMoving || page.isFrozen) return []
      const { cluster, main, routes } = client.host
      return [{ page, cluster, replica: client.replica, peers: routes.peers.map(({ tab }) => tab), hasLeader: hasKnownLeader(main) }]
    })
    this.#divergence.check(members, this.restored > 0)
    this.simulation.after(COMPARE_EVERY, () => this.#compareStates())
  }

  #answered(page: SimPage, id: string, given: RoomAnswer): void {
    const [isRefused, answer] = given
    this.heldAnswers.handleAnswer(page, id, given)
    this.#unanswered.delete(id)
    if (isRefused === 1) return
    if (this.answers.has(answer)) this.simulation.fail(UNIQUE_ANSWERS, `${page.name} was given ${String(answer)}, too`)
    this.answers.add(answer)
  }

  get #replication(): ReturnType<typeof replicationOf> {
    const { checksumEvery, sessions } = this.profile
    return replicationOf(1, { checksumEvery, sessions })
  }

  #replicaWith(wall: Rules['wall']): RoomReplica {
    return new RoomReplica(this.#replication, rulesWith(wall))
  }
}

const rulesWith = (wall: Rules['wall']): Rules => ({ version: 1, commands: COMMANDS, wall })
