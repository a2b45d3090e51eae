/**
 * Test fixture: separate browsers on one fake clock and network. The laptop has created the list; the phone is empty.
 */
import { expect } from 'vitest'
import { conflictsIn } from '../../shared/list-client/conflicts.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import type { ListClientEvents } from '../../shared/list-client/list-client.ts'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'
import type { Conflict } from '../../shared/list-client/diff.ts'
import { REPLICA } from '../../shared/limits.ts'
import type { Command, CommandResult } from '../../shared/list/commands.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine } from './machine.ts'
import { add } from './replicas.ts'

export class BrowsersFixture {
  readonly laptop: Machine
  readonly phone = new Machine()

  private constructor(laptop: Machine) {
    this.laptop = laptop
  }

  /** `latency`: the delay of each message, in milliseconds. */
  static async open(latency = 0): Promise<BrowsersFixture> {
    return new BrowsersFixture(await Machine.withList(latency))
  }

  /** The highest level that the builds of new tabs support. */
  maxLevel: number = REPLICA.levels.max

  options(machine: Machine, tab: string): SupervisorOptions {
    const { clock, net } = this.laptop
    return {
      ...machine.options(tab),
      replication: { ...REPLICA, levels: { ...REPLICA.levels, max: this.maxLevel } },
      clock,
      transport: net.open(tab),
      randomId: () => `${tab}-${++this.#ids}`,
    }
  }
  #ids = 0

  async tab(
    machine: Machine,
    name: string,
    changed = () => {},
    events: ListClientEvents = {},
    locks?: null,
  ): Promise<ListClient> {
    const options = this.options(machine, name)
    const opened = ListClient.open(locks === null ? { ...options, locks } : options, changed, events)
    await this.pass(50)
    return opened
  }

  /** Opens a tab on the laptop and one on the phone, and waits until both vote and have one item. */
  async twoVoters(): Promise<{ readonly laptop: ListClient; readonly phone: ListClient }> {
    const laptop = await this.tab(this.laptop, 'a')
    await this.submit(laptop, add('milk'))
    const phone = await this.tab(this.phone, 'b')
    await this.until(() => texts(phone).length === 1 && phone.status.voters.length === 2)
    return { laptop, phone }
  }

  pass(ms: number): Promise<void> {
    return this.laptop.clock.pass(ms)
  }

  async until(condition: () => boolean): Promise<void> {
    for (let attempts = 0; attempts < 5_000 && !condition(); attempts++) await this.pass(50)
    expect(condition()).toBe(true)
  }

  conflictsIn({ storage }: Machine): readonly Conflict[] {
    return conflictsIn(splitRecords([...storage.nodes.values()]).conflicts)
  }

  async submit(list: ListClient, command: Command): Promise<CommandResult> {
    const results: CommandResult[] = []
    void list.submit(packCommand(command)).then((result) => results.push(result))
    await this.until(() => results.length > 0)
    return results[0]!
  }
}

export const texts = (list: ListClient): readonly string[] => list.replica.agreed.view().items.map(({ text }) => text)
