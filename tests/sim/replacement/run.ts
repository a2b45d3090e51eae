/**
 * One run of the simulation of replaced links. Three users edit and replace the link, and a fourth never gets a new
 * one. Tabs crash, devices stay away, the network splits, and the server is down or restarts without its markers.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import type { ListClient } from '../../../shared/list-client/list-client.ts'
import type { Command, ItemId } from '../../../shared/list/commands.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { BrowserTab } from '../../../shared/sim/page.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { Trace, Violation } from '../../../shared/sim/simulation.ts'
import { packCommand } from '../../../shared/wire/commands.ts'
import { keysOf } from '../../../shared/wire/keys.ts'
import { Subscribers } from '../harness/subscribers.ts'
import { clientOf, LinkBrowsers, personOn, successorOf } from './browsers.ts'
import { EXCLUDED, keyOf, LinkInvariants, NOTHING_LOST, type Change } from './invariants.ts'
import { runOfflineAcrossLinks } from './offline-stretches.ts'

export interface ReplacementResult {
  readonly seed: number
  readonly violation: Violation | null
  readonly steps: number
  readonly links: number
  readonly edits: number
  readonly accepted: number
  readonly declined: number
  /** Refused texts that had to be offered. */
  readonly offers: number
}

const FAULT_PHASE_MS: Millis = 40_000
/** Starts the texts of the items that random edits leave alone. */
const RESERVED = 'reserved-'

const changesOf = (id: ItemId, revision: number, text: string): readonly Change['command'][] => [
  { type: 'edit', id, revision, text },
  { type: 'check', id, done: true },
  { type: 'delete', id },
]

export function runReplacementSeed({
  seed,
  trace,
}: {
  readonly seed: number
  readonly trace?: Trace
}): Promise<ReplacementResult> {
  return new ReplacementRun(new LinkBrowsers(seed, trace)).run()
}

class ReplacementRun {
  readonly #browsers: LinkBrowsers
  readonly #invariants: LinkInvariants
  readonly #prng: Prng
  readonly #away = new Set<SimMachine>()
  readonly #isolated = new Set<number>()
  #isServerUp = true
  /** Until then, users neither replace the link at random nor pass a new one on. */
  #sharesFrom: Millis = 0

  constructor(browsers: LinkBrowsers) {
    this.#browsers = browsers
    this.#invariants = new LinkInvariants(browsers)
    this.#prng = browsers.simulation.prng('people')
  }

  async run(): Promise<ReplacementResult> {
    const browsers = this.#browsers
    const { simulation, machines } = browsers
    const subscribers = new Subscribers(
      simulation,
      () => browsers.pages,
      ({ seat }) => keysOf(browsers.secretOf(seat)).room,
    )
    await browsers.createList()
    await browsers.pass(1_000)
    while (machines.length <= EXCLUDED) browsers.open(browsers.newMachine(), browsers.first)
    await browsers.pass(4_000)
    if (simulation.options.seed % 4 !== 0) await this.#replaceUnnoticed()
    if (simulation.options.seed % 4 === 3) await this.#buildOnOthersEdits()
    await this.#actFor(FAULT_PHASE_MS)
    for (const machine of machines.slice(EXCLUDED)) for (const page of machine.pages) page.leave()
    subscribers.stop()
    await this.#settle(machines.slice(0, EXCLUDED))
    await subscribers.check()
    const { steps, options } = simulation
    const violation = simulation.violation ?? (await runOfflineAcrossLinks(options.seed, options.trace))
    const counts = { links: browsers.parents.size, edits: browsers.durable.size, ...this.#invariants.answers }
    return { seed: options.seed, violation, steps, offers: browsers.authors.offers, ...counts }
  }

  /** Chance alone rarely has one user replace the link while all others are away, although that is the usual case. */
  async #replaceUnnoticed(): Promise<void> {
    const { simulation, machines } = this.#browsers
    const [replacer, ...others] = machines as [SimMachine, ...SimMachine[]] // `run` has created them.
    const tab = replacer.tabs[0]!
    this.#sharesFrom = Infinity
    await this.#actFor(3_000)
    for (const machine of others) for (const page of machine.pages) page.leave()
    this.#browsers.open(replacer, this.#browsers.first, tab)
    for (let second = 0; second < 20 && successorOf(tab) === null; second++) {
      await this.#pass(1_000)
      void clientOf(tab)?.forceNewCluster()
      void clientOf(tab)?.link.replace()
    }
    for (const one of replacer.tabs) this.#openNewest(replacer, one)
    await this.#pass(500)
    const duration = this.#prng.between(12_000, 25_000)
    this.#sharesFrom = simulation.now + duration
    if (this.#prng.chance(0.5)) this.#stopServer(duration)
    else this.#goAway(replacer, duration)
    await this.#pass(100)
    this.#restartServer()
    const returned = others.map((machine) => this.#browsers.open(machine, this.#browsers.first, machine.tabs[0]))
    await this.#pass(3_000)
    void clientOf(this.#prng.pick(returned))?.forceNewCluster()
    await this.#pass(2_000)
  }

  /**
   * Under the old link, a user changes an item whose author has left, and reverts a change of the excluded person
   * without a majority. Both users then open the new link. Random edits leave these two items alone, so their outcome
   * is known exactly.
   */
  async #buildOnOthersEdits(): Promise<void> {
    const [browsers, prng] = [this.#browsers, this.#prng]
    const { machines, simulation } = browsers
    const [replacer, author, user, excluded] = machines as [SimMachine, SimMachine, SimMachine, SimMachine] // `run` has created them.
    const submit = async ({ tabs }: SimMachine, command: Command): Promise<ItemId | null> => {
      let item: ItemId | null = null
      if (command.type === 'delete') this.#invariants.deletedItems.add(command.id)
      void clientOf(tabs[0]!)
        ?.submit(packCommand(browsers.authors.prepare(tabs[0]!.page!, command)))
        .then((result) => (item = result.ok ? result.id : null))
      await browsers.pass(3_000, () => item !== null)
      await this.#pass(300)
      return item
    }
    const late = await submit(author, { type: 'add', after: null, text: `${RESERVED}late` })
    const id = await submit(user, { type: 'add', after: null, text: `${RESERVED}reverted` })
    if (late === null || id === null) return
    for (const page of author.pages) page.leave()
    const change = prng.pick(changesOf(late, 1, `${RESERVED}late edited`))
    if ((await submit(user, change)) === null) return
    this.#invariants.lastChanges.push({ machine: user, key: `${RESERVED}late`, command: change })
    const isTick = prng.chance(0.5)
    await submit(excluded, isTick ? { type: 'check', id, done: true } : { type: 'delete', id })
    for (const page of excluded.pages) page.crash()
    if (clientOf(user.tabs[0]!)?.link.isReplaced !== false) return
    const revert: Command = isTick ? { type: 'check', id, done: false } : { type: 'restore', id }
    await submit(user, revert)
    this.#invariants.lastChanges.push({ machine: user, key: `${RESERVED}reverted`, command: revert })
    await this.#pass(Math.max(0, this.#sharesFrom - simulation.now))
    for (const machine of [replacer, ...(prng.chance(0.8) ? [user, author] : [author, user])]) {
      this.#openNewest(machine, machine.tabs[0]!)
      await this.#pass(prng.between(500, 5_000))
    }
  }

  async #actFor(duration: Millis): Promise<void> {
    const { simulation, machines } = this.#browsers
    for (const end = simulation.now + duration; simulation.now < end && simulation.violation === null;) {
      const machine = machines[this.#prng.below(EXCLUDED + 1)]!
      if (!this.#away.has(machine)) this.#act(machine, this.#prng.pick(machine.tabs))
      await this.#pass(this.#prng.between(5, 400))
    }
  }

  async #pass(duration: Millis): Promise<void> {
    await this.#browsers.pass(duration)
    this.#invariants.check(
      this.#browsers.pages.filter(({ machine }) => this.#isServerUp && !this.#isolated.has(machine)),
    )
  }

  #act(machine: SimMachine, tab: BrowserTab): void {
    const [browsers, prng] = [this.#browsers, this.#prng]
    const [client, successor, kind] = [clientOf(tab), successorOf(tab), prng.below(100)]
    const isInvited = machine.index !== EXCLUDED && browsers.simulation.now >= this.#sharesFrom
    if (tab.page === null || successor !== null) browsers.open(machine, successor ?? browsers.secretOf(tab), tab)
    else if (client === null) return
    else if (kind < 55) this.#edit(machine, tab, client)
    else if (kind < 58 && isInvited) this.#replace(tab)
    else if (kind < 68 && isInvited) this.#openNewest(machine, tab)
    else if (kind < 78) void client.forceNewCluster()
    else if (kind < 86) this.#answer(machine, tab, 0.2)
    else if (kind < 89) tab.page.crash()
    else if (kind < 92) this.#isolate(machine, prng.between(1_000, 9_000))
    else if (kind < 94) this.#goAway(machine, prng.between(2_000, 12_000))
    else if (kind < 95) this.#stopServer(prng.between(1_000, 9_000))
    else if (kind < 97) this.#restartServer()
    else if (kind < 99 && machine.tabs.length < 2) browsers.open(machine, browsers.secretOf(tab))
    else if (client.link.isReplaced) browsers.open(browsers.newMachine(), browsers.secretOf(tab))
  }

  #edit(machine: SimMachine, tab: BrowserTab, client: ListClient): void {
    if (client.link.isReplaced) return
    const { authors, changes } = this.#invariants
    const items = client.replica.agreed.view().items.filter(({ text }) => !text.startsWith(RESERVED))
    const kind = this.#prng.below(20)
    if (kind < 10 || items.length === 0) {
      const key = `item-${authors.size}`
      authors.set(key, machine)
      this.#trace(tab, `adds ${key}`)
      return this.#browsers.add(tab, key, kind < 5 && items.length > 0 ? this.#prng.pick(items).id : null)
    }
    const drawn = this.#prng.pick(items)
    const type = kind < 12 ? null : this.#prng.pick(['edit', 'check', 'delete'] as const)
    // Edits go to the last item, so that they collide.
    const { id, revision, text } = type === 'edit' ? items.at(-1)! : drawn
    const prepare = (command: Command): Command => this.#browsers.authors.prepare(tab.page!, command)
    if (kind === 10) {
      return void client.submit(packCommand(prepare({ type: 'rename', name: `name-${this.#prng.below(1e9)}` })))
    }
    if (kind === 11) return void client.submit(packCommand({ type: 'move', id, after: null }))
    const newText = `${keyOf(text)} ${changes.length} ${personOn(machine.index)}`
    const command = changesOf(id, revision, newText).find((one) => one.type === type)!
    // A command that repeats another changes nothing, so the list does not record it as this user's.
    const isRepeat =
      command.type !== 'edit' && changes.some((one) => one.command.type === command.type && one.command.id === id)
    this.#trace(tab, `changes ${keyOf(text)}: ${JSON.stringify(command)}`)
    const { session, seq, result } = this.#browsers.submit(tab.page!, prepare(command))
    const change = { machine, key: keyOf(text), command, session, seq, isAgreed: false }
    changes.push(change)
    if (command.type === 'delete') this.#invariants.deletedItems.add(id)
    void result.then(({ ok }) => (change.isAgreed = ok && !isRepeat))
  }

  #replace(tab: BrowserTab): void {
    const all = this.#browsers.pages.flatMap(({ machine, seat }) => (machine < EXCLUDED ? seat : []))
    for (const one of this.#prng.chance(0.3) ? all : [tab]) {
      this.#trace(one, 'replaces the link')
      void clientOf(one)?.link.replace()
    }
    this.#mayCrash(tab, 0.6)
  }

  #answer(machine: SimMachine, tab: BrowserTab, crashChance: number): void {
    const held = clientOf(tab)?.heldCopies
    if (!held?.request) return
    const isAccepted = this.#prng.chance(0.5)
    this.#trace(tab, `${isAccepted ? 'accepts' : 'declines'} ${JSON.stringify(held.request.changes)}`)
    const stored = this.#invariants.answer(machine, held.request, isAccepted)
    void held.answer(held.request.copies, isAccepted).then(stored)
    this.#mayCrash(tab, crashChance)
  }

  #mayCrash({ page }: BrowserTab, chance: number): void {
    if (this.#prng.chance(chance)) this.#browsers.simulation.after(this.#prng.between(0, 900), () => page?.crash())
  }

  #goAway(machine: SimMachine, duration: Millis): void {
    for (const page of machine.pages) page.leave()
    this.#away.add(machine)
    this.#browsers.simulation.after(duration, () => this.#away.delete(machine))
  }

  #isolate(machine: SimMachine, duration: Millis): void {
    if (this.#isolated.has(machine.index)) return
    const reconnect = this.#browsers.isolate(machine)
    this.#isolated.add(machine.index)
    this.#browsers.simulation.after(duration, () => {
      this.#isolated.delete(machine.index)
      reconnect()
    })
  }

  #stopServer(duration: Millis): void {
    const { server, simulation } = this.#browsers
    if (!this.#isServerUp) return
    server.setUp((this.#isServerUp = false))
    simulation.after(duration, () => server.setUp((this.#isServerUp = true)))
  }

  #restartServer(): void {
    this.#browsers.server.restart()
    this.#invariants.serverRestarted()
  }

  /** Opens the newest link that descends from the one that this tab uses, as if another user had sent it. */
  #openNewest(machine: SimMachine, tab: BrowserTab): void {
    const browsers = this.#browsers
    const current = browsers.secretOf(tab)
    const isBusy = machine.tabs.some((one) => clientOf(one)?.link.state.is === 'replacing')
    const newest = isBusy ? undefined : browsers.created.findLast((secret) => browsers.descends(secret, current))
    const secret = successorOf(tab) ?? newest ?? current
    if (tab.page === null || secret !== current) browsers.open(machine, secret, tab)
  }

  async #settle(members: readonly SimMachine[]): Promise<void> {
    const { simulation } = this.#browsers
    const problems = (): readonly string[] =>
      members.flatMap((machine) => {
        const problem = this.#invariants.problemOf(machine)
        return problem === null ? [] : `machine ${machine.index + 1}: ${problem}`
      })
    for (let round = 0; round < 30 && simulation.violation === null && (round < 3 || problems().length > 0); round++) {
      for (const machine of members) {
        for (const tab of machine.tabs) {
          this.#openNewest(machine, tab)
          this.#answer(machine, tab, 0)
        }
      }
      await this.#pass(4_000)
      // A list may have lost its majority to devices that never opened it, or that have moved on to another successor.
      if (round % 5 === 4) for (const tab of members.flatMap(({ tabs }) => tabs)) void clientOf(tab)?.forceNewCluster()
    }
    for (const problem of problems()) simulation.fail(NOTHING_LOST, problem)
  }

  #trace({ name }: BrowserTab, what: string): void {
    this.#browsers.simulation.trace(name, `user ${what}`)
  }
}
