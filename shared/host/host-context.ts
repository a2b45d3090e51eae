import type { RaftNode } from '../raft/node.ts'
import type { ClusterId } from '../wire/envelope.ts'
import type { HostOptions } from './options.ts'
import type { Routes } from './routes.ts'
import type { FrameIo } from './frame-io.ts'

/** A `Host` as its parts see it. */
export interface HostContext {
  readonly cluster: ClusterId | null
  readonly options: HostOptions
  readonly hosted: readonly RaftNode[]
  readonly main: RaftNode | null
  readonly routes: Routes
  readonly traffic: FrameIo
}
