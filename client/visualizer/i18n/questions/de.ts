/** The scenarios’ questions in German. */
import type { questions as english } from './en.ts'

export const questions: typeof english = {
  right: 'Richtig vorhergesagt.',
  wrong: (answer) => `Nicht ganz. Die Antwort: ${answer}.`,
  election: { text: 'Was tun die anderen?', refuse: 'Ablehnen', grant: 'Zustimmen', compete: 'Kandidieren' },
  oneEdit: {
    text: (who) => `Wie viele Follower müssen ihn ${who} bestätigen?`,
    one: 'Einer',
    two: 'Zwei',
    all: 'Alle vier',
  },
  leaderGone: {
    text: (who) => `Was wird ${who} dann tun?`,
    leads: 'Wieder führen',
    campaigns: 'Kandidieren',
    follows: 'Folgen',
  },
  splitVote: { text: 'Was beendet das Patt?', newTerm: 'Ein neuer Term', changedVote: 'Eine geänderte Stimme' },
  cutInTwo: { text: 'Wie viele Leader gibt es danach?', none: 'Keinen', one: 'Einen', two: 'Zwei' },
  keptList: { text: 'Wann wird er bestätigt?', atOnce: 'Sofort', later: 'Wenn noch ein Handy aufwacht' },
}
