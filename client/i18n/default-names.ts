/** Default user names: the colour of the user's flag, for example "Plum". */
import type { Flag } from '../view.ts'
import { textsOf } from './language.svelte.ts'

const FLAGS = textsOf('flags')

/** The user's chosen name, or the default name for their flag. */
export function displayName(name: string, flag: Flag): string {
  return name.trim() || FLAGS[flag.hue]
}

/**
 * The name to store for what the user entered. Empty if it equals the default name, which must keep following the flag.
 */
export function customName(given: string, flag: Flag): string {
  return given.trim() === displayName('', flag) ? '' : given.trim()
}
