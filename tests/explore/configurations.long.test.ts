/** Model checks the smallest models. `npm run explore` prints their statistics. */
import { testModels, isSmall } from './model-checker.ts'
import { MODELS } from './configurations.ts'

testModels(MODELS.filter(isSmall))
