import { coreSwarm } from './full-stack.ts'

coreSwarm({ part: 2, of: 2 })
