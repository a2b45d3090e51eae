/** The inspector’s texts in Spanish. */
import type * as english from './en.ts'

export const inspector: typeof english.inspector = {
  title: 'Inspector',
  close: 'Cerrar el inspector',
  shows: (name) => `El inspector muestra a ${name}.`,
  messages: 'Mensajes',
  allMessages: 'Todos los mensajes',
  noMessages: 'Aún no hay mensajes.',
  inFlight: 'En tránsito',
  delivered: 'Entregado',
  lost: 'No entregado',
  unknown: 'Llegada no registrada',
  notSent: 'Aún no enviado',
  route: (from, to) => `de ${from} a ${to}`,
  onArrival: (sentence) => `Al llegar: ${sentence}`,
  withheld: 'El resultado aparece aquí después de la pregunta.',
  timer: 'Temporizador',
  noTimer: 'detenido',
  lastKnown: 'Estos son sus últimos valores grabados.',
  unknownNode: 'La grabación no muestra el estado de este nodo en este momento.',
  entry: (index, term) => `índice ${index}, mandato ${term}`,
  more: (count) => `${count} más`,
  bytes: (count) => `${count} bytes`,
}

export const reasons: typeof english.reasons = {
  lost: (who) => `Este mensaje no llega a ${who} en la grabación.`,
  unknown: (who) => `La grabación no muestra por qué ${who} lo acepta o lo rechaza.`,
  staleTerm: (who, term) => `${who} lo rechaza, porque su currentTerm ya es ${term}.`,
  granted: (who) =>
    `${who} concede el voto: no ha votado por nadie más en este mandato y el log del candidato está al menos tan actualizado como el suyo.`,
  wouldGrant: (who) =>
    `${who} votaría por el remitente, cuyo log está al menos tan actualizado como el suyo; un prevoto no promete nada.`,
  alreadyVoted: (who, other) => `${who} niega el voto, porque ya votó por ${other} en este mandato.`,
  logBehind: (who, index, term) =>
    `${who} niega el voto, porque su log está más actualizado: termina en el índice ${index} con el mandato ${term}.`,
  hasLeader: (who) => `${who} no concede el voto, porque cree que aún hay un líder.`,
  noEntry: (who, index, last) =>
    `${who} lo rechaza: su log termina en el índice ${last}, así que no tiene entrada en prevLogIndex ${index}.`,
  otherTerm: (who, index, term) =>
    `${who} lo rechaza: su entrada en el índice ${index} es del mandato ${term}, que no es prevLogTerm.`,
  heartbeat: (who) => `${who} acepta el latido, porque su log coincide en prevLogIndex.`,
  appended: (who, index) =>
    `${who} lo acepta, porque su log coincide en prevLogIndex, y añade las entradas hasta el índice ${index}.`,
  proposed: (who, index) => `${who} es el líder, así que añade los comandos a su log, hasta el índice ${index}.`,
  overwrote: (who, index) =>
    `${who} lo acepta, porque su log coincide en prevLogIndex, y sustituye sus entradas en conflicto desde el índice ${index} por las del líder.`,
  hadEntries: (who) => `${who} lo acepta, y ya tiene estas entradas.`,
  snapshotInstalled: (who, index) =>
    `A ${who} le falta la entrada del líder en el índice ${index}, así que sustituye su log y su estado por la instantánea.`,
  snapshotNotNeeded: (who) => `${who} no necesita la instantánea, porque ya tiene la última entrada que abarca.`,
  snapshotIncomplete: (who, bytes) => `${who} tiene ${bytes} bytes de la instantánea y espera el resto.`,
  snapshotContinues: (who, bytes) => `${who} se entera de que el seguidor tiene ${bytes} bytes de la instantánea.`,
  steppedDown: (who, term) => `${who} se entera del mandato posterior ${term}, lo adopta y ahora es seguidor.`,
  outdated: (who) => `${who} ignora la respuesta, porque contesta a una solicitud que ya no importa.`,
  voteRefused: (who) => `${who} no suma ningún voto, porque voteGranted es false.`,
  voteCounted: (who, votes, needed) => `${who} tiene ahora ${votes} de los ${needed} votos que forman una mayoría.`,
  elected: (who, votes) => `${who} tiene ahora ${votes} votos, una mayoría, y pasa a ser líder.`,
  preVoteWon: (who, votes) => `${who} tiene ahora ${votes} prevotos, una mayoría, e inicia una elección.`,
  matched: (who, index) =>
    `${who} sube el matchIndex de este seguidor a ${index}, porque este ha guardado el log hasta ahí.`,
  committed: (who, index, commit) =>
    `${who} sube el matchIndex de este seguidor a ${index} y su commitIndex a ${commit}: una mayoría tiene esa entrada del mandato actual.`,
  earlierTerm: (who, index, term) =>
    `${who} sabe que una mayoría tiene la entrada ${index}, pero no la compromete: es del mandato ${term}, y un líder solo cuenta copias de entradas de su propio mandato.`,
  confirmed: (who, index) =>
    `${who} ya sabe que el log de este seguidor coincide hasta el índice ${index}, así que la respuesta solo indica que sigue activo.`,
  steppedBack: (who, index) =>
    `El log del seguidor no coincidía, así que ${who} pone su nextIndex en ${index} y vuelve a intentarlo.`,
  rejectionIgnored: (who) =>
    `${who} no retrocede, porque ya hay entradas o una instantánea en camino hacia este seguidor.`,
  refused: (who) => `${who} no puede atender esta solicitud y responde con un rechazo.`,
  campaigned: (who) => `${who} inicia una elección de inmediato, porque el líder se lo pide.`,
  received: (who) => `${who} lo recibe; el artículo no tiene ninguna regla para aceptar o rechazar este mensaje.`,
}
