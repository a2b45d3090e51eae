/**
 * The workload of devices that are never in use together: two phones, guests, and devices that come only once. Each
 * visit lasts seconds, and ends when the page closes, crashes, or is suspended without `pagehide`.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { LIMITS } from '../../../shared/limits.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import { FAST } from './deployment.ts'
import { LOG_FAULTS } from './faults.ts'
import type { EncryptedTab } from './tab.ts'
import { isKeeperOnlyVoter, type Users } from './users.ts'

const VISITS = 6
/** Long enough for a tab to return to a previous cluster (G5c) and to win an election there. */
const OFFLINE_FOR: Millis = 20_000

export class LoneVisits {
  readonly #users: Users
  #phones: readonly SimMachine[] = []

  constructor(users: Users) {
    this.#users = users
  }

  /** `mayDamage`: the server's storage may fail between visits. */
  async run(mayDamage: boolean): Promise<void> {
    const { deployment, prng } = this.#users
    await this.#keep()
    if (prng.chance(0.04)) await this.#crowd()
    for (let k = 0; k < VISITS; k++) {
      if (mayDamage && prng.chance(0.4)) await this.#damage()
      const phone = prng.pick(this.#phones)
      const kind = prng.pick(['phone', 'phone', 'phone', 'guest', 'guest', 'once', 'stop'])
      if (kind === 'stop' && deployment.server.keeps) await this.#stopAndKeep(phone)
      else await this.#visit(kind === 'guest' || kind === 'once' ? deployment.newMachine(kind === 'guest') : phone)
    }
    for (const tab of deployment.loaded) tab.crash()
  }

  /** Two phones vote. One leaves, and the other presses Keep and leaves, perhaps before the keeper has its vote. */
  async #keep(): Promise<void> {
    const users = this.#users
    const { deployment, prng } = users
    const [first, second] = await users.create(2)
    this.#phones = deployment.browsers
    await users.wait(2_000)
    await users.agree([first!])
    await users.wait(1_000)
    second!.close()
    await users.wait(prng.pick([500, 12_000]))
    first!.keep()
    await users.expect('the server keeps the list', () => deployment.server.keeps)
    await this.#leave(first!, prng.pick([prng.between(0, 15 * deployment.roundTrip), 5_000]))
  }

  /** More guests than a cluster has places, each too briefly for A8. */
  async #crowd(): Promise<void> {
    const users = this.#users
    const phone = await this.#open(this.#phones[0]!)
    await users.expect('the keeper becomes the only voter', () => isKeeperOnlyVoter(phone))
    phone.close()
    const guest = users.deployment.newMachine(true)
    for (let k = 0; k < LIMITS.membersMax; k++) {
      const tab = await users.open(guest)
      await users.agree([tab], undefined, 'any number of guests can edit')
      tab.close()
      await users.wait(1_000)
    }
  }

  async #visit(machine: SimMachine): Promise<void> {
    const users = this.#users
    const { deployment, prng } = users
    const isOwed = this.#canContinue(machine)
    const tab = await this.#open(machine)
    if (isOwed) await users.agree([tab])
    await users.wait(prng.pick([0, 200, 3_000]))
    const isMerged = (): boolean => tab.client.isReconciled && isKeeperOnlyVoter(tab) && deployment.server.keeps
    // Only a phone that has been in several clusters could return to one.
    const goesOffline = isOwed && !machine.isGuest && deployment.clusters > 1 && prng.chance(0.5)
    const hasMerged =
      goesOffline && (await users.wait(5_000, isMerged)) && !(await users.wait(2_000, () => !isMerged()))
    await this.#leave(tab, 0)
    if (hasMerged) await this.#offlineVisit(machine)
  }

  /** Only the keeper votes, so a phone without a network must not lead. */
  async #offlineVisit(phone: SimMachine): Promise<void> {
    const users = this.#users
    const { deployment } = users
    for (const tab of deployment.loaded) tab.crash()
    const route = Object.assign(deployment.routeOf(phone.index), { up: 0, down: 0 })
    const tab = await users.open(phone)
    const hasLed = await users.wait(OFFLINE_FOR, () => tab.client.status.role === 'leader')
    await users.expect('an offline phone does not lead', () => !hasLed, 0)
    tab.close()
    Object.assign(route, { up: FAST, down: FAST })
  }

  /** A user presses Stop right after opening the list, goes on alone, and presses Keep again. */
  async #stopAndKeep(phone: SimMachine): Promise<void> {
    const users = this.#users
    const { deployment, prng } = users
    const tab = await this.#open(phone)
    await users.expect('the server answers', () => tab.client.status.signaling === 'up')
    await users.wait(prng.between(0, 1_000))
    const { questions } = deployment
    const isWhole = deployment.storageFaults === 0
    // The user presses again if the page reports a failure.
    for (let presses = 0; presses < 3 && deployment.server.keeps; presses++) {
      tab.stop()
      await users.expect('Stop is answered', () => !tab.isRequesting, 60_000)
      await users.wait(deployment.server.keeps ? 3_000 : 0)
    }
    await users.expect('the server stops keeping the list', () => !deployment.server.keeps, 0)
    await users.expect('Stop asks only if it cannot hand over', () => !isWhole || deployment.questions === questions, 0)
    await users.agree([tab])
    tab.keep()
    await users.expect('the server keeps the list', () => deployment.server.keeps)
    await this.#leave(tab, prng.between(0, 15 * deployment.roundTrip))
  }

  async #damage(): Promise<void> {
    const users = this.#users
    const { deployment, prng } = users
    const [name, inject] = prng.pick(Object.entries(LOG_FAULTS))
    deployment.simulation.trace('server', `FAULT ${name}`)
    inject(deployment, prng)
    await users.expect('the server starts', () => deployment.server.isRunning)
  }

  /** A device needs a copy of its own or of the server's, and replaces a bad log only if it knows a keeper (K46). */
  #canContinue(machine: SimMachine): boolean {
    const { deployment } = this.#users
    if (!deployment.server.keeps) return false
    if (deployment.serverCopies.length > 0) return true
    return this.#phones.includes(machine) && (deployment.isLogReadable || deployment.hasMetKeeper(machine))
  }

  /** Wakes the device's suspended page, or opens a new one. */
  async #open(machine: SimMachine): Promise<EncryptedTab> {
    const { deployment, prng } = this.#users
    const asleep = deployment.loaded.find(({ page }) => page.machine === machine.index)
    if (asleep !== undefined && prng.chance(0.7)) {
      asleep.thaw()
      return asleep
    }
    asleep?.crash()
    return this.#users.open(machine)
  }

  async #leave(tab: EncryptedTab, after: Millis): Promise<void> {
    const users = this.#users
    const { prng } = users
    await users.wait(after)
    prng.pick([() => tab.close(), () => tab.crash(), () => tab.sleep(prng.pick([0, 50]))])()
    await users.wait(prng.pick([100, 1_000, 20_000, 120_000]))
  }
}
