/** Types of the components that load on demand, so that the list appears sooner. `main.ts` provides the loaders. */
import type { Component, Snippet } from 'svelte'
import type { Controls } from '../list/controls.svelte.ts'
import type {
  ClusterView,
  Elsewhere,
  FoundLinks,
  FrontScreen,
  ListSummary,
  Item,
  ItemHistory,
  ListCopy,
  ListScreen,
  NewItem,
  Offer,
  Person,
  ServerCopy,
  Tab,
  View,
  Action,
} from '../../view.ts'

/** Extra content that the visualizer adds to each row of the cluster table. */
export interface ClusterRowDetails {
  /** The tab's name in the diagram, which also numbers the unknown tabs. Null if it is not drawn. */
  readonly nameOf: (tab: Tab) => string | null
  /** Says which tab runs the node of this one, if that has closed. It replaces the device below the name. */
  readonly noteOf: (tab: Tab) => string | null
  /** Renders the tail of the tab's log. */
  readonly log: Snippet<[Tab]>
}

export interface ClusterTableProps extends Record<string, unknown> {
  readonly clusterView: ClusterView
  readonly parts: LazyParts
  readonly whole: boolean
  /** Set if there is no leader and the user may force a new cluster without the missing devices. */
  readonly offer: Offer | null
  readonly onaction: (action: Action) => void
  readonly ongoon: () => void
  /** The panel was opened by keyboard, so it takes focus. */
  readonly byKey: boolean
}

export interface ClusterProps extends Record<string, unknown> {
  readonly clusterView: ClusterView
  /**
   * Called once, with a getter for the state that the visualizer shows, so that the panel's text and table stay in sync
   * with it.
   */
  readonly ondrawn: (then: () => ClusterView) => void
  readonly table: Snippet<[ClusterRowDetails]>
  /** The panel fills the whole window. */
  readonly whole: boolean
  readonly onaction: (action: Action) => void
}

export interface SheetsProps extends Record<string, unknown> {
  readonly controls: Controls
  readonly view: View
  readonly name: string
  readonly link: string
  readonly isOpenElsewhere: ForgetProps['isOpenElsewhere']
  readonly parts: LazyParts
  readonly onaction: (action: Action) => void
}

export interface ShareProps extends Record<string, unknown> {
  readonly name: string
  readonly link: string
  /** Copies the items as text, for recipients who need no link. Absent if the items are not loaded. */
  readonly oncopy?: () => void
  readonly serverCopy: Elsewhere['serverCopy']
  readonly privacy: Elsewhere['privacy']
  /** The keeper's status. Null if the server keeps no lists. Absent if the list is not open. */
  readonly onServer?: ServerCopy | null
  readonly onkeep?: (on: boolean, encrypt: boolean) => void
  /** Asks to replace the link. Absent if the list is not open. */
  readonly onreplace?: (() => void) | undefined
  /** The user has just made this link. */
  readonly isNew?: boolean
  readonly onclose: () => void
}

export interface ForgetProps extends Record<string, unknown> {
  readonly name: string
  readonly elsewhere: Elsewhere
  /** How many of this browser's edits are not agreed yet. */
  readonly pending: number
  /** Whether another tab has the list open now. */
  readonly isOpenElsewhere: (() => Promise<boolean>) | undefined
  readonly onforget: (fromServer: boolean) => void
  readonly onclose: () => void
}

export interface ImportProps extends Record<string, unknown> {
  /** The dropped files or pasted text. Null if the user picks the source in the sheet. */
  readonly what: readonly File[] | string | null
  /** The items already on the list. */
  readonly items: readonly Item[]
  /** `skipped`: the lines that were left out because the list has them. */
  readonly onadd: (items: readonly NewItem[], skipped: readonly NewItem[]) => void
  readonly onclose: () => void
}

export interface HistoryProps extends Record<string, unknown> {
  readonly history: ItemHistory
  /** The item's current text, agreed or not. Null if the item is deleted. */
  readonly currentText: string | null
  readonly me: Person
  /** Restores an earlier text of the item. */
  readonly onuse: (text: string) => void
  readonly onclose: () => void
}

export interface SaveProps extends Record<string, unknown> {
  /** Reads the list once the user has chosen a format. Returns null if there is no readable copy. */
  readonly read: () => ListCopy | Promise<ListCopy | null>
  readonly onclose: () => void
}

export interface SaveAllProps extends Record<string, unknown> {
  readonly lists: readonly ListSummary[]
  readonly copyOf: FrontScreen['copyOf']
  readonly onclose: () => void
}

export interface MovedProps extends Record<string, unknown> {
  /** The site's new address. */
  readonly to: string
  readonly lists: readonly ListSummary[]
  readonly copyOf: FrontScreen['copyOf']
}

export interface NewListsProps extends Record<string, unknown> {
  /** The dropped files or pasted text. Null if the user picks the source in the sheet. */
  readonly what: readonly File[] | string | null
  readonly linksIn: FrontScreen['linksIn']
  readonly onadd: (lists: readonly ListCopy[]) => void
  readonly onlinks: (found: FoundLinks) => void
  readonly onclose: () => void
}

export interface ListProps extends Record<string, unknown> {
  readonly screen: ListScreen
  /** `link`: the share link of the list on whose page the action happened. */
  readonly onaction: (action: Action, link: string) => void
  readonly parts: LazyParts
}

export interface PracticeProps extends Record<string, unknown> {
  /** The scenario's name and step in the URL, such as `figure-8/4`. */
  readonly scenario: string
  readonly onaction: (action: Action) => void
}

export interface LazyParts {
  readonly clusterTable: () => Promise<Component<ClusterTableProps>>
  /** The animated cluster visualizer, which also renders the table. */
  readonly cluster: () => Promise<Component<ClusterProps>>
  readonly sheets: () => Promise<Component<SheetsProps>>
  readonly share: () => Promise<Component<ShareProps>>
  readonly forget: () => Promise<Component<ForgetProps>>
  readonly bringIn: () => Promise<Component<ImportProps>>
  readonly history: () => Promise<Component<HistoryProps>>
  readonly save: () => Promise<Component<SaveProps>>
  readonly saveAll: () => Promise<Component<SaveAllProps>>
  readonly moved: () => Promise<Component<MovedProps>>
  readonly newLists: () => Promise<Component<NewListsProps>>
  readonly language: () => Promise<Component<{ onclose: () => void }>>
  readonly practice: () => Promise<Component<PracticeProps>>
}
