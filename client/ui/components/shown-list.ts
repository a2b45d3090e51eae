/** The Svelte context with which a list's page learns where to store its place and its frame. */

/** The value is a function that returns the open list, or null. */
export const SHOWN_LIST = Symbol('shown list')

export interface ShownList {
  readonly room: string
  readonly secret: string
  readonly isGuest: boolean
}
