/** Runs the quick scenarios between separate machines. `npm run machines` runs all of them. */
import { runMachineScenarios } from '../machines/play.ts'

runMachineScenarios((isQuick) => isQuick)
