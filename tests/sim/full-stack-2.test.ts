import { swarm } from './full-stack.ts'

swarm({ part: 2, of: 2 })
