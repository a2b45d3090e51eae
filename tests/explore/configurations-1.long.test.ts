/** Model checks the larger models of votes, saves, journals and idle mode. `npm run explore` prints their statistics. */
import { holdInEveryState, isSmall } from './model-checker.ts'
import { FIGURE_8 } from './configurations/figure-8.ts'
import { REST } from './configurations/idle.ts'
import { TAKEOVER } from './configurations/takeover.ts'
import { VOTES } from './configurations/votes.ts'

holdInEveryState([...VOTES, ...FIGURE_8, ...TAKEOVER, ...REST].filter((model) => !isSmall(model)))
