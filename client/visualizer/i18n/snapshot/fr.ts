/** The texts of the snapshot scenario in French. */
import type { snapshot as english } from './en.ts'

export const snapshot: typeof english = {
  crash: (who) =>
    `Un journal ne peut pas grandir sans fin : les nœuds suppriment les anciennes entrées. Et si un autre en a encore besoin ? Faites planter ${who}.`,
  away: (who, index) =>
    `${who} n’est plus là, et son journal s’arrête à l’entrée ${index}. Ajoutez trois éléments, et le leader compactera son journal, bien plus tôt ici que dans de vrais onglets.`,
  addButton: 'Ajouter des éléments',
  compacted: (leader, index) =>
    `${leader} a remplacé toutes les entrées jusqu’à ${index} par un instantané : la liste telle qu’elle était après elles. Ajoutez encore un élément.`,
  restart: (who, needed, leader, first) =>
    `${who} a besoin de l’entrée ${needed}, mais le journal de ${leader} commence à l’entrée ${first}. Faites revenir ${who}.`,
  question: (who) => `Comment ${who} rattrape son retard ?`,
  answers: {
    entries: 'Entrée par entrée',
    nothing: 'C’est impossible',
    snapshot: 'Instantané, puis entrées',
  },
  sends: (leader, index) =>
    `${leader} ne peut pas envoyer des entrées supprimées, et envoie donc InstallSnapshot. L’instantané remplace toutes les entrées jusqu’à lastIncludedIndex, ${index}.`,
  installed: (who, index) =>
    `${who} a remplacé son journal et sa liste par l’instantané. Son commitIndex passe à ${index}, car un instantané ne contient que des entrées validées.`,
  caughtUp: (who) =>
    `${who} a rattrapé son retard. Les entrées qui suivent l’instantané lui parviennent par des messages AppendEntries ordinaires.`,

  takes: (who, index) => `${who} prend un instantané jusqu’à l’entrée ${index}.`,
  asks: (who, to) => `${who} demande quelle part de son instantané ${to} possède déjà.`,
  transfers: (who, to) => `${who} envoie son instantané à ${to}.`,
  installs: (who, index) => `${who} installe l’instantané jusqu’à l’entrée ${index}.`,
  label: 'instantané',
  covers: (index) => `Un instantané remplace toutes les entrées jusqu’à ${index}`,
}
