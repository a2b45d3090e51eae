/** All models for the model checker. */
import { AUTOPILOT } from './configurations/autopilot.ts'
import { FIGURE_8 } from './configurations/figure-8.ts'
import { FOLLOWER_COMMIT } from './configurations/follower-commit.ts'
import { RECOVERY_MODELS } from './configurations/recovery.ts'
import { LEAVING } from './configurations/leaving.ts'
import { IDLE_MODELS } from './configurations/idle.ts'
import { TAKEOVER } from './configurations/takeover.ts'
import { VOTES } from './configurations/votes.ts'
import type { Model } from './state.ts'

export const MODELS: readonly Model[] = [
  ...VOTES,
  ...FIGURE_8,
  ...LEAVING,
  ...AUTOPILOT,
  ...RECOVERY_MODELS,
  ...TAKEOVER,
  ...IDLE_MODELS,
  ...FOLLOWER_COMMIT,
]
