/** The larger of the small worlds about votes, saves and journals, visited state by state. `npm run explore` shows them with their numbers. */
import { holdInEveryState, isSmall } from './model-checker.ts'
import { FIGURE_8 } from './configurations/figure-8.ts'
import { REST } from './configurations/idle.ts'
import { TAKEOVER } from './configurations/takeover.ts'
import { VOTES } from './configurations/votes.ts'

holdInEveryState([...VOTES, ...FIGURE_8, ...TAKEOVER, ...REST].filter((model) => !isSmall(model)))
