/** The rounds of a kept room's simulation. Each begins and ends without a lasting fault. */
import { WALL_ORIGIN } from '../../../shared/sim/clock.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { ROLLBACKS, SERVER_FAULTS } from '../database/faults.ts'
import { ServerPair } from '../database/server-pair.ts'
import { FAST } from '../encrypted/deployment.ts'
import { HOLDER_FAULTS, LOG_FAULTS, restart, withoutTab } from '../encrypted/faults.ts'
import type { ServerDisk } from '../encrypted/server.ts'
import { NO_GO_ON } from './checker.ts'
import { HOUR, MAX_SIZE, type KeptRoomDeployment } from './deployment.ts'
import { NEWEST_VERSION, nextAlarm, type Game } from './game.ts'
import { OPENS_BY_NAME, type Players } from './players.ts'
import type { RoomTab } from './tab.ts'

const CAN_SHRINK = 'a state at the size limit is refused more, and can be made smaller'

/** Longer than the longest alarm and the largest error of a clock together. */
const ALL_DUE_AFTER = 100 * HOUR
const FAULTS = Object.entries(HOLDER_FAULTS)
const DATABASE_FAULTS = Object.entries({ ...withoutTab(SERVER_FAULTS), ...HOLDER_FAULTS })

export class Rounds {
  readonly #players: Players
  readonly #deployment: KeptRoomDeployment
  readonly #prng: Prng
  /** The devices that come again. Each has the room's state. */
  readonly regulars: SimMachine[] = []
  /** The server's disk at times when a tab showed `room.kept`. */
  readonly #backups: ServerDisk[] = []
  /** The operator has deleted the room, which is an ordinary one from then on. */
  #isDeleted = false
  /** The holder's faults come in turn, so that a few seeds have them all. */
  #nextFault: number

  constructor(players: Players) {
    this.#players = players
    this.#deployment = players.deployment
    this.#prng = players.prng
    this.#nextFault = Math.ceil(this.#deployment.simulation.options.seed / 2)
    this.#deployment.server.maxSize = MAX_SIZE
  }

  /** Creates the room with the option, while the server is down, or without the option until a second player comes. */
  async create(): Promise<void> {
    const [players, deployment] = [this.#players, this.#deployment]
    const { server } = deployment
    if (players.isByName) return this.#createTogether(this.#prng)
    if (players.options?.chance(0.25) === true) return this.#createTogether(players.options)
    const how = this.#prng.pick([
      'with the option',
      'with the option',
      'while the server is down',
      'without the option',
    ])
    deployment.cover(`created ${how}`)
    this.regulars.push(deployment.newMachine(), deployment.newMachine())
    if (how === 'while the server is down') server.kill()
    const keeper = how === 'without the option' ? this.#prng.chance(0.5) : 'server'
    const first = await players.open(this.regulars[0]!, { createsRoom: true, keeper })
    await players.expect('a new room is kept if it can be', () => first.room!.kept === (how === 'with the option'), 0)
    deployment.checker.mayBeAhead = how !== 'with the option'
    for (let k = 0; k < 3; k++) players.act(first)
    await players.agree([first])
    server.start()
    if (how === 'without the option') await players.open(this.regulars[1]!, { keeper: 'server' })
    await players.expect('the room is kept', () => deployment.tabs.every(({ room }) => room!.kept))
    await this.leaveAll()
    await this.alone(this.regulars[1])
  }

  /** Several pages open a secret that nobody has used, at about the same time. Some may lack the option `create`. */
  async #createTogether(prng: Prng): Promise<void> {
    const [players, deployment] = [this.#players, this.#deployment]
    this.regulars.push(deployment.newMachine(), deployment.newMachine())
    const machines = [...this.regulars, deployment.newMachine(true), deployment.newMachine()].slice(
      0,
      prng.pick([2, 3, 4]),
    )
    const creator = prng.pick(machines)
    let creators = 0
    for (const machine of machines) {
      const create = machine === creator || prng.chance(0.8)
      players.load(machine, { keeper: 'server', create })
      if (create) creators++
      await players.wait(prng.pick([0, 0, 0.5, 3]) * deployment.roundTrip)
    }
    deployment.cover(creators > 1 ? 'created by several pages at once' : 'created beside pages without the option')
    const crashed = machines.length > 2 && creators > 1 && prng.chance(0.5) ? deployment.tabs.at(-1) : undefined
    crashed?.crash()
    const { tabs } = deployment
    await players.expect('openRoom resolves', () => tabs.every(({ room }) => room !== null))
    // Each wants the same square, and the checker holds every answer against the final state.
    for (const tab of tabs) tab.do('claim', [players.newId(), 'first square'])
    await players.expect('pages that share only a secret meet', () =>
      tabs.every(({ room, pending }) => room!.kept && pending === 0),
    )
    await players.agree(tabs)
    await this.leaveAll()
    await this.alone(this.regulars[1])
  }

  /** One device plays while all others are away, and may leave at the moment at which its last command is agreed. */
  async alone(machine = this.pickDevice()): Promise<void> {
    const [players, deployment, prng] = [this.#players, this.#deployment, this.#prng]
    await this.leaveAll()
    const asleep = deployment.tabs.find(({ page }) => page.machine === machine.index)
    const isWoken = asleep?.visit.version === players.version && asleep.room !== null && prng.chance(0.7)
    if (isWoken) asleep.thaw()
    else asleep?.crash()
    const tab = isWoken ? asleep : await players.openAlone(machine, { isHidden: prng.chance(0.1) })
    if (deployment.mayNeedGoOn && !this.#isRegular(tab) && tab.room!.waiting !== null) return tab.close()
    for (let k = prng.below(4); k > 0; k--) players.act(tab)
    await players.agree([tab])
    if (prng.chance(0.5)) await this.#checkTasks([tab])
    await this.leaveAll()
  }

  /** A visitor leaves at any step of the keeper's start, perhaps with a command pending. */
  async glance(): Promise<void> {
    const [players, deployment, prng] = [this.#players, this.#deployment, this.#prng]
    await this.leaveAll()
    const tab = players.load(this.pickDevice())
    const end = deployment.simulation.now + prng.between(0, 10 * deployment.roundTrip + 200)
    if (await players.wait(end - deployment.simulation.now, () => tab.room !== null)) players.act(tab)
    await players.wait(end - deployment.simulation.now)
    deployment.cover(tab.room === null ? 'left before openRoom resolved' : 'left right after openRoom resolved')
    await this.leaveAll()
  }

  /** Two or three tabs play. One fault strikes the holder or the server, at some stage of an append. */
  async together(): Promise<void> {
    const [players, deployment, prng] = [this.#players, this.#deployment, this.#prng]
    await this.gather(prng.pick([2, 2, 3]))
    if (prng.chance(0.3)) prng.pick(deployment.tabs).setHidden(true)
    const faults = deployment.server instanceof ServerPair ? DATABASE_FAULTS : FAULTS
    const [name, inject] = faults[this.#nextFault++ % faults.length]!
    const fault = (): void => {
      const tab = deployment.holder
      if (tab === undefined) return
      deployment.simulation.trace(tab.page.name, `FAULT ${name}`)
      deployment.simulation.touch()
      deployment.cover(`holder: ${name}`)
      inject(deployment, tab, prng)
    }
    deployment.trap = { stage: prng.pick(['sent', 'received', 'durable', 'acknowledged']), fault }
    await this.#work()
    await this.#work()
    deployment.trap = null
    await players.wait(100)
    const connected = this.#awake.filter(({ page }) => {
      const { up, down } = deployment.routeOf(page.machine)
      return up > 0 && down > 0
    })
    // Without the log, a page needs a stored copy to go on.
    if (!deployment.mayNeedGoOn || connected.some((tab) => this.#isRegular(tab))) await players.agree(connected)
    for (const { index } of deployment.machines) Object.assign(deployment.routeOf(index), { up: FAST, down: FAST })
    deployment.directLinks.heal()
    deployment.server.heal()
    deployment.server.nextWrite = null
    for (const tab of deployment.tabs) tab.thaw()
    await players.agree(deployment.tabs)
    await this.#checkTasks(deployment.tabs)
  }

  /** The server is down while a player has the room open, or opens it. Their command waits, and is agreed afterwards. */
  async outage(): Promise<void> {
    const [players, deployment, prng] = [this.#players, this.#deployment, this.#prng]
    const attached = this.regulars.filter(({ index }) => !deployment.detached.has(index))
    if (deployment.mayNeedGoOn || attached.length === 0) return this.alone()
    await this.gather(prng.pick([0, 1, 2]))
    await players.expect('the room is kept', () => deployment.tabs.every(({ room }) => room!.kept))
    deployment.server.kill()
    deployment.cover('outage')
    if (deployment.tabs.length === 0) await players.open(prng.pick(attached), { keeper: 'server' })
    for (const tab of deployment.tabs) players.add(tab)
    await players.wait(prng.pick([5_000, 20_000]))
    const isWaiting = ({ room, pending }: RoomTab): boolean => room!.waiting?.for === 'server' && pending > 0
    // A page that closed during the merge after a restore may still lead the cluster that it began then (G10).
    const leads = ({ room, client }: RoomTab): boolean =>
      deployment.restored > 0 && !room!.kept && client?.status.role === 'leader'
    for (const { page } of deployment.tabs.filter(leads)) deployment.detached.add(page.machine)
    const isInOrder = (tab: RoomTab): boolean => isWaiting(tab) || leads(tab)
    await players.expect('a kept room waits for its server', () => deployment.tabs.every(isInOrder), 0)
    deployment.server.start()
    await players.agree(deployment.tabs)
  }

  /** The newer version opens alone, or beside tabs of the older one, which are then reloaded. */
  async upgrade(): Promise<void> {
    const [players, deployment, prng] = [this.#players, this.#deployment, this.#prng]
    if (players.version === NEWEST_VERSION || deployment.mayNeedGoOn) return this.alone()
    await this.gather(prng.pick([0, 1, 2]))
    const older = deployment.tabs
    deployment.cover(older.length === 0 ? 'upgrade alone' : 'upgrade beside an older holder')
    players.version = NEWEST_VERSION
    for (const tab of older) players.act(tab)
    if (older.length === 0 && prng.chance(0.4)) await this.glance()
    const tab = await players.open(this.pickDevice())
    await players.agree([tab])
    await players.expect('upgrade runs once', () => tab.room!.state.upgrades === 1, 0)
    await players.expect('older tabs ask for a reload', () =>
      older.every(({ room }) => room!.waiting?.for === 'reload'),
    )
    if (prng.chance(0.5)) {
      this.leave(tab)
      await players.wait(3_000)
    }
    for (const one of older) one.close()
    await this.leaveAll()
    if (prng.chance(0.5)) return
    const cached = await players.open(this.pickDevice(), { version: 1 })
    await players.expect('older tabs ask for a reload', () => cached.room!.waiting?.for === 'reload')
    cached.close()
  }

  /** A player grows the state until that is refused. The same or the next player makes it smaller. */
  async fill(): Promise<void> {
    const [players, deployment, prng] = [this.#players, this.#deployment, this.#prng]
    await this.gather(prng.pick([1, 2]))
    let tab = prng.pick(deployment.tabs)
    const bytes = prng.pick([MAX_SIZE / 40, MAX_SIZE / 10, MAX_SIZE / 4].map(Math.round))
    let isRefused = false
    for (let size = 0; size <= MAX_SIZE; size += bytes) {
      tab.do('grow', [players.newId(), bytes], ({ status }) => (isRefused = status === 'rejected'))
      await players.expect(CAN_SHRINK, () => tab.pending === 0)
      if (isRefused) break
    }
    await players.expect(CAN_SHRINK, () => isRefused, 0)
    deployment.cover('size limit')
    if (prng.chance(0.5)) {
      await this.leaveAll()
      tab = await players.openAlone(deployment.newMachine())
    }
    tab.do('shrink', players.newId())
    await players.expect(CAN_SHRINK, () => tab.pending === 0 && tab.room!.state.ballast.length === 0)
    await players.agree(this.#awake)
  }

  /** The operator restores a backup, with or without open tabs. Nobody needs `goOn` for that. */
  async restore(): Promise<void> {
    const [deployment, prng] = [this.#deployment, this.#prng]
    if (this.#isDeleted) return this.alone()
    await this.gather(prng.pick([0, 0, 1, 2]))
    deployment.checker.mayFork = true
    this.replaceDisk('restored backup', prng.pick(this.#backups))
    await this.#continue()
  }

  /** The server's disk damages the log, or takes it back to any earlier moment. */
  async damageLog(): Promise<void> {
    const [deployment, prng] = [this.#deployment, this.#prng]
    if (this.#isDeleted || !deployment.server.keeps) return this.alone()
    await this.gather(prng.pick([0, 0, 1, 2]))
    const faults = deployment.server instanceof ServerPair && prng.chance(0.7) ? ROLLBACKS : LOG_FAULTS
    const [name, inject] = prng.pick(Object.entries(faults))
    deployment.simulation.trace('server', `FAULT ${name}`)
    deployment.cover('damaged log')
    deployment.mayNeedGoOn = deployment.checker.mayFork = true
    inject(deployment, prng)
    await this.#continue()
  }

  /** The log is lost, expires, or is deleted by the operator. */
  async loseLog(): Promise<void> {
    const [deployment, prng] = [this.#deployment, this.#prng]
    const { server, simulation } = deployment
    if (this.#isDeleted) return this.alone()
    const how = prng.pick(['lost log', 'lost log', 'expiry', 'expiry', 'delete'])
    await this.gather(how === 'expiry' ? 0 : prng.pick([0, 1, 2]))
    deployment.mayNeedGoOn = true
    const empty = { decision: null, records: [] }
    if (how === 'lost log') this.replaceDisk(how, empty)
    else {
      simulation.trace('server', `FAULT ${how}`)
      deployment.cover(how)
      if (how === 'expiry') deployment.corrupt(() => (server.disk = empty))
      // A database stores no Stop for a room that has no row, so the next visitor has it kept again.
      else if (!(server instanceof ServerPair) || server.keeps) {
        this.#isDeleted = true
        // As in any ordinary room, a leader that has lost the only other voter continues by itself (A19).
        deployment.checker.mayFork = true
        deployment.checker.forgetLog()
        simulation.touch()
        void server.decideInTurn({ type: 'stop', token: '' })
      }
    }
    await this.#continue()
  }

  /** The server loses the log, and has no place for the room until some time later. */
  async loseLogWhileFull(): Promise<void> {
    const [players, deployment] = [this.#players, this.#deployment]
    await this.leaveAll()
    deployment.mayNeedGoOn = deployment.isFull = true
    this.replaceDisk('full server', { decision: null, records: [] })
    const { room } = await players.open(this.regulars[0]!, { keeper: 'server' })
    const isRefused = (): boolean => room!.whyNotKept === 'too-many-rooms' && !room!.kept
    await players.expect('a full server refuses visibly', isRefused)
    await players.wait(this.#prng.pick([0, 10_000, 200_000]))
    await players.expect('a full server refuses visibly', isRefused, 0)
    deployment.isFull = false
    await players.expect('a refused page asks again', () => deployment.server.keeps, 70_000)
    await this.#continue()
    await this.finish()
  }

  /** The log of a room by name is gone. Former players and newcomers come in any order, and the first may leave early. */
  async returnByName(): Promise<void> {
    const [players, deployment, prng] = [this.#players, this.#deployment, this.#prng]
    await this.gather(prng.pick([0, 0, 0, 1, 2]))
    deployment.mayNeedGoOn = deployment.checker.mayFork = true
    for (const { index } of deployment.machines) deployment.detached.add(index)
    this.replaceDisk('lost log', { decision: null, records: [] })
    await players.expect('the server starts', () => deployment.server.isRunning)
    if (deployment.tabs.length > 0) deployment.cover('by name: log lost under open pages')
    else {
      const first = players.load(this.pickDevice())
      deployment.cover(`by name: ${this.#isRegular(first) ? 'a former player' : 'a newcomer'} comes first`)
      await players.wait(prng.pick([0, prng.between(0, 6_000)]))
      if (prng.chance(0.3)) first.close()
    }
    if (deployment.tabs.length === 0 || prng.chance(0.5)) {
      players.load(prng.chance(0.5) ? this.pickDevice() : deployment.newMachine(prng.chance(0.3)))
    }
    const { tabs } = deployment
    const isOpen = (): boolean => tabs.every(({ room }) => room?.kept === true && room.waiting === null)
    await players.expect(OPENS_BY_NAME, isOpen)
    await players.agree(tabs)
    await players.expect(OPENS_BY_NAME, isOpen)
    await this.leaveAll()
  }

  /** Long after all alarms are due, every device opens the room. Then a newcomer comes alone. */
  async finish(): Promise<void> {
    const [players, deployment] = [this.#players, this.#deployment]
    const { simulation, checker } = deployment
    if (this.#prng.chance(0.5)) {
      await this.leaveAll()
      await players.wait(ALL_DUE_AFTER)
    }
    simulation.trace('run', 'everybody opens the room')
    await this.gather(0, false)
    for (const machine of deployment.machines) {
      if (machine.pages.length === 0 && !machine.isGuest) await players.open(machine, { keeper: 'server' })
    }
    // The pages that were still open may all lack the option, and such pages never ask for a new log (O26a).
    if (!deployment.server.keeps && !deployment.tabs.some(({ visit }) => visit.keeper === 'server')) {
      await players.open(this.regulars[0]!, { keeper: 'server' })
    }
    await this.unite()
    await players.agree(deployment.tabs)
    await this.#checkTasks(deployment.tabs)
    await this.unite()
    const state = deployment.tabs[0]!.room!.state as Game
    checker.checkFinal(state)
    checker.refusals.checkFinal(deployment.tabs[0]!.client!.replica)
    await players.expect('upgrade runs once', () => state.upgrades === players.version - 1, 0)
    const isKept = !this.#isDeleted
    await players.expect(`the room is ${isKept ? '' : 'not '}kept`, () =>
      this.#awake.every(({ room }) => room!.kept === isKept),
    )
    await players.expect('a page says that the room is deleted if and only if it is', () =>
      this.#awake.every(({ room }) => (room!.whyNotKept === 'deleted') === this.#isDeleted),
    )
    if (!isKept) return
    for (const id of checker.commands.owed) checker.kept.add(id)
    await this.alone(deployment.newMachine(this.#prng.chance(0.5)))
  }

  /** True if the server keeps the room, and has a log that needs nobody's `goOn`. */
  get isKept(): boolean {
    return !this.#isDeleted && !this.#deployment.mayNeedGoOn && this.#deployment.server.keeps
  }

  get #awake(): readonly RoomTab[] {
    return this.#deployment.tabs.filter(({ page }) => !page.isFrozen)
  }

  #isRegular({ page }: RoomTab): boolean {
    return this.regulars.some(({ index }) => index === page.machine)
  }

  /** A regular, or a newcomer with or without storage. */
  pickDevice(): SimMachine {
    const [deployment, prng] = [this.#deployment, this.#prng]
    return prng.chance(0.75) ? prng.pick(this.regulars) : deployment.newMachine(prng.chance(0.5))
  }

  /** Wakes, opens and closes tabs until this many are open and up to date. */
  async gather(count: number, closesOthers = true): Promise<void> {
    const [players, deployment] = [this.#players, this.#deployment]
    for (const tab of deployment.tabs) {
      if (tab.visit.version < players.version || tab.room === null) tab.close()
      else tab.thaw()
    }
    if (closesOthers) for (const tab of deployment.tabs.slice(count)) tab.close()
    const hasCopy = deployment.tabs.some((tab) => this.#isRegular(tab))
    if (deployment.mayNeedGoOn && deployment.tabs.length + count > 0 && !hasCopy) await players.open(this.regulars[0]!)
    while (deployment.tabs.length < count) await players.open(this.pickDevice())
    if (this.isKept && deployment.tabs.some(({ page }) => deployment.detached.has(page.machine))) {
      await this.unite()
      await players.expect('the room is kept', () => deployment.tabs.every(({ room }) => room!.kept))
      for (const { page } of deployment.tabs) deployment.detached.delete(page.machine)
    }
    await players.agree(deployment.tabs)
    if (count === 0 && closesOthers) await players.wait(1_000)
  }

  async #work(): Promise<void> {
    for (const tab of this.#awake) this.#players.act(tab)
    await this.#players.wait(this.#prng.between(50, 400))
  }

  /** After a fault of the log, the open tabs go on, or the next visitor does. */
  async #continue(): Promise<void> {
    const [players, deployment] = [this.#players, this.#deployment]
    await this.#work()
    await players.expect('the server starts', () => deployment.server.isRunning)
    if (
      deployment.tabs.length === 0 &&
      !deployment.server.keeps &&
      !this.#isDeleted &&
      players.options?.chance(0.5) === true
    ) {
      await this.#createAgain()
    }
    if (deployment.tabs.length === 0 && this.#prng.chance(0.4)) await this.glance()
    if (this.#awake.length === 0) return this.alone()
    await this.gather(0, false)
  }

  /** A newcomer with the option `create` finds the room missing. The others' copies are merged when they return. */
  async #createAgain(): Promise<void> {
    const [players, deployment] = [this.#players, this.#deployment]
    deployment.checker.mayFork = true
    deployment.cover('created again after its log was lost')
    for (const { index } of deployment.machines) deployment.detached.add(index)
    await players.agree([await players.open(deployment.newMachine(), { keeper: 'server', create: true })])
    await this.leaveAll()
  }

  replaceDisk(fault: string, disk: ServerDisk): void {
    const deployment = this.#deployment
    deployment.simulation.trace('server', `FAULT ${fault}`)
    deployment.cover(fault)
    restart(deployment, this.#prng)
    deployment.corrupt(() => (deployment.server.disk = disk))
  }

  /** `onPeople` must get exactly those who are present, and alarms that are due by the server's clock must ring. */
  async #checkTasks(tabs: readonly RoomTab[]): Promise<void> {
    const players = this.#players
    const ids = (): string => [...new Set(tabs.map(({ room }) => room!.me.id))].toSorted().join()
    await players.settle('onPeople gets those who are present', () =>
      tabs.every(({ room }) => room!.state.present.toSorted().join() === ids()),
    )
    if (!tabs.every(({ room }) => room!.kept)) return
    const now = WALL_ORIGIN + this.#deployment.simulation.now
    await players.expect("a timer fires once it is due by the server's clock", () =>
      tabs.every(({ room }) => (nextAlarm(room!.state as Game)?.due ?? Infinity) > now),
    )
  }

  async unite(): Promise<void> {
    const isUnited = (): boolean => {
      const { tabs } = this.#deployment
      const positions = new Set(tabs.map(({ client }) => `${client!.host.cluster} ${client!.replica.lastApplied}`))
      const isSettled = ({ room, client }: RoomTab): boolean =>
        room!.waiting === null && client!.isReconciled && client!.proposals.count === 0
      return positions.size === 1 && tabs.every(isSettled)
    }
    await this.#players.settle(NO_GO_ON, isUnited, 120_000)
  }

  /** Every awake tab leaves. Then seconds or hours pass. */
  async leaveAll(): Promise<void> {
    const [players, { server }] = [this.#players, this.#deployment]
    const tabs = this.#awake
    if (tabs.length === 0) return
    if (tabs.every(({ room }) => room?.kept === true && room.waiting === null) && server.keeps) {
      this.#backups.push(server.disk)
      this.#deployment.mayNeedGoOn = false
    }
    for (const tab of tabs) this.leave(tab)
    await players.expect('room.leave() resolves', () => this.#awake.length === 0)
    await players.wait(this.#prng.pick([300, 1_000, 20_000, HOUR / 2, 3 * HOUR]))
  }

  leave(tab: RoomTab): void {
    const prng = this.#prng
    prng.pick([() => tab.close(), () => tab.leave(), () => tab.crash(), () => tab.sleep(prng.pick([0, 50]))])()
  }
}
