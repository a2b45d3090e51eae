/** `flotilla/server`: adds signaling for rooms to an app's own HTTP server. */
export { attachSignaling } from '../server/attach.ts'
export type { AttachedSignaling, SignalingOptions } from '../server/attach.ts'
