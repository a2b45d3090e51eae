/** The texts of the log-repair scenario in English. `who` is the node with the conflicting entries. */

export const logRepair = {
  conflict: (who: string) =>
    `${who} led term 1 and was cut off, so its entries 2 and 3 were never committed. The others have entries of term 2 at those indexes.`,
  guess: (leader: string, who: string) =>
    `${leader} had three entries when it won term 3, and assumed that everyone has them: nextIndex began at 4. ${who} has not answered, so its matchIndex is still 0.`,
  check: 'Each AppendEntries names the entry just before nextIndex: here prevLogIndex 3, with prevLogTerm 2.',
  mend: 'Repair the network.',
  question: (who: string) => `${who}’s entry 3 has term 1. What does it do with such a message?`,
  accepts: 'Accepts it: it has an entry 3',
  rejects: 'Rejects it and keeps its log',
  deletes: 'Deletes entries 2 and 3 at once',
  rejected: (who: string) =>
    `${who}, now a follower, rejects it and keeps its log: its entry 3 has term 1, not 2. The reply names that entry and its term as a hint.`,
  stepsBack: (leader: string, who: string) =>
    `${leader} lowers nextIndex for ${who} from 4 to 2 and tries again. The paper’s basic rule goes back one entry at a time; the hint lets it skip all of term 2.`,
  overwritten: (leader: string, who: string) =>
    `Both logs have entry 1 with term 1, so this time the check passes. ${who} deletes its entries from 2 on, and stores ${leader}’s instead.`,
  matches: (who: string, index: number) =>
    `matchIndex for ${who} is now ${index}. Only uncommitted entries are ever overwritten.`,
  resent: (who: string) => `${who}’s tab has sent its items again, and they became new entries.`,
}
