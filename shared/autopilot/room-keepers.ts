/** Decides which of a room's keepers should lead (O22). */
import { baseLevel } from '../replica/levels.ts'
import type { TabReport } from './member-health.ts'

/**
 * A keeper with an older version of the app counts as an ordinary tab, because the newest version must get a vote and
 * lead. A screen defers to a keeper on a server, which is less likely to be closed.
 */
export function rankKeepers(tabs: readonly TabReport[]): readonly TabReport[] {
  const newest = Math.max(...tabs.filter(({ main }) => main.votes).map(versionOf))
  const current = tabs.map((tab) => (versionOf(tab) < newest ? { ...tab, isKeeper: false, isScreen: false } : tab))
  const hasServer = current.some(({ isKeeper, isScreen, late }) => isKeeper === true && isScreen !== true && !late)
  return current.map((tab) => (hasServer && tab.isScreen === true ? { ...tab, isKeeper: false } : tab))
}

const versionOf = ({ main }: TabReport): number => baseLevel(main.levels.max)
