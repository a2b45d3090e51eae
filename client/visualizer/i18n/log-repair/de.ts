/** The texts of the log-repair scenario in German. */
import type { logRepair as english } from './en.ts'

export const logRepair: typeof english = {
  conflict: (who) =>
    `${who} führte Term 1 und wurde abgetrennt, daher wurden die Einträge 2 und 3 dort nie committet. Die anderen haben an diesen Stellen Einträge aus Term 2.`,
  guess: (leader, who) =>
    `${leader} gewann Term 3 mit drei Einträgen und nahm an, dass alle sie haben: nextIndex begann bei 4. ${who} hat nicht geantwortet, also ist matchIndex noch 0.`,
  check: 'Jedes AppendEntries nennt den Eintrag direkt vor nextIndex: hier prevLogIndex 3 mit prevLogTerm 2.',
  mend: 'Repariere das Netz.',
  question: (who) => `Eintrag 3 hat bei ${who} Term 1. Was tut ${who} mit so einer Nachricht?`,
  accepts: 'Nimmt sie an: Eintrag 3 ist da',
  rejects: 'Lehnt sie ab und behält das Log',
  deletes: 'Löscht sofort die Einträge 2 und 3',
  rejected: (who) =>
    `${who}, jetzt Follower, lehnt ab und behält das Log: Eintrag 3 hat dort Term 1, nicht 2. Die Antwort nennt diesen Eintrag und seinen Term als Hinweis.`,
  stepsBack: (leader, who) =>
    `${leader} senkt nextIndex für ${who} von 4 auf 2 und versucht es erneut. Die Grundregel des Papers geht je einen Eintrag zurück; mit dem Hinweis wird Term 2 ganz übersprungen.`,
  overwritten: (leader, who) =>
    `In beiden Logs hat Eintrag 1 den Term 1, also gelingt die Prüfung diesmal. ${who} löscht die eigenen Einträge ab 2 und speichert dafür die von ${leader}.`,
  matches: (who, index) =>
    `matchIndex für ${who} ist jetzt ${index}. Überschrieben werden nur Einträge, die nicht committet sind.`,
  resent: (who) => `Der Tab von ${who} hat seine Änderungen noch einmal geschickt, und sie wurden neue Einträge.`,
}
