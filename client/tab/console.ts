/** `flotilla` in the console: the page's stable interface for scripts and tests (docs/console.md). */
import type { Status } from '../../shared/host/status.ts'
import type { Consistency, ListRead } from '../../shared/list-client/list-client.ts'
import { underWay } from '../../shared/list-client/pending-commands.ts'
import type { Command, CommandResult } from '../../shared/list/commands.ts'
import { END } from '../../shared/list/commands.ts'
import type { Onlookers, SeenTransition } from './browser.ts'
import type { OpenList } from './open-list.ts'

export interface ConsoleItem {
  readonly id: string
  readonly text: string
  readonly done: boolean
  readonly revision: number
  /** The id of the take by which somebody has the item. Missing if nobody has it. */
  readonly holder?: string
}

/** The same items as `items()`. */
export type ConsoleRead =
  | (Omit<ListRead, 'items'> & { readonly items: readonly ConsoleItem[] })
  | { readonly ok: false; readonly reason: 'no-list' }

export type ConsoleResult = CommandResult | { readonly ok: false; readonly reason: 'no-list' }

/**
 * `received`: somebody's command is in this tab's log and may still be replaced. `agreed`: this tab has applied it. `changed`: the result
 * of status() may have changed.
 */
export type FlotillaEvent =
  | { readonly type: 'changed' }
  | { readonly type: 'received'; readonly id: string }
  | { readonly type: 'agreed'; readonly id: string; readonly result: CommandResult }

export interface Flotilla {
  /** Null on the front page. */
  status(): Status | null
  /** The agreed items, in order. */
  items(): readonly ConsoleItem[]
  /** The agreed list. By default it includes everything that was agreed in any tab before this call. */
  read(consistency?: Consistency): Promise<ConsoleRead>
  /** Commands that are not agreed yet, in the order of submission. */
  pending(): readonly (Command & { readonly session: string; readonly seq: number })[]
  /** `afterId`: add after that item. Undefined: at the end. Null: at the start. */
  add(text: string, afterId?: string | null): Promise<ConsoleResult>
  edit(id: string, text: string): Promise<ConsoleResult>
  check(id: string, done: boolean): Promise<ConsoleResult>
  move(id: string, afterId: string | null): Promise<ConsoleResult>
  /** `from`: the `holder` of the item, to take it over from somebody. Without it, the result is `changed` if somebody has the item. */
  take(id: string, from?: string | null): Promise<ConsoleResult>
  /** Does nothing if somebody has the item by another take than `from`. Without `from`, it is given back whoever has it now. */
  giveBack(id: string, from?: string): Promise<ConsoleResult>
  delete(id: string): Promise<ConsoleResult>
  rename(name: string): Promise<ConsoleResult>
  /** Drops every frame to and from these tabs until heal(). */
  cut(tabIds: readonly string[]): void
  /** Drops frames that go directly to or from these tabs. Other tabs may still carry them. */
  part(tabIds: readonly string[]): void
  heal(): void
  /** Calls back synchronously when something happens. Returns a function that stops it. */
  subscribe(listener: (event: FlotillaEvent) => void): () => void
  /** Calls back with every transition of every node hosted here, synchronously and in a form for JSON. Returns a function that stops it. */
  transitions(listener: (transition: SeenTransition) => void): () => void
}

export type Listeners = Set<(event: FlotillaEvent) => void>

/** `current` returns the open list, if there is one. */
export function makeConsole(current: () => OpenList | null, listeners: Listeners, onlookers: Onlookers): Flotilla {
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
      return underWay(client).map(({ command, session, seq }) => ({ ...command, session, seq }))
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
      const onlooker = (transition: SeenTransition): void => {
        try {
          listener(transition)
        } catch (error) {
          // This runs within a node's turn, which the error must not stop.
          reportError(error)
        }
      }
      onlookers.add(onlooker)
      return () => void onlookers.delete(onlooker)
    },
  }
}

function plainItems(items: readonly ConsoleItem[]): readonly ConsoleItem[] {
  return items.map(({ id, text, done, revision, holder }) => ({ id, text, done, revision, ...(holder !== undefined && { holder }) }))
}
