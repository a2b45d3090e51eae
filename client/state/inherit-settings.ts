/** Moves what the page keeps in Web Storage for a list to the link that continues it: settings, drafts and refused texts. */
import { keyOf, keysOf, read, write } from '../storage/web-storage.ts'
import { Refusals } from './refused-edits.ts'

export interface ListAddress {
  readonly room: string
  readonly secret: string
}

/** Each tab must call this, because it has its own sessionStorage. Returns true if a setting or draft was moved. */
export function inheritSettings(from: ListAddress, to: ListAddress): boolean {
  const [oldKey, newKey] = [keyOf(`#${from.secret}`), keyOf(`#${to.secret}`)]
  let hasMoved = false
  for (const kind of ['localStorage', 'sessionStorage'] as const) {
    for (const key of keysOf(kind, 'flotilla-')) {
      const parts = key.split(':')
      const value = parts[1] === oldKey ? read(kind, key) : null
      if (value === null) continue
      write(kind, key, null)
      write(kind, parts.with(1, newKey).join(':'), value)
      hasMoved = true
    }
  }
  new Refusals(from.room).moveTo(new Refusals(to.room))
  return hasMoved
}
