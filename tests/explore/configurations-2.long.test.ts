/** The larger of the small worlds about who is a member, visited state by state. */
import { holdInEveryState, isSmall } from './model-checker.ts'
import { AUTOPILOT } from './configurations/autopilot.ts'
import { LEAVING } from './configurations/leaving.ts'

holdInEveryState([...LEAVING, ...AUTOPILOT].filter((model) => !isSmall(model)))
