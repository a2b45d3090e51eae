/**
 * The interface between the page and the application. The page draws one immutable `Screen` and calls `onwish` with a `Action`. A new
 * screen is published at most once an animation frame and never changed afterwards. **An `Item` whose fields did not change stays the
 * same object**, because rows are keyed by id and skipped if their object is the same.
 *
 * The page itself keeps: what is being edited or dragged, which done items are hidden, open menus and sheets, the theme, the clipboard,
 * saving a copy as a file, and all short delays (150 ms, 400 ms, 600 ms, 1.2 s, 2 s, toasts).
 */

export type ListId = string
export type ToastId = number

/** The whole page. Props of App.svelte: `{ screen: Screen | null, onwish: (wish: Wish) => void }`. */
export type Screen = FrontScreen | ListScreen | PracticeScreen

export interface FrontScreen {
  readonly at: 'front'
  readonly me: Person
  /** The lists of this browser, the last visited first. Null while they are being read; the page then leaves their place empty. */
  readonly lists: readonly ListSummary[] | null
  /** Why the last `create` or `open` failed. Null after the next one. */
  readonly problem: FrontProblem | null
  /** Reads a list as its own page would save it, without opening it. Null if this browser has no copy that it can read. */
  readonly copyOf: (list: ListId) => Promise<ListCopy | null>
}

/**
 * `not-a-link`: the pasted text, or the address, is no link to a list. `half-a-link`: a part of the link is missing. `guest`: this tab
 * may not store anything, so it cannot create a list. `no-room`: the list could not be stored. `no-storage`: the browser's database does
 * not answer. `not-loaded`: the code for lists could not be loaded.
 */
export type FrontProblem = 'not-a-link' | 'half-a-link' | 'guest' | 'no-room' | 'no-storage' | 'not-loaded'

/** Simulated tabs for learning. It has no list and stores nothing. */
export interface PracticeScreen {
  readonly at: 'practice'
  /** The name in the address. It may be empty or unknown. */
  readonly scenario: string
}

export interface ListScreen {
  readonly at: 'list'
  /** The list's whole link without `/cluster`, for Share and for "Open another tab". */
  readonly link: string
  /** The address is `/#<secret>/cluster`. The page changes it with `{ do: 'panel' }`. Back closes the panel. */
  readonly panel: boolean
  /** The address is `/#<secret>/lab`: the panel fills the whole window. */
  readonly whole?: boolean
  /** The user came here to rename the list. */
  readonly toRename?: boolean
  readonly view: View
}

export interface View {
  readonly list: ListView
  readonly me: Person
  readonly fleet: ClusterView
  /** All current notices, in any order. The page shows the most important one (`foremost` in notices.ts). */
  readonly notices: readonly Notice[]
  /** In how many tabs the newest agreed change of an item is stored. Null if unknown. Called only when somebody wants to know. */
  readonly stored: (item: ItemId) => Stored | null
  /** Who types in other tabs now. Of several in one item, whoever came first is first. */
  readonly typing: readonly Typist[]
  /** Who deleted an item. Null if unknown. */
  readonly deletedBy: (item: ItemId) => Person | null
  /** The deleted items that can be brought back, the last one first. Called only when somebody wants to see them. */
  readonly deleted: () => readonly DeletedItem[]
  readonly did: (item: ItemId) => readonly Did[]
  readonly history: (item: ItemId) => ItemHistory | null
  readonly elsewhere: Elsewhere
  /** Other people with a copy who have not been here at the same time as this browser for days. */
  readonly missed: readonly Person[]
  /** Null if the signaling server keeps no lists. */
  readonly onServer: ServerCopy | null
  /** Null if this build cannot go on without a majority. */
  readonly goingOn: RecoveryView | null
  /** The newest is last. The page shows that one, and sends `{ do: 'dismiss-toast' }` when its time is over. */
  readonly toasts: readonly Toast[]
  readonly returned: readonly Returned[]
  /** What others did, the newest last, with increasing numbers. The page announces each once. The last 50 are enough. */
  readonly news: readonly ActivityEntry[]
  readonly can: {
    /** False while looking, waiting, copying and stopped. True without a majority, because edits are then kept as pending. */
    readonly edit: boolean
    /** False while a tab of an older build is in the list. */
    readonly take: boolean
    /** Describes what undo and redo would do. Null if there is nothing to undo. */
    readonly undo: string | null
    readonly redo: string | null
  }
}

/**
 * `networks`: somebody is here, but no connection to them comes up. `older`: their page has to be reloaded. `browser`: this browser
 * cannot connect. `server`: the signaling server cannot be reached. `full`: as many tabs take part as can.
 */
export type Alone = 'nobody' | 'networks' | 'older' | 'browser' | 'server' | 'full'

export type ListView =
  /** Nobody has answered yet, and nothing is stored here. */
  | { readonly at: 'looking' }
  /** After a few seconds nobody with this list has answered. */
  | { readonly at: 'waiting'; readonly why: Alone }
  /** A learner that is catching up. `share` is from 0 to 1. `items` are what has arrived; they cannot be edited. */
  | { readonly at: 'copying'; readonly from: Person; readonly share: number; readonly name: string; readonly items: readonly Item[] }
  /** There is no leader, and nothing is stored here. Shows somebody else's copy, which cannot be edited. `asOf`: when it last changed. */
  | { readonly at: 'reading'; readonly from: Person; readonly asOf: Millis; readonly name: string; readonly items: readonly Item[] }
  | { readonly at: 'here'; readonly name: string; readonly items: readonly Item[] }
  /** An invariant failed, or the stored copy is inconsistent. It is shown so that it can be saved, but cannot be edited. */
  | { readonly at: 'stopped'; readonly name: string; readonly items: readonly Item[] }

/** In the list's order, with this tab's own pending commands applied. */
export interface Item {
  readonly id: ItemId
  readonly text: string
  /** Sent back with an edit: the revision that the user saw when typing began. */
  readonly revision: number
  readonly done: boolean
  readonly standing: ItemStatus
  /** The user's own text that somebody replaced without having seen it (`by` is null if unknown). Until `use-other` or `keep-this`. */
  readonly other?: { readonly text: string; readonly by: Person | null }
  /** Missing if nobody has the item. */
  readonly holder?: Holder
}

/** The state of the user's newest edit of an item. `agreed` for all items of others. `needed`: how many voters are a majority. */
export type ItemStatus =
  | { readonly is: 'agreed' }
  /** `since`: when the oldest pending edit was made. It survives a reload. */
  | ({ readonly is: 'pending'; readonly since: Millis; readonly needed: number } & Stored)
  /**
   * The item stays in `items` with the typed text until `again` or `dismiss`. `by`: who deleted it, if known. After `dismiss` it shows
   * the agreed text, or disappears if it is deleted.
   */
  | { readonly is: 'refused'; readonly why: EditRefusal; readonly by: Person | null }

/**
 * `deleted`: somebody deleted it while the user was changing it. `gone`: it was deleted so long ago that it cannot be restored. `full`:
 * the list has 5,000 items. `unknown`: it waited so long that nobody knows whether it was agreed.
 */
export type EditRefusal = 'deleted' | 'gone' | 'too-long' | 'full' | 'unknown'

export type Notice =
  /** `lend`: others are connected, and `{ do: 'fresh-copy' }` works. `mends`: after a reload the page goes on with what is stored. */
  | { readonly is: 'stopped'; readonly lend: boolean; readonly mends?: boolean }
  /** What cannot be stored: new `edits`; the `copy` that others sent, since the page opened; or no `list` can be shown at all. */
  | { readonly is: 'no-room'; readonly lacks: 'edits' | 'copy' | 'list' }
  /**
   * Nothing can be agreed before `missing` of the tabs `whom` are connected. `kept`: the number of own edits that are waiting, or null if
   * nothing is stored.
   */
  | {
      readonly is: 'too-few'
      readonly missing: number
      readonly kept: number | null
      readonly whom: readonly Tab[]
      /** Nothing is stored here. At this address, the browser could go on with the list. */
      readonly byHttps?: string
    }
  /**
   * Nothing is stored here and there is no leader. Any `needed` tabs of these people would complete a majority. A person is listed once
   * for each tab.
   */
  | { readonly is: 'read-along'; readonly missing: readonly Person[]; readonly needed: number }
  /** Somebody is in the room, but no connection comes up. `unstored`: waiting edits are lost with this tab. */
  | { readonly is: 'apart'; readonly unstored?: true; readonly obstacle?: IceProblem }
  /** This browser has no WebRTC, or it is switched off. */
  | { readonly is: 'no-links'; readonly unstored?: true }
  /** On a practice list: this person's cluster panel causes faults in this tab. */
  | { readonly is: 'lab'; readonly by: string }
  /** Others use a newer protocol. This tab must be reloaded to connect. */
  | { readonly is: 'too-old' }
  | { readonly is: 'guest'; readonly byHttps: string | null }
  | { readonly is: 'private-window' }
  | { readonly is: 'no-storage' }
  /** The signaling server cannot be reached, but `others` tabs are connected. */
  | { readonly is: 'no-introductions'; readonly others: number }
  /** The server has a newer page. This one goes on working. */
  | { readonly is: 'newer' }
  /** On a practice list: what to do next with one's own tabs. */
  | ({ readonly is: 'own-tabs' } & OwnTabsStep)
  /** Another tab of this browser has the list open. Shown once in each browser. */
  | { readonly is: 'twin' }
  /**
   * The user has no name, and has just opened the link of a list (`by` null), or `by` is there now, too. Shown until they answer or change
   * something, once in each browser.
   */
  | { readonly is: 'opened'; readonly me: Person; readonly by: Person | null }

/** A toast stays the same object until it disappears. `undo`: offer Undo, which sends `{ do: 'undo', of: toast.id }`. */
export type Toast = { readonly id: ToastId } & (
  | { readonly is: 'deleted' | 'brought-back'; readonly text: string }
  /** `added`: several items were pasted, or more than 20 were added at once. */
  | { readonly is: 'added' | 'deleted-done' | 'unticked'; readonly count: number }
  /** The user has this item now, for which they had to wait. */
  | { readonly is: 'taken'; readonly text: string }
  /** The user had wanted this item, too. */
  | { readonly is: 'given-back'; readonly by: Person | null; readonly text: string }
  /** Somebody renamed the list, perhaps without having seen the user's name for it (`mine`). */
  | { readonly is: 'renamed'; readonly by: Person | null; readonly mine: string }
  /** After a time without majority: "In touch again. Your 3 edits are agreed". `withOthers` false: the list went on without them. */
  | { readonly is: 'in-touch-again'; readonly agreed: number; readonly withOthers: boolean }
  /** So many changes without words of their own waited so long that nobody can say whether they were agreed. */
  | { readonly is: 'unsure'; readonly count: number }
  /** The user's actions did not apply to `count` items, because others changed the list first. `texts`: those of the first few. */
  | { readonly is: 'left-alone'; readonly count: number; readonly texts: readonly string[] }
  /** `full`: the list has no room for what Undo or Redo would bring back. */
  | { readonly is: 'undone' | 'redone' | 'nothing-to-undo' | 'nothing-to-redo' | 'full' }
)

/** Everything that the page can ask for. There is no answer; the next screen shows the result. */
export type Action =
  // On the front page.
  /** `name` is trimmed and not empty. Leads to the address of the new list. `practice`: faults can be caused in its tabs. */
  | { readonly do: 'create'; readonly name: string; readonly practice?: boolean }
  /** New lists with these items, the first one on top. */
  | { readonly do: 'create-all'; readonly lists: readonly ListCopy[] }
  /** The pasted text. Leads to that list's address, or sets `problem`. `toRename`: its name is then being edited. */
  | { readonly do: 'open'; readonly link: string; readonly toRename?: true }
  /** Sent after the user has confirmed. From a list's page, it leads to the front page. */
  | { readonly do: 'forget'; readonly list: ListId | null }
  // On a list.
  | Add
  /**
   * The first is what item `id` says from now on (and if it is done, so is the item), the others come below it. One step for Undo.
   * `isSplit`: by Enter within its words.
   */
  | (Saw & { readonly do: 'paste'; readonly id: ItemId; readonly items: readonly NewItem[]; readonly isSplit?: true })
  /** Item `to` says `text` from now on, which has the words of item `id`, and that goes. `below`: its text. One step for Undo. */
  | (Saw & { readonly do: 'join'; readonly id: ItemId; readonly below: string; readonly to: ItemId; readonly text: string })
  | (Saw & { readonly do: 'edit'; readonly id: ItemId; readonly text: string })
  /** Where the user types, for the others to see. Null once they stop. */
  | { readonly do: 'caret'; readonly at: Caret | null }
  | { readonly do: 'check'; readonly id: ItemId; readonly done: boolean }
  /** `from`: the take of whoever has it now, as the user saw it. Null if nobody had it. */
  | { readonly do: 'take' | 'give-back'; readonly id: ItemId; readonly from: string | null }
  /** "Fine": the user has read who was first. */
  | { readonly do: 'seen-first'; readonly id: ItemId }
  | { readonly do: 'move'; readonly id: ItemId; readonly after: ItemId | null }
  /** `was`: the text that the user saw, if the row was being edited. */
  | { readonly do: 'delete'; readonly id: ItemId; readonly was?: string }
  /** `text`: an earlier one, which the item gets again, deleted or not. */
  | { readonly do: 'bring-back'; readonly id: ItemId; readonly text?: string }
  /** Submits a refused command again, as a new item if the old one is gone. */
  | { readonly do: 'again'; readonly id: ItemId }
  /** "Fine": the user has seen the refusal. */
  | { readonly do: 'dismiss'; readonly id: ItemId }
  /** For an item's `other` text: restores it, or keeps the current one. */
  | { readonly do: 'use-other' | 'keep-this'; readonly id: ItemId }
  | { readonly do: 'rename'; readonly name: string }
  /** `of` null: undo the latest change. Otherwise the change that this toast was about. If there is nothing to undo, a toast says so. */
  | { readonly do: 'undo'; readonly of: ToastId | null }
  | { readonly do: 'redo' }
  /** All done items, including hidden ones. One undo reverts it. */
  | { readonly do: 'untick-done' | 'delete-done' }
  /** Submits again what this toast was about. */
  | { readonly do: 'send-again'; readonly toast: ToastId }
  | { readonly do: 'dismiss-toast'; readonly toast: ToastId }
  | { readonly do: 'dismiss-notice'; readonly notice: Notice['is'] }
  | GoingOnAction
  /** Ends the faults that somebody's cluster panel causes in this tab. */
  | { readonly do: 'end-lab' }
  /** Opens or closes the cluster panel. Opening adds a history entry, and closing goes back if we added one. */
  | { readonly do: 'panel'; readonly open: boolean; readonly whole?: boolean }
  /** Deletes the stored copy and gets a fresh one from the others. */
  | { readonly do: 'fresh-copy' }
  | { readonly do: 'reload' }
  /** The name that others see. Empty: be called by the flag again. */
  | { readonly do: 'call-me'; readonly name: string }

// The cluster, as the page sees it.

/**
 * The cluster as this tab sees it. `tabs`: this tab and every tab that hosts a voter or a learner. A voter that no connected tab hosts is
 * included as a tab with reach `lost`.
 */
export interface ClusterView {
  readonly tabs: readonly Tab[]
  /** What tells a tab from others of its person, also a closed one, by its node. */
  readonly boatOf?: (node: string, person: Person) => BoatLook
  /** How many of `tabs` are connected, including this one. */
  readonly inTouch: number
  readonly leader: TabId | null
  /** Why some are connected indirectly or not at all, if known. */
  readonly obstacle?: IceProblem | null
  /** How many own edits are under way. */
  readonly sending: number
  /**
   * `agree`: a leader is connected. `choosing`: there is none yet, but a majority is connected. `too-few`: no majority is connected.
   * `alone`: this tab is the whole cluster. Changes at once; the page adds delays.
   */
  readonly mood: 'agree' | 'choosing' | 'too-few' | 'alone'
  /** Nobody uses any tab, so the leader is heard every five seconds only. */
  readonly rests?: boolean
}

/** Why direct connections do not come up. `server`: the name and port of the STUN or TURN server that does not work. */
export type IceProblem = { readonly is: 'off' | 'hidden' } | { readonly is: 'udp' | 'turn-refused' | 'turn-away'; readonly server: string }

// What the page knows about going on without a device that is gone, and about its return.

export interface RecoveryView {
  /** Null while there is a leader, because everything can then be agreed. */
  readonly copy: OwnCopy | null
  /** Set if `{ do: 'go-on' }` works now. Null if there is no need, or if no connected tab has a copy. */
  readonly offer: Offer | null
  /** The button was pressed here. Within seconds the list goes on, or `offer` is set again. */
  readonly isUnderWay: boolean
  /** Changes on both sides that nobody has decided yet, oldest first. */
  readonly conflicts: readonly ShownConflict[]
  /** A device came back. Set until `{ do: 'seen-back' }`. */
  readonly back: DeviceBack | null
}

/** This browser's copy of the list. Edits are stored and wait. */
export interface OwnCopy {
  /** When something in it was last agreed. Null if that is not known. */
  readonly asOf: Millis | null
  /** The devices without which nothing can be agreed, as far as they are known. */
  readonly waitsFor: readonly Tab[]
}

export interface Offer {
  /** Nothing can be agreed without these. `lastHere` says when each was last connected. Empty if they are unknown. */
  readonly missing: readonly Tab[]
  /**
   * Show a notice: they have been away for a day, or somebody without a copy is waiting (perhaps in this tab). Otherwise the offer is
   * only behind "Who?".
   */
  readonly isDue: boolean
}

/**
 * Something was changed on both sides. The list keeps its version until `{ do: 'use-that', conflict: id }`, or for good after `{ do: 'fine',
 * conflict: id }`. `item` is on the list, or was deleted there. `isOfOthers`: the version that was not kept is that of somebody who is away.
 */
export type ShownConflict = { readonly id: string; readonly isOfOthers?: boolean } & (
  | { readonly is: 'name'; readonly had: string }
  | { readonly is: 'text'; readonly item: ItemId; readonly had: string }
  | { readonly is: 'done'; readonly item: ItemId; readonly text: string; readonly had: boolean }
  /** It was in another place. */
  | { readonly is: 'place'; readonly item: ItemId; readonly text: string }
  /** The user had taken it, and somebody else has it now, or has given it back since (`isFree`). */
  | { readonly is: 'taken'; readonly item: ItemId; readonly text: string; readonly isFree?: boolean }
  /** It was deleted in this browser and changed elsewhere. */
  | { readonly is: 'deleted'; readonly item: ItemId; readonly text: string }
  /** It was changed in this browser and deleted elsewhere. */
  | { readonly is: 'gone'; readonly had: string }
)

export interface DeviceBack {
  /** The person whose device is back. `me` if it is this browser. Null if unknown. */
  readonly who: Person | null
  readonly me: boolean
  /** How many of its changes were added to the list. */
  readonly changes: number
}

/** Notices about this, in addition to the ones in view.ts. */
export type GoingOnNotice =
  /** `kept`: the number of own edits that are waiting. */
  | { readonly is: 'go-on'; readonly missing: readonly Tab[]; readonly kept: number }
  /** Replaces `read-along` if the reader may decide to go on. */
  | { readonly is: 'newcomer'; readonly missing: readonly Tab[] }
  /** `device`: the kind of device that is back, if known. `conflicts`: how many changes have to be decided here. */
  | { readonly is: 'back'; readonly back: DeviceBack; readonly device: string | null; readonly conflicts: number }

/** Whether the signaling server keeps the list. `problem`: why it did not do what it was asked last. */
export interface ServerCopy {
  /**
   * `lost`: it does not, and the list waits for the vote of a keeper. `stuck`: it does, and the list has no majority. `away`: it does, and
   * its keeper is not connected.
   */
  readonly is: 'off' | 'lost' | 'coming' | 'on' | 'stuck' | 'away' | 'going'
  readonly problem: 'full' | 'failed' | 'notDeleted' | null
  /** This page cannot ask the server to stop. */
  readonly isReadOnly?: true
}

export type GoingOnAction =
  /** Asks the signaling server to keep the list, or to forget it. */
  | { readonly do: 'keep-on-server'; readonly on: boolean }
  /** Sent after the user has confirmed to go on without the missing devices. */
  | { readonly do: 'go-on' }
  | { readonly do: 'use-that' | 'fine'; readonly conflict: string }
  | { readonly do: 'seen-back' }

// What to do with one's own tabs, on a practice list, to see an election in them.

/**
 * `open` so many more tabs, `look` at the boats, `close` the leader's tab (`isThis`: this one). `done`: another tab leads now.
 */
export type OwnTabsStep =
  | { readonly step: 'open'; readonly more: number }
  | { readonly step: 'look' }
  | { readonly step: 'close'; readonly isThis: boolean }
  | { readonly step: 'done' }

/** A person on the page: a name, and a flag for people without one. */
export type PersonId = string

export type Hue = 'cobalt' | 'vermilion' | 'viridian' | 'ochre' | 'plum' | 'rose' | 'umber' | 'slate'
export type Pattern = 'halves' | 'diamond' | 'cross' | 'slash' | 'border' | 'bars' | 'quarters' | 'disc'
export interface Flag {
  readonly hue: Hue
  readonly pattern: Pattern
}

/** `name` is never empty. A person without a name is called by the flag (`calledBy` in words/called.ts), for example "Plum". */
export interface Person {
  readonly id: PersonId
  readonly name: string
  readonly flag: Flag
}

/** Who has an item. */
export interface Holder {
  /** The name of the take, which whoever takes it over or gives it back sends with the wish. */
  readonly take: string
  /** Null if unknown. */
  readonly by: Person | null
  readonly me: boolean
  /** The user's own take, which is not agreed yet. */
  readonly asked: boolean
  /** The user wanted it, too, and this person was first. Until `seen-first`. */
  readonly wasFirst: boolean
}

// A tab of the cluster, as the page sees it.

export type ItemId = string
export type TabId = string
/** Milliseconds since 1970, as `Date.now()` gives them. */
export type Millis = number

/** What tells several tabs of one person apart. */
export interface BoatLook {
  readonly hue: Hue
  /** In the order of opening. Null if there is only one. */
  readonly number: number | null
}

export interface Tab {
  readonly id: TabId
  /** Derived from the tab's main node, so it is the same in every tab, after a reload, and when the tab is lost. */
  readonly code: string
  readonly person: Person
  /** Missing if nothing tells it from other tabs of this person. */
  readonly boat?: BoatLook
  /** "computer", "phone", or "server" for a keeper. Null if unknown. */
  readonly device: string | null
  readonly me: boolean
  /** The tab is in this browser, as `me` is. */
  readonly mine: boolean
  /** For a lost tab: when it was last connected. Null if it never was connected to this browser. */
  readonly lastHere: Millis | null
  readonly role: 'follower' | 'candidate' | 'leader'
  /** False for a learner, which stores the list but has no vote. */
  readonly voter: boolean
  readonly reach: 'up' | 'lost'
  /** `straight`, over another tab, or over the signaling server. */
  readonly way: 'straight' | 'server' | { readonly over: TabId }
  /** Null if this tab does not know it. */
  readonly term: number | null
  readonly log: { readonly lastIndex: number; readonly commitIndex: number } | null
}

/** How many of the voters' tabs have stored something, and how many voters there are. */
export interface Stored {
  readonly storedIn: number
  readonly of: number
}

/** A place in the text of an item, in UTF-16 units. */
export interface Caret {
  readonly item: ItemId
  readonly at: number
}

/** Somebody who is typing in another tab. Their text may differ from the one on the list. */
export interface Typist extends Caret {
  readonly tab: TabId
  readonly by: Person
  /** The user, in another tab. */
  readonly me: boolean
}

// The lists of this browser, as the front page shows them.

export interface ListSummary extends Elsewhere {
  readonly id: string
  /** The whole link, with the secret in the fragment. Share copies it, and the row leads to it. */
  readonly link: string
  readonly name: string
  readonly items: number
  /** How many edits of this browser are not agreed yet. */
  readonly pending: number
  /** When the newest entry known here was agreed. Null if there is none. */
  readonly agreedAt: Millis | null
  /** The tabs that had the list when this browser last saw them, including its own. Those that are not connected are drawn as outlines. */
  readonly boats: readonly SummaryBoat[]
  /** Somebody who is known to have newer entries than this browser, and is not connected. */
  readonly latest: Person | null
}

/** Other people who have or had a copy of a list, as far as this browser knows. */
export interface Elsewhere {
  readonly others: readonly Person[]
  /** It is known that nobody else ever had it. */
  readonly onlyHere: boolean
}

export interface SummaryBoat {
  readonly tab: TabId
  readonly person: Person
  readonly leads: boolean
  readonly inTouch: boolean
}

/** What a saved copy has of a list. */
export interface ListCopy {
  readonly name: string
  readonly items: readonly NewItem[]
}

// The types of changes by others, and of new items.

export interface ActivityEntry {
  readonly number: number
  /** Null if unknown. */
  readonly by: Person | null
  readonly did: 'added' | 'edited' | 'finished' | 'reopened' | 'moved' | 'took' | 'returned' | 'deleted' | 'renamed'
  /** Null for the list's name. */
  readonly item: string | null
  /** The item's text, or the list's new name. */
  readonly what: string
}

/** An item that is about to be added. */
export interface NewItem {
  readonly text: string
  readonly done: boolean
}

/** `after` null: at the start. Texts are trimmed, not empty and in order. They become neighbours, and one undo removes them. */
export interface Add {
  readonly do: 'add'
  readonly after: string | null
  readonly items: readonly NewItem[]
  /** Below the items that were added just before, which the page has not seen yet. */
  readonly follows?: boolean
  /** A list was pasted into a field with this text, which is part of the items now. Undo returns it. */
  readonly stood?: string
}

/** A text that stood in a field before a list was pasted there. Undo has taken the list back. The numbers increase. */
export interface Returned {
  readonly number: number
  readonly text: string
}

/** The text that the user began to change, and its revision. Changes that others have made since are merged. */
export interface Saw {
  readonly revision: number
  readonly was: string
}

export interface DeletedItem {
  readonly id: string
  readonly text: string
  readonly done: boolean
  /** Who deleted it, and when, in ms since 1970. Null if unknown. */
  readonly by: Person | null
  readonly at: number | null
}

/** Somebody's part in an item. */
export interface Did {
  readonly by: Person
  readonly did: 'added' | 'edited' | 'finished' | 'reopened'
}

/** What somebody did to an item. */
export interface ItemDeed {
  /** Null if unknown. */
  readonly by: Person | null
  /** `earlier`: nobody knows any more who wrote this text. */
  readonly did: 'added' | 'edited' | 'finished' | 'reopened' | 'deleted' | 'restored' | 'took' | 'returned' | 'earlier'
  /** In ms since 1970, by the clock of that person's device. Null if unknown. */
  readonly at: number | null
  /** What the item said from then on. Null if its text stayed. */
  readonly text: string | null
}

/** Items that are not agreed yet have none. */
export interface ItemHistory {
  /** The newest first. */
  readonly deeds: readonly ItemDeed[]
  /** False if there was more. */
  readonly isWhole: boolean
}
