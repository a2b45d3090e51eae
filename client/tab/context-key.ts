/** The Svelte context key for a getter of the open list: `() => OpenList | null`. */
export const OPEN_LIST = Symbol('open list')
