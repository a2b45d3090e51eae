import { fullStackSwarm } from './full-stack.ts'

fullStackSwarm({ part: 1, of: 2 })
