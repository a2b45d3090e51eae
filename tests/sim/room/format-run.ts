/**
 * One run of the format simulation: large commands and a large upgrade, while leaders fail, often between the parts of
 * a command.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import { isPart } from '../../../shared/raft/proposal.ts'
import type { Entry } from '../../../shared/raft/types.ts'
import { ClusterClient } from '../../../shared/recovery/cluster-client.ts'
import { formatOf } from '../../../shared/replica/levels.ts'
import type { Rules } from '../../../shared/room/command-runner.ts'
import { packCall, type RoomAnswer } from '../../../shared/room/payload.ts'
import { roomRecoveryStrategy } from '../../../shared/room/recovery-strategy.ts'
import { replicationOf, RoomReplica } from '../../../shared/room/room-replica.ts'
import { SimPage } from '../../../shared/sim/page.ts'
import { Simulation } from '../../../shared/sim/simulation.ts'
import { createSeededNode, storeFirstNode } from '../../../shared/supervisor/create-node.ts'
import type { RunResult } from '../harness/run-result.ts'
import { Browsers, FIRST } from '../recovery/browsers.ts'
import { observedBy } from './observed-strategy.ts'
import { profileOf } from '../recovery/run.ts'
import { runWorkload } from './run.ts'
import { COMMANDS, flawOf, START, upgrade, type Todos } from './todos.ts'

export interface FormatRunResult extends Pick<RunResult, 'seed' | 'violation' | 'answered'> {
  /** How many commands had only some of their parts agreed. */
  readonly interrupted: number
}

const BUDGET = 300_000
const PHASE_MS: Millis = 6_000
const SETTLE_MS: Millis = 90_000

const holdsPart = (entry: Entry | null | undefined): boolean =>
  entry?.body.type === 'command' && isPart(entry.body.command)

class TodoBrowsers extends Browsers {
  /** The app version that a page gets when it loads. */
  version = 1
  commandNames: readonly string[] = []
  killsLeft = 0
  readonly answered = new Set<string>()
  readonly interrupted = new Set<number>()
  readonly clients = new WeakMap<
    SimPage,
    { readonly client: ClusterClient<RoomAnswer, RoomReplica>; readonly version: number }
  >()
  readonly #choices = this.simulation.prng('commands')
  readonly #checked = new WeakSet<object>()
  /** The state at each index of each cluster. */
  readonly #states = new Map<string, string>()
  readonly #dying = new WeakSet<SimPage>()
  #submitted = 0

  async createRoom(): Promise<void> {
    const machine = this.newMachine()
    const tab = machine.newTab(null)
    const page = new SimPage(this, machine, tab)
    const replica = new RoomReplica(this.#replication, this.#rules(page))
    replica.begin(START, Math.round(page.clock.wall()))
    this.simulation.answered()
    await storeFirstNode(page.options, { cluster: FIRST }, (identity) =>
      createSeededNode(page.options.disk, identity, replica),
    )
    page.crash()
    this.open(machine, tab)
  }

  add(page: SimPage): void {
    page.deliver(() => {
      const { client, version } = this.clients.get(page) ?? {}
      if (client === undefined || version === undefined || client.proposals.count >= 2) return
      const [name, id] = [this.#choices.pick(this.commandNames), `c${++this.#submitted}`]
      void client.submit(packCall({ name, argument: id, by: page.name, version })).then(([isRefused, why]) => {
        if (isRefused === 1) this.simulation.fail('no command is refused', `${name} ${id}: ${why}`)
        this.answered.add(id)
      })
    })
  }

  override changed(page: SimPage, nodes: readonly RaftNode[]): void {
    super.changed(page, nodes)
    for (const node of nodes) this.#watchParts(page, node)
    const client = this.clients.get(page)?.client
    if (client === undefined || client.isSwitching || client.replica.lastApplied === 0) return
    const { value } = client.replica.leaderExecution.applied()
    if (this.#checked.has(value)) return
    this.#checked.add(value)
    const flaw = flawOf(value[0] as Todos, value[2])
    if (flaw !== null) {
      this.simulation.fail('each command and upgrade is applied once and whole', `${page.name}: ${flaw}`)
    }
    const [key, text] = [`${client.host.cluster} ${client.replica.lastApplied}`, JSON.stringify(value)]
    if ((this.#states.get(key) ?? text) !== text) {
      this.simulation.fail('members have the same state at the same index', key)
    }
    this.#states.set(key, text)
  }

  protected override load(page: SimPage): void {
    const [replication, rules] = [this.#replication, this.#rules(page)]
    const strategy = observedBy(page, roomRecoveryStrategy(replication, rules, page.name))
    page.load(
      (changed) => new ClusterClient({ ...page.options, replication }, strategy, { changed }).begin(),
      (client) => this.clients.set(page, { client, version: rules.version }),
    )
  }

  /** Crashes a leader that is sending parts, and counts the commands that this interrupts. */
  #watchParts(page: SimPage, { role, log, commitIndex }: RaftNode): void {
    if (role.name !== 'leader') return
    if (log.at(log.lastIndex)?.body.type === 'noop' && holdsPart(log.at(log.lastIndex - 1))) {
      this.interrupted.add(log.lastIndex)
    }
    if (this.killsLeft === 0 || this.#dying.has(page) || !holdsPart(log.at(commitIndex + 1))) return
    this.killsLeft--
    this.#dying.add(page)
    this.simulation.after(this.#choices.between(0, 60), () => page.isAlive && this.reload(page))
  }

  get #replication(): ReturnType<typeof replicationOf> {
    const { checksumEvery, sessions } = this.profile
    return replicationOf(this.version, { checksumEvery, sessions })
  }

  #rules(page: SimPage): Rules {
    return { version: this.version, commands: COMMANDS, upgrade, wall: () => page.clock.wall() }
  }
}

export async function runFormatSeed(seed: number): Promise<FormatRunResult> {
  const simulation = new Simulation({ seed, budget: BUDGET, trace: null })
  const [profile, prng] = [profileOf(seed), simulation.prng('people')]
  // Each message holds one part, so that followers receive a command bit by bit.
  const settings = {
    ...profile.settings,
    appendBytes: 17_000,
    appendsInFlight: 1,
    chunkBytes: 50_000,
    uncommittedMax: prng.pick([3, 1_000]),
  }
  const browsers = new TodoBrowsers(simulation, { ...profile, settings, restAfter: Infinity })
  const runPhase = async (names: readonly string[]): Promise<void> => {
    browsers.commandNames = names
    browsers.killsLeft = 2
    runWorkload(browsers, prng, simulation.now + PHASE_MS)
    await simulation.run(simulation.now + PHASE_MS)
  }
  void browsers.createRoom()
  await simulation.run(2_000)
  for (let k = 0; k < 2; k++) browsers.open(browsers.newMachine())
  await simulation.run(6_000)
  // With even seeds, the upgrade is the first change that needs format 2.
  await runPhase(seed % 2 === 0 ? ['editAndPush'] : Object.keys(COMMANDS))
  const isNeedless =
    seed % 2 === 0 && browsers.pages.some((page) => formatOf(browsers.clients.get(page)?.client.replica.level ?? 1) > 1)
  if (isNeedless) simulation.fail('a room with small changes stays at format 1', '')
  browsers.version = 2
  for (const page of browsers.pages) {
    simulation.after(prng.between(0, 3_000), () => page.isAlive && browsers.reload(page))
  }
  await runPhase(Object.keys(COMMANDS))
  await checkFinalState(browsers)
  return {
    seed,
    violation: simulation.violation,
    answered: browsers.answered.size,
    interrupted: browsers.interrupted.size,
  }
}

/** Heals everything, then checks that all pages reach the same upgraded state, which has every answered command. */
async function checkFinalState(browsers: TodoBrowsers): Promise<void> {
  const { simulation, network, machines } = browsers
  network.heal()
  for (const page of browsers.pages) page.thaw()
  for (const machine of machines) if (machine.pages.length === 0) browsers.open(machine, machine.tabs[0])
  const clients = () => browsers.pages.map((page) => browsers.clients.get(page)?.client)
  const isDone = (): boolean =>
    clients().every(
      (client) => client?.proposals.count === 0 && client.replica.leaderExecution.applied().value[2] === 2,
    ) && new Set(clients().map((client) => client!.replica.lastApplied)).size === 1
  const end = simulation.now + SETTLE_MS
  while (simulation.violation === null && !isDone() && simulation.now < end) {
    for (const page of browsers.pages) {
      if (browsers.clients.get(page)?.client.replica.isOutdated === true) browsers.add(page)
    }
    await simulation.run(simulation.now + 100)
  }
  if (simulation.violation !== null) return
  if (!isDone()) {
    return simulation.fail(
      'all reach the upgraded state',
      clients()
        .map((client) => client?.replica.lastApplied)
        .join(),
    )
  }
  for (const client of clients()) {
    const lost = [...browsers.answered].filter((id) => (client!.replica.agreed as Todos).runs[id] === undefined)
    if (lost.length > 0) simulation.fail('no answered command is lost', lost.join())
  }
}
