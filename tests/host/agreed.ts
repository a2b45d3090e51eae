/** A stub replica that has applied nothing and expires no session. */
import type { Agreed } from '../../shared/host/proposals.ts'

export const NOTHING_AGREED: Agreed = {
  time: 0,
  lastSeq: () => 0,
  resultOf: () => null,
  isExpired: () => false,
  isStale: () => false,
  decide: () => null,
}
