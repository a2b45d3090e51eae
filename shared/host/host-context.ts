import type { RaftNode } from '../raft/node.ts'
import type { ClusterId } from '../wire/envelope.ts'
import type { HostOptions } from './options.ts'
import type { Routes } from './routes.ts'
import type { FrameIo } from './frame-io.ts'

/** The part of `Host` that its components can use. */
export interface HostContext {
  readonly cluster: ClusterId | null
  readonly options: HostOptions
  readonly hosted: readonly RaftNode[]
  readonly main: RaftNode | null
  readonly routes: Routes
  readonly frames: FrameIo
}

/** A number that changes while a log, a snapshot or another large message is arriving from any peer. */
export function downloadProgress({ routes, options }: HostContext): number {
  return routes.peers.reduce((sum, { tab }) => sum + (options.transport.fragmentsFrom?.(tab) ?? 0), 0)
}

/**
 * True if the log has commands that only a newer build knows. During a cluster switch, this refers to the target
 * cluster.
 */
export function isBehind({ options }: HostContext): boolean {
  const { stop } = options.replica
  return stop?.type === 'level' || stop?.type === 'unknown-command'
}
