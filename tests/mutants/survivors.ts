/** Mutants that no test can kill, each with the reason. Any other survivor means that a test is missing. */
export const SURVIVORS: Readonly<Record<string, string>> = {
  'a node that was removed for good still campaigns':
    'no effect: of the settled configurations only the newest is kept between steps, so there is no earlier one that could still give a vote.',
  'entries that a snapshot covers are applied again':
    'redundant: the log then has no entry up to the snapshot, and `Log.slice` starts at its first entry.',
  'a leader that hears a farewell campaigns anew': 'no effect: a few lines later, only a follower acts on a farewell.',
  'a transfer continues to a node that is no longer a voter':
    'redundant: no change is made during a transfer (M12), so the voters stay the same until its end.',
}
