/** The scenarios’ questions in Spanish. */
import type { questions as english } from './en.ts'

export const questions: typeof english = {
  right: 'Has acertado.',
  wrong: (answer) => `No exactamente. La respuesta: ${answer}.`,
  election: { text: '¿Qué hacen los demás?', refuse: 'Se niegan', grant: 'Le votan', compete: 'Se presentan' },
  oneEdit: {
    text: (who) => `¿Cuántos seguidores deben confirmarlo a ${who}?`,
    one: 'Uno',
    two: 'Dos',
    all: 'Los cuatro',
  },
  leaderGone: {
    text: (who) => `¿Qué hará ${who} entonces?`,
    leads: 'Liderar',
    campaigns: 'Presentarse',
    follows: 'Seguir al líder',
  },
  splitVote: { text: '¿Qué deshace el empate?', newTerm: 'Un mandato nuevo', changedVote: 'Un cambio de voto' },
  cutInTwo: { text: '¿Cuántos líderes habrá después?', none: 'Ninguno', one: 'Uno', two: 'Dos' },
  keptList: { text: '¿Cuándo quedará acordado?', atOnce: 'Enseguida', later: 'Al despertar otro teléfono' },
}
