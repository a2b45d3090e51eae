import { bareSwarm } from './full-stack.ts'

bareSwarm({ part: 1, of: 2 })
