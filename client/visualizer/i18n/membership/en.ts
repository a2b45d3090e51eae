/** The texts of the membership scenario in English. */

export const membership = {
  open: (majority: number, voters: number, who: string) =>
    `Three tabs vote, so a majority is ${majority} of ${voters}. Open the list in a fourth tab, ${who}.`,
  openButton: (who: string) => `Open ${who}`,
  notMember: (who: string) =>
    `${who} has an empty log and is not a member yet. The list of members, called the configuration, changes only through an entry in the log.`,
  learner: (who: string, majority: number, voters: number) =>
    `The leader has added ${who} as a learner, which receives entries but has no vote. A majority is ${majority} of ${voters}, so no commit waits for ${who} to catch up.`,
  caughtUp: (who: string) => `${who} has caught up. Next, the leader appends a configuration that gives ${who} a vote.`,
  question: 'How many nodes must store that entry to commit it?',
  someOf: (some: number, of: number) => `${some} of ${of}`,
  appended: (majority: number, voters: number) =>
    `A configuration takes effect when it is appended, not when it is committed: this entry already needs ${majority} of ${voters}. The next change must wait for that commit.`,
  leave: (who: string, leaver: string) => `The change is committed, and ${who} is a voter. Now let ${leaver} leave.`,
  leaveButton: (who: string) => `Let ${who} leave`,
  removed: (who: string, majority: number, voters: number) =>
    `${who} is removed, and a majority is ${majority} of ${voters}. Voters change one at a time, so every old majority overlaps every new one, and no term can have two leaders.`,

  // Narration and labels, in any recording.
  opens: (who: string) => `${who} opens the list for the first time.`,
  appends: (who: string, majority: number, voters: number) =>
    `${who} appends a new list of members, in which a majority is ${majority} of ${voters}.`,
  joining: 'Joining',
  openedMark: 'opened',
}
