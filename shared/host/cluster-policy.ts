/**
 * Where a room's cluster is run differently from a list's. Each replica names its policy, which must be the same for
 * all members.
 */

export interface ClusterPolicy {
  /** The voter with the newest build leads. */
  readonly prefersNewestBuild: boolean
  /**
   * The leader raises the level to its own at once, and older members must reload. Otherwise it waits for every member.
   */
  readonly raisesLevelAtOnce: boolean
  /** Several members may offer to be the keeper, and `rankKeepers` decides which of them count. */
  readonly ranksKeepers: boolean
  /**
   * The leader reassigns the vote of a server that reports itself as not visible, and a keeper waits for that before it
   * leaves.
   */
  readonly reassignsVoteOnLeave: boolean
}

/** For lists, and for the state machines of `flotilla/host`. */
export const DEFAULT_POLICY: ClusterPolicy = {
  prefersNewestBuild: false,
  raisesLevelAtOnce: false,
  ranksKeepers: false,
  reassignsVoteOnLeave: true,
}

/** Only a room's leader runs commands, so its version of the app decides the rules for all members. */
export const ROOM_POLICY: ClusterPolicy = {
  prefersNewestBuild: true,
  raisesLevelAtOnce: true,
  ranksKeepers: true,
  reassignsVoteOnLeave: false,
}
