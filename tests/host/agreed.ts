/** A stub replica that has applied nothing and expires no session. */
import type { AgreedState } from '../../shared/host/proposals.ts'

export const NOTHING_AGREED: AgreedState = {
  time: 0,
  lastSeq: () => 0,
  resultOf: () => null,
  isExpired: () => false,
  isStale: () => false,
  decide: () => null,
}
