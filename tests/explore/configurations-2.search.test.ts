/** Model checks the larger models of membership changes. */
import { testModels, isSmall } from './model-checker.ts'
import { AUTOPILOT } from './configurations/autopilot.ts'
import { LEAVING } from './configurations/leaving.ts'

testModels([...LEAVING, ...AUTOPILOT].filter((model) => !isSmall(model)))
