/** `flotilla` in the console: the page's stable interface for scripts and tests (docs/console.md). */
import type { Status } from '../../shared/host/status.ts'
import type { Consistency, ListRead } from '../../shared/list-client/list-client.ts'
import { pendingCommands } from '../../shared/list-client/pending-commands.ts'
import type { Command, CommandResult } from '../../shared/list/commands.ts'
import { END } from '../../shared/list/commands.ts'
import type { Item } from '../../shared/list/list.ts'
import type { NoFields } from '../../shared/list/item-fields.ts'
import type { TransitionListeners, TimedTransition } from './browser.ts'
import type { OpenList } from './open-list.ts'

export interface ConsoleItem {
  readonly id: string
  readonly text: string
  readonly done: boolean
  readonly revision: number
  /** The id of the take command that holds the item. Absent if the item is free. */
  readonly holder?: string
  /** The id of the heading that the item is under. Absent if there is no heading above it. */
  readonly section?: string
}

export interface ConsoleSection {
  /** The id, text and revision of the section's heading. */
  readonly id: string
  readonly text: string
  readonly revision: number
  readonly items: readonly ConsoleItem[]
}

/**
 * The result of `read`, with items and sections shaped as in `items()` and `sections()`. `sections` is absent if there
 * are none. The reason is `no-list` if no list is open.
 */
export type ConsoleRead =
  | (Omit<ListRead, 'items'> & {
      readonly items: readonly ConsoleItem[]
      readonly sections?: readonly ConsoleSection[]
    })
  | { readonly ok: false; readonly reason: 'no-list' }

export type ConsoleResult = CommandResult | { readonly ok: false; readonly reason: 'no-list' }

/**
 * `received`: a command is in this tab's log but may still be overwritten. `agreed`: this tab has applied it.
 * `changed`: the result of status() may have changed. `id` is `<session>.<seq>`.
 */
export type FlotillaEvent =
  | { readonly type: 'changed' }
  | { readonly type: 'received'; readonly id: string }
  | { readonly type: 'agreed'; readonly id: string; readonly result: CommandResult }

export interface Flotilla {
  /** The state of this tab's node and cluster. Null if no list is open. */
  status(): Status | null
  /** The agreed items, in order and without headings. Empty if no list is open. */
  items(): readonly ConsoleItem[]
  /** The agreed headings with their items, in order. Items above the first heading are in none of them. */
  sections(): readonly ConsoleSection[]
  /**
   * Reads the agreed list. The default, 'linearizable', includes everything that was agreed in any tab before this
   * call.
   */
  read(consistency?: Consistency): Promise<ConsoleRead>
  /** Commands that are not agreed yet, in the order of submission. */
  pending(): readonly (Command & { readonly session: string; readonly seq: number })[]
  /**
   * Adds an item after `afterId`: at the end if it is omitted, at the start if it is null. Like every command below,
   * resolves with the result once it is agreed, or with the reason `no-list` if no list is open.
   */
  add(text: string, afterId?: string | null): Promise<ConsoleResult>
  /**
   * Adds a heading, placed as by `add`. `edit`, `move` and `delete` accept its id. It moves with its items, and is
   * deleted without them.
   */
  addHeading(text: string, afterId?: string | null): Promise<ConsoleResult>
  /** Turns an item into a heading, or a heading into an item. The text stays as it is. */
  convert(id: string, heading: boolean): Promise<ConsoleResult>
  /**
   * Sorts the agreed items of each section by the collation of `locale`, by default the browser's. Submits nothing if
   * they are sorted.
   */
  sort(locale?: string): Promise<ConsoleResult>
  edit(id: string, text: string): Promise<ConsoleResult>
  check(id: string, done: boolean): Promise<ConsoleResult>
  move(id: string, afterId: string | null): Promise<ConsoleResult>
  /**
   * Claims an item. To take it over from its holder, pass the item's `holder` as `from`. Otherwise the reason is
   * `changed` if the item is held.
   */
  take(id: string, from?: string | null): Promise<ConsoleResult>
  /**
   * Releases an item. Does nothing if it is held by a take other than `from`, which defaults to the item's current
   * `holder`.
   */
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
   * Calls `listener` synchronously with every transition of every node in this tab, in JSON-serializable form. Returns
   * a function that unsubscribes.
   */
  transitions(listener: (transition: TimedTransition) => void): () => void
}

export type Listeners = Set<(event: FlotillaEvent) => void>

/** `current` returns the open list, if there is one. `whileOpen` wraps the calls that wait for the cluster. */
export function makeConsole(
  current: () => OpenList | null,
  listeners: Listeners,
  transitionListeners: TransitionListeners,
  whileOpen: <T>(call: () => Promise<T>) => Promise<T> = (call) => call(),
): Flotilla {
  const submit = (command: Command): Promise<ConsoleResult> =>
    whileOpen<ConsoleResult>(async () => current()?.submit(command) ?? { ok: false, reason: 'no-list' })
  const rows = (): readonly Item[] => current()?.client.replica.agreed.view().items ?? []
  const find = (id: string): Item | undefined => rows().find((item) => item.id === id)
  return {
    status: () => current()?.client.status ?? null,
    items: () => contentsOf(rows()).items,
    sections: () => contentsOf(rows()).sections,
    read: async (consistency = 'linearizable') => {
      const read = await whileOpen(async () => current()?.client.read(consistency))
      if (read === undefined) return { ok: false, reason: 'no-list' }
      const { items, sections } = contentsOf(read.items)
      return { ...read, items, ...(sections.length > 0 && { sections }) }
    },
    pending: () => {
      const client = current()?.client
      if (client === undefined) return []
      return pendingCommands(client).map(({ command, session, seq }) => ({ ...command, session, seq }))
    },
    add: (text, afterId = END) => submit({ type: 'add', after: afterId, text }),
    addHeading: (text, afterId = END) => submit({ type: 'add', after: afterId, text, heading: true }),
    convert: (id, heading) => submit({ type: 'convert', id, heading }),
    sort: async (locale) => {
      const { sortByText } = await import('./sort-by-text.ts')
      const list = current()?.client.replica.agreed
      if (list === undefined) return { ok: false, reason: 'no-list' }
      const command = sortByText(list, locale)
      return command === null ? { ok: true, id: null, revision: null, overwrote: false } : submit(command)
    },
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
      const guardedListener = guarded(listener)
      transitionListeners.add(guardedListener)
      return () => void transitionListeners.delete(guardedListener)
    },
  }
}

/** Listeners run inside a node's step, which a script's exception must not interrupt. */
function guarded(listener: (transition: TimedTransition) => void): (transition: TimedTransition) => void {
  return (transition) => {
    try {
      listener(transition)
    } catch (error) {
      reportError(error)
    }
  }
}

function contentsOf(rows: readonly Item[]): {
  readonly items: readonly ConsoleItem[]
  readonly sections: readonly ConsoleSection[]
} {
  const items: ConsoleItem[] = []
  const sections: (ConsoleSection & { readonly items: ConsoleItem[] })[] = []
  for (const { id, text, done, revision, holder, heading, ...unlisted } of rows) {
    unlisted satisfies NoFields
    if (heading) {
      sections.push({ id, text, revision, items: [] })
      continue
    }
    const section = sections.at(-1)
    const item = {
      id,
      text,
      done,
      revision,
      ...(holder !== undefined && { holder }),
      ...(section && { section: section.id }),
    }
    items.push(item)
    section?.items.push(item)
  }
  return { items, sections }
}
