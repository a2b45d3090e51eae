/** Practice: a small cluster of whole tabs in virtual time. A seed and a person's actions decide everything that happens. */
import type { Millis, NodeId } from '../../../shared/host/ports.ts'
import { atClock, Recorder, shifted } from '../../../shared/host/trace-recorder.ts'
import { wordsOf } from '../../../shared/list-client/command-labels.ts'
import { LEVELS } from '../../../shared/limits.ts'
import { END, type Command } from '../../../shared/list/commands.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import type { Entry, Member, Configuration } from '../../../shared/raft/types.ts'
import { RecordingTimeline, blankPicture } from '../playback/timeline.ts'
import { portraitOf } from '../../../shared/trace/node-view.ts'
import type { UserAction, Event, NodeView, Recording, Participant } from '../../../shared/trace/types.ts'
import { packCommand } from '../../../shared/wire/commands.ts'
import { encodeRecord } from '../../../shared/wire/journal-record.ts'
import { Cluster } from '../../../shared/sim/cluster.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import { ROOM, type SimPage } from '../../../shared/sim/page.ts'
import type { Barrier, Station } from '../../../shared/sim/transport.ts'
import { Simulation, type Violation } from '../../../shared/sim/simulation.ts'
import { SETTINGS } from '../../../shared/host/settings.ts'
import { ORDINARY, type Profile } from '../../../shared/sim/parameters.ts'
import { FIRST_NAME } from '../../../shared/sim/client-history.ts'

/** Everything that decides what happens. */
export interface Practice {
  readonly seed: number
  readonly nodes: 4 | 5
  /** `paper`: no pre-vote, and a leader leads until it hears of a later term. `ours`: as in real tabs. */
  readonly rules: 'paper' | 'ours'
  /** The first node. It is a server that keeps the list, and the others are phones. */
  readonly keeper?: Participant
  /** In the order of time. */
  readonly deeds: readonly { readonly at: Millis; readonly deed: UserAction }[]
}

/** The people who take part. A practice of four has the first four. */
export const CREW: readonly Participant[] = ['Ana', 'Ben', 'Chi', 'Dov', 'Eve'].map((name) => {
  const id = name.toLowerCase()
  return { node: id, person: id, name }
})

/** The tabs open before the recording begins, which shows their election timers almost from the start. */
const OPENING_MS: Millis = 5
/** The world is simulated at least this far ahead, so that it is known which messages arrive. */
const AHEAD_MS: Millis = 100
/** A deed happens after all other events of its moment. */
const AFTERWARDS_MS: Millis = 0.001
const STEPS_MAX = 1_000_000
/** A17: of three phones in use, two vote. */
const BESIDE_KEEPER = 2
/** A phone answers for this long after it was put away. That is enough for the keeper to take its vote. */
const DROWSY_MS: Millis = 200

/**
 * Records what happens until `until`, and a little longer, so that messages under way are seen to arrive. The same practice always gives
 * the same recording.
 */
export async function recordPractice(practice: Practice, until: Millis): Promise<Recording> {
  const simulation = await PracticeSimulation.begin(practice)
  await simulation.runTo(until)
  return simulation.film.recording
}

/**
 * The same practice with these deeds added at the moment that a person looks at. Everything later is dropped, including deeds of that
 * very moment: those show a microsecond later, so the person has not seen them yet.
 */
export function withDeeds(practice: Practice, at: Millis, deeds: readonly UserAction[]): Practice {
  return { ...practice, deeds: [...practice.deeds.filter((before) => before.at < at), ...deeds.map((deed) => ({ at, deed }))] }
}

interface Fault {
  readonly slow: NodeId | null
  readonly barrier: Barrier
}

/** A running practice that can be continued. Its clock shows 0 when all tabs are open. */
export class PracticeSimulation {
  readonly practice: Practice
  /** Grows with every run. */
  readonly film: RecordingTimeline
  readonly #simulation: Simulation
  readonly #cluster: Cluster
  readonly #machines = new Map<NodeId, SimMachine>()
  readonly #recorder = new Recorder(wordsOf)
  /** The faults that are in effect. */
  #faults: readonly Fault[] = []

  private constructor(practice: Practice) {
    const { seed, nodes, rules, deeds, keeper } = practice
    this.practice = practice
    this.film = new RecordingTimeline({
      crew: [...(keeper ? [keeper] : []), ...CREW].slice(0, nodes),
      from: blankPicture(-OPENING_MS),
      events: [],
    })
    this.#simulation = new Simulation({ seed, budget: STEPS_MAX, trace: null })
    this.#cluster = new Cluster(this.#simulation, profileOf(rules), (transition, page, now) => {
      const clock = page.clock.now()
      this.#record(this.#recorder.hear(transition, clock), now - clock - OPENING_MS)
    })
    this.#openAll(this.film.crew)
    for (const { at, deed } of deeds) this.#simulation.at(at + OPENING_MS + AFTERWARDS_MS, () => this.#do(deed))
  }

  static async begin(practice: Practice): Promise<PracticeSimulation> {
    const begun = new PracticeSimulation(practice)
    await begun.#simulation.run(OPENING_MS)
    begun.film.foldTo(0)
    return begun
  }

  /** The broken law, if one was broken. That is a bug. The practice then stops. */
  get violation(): Violation | null {
    return this.#simulation.violation
  }

  /** The final state of each node, read from the node itself, to check the film. */
  get portraits(): ReadonlyMap<NodeId, NodeView> {
    const { pages } = this.#cluster
    const by = (page: SimPage): Millis => this.#simulation.now - page.clock.now() - OPENING_MS
    const portrait = (page: SimPage, node: RaftNode): NodeView => withoutGiven(atClock(portraitOf(node, wordsOf), by(page)))
    return new Map(pages.flatMap((page) => page.nodes.map((node) => [node.id, portrait(page, node)] as const)))
  }

  /** Simulates everything up to `at` and a little more. Going back is handled by the film. */
  async runTo(at: Millis): Promise<void> {
    const slowness = this.practice.deeds.reduce((sum, { deed }) => sum + (deed.do === 'slow' ? deed.by : 0), 0)
    const end = at + AHEAD_MS + slowness + OPENING_MS
    if (end > this.#simulation.now) await this.#simulation.run(end)
  }

  #record(events: readonly Event[], by: Millis): void {
    const seen = events.map((event) => (event.is === 'turn' ? { ...event, now: withoutGiven(event.now) } : event))
    this.film.add(seen.map((event) => shifted(event, by)))
  }

  /** The cluster exists already: five journals with a common configuration, and tabs that remember their nodes. */
  #openAll(crew: readonly Participant[]): void {
    const machines = crew.map(() => this.#cluster.newMachine())
    const members = crew.map(({ node }, k): Member => ({ node, machine: machines[k]!.id, levels: LEVELS, votes: true }))
    const { keeper } = this.practice
    if (keeper !== undefined) for (const [k, { node }] of crew.entries()) machines[k]!.isKeeper = node === keeper.node
    const voters = keeper === undefined ? members.length : BESIDE_KEEPER + 1
    const entries = givenEntries({ voters: members.slice(0, voters), learners: members.slice(voters) })
    for (const [k, { node }] of crew.entries()) {
      const machine = machines[k]!
      this.#machines.set(node, machine)
      this.#store(machine, node, entries, k === 0)
      const seat = machine.newTab(node)
      this.#simulation.at(0, () => this.#cluster.open(machine, seat))
    }
  }

  /** For the laws, a birth with entries means a new list. There is only one. */
  #store({ id, storage }: SimMachine, node: NodeId, entries: readonly Entry[], isFounder: boolean): void {
    const state = { term: 0, votedFor: null, commitIndex: entries.length } as const
    const identity = { node, machine: id, cluster: '0'.repeat(32), nonce: this.#simulation.randomId(), createdAt: 0 }
    const records = isFounder
      ? [encodeRecord(1, { kind: 'birth', incarnation: 1, ...identity, ...state, entries })]
      : [
          encodeRecord(1, { kind: 'birth', incarnation: 1, ...identity, ...state, commitIndex: 0, entries: [] }),
          encodeRecord(2, { kind: 'save', ...state, from: 1, entries }),
        ]
    storage.journals.set(node, new Map(records.map((record, k) => [k + 1, record])))
    storage.nodes.set(node, { node, room: ROOM, lastTerm: 0, lastIndex: entries.length, incarnation: 1, retired: false })
    for (const [k, record] of records.entries()) this.#cluster.landed(node, k + 1, record, k === 0)
  }

  #do(deed: UserAction): void {
    const isKept = this.practice.keeper !== undefined
    if (isKept && (deed.do === 'pause' || deed.do === 'resume' || deed.do === 'open')) this.#see(deed, deed.node)
    else this.#act(deed)
  }

  #act(deed: UserAction): void {
    this.#record([{ is: 'deed', deed, at: this.#simulation.now }], -OPENING_MS)
    const { network } = this.#cluster
    switch (deed.do) {
      case 'cut': {
        const [some, others] = [this.#stations(deed.some), this.#stations(deed.others)]
        return network.block(this.#begin(null, (from, to) => (some(from) && others(to)) || (others(from) && some(to))))
      }
      case 'mend':
        this.#lose(0)
        return this.#end(() => true)
      case 'slow': {
        const isSlow = this.#stations([deed.node])
        this.#end(({ slow }) => slow === deed.node)
        const barrier = this.#begin(deed.node, (from, to) => isSlow(from) || isSlow(to))
        return network.clog(barrier, deed.by)
      }
      case 'lose':
        return this.#lose(deed.share)
      case 'add':
        return this.#add(deed.node, deed.text)
      case 'pause':
      case 'resume':
      case 'crash':
      case 'leave':
      case 'open':
        return this.#doToTab(deed.do, deed.node)
    }
  }

  /** `slow` is the node that is slowed down. Null for a partition. */
  #begin(slow: NodeId | null, barrier: Barrier): Barrier {
    this.#faults = [...this.#faults, { slow, barrier }]
    return barrier
  }

  #end(isOver: (fault: Fault) => boolean): void {
    for (const fault of this.#faults.filter(isOver)) this.#cluster.network.free(fault.barrier)
    this.#faults = this.#faults.filter((fault) => !isOver(fault))
  }

  #doToTab(what: 'pause' | 'resume' | 'crash' | 'leave' | 'open', node: NodeId): void {
    const machine = this.#machines.get(node)
    const seat = machine?.tabs[0]
    if (machine === undefined || seat === undefined) return
    if (what === 'open' && seat.page === null) this.#cluster.open(machine, seat)
    else if (what === 'pause') seat.page?.freeze()
    else if (what === 'resume') seat.page?.thaw()
    else if (what === 'leave' || what === 'crash') {
      if (what === 'leave') seat.page?.leave()
      else seat.page?.crash()
      // A crashed node does not report its own end.
      this.#record([{ is: 'gone', node, at: this.#simulation.now }], -OPENING_MS)
    }
  }

  /** Beside a keeper, a phone says that nobody sees it, and then falls asleep. When it is in use again, it says that, too. */
  #see(deed: UserAction, node: NodeId): void {
    const seat = this.#machines.get(node)?.tabs[0]
    if (seat === undefined) return
    seat.isHidden = deed.do === 'pause'
    if (deed.do !== 'pause') this.#act(deed)
    else this.#simulation.after(DROWSY_MS, () => seat.isHidden === true && seat.page?.isFrozen === false && this.#act(deed))
    const { page } = seat
    page?.deliver(() => page.client?.host.announce())
  }

  /** Nobody can type in a tab that is not running. */
  #add(node: NodeId, text: string): void {
    const page = this.#machines.get(node)?.pages[0]
    const proposals = page?.client?.proposals
    if (page === undefined || page.isFrozen || proposals === undefined) return
    const command: Command = { type: 'add', after: END, text }
    const header = { session: proposals.session, seq: proposals.nextSeq, settled: 0 }
    this.#record(this.#recorder.ask(node, { header, bytes: packCommand(command) }, this.#simulation.now), -OPENING_MS)
    this.#cluster.clients.submit(page, command)
  }

  #lose(loss: number): void {
    const { profile } = this.#cluster
    this.#cluster.profile = { ...profile, network: { ...profile.network, loss } }
  }

  #stations(nodes: readonly NodeId[]): (station: Station) => boolean {
    const machines = new Set(nodes.map((node) => this.#machines.get(node)?.index))
    return ({ machine }) => machines.has(machine)
  }
}

// The network, disks and timing of a practice.

/** No random faults, and a latency of about ten milliseconds. */
function profileOf(rules: 'paper' | 'ours'): Profile {
  const isPaper = rules === 'paper'
  return {
    settings: isPaper ? { ...SETTINGS, checkQuorum: Infinity, preVote: false } : SETTINGS,
    network: {
      delayMin: 7,
      delayMax: 10,
      // With these hints, the others would campaign before any timeout expires.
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
  }
}

// The entries with which every practice begins. Nobody who watches did them, so practice shows its logs without them: empty at first.

/** In term 0, so that the first election has term 1. */
function givenEntries(configuration: Configuration): readonly Entry[] {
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

const GIVEN = givenEntries({ voters: [], learners: [] }).length

/** The first entry after the given ones has index 1. */
function withoutGiven<T extends Partial<NodeView>>(portrait: T): T {
  const { log, commitIndex } = portrait
  const rest = log && { first: Math.max(1, log.first - GIVEN), cells: log.cells.slice(Math.max(0, GIVEN + 1 - log.first)) }
  return {
    ...portrait,
    ...(rest === undefined ? {} : { log: rest }),
    ...(commitIndex === undefined ? {} : { commitIndex: Math.max(0, commitIndex - GIVEN) }),
  }
}
