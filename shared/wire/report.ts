/**
 * A tab's report to all peers about the nodes that it hosts, a few times a second at most, so that every tab can show a
 * table of them. It is for display; no decision depends on it.
 */
import { LIMITS } from '../limits.ts'
import { cluster, group, id, list, oneOf, orNull, row, uint, type Of } from './codec.ts'
import { framed } from './frame-kinds.ts'

const NODE = group('', {
  node: id,
  role: oneOf(['follower', 'pre-candidate', 'candidate', 'leader']),
  term: uint,
  leader: orNull(id),
  logLength: uint,
  commitIndex: uint,
})
export type NodeReport = Of<typeof NODE>

export const REPORT = group('', {
  cluster,
  /** The main node first. */
  nodes: list(row('node', NODE), LIMITS.membersMax),
})
export type Report = Of<typeof REPORT>

export const { encode: encodeReport, decode: decodeReport } = framed('report', LIMITS.frameBytes, REPORT)
