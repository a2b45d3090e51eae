/** What the page knows about going on without a device that is gone, and about its return. */
import type { Person } from './person.ts'
import type { ItemId, Millis, Tab } from './tab.ts'

export interface GoingOn {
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

export type GoingOnWish =
  /** Asks the signaling server to keep the list, or to forget it. */
  | { readonly do: 'keep-on-server'; readonly on: boolean }
  /** Sent after the user has confirmed to go on without the missing devices. */
  | { readonly do: 'go-on' }
  | { readonly do: 'use-that' | 'fine'; readonly conflict: string }
  | { readonly do: 'seen-back' }
