/** The texts of the viewer in Spanish. A node is "it", whatever its name, so sentences avoid a gender. */
import type { NarrationTexts, CampaignReason, VoteRefusalReason } from '../playback/narration-en.ts'
import type { VisualizerTexts } from './en.ts'
import { figure8 } from './figure-8/es.ts'
import { inspector, reasons } from './inspector/es.ts'
import { logRepair } from './log-repair/es.ts'
import { membership } from './membership/es.ts'
import { questions } from './questions/es.ts'
import { snapshot } from './snapshot/es.ts'

const list = (parts: readonly string[]): string =>
  parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} y ${parts.at(-1)}`

function why(who: string, reason: CampaignReason): string {
  switch (reason.is) {
    case 'no-leader':
      return `${who} espera a un líder.`
    case 'never-heard':
      return `${who} no ha oído a ningún líder antes de que venciera su temporizador.`
    case 'transfer':
      return `${who} recibe el encargo de liderar.`
    case 'would-win':
      return `${who} sabe que una mayoría le votaría.`
    case 'did-not-win':
      return `${who} no ganó el mandato ${reason.term} en ${reason.ms} ms.`
    case 'silence':
      return `${who} no ha oído a ningún líder durante ${reason.ms} ms.`
    case 'leader-gone':
      return `${who} sabe que ${reason.name} ya no está.`
  }
}

function whyNot(reason: VoteRefusalReason): string {
  switch (reason.is) {
    case 'later-term':
      return `ya está en el mandato ${reason.term}`
    case 'own-vote':
      return `su voto del mandato ${reason.term} es para sí`
    case 'other-vote':
      return `su voto del mandato ${reason.term} fue para ${reason.name}`
    case 'newer-log':
      return 'su registro es más nuevo'
  }
}

const UNTYPED = {
  noop: 'su primera entrada, vacía',
  configuration: 'la nueva lista de miembros',
  level: 'la versión que entienden todas las pestañas',
  checksum: 'una suma de control de la lista',
  command: 'un cambio',
} as const

const narration: NarrationTexts = {
  space: ' ',
  list,
  node: (nth) => `Nodo ${nth}`,
  somebody: 'Alguien',
  nobody: 'Nadie',
  edit: (text, count) => {
    if (count === 1) return text === '' ? 'un cambio' : `«${text}»`
    return text === '' ? `${count} cambios` : `«${text}» y ${count - 1} más`
  },
  untyped: (kind) => UNTYPED[kind],
  entry: (index) => `la entrada ${index}`,

  turns: {
    isGone: (who) => `${who} ya no está.`,
    isBack: (who, term) => `${who} ha vuelto para seguir al líder, mandato ${term}.`,
    handsOver: (who, to) => `${who} le pide a ${to} que lidere a continuación.`,
    asksForVotes: (who, reason, term) => `${why(who, reason)} Pide votos para el mandato ${term}.`,
    asksWhether: (who, reason, term) => `${why(who, reason)} Pregunta si podría ganar el mandato ${term}.`,
    asksAgain: (who, term) =>
      `Una mayoría no le ha dicho que sí a ${who}. Pregunta otra vez si podría ganar el mandato ${term}.`,
    votes: (who, areMany, candidate, term) => `${who} ${areMany ? 'votan' : 'vota'} por ${candidate}, mandato ${term}.`,
    learnerVotes: (who, areMany, candidate) =>
      `${who} ${areMany ? 'votan' : 'vota'} por ${candidate}, pero ${areMany ? 'los votos de aprendices no cuentan' : 'el voto de un aprendiz no cuenta'}.`,
    refuses: (who, candidate, reason) => `${who} no vota por ${candidate}: ${whyNot(reason)}.`,
    leads: (who, votes, voters, term, unled) =>
      `${who} tiene ${votes} de ${voters} votos. Lidera el mandato ${term}.${unled === null ? '' : ` Durante ${unled} ms no hubo líder.`}`,
    stepsDown: (who, why) => {
      if (why === 'unanswered') return `A ${who} no le respondió una mayoría, y deja de liderar.`
      return why === 'removed'
        ? `${who} ya no es votante, y deja de liderar.`
        : `${who} ha oído del mandato ${why}, y deja de liderar.`
    },
    givesUp: (who, term) => `${who} ha oído del mandato ${term}, y ya no pide votos.`,
    follows: (who, areMany, leader, term) => `${who} ${areMany ? 'siguen' : 'sigue'} a ${leader}, mandato ${term}.`,
    heartbeats: (who, deaf, later) => {
      if (deaf === '' && later === '') return `${who} envía latidos, y los demás reinician sus temporizadores.`
      const ends = [
        deaf === '' ? '' : ` No llegan a ${deaf}.`,
        later === '' ? '' : ` Los rechazará quien está en un mandato posterior: ${later}.`,
      ]
      return `${who} envía latidos.${ends.join('')}`
    },
  },

  log: {
    given: (who, count, edits) =>
      `${who} recibe ${count === 1 ? 'un cambio' : `${count} cambios`}${edits === null ? '' : `: ${edits}`}.`,
    passesOn: (who, edits, leader) => `${who} envía ${edits} al líder, ${leader}.`,
    drops: (who, edits) =>
      `${who} descarta su copia antigua, sin comprometer, de ${edits}. Un cambio reenviado es una entrada nueva.`,
    writes: (who, edits, sends) =>
      `${who} escribe ${edits} en su registro${sends ? ' y lo envía a todos los demás' : ''}.`,
    stored: (who, areMany, edits) => `${who} ${areMany ? 'han' : 'ha'} guardado ${edits}.`,
    commits: (who, entries, count) =>
      `${who} sabe que una mayoría ha guardado ${entries}. ${count > 1 ? 'Quedan comprometidos y permanecen' : 'Queda comprometido y permanece'}.`,
    commitsEarlier: (who, entries) =>
      `${who} sabe que una mayoría ha guardado una entrada de su propio mandato. Queda comprometida, y con ella todo lo anterior: ${entries}.`,
    hearsCommitted: (who, areMany, edits, count) =>
      `${who} ${areMany ? 'saben' : 'sabe'} que ${edits} ${count > 1 ? 'están comprometidos' : 'está comprometido'}.`,
  },

  actions: {
    cutLink: (one, other) => `El enlace entre ${one} y ${other} está cortado.`,
    cutNetwork: (some, others) => `La red está cortada. A un lado: ${some}; al otro: ${others}.`,
    mend: 'La red está reparada.',
    slow: (who, ms) => `Los mensajes de ${who} y hacia ${who} tardan ${ms} ms más.`,
    quick: (who) => `${who} vuelve a la velocidad normal.`,
    lose: (percent) => `Se pierde el ${percent} % de los mensajes.`,
    loseNone: 'Ya no se pierden mensajes.',
    pause: (who) => `${who} está en pausa: no envía ni recibe nada.`,
    resume: (who) => `${who} continúa.`,
    crash: (who) => `${who} se cae.`,
    leave: (who) => `${who} sale y avisa a los demás.`,
    open: (who) => `${who} se reinicia.`,
  },

  offers: {
    add: (text) => `Añadir «${text}»`,
    addBoth: (one, other) => `Añadir «${one}» y «${other}»`,
    crash: (who) => `Hacer caer a ${who}`,
    cut: 'Cortar',
    mend: 'Reparar',
    pause: (who) => `Dormir a ${who}`,
    resume: (who) => `Reanudar ${who}`,
    open: (who) => `Reiniciar ${who}`,
  },

  titles: {
    election: 'Elección',
    'one-edit': 'Un cambio',
    'leader-gone': 'Fallo del líder',
    'split-vote': 'Voto dividido',
    'cut-in-two': 'Partición de red',
    'kept-list': 'En un servidor',
    'log-repair': 'Reparación del registro',
    'figure-8': 'Figura 8',
    membership: 'Cambio de miembros',
    snapshot: 'Instantánea',
  },
  logRepair,
  figure8,
  membership,
  snapshot,
  questions,
  interrupted: {
    changed:
      'La simulación ha cambiado y puede que ya no siga este escenario. Puedes seguir mirando o empezar de nuevo.',
    free: 'El escenario ha terminado: prueba lo que quieras. La narración cuenta lo que ocurre.',
    startOver: 'Empezar de nuevo',
  },
  election: {
    purpose:
      'Cada barco es una pestaña con una copia de la misma lista. Eligen un líder para acordar cada cambio, en un solo orden. Al principio todos son seguidores.',
    timers:
      'Cada uno espera a un líder hasta que vence su tiempo de elección: de 150 a 300 ms, al azar. El anillo de cada barco es el tiempo que le queda.',
    candidate: (who, term) =>
      `El temporizador de ${who} ha vencido primero. Como candidato, comienza el mandato ${term}, se vota y pide el voto a todos los demás nodos.`,
    votes:
      'Un nodo tiene un voto por mandato, y no lo da a un registro más antiguo que el suyo. Se gana con tres de cinco: ningún mandato tiene dos líderes.',
    leader: (who) =>
      `${who} lidera. Un mensaje AppendEntries con su primera entrada lo comunica a los demás. Los siguientes, sin entradas, son sus latidos.`,
    heartbeats: 'Quien oye un latido reinicia su temporizador. Mientras lleguen a tiempo, nadie más será candidato.',
  },
  oneEdit: {
    add: 'Todos los cambios pasan por el líder. Añade un elemento en un seguidor.',
    sends: (who, leader) =>
      `${who} es seguidor, así que no escribe nada en su registro por su cuenta. Envía el cambio al líder, ${leader}.`,
    written: (who) => `${who} lo ha escrito en su registro. Aún no está comprometido: la celda está rayada.`,
    committed: (who) =>
      `${who} lo escribió y sabe que una mayoría lo ha guardado. Está comprometido: permanece, lidere quien lidere. ${who} lo dice a los demás.`,
    known: 'Todos los nodos saben que está comprometido. Ahora está en todas las listas.',
  },
  leaderGone: {
    stop: (who) => `${who} lidera mientras los demás oigan sus latidos. Haz que pare.`,
    farewell: (who) =>
      `${who} ha nombrado a un sucesor antes de salir. Ese nodo no tiene que esperar a su temporizador.`,
    silence: 'Los demás no reciben latidos, así que nada reinicia sus temporizadores. Uno vencerá.',
    asks: (who, term) =>
      `${who} pide votos, mandato ${term}. Sigue necesitando tres de cinco: el nodo que falta también cuenta.`,
    bringBack: (who, term, old) => `${who} lidera el mandato ${term}. Trae de vuelta a ${old}.`,
    follows: (who) =>
      `${who} ahora sigue al líder y recibe lo que le falta. Cinco nodos siguen funcionando mientras tres estén conectados.`,
  },
  splitVote: {
    together: 'Cuatro nodos: la mayoría son tres. Dos temporizadores están a punto de vencer a la vez.',
    both: 'Los dos piden votos. Un nodo tiene un voto en cada mandato, y se lo da al candidato que lo pide primero.',
    nobody: 'Dos votos cada uno, y no hay más en este mandato: nadie gana. Esperan nuevos tiempos aleatorios.',
    won: (who, term) =>
      `Esta vez ${who} ha llegado antes, y lidera el mandato ${term}. Los tiempos son aleatorios para que esto rara vez se alargue.`,
  },
  cutInTwo: {
    cut: 'Corta la red: el líder y un seguidor aquí, tres allí.',
    silence: (others, old) => `${others} no reciben latidos de ${old}. Uno de sus temporizadores vencerá.`,
    twoLeaders: 'Dos líderes, en mandatos distintos. Añade un elemento en cada lado.',
    onlyOne: (agreed, waiting) =>
      `«${agreed}» está comprometido: lo ha guardado una mayoría de cinco. «${waiting}» no: 2 de 5 no son mayoría. Repara la red.`,
    laterTerm: (old) =>
      `${old} oyó de un mandato posterior y ahora sigue al líder. Su registro debe coincidir con el del nuevo líder.`,
    rolledBack: (text) =>
      `La entrada antigua de «${text}» nunca se comprometió, así que se deshizo. Su pestaña reenvía el cambio, como una entrada nueva.`,
    onEveryList: 'Los dos están en cada lista, una vez y en el mismo orden.',
  },
  keptList: {
    leads: (server, phone) =>
      `${server}, el faro, es un servidor: siempre está encendido, y lidera. Los barcos son teléfonos. Deja que ${phone} se duerma.`,
    noVote: (phone, next) =>
      `Un teléfono dormido no tiene voto. Así nadie espera a ${phone}. Deja que ${next} se duerma también.`,
    add: (phone) => `Solo ${phone} sigue despierto. Añade un elemento ahí.`,
    agreed: (text) =>
      `«${text}» queda acordado de todos modos, porque el servidor lo ha guardado. Despierta los teléfonos.`,
    woken: 'Los teléfonos están despiertos y también lo tienen.',
  },
}

const ENTRY = {
  noop: 'la primera entrada de su líder',
  configuration: 'la lista de miembros',
  level: 'la versión que entienden todas las pestañas',
  checksum: 'una suma de control',
  command: '',
} as const
const nodes = (n: number): string => (n === 1 ? 'Un nodo' : `${n} nodos`)

export const es: VisualizerTexts = {
  narration,
  inspector,
  reasons,
  viewer: {
    back: 'Atrás',
    play: 'Iniciar',
    stop: 'Parar',
    next: 'Seguir',
    tools: 'Útiles',
    shownAs: 'Mostrar como',
    picture: 'Diagrama',
    text: 'Texto',
    now: 'Ahora',
    clock: 'Reloj',
    fullSpeed: 'velocidad real',
    moment: 'Posición de reproducción',
    viewer: 'Visor',
    mesh: 'Red',
    logs: 'Registros',
    timeline: 'Línea de tiempo',
    sentences: 'Eventos',
  },
  real: {
    cluster: 'Clúster',
    close: 'Cerrar el clúster',
    election: 'Última elección',
    beside: 'Junto a la lista',
    save: 'Guardar grabación',
    saved: 'Grabación de un clúster',
    adopted: (host) => `Cerrada; ${host} ejecuta su nodo`,
    earlier: 'Los cambios de antes de abrir esto aparecen sin su hora.',
    practiceOnly: 'Las herramientas solo funcionan en la práctica, para no afectar a una lista real.',
    practice: 'Abrir la práctica',
    practiceList: 'Crear una lista de práctica',
    nameOfPractice: 'Práctica',
    practiceListHelp:
      'Esta es una lista de práctica: ábrela en varias pestañas, y lo que hagas aquí les ocurrirá. Para que una pestaña se caiga, ciérrala.',
  },
  roles: {
    follower: 'Seguidor',
    candidate: 'Candidato',
    leader: 'Líder',
    learner: 'Aprendiz',
    gone: 'Ausente',
    paused: 'En pausa',
    unknown: 'Desconocido',
  },
  status: {
    after: (role, more) => `${role}, ${more}`,
    preVote: (term) => `prevoto, mandato ${term}`,
    term: (term) => `mandato ${term}`,
    noVote: 'sin voto',
    votedFor: (name) => `votó por ${name}`,
    left: (ms) => `quedan ${ms} ms`,
  },
  outline: {
    leads: (name, term) => `${name} lidera el mandato ${term}.`,
    campaigns: (name, term, votes, voters) =>
      `${name} pide votos para el mandato ${term} y tiene ${votes} de ${voters}.`,
    noLeader: 'No hay líder.',
    nobody: 'Aún no hay nadie.',
    count: (n) => `${nodes(n)}.`,
    followers: (n, term) => `${nodes(n)} sin líder en el mandato ${term}.`,
  },
  edits: {
    committed: '✓ comprometido',
    waits: 'aún sin respuesta',
    entry: (index, term, kind, text, stored, of, isCommitted) => {
      const what = text === '' ? ENTRY[kind] : `«${text}»`
      return `Entrada ${index}, mandato ${term}${what === '' ? '' : `: ${what}`}. En ${stored} de ${of} registros, ${isCommitted ? 'comprometida' : 'aquí aún no comprometida'}`
    },
    side: (there, of, can) => `${there} de ${of} ${can ? 'pueden comprometer' : 'no pueden'}`,
  },
  table: {
    name: 'Nombre',
    role: 'Papel',
    term: 'Mand.',
    log: 'Log',
    commit: 'Commit',
    cut: 'cortado',
    entry: 'entrada, con su mandato',
    open: 'no comprometida',
    committed: 'comprometido hasta aquí',
    early: 'Entradas anteriores',
  },
  tools: {
    toolbar: 'Herramientas',
    hint: 'Elige barcos y luego una herramienta',
    partition: 'Separar',
    cut: 'Cortar un enlace',
    pause: 'Pausar',
    resume: 'Reanudar',
    slow: 'Frenar',
    normalSpeed: 'Velocidad normal',
    crash: 'Caída',
    restart: 'Reiniciar',
    leave: 'Salir',
    add: 'Añadir',
    dropMessages: 'Perder mensajes',
    stopDropping: 'Sin pérdidas',
    repairAll: 'Reparar todo',
  },
  legend: {
    preVoteRequest: 'solicitud de prevoto',
    yes: 'sí',
    no: 'no',
    voteRequest: 'solicitud de voto',
    granted: 'concedido',
    denied: 'denegado',
    heartbeat: 'latido',
    entries: 'entradas',
    response: 'respuesta',
    edit: 'cambio',
    other: 'otro mensaje',
    lost: 'perdido',
  },
  marks: {
    cut: 'corte',
    mend: 'reparada',
    pause: 'pausa',
    crash: 'caída',
    leave: 'salida',
    open: 'reinicio',
    slow: 'lento',
    lose: 'pérdidas',
  },
  guide: {
    practice: 'Práctica',
    soon: 'Se están abriendo cinco pestañas…',
    close: 'Cerrar la práctica',
    scenario: 'Escenario',
    scenarios: 'Escenarios',
    others: (title) => `${title}: otros escenarios`,
    ownTabs:
      'Ahora con tus propias pestañas: abre una lista en cinco, pulsa los barcos de arriba y cierra la pestaña del líder.',
    fullSpeed: 'Velocidad real',
    rules: 'Reglas:',
    paper: 'Artículo de Raft',
    ours: 'Pestañas reales',
    aboutPaper: 'Un nodo cuyo temporizador vence pide votos enseguida.',
    aboutOurs: 'Un nodo pregunta antes si podría ganar, y espera menos si sabe que el líder ya no está.',
  },
  files: {
    save: 'Guardar grabación',
    open: 'Abrir grabación…',
    saved: 'Grabación de práctica',
    recording: 'Grabación',
    back: 'Volver a la práctica',
    about: (n, time) => `Una grabación de ${n} nodos, de ${time}. Avanza paso a paso o arrastra la línea de tiempo.`,
  },
}
