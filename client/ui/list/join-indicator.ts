/** This tab's boat, which sails along the masthead until the list is here. */
import type { Hue, View } from '../../view.ts'

/** `along`: how far it has come, from 0 to 1. `wake`: the share of the list that has arrived, or null. */
export interface Sailing {
  readonly hue: Hue
  readonly along: number
  readonly wake: number | null
}

/** Null if the boat does not sail. */
export function sailingIn({ list, me }: View): Sailing | null {
  const { hue } = me.flag
  if (list.at === 'copying') return { hue, along: list.share, wake: list.share }
  if (list.at === 'looking') return { hue, along: 0, wake: null }
  return list.at === 'waiting' ? { hue, along: 0.3, wake: null } : null
}
