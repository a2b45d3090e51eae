/** Explains a server's handling of InstallSnapshot and of state transfers from other tabs. */
import type { Actor } from './action.ts'
import * as elections from './elections.ts'
import type { SnapshotEnd } from './observation.ts'
import * as outcome from './outcome.ts'
import * as replication from './replication.ts'
import * as snapshots from './snapshots.ts'
import type { AppendEntriesReply, InstallSnapshot, InstallSnapshotReply, RequestVoteReply } from './state.ts'

export type Reply = RequestVoteReply | AppendEntriesReply | InstallSnapshotReply

/** Consumes the server's reply from `replies`. Returns the index of the installed snapshot, or null. */
export function handleInstallSnapshot(
  { actor, replies }: { readonly actor: Actor; readonly replies: Reply[] },
  install: InstallSnapshot,
): number | null {
  if (install.term >= actor.server.currentTerm) {
    if (install.term > actor.server.currentTerm) actor.take(elections.updateTerm, { term: install.term })
    actor.take(replication.followLeader, install)
  }
  const reply = replies.shift()
  actor.take(outcome.answerInstall, { install, reply: reply ?? null })
  const hasAll = reply?.type === 'AppendEntriesReply'
  const installs = hasAll && !actor.may(snapshots.keepLog, install)
  if (installs) actor.take(snapshots.installSnapshot, install)
  else if (hasAll) actor.take(snapshots.keepLog, install)
  actor.take(outcome.reply, reply!)
  return installs ? install.index : null
}

/** Returns the index of the transferred snapshot if it replaced the log, or null. */
export function handleStateTransfer(actor: Actor, lent: SnapshotEnd): number | null {
  if (!actor.try(snapshots.acceptStateTransfer, lent)) return null
  if (lent.lastTerm > actor.server.currentTerm) actor.take(elections.updateTerm, { term: lent.lastTerm })
  if (actor.try(snapshots.keepLog, lent)) return null
  actor.take(snapshots.installSnapshot, lent)
  return lent.index
}
