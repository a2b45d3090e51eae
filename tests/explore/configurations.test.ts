/** The smallest worlds, visited state by state. `npm run explore` shows them with their numbers. */
import { holdInEveryState, isSmall } from './model-checker.ts'
import { MODELS } from './configurations.ts'

holdInEveryState(MODELS.filter(isSmall))
