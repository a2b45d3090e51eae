/** Model checks the larger models of membership changes. */
import { holdInEveryState, isSmall } from './model-checker.ts'
import { AUTOPILOT } from './configurations/autopilot.ts'
import { LEAVING } from './configurations/leaving.ts'

holdInEveryState([...LEAVING, ...AUTOPILOT].filter((model) => !isSmall(model)))
