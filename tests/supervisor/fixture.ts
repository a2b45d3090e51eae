/** A laptop that created the list, a phone, and others: each is a separate browser. They share time and links. */
import { expect } from 'vitest'
import { conflictsIn } from '../../shared/list-client/conflicts.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import type { ListClientEvents } from '../../shared/list-client/list-client.ts'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import type { Conflict } from '../../shared/list-client/diff.ts'
import { REPLICA } from '../../shared/limits.ts'
import type { Command, CommandResult } from '../../shared/list/commands.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine } from './machine.ts'
import { add } from './replicas.ts'

export class Scene {
  readonly laptop: Machine
  readonly phone = new Machine()

  private constructor(laptop: Machine) {
    this.laptop = laptop
  }

  /** `latency`: how long a message takes. */
  static async open(latency = 0): Promise<Scene> {
    return new Scene(await Machine.withList(latency))
  }

  options(machine: Machine, tab: string): SupervisorOptions {
    const { clock, net } = this.laptop
    return { ...machine.options(tab), replication: REPLICA, clock, transport: net.open(tab), randomId: () => `${tab}-${++this.#ids}` }
  }
  #ids = 0

  async tab(machine: Machine, name: string, changed = () => {}, watch: ListClientEvents = {}, locks?: null): Promise<ListClient> {
    const options = this.options(machine, name)
    const opened = ListClient.open(locks === null ? { ...options, locks } : options, changed, watch)
    await this.pass(50)
    return opened
  }

  /** A tab on each of the two, with one item. */
  async twoVoters(): Promise<{ readonly laptop: ListClient; readonly phone: ListClient }> {
    const laptop = await this.tab(this.laptop, 'a')
    await this.give(laptop, add('milk'))
    const phone = await this.tab(this.phone, 'b')
    await this.until(() => texts(phone).length === 1 && phone.status.voters.length === 2)
    return { laptop, phone }
  }

  pass(ms: number): Promise<void> {
    return this.laptop.clock.pass(ms)
  }

  async until(isSo: () => boolean): Promise<void> {
    for (let looks = 0; looks < 5_000 && !isSo(); looks++) await this.pass(50)
    expect(isSo()).toBe(true)
  }

  conflictsIn({ storage }: Machine): readonly Conflict[] {
    return conflictsIn([...storage.nodes.values()])
  }

  async give(list: ListClient, command: Command): Promise<CommandResult> {
    const told: CommandResult[] = []
    void list.submit(packCommand(command)).then((result) => told.push(result))
    await this.until(() => told.length > 0)
    return told[0]!
  }
}

export const texts = (list: ListClient): readonly string[] => list.replica.agreed.view().items.map(({ text }) => text)
