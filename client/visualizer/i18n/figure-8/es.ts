/** The texts of the figure-8 scenario in Spanish. */
import type { figure8 as english } from './en.ts'

export const figure8: typeof english = {
  minority: (old, follower, item) =>
    `${old} lidera el mandato 1 y la red está cortada: «${item}», en el índice 2, solo ha llegado a ${follower}. En este escenario, cada AppendEntries lleva como máximo una entrada.`,
  rival: (rival) =>
    `${rival} gana el mandato 2 en el otro lado y escribe otra entrada en el índice 2. Pierde la conexión antes de que nadie la reciba, y los otros cuatro se reconectan.`,
  again: (old, voters, item) =>
    `${old} vuelve a liderar, en el mandato 3, y escribe una entrada vacía en el índice 3. Antes debe copiar «${item}» a ${voters}, y esa entrada conserva su mandato, el 1.`,
  majority: (voters, item) =>
    `«${item}» está en una mayoría (mira matchIndex), pero commitIndex sigue en 1: un líder solo cuenta las copias de entradas de su propio mandato. Antes de que la entrada del mandato 3 llegue a ${voters}, la red se corta otra vez.`,
  question: (voters, rival, item) => `${rival} no tiene «${item}». ${voters} sí: ¿votarán por ${rival}?`,
  refuse: 'No, se niegan',
  grant: 'Sí, le dan su voto',
  votes: (voters, rival) =>
    `${rival} pide votos con lastLogTerm 2, y los registros de ${voters} terminan en el mandato 1. El registro cuyo último mandato es mayor cuenta como más actualizado, así que ambos votan por ${rival}.`,
  overwritten: (old, rival, item) =>
    `${rival} lidera y sobrescribe «${item}», aunque una mayoría lo había guardado. Nunca estuvo comprometido, así que la pestaña de ${old} sigue esperando y lo enviará otra vez como una entrada nueva.`,
  safe: (old, rival, item) =>
    `${rival} compromete el índice 2 solo ahora, con una entrada de su propio mandato en una mayoría. Eso mismo habría protegido «${item}»: una mayoría con la entrada del mandato 3 de ${old} no habría votado por ${rival}.`,
}
