import { bareSwarm } from './full-stack.ts'

bareSwarm({ part: 2, of: 2 })
