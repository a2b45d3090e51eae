/**
 * Model checks the larger models of votes, saves, journals and idle mode. `npm run explore` prints their statistics.
 */
import { testModels, isSmall } from './model-checker.ts'
import { FIGURE_8 } from './configurations/figure-8.ts'
import { FOLLOWER_COMMIT } from './configurations/follower-commit.ts'
import { IDLE_MODELS } from './configurations/idle.ts'
import { TAKEOVER } from './configurations/takeover.ts'
import { VOTES } from './configurations/votes.ts'

testModels([...VOTES, ...FIGURE_8, ...TAKEOVER, ...IDLE_MODELS, ...FOLLOWER_COMMIT].filter((model) => !isSmall(model)))
