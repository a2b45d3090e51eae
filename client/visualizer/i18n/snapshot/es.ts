/** The texts of the snapshot scenario in Spanish. */
import type { snapshot as english } from './en.ts'

export const snapshot: typeof english = {
  crash: (who) =>
    `Un registro no puede crecer sin fin, así que los nodos descartan entradas antiguas. ¿Y si otro aún las necesita? Haz caer a ${who}.`,
  away: (who, index) =>
    `${who} no está, y su registro acaba en la entrada ${index}. Añade tres elementos y el líder compactará su registro: aquí ocurre mucho antes que en pestañas reales.`,
  addButton: 'Añadir elementos',
  compacted: (leader, index) =>
    `${leader} sustituyó todas las entradas hasta la ${index} por una instantánea: la lista tal como quedó tras ellas. Añade un elemento más.`,
  restart: (who, needed, leader, first) =>
    `${who} necesita la entrada ${needed}, pero el registro de ${leader} ahora empieza en la ${first}. Haz volver a ${who}.`,
  question: (who) => `¿Cómo se pone al día ${who}?`,
  answers: {
    entries: 'Entrada por entrada',
    nothing: 'No puede',
    snapshot: 'Instantánea y luego entradas',
  },
  sends: (leader, index) =>
    `${leader} no puede enviar entradas que descartó, así que envía InstallSnapshot. La instantánea equivale a todas las entradas hasta lastIncludedIndex, ${index}.`,
  installed: (who, index) =>
    `${who} sustituyó su registro y su lista por la instantánea. Su commitIndex salta a ${index}, porque una instantánea solo contiene entradas comprometidas.`,
  caughtUp: (who) =>
    `${who} se ha puesto al día. Las entradas posteriores a la instantánea le llegan en mensajes AppendEntries normales.`,

  takes: (who, index) => `${who} toma una instantánea hasta la entrada ${index}.`,
  asks: (who, to) => `${who} pregunta cuánto de su instantánea tiene ya ${to}.`,
  transfers: (who, to) => `${who} envía su instantánea a ${to}.`,
  installs: (who, index) => `${who} instala la instantánea hasta la entrada ${index}.`,
  label: 'instantánea',
  covers: (index) => `Una instantánea sustituye todas las entradas hasta la ${index}`,
}
