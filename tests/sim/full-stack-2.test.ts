import { fullStackSwarm } from './full-stack.ts'

fullStackSwarm({ part: 2, of: 2 })
