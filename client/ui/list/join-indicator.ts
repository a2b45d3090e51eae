/** The join progress indicator: this tab's boat icon moves along the header until the list has arrived. */
import type { Hue, View } from '../../view.ts'

/**
 * `along`: the boat's position, from 0 to 1. `wake`: the fraction of the list received, or null before the transfer
 * starts.
 */
export interface JoinIndicator {
  readonly hue: Hue
  readonly along: number
  readonly wake: number | null
}

/** Null when the tab is not joining. */
export function joinIndicatorOf({ list, me }: View): JoinIndicator | null {
  const { hue } = me.flag
  if (list.at === 'copying') return { hue, along: list.share, wake: list.share }
  if (list.at === 'looking') return { hue, along: 0, wake: null }
  return list.at === 'waiting' && list.why !== 'replaced' ? { hue, along: 0.3, wake: null } : null
}
