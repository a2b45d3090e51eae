/** Parts of the page that are loaded only when somebody opens them, so that the list appears sooner. `main.ts` provides them. */
import type { Component, Snippet } from 'svelte'
import type { Controls } from '../list/controls.svelte.ts'
import type {
  ClusterView,
  FrontScreen,
  ListSummary,
  Item,
  ItemHistory,
  ListCopy,
  ListScreen,
  NewItem,
  Person,
  ServerCopy,
  Tab,
  View,
  Action,
} from '../../view.ts'

/** What the table of the cluster panel has beside the state of each tab. */
export interface Details {
  /** The name that the picture uses to tell several tabs of one person apart. Null if there is none. */
  readonly nameOf: (tab: Tab) => string | null
  /** The end of the tab's log. */
  readonly log: Snippet<[Tab]>
}

export interface ClusterProps extends Record<string, unknown> {
  readonly fleet: ClusterView
  /** Called once. From then on, the panel's texts and its table show the fleet of the same moment as the picture. */
  readonly ondrawn: (then: () => ClusterView) => void
  readonly table: Snippet<[Details]>
  /** The panel fills the whole window. */
  readonly whole: boolean
  readonly onaction: (action: Action) => void
}

export interface SheetsProps extends Record<string, unknown> {
  readonly controls: Controls
  readonly view: View
  readonly name: string
  readonly link: string
  readonly parts: LaterParts
  readonly onaction: (action: Action) => void
}

export interface ShareProps extends Record<string, unknown> {
  readonly name: string
  readonly link: string
  /** Copies the items for people who need no link. Not where they are unknown. */
  readonly oncopy?: () => void
  /** Missing or null if the server keeps no lists, or if it is unknown. */
  readonly onServer?: ServerCopy | null
  readonly onkeep?: (on: boolean) => void
  readonly onclose: () => void
}

export interface BringInProps extends Record<string, unknown> {
  /** What was dropped or pasted. Null: the user chooses in the sheet. */
  readonly what: readonly File[] | string | null
  /** Those on the list. */
  readonly items: readonly Item[]
  readonly onadd: (items: readonly NewItem[]) => void
  readonly onclose: () => void
}

export interface HistoryProps extends Record<string, unknown> {
  readonly history: ItemHistory
  /** The text of the item now, agreed or not. Null if it is deleted. */
  readonly says: string | null
  readonly me: Person
  /** The item should say this again. */
  readonly onuse: (text: string) => void
  readonly onclose: () => void
}

export interface SaveProps extends Record<string, unknown> {
  /** Called when the user has chosen a format. Null if there is no copy that can be read. */
  readonly read: () => ListCopy | Promise<ListCopy | null>
  readonly onclose: () => void
}

export interface SaveAllProps extends Record<string, unknown> {
  readonly lists: readonly ListSummary[]
  readonly copyOf: FrontScreen['copyOf']
  readonly onclose: () => void
}

export interface NewListsProps extends Record<string, unknown> {
  /** What was dropped or pasted. Null: the user chooses in the sheet. */
  readonly what: readonly File[] | string | null
  readonly onadd: (lists: readonly ListCopy[]) => void
  readonly onclose: () => void
}

export interface ListProps extends Record<string, unknown> {
  readonly screen: ListScreen
  /** `link`: of the list on whose page the user acted. */
  readonly onaction: (action: Action, link: string) => void
  readonly parts: LaterParts
}

export interface PracticeProps extends Record<string, unknown> {
  /** The name in the address. */
  readonly scenario: string
  readonly onaction: (action: Action) => void
}

export interface LaterParts {
  /** The cluster as an animated picture, together with the table. */
  readonly cluster: () => Promise<Component<ClusterProps>>
  readonly sheets: () => Promise<Component<SheetsProps>>
  readonly share: () => Promise<Component<ShareProps>>
  readonly bringIn: () => Promise<Component<BringInProps>>
  readonly history: () => Promise<Component<HistoryProps>>
  readonly save: () => Promise<Component<SaveProps>>
  readonly saveAll: () => Promise<Component<SaveAllProps>>
  readonly newLists: () => Promise<Component<NewListsProps>>
  readonly language: () => Promise<Component<{ onclose: () => void }>>
  readonly practice: () => Promise<Component<PracticeProps>>
}
