import { runMachineScenarios } from './play.ts'

runMachineScenarios(() => true)
