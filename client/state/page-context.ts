/** What the router and the front page get from the `Page` that holds them. */
import type { Browser } from '../tab/browser.ts'
import type { Lists } from './list-api.ts'

export interface PageContext {
  readonly browser: Browser
  /** Loads the code for lists, or rejects with `NotLoaded`. */
  readonly lists: () => Promise<Lists>
  /** Runs an async action. If the browser's database fails or the code cannot be loaded, the front page says so. */
  readonly run: (task: Promise<void>) => void
  readonly requestRender: () => void
  /** Renders at once. */
  readonly render: () => void
}

export class NotLoaded extends Error {}
