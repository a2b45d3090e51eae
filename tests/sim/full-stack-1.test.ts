import { swarm } from './full-stack.ts'

swarm({ part: 1, of: 2 })
