/**
 * Invariant: a committed command adds or removes no item but its own, and changes the section of no other item unless
 * it adds or removes that item's heading. A single cluster has one log, so this compares the list before and after each
 * command.
 */
import { LEVELS } from '../../../shared/limits.ts'
import type { Command, CommandId, CommandResult, ItemId } from '../../../shared/list/commands.ts'
import type { List } from '../../../shared/list/list.ts'
import { parseCommand } from '../../../shared/list/parse.ts'
import { allSlots } from '../../../shared/list/sections.ts'
import type { Cluster } from '../../../shared/sim/cluster.ts'
import { unpackCommand } from '../../../shared/wire/commands.ts'

/** A heading, or null above the first one. */
type Section = ItemId | null

/** The section of each item that is not deleted. A heading is in its own section. */
type Sections = ReadonlyMap<ItemId, Section>

export class EffectChecker {
  /** How many commands of each kind were accepted. */
  readonly counts = { heading: 0, convert: 0, moveSection: 0, sort: 0, clear: 0 }
  readonly #cluster: Cluster
  #sections: Sections = new Map()
  #list: List | null = null

  constructor(cluster: Cluster) {
    this.#cluster = cluster
    cluster.oracle.onApplied = (id, bytes, result, list) => this.#check(id, bytes, result, list)
  }

  /** Compares what suggestions are made from, which a list's view omits. Call it after all pages have caught up. */
  checkPages(): void {
    const { pages, oracle, simulation } = this.#cluster
    for (const { name, client } of pages) {
      if (this.#list === null || client?.replica.lastApplied !== oracle.lastApplied) continue
      const [shown, agreed] = [memoryOf(client.replica.agreed), memoryOf(this.#list)]
      if (shown !== agreed) simulation.fail('equal lists', `${name} remembers ${shown}, the log gives ${agreed}`)
    }
  }

  #check(id: CommandId, bytes: Uint8Array, result: CommandResult, list: List): void {
    const { simulation } = this.#cluster
    const [before, after] = [this.#sections, sectionsIn(list)]
    this.#sections = after
    this.#list = list
    const command = result.ok ? commandIn(bytes) : null
    const subject = command?.type === 'add' ? id : command !== null && 'id' in command ? command.id : undefined
    const isSectionMove = command?.type === 'move' && before.get(command.id) === command.id
    if (command?.type === 'add' && command.heading) this.counts.heading++
    if (command?.type === 'convert' || command?.type === 'sort' || command?.type === 'clear') {
      this.counts[command.type]++
    }
    if (isSectionMove) this.counts.moveSection++

    const expected = new Set(before.keys())
    if (command?.type === 'add' || command?.type === 'restore') expected.add(subject!)
    if (command?.type === 'delete') expected.delete(command.id)
    const ids = list.view().items.map((item) => item.id)
    if (ids.length !== expected.size || ![...expected].every((item) => after.has(item))) {
      return simulation.fail(
        'no item is lost or duplicated',
        `${id} leaves ${ids.join()} instead of ${[...expected].join()}`,
      )
    }

    for (const [item, was] of before) {
      const now = after.get(item)
      if (now === undefined || now === was) continue
      const isExplained =
        command?.type === 'move' ? item === subject && !isSectionMove : was === subject || now === subject
      if (!isExplained) {
        return simulation.fail(
          'no item changes section unless someone moved it',
          `${id} takes ${item} from ${was} to ${now}`,
        )
      }
    }
  }
}

function commandIn(bytes: Uint8Array): Command | null {
  const unpacked = unpackCommand(bytes)
  const parsed = unpacked.ok ? parseCommand(unpacked.value, LEVELS.max) : null
  return parsed?.ok === true ? parsed.value : null
}

function sectionsIn(list: List): Sections {
  const sections = new Map<ItemId, Section>()
  let section: Section = null
  for (const { id, heading } of list.view().items) {
    if (heading) section = id
    sections.set(id, section)
  }
  return sections
}

function memoryOf({ order }: List): string {
  return JSON.stringify(allSlots(order).map(({ item, cleared, lastSection }) => [item.id, cleared, lastSection]))
}
