/** The optional parts of a host that lists use and rooms do not. */
import { Carets } from '../host/carets.ts'
import { ElectionStats } from '../host/election-stats.ts'
import type { HostParts } from '../host/parts.ts'
import { TracePublisher } from '../host/trace-publisher.ts'
import { commandLabel } from './command-labels.ts'

export const LIST_PARTS: Required<HostParts> = {
  elections: () => new ElectionStats(),
  carets: (host, changed) => new Carets(host, changed),
  trace: (host) => new TracePublisher(host, commandLabel),
}
