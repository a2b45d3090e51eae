/** The optional parts of a `Host`. Its owner passes them in, so that room.js does not contain them. */
import type { Carets } from './carets.ts'
import type { ElectionStats } from './election-stats.ts'
import type { HostContext } from './host-context.ts'
import type { TracePublisher, WatchedHost } from './trace-publisher.ts'

/** Each function creates one part. A host ignores the frames for a part that it lacks. */
export interface HostParts {
  /** Counts elections for `Status`. */
  readonly elections?: () => ElectionStats
  readonly carets?: (host: HostContext, changed: () => void) => Carets
  /** Feeds cluster panels in this tab and in others. */
  readonly trace?: (host: WatchedHost) => TracePublisher
}
