/** The texts of the log-repair scenario in Spanish. */
import type { logRepair as english } from './en.ts'

export const logRepair: typeof english = {
  conflict: (who) =>
    `${who} lideraba el mandato 1 y perdió la conexión, así que sus entradas 2 y 3 nunca se comprometieron. Los demás tienen ahí entradas del mandato 2.`,
  guess: (leader, who) =>
    `${leader} ganó el mandato 3 con tres entradas y supuso que todos las tienen: nextIndex empezó en 4. ${who} no ha respondido, así que su matchIndex sigue en 0.`,
  check: 'Cada AppendEntries indica la entrada justo anterior a nextIndex: aquí, prevLogIndex 3 con prevLogTerm 2.',
  mend: 'Repara la red.',
  question: (who) => `La entrada 3 de ${who} es del mandato 1. ¿Qué hace con un mensaje así?`,
  accepts: 'Lo acepta: tiene una entrada 3',
  rejects: 'Lo rechaza y conserva su registro',
  deletes: 'Borra ya las entradas 2 y 3',
  rejected: (who) =>
    `${who}, que ahora sigue al líder, lo rechaza y conserva su registro: su entrada 3 es del mandato 1, no del 2. La respuesta da esa entrada y su mandato como pista.`,
  stepsBack: (leader, who) =>
    `${leader} baja el nextIndex de ${who} de 4 a 2 y lo intenta de nuevo. La regla básica del artículo retrocede de entrada en entrada; la pista permite saltar todo el mandato 2.`,
  overwritten: (leader, who) =>
    `En ambos registros la entrada 1 es del mandato 1, así que esta vez pasa la comprobación. ${who} borra sus entradas a partir de la 2 y guarda las de ${leader}.`,
  matches: (who, index) => `El matchIndex de ${who} es ahora ${index}. Solo se sobrescriben entradas no comprometidas.`,
  resent: (who) => `La pestaña de ${who} ha reenviado sus elementos, que ahora son entradas nuevas.`,
}
