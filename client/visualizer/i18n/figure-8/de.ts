/** The texts of the figure-8 scenario in German. */
import type { figure8 as english } from './en.ts'

export const figure8: typeof english = {
  minority: (old, follower, item) =>
    `${old} führt in Term 1, und das Netz ist getrennt: „${item}“ an Index 2 hat nur ${follower} erreicht. In diesem Szenario enthält ein AppendEntries höchstens einen Eintrag.`,
  rival: (rival) =>
    `${rival} gewinnt auf der anderen Seite Term 2 und schreibt einen anderen Eintrag an Index 2. Bevor ihn jemand empfängt, wird ${rival} abgetrennt, und die anderen vier sind wieder verbunden.`,
  again: (old, voters, item) =>
    `${old} führt wieder, in Term 3, und schreibt einen leeren Eintrag an Index 3. Zuerst muss „${item}“ zu ${voters} kopiert werden, und dieser Eintrag behält seinen Term 1.`,
  majority: (voters, item) =>
    `„${item}“ liegt auf einer Mehrheit (siehe matchIndex), doch commitIndex bleibt 1: Ein Leader zählt Kopien nur bei Einträgen seines eigenen Terms. Bevor der Eintrag aus Term 3 ${voters} erreicht, wird das Netz wieder getrennt.`,
  question: (voters, rival, item) => `${rival} fehlt „${item}“. Stimmen ${voters}, die es haben, für ${rival}?`,
  refuse: 'Nein, sie lehnen ab',
  grant: 'Ja, sie stimmen zu',
  votes: (voters, rival) =>
    `${rival} fragt mit lastLogTerm 2, und die Logs von ${voters} enden in Term 1. Das Log mit dem höheren letzten Term gilt als aktueller, also stimmen beide für ${rival}.`,
  overwritten: (old, rival, item) =>
    `${rival} führt und überschreibt „${item}“, obwohl eine Mehrheit es gespeichert hatte. Es war nie committet, also wartet der Tab von ${old} noch und wird die Änderung als neuen Eintrag noch einmal schicken.`,
  safe: (old, rival, item) =>
    `${rival} committet Index 2 erst jetzt, da ein Eintrag des eigenen Terms auf einer Mehrheit liegt. Das hätte auch „${item}“ gesichert: Eine Mehrheit mit dem Eintrag von ${old} aus Term 3 hätte nicht für ${rival} gestimmt.`,
}
