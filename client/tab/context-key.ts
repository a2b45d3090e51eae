/** The page's context key under which other parts find the open list: `() => OpenList | null`. */
export const OPEN_LIST = Symbol('open list')
