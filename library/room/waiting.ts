/** Derives `room.waiting`. The other parts of the library only supply its facts. */
import type { KeeperWait } from './server-keeper.ts'
import type { Waiting, WaitingForServer } from './types.ts'

/**
 * `opening`: `openRoom` still waits for the state, or would without `early`. `behind`: it has given up on that.
 * `current`: the member has applied what was agreed when it opened the room.
 */
export type OpeningStage = 'opening' | 'behind' | 'current'

interface WaitingFacts {
  /** The member has stopped, or is too old for the room. */
  readonly needsReload: boolean
  readonly hasStorageError: boolean
  readonly stage: OpeningStage
  /** There has been no leader with a majority for longer than an election takes. */
  readonly isBlocked: boolean
  /** The room has stayed at an older version of the app for longer than a change of leader takes. */
  readonly awaitsUpgrade: boolean
  /** The app's `authorize` refused the last attempt to connect. */
  readonly isUnauthorized: boolean
  readonly keeperWait: KeeperWait
  readonly hasState: boolean
  readonly absentPeople: () => Extract<Waiting, { for: 'people' }>['people']
}

/** The first cause that applies. */
export function deriveWaiting(facts: WaitingFacts): Waiting | WaitingForServer | null {
  const { stage, keeperWait } = facts
  if (facts.needsReload || keeperWait === 'newer') return { for: 'reload' }
  if (facts.hasStorageError) return { for: 'storage' }
  if (stage === 'opening') return { for: 'state' }
  if (facts.isUnauthorized && (facts.isBlocked || stage === 'behind')) return { for: 'unauthorized' }
  if (!facts.isBlocked) return stage === 'current' && !facts.awaitsUpgrade ? null : { for: 'state' }
  if (keeperWait === 'starting' && stage === 'behind') return { for: 'state' }
  if (keeperWait !== null) return { for: 'server' }
  return facts.hasState ? { for: 'people', people: facts.absentPeople() } : { for: 'anybody' }
}
