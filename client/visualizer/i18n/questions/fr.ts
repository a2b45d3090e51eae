/** The scenarios’ questions in French. */
import type { questions as english } from './en.ts'

export const questions: typeof english = {
  right: 'Bonne prédiction.',
  wrong: (answer) => `Pas tout à fait. La réponse : ${answer}.`,
  election: {
    text: 'Que font les autres ?',
    refuse: 'Ils refusent',
    grant: 'Ils votent pour',
    compete: 'Ils se présentent',
  },
  oneEdit: {
    text: (who) => `Combien de suiveurs doivent le confirmer à ${who} ?`,
    one: 'Un',
    two: 'Deux',
    all: 'Les quatre',
  },
  leaderGone: {
    text: (who) => `Que fera alors ${who} ?`,
    leads: 'Diriger',
    campaigns: 'Se présenter',
    follows: 'Suivre',
  },
  splitVote: { text: 'Qu’est-ce qui les départage ?', newTerm: 'Un nouveau mandat', changedVote: 'Un vote modifié' },
  cutInTwo: { text: 'Combien y aura-t-il de leaders ?', none: 'Aucun', one: 'Un', two: 'Deux' },
  keptList: { text: 'Quand sera-t-il validé ?', atOnce: 'Aussitôt', later: 'Au réveil d’un autre téléphone' },
}
