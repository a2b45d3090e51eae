/**
 * Actions for snapshots (7 and Figure 13). A snapshot stands for the committed log up to its index. The specification
 * keeps complete logs and ignores compaction.
 */
import { action } from './action.ts'
import { FOLLOWING } from './elections.ts'
import type { SnapshotEnd } from './observation.ts'
import { configurationOf, membersOf, termAt } from './state.ts'
import type { InstallSnapshot } from './state.ts'

/** Sends a chunk, or an empty one that asks for the receiver's offset. */
export const sendSnapshot = action<InstallSnapshot>('InstallSnapshot', {
  'it leads the term it speaks for': ({ server }, { term }) => server.role === 'leader' && server.currentTerm === term,
  'to a member': ({ server }, { to }) => to !== server.id && membersOf(configurationOf(server)).includes(to),
  'it covers only what its sender knows committed': ({ server }, { index, lastTerm }) =>
    index <= server.commitIndex && termAt(server.log, index) === lastTerm,
})

/** Figure 13, receiver step 6: the entry is here, so all entries before it match the leader's and are committed. */
export const keepLog = action<SnapshotEnd>(
  'KeepLog',
  {
    'the entry is in the log, or committed here': ({ server }, { index, lastTerm }) =>
      index <= server.commitIndex || termAt(server.log, index) === lastTerm,
  },
  ({ server }, { index }) => ({ commitIndex: Math.max(server.commitIndex, index) }),
)

/** Figure 13, receiver steps 7 and 8. */
export const installSnapshot = action<SnapshotEnd>(
  'InstallWhole',
  {
    'it goes beyond what is committed here': ({ server }, { index }) => index > server.commitIndex,
    'what it covers is committed': ({ cluster }, { index, lastTerm }) =>
      cluster.committed[index - 1]?.term === lastTerm,
  },
  ({ cluster }, { index }) => ({ log: cluster.committed.slice(0, index), commitIndex: index, applied: index }),
)

/**
 * A state transfer from another tab (I9, not in the paper). The log is then retained or replaced as for
 * InstallSnapshot.
 */
export const acceptStateTransfer = action<SnapshotEnd>(
  'TakeLent',
  {
    'its log does not name it': ({ server }) => !membersOf(configurationOf(server)).includes(server.id),
    'it knows no leader': ({ server }) => server.role !== 'leader' && server.leader === null,
  },
  () => FOLLOWING,
)

/** Checked at the end of each step: the state machine restores exactly the snapshot that was installed. */
export const restore = action<{ readonly restored: number | null; readonly installed: number | null }>('Restore', {
  'the state machine goes on from the snapshot that was installed': (_, { restored, installed }) =>
    restored === installed,
})
