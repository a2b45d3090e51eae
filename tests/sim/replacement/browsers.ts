/** Simulated browsers whose list may get new links. Each link has its own network, as it has its own signaling room. */
import type { Submitted } from '../../../shared/host/proposals.ts'
import { commandId, type Command, type CommandResult } from '../../../shared/list/commands.ts'
import type { AppliedCommand } from '../../../shared/list-client/applied-reporter.ts'
import { createListNode } from '../../../shared/list-client/create-list.ts'
import { ListClient, type ListClientEvents } from '../../../shared/list-client/list-client.ts'
import type { ListReplica } from '../../../shared/list-client/list-replica.ts'
import { predecessorsAfter, storeSuccessor } from '../../../shared/list-client/successor.ts'
import { mayFollow } from '../../../shared/list-client/withheld-changes.ts'
import { SESSIONS } from '../../../shared/limits.ts'
import { SimMachine } from '../../../shared/sim/machine.ts'
import { Network } from '../../../shared/sim/network.ts'
import { OrderChecker } from '../../../shared/sim/order-checker.ts'
import { SimPage, type BrowserTab, type PageOwner } from '../../../shared/sim/page.ts'
import { SimMarkerServer } from '../../../shared/sim/signaling.ts'
import { Simulation, type Trace } from '../../../shared/sim/simulation.ts'
import type { Barrier, Endpoint } from '../../../shared/sim/transport.ts'
import { storeFirstNode } from '../../../shared/supervisor/create-node.ts'
import type { SupervisorOptions } from '../../../shared/supervisor/options.ts'
import { splitRecords } from '../../../shared/supervisor/records.ts'
import { packCommand, unpackCommand } from '../../../shared/wire/commands.ts'
import { keysOf } from '../../../shared/wire/keys.ts'
import { createSecret } from '../../../shared/wire/share-link.ts'
import { FIRST } from '../recovery/browsers.ts'
import { Authors } from '../checkers/authors.ts'
import { profileOf } from '../recovery/run.ts'

export class LinkBrowsers implements PageOwner {
  readonly simulation: Simulation
  readonly server: SimMarkerServer
  readonly profile: PageOwner['profile']
  readonly settings: PageOwner['settings']
  readonly prng: PageOwner['prng']
  readonly transition = undefined
  readonly machines: SimMachine[] = []
  /** Every secret that was generated, with the secret of the list in which that happened. */
  readonly parents = new Map<string, string | null>()
  readonly first: string
  /** Whether the pages believe that a server keeps their list. */
  isKept = false
  events: ListClientEvents = {}
  /** Called with the state of a page that stores a successor. */
  handleSuccessor: (state: ListReplica) => void = () => {}
  /** The texts that were shown as agreed or stored in an outbox, so that they must not be lost. */
  readonly durable = new Set<string>()
  readonly network: PageOwner['network'] = {
    transport: (endpoint) => {
      if (!(endpoint instanceof SimPage)) throw new Error('only pages use this network')
      return this.#networkOf(this.secretOf(endpoint.seat)).transport(endpoint)
    },
    updateLinks: () => this.#networks.forEach((network) => network.updateLinks()),
  }
  readonly authors: Authors
  readonly #order: OrderChecker
  readonly #networks = new Map<string, Network>()
  /** The secrets that were generated to replace a link, as opposed to those of independent copies. */
  readonly #successors = new Set<string>()
  readonly #barriers = new Set<Barrier>()
  readonly #secrets = new Map<BrowserTab, string>()
  /** For each page that knows of a replacement, the number of machines that existed when it learned of it. */
  readonly #machinesAtReplacement = new Map<Endpoint, number>()

  constructor(seed: number, trace: Trace | null = null) {
    this.simulation = new Simulation({ seed, budget: 300_000, trace })
    this.#order = new OrderChecker(this.simulation)
    this.authors = new Authors(this.simulation, 'Shopping')
    this.server = new SimMarkerServer(this.simulation)
    this.profile = { ...profileOf(seed), sessions: SESSIONS }
    this.settings = this.profile.settings
    this.prng = { clock: this.simulation.prng('clock'), disk: this.simulation.prng('disk') }
    this.first = this.#newSecret(null)
  }

  get pages(): readonly SimPage[] {
    return this.machines.flatMap(({ pages }) => pages)
  }

  secretOf(tab: BrowserTab): string {
    return this.#secrets.get(tab) ?? this.first
  }

  /** The secrets of the successors that some browser stores. */
  get created(): readonly string[] {
    return [...this.parents.keys()].filter(
      (secret) =>
        this.#successors.has(secret) && this.machines.some(({ storage }) => storage.lists.has(keysOf(secret).room)),
    )
  }

  /** True if `secret` is `ancestor`, or was generated in a list that descends from it. */
  descends(secret: string | null, ancestor: string): boolean {
    return secret !== null && (secret === ancestor || this.descends(this.parents.get(secret) ?? null, ancestor))
  }

  newMachine(): SimMachine {
    const machine = new SimMachine(this.simulation, this.machines.length, { rate: 1, rounding: 0, wallOffset: 0 })
    this.machines.push(machine)
    return machine
  }

  pass(ms: number, isDone?: () => boolean): Promise<void> {
    this.simulation.after(0, () => this.simulation.answered())
    return this.simulation.run(this.simulation.now + ms, isDone)
  }

  /** Creates the list on a new machine, and returns a tab that has it open. */
  async createList(): Promise<BrowserTab> {
    const machine = this.newMachine()
    const page = new SimPage(this, machine, machine.newTab(null))
    const options = { ...page.options, room: keysOf(this.first).room }
    void storeFirstNode(options, { cluster: FIRST }, (identity) =>
      createListNode(options.disk, identity, 'Shopping', 'first'),
    )
    await this.pass(1_000)
    page.crash()
    return this.open(machine, this.first, page.seat)
  }

  /** Stores a list on a new machine that claims to continue the first one, with any state. Returns its secret. */
  async claimSuccession(state: ListReplica): Promise<string> {
    const machine = this.newMachine()
    const page = new SimPage(this, machine, machine.newTab(null))
    const secret = this.#newSecret(null)
    void storeSuccessor(page.options, state, secret, predecessorsAfter(state, this.first, secret))
    await this.pass(1_000)
    page.crash()
    this.open(machine, secret, page.seat)
    await this.pass(2_000)
    return secret
  }

  /** Opens a link in a tab, after closing the tab's page. */
  open(machine: SimMachine, secret: string, tab: BrowserTab = machine.newTab(null)): BrowserTab {
    tab.page?.leave()
    if (this.secretOf(tab) !== secret) tab.remembered = null
    this.#secrets.set(tab, secret)
    this.simulation.trace(tab.name, `user opens link ${[...this.parents.keys()].indexOf(secret)}`)
    const page = (tab.page = new SimPage(this, machine, tab))
    const options = Object.assign(page.options, this.#optionsOf(page, secret))
    const server = this.server.connect(page)
    const link = { secret, server, createSecret: () => this.#newSecret(secret), isKept: () => this.isKept }
    const record = { room: options.room, secret, name: '', visitedAt: 0, items: 0, pending: 0, agreedAt: null }
    const applied = (one: AppliedCommand): void => {
      this.events.applied?.(one)
      this.authors.handleApplied(page, one)
      if (one.command.type === 'skip') return
      this.#order.applied(commandId(one.session, one.seq), one.index, `${secret} ${page.client?.host.cluster}`)
    }
    this.#order.opened(page)
    page.load(
      (changed) =>
        options.registry
          .putList(record)
          .then(() =>
            ListClient.open(options, changed, { ...this.authors.eventsOf(page), ...this.events, applied }, link),
          ),
      (client) => (page.client = client),
    )
    return tab
  }

  add({ page }: BrowserTab, text: string, after: string | null = null): void {
    this.simulation.answered()
    if (page === null || page.client === null) return
    void this.submit(page, { type: 'add', after, text }).result.then(({ ok }) => ok && this.durable.add(text))
  }

  /** The page must have loaded. */
  submit(page: SimPage, command: Command): Submitted<CommandResult> {
    this.simulation.answered()
    const submitted = page.client!.enqueue(packCommand(command))! // The command is short.
    this.#order.made(page, commandId(submitted.session, submitted.seq))
    return submitted
  }

  /** Cuts the machine off from all others. Returns a function that reconnects it. */
  isolate({ index }: SimMachine): () => void {
    const barrier: Barrier = (from, to) => (from.machine === index) !== (to.machine === index)
    this.#barriers.add(barrier)
    for (const network of this.#networks.values()) network.block(barrier)
    const reconnect = this.server.isolate(index)
    return () => {
      reconnect()
      this.#barriers.delete(barrier)
      for (const network of this.#networks.values()) network.free(barrier)
    }
  }

  landed(place: string, _number: number, record: Uint8Array): void {
    this.#checkForSecrets(record, `the journal of ${place}`)
  }

  commandStored(_session: string, _seq: number, bytes: Uint8Array): void {
    const read = unpackCommand(bytes)
    const { text } = (read.ok ? read.value : {}) as { readonly text?: string }
    if (text !== undefined) this.durable.add(text)
  }

  changed(page: SimPage): void {
    this.#order.checkShown(page)
    this.authors.check(page)
    this.#order.awaitConsent(awaitingConsent(page))
    if (clientOf(page.seat)?.link.isReplaced === true && !this.#machinesAtReplacement.has(page)) {
      this.#machinesAtReplacement.set(page, this.machines.length)
    }
  }

  stopped(page: SimPage, node: string): void {
    this.simulation.after(1, () => {
      const phase = page.client?.phase
      if (phase?.at === 'stopped') {
        this.simulation.fail('no page stops', `${page.name} stopped ${node}: ${JSON.stringify(phase.why)}`)
      }
    })
  }

  died(page: SimPage): void {
    this.#order.left(page)
  }

  retired(): void {}
  settled(): void {}
  crashAtSave(): void {}

  #newSecret(parent: string | null): string {
    const prng = this.simulation.prng(`secret ${this.parents.size}`)
    const secret = createSecret(Uint8Array.from({ length: 16 }, () => prng.below(256)))
    this.parents.set(secret, parent)
    return secret
  }

  #networkOf(secret: string): Network {
    const known = this.#networks.get(secret)
    if (known !== undefined) return known
    const network = new Network(
      this.simulation,
      () => this.profile.network,
      (from, to, frame) => this.#sent(from, to, frame),
    )
    for (const barrier of this.#barriers) network.block(barrier)
    this.#networks.set(secret, network)
    return network
  }

  #sent(from: Endpoint, to: Endpoint, frame: Uint8Array): void {
    this.#checkForSecrets(frame, `a frame of ${from.name}`)
    const known = this.#machinesAtReplacement.get(from)
    if (known !== undefined && (to.machine >= known || this.machines[to.machine]!.storage.journals.size === 0)) {
      this.simulation.fail(
        'a newcomer gets nothing from a member that knows of the replacement',
        `${from.name} sent to ${to.name}`,
      )
    }
  }

  #checkForSecrets(bytes: Uint8Array, where: string): void {
    const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
    for (const secret of this.parents.keys()) {
      if (buffer.includes(secret) || buffer.includes(Buffer.from(secret, 'base64url'))) {
        this.simulation.fail('no secret is sent or logged', where)
      }
    }
  }

  /** The page's options for the list with this secret, with ports that the checkers observe. */
  #optionsOf({ options, name, machine, seat }: SimPage, secret: string): SupervisorOptions {
    const { registry, transport } = options
    const setHello = transport.setHello.bind(transport)
    transport.setHello = (hello, canWait) => {
      this.#checkForSecrets(hello, `the HELLO of ${name}`)
      setHello(hello, canWait)
    }
    const person = registry.person.bind(registry)
    registry.person = async () => ({ ...(await person()), id: personOn(machine) })
    const putNode = registry.putNode.bind(registry)
    registry.putNode = (record) => {
      const successor = splitRecords([record]).link.newSecret
      if (successor !== null) this.#successors.add(successor)
      const client = clientOf(seat)
      if (client?.link.state.is === 'replacing' && !record.retired && record.room !== keysOf(secret).room) {
        for (const state of [client.replica, client.currentReplica]) this.handleSuccessor(state)
      }
      return putNode(record)
    }
    return { ...options, room: keysOf(secret).room }
  }
}

/**
 * The id of a machine's user. The simulator's own ids are too short to be recognised in a session name. Like a real id,
 * it has no `r`, which marks a rank there.
 */
export const personOn = (machine: number): string => `self-${String(machine).padStart(3, '0')}`

export const clientOf = ({ page }: BrowserTab): ListClient | null =>
  page?.client instanceof ListClient ? page.client : null

/** The ids of the commands stored under each earlier link, if one of them concerns the page's open question (G25b). */
function awaitingConsent({ client, storage, options }: SimPage): readonly string[] {
  if (!(client instanceof ListClient) || client.heldCopies.request === null) return []
  const { changes } = client.heldCopies.request
  return [...storage.outbox].flatMap(([room, sessions]) => {
    if (room === options.room) return []
    const stored = [...sessions].flatMap(([session, { commands }]) =>
      [...commands].map(([seq, bytes]) => ({ id: commandId(session, seq), command: client.replica.readOwn(bytes) })),
    )
    const needsAnswer = stored.some(({ command }) => command && changes.some((change) => mayFollow(command, change)))
    return needsAnswer ? stored.map(({ id }) => id) : []
  })
}

/** The agreed items, sorted. */
export function textsOf(tab: BrowserTab): readonly string[] {
  const items = clientOf(tab)?.replica.agreed.view().items ?? []
  return items.map(({ text }) => text).toSorted()
}

/** The secret to which the tab should go. */
export function successorOf(tab: BrowserTab): string | null {
  const state = clientOf(tab)?.link.state
  return state?.is === 'replaced' ? state.successor : null
}
