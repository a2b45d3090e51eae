/** The rounds of a kept room's simulation around `early`, `create` and changes of version. Each needs a room that is kept. */
import { resultLimitFor } from '../../../shared/room/stored-results.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { FAST } from '../encrypted/deployment.ts'
import { MAX_SIZE, type KeptRoomDeployment } from './deployment.ts'
import { NEWEST_VERSION } from './game.ts'
import type { Players } from './players.ts'
import type { Rounds } from './rounds.ts'

const GETS_ANSWERS = "a page of the room's version gets answers"

export class EdgeRounds {
  readonly #players: Players
  readonly #rounds: Rounds
  readonly #deployment: KeptRoomDeployment
  readonly #prng: Prng

  constructor(players: Players, rounds: Rounds, prng: Prng) {
    this.#players = players
    this.#rounds = rounds
    this.#deployment = players.deployment
    this.#prng = prng
  }

  /** A page of a newer version leaves a pending command during an outage. That version never meets the server. */
  async withdrawVersion(): Promise<void> {
    const [players, rounds, deployment] = [this.#players, this.#rounds, this.#deployment]
    const machine = this.#prng.pick(rounds.regulars)
    await this.#makeCurrent(machine)
    deployment.server.kill()
    const withdrawn = await players.open(machine, { version: NEWEST_VERSION + 1, keeper: 'server', isWithdrawn: true })
    players.add(withdrawn)
    await players.wait(1_000)
    withdrawn.close()
    await players.wait(1_000)
    deployment.server.start()
    deployment.cover('withdrawn version')
    const tab = await players.open(machine)
    players.add(tab)
    await players.expect(GETS_ANSWERS, () => tab.pending === 0)
  }

  /** The next version's `upgrade` works on the room, and throws on the copy of a player who was away. */
  async upgradeWithoutOldCopy(): Promise<void> {
    const [players, rounds, deployment, prng] = [this.#players, this.#rounds, this.#deployment, this.#prng]
    if (players.version === NEWEST_VERSION || deployment.restored > 0) return this.returnEarly()
    const [away, other] = prng.chance(0.5) ? rounds.regulars : rounds.regulars.toReversed()
    await this.#makeCurrent(away!)
    const before = await players.open(other!)
    await players.agree([before])
    const playedMin = before.room!.state.played.length
    await rounds.gather(0)
    players.version = NEWEST_VERSION
    const upgrader = await players.open(other!, { playedMin })
    await players.agree([upgrader])
    if (prng.chance(0.5)) await rounds.gather(0)
    deployment.cover('upgrade that throws on an old copy')
    const route = deployment.routeOf(away!.index)
    const { roundTrip } = route
    route.roundTrip = 200
    const tab = await players.open(away!, { playedMin })
    await players.expect(GETS_ANSWERS, () => tab.room!.waiting === null && tab.room!.state.played.length > playedMin)
    players.add(tab)
    await players.expect(GETS_ANSWERS, () => tab.pending === 0)
    route.roundTrip = roundTrip
  }

  /** A player goes on alone during an outage, others play, and the first one returns with `early`. */
  async returnEarly(): Promise<void> {
    const [players, rounds, deployment, prng] = [this.#players, this.#rounds, this.#deployment, this.#prng]
    const [away, other] = prng.chance(0.5) ? rounds.regulars : rounds.regulars.toReversed()
    await this.#makeCurrent(away!)
    deployment.server.kill()
    const alone = await players.open(away!, { keeper: 'server' })
    await players.wait(3_000)
    deployment.checker.allowTabClocks()
    deployment.detached.add(away!.index)
    if (alone.room!.waiting !== null) players.goOn(alone)
    await players.wait(3_000)
    alone.close()
    await players.wait(1_000)
    deployment.server.start()
    await players.agree([await players.open(other!)])
    await rounds.gather(0)
    deployment.cover('return with early after goOn')
    const tab = players.load(away!, { keeper: 'server', early: true })
    await players.expect('openRoom resolves', () => tab.room !== null)
    for (let k = 0; k < 2; k++) players.add(tab)
    await players.wait(prng.between(0, 8 * deployment.roundTrip + 500))
    await rounds.gather(0, false)
  }

  /** A phone's commands arrive, but it sleeps without their answers. Large results move the keeper to a new cluster meanwhile. */
  async sleepThroughSwitch(): Promise<void> {
    const [players, rounds, deployment, prng] = [this.#players, this.#rounds, this.#deployment, this.#prng]
    const [phone, other] = prng.chance(0.5) ? rounds.regulars : rounds.regulars.toReversed()
    await this.#makeCurrent(phone!)
    await this.#leaveResult(other!, 0.8)
    const holder = await players.open(other!)
    const tab = await players.open(phone!)
    await rounds.gather(0, false)
    const route = deployment.routeOf(phone!.index)
    route.down = 0
    for (let k = 0; k < 2; k++) players.add(tab)
    await players.wait(1.5 * deployment.roundTrip + 50)
    tab.sleep(0)
    await players.agree([holder])
    holder.close()
    // The second visit begins with more results than the limit. The keeper drops the oldest, and moves.
    for (const share of [0.4, 0]) await this.#leaveResult(other!, share)
    route.down = FAST
    deployment.cover('sleep through a switch')
    await rounds.gather(0, false)
  }

  /** A page crashes before it confirms a result of this share of the limit (O28). */
  async #leaveResult(machine: SimMachine, share: number): Promise<void> {
    const [players, { simulation }] = [this.#players, this.#deployment]
    const tab = await players.open(machine)
    const bytes = Math.round(share * resultLimitFor(MAX_SIZE))
    tab.do('look', [players.newId(), bytes], () => simulation.after(0, () => tab.crash()))
    await players.expect(GETS_ANSWERS, () => !tab.page.isAlive)
    await players.wait(20_000)
  }

  /** Afterwards no page is open, and this device has the keeper's cluster. */
  async #makeCurrent(machine: SimMachine): Promise<void> {
    await this.#rounds.gather(0)
    const tab = await this.#players.open(machine, { keeper: 'server' })
    await this.#players.expect('the room is kept', () => tab.room!.kept)
    await this.#rounds.gather(0, false)
    await this.#players.wait(1_000)
    await this.#rounds.gather(0)
  }
}
