/**
 * The simulation behind practice: a small cluster of full-stack tabs in virtual time, fully determined by a seed and
 * the user's actions.
 */
import type { Millis, NodeId } from '../../../shared/host/ports.ts'
import { atClock, shifted } from '../../../shared/host/trace-recorder.ts'
import { commandLabel } from '../../../shared/list-client/command-labels.ts'
import { LEVELS } from '../../../shared/limits.ts'
import { END, type Command } from '../../../shared/list/commands.ts'
import type { RaftNode, Settings } from '../../../shared/raft/node.ts'
import type { Entry, Member, Configuration } from '../../../shared/raft/types.ts'
import { RecordingTimeline, blankFrame } from '../playback/timeline.ts'
import { DetailedRecorder } from './detailed-recorder.ts'
import { nodeViewOf } from '../../../shared/trace/node-view.ts'
import type { UserAction, Event, NodeView, Recording, Participant } from '../../../shared/trace/types.ts'
import { packCommand } from '../../../shared/wire/commands.ts'
import { encodeRecord } from '../../../shared/wire/journal-record.ts'
import { Cluster } from '../../../shared/sim/cluster.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import { ROOM, type SimPage } from '../../../shared/sim/page.ts'
import type { Barrier, Endpoint } from '../../../shared/sim/transport.ts'
import { Simulation, type Violation } from '../../../shared/sim/simulation.ts'
import { SETTINGS } from '../../../shared/host/settings.ts'
import { ORDINARY, type Profile } from '../../../shared/sim/parameters.ts'
import { FIRST_NAME } from '../../../shared/sim/client-history.ts'

/** How a scenario's cluster differs from the usual one. */
export interface ClusterSetup {
  /** Overrides the settings that the rules give, such as `appendBytes` or `logTail`. */
  readonly settings?: Partial<Settings>
  /** A node takes a snapshot after this many bytes of log, or as many as its last snapshot had if that is more. */
  readonly snapshotAfter?: number
  /** The last participant is not a member, and has an empty log. Its tab is closed until an `open` action. */
  readonly hasNewcomer?: boolean
}

/** All inputs of a practice run. */
export interface Practice {
  readonly seed: number
  readonly nodes: 4 | 5
  /** `paper`: no pre-vote, check-quorum or follower commit, as in the Raft paper. `ours`: the settings of real tabs. */
  readonly rules: 'paper' | 'ours'
  /** If set, the first node is this keeper, and the others are phones. */
  readonly keeper?: Participant
  readonly setup?: ClusterSetup
  /** The user's actions, in time order. */
  readonly actions: readonly { readonly at: Millis; readonly action: UserAction }[]
}

/** The simulated participants. A four-node practice uses the first four. */
export const PARTICIPANTS: readonly Participant[] = ['Ana', 'Ben', 'Chi', 'Dov', 'Eve'].map((name) => {
  const id = name.toLowerCase()
  return { node: id, person: id, name }
})

/** The tabs open this long before the recording begins, so their election timers are shown almost from the start. */
const OPENING_MS: Millis = 5
/** The simulation runs at least this far ahead of playback, to know which messages will arrive. */
const AHEAD_MS: Millis = 100
/** A user action is delayed by this much, so that it follows all other events of its time. */
const AFTERWARDS_MS: Millis = 0.001
const STEPS_MAX = 1_000_000
/** A17: the number of phones that vote beside the keeper, out of three in use. */
const VOTING_PHONES = 2
/** A phone keeps answering for this long after it is hidden, which is enough for the keeper to demote it. */
const SLEEP_DELAY_MS: Millis = 200

/**
 * Records a practice up to `until` and a little beyond, so that messages in flight are seen to arrive. Deterministic
 * for a given `practice`.
 */
export async function recordPractice(practice: Practice, until: Millis): Promise<Recording> {
  const simulation = await PracticeSimulation.begin(practice)
  await simulation.runTo(until)
  return simulation.timeline.recording
}

/**
 * Returns the practice with `actions` added at the displayed time `at`. Drops all later actions and those at exactly
 * `at`: they take effect a microsecond later, so the user has not seen them yet.
 */
export function withActions(practice: Practice, at: Millis, actions: readonly UserAction[]): Practice {
  return {
    ...practice,
    actions: [...practice.actions.filter((before) => before.at < at), ...actions.map((action) => ({ at, action }))],
  }
}

interface Fault {
  readonly slow: NodeId | null
  readonly barrier: Barrier
}

/** A practice run that can be advanced incrementally. Its clock reads 0 when all tabs are open. */
export class PracticeSimulation {
  readonly practice: Practice
  /** Grows with every call of `runTo`. */
  readonly timeline: RecordingTimeline
  readonly #simulation: Simulation
  readonly #cluster: Cluster
  readonly #machines = new Map<NodeId, SimMachine>()
  readonly #recorder = new DetailedRecorder(commandLabel, BOOTSTRAP_COUNT)
  /** The faults that are in effect. */
  #faults: readonly Fault[] = []

  private constructor(practice: Practice) {
    const { seed, nodes, actions, keeper } = practice
    this.practice = practice
    this.timeline = new RecordingTimeline({
      crew: [...(keeper ? [keeper] : []), ...PARTICIPANTS].slice(0, nodes),
      from: blankFrame(-OPENING_MS),
      events: [],
    })
    this.#simulation = new Simulation({ seed, budget: STEPS_MAX, trace: null })
    this.#cluster = new Cluster(this.#simulation, profileOf(practice), (transition, page, now) => {
      const clock = page.clock.now()
      this.#record(this.#recorder.handleTransition(transition, clock), now - clock - OPENING_MS)
    })
    this.#openAll(this.timeline.participants)
    for (const { at, action } of actions) this.#simulation.at(at + OPENING_MS + AFTERWARDS_MS, () => this.#do(action))
  }

  static async begin(practice: Practice): Promise<PracticeSimulation> {
    const begun = new PracticeSimulation(practice)
    await begun.#simulation.run(OPENING_MS)
    begun.timeline.foldTo(0)
    return begun
  }

  /** The violated invariant, if any. A violation is a bug, and stops the simulation. */
  get violation(): Violation | null {
    return this.#simulation.violation
  }

  /** Each node's current state, read directly from the node, to check the timeline against. */
  get nodeViews(): ReadonlyMap<NodeId, NodeView> {
    const { pages } = this.#cluster
    const by = (page: SimPage): Millis => this.#simulation.now - page.clock.now() - OPENING_MS
    const view = (page: SimPage, node: RaftNode): NodeView => ({
      ...withoutBootstrap(atClock(nodeViewOf(node, commandLabel), by(page))),
      ...this.#recorder.detailsOf(node),
    })
    return new Map(pages.flatMap((page) => page.nodes.map((node) => [node.id, view(page, node)] as const)))
  }

  /** Simulates up to `at` and a little beyond. Seeking backwards is handled by the timeline. */
  async runTo(at: Millis): Promise<void> {
    const slowness = this.practice.actions.reduce((sum, { action }) => sum + (action.do === 'slow' ? action.by : 0), 0)
    const end = at + AHEAD_MS + slowness + OPENING_MS
    if (end > this.#simulation.now) await this.#simulation.run(end)
  }

  #record(events: readonly Event[], by: Millis): void {
    const seen = events.map((event) => (event.is === 'turn' ? { ...event, now: withoutBootstrap(event.now) } : event))
    this.timeline.add(seen.map((event) => shifted(event, by)))
  }

  /** Starts from an existing cluster: journals with a common configuration, and tabs that remember their nodes. */
  #openAll(participants: readonly Participant[]): void {
    const machines = participants.map(() => this.#cluster.newMachine())
    const { keeper, setup } = this.practice
    const members = participants
      .slice(0, setup?.hasNewcomer === true ? -1 : undefined)
      .map(({ node }, k): Member => ({ node, machine: machines[k]!.id, levels: LEVELS, votes: true }))
    if (keeper !== undefined) {
      for (const [k, { node }] of participants.entries()) machines[k]!.isKeeper = node === keeper.node
    }
    const voters = keeper === undefined ? members.length : VOTING_PHONES + 1
    const entries = bootstrapEntries({ voters: members.slice(0, voters), learners: members.slice(voters) })
    for (const [k, { node }] of participants.entries()) {
      const machine = machines[k]!
      this.#machines.set(node, machine)
      const isMember = k < members.length
      this.#store(machine, node, isMember ? entries : [], k === 0)
      const tab = machine.newTab(node)
      if (isMember) this.#simulation.at(0, () => this.#cluster.open(machine, tab))
    }
  }

  /**
   * Writes a node's journal. The safety checker takes a `birth` record with entries as a new cluster, so only the first
   * node gets one.
   */
  #store({ id, storage }: SimMachine, node: NodeId, entries: readonly Entry[], isCreator: boolean): void {
    const state = { term: 0, votedFor: null, commitIndex: entries.length } as const
    const identity = { node, machine: id, cluster: '0'.repeat(32), nonce: this.#simulation.randomId(), createdAt: 0 }
    const records = isCreator
      ? [encodeRecord(1, { kind: 'birth', incarnation: 1, ...identity, ...state, entries })]
      : [
          encodeRecord(1, { kind: 'birth', incarnation: 1, ...identity, ...state, commitIndex: 0, entries: [] }),
          encodeRecord(2, { kind: 'save', ...state, from: 1, entries }),
        ]
    storage.journals.set(node, new Map(records.map((record, k) => [k + 1, record])))
    storage.nodes.set(node, {
      node,
      room: ROOM,
      lastTerm: 0,
      lastIndex: entries.length,
      incarnation: 1,
      retired: false,
    })
    for (const [k, record] of records.entries()) this.#cluster.landed(node, k + 1, record, k === 0)
  }

  #do(action: UserAction): void {
    const { keeper } = this.practice
    const isVisibility = action.do === 'pause' || action.do === 'resume' || action.do === 'open'
    if (isVisibility && keeper !== undefined && action.node !== keeper.node) {
      this.#changeVisibility(action, action.node)
    } else this.#act(action)
  }

  #act(action: UserAction): void {
    this.#record([{ is: 'deed', deed: action, at: this.#simulation.now }], -OPENING_MS)
    const { network } = this.#cluster
    switch (action.do) {
      case 'cut': {
        const [some, others] = [this.#endpoints(action.some), this.#endpoints(action.others)]
        return network.block(
          this.#addFault(null, (from, to) => (some(from) && others(to)) || (others(from) && some(to))),
        )
      }
      case 'mend':
        this.#lose(0)
        return this.#endFaults(() => true)
      case 'slow': {
        const isSlow = this.#endpoints([action.node])
        this.#endFaults(({ slow }) => slow === action.node)
        const barrier = this.#addFault(action.node, (from, to) => isSlow(from) || isSlow(to))
        return network.clog(barrier, action.by)
      }
      case 'lose':
        return this.#lose(action.share)
      case 'add':
        return this.#add(action.node, action.text)
      case 'pause':
      case 'resume':
      case 'crash':
      case 'leave':
      case 'open':
        return this.#doToTab(action.do, action.node)
    }
  }

  /** Registers a network fault. `slow` is the slowed node, or null for a partition. */
  #addFault(slow: NodeId | null, barrier: Barrier): Barrier {
    this.#faults = [...this.#faults, { slow, barrier }]
    return barrier
  }

  #endFaults(isOver: (fault: Fault) => boolean): void {
    for (const fault of this.#faults.filter(isOver)) this.#cluster.network.free(fault.barrier)
    this.#faults = this.#faults.filter((fault) => !isOver(fault))
  }

  #doToTab(what: 'pause' | 'resume' | 'crash' | 'leave' | 'open', node: NodeId): void {
    const machine = this.#machines.get(node)
    const tab = machine?.tabs[0]
    if (machine === undefined || tab === undefined) return
    if (what === 'open' && tab.page === null) this.#cluster.open(machine, tab)
    else if (what === 'pause') tab.page?.freeze()
    else if (what === 'resume') tab.page?.thaw()
    else if (what === 'leave' || what === 'crash') {
      if (what === 'leave') tab.page?.leave()
      else tab.page?.crash()
      // A crashed node does not report its own end.
      this.#record([{ is: 'gone', node, at: this.#simulation.now }], -OPENING_MS)
    }
  }

  /**
   * With a keeper, a phone announces that it is hidden before it falls asleep, and announces itself again when it
   * wakes.
   */
  #changeVisibility(action: UserAction, node: NodeId): void {
    const tab = this.#machines.get(node)?.tabs[0]
    if (tab === undefined) return
    tab.isHidden = action.do === 'pause'
    if (action.do !== 'pause') this.#act(action)
    else {
      this.#simulation.after(
        SLEEP_DELAY_MS,
        () => tab.isHidden === true && tab.page?.isFrozen === false && this.#act(action),
      )
    }
    const { page } = tab
    page?.deliver(() => page.client?.host.announce())
  }

  /** Adds an item, unless the tab is closed or frozen. */
  #add(node: NodeId, text: string): void {
    const page = this.#machines.get(node)?.pages[0]
    const proposals = page?.client?.proposals
    if (page === undefined || page.isFrozen || proposals === undefined) return
    const command: Command = { type: 'add', after: END, text }
    const header = { session: proposals.session, seq: proposals.nextSeq, settled: 0 }
    this.#record(
      this.#recorder.recordCommand(node, { header, bytes: packCommand(command) }, this.#simulation.now),
      -OPENING_MS,
    )
    this.#cluster.clients.submit(page, command)
  }

  #lose(loss: number): void {
    const { profile } = this.#cluster
    this.#cluster.profile = { ...profile, network: { ...profile.network, loss } }
  }

  #endpoints(nodes: readonly NodeId[]): (endpoint: Endpoint) => boolean {
    const machines = new Set(nodes.map((node) => this.#machines.get(node)?.index))
    return ({ machine }) => machines.has(machine)
  }
}

// The network, disks and timing of a practice.

/** A simulation profile with no random faults and a latency of about ten milliseconds. */
function profileOf({ rules, setup = {} }: Practice): Profile {
  const isPaper = rules === 'paper'
  return {
    settings: {
      ...SETTINGS,
      ...(isPaper && { checkQuorum: Infinity, preVote: false, followerCommit: false }),
      ...setup.settings,
    },
    network: {
      delayMin: 7,
      delayMax: 10,
      // With hints about closed tabs, nodes would campaign before any timeout expires.
      tellsWhoLeft: !isPaper,
      handshake: [0.1, 0.2],
      loss: 0,
      duplicate: 0,
      reorder: 0,
      reorderMax: 0,
      spike: 0,
      spikeMax: 0,
      farewellLoss: 0,
      farewellCut: 0,
    },
    disk: { saveMin: 1, saveMax: 2, slow: 0, slowMax: 0, failure: 0, lost: 0.5, late: 0.25 },
    clock: { drift: 0, rounding: 0 },
    machinesMax: 5,
    pagesMax: 1,
    arrivals: 0,
    quiet: 0,
    chaos: 0,
    isAtLeaders: false,
    faultEvery: Infinity,
    commandEvery: Infinity,
    ...ORDINARY,
    snapshotAfter: setup.snapshotAfter ?? ORDINARY.snapshotAfter,
  }
}

// The bootstrap entries of every practice. The user did not cause them, so they are hidden and the logs appear empty at
// first.

/** The entries have term 0, so that the first election has term 1. */
function bootstrapEntries(configuration: Configuration): readonly Entry[] {
  const naming = {
    header: { session: 'list', seq: 1, settled: 0 },
    bytes: packCommand({ type: 'rename', name: FIRST_NAME }),
  }
  const bodies: readonly Entry['body'][] = [
    { type: 'configuration', configuration },
    { type: 'level', level: LEVELS.max },
    { type: 'command', command: naming },
  ]
  return bodies.map((body, offset) => ({ index: offset + 1, term: 0, time: 0, body }))
}

const BOOTSTRAP_COUNT = bootstrapEntries({ voters: [], learners: [] }).length

/** Hides the bootstrap entries from a node view, so that the first entry after them has index 1. */
function withoutBootstrap<T extends Partial<NodeView>>(view: T): T {
  const { log, commitIndex } = view
  const rest = log && {
    first: Math.max(1, log.first - BOOTSTRAP_COUNT),
    cells: log.cells.slice(Math.max(0, BOOTSTRAP_COUNT + 1 - log.first)),
  }
  return {
    ...view,
    ...(rest === undefined ? {} : { log: rest }),
    ...(commitIndex === undefined ? {} : { commitIndex: Math.max(0, commitIndex - BOOTSTRAP_COUNT) }),
  }
}
