/**
 * Invariant: one page shows the last refused text of each value, unless the list has that text, the user has withdrawn
 * or superseded it, or somebody wrote it (C39). The product's `OwnVersions` is fed as in a real page.
 */
import { OwnVersions } from '../../../client/state/own-versions.ts'
import { NAME } from '../../../client/view.ts'
import type { AppliedCommand } from '../../../shared/list-client/applied-reporter.ts'
import { pendingCommands } from '../../../shared/list-client/pending-commands.ts'
import type { Command, CommandId, CommandResult, ItemId } from '../../../shared/list/commands.ts'
import { overlay, visibleItem, type OptimisticList } from '../../../shared/list/optimistic.ts'
import type { SimPage } from '../../../shared/sim/page.ts'

type Client = NonNullable<SimPage['client']>

interface RefusedText {
  readonly id: CommandId
  readonly text: string
  /** True if the item was deleted, so that the text needs a row of its own. */
  readonly needsRow: boolean
}

export class OfferChecker {
  readonly versions: OwnVersions
  readonly #client: Client
  readonly #unapplied = new Set<CommandId>()
  /** The page's newest command for each value. */
  readonly #newest = new Map<ItemId, CommandId>()
  readonly #refused = new Map<ItemId, RefusedText>()

  constructor(client: Client) {
    this.#client = client
    this.versions = new OwnVersions({
      room: null,
      replica: () => client.replica,
      isUnapplied: (id) => this.#unapplied.has(id),
      deletedBy: () => null,
      forgottenText: () => null,
    })
  }

  /** `command` is what the user asked for, before it got its guard. */
  given(id: CommandId, command: Command): void {
    const value = valueOf(command)
    if (value === null) return
    this.#newest.set(value, id)
    this.#refused.delete(value)
    const isNewText = (command.type === 'edit' || command.type === 'rename') && command.back === undefined
    if (isNewText) this.versions.dismiss([value], optimisticListOf(this.#client))
  }

  /** Returns true if the page must now offer a text, because another text came first. */
  handleResult(id: CommandId, command: Command, result: CommandResult): boolean {
    const value = valueOf(command)
    if (value !== null) this.#refused.delete(value)
    if (result.ok) return false
    const { reason } = result
    this.versions.record({ id, command, reason })
    if (reason !== 'unknown') this.#unapplied.add(id)
    const text = textOf(command)
    const isNewText = 'back' in command && command.back?.to === null && text !== ''
    if (value === null || text === null || !isNewText || (this.#newest.get(value) ?? id) !== id) return false
    const needsRow = reason === 'deleted' || reason === 'gone'
    if (needsRow || reason === 'changed') this.#refused.set(value, { id, text, needsRow })
    return reason === 'changed'
  }

  handleApplied(applied: AppliedCommand): void {
    this.versions.offers.handleApplied(applied)
    const value = valueOf(applied.command)
    if (value === null || !applied.result.ok) return
    if (this.#refused.get(value)?.text === textOf(applied.command)) this.#refused.delete(value)
  }

  /** Describes a refused text that the page does not show. */
  problem(): string | null {
    if (this.#refused.size === 0) return null
    const optimistic = optimisticListOf(this.#client)
    const shown = this.versions.shownIn(optimistic)
    // The page may have adopted later commands of its user from a closed one.
    const pending = new Set(pendingCommands(this.#client).map(({ command }) => valueOf(command)))
    for (const [value, { id, text, needsRow }] of this.#refused) {
      if (pending.has(value)) continue
      const current = value === NAME ? optimistic.name : visibleItem(optimistic.list, value)?.text
      if (current === text) this.#refused.delete(value)
      // The offer for a deleted item is hidden until the item is restored.
      if (current === text || (current === undefined && !needsRow)) continue
      const version = needsRow ? shown.refused.find(({ item }) => item.id === value)?.item : shown.offers.get(value)
      if (version?.text !== text) return `does not show "${text}" of ${id}`
    }
    return null
  }
}

export function optimisticListOf(client: Client): OptimisticList {
  return overlay(client.replica.level, client.replica.agreed, pendingCommands(client))
}

/** The value whose text a command sets, deletes or restores. */
function valueOf(command: Command): ItemId | null {
  if (command.type === 'rename') return NAME
  return command.type === 'edit' || command.type === 'delete' || command.type === 'restore' ? command.id : null
}

function textOf(command: Command): string | null {
  return command.type === 'rename' ? command.name : command.type === 'edit' ? command.text : null
}
