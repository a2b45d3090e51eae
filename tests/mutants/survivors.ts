/** Mutants that no test can kill, each with the reason. Any other survivor means that a test is missing. */
export const SURVIVORS: Readonly<Record<string, string>> = {
  'a node that was removed for good still campaigns':
    'no effect: of the settled configurations only the newest is kept between steps, so there is no earlier one that could still give a vote.',
  "the farewell's save is performed":
    'redundant: as long as the removed node campaigns (thesis 4.2.2), the model checker finds no violation without this one.',
  'a leader that hears a farewell campaigns anew': 'no effect: a few lines later, only a follower acts on a farewell.',
  'a transfer continues to a node that is no longer a voter':
    'redundant: no change is made during a transfer (M12), so the voters stay the same until its end.',
  'a missing sequence number is not filled':
    'redundant: a page that takes over a session fills its missing numbers at once, and an open page is never missing a number.',
  'a tab that loses its relay peer asks no other':
    'redundant: `relayPeerFor` never returns a peer whose link is down, so the tab searches for another anyway.',
}
