/** Why the server does not keep a room: a code for the app (O32), and a text for its developer that follows "because". */
import type { KeepStatus } from '../../shared/signaling.ts'
import type { WhyNotKept } from './types.ts'

export interface UnkeptReason {
  readonly code: WhyNotKept
  readonly text: string
}

/** A host such as itch.io serves a game from another origin than the one in the address bar. Node has none. */
const origin = (globalThis as { readonly location?: { readonly origin: string } }).location?.origin

const NOT_ALLOWED: UnkeptReason = {
  code: 'not-allowed',
  text: `its setting KEEP_ROOMS does not name this page's origin${origin ? `, ${origin}` : ''}`,
}

export const ATTACHED: UnkeptReason = {
  code: 'not-offered',
  text: 'this member is attached to the server, and cannot ask for it',
}

/** A room's Keep is no decision, so the only one that a room can have is its deletion (K51d). */
export const isDeleted = ({ store, keeps, decidedAt }: KeepStatus): boolean =>
  decidedAt !== undefined && store?.keeps === false && keeps !== true

/** Null if the server would keep a new room for this member. */
export function whyNotOffered(status: KeepStatus): UnkeptReason | null {
  const { store, decidedAt, noFolder } = status
  if (noFolder === true) return { code: 'unavailable', text: 'it cannot open its folder or database at the moment' }
  if (store === undefined) {
    const text =
      'it stores no encrypted logs. It needs Flotilla 0.6 or later, and KEEP (`keep` for attachSignaling). With Redis, that must be a database on every server'
    return { code: 'not-offered', text }
  }
  if (store.rooms === undefined) return { code: 'old-server', text: 'it is older than Flotilla 0.6' }
  if (isDeleted(status)) return { code: 'deleted', text: 'the room was deleted' }
  if (decidedAt !== undefined) return { code: 'missing', text: 'it keeps a list under this link' }
  return store.rooms ? null : NOT_ALLOWED
}

const REFUSALS: Readonly<Record<string, UnkeptReason>> = {
  'no-keeper': NOT_ALLOWED,
  'too-large': { code: 'too-large', text: 'the state is too large' },
  'too-many-lists': { code: 'too-many-rooms', text: 'it has as many rooms as it may. Its log names the setting' },
  'too-many-new-lists': {
    code: 'too-many-new-rooms',
    text: 'this address has created too many rooms in the last hour',
  },
  'not-stored': { code: 'unavailable', text: 'it cannot write to its folder or database' },
}

export const whyRefused = (refusal: string): UnkeptReason =>
  REFUSALS[refusal] ?? { code: 'unavailable', text: `it answers "${refusal}"` }
