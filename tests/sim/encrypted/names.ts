/** People who have, change and clear their names, and what the keeper must pass on of them (K23). */
import type { MachineId, Millis } from '../../../shared/host/ports.ts'
import { decodeNames, type KnownNames } from '../../../shared/list-client/known-names.ts'
import type { ListClient } from '../../../shared/list-client/list-client.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { heal, HOLDER_FAULTS } from './faults.ts'
import { PRIVATE } from './secret.ts'
import type { EncryptedTab } from './tab.ts'
import type { Users } from './users.ts'

/** Names change the timing of a run, so they have 100,000 seeds of their own, and as many with a database. */
export const FIRST_NAME_SEED = 500_001
export const hasNames = (seed: number): boolean => Math.floor(((seed % 1_000_000) - FIRST_NAME_SEED) / 100_000) === 0

export const IS_GENUINE = 'nobody has a name that its person never had'
export const REACHES_VISITORS = "a later visitor has everybody's current name"
export const NEVER_RETURNS = 'a stale page brings no older name back'
export const SETTLES = 'HELLOs and writes stop once no name changes'

const TICK: Millis = 500
/** Enough for an offer and its answer, each of which may wait two seconds. */
const VISIT: Millis = 5_000
/** Members say in a HELLO that they have become idle. */
const IDLE_WITHIN: Millis = 30_000

export class Names {
  readonly #users: Users
  readonly #prng: Prng
  /** Every name that a person has had, the current one last. */
  readonly #history = new Map<MachineId, string[]>()
  /** The people whose names the keeper must have by now. */
  #owed: readonly MachineId[] = []
  #count = 0
  #isQuiet = false

  constructor(users: Users) {
    const { deployment } = users
    this.#users = users
    this.#prng = deployment.simulation.prng('names')
    deployment.nameOf = (person) => this.#historyOf(person).at(-1)!
    deployment.simulation.after(TICK, () => this.#tick())
  }

  /** Call before everybody opens the list. */
  stop(): void {
    this.#isQuiet = true
  }

  /** Call while everybody has the list open, and the keeper is the only voter. Closes all pages. */
  async check(): Promise<void> {
    const { deployment } = this.#users
    const browsers = deployment.browsers.filter(({ isGuest }) => !isGuest)
    this.#owed = browsers.map(({ id }) => id)
    await this.#checkSettled()
    for (const tab of deployment.loaded) tab.close()
    await this.#visit(deployment.newMachine(true), REACHES_VISITORS)
    if (!deployment.server.keeps) return

    const [author, stale] = this.#prng.shuffled(browsers)
    await this.#renameAlone(author!)
    if (stale !== undefined) await this.#visit(stale, NEVER_RETURNS)
    await this.#visit(deployment.newMachine(true), NEVER_RETURNS)
  }

  /** `stored` is the fact `names` of the list that this browser has created with Replace link. */
  async checkSuccessor({ id }: SimMachine, stored: string | null): Promise<void> {
    await this.#expectCurrent("the successor has everybody's name", decodeNames(stored), id)
  }

  #tick(): void {
    const { simulation, awake, loaded, nameOf } = this.#users.deployment
    if (!this.#isQuiet && awake.length > 0 && this.#prng.chance(0.2)) this.#rename(this.#prng.pick(awake).page.home.id)
    for (const { page, client } of awake) {
      // All pages of a browser announce a change, a frozen one only after it thaws.
      const person = { id: page.home.id, name: nameOf(page.home.id) }
      if (client.host.person.name !== person.name) page.deliver(() => client.host.setPerson(person))
    }
    for (const { id, name } of loaded.flatMap(clientsIn).flatMap(({ names }) => names.all)) {
      if (this.#history.get(id)?.includes(name) !== true) simulation.fail(IS_GENUINE, `${id} is called "${name}"`)
    }
    simulation.after(TICK, () => this.#tick())
  }

  #historyOf(person: MachineId): string[] {
    if (!this.#history.has(person)) this.#history.set(person, [this.#prng.chance(0.8) ? this.#newName() : ''])
    return this.#history.get(person)!
  }

  /** The socket fails the run if the server receives `PRIVATE`. */
  #newName(): string {
    return `${PRIVATE} ${++this.#count}`
  }

  #rename(person: MachineId): void {
    const history = this.#historyOf(person)
    history.push(history.at(-1) !== '' && this.#prng.chance(0.3) ? '' : this.#newName())
    this.#users.deployment.simulation.trace('run', `${person} takes the name "${history.at(-1)}"`)
  }

  /** Only the keeper hears of this change, and a fault strikes meanwhile. */
  async #renameAlone(machine: SimMachine): Promise<void> {
    const users = this.#users
    const { deployment } = users
    const first = await this.#open(machine)
    this.#rename(machine.id)
    await users.wait(this.#prng.between(0, 2 * TICK))
    const [name, inject] = this.#prng.pick(Object.entries(HOLDER_FAULTS))
    deployment.simulation.trace(first.page.name, `FAULT ${name}`)
    inject(deployment, first, this.#prng)
    await users.wait(this.#prng.between(0, 3_000))
    heal(deployment)
    const tab = first.page.isAlive ? first : await users.open(machine)
    await users.agree([tab])
    await users.wait(VISIT)
    tab.close()
  }

  async #open(machine: SimMachine): Promise<EncryptedTab> {
    const tab = await this.#users.open(machine)
    await this.#users.agree([tab])
    return tab
  }

  /** An undisturbed visit, beside no other page. */
  async #visit(machine: SimMachine, invariant: string): Promise<void> {
    // A reopened page may finish its browser's earlier Stop (K13c).
    if (!this.#users.deployment.server.keeps) return
    const tab = await this.#open(machine)
    await this.#users.wait(VISIT)
    await this.#expectCurrent(invariant, tab.client.names.all, machine.id)
    tab.close()
  }

  async #expectCurrent(invariant: string, table: KnownNames, owner: MachineId): Promise<void> {
    const { simulation, nameOf } = this.#users.deployment
    for (const person of this.#owed.filter((id) => id !== owner)) {
      const name = table.find(({ id }) => id === person)?.name ?? ''
      if (name !== nameOf(person)) simulation.fail(invariant, `${owner} has "${name}" for "${nameOf(person)}"`)
    }
    await this.#users.wait(0)
  }

  async #checkSettled(): Promise<void> {
    const users = this.#users
    const { deployment } = users
    // Each write makes a new object.
    const records = (): readonly unknown[] => [
      deployment.server.disk.records.at(-1),
      ...deployment.browsers.flatMap(({ storage }) => [...storage.nodes.values()]),
    ]
    await users.wait(IDLE_WITHIN)
    const before = new Set(records())
    let hellos = 0
    for (const { host } of deployment.loaded.flatMap(clientsIn)) {
      const resend = host.resendHello.bind(host)
      host.resendHello = (canWait) => {
        hellos++
        resend(canWait)
      }
    }
    await users.wait(VISIT)
    const writes = records().filter((record) => !before.has(record)).length
    if (hellos + writes > 0) deployment.simulation.fail(SETTLES, `${hellos} HELLOs and ${writes} writes`)
    await users.wait(0)
  }
}

/** The page's own client, and its keeper's if it is the holder. */
const clientsIn = ({ client, holder }: EncryptedTab): readonly ListClient[] =>
  holder.member ? [client, holder.member.client] : [client]
