/** The texts of the snapshot scenario in English. */

export const snapshot = {
  crash: (who: string) =>
    `A log cannot grow forever, so nodes discard old entries. What if another node still needs them? Crash ${who}.`,
  away: (who: string, index: number) =>
    `${who} is away, and its log ends at entry ${index}. Add three items, and the leader compacts its log. That happens far sooner here than in real tabs.`,
  addButton: 'Add items',
  compacted: (leader: string, index: number) =>
    `${leader} has replaced all entries up to ${index} with a snapshot: the list as it was after them. Add one more item.`,
  restart: (who: string, needed: number, leader: string, first: number) =>
    `${who} needs entry ${needed} next, but ${leader}’s log now begins at entry ${first}. Bring ${who} back.`,
  question: (who: string) => `How does ${who} catch up?`,
  answers: {
    entries: 'Entry by entry',
    nothing: 'It cannot',
    snapshot: 'Snapshot, then entries',
  },
  sends: (leader: string, index: number) =>
    `${leader} cannot send entries that it has discarded, so it sends InstallSnapshot. The snapshot stands for all entries up to lastIncludedIndex, ${index}.`,
  installed: (who: string, index: number) =>
    `${who} has replaced its log and its list with the snapshot. Its commitIndex jumps to ${index}, because a snapshot holds only committed entries.`,
  caughtUp: (who: string) =>
    `${who} has caught up. Entries after the snapshot reach it in ordinary AppendEntries messages.`,

  // Narration and labels, in any recording.
  takes: (who: string, index: number) => `${who} takes a snapshot up to entry ${index}.`,
  asks: (who: string, to: string) => `${who} asks how much of its snapshot ${to} already has.`,
  transfers: (who: string, to: string) => `${who} sends its snapshot to ${to}.`,
  installs: (who: string, index: number) => `${who} installs the snapshot up to entry ${index}.`,
  label: 'snapshot',
  covers: (index: number) => `A snapshot has replaced all entries up to ${index}`,
}
