/** Runs the quick scenarios between separate machines. `npm run machines` runs all of them. */
import { playOnMachines } from '../machines/play.ts'

playOnMachines((isQuick) => isQuick)
