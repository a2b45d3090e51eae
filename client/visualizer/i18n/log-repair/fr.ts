/** The texts of the log-repair scenario in French. */
import type { logRepair as english } from './en.ts'

export const logRepair: typeof english = {
  conflict: (who) =>
    `${who} était leader du mandat 1 et a perdu la connexion : ses entrées 2 et 3 n’ont jamais été validées. Les autres ont à ces index des entrées du mandat 2.`,
  guess: (leader, who) =>
    `${leader} a gagné le mandat 3 avec trois entrées et a supposé que tous les ont : nextIndex a commencé à 4. ${who} n’a pas répondu, son matchIndex reste donc à 0.`,
  check: 'Chaque AppendEntries désigne l’entrée juste avant nextIndex : ici prevLogIndex 3, avec prevLogTerm 2.',
  mend: 'Réparez le réseau.',
  question: (who) => `Chez ${who}, l’entrée 3 est du mandat 1. Que fait ce nœud d’un tel message ?`,
  accepts: 'L’accepte : l’entrée 3 existe',
  rejects: 'Le rejette et garde son journal',
  deletes: 'Supprime aussitôt les entrées 2 et 3',
  rejected: (who) =>
    `${who}, qui suit désormais le leader, le rejette et garde son journal : son entrée 3 est du mandat 1, pas du 2. La réponse donne cette entrée et son mandat comme indice.`,
  stepsBack: (leader, who) =>
    `${leader} abaisse nextIndex de 4 à 2 pour ${who} et réessaie. La règle de base de l’article recule d’une entrée à la fois ; l’indice permet de sauter tout le mandat 2.`,
  overwritten: (leader, who) =>
    `Dans les deux journaux, l’entrée 1 est du mandat 1 : cette fois, la vérification réussit. ${who} supprime ses entrées à partir de la 2 et enregistre celles envoyées par ${leader}.`,
  matches: (who, index) =>
    `Pour ${who}, matchIndex vaut maintenant ${index}. Seules des entrées non validées peuvent être écrasées.`,
  resent: (who) => `${who} a renvoyé ses éléments, qui sont devenus de nouvelles entrées.`,
}
