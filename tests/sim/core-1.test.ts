import { coreSwarm } from './full-stack.ts'

coreSwarm({ part: 1, of: 2 })
