/** `flotilla` in the console: the page's stable interface for scripts and tests (docs/console.md). */
import type { Status } from '../../shared/host/status.ts'
import type { Consistency, ListRead } from '../../shared/list-client/list-client.ts'
import { pendingCommands } from '../../shared/list-client/pending-commands.ts'
import type { Command, CommandResult } from '../../shared/list/commands.ts'
import { END } from '../../shared/list/commands.ts'
import type { TransitionListeners, TimedTransition } from './browser.ts'
import type { OpenList } from './open-list.ts'

export interface ConsoleItem {
  readonly id: string
  readonly text: string
  readonly done: boolean
  readonly revision: number
  /** The id of the take command that holds the item. Absent if the item is free. */
  readonly holder?: string
}

/** The result of `read`, with items shaped as in `items()`. The reason is `no-list` if no list is open. */
export type ConsoleRead =
  | (Omit<ListRead, 'items'> & { readonly items: readonly ConsoleItem[] })
  | { readonly ok: false; readonly reason: 'no-list' }

export type ConsoleResult = CommandResult | { readonly ok: false; readonly reason: 'no-list' }

/**
 * `received`: a command is in this tab's log but may still be overwritten. `agreed`: this tab has applied it. `changed`: the result of
 * status() may have changed. `id` is `<session>.<seq>`.
 */
export type FlotillaEvent =
  | { readonly type: 'changed' }
  | { readonly type: 'received'; readonly id: string }
  | { readonly type: 'agreed'; readonly id: string; readonly result: CommandResult }

export interface Flotilla {
  /** The state of this tab's node and cluster. Null if no list is open. */
  status(): Status | null
  /** The agreed items, in order. Empty if no list is open. */
  items(): readonly ConsoleItem[]
  /** Reads the agreed list. The default, 'linearizable', includes everything that was agreed in any tab before this call. */
  read(consistency?: Consistency): Promise<ConsoleRead>
  /** Commands that are not agreed yet, in the order of submission. */
  pending(): readonly (Command & { readonly session: string; readonly seq: number })[]
  /**
   * Adds an item after `afterId`: at the end if it is omitted, at the start if it is null. Like every command below, resolves with the
   * result once it is agreed, or with the reason `no-list` if no list is open.
   */
  add(text: string, afterId?: string | null): Promise<ConsoleResult>
  edit(id: string, text: string): Promise<ConsoleResult>
  check(id: string, done: boolean): Promise<ConsoleResult>
  move(id: string, afterId: string | null): Promise<ConsoleResult>
  /**
   * Claims an item. To take it over from its holder, pass the item's `holder` as `from`. Otherwise the reason is `changed` if the item is
   * held.
   */
  take(id: string, from?: string | null): Promise<ConsoleResult>
  /** Releases an item. Does nothing if it is held by a take other than `from`, which defaults to the item's current `holder`. */
  giveBack(id: string, from?: string): Promise<ConsoleResult>
  delete(id: string): Promise<ConsoleResult>
  rename(name: string): Promise<ConsoleResult>
  /** Drops every frame to and from these tabs until heal(). */
  cut(tabIds: readonly string[]): void
  /** Drops direct frames to and from these tabs until heal(). Other tabs may still relay them. */
  part(tabIds: readonly string[]): void
  heal(): void
  /** Calls `listener` synchronously with each event. Returns a function that unsubscribes. */
  subscribe(listener: (event: FlotillaEvent) => void): () => void
  /**
   * Calls `listener` synchronously with every transition of every node in this tab, in JSON-serializable form. Returns a function that
   * unsubscribes.
   */
  transitions(listener: (transition: TimedTransition) => void): () => void
}

export type Listeners = Set<(event: FlotillaEvent) => void>

/** `current` returns the open list, if there is one. */
export function makeConsole(current: () => OpenList | null, listeners: Listeners, transitionListeners: TransitionListeners): Flotilla {
  const submit = async (command: Command): Promise<ConsoleResult> => current()?.submit(command) ?? { ok: false, reason: 'no-list' }
  const find = (id: string): ConsoleItem | undefined => items().find((item) => item.id === id)
  const items = (): readonly ConsoleItem[] => plainItems(current()?.client.replica.agreed.view().items ?? [])
  return {
    status: () => current()?.client.status ?? null,
    items,
    read: async (consistency = 'linearizable') => {
      const open = current()
      if (open === null) return { ok: false, reason: 'no-list' }
      const read = await open.client.read(consistency)
      return { ...read, items: plainItems(read.items) }
    },
    pending: () => {
      const client = current()?.client
      if (client === undefined) return []
      return pendingCommands(client).map(({ command, session, seq }) => ({ ...command, session, seq }))
    },
    add: (text, afterId = END) => submit({ type: 'add', after: afterId, text }),
    edit: (id, text) => submit({ type: 'edit', id, revision: find(id)?.revision ?? 1, text }),
    check: (id, done) => submit({ type: 'check', id, done }),
    move: (id, afterId) => submit({ type: 'move', id, after: afterId }),
    take: (id, from = null) => submit({ type: 'take', id, taken: true, from }),
    giveBack: (id, from = find(id)?.holder) => submit({ type: 'take', id, taken: false, from: from ?? null }),
    delete: (id) => submit({ type: 'delete', id }),
    rename: (name) => submit({ type: 'rename', name }),
    cut: (tabIds) => current()?.mesh.cut(tabIds),
    part: (tabIds) => current()?.mesh.part(tabIds),
    heal: () => current()?.mesh.heal(),
    subscribe: (listener) => {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
    transitions: (listener) => {
      const guardedListener = (transition: TimedTransition): void => {
        try {
          listener(transition)
        } catch (error) {
          // This runs inside a node's step, which a script's exception must not interrupt.
          reportError(error)
        }
      }
      transitionListeners.add(guardedListener)
      return () => void transitionListeners.delete(guardedListener)
    },
  }
}

function plainItems(items: readonly ConsoleItem[]): readonly ConsoleItem[] {
  return items.map(({ id, text, done, revision, holder }) => ({ id, text, done, revision, ...(holder !== undefined && { holder }) }))
}
