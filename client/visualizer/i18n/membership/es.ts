/** The texts of the membership scenario in Spanish. */
import type { membership as english } from './en.ts'

export const membership: typeof english = {
  open: (majority, voters, who) =>
    `Votan tres pestañas, así que la mayoría es ${majority} de ${voters}. Abre la lista en una cuarta pestaña, ${who}.`,
  openButton: (who) => `Abrir ${who}`,
  notMember: (who) =>
    `${who} tiene el registro vacío y aún no es miembro. La lista de miembros, llamada configuración, solo cambia con una entrada del registro.`,
  learner: (who, majority, voters) =>
    `El líder añadió a ${who} como aprendiz: recibe entradas, pero no vota. La mayoría es ${majority} de ${voters}, así que ningún commit espera a ${who}.`,
  caughtUp: (who) => `${who} se ha puesto al día. Ahora el líder añadirá una configuración que da voto a ${who}.`,
  question: '¿Cuántos nodos deben guardar esa entrada para comprometerla?',
  someOf: (some, of) => `${some} de ${of}`,
  appended: (majority, voters) =>
    `Una configuración rige al añadirse, no al comprometerse: esta entrada ya necesita ${majority} de ${voters}. El siguiente cambio debe esperar a que se comprometa.`,
  leave: (who, leaver) => `El cambio está comprometido y ${who} vota. Ahora haz que ${leaver} salga.`,
  leaveButton: (who) => `Hacer salir a ${who}`,
  removed: (who, majority, voters) =>
    `${who} ya no es miembro, y la mayoría es ${majority} de ${voters}. Los votantes cambian de uno en uno: toda mayoría antigua se solapa con toda nueva, y ningún mandato tiene dos líderes.`,

  opens: (who) => `${who} abre la lista por primera vez.`,
  appends: (who, majority, voters) =>
    `${who} añade una nueva lista de miembros, en la que la mayoría es ${majority} de ${voters}.`,
  joining: 'Entrando',
  openedMark: 'apertura',
}
