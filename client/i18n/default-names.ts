/** What people without a name are called: by their flag, for example "Plum". */
import type { Flag } from '../view.ts'
import { textsOf } from './language.svelte.ts'

const FLAGS = textsOf('flags')

/** The person's name, or the flag's if there is none. */
export function calledBy(name: string, flag: Flag): string {
  return name.trim() || FLAGS[flag.hue]
}

/** The name that a person gave. Empty if it is only the name of the flag, because that changes with the flag. */
export function ownName(given: string, flag: Flag): string {
  return given.trim() === calledBy('', flag) ? '' : given.trim()
}
