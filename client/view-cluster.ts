/**
 * The part of the view that describes the cluster: its tabs, its people, and recovery. Import these types from view.ts.
 */

/**
 * The cluster as this tab sees it. `tabs`: this tab and every tab that hosts a voter or a learner. A voter that no
 * connected tab hosts is included as a tab with reach `lost`.
 */
export interface ClusterView {
  readonly tabs: readonly Tab[]
  /** The badge that distinguishes a tab, open or closed, from its person's other tabs, by node id. */
  readonly boatOf?: (node: string, person: Person) => TabBadge
  /** How many of `tabs` are connected, including this one. */
  readonly inTouch: number
  /** True while some of `tabs` are unknown and connecting to them is not overdue. */
  readonly isConnecting?: boolean
  readonly leader: TabId | null
  /** Why some tabs are connected only by relay or not at all, if known. */
  readonly iceProblem?: IceProblem | null
  /** The number of this tab's pending edits. */
  readonly sending: number
  /**
   * `healthy`: a leader is connected. `electing`: there is none yet, but a majority is connected. `no-majority`: no
   * majority is connected. `alone`: this tab is the whole cluster. Changes at once; the page adds delays.
   */
  readonly health: 'healthy' | 'electing' | 'no-majority' | 'alone'
  /** True if the cluster is idle: no tab is in use, so the leader sends a heartbeat only every five seconds. */
  readonly rests?: boolean
}

/** Why direct connections do not come up. `server`: the name and port of the STUN or TURN server that does not work. */
export type IceProblem =
  | { readonly is: 'off' | 'hidden' }
  | { readonly is: 'udp' | 'turn-refused' | 'turn-away'; readonly server: string }

// Recovery: forcing a new cluster without a lost device, and reconciling when it returns.

export interface RecoveryView {
  /** Null while there is a leader, because everything can then be agreed. */
  readonly copy: OwnCopy | null
  /** Set if `{ do: 'force-cluster' }` works now. Null if there is no need, or if no connected tab has a copy. */
  readonly offer: Offer | null
  /** The user has asked this tab to force a new cluster. Within seconds that succeeds, or `offer` is set again. */
  readonly isUnderWay: boolean
  /** Unresolved conflicts between changes in both clusters, oldest first. */
  readonly conflicts: readonly ShownConflict[]
  /** A device came back. Set until `{ do: 'dismiss-device-back' }`. */
  readonly back: DeviceBack | null
}

/** This browser's copy of a leaderless list. Edits are stored and stay pending. */
export interface OwnCopy {
  /** When a change to this copy was last agreed. Null if unknown. */
  readonly asOf: Millis | null
  /** The devices without which nothing can be agreed, as far as they are known. */
  readonly waitsFor: readonly Tab[]
}

export interface Offer {
  /**
   * The voters without which nothing can be agreed. `lastHere` says when each was last connected. Empty if they are
   * unknown.
   */
  readonly missing: readonly Tab[]
  /**
   * True if the offer deserves a notice: each missing voter has been away for a day or looks like a link scanner, or a
   * tab without a copy (perhaps this one) is waiting. Otherwise the offer appears only behind "Who?".
   */
  readonly isDue: boolean
}

/**
 * A value that was changed in both clusters. The list keeps its version until
 * `{ do: 'use-conflicting', conflict: id }`, or for good after `{ do: 'dismiss-conflict', conflict: id }`. `item` is on
 * the list, or was deleted there. `isOfOthers`: the losing version belongs to an absent user.
 */
export type ShownConflict = { readonly id: string; readonly isOfOthers?: boolean } & (
  | { readonly is: 'name'; readonly had: string }
  | { readonly is: 'text'; readonly item: ItemId; readonly had: string }
  | { readonly is: 'done'; readonly item: ItemId; readonly text: string; readonly had: boolean }
  /** `had`: whether it was a heading in this browser. */
  | { readonly is: 'heading'; readonly item: ItemId; readonly text: string; readonly had: boolean }
  /** The item had another position in this browser. */
  | { readonly is: 'place'; readonly item: ItemId; readonly text: string }
  /** The user had taken the item, and another user holds it now, or has since given it back (`isFree`). */
  | { readonly is: 'taken'; readonly item: ItemId; readonly text: string; readonly isFree?: boolean }
  /** The item was deleted in this browser and changed elsewhere. */
  | { readonly is: 'deleted'; readonly item: ItemId; readonly text: string }
  /** The item was changed in this browser and deleted elsewhere. */
  | { readonly is: 'gone'; readonly had: string }
)

export interface DeviceBack {
  /** The person whose device is back. `me` if it is this browser. Null if unknown. */
  readonly who: Person | null
  readonly me: boolean
  /** How many of the device's changes were merged into the list. */
  readonly changes: number
}

/** Notices about recovery, in addition to those in `Notice`. */
export type RecoveryNotice =
  /**
   * Edits wait for a keeper that the server no longer has. `problem`: why keeping the list again failed. `keep`: what
   * the button does. It asks first if the list was encrypted and this server cannot do that.
   */
  | {
      readonly is: 'keeper-lost'
      readonly problem: ServerCopy['problem']
      readonly keep: 'encrypted' | 'readable' | 'ask'
      /** The user can choose between the first two. */
      readonly hasChoice?: boolean
      readonly isLinkKnown?: boolean
    }
  /** Edits wait for a keeper that somebody has stopped. `canGoOn`: the user may force a new cluster. */
  | { readonly is: 'keeper-stopped'; readonly canGoOn: boolean }
  /** The last Keep or Stop failed. */
  | { readonly is: 'keeper-refused'; readonly problem: NonNullable<ServerCopy['problem']> }
  /** `kept`: the number of own edits that are waiting. */
  | { readonly is: 'force-cluster'; readonly missing: readonly Tab[]; readonly kept: number }
  /** `device`: the kind of device that is back, if known. `conflicts`: how many changes have to be decided here. */
  | { readonly is: 'back'; readonly back: DeviceBack; readonly device: string | null; readonly conflicts: number }

/** Whether the signaling server runs a keeper for the list. `problem` is why the last Keep or Stop request failed. */
export interface ServerCopy {
  /**
   * `lost`: the server does not keep the list, which still needs a keeper's vote. `stuck`: the server keeps it, but
   * there is no majority. `away`: the server keeps it, but the keeper is not connected. `unreachable`: the server
   * cannot be asked, and is not known to keep it.
   */
  readonly is: 'off' | 'lost' | 'coming' | 'on' | 'stuck' | 'away' | 'going' | 'unreachable'
  /**
   * `tooManyNew`: this address has reached its hourly limit of new lists. `cannotStore`: the server cannot use its disk
   * or database. `refused`: the encrypted log exceeds a limit of the server.
   */
  readonly problem: 'full' | 'tooManyNew' | 'failed' | 'notDeleted' | 'cannotStore' | 'refused' | null
  /** The list is `lost` because of a Stop, which a Keep would undo. */
  readonly isStopped?: true
  /** This page cannot ask the server to stop. */
  readonly isReadOnly?: true
  readonly canEncrypt?: true
  /** The server keeps no readable lists, so there is nothing to choose. */
  readonly onlyEncrypted?: true
  /** Stop was pressed but not sent, because the server may have the only copy of an agreed edit. */
  readonly needsConfirmation?: true
}

/** What this browser knows about whether a server can read the list. */
export interface Privacy {
  /** The list is kept encrypted, or was when it was last kept. */
  readonly isEncrypted?: boolean
  /** A server has had the link, so encryption hides nothing from it. */
  readonly isLinkKnown?: boolean
  /** The list is kept readable, or was when it was last kept. A server's word is not enough for this. */
  readonly isReadable?: boolean
  /** The list has not arrived, so its members may know more than this browser. */
  readonly isUnverified?: boolean
}

export type RecoveryAction =
  /** Asks the signaling server to keep the list, or to forget it. */
  | { readonly do: 'keep-on-server'; readonly on: boolean; readonly encrypt?: boolean }
  /** The answer to `ServerCopy.needsConfirmation`. */
  | { readonly do: 'answer-stop'; readonly isConfirmed: boolean }
  /** Forces a new cluster without the missing devices. Sent after the user has confirmed. */
  | { readonly do: 'force-cluster' }
  | { readonly do: 'use-conflicting' | 'dismiss-conflict'; readonly conflict: string }
  | { readonly do: 'dismiss-device-back' }

// The guide on a practice list, which shows the user an election among their own tabs.

/**
 * `open`: open `more` tabs. `look`: open the cluster panel. `close`: close the leader's tab (`isThis` if it is this
 * one). `done`: another tab leads now.
 */
export type PracticeGuideStep =
  | { readonly step: 'open'; readonly more: number }
  | { readonly step: 'look' }
  | { readonly step: 'close'; readonly isThis: boolean }
  | { readonly step: 'done' }

/** The id of a person, who is shown by a name or, without one, by a flag. */
export type PersonId = string

export type Hue = 'cobalt' | 'vermilion' | 'viridian' | 'ochre' | 'plum' | 'rose' | 'umber' | 'slate'
export type Pattern = 'halves' | 'diamond' | 'cross' | 'slash' | 'border' | 'bars' | 'quarters' | 'disc'
export interface Flag {
  readonly hue: Hue
  readonly pattern: Pattern
}

/**
 * `name` is never empty. A person without a name is called by the flag (`displayName` in words/called.ts), for example
 * "Plum".
 */
export interface Person {
  readonly id: PersonId
  readonly name: string
  readonly flag: Flag
  /** Set for a keeper, whose `name` is a host name. */
  readonly isServer?: true
}

/** The holder of a taken item. */
export interface Holder {
  /** The id of the take command. An action that takes the item over or gives it back passes it as `from`. */
  readonly take: string
  /** Null if unknown. */
  readonly by: Person | null
  readonly me: boolean
  /** The user's own take, which is not agreed yet. */
  readonly asked: boolean
  /** True if this holder won a race against the user's own take. Set until `dismiss-taken-first`. */
  readonly wasFirst: boolean
}

// Tabs of the cluster, and basic ids.

export type ItemId = string
export type TabId = string
/** Milliseconds since 1970, as `Date.now()` gives them. */
export type Millis = number

/** The colour and number that distinguish several tabs of one person. */
export interface TabBadge {
  readonly hue: Hue
  /** In the order of opening. Null if there is only one. */
  readonly number: number | null
}

export interface Tab {
  readonly id: TabId
  /** Derived from the tab's main node, so it is the same in every tab, after a reload, and when the tab is lost. */
  readonly code: string
  readonly person: Person
  /** Absent if the tab needs no badge to distinguish it from this person's other tabs. */
  readonly boat?: TabBadge
  /** "computer", "phone", or "server" for a keeper. Null if unknown. */
  readonly device: string | null
  readonly me: boolean
  /** True if the tab belongs to this browser. */
  readonly mine: boolean
  /** For a lost tab: when it was last connected. Null if it never was connected to this browser. */
  readonly lastHere: Millis | null
  readonly role: 'follower' | 'candidate' | 'leader'
  /** False for a learner, which stores the list but has no vote. */
  readonly voter: boolean
  /**
   * `unknown`: a member that this page has not met, while the room has tabs that are not connected yet. It may be one
   * of them.
   */
  readonly reach: 'up' | 'unknown' | 'lost'
  /** The path to the tab: direct, relayed by the signaling server, or relayed by another tab. */
  readonly way: 'straight' | 'server' | { readonly over: TabId }
  /** The tab's Raft term. Null if unknown here. */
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

/** A user who is typing in another tab. Their text may differ from the list's. */
export interface Typist extends Caret {
  readonly tab: TabId
  readonly by: Person
  /** True if it is this user, in another tab. */
  readonly me: boolean
}

/** Why a browser cannot be notified while its page is closed. `homeScreen`: an iPhone's tab, as opposed to its app. */
export type PushProblem =
  | 'unsupported'
  | 'homeScreen'
  | 'serverOff'
  | 'notKept'
  | 'denied'
  | 'unknownService'
  | 'worker'
  | 'full'
  | 'failed'

export interface PushSetting {
  /** The user's choice for this list. */
  readonly isOn: boolean
  readonly problem: PushProblem | null
  /** True while the browser shows a push notification of this list. Never rejects. */
  readonly hasNotified: () => Promise<boolean>
}
