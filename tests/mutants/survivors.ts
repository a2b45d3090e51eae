/** Mutants that no test can kill, each with the reason. Any other survivor means that a test is missing. */
export const SURVIVORS: Readonly<Record<string, string>> = {
  'a node that was removed for good still campaigns':
    'no effect: of the settled configurations only the newest is kept between steps, so there is no earlier one that could still give a vote.',
  "the farewell's save is performed":
    'a second protection: as long as the removed node campaigns (thesis 4.2.2), small worlds that are explored without this one show no harm.',
  'a leader that hears a farewell campaigns anew': 'no effect: a few lines later, only a follower acts on a farewell.',
  'a transfer continues to a node that is no longer a voter':
    'a second protection: no change is made during a transfer (M12), so the voters stay the same until its end.',
  'a number that cannot be found is not filled':
    'a second protection: a page that takes over a session fills its missing numbers at once, and an open page never lacks a number.',
  'who loses its carrier asks nobody else':
    'a second protection: a carrier whose link is down is not used in any case (`to` in carriers.ts), so another one is looked for.',
}
