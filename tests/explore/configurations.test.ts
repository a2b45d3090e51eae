/** Model checks the smallest models. `npm run explore` prints their statistics. */
import { holdInEveryState, isSmall } from './model-checker.ts'
import { MODELS } from './configurations.ts'

holdInEveryState(MODELS.filter(isSmall))
