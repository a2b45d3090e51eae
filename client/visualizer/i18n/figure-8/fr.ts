/** The texts of the figure-8 scenario in French. */
import type { figure8 as english } from './en.ts'

export const figure8: typeof english = {
  minority: (old, follower, item) =>
    `${old} est leader du mandat 1 et le réseau est coupé : « ${item} », à l’index 2, n’est arrivé que chez ${follower}. Dans ce scénario, un AppendEntries porte au plus une entrée.`,
  rival: (rival) =>
    `${rival} gagne le mandat 2 de l’autre côté et écrit une autre entrée à l’index 2. Sa connexion est coupée avant que quiconque la reçoive, et les quatre autres se reconnectent.`,
  again: (old, voters, item) =>
    `${old} redevient leader, au mandat 3, et écrit une entrée vide à l’index 3. Il faut d’abord copier « ${item} » chez ${voters}, et cette entrée garde son mandat, le 1.`,
  majority: (voters, item) =>
    `« ${item} » est sur une majorité (voir matchIndex), mais commitIndex reste à 1 : un leader ne compte les copies que pour les entrées de son propre mandat. Avant que l’entrée du mandat 3 n’atteigne ${voters}, le réseau est de nouveau coupé.`,
  question: (voters, rival, item) => `${rival} n’a pas « ${item} ». ${voters}, qui l’ont, voteront-ils pour ${rival} ?`,
  refuse: 'Non, ils refusent',
  grant: 'Oui, ils acceptent',
  votes: (voters, rival) =>
    `${rival} demande des votes avec lastLogTerm 2, et les journaux chez ${voters} finissent au mandat 1. Le journal dont le dernier mandat est le plus élevé compte comme le plus à jour : les deux votent donc pour ${rival}.`,
  overwritten: (old, rival, item) =>
    `${rival} est leader et écrase « ${item} », alors qu’une majorité l’avait enregistré. L’entrée n’a jamais été validée : ${old} attend donc toujours, et son onglet renverra la modification comme nouvelle entrée.`,
  safe: (old, rival, item) =>
    `${rival} ne valide l’index 2 que maintenant, avec une entrée de son propre mandat sur une majorité. Cela aurait aussi protégé « ${item} » : une majorité ayant l’entrée écrite par ${old} au mandat 3 aurait refusé de voter pour ${rival}.`,
}
