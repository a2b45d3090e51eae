/** Why the server does not keep a room, for the app's developer. Each text follows "because". */
import type { KeepStatus } from '../../shared/signaling.ts'

/** Null if the server would keep a new room for this member. */
export function whyNotOffered({ store, decidedAt, noFolder }: KeepStatus): string | null {
  if (noFolder === true) return 'it cannot open its folder at the moment'
  if (store === undefined) {
    return 'it stores no encrypted logs. It needs a folder (KEEP, or `keep` for attachSignaling), no Redis, and Flotilla 0.6 or later'
  }
  if (store.rooms === undefined) return 'it is older than Flotilla 0.6'
  if (decidedAt !== undefined) return 'its operator has deleted the room'
  return store.rooms ? null : "its setting KEEP_ROOMS does not name this page's origin"
}

const REFUSALS: Readonly<Record<string, string>> = {
  'no-keeper': "its setting KEEP_ROOMS does not name this page's origin",
  'too-large': 'the state is too large',
  'too-many-lists': 'it has as many rooms as it may',
  'too-many-new-lists': 'this address has created too many rooms in the last hour',
  'not-stored': 'it cannot write to its disk',
}

export const whyRefused = (refusal: string): string => REFUSALS[refusal] ?? `it answers "${refusal}"`
