/** Sentences about a step in which a node appends a configuration, or takes, sends or installs a snapshot. */
import { majorityOf } from '../../../shared/raft/quorum.ts'
import type { DrawnNode, StepEvent } from '../../../shared/trace/types.ts'
import type { NarrationTexts } from './narration-en.ts'
import type { NodeNames } from './node-names.ts'

type Say = (who: string) => string

/** True if the step reports a whole log after compaction. Its entries are then not new. */
export function isLogReportedAgain(was: DrawnNode, { now }: StepEvent): boolean {
  return was.log.first === 1 && was.log.cells.length === 0 && now.log !== undefined && now.log.first > 1
}

export function configurationSentences(
  turn: StepEvent,
  was: DrawnNode,
  is: DrawnNode,
  { membership }: NarrationTexts,
): readonly Say[] {
  const appends = is.role === 'leader' && turn.now.log?.cells.some(({ kind }) => kind === 'configuration') === true
  const count = is.voters.length
  return appends && count > 0 && !isLogReportedAgain(was, turn)
    ? [(who) => membership.appends(who, majorityOf(count), count)]
    : []
}

/** Empty for real tabs, whose recordings hold neither `snapshotIndex` nor the fields of messages. */
export function snapshotSentences(
  turn: StepEvent,
  was: DrawnNode,
  names: NodeNames,
  { snapshot }: NarrationTexts,
): readonly Say[] {
  const sent = turn.said.flatMap(({ type, to, fields }): readonly Say[] => {
    if (type !== 'InstallSnapshot' || fields === undefined) return []
    return [(who) => (fields.data === 0 ? snapshot.asks : snapshot.transfers)(who, names(to))]
  })
  const index = turn.now.snapshotIndex ?? 0
  if (index <= (was.snapshotIndex ?? 0)) return sent
  const say = turn.heard.some(({ type }) => type === 'InstallSnapshot') ? snapshot.installs : snapshot.takes
  return [(who) => say(who, index), ...sent]
}
