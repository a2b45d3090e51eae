/** `flotilla/host`: runs a node with your own state machine. */
export { createNode, openNode } from './node.ts'
export type { NodeOptions, RunningNode } from './node.ts'
export { memoryDisk, memoryNetwork } from './memory.ts'
export type * from '../shared/host/ports.ts'
export type { Status } from '../shared/host/status.ts'
export type { Applied, CommandContext, StateMachine as Machine } from '../shared/replica/machine.ts'
