/**
 * An in-memory list that answers actions as a cluster would: an edit appears at once as pending, and is agreed a moment
 * later. It has no Raft, only enough behaviour to exercise the UI.
 */
import type {
  Additions,
  RecoveryView,
  StepSummary,
  Caret,
  Item,
  ItemId,
  ListScreen,
  NewItem,
  ActivityEntry,
  Screen,
  View,
  Action,
} from '../../../client/view.ts'
import { NAME } from '../../../client/view.ts'
import { moved } from '../../../client/ui/rows/order.ts'
import { movedWith } from '../../../client/ui/rows/sections.ts'
import { clusterOfOne } from './people.ts'
import { AGREED, heldBy, LINK, list } from './screens.ts'

type Change = (items: readonly Item[]) => readonly Item[]

export class FakeList {
  screen: Screen
  readonly actions: Action[] = []
  /** The user's caret, as it would be sent to other tabs. */
  caret: Caret | null = null
  /** With false, the test shows what follows the creation of a list. */
  opensNewLists = true
  readonly #publish: (screen: Screen) => void
  readonly #agreeAfter: number
  #undoStack: { readonly items: readonly Item[]; readonly textBeforePaste?: string | undefined }[] = []
  #redoStack: (readonly Item[])[] = []
  #next = 100
  #added: ItemId | null = null
  #toast = 0
  #frame = 0

  constructor(first: Screen, agreeAfter: number, publish: (screen: Screen) => void) {
    this.screen = first
    this.#agreeAfter = agreeAfter
    this.#publish = publish
  }

  readonly action = (action: Action): void => {
    if (action.do === 'caret') {
      this.caret = action.at
      return
    }
    this.actions.push(action)
    if (this.screen.at === 'front') return this.#onFront(action)
    switch (action.do) {
      case 'add':
        return this.#add(
          action.follows === true && this.#items.some(({ id }) => id === this.#added) ? this.#added : action.after,
          action.items,
          action.textBeforePaste,
          action,
        )
      case 'paste':
        return this.#paste(action.id, action.items, action)
      case 'join':
        return this.#join(action)
      case 'edit':
        return this.#editItem(action.id, (item) => ({ ...item, text: action.text, revision: item.revision + 1 }))
      case 'check':
        return this.#editItem(action.id, (item) => ({ ...item, done: action.done }))
      case 'take':
        return this.#editItem(action.id, (item) => ({ ...item, holder: heldBy(this.#list.view.me, true) }))
      case 'unassign':
        return this.#editItem(action.id, withoutHolder)
      case 'dismiss-taken-first':
        return this.#set({
          items: this.#items.map((item) =>
            item.holder ? { ...item, holder: { ...item.holder, wasFirst: false } } : item,
          ),
        })
      case 'move':
        return this.#editItem(action.id, (item) => item, moving(action.id, action.after))
      case 'convert':
        return this.#editItem(action.id, (item) => converted(item, action.heading))
      case 'delete':
        return this.#delete(action.id)
      case 'restore': {
        const { text } = action
        if (text !== undefined && this.#items.some(({ id }) => id === action.id)) {
          return this.#editItem(action.id, (item) => ({ ...item, text }))
        }
        return this.#add(null, [
          { text: text ?? this.#list.view.deleted().find(({ id }) => id === action.id)!.text, done: false },
        ])
      }
      case 'resubmit':
      case 'dismiss':
        return this.#editItem(action.id, (item) => ({ ...item, status: AGREED }))
      case 'use-other':
      case 'keep-this':
        return this.#decide(action.id, action.do === 'use-other')
      case 'dismiss-offers':
        return this.#dismissOffers()
      case 'force-cluster':
        return this.#view({ recovery: null, clusterView: clusterOfOne() })
      case 'dismiss-device-back':
        return this.#updateRecovery({ back: null })
      case 'use-conflicting':
      case 'dismiss-conflict':
        return this.#resolveConflict(action)
      case 'rename':
        return this.#set({ name: action.name })
      case 'untick-done':
        return this.#change((items) => items.map((item) => ({ ...item, done: false })))
      case 'delete-done':
        return this.#change((items) => items.filter((item) => !item.done))
      case 'undo':
        return this.#undo()
      case 'redo':
        return this.#redo()
      case 'send-again':
      case 'dismiss-toast':
        return this.#view({ toasts: this.#list.view.toasts.filter((toast) => toast.id !== action.toast) })
      case 'dismiss-notice':
        return this.#view({ notices: this.#list.view.notices.filter((notice) => notice.is !== action.notice) })
      case 'panel':
        this.screen = { ...this.#list, panel: action.open }
        return this.#schedulePublish()
      case 'answer-stop':
        return
      case 'keep-on-server':
        return this.#view({ onServer: { is: action.on ? 'on' : 'off', problem: null } })
      case 'set-push':
        return this.#view({ push: { isOn: action.on, problem: null, hasNotified: async () => false } })
      case 'end-faults':
        return this.#view({ notices: this.#list.view.notices.filter(({ is }) => is !== 'injected-fault') })
      case 'sort':
      case 'clear-suggestions':
      case 'forget':
      case 'create':
      case 'add-links':
      case 'create-all':
      case 'duplicate':
      case 'open':
      case 'fresh-copy':
      case 'reload':
      case 'sign-in':
      case 'replace-link':
      case 'own-link':
      case 'answer-old-changes':
      case 'open-new-link':
      case 'set-name':
    }
  }

  /** Replaces the carets of the other users. */
  typing(typing: View['typing']): void {
    this.#view({ typing })
  }

  /** Applies another user's change, optionally with an activity entry. */
  remote(change: Change, activity: Omit<ActivityEntry, 'number'> | null = null): void {
    const { view } = this.#list
    if (activity !== null) {
      this.#view({ activity: [...view.activity, { ...activity, number: (view.activity.at(-1)?.number ?? 0) + 1 }] })
    }
    this.#set({ items: change(this.#items) })
  }

  show(screen: Screen): void {
    this.screen = screen
    this.#schedulePublish()
  }

  get #list(): ListScreen {
    if (this.screen.at !== 'list') throw new Error('The front page has no list.')
    return this.screen
  }

  get #items(): readonly Item[] {
    const { list: at } = this.#list.view
    return 'items' in at ? at.items : []
  }

  #onFront(action: Action): void {
    if (action.do === 'create' && this.opensNewLists) {
      this.show({ ...list({ list: { at: 'here', name: action.name, items: [] } }), link: `${LINK}2` })
    }
    if (action.do === 'open' && this.screen.at === 'front') this.show({ ...this.screen, problem: 'not-a-link' })
    if (action.do === 'forget' && this.screen.at === 'front') {
      this.show({ ...this.screen, lists: this.screen.lists?.filter((one) => one.id !== action.list) ?? null })
    }
  }

  #add(
    after: ItemId | null,
    items: readonly NewItem[],
    textBeforePaste?: string,
    { untick = [], skipped = [], repeated = [] }: Partial<Additions> = {},
  ): void {
    const added = items.map((item) => ({ ...item, id: `s1.${this.#next++}`, revision: 1, status: this.#pending() }))
    const here = added.filter(({ section }) => section === undefined)
    this.#added = here.at(-1)?.id ?? this.#added
    this.#undoStack.push({ items: this.#items, textBeforePaste })
    const change: Change = (items) => {
      const at = after === null ? 0 : items.findIndex((item) => item.id === after) + 1
      const all = items.toSpliced(at, 0, ...here)
      for (const { section, ...item } of added) {
        if (section === undefined) continue
        const last = movedWith(all, section).at(-1)?.id
        all.splice(all.findIndex(({ id }) => id === last) + 1, 0, item)
      }
      return all
    }
    this.#set({
      items: change(this.#items).map((item) =>
        untick.some(({ id }) => id === item.id) ? { ...item, done: false } : item,
      ),
    })
    if (
      items.length > (textBeforePaste === undefined ? 20 : 1) ||
      untick.length + skipped.length + repeated.length > 0
    ) {
      this.#showToast({ is: 'added', count: items.length, untick, skipped, repeated, after: added.at(-1)?.id ?? after })
    }
    this.#agree(added.map((item) => item.id))
  }

  #paste(id: ItemId, [first, ...more]: readonly NewItem[], duplicates: Additions): void {
    this.#editItem(id, (item) => ({
      ...item,
      text: first!.text,
      done: item.done || first!.done,
      revision: item.revision + 1,
    }))
    this.#add(id, more, undefined, duplicates)
    // The edit and the added items form a single undo step.
    this.#undoStack.pop()
  }

  #join({ id, to, text }: Extract<Action, { do: 'join' }>): void {
    this.#editItem(
      to,
      (item) => ({ ...item, text, revision: item.revision + 1 }),
      (items) => items.filter((item) => item.id !== id),
    )
  }

  #delete(id: ItemId): void {
    const gone = this.#items.find((item) => item.id === id)
    this.#change((items) => items.filter((item) => item.id !== id))
    if (gone !== undefined) this.#showToast({ is: 'deleted', text: gone.text })
  }

  #editItem(id: ItemId, edit: (item: Item) => Item, order: Change = (items) => items): void {
    this.#change((items) =>
      order(items.map((item) => (item.id === id ? edit({ ...item, status: this.#pending() }) : item))),
    )
    this.#agree([id])
  }

  #decide(id: ItemId, usesOwn: boolean): void {
    const { list: at } = this.#list.view
    if (at.at !== 'here') return
    if (id === NAME) {
      const { otherName, ...rest } = at
      return this.#view({ list: { ...rest, name: usesOwn ? otherName!.text! : at.name } })
    }
    const { text } = at.items.find((item) => item.id === id)!.other!
    this.#set({ items: at.items.map((item) => (item.id === id ? withoutOffer(item) : item)) })
    if (!usesOwn) return
    if (text === null) this.#delete(id)
    else this.#editItem(id, (item) => ({ ...item, text, revision: item.revision + 1 }))
  }

  #dismissOffers(): void {
    const count = this.#items.filter(({ other }) => other !== undefined).length
    this.#change((items) => items.map(withoutOffer))
    this.#view({ toasts: [{ id: ++this.#toast, is: 'dismissed', count }] })
  }

  #updateRecovery(change: Partial<RecoveryView>): void {
    const { recovery } = this.#list.view
    if (recovery !== null) this.#view({ recovery: { ...recovery, ...change } })
  }

  #resolveConflict({ do: act, conflict: id }: Extract<Action, { do: 'use-conflicting' | 'dismiss-conflict' }>): void {
    const conflicts = this.#list.view.recovery?.conflicts ?? []
    const conflict = conflicts.find((one) => one.id === id)
    this.#updateRecovery({ conflicts: conflicts.filter((one) => one !== conflict) })
    if (act === 'dismiss-conflict' || conflict === undefined) return
    if (conflict.is === 'name') this.#set({ name: conflict.had })
    if (conflict.is === 'text') {
      this.#editItem(conflict.item, (item) => ({ ...item, text: conflict.had, revision: item.revision + 1 }))
    }
    if (conflict.is === 'done') this.#editItem(conflict.item, (item) => ({ ...item, done: conflict.had }))
    if (conflict.is === 'deleted') this.#delete(conflict.item)
    if (conflict.is === 'gone') this.#add(this.#items.at(-1)?.id ?? null, [{ text: conflict.had, done: false }])
  }

  #undo(): void {
    const before = this.#undoStack.pop()
    if (before === undefined) return this.#showToast({ is: 'nothing-to-undo' })
    this.#redoStack.push(this.#items)
    this.#set({ items: before.items.map((item) => ({ ...item, status: AGREED })) })
    const { returned } = this.#list.view
    if (before.textBeforePaste !== undefined) {
      this.#view({ returned: [...returned, { number: returned.length + 1, text: before.textBeforePaste }] })
    }
    this.#showToast({ is: 'undone' })
  }

  #redo(): void {
    const after = this.#redoStack.pop()
    if (after === undefined) return this.#showToast({ is: 'nothing-to-redo' })
    this.#undoStack.push({ items: this.#items })
    this.#set({ items: after })
  }

  #change(change: Change): void {
    this.#undoStack.push({ items: this.#items })
    this.#set({ items: change(this.#items) })
  }

  #pending(): Item['status'] {
    return { is: 'pending', since: Date.now(), storedIn: 1, needed: 3, of: 5 }
  }

  #agree(ids: readonly ItemId[]): void {
    if (this.#agreeAfter === Infinity) return
    setTimeout(() => {
      if (this.screen.at !== 'list') return
      this.#set({
        items: this.#items.map((item) =>
          ids.includes(item.id) && item.status.is === 'pending' ? { ...item, status: AGREED } : item,
        ),
      })
    }, this.#agreeAfter)
  }

  #showToast(toast: StepSummary | { readonly is: 'nothing-to-undo' | 'nothing-to-redo' }): void {
    this.#view({ toasts: [{ id: ++this.#toast, ...toast }] })
  }

  #set(change: { readonly name?: string; readonly items?: readonly Item[] }): void {
    const { list: at } = this.#list.view
    if (at.at !== 'here') return
    const { offered: _, ...next } = { ...at, ...change }
    const offered = next.items.filter(({ other }) => other !== undefined).map(({ id }) => id)
    this.#view({ list: { ...next, ...(offered.length > 0 && { offered }) } })
  }

  #view(change: Partial<View>): void {
    this.screen = { ...this.#list, view: { ...this.#list.view, ...change } }
    this.#schedulePublish()
  }

  /** Publishes the screen, at most once per frame. */
  #schedulePublish(): void {
    if (this.#frame !== 0) return
    this.#frame = requestAnimationFrame(() => {
      this.#frame = 0
      this.#publish(this.screen)
    })
  }
}

export function moving(id: ItemId, after: ItemId | null): Change {
  return (items) => moved(items, id, after)
}

function converted(item: Item, heading: boolean): Item {
  const { heading: _, ...plain } = withoutHolder(item)
  return { ...plain, done: false, ...(heading && { heading }) }
}

function withoutOffer(item: Item): Item {
  const { other: _, ...plain } = item
  return plain
}

function withoutHolder(item: Item): Item {
  return Object.fromEntries(Object.entries(item).filter(([field]) => field !== 'holder')) as unknown as Item
}
