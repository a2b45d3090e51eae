/**
 * The protocol versions that this build speaks, and the features that depend on a peer's version. docs/formats.md says
 * what each version added.
 */

export const PROTOCOL = { min: 3, max: 10 } as const

/** The first protocol version with each feature. Compare it with `protocol.max` in the peer's HELLO. */
export const PROTOCOL_SINCE = {
  trace: 4,
  idle: 5,
  carets: 6,
  storableState: 7,
  divergenceChecks: 8,
  followerCommit: 9,
  logTransfer: 9,
  compactFrames: 9,
  followsKeeper: 10,
} as const
