/** The scenarios’ questions in English. */

export const questions = {
  right: 'Your prediction was right.',
  wrong: (answer: string) => `Not quite. The answer: ${answer}.`,
  election: { text: 'What do the others do?', refuse: 'Refuse', grant: 'Vote for it', compete: 'Campaign too' },
  oneEdit: {
    text: (who: string) => `How many followers must confirm it to ${who}?`,
    one: 'One',
    two: 'Two',
    all: 'All four',
  },
  leaderGone: {
    text: (who: string) => `What will ${who} do then?`,
    leads: 'Lead again',
    campaigns: 'Campaign',
    follows: 'Follow',
  },
  splitVote: { text: 'What ends the tie?', newTerm: 'A new term', changedVote: 'A changed vote' },
  cutInTwo: { text: 'How many leaders will there be?', none: 'None', one: 'One', two: 'Two' },
  keptList: { text: 'When will it be agreed?', atOnce: 'Right away', later: 'Once another phone wakes' },
}
