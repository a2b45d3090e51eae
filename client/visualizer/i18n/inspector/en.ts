/** The inspector’s texts in English. Field names and message types are the paper’s, and are not translated. */

export const inspector = {
  title: 'Inspector',
  close: 'Close inspector',
  shows: (name: string) => `The inspector shows ${name}.`,
  messages: 'Messages',
  allMessages: 'All messages',
  noMessages: 'No messages yet.',
  inFlight: 'In flight',
  delivered: 'Delivered',
  lost: 'Not delivered',
  unknown: 'Arrival not recorded',
  notSent: 'Not sent yet',
  route: (from: string, to: string) => `${from} to ${to}`,
  onArrival: (sentence: string) => `On arrival: ${sentence}`,
  withheld: 'The outcome appears here after the question.',
  timer: 'Election timer',
  noTimer: 'not running',
  lastKnown: 'These are its last recorded values.',
  unknownNode: 'The recording does not show this node’s state at this moment.',
  entry: (index: number, term: number) => `index ${index}, term ${term}`,
  more: (count: number) => `${count} more`,
  bytes: (count: number) => `${count} bytes`,
}

/** What the receiver, `who`, does with a message, and why. */
export const reasons = {
  lost: (who: string) => `This message does not reach ${who} in the recording.`,
  unknown: (who: string) => `The recording does not show why ${who} accepts or rejects it.`,
  staleTerm: (who: string, term: number) => `${who} rejects it, because its currentTerm is already ${term}.`,
  granted: (who: string) =>
    `${who} grants the vote: it has voted for no one else in this term, and the candidate’s log is at least as up to date as its own.`,
  wouldGrant: (who: string) =>
    `${who} would vote for the sender, whose log is at least as up to date as its own; a pre-vote promises nothing.`,
  alreadyVoted: (who: string, other: string) =>
    `${who} denies the vote, because it has already voted for ${other} in this term.`,
  logBehind: (who: string, index: number, term: number) =>
    `${who} denies the vote, because its own log is more up to date: it ends at index ${index} with term ${term}.`,
  hasLeader: (who: string) => `${who} does not grant the vote, because it believes that there is still a leader.`,
  noEntry: (who: string, index: number, last: number) =>
    `${who} rejects it: its log ends at index ${last}, so it has no entry at prevLogIndex ${index}.`,
  otherTerm: (who: string, index: number, term: number) =>
    `${who} rejects it: its entry at index ${index} has term ${term}, which is not prevLogTerm.`,
  heartbeat: (who: string) => `${who} accepts the heartbeat, because its log matches at prevLogIndex.`,
  appended: (who: string, index: number) =>
    `${who} accepts it, because its log matches at prevLogIndex, and appends the entries up to index ${index}.`,
  proposed: (who: string, index: number) =>
    `${who} is the leader, so it appends the commands to its log, up to index ${index}.`,
  overwrote: (who: string, index: number) =>
    `${who} accepts it, because its log matches at prevLogIndex, and replaces its conflicting entries from index ${index} on with the leader’s.`,
  hadEntries: (who: string) => `${who} accepts it, and already has these entries.`,
  snapshotInstalled: (who: string, index: number) =>
    `${who} lacks the leader’s entry at index ${index}, so it replaces its log and its state with the snapshot.`,
  snapshotNotNeeded: (who: string) =>
    `${who} does not need the snapshot, because it already has the last entry that it covers.`,
  snapshotIncomplete: (who: string, bytes: number) =>
    `${who} has ${bytes} bytes of the snapshot, and waits for the rest.`,
  snapshotContinues: (who: string, bytes: number) =>
    `${who} learns that the follower has ${bytes} bytes of the snapshot.`,
  steppedDown: (who: string, term: number) =>
    `${who} learns of the later term ${term}, adopts it and is now a follower.`,
  outdated: (who: string) => `${who} ignores the reply, because it answers a request that no longer matters.`,
  voteRefused: (who: string) => `${who} gains no vote, because voteGranted is false.`,
  voteCounted: (who: string, votes: number, needed: number) =>
    `${who} now has ${votes} of the ${needed} votes that make a majority.`,
  elected: (who: string, votes: number) => `${who} now has ${votes} votes, a majority, and becomes leader.`,
  preVoteWon: (who: string, votes: number) => `${who} now has ${votes} pre-votes, a majority, and starts an election.`,
  matched: (who: string, index: number) =>
    `${who} raises this follower’s matchIndex to ${index}, because the follower has stored the log that far.`,
  committed: (who: string, index: number, commit: number) =>
    `${who} raises this follower’s matchIndex to ${index}, and its commitIndex to ${commit}: a majority has that entry of the current term.`,
  earlierTerm: (who: string, index: number, term: number) =>
    `${who} knows that a majority has entry ${index}, but does not commit it: it is from term ${term}, and a leader counts copies only for entries of its own term.`,
  confirmed: (who: string, index: number) =>
    `${who} already knows that this follower’s log matches up to index ${index}, so the reply shows only that the follower is running.`,
  steppedBack: (who: string, index: number) =>
    `The follower’s log did not match, so ${who} sets its nextIndex to ${index} and tries again.`,
  rejectionIgnored: (who: string) =>
    `${who} does not step back, because entries or a snapshot are already on their way to this follower.`,
  refused: (who: string) => `${who} cannot serve this request, and replies with a refusal.`,
  campaigned: (who: string) => `${who} starts an election at once, because the leader asks it to.`,
  received: (who: string) => `${who} receives it; the paper has no rule for accepting or rejecting this message.`,
}
