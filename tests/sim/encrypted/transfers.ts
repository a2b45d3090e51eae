/** Scripted visits to an encrypted list of 1,000 items, which measure bytes and waiting times. */
import type { Millis } from '../../../shared/host/ports.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import { joined } from '../../keeper/memory-log.ts'
import { EncryptedDeployment, FAST } from './deployment.ts'
import { Users } from './users.ts'

const ITEMS = 1_000
const ITEM_LENGTH = 36
const AGREED_WITHIN: Millis = 180_000

interface Visit {
  /** In kbit/s, in both directions. */
  readonly bandwidth?: number
  readonly edits?: number
  /** The socket breaks this long after the page has opened. */
  readonly resetAfter?: Millis
}

interface VisitCost {
  /** In KiB. */
  readonly up: number
  readonly down: number
  readonly firstEdit: Millis
  readonly grants: number
}

export class LongList {
  readonly deployment: EncryptedDeployment = new EncryptedDeployment(1)
  readonly #users = new Users(this.deployment)

  /** The first browser creates the list, and closes it. */
  static async create(): Promise<LongList> {
    const list = new LongList()
    const users = list.#users
    list.deployment.logCaches.faultRate = 0
    const tab = (await users.start(1))[0]!
    for (let k = 0; k < ITEMS; k++) users.add(tab, ITEM_LENGTH)
    await users.agree([tab])
    await users.wait(2_000)
    tab.close()
    await users.wait(2_000)
    return list
  }

  /** In KiB. */
  get logSize(): number {
    return joined(this.deployment.server.disk.records).length / 1_024
  }

  /** A device opens the list alone, adds items one by one, and closes it. */
  async visit(machine: SimMachine, { bandwidth, edits = 1, resetAfter }: Visit = {}): Promise<VisitCost> {
    const { deployment } = this
    const users = this.#users
    const [traffic, rate] = [{ up: 0, down: 0 }, bandwidth === undefined ? FAST : bandwidth / 8]
    Object.assign(deployment.routeOf(machine.index), { up: rate, down: rate, traffic })
    const { grants } = deployment.server
    const tab = await users.open(machine)
    if (resetAfter !== undefined) deployment.simulation.after(resetAfter, () => tab.socket.reset())
    const firstEdit = await users.agree([tab], AGREED_WITHIN)
    for (let k = 1; k < edits; k++) await users.agree([tab])
    await users.wait(1_000)
    tab.close()
    await users.wait(2_000)
    return { up: traffic.up / 1_024, down: traffic.down / 1_024, firstEdit, grants: deployment.server.grants - grants }
  }
}
