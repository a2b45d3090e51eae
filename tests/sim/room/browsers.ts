/**
 * Simulated browsers in a room with the app of counter.ts. Within one history, each number may be returned only once
 * (O1).
 */
import { ClusterClient } from '../../../shared/recovery/cluster-client.ts'
import { hasKnownLeader } from '../../../shared/host/hosted-nodes.ts'
import type { Millis, NodeId } from '../../../shared/host/ports.ts'
import { createSeededNode, storeFirstNode } from '../../../shared/supervisor/create-node.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import { AnswerTracker } from '../../../shared/room/answer-tracker.ts'
import { replicationOf, RoomReplica, type Rules } from '../../../shared/room/room-replica.ts'
import type { Loss } from '../../../shared/room/fork.ts'
import { packCall, type RoomAnswer } from '../../../shared/room/payload.ts'
import { roomRecoveryStrategy } from '../../../shared/room/recovery-strategy.ts'
import { RoomClock } from '../../../shared/room/room-clock.ts'
import { Scheduler } from '../../../shared/room/scheduler.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import { SimPage } from '../../../shared/sim/page.ts'
import { Browsers, FIRST } from '../recovery/browsers.ts'
import { observedBy } from './observed-strategy.ts'
import { addCommand, appWith, counterOf, START, type Move } from './counter.ts'
import { AnswerChecker, CommandChecker, DivergenceChecker, type ActiveMember } from './invariants.ts'

export const UNIQUE_ANSWERS = 'no two answers are the same number'

const COMPARE_EVERY: Millis = 250
/** A page submits no more commands while this many are pending. */
const WAITING_MAX = 20

export class RoomBrowsers extends Browsers {
  /** Set it before the room is created. */
  app: { readonly hasTasks: boolean; readonly historyLength?: number } = { hasTasks: false }
  /** Called before each page load, to decide whether the page is a screen. */
  screens: ((page: SimPage) => void) | undefined
  /** The sum of the losses that members have reported. */
  reported: Loss = { commands: 0, tasks: 0 }
  readonly #random = this.simulation.prng('app')
  readonly #schedulers = new WeakMap<SimPage, Scheduler>()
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

  submit(page: SimPage, name: Move, deck: string, ...size: [] | [bytes: number, filler: string]): void {
    page.deliver(() => {
      const id = `${name}${++this.#submitted}`
      this.simulation.trace(page.name, `gives ${id}`)
      void this.clientOf(page)?.submit(packCall({ name, argument: [id, deck, ...size], by: page.name, version: 1 }))
    })
  }

  submitAny(page: SimPage, prng: Prng, deck: string, moves: readonly Move[] = ['deal', 'draw', 'draw', 'wind']): void {
    if (prng.chance(0.55)) this.add(page)
    else this.submit(page, prng.pick(moves), deck)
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
    this.#schedulers.get(page)?.changed()
    this.commands.handleState(page, counterOf(this.clientOf(page)?.replica))
  }

  override died(page: SimPage): void {
    super.died(page)
    this.#schedulers.get(page)?.stop()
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
    this.screens?.(page)
    const clock = new RoomClock(() => page.clock.wall())
    const scheduler = new Scheduler(clock)
    const { people, handleClockFrame } = scheduler
    const [replication, rules] = [this.#replication, { ...this.#rulesWith(() => page.clock.wall()), clock, people }]
    const strategy = roomRecoveryStrategy(replication, rules, page.name, ({ commands, tasks }, isLost) => {
      this.simulation.trace(page.name, `merges a log, and loses ${commands} commands and ${tasks} tasks`)
      this.reported = { commands: this.reported.commands + commands, tasks: this.reported.tasks + tasks }
      this.#trackers.get(page)?.handleLoss(isLost)
    })
    const options = { ...page.options, replication, handleClockFrame }
    page.load(
      (changed) => new ClusterClient(options, observedBy(page, strategy), { changed }).begin(),
      (client) => {
        this.#clients.set(page, client)
        this.#schedulers.set(page, scheduler)
        if (this.app.hasTasks) scheduler.start(() => client, rules)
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
      if (client === null || client.isSwitching || page.isFrozen) return []
      const { cluster, main, routes } = client.host
      return [
        {
          page,
          cluster,
          replica: client.replica,
          peers: routes.peers.map(({ tab }) => tab),
          hasLeader: hasKnownLeader(main),
        },
      ]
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
    return replicationOf(
      1,
      { checksumEvery, sessions, historyLength: this.app.historyLength },
      this.app.hasTasks ? 2 : 1,
    )
  }

  #replicaWith(wall: Rules['wall']): RoomReplica {
    return new RoomReplica(this.#replication, this.#rulesWith(wall))
  }

  #rulesWith(wall: Rules['wall']): Rules {
    return { ...appWith(() => this.#random.below(2 ** 30), this.app.hasTasks), wall }
  }
}
