/** The rounds of a kept room's simulation that lead to a second cluster. Each needs a room that is kept. */
import { stateLimitFor } from '../../../library/room/keeper-member.ts'
import { stateSize } from '../../../shared/room/state-size.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { MAX_SIZE, type KeptRoomDeployment } from './deployment.ts'
import type { Players } from './players.ts'
import type { Rounds } from './rounds.ts'
import type { RoomTab } from './tab.ts'

const VISITS_FIT = 'commands are answered after any number of short visits'

/** Leaves room for the commands of the later rounds, since a restore may bring the large state back. */
const LARGE_STATE = stateLimitFor(MAX_SIZE) - 20_000

export class MergeRounds {
  readonly #players: Players
  readonly #rounds: Rounds
  readonly #deployment: KeptRoomDeployment
  readonly #prng: Prng

  constructor(players: Players, rounds: Rounds) {
    this.#players = players
    this.#rounds = rounds
    this.#deployment = players.deployment
    this.#prng = players.prng
  }

  /** While the server is down, one or two browsers call `goOn` and play. Then others play in the kept room. */
  async goOnDuringOutage(): Promise<void> {
    const [players, rounds, deployment, prng] = [this.#players, this.#rounds, this.#deployment, this.#prng]
    const isLarge = prng.chance(0.15)
    const tabs = await this.#beginOutage(isLarge)
    const machines = deployment.machines.filter(({ index }) => tabs.some(({ page }) => page.machine === index))
    deployment.cover(`goOn during an outage in ${machines.length === 1 ? 'one browser' : 'two browsers'}`)
    deployment.checker.mayFork = true
    deployment.checker.allowTabClocks()
    const [offline, kept] = [prng.pick([1, 2, 4, 12]), prng.pick([0, 1, 2, 4])]
    for (const tab of tabs) {
      deployment.detached.add(tab.page.machine)
      if (tab.room!.waiting !== null) tab.goOn()
      await players.wait(3_000)
      players.play(tab, offline)
      await players.agree([tab])
    }
    const then = prng.pick(['leaves', 'leaves', 'sleeps', 'stays'])
    deployment.cover(`page ${then} after goOn`)
    if (then === 'leaves') await rounds.leaveAll()
    if (then === 'sleeps') for (const tab of tabs) tab.sleep(0)
    await players.wait(100)
    deployment.server.start()
    deployment.cover(`${offline > kept ? 'more' : 'no more'} commands offline than kept`)
    if (kept > 0) await this.#playElsewhere(machines, kept)
    if (then === 'stays') await rounds.gather(0, false)
    else await this.#bringBack(prng.pick(machines))
    if (isLarge) await this.#shrink('large state through a merge')
  }

  /** Pages with and without the option meet their stored copies while the server is down, and nobody calls `goOn`. */
  async waitOutOutage(): Promise<void> {
    const [players, deployment] = [this.#players, this.#deployment]
    const tabs = await this.#beginOutage(false)
    for (const tab of tabs) players.play(tab, 2)
    // A page that does not wait leads a cluster of its own, by its own clock.
    if (tabs.some(({ room }) => room!.waiting === null)) deployment.checker.allowTabClocks()
    await players.wait(5_000)
    deployment.server.start()
    deployment.cover('outage without goOn')
    await this.#rounds.gather(0, false)
  }

  /** The operator restores a backup that lacks one browser's last commands. Others may play before it returns. */
  async rollBack(): Promise<void> {
    const [players, rounds, deployment, prng] = [this.#players, this.#rounds, this.#deployment, this.#prng]
    const isLarge = prng.chance(0.25)
    const machine = prng.pick(rounds.regulars)
    await rounds.gather(0)
    const tab = await this.#join(machine)
    if (isLarge) await this.#grow(tab)
    const backup = deployment.server.disk
    const [lost, kept] = [prng.pick([1, 2, 6]), prng.pick([0, 0, 1, 2, 4])]
    players.play(tab, lost)
    await players.agree([tab])
    await rounds.leaveAll()
    deployment.checker.mayFork = true
    rounds.replaceDisk('restored backup', backup)
    await players.expect('the server starts', () => deployment.server.isRunning)
    deployment.cover(`${lost > kept ? 'more' : 'no more'} commands rolled back than kept since`)
    if (kept > 0) await this.#playElsewhere([machine], kept)
    await this.#bringBack(machine)
    if (isLarge) await this.#shrink('large state through a restore')
  }

  /** Each page ends at the moment at which its only command resolves. Together, the results exceed the log's limit. */
  async shortVisits(): Promise<void> {
    const [players, rounds, deployment, prng] = [this.#players, this.#rounds, this.#deployment, this.#prng]
    const bytes = Math.round(MAX_SIZE / prng.pick([5, 5, 9]))
    await rounds.gather(0)
    deployment.cover('short visits with large results')
    for (let total = 0; total <= MAX_SIZE; total += bytes) {
      const tab = await players.openAlone(prng.chance(0.75) ? prng.pick(rounds.regulars) : deployment.newMachine(true))
      const end = prng.pick([() => tab.close(), () => tab.crash()])
      tab.do('look', [players.newId(), bytes], () => deployment.simulation.after(0, end))
      await players.expect(VISITS_FIT, () => !tab.page.isAlive)
      await players.wait(prng.pick([1_000, 20_000]))
    }
  }

  /** Kills the server. Resolves to the pages that were open, or to pages that have opened their stored copies since. */
  async #beginOutage(isLarge: boolean): Promise<readonly RoomTab[]> {
    const [players, rounds, deployment, prng] = [this.#players, this.#rounds, this.#deployment, this.#prng]
    const [count, opensLater] = [prng.pick([1, 1, 2]), prng.chance(0.6)]
    const machines = prng.chance(0.5) ? rounds.regulars : rounds.regulars.toReversed()
    await rounds.gather(0)
    if (isLarge || !opensLater) {
      for (const machine of machines.slice(0, count)) await this.#join(machine)
      if (isLarge) await this.#grow(deployment.tabs[0]!)
      if (opensLater) await rounds.gather(0)
    }
    deployment.server.kill()
    for (const machine of opensLater ? machines.slice(0, count) : []) {
      const tab = await players.open(machine, { keeper: prng.pick(['server', false] as const) })
      if (tab.visit.keeper !== 'server') deployment.cover('outage without the option')
    }
    await players.wait(prng.pick([3_000, 20_000]))
    // An earlier `goOn`, in an outage or after a fault of the log, may have left a browser with a cluster of its own.
    const isWaiting = ({ page, room }: RoomTab): boolean =>
      room!.waiting !== null || deployment.detached.has(page.machine) || deployment.restored > 0
    await players.expect('a kept room waits for its server', () => deployment.tabs.every(isWaiting))
    return deployment.tabs
  }

  /** Resolves once a command of the new page is agreed in the kept room. */
  async #join(machine: SimMachine): Promise<RoomTab> {
    const tab = await this.#players.open(machine)
    await this.#players.expect('the room is kept', () => tab.room!.kept)
    await this.#rounds.gather(0, false)
    return tab
  }

  /** A device that is none of `absent` plays and leaves. */
  async #playElsewhere(absent: readonly SimMachine[], count: number): Promise<void> {
    const [players, rounds, deployment] = [this.#players, this.#rounds, this.#deployment]
    const regular = rounds.regulars.find((machine) => !absent.includes(machine))
    const tab = await players.open(regular ?? deployment.newMachine(true))
    players.play(tab, count)
    await players.agree([tab])
    rounds.leave(tab)
    await players.expect('room.leave() resolves', () => !tab.page.isAlive || tab.page.isFrozen)
    await players.wait(1_000)
  }

  /** The browser that has the other side's log returns, or is left to the later rounds. */
  async #bringBack(machine: SimMachine): Promise<void> {
    const [players, rounds, deployment, prng] = [this.#players, this.#rounds, this.#deployment, this.#prng]
    const how = prng.pick(['later', 'alone', 'beside another page', 'briefly', 'briefly'])
    deployment.cover(`other side returns ${how}`)
    if (how === 'later') return
    if (how === 'alone') return rounds.alone(machine)
    if (how === 'briefly') return this.#interruptMerge(machine)
    const other = await players.open(deployment.newMachine(true))
    const tab = this.#wake(machine)
    for (let k = 0; k < 3; k++) {
      players.play(other, 1)
      await players.wait(prng.between(50, 1_500))
    }
    await players.expect('openRoom resolves', () => tab.room !== null)
    await rounds.gather(0, false)
  }

  /** The page ends or sleeps at any moment of its merge, and a newcomer must be able to play. */
  async #interruptMerge(machine: SimMachine): Promise<void> {
    const [players, rounds, deployment, prng] = [this.#players, this.#rounds, this.#deployment, this.#prng]
    const { history } = deployment.server
    this.#wake(machine)
    // A merge has pauses of seconds, so a random time would seldom fall between two of its writes.
    const writes = history.length + prng.below(16)
    await players.wait(8_000, () => history.length >= writes)
    await players.wait(prng.between(0, 2 * deployment.roundTrip))
    await rounds.leaveAll()
    await rounds.alone(deployment.newMachine(prng.chance(0.7)))
  }

  /** Wakes the device's page, or loads a new one. */
  #wake(machine: SimMachine): RoomTab {
    const asleep = this.#deployment.tabs.find(({ page }) => page.machine === machine.index)
    asleep?.thaw()
    return asleep ?? this.#players.load(machine)
  }

  async #grow(tab: RoomTab): Promise<void> {
    tab.do('grow', [this.#players.newId(), Math.max(LARGE_STATE - stateSize(tab.room!.state), 0)])
    await this.#players.agree([tab])
  }

  async #shrink(covered: string): Promise<void> {
    await this.#rounds.gather(1)
    const { tabs } = this.#deployment
    tabs[0]!.do('shrink', this.#players.newId())
    await this.#players.agree(tabs)
    this.#deployment.cover(covered)
  }
}
