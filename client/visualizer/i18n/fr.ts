/** The texts of the viewer in French. */
import type { NarrationTexts, CampaignReason, VoteRefusalReason } from '../playback/narration-en.ts'
import type { VisualizerTexts } from './en.ts'
import { figure8 } from './figure-8/fr.ts'
import { inspector, reasons } from './inspector/fr.ts'
import { logRepair } from './log-repair/fr.ts'
import { membership } from './membership/fr.ts'
import { questions } from './questions/fr.ts'
import { snapshot } from './snapshot/fr.ts'

const list = (parts: readonly string[]): string =>
  parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} et ${parts.at(-1)}`
/** "de Ben", "d’Ana" */
const of = (name: string): string => (/^\W*[aeiouyàâäéèêëîïôöùûü]/i.test(name) ? `d’${name}` : `de ${name}`)

function why(who: string, reason: CampaignReason): string {
  switch (reason.is) {
    case 'no-leader':
      return `${who} attend un leader.`
    case 'never-heard':
      return `${who} n’a entendu aucun leader avant la fin de son délai d’élection.`
    case 'transfer':
      return `${who} doit devenir leader.`
    case 'would-win':
      return `${who} apprend qu’une majorité lui donnerait ses votes.`
    case 'did-not-win':
      return `${who} n’a pas gagné le mandat ${reason.term} en ${reason.ms} ms.`
    case 'silence':
      return `${who} n’a entendu aucun leader pendant ${reason.ms} ms.`
    case 'leader-gone':
      return `${who} a appris que ${reason.name} n’est plus là.`
  }
}

function whyNot(reason: VoteRefusalReason): string {
  switch (reason.is) {
    case 'later-term':
      return `ce nœud est déjà au mandat ${reason.term}`
    case 'own-vote':
      return `ce nœud vote pour lui-même au mandat ${reason.term}`
    case 'other-vote':
      return `ce nœud a voté pour ${reason.name} au mandat ${reason.term}`
    case 'newer-log':
      return 'son propre journal est plus récent'
  }
}

const UNTYPED = {
  noop: 'sa première entrée, vide',
  configuration: 'la nouvelle liste des membres',
  level: 'la version que tous les onglets comprennent',
  checksum: 'une somme de contrôle de la liste',
  command: 'une modification',
} as const

const narration: NarrationTexts = {
  space: ' ',
  list,
  node: (nth) => `Nœud ${nth}`,
  somebody: 'Quelqu’un',
  nobody: 'Personne',
  edit: (text, count) => {
    if (count === 1) return text === '' ? 'une modification' : `« ${text} »`
    return text === '' ? `${count} modifications` : `« ${text} » et ${count - 1} de plus`
  },
  untyped: (kind) => UNTYPED[kind],
  entry: (index) => `l’entrée ${index}`,

  turns: {
    isGone: (who) => `${who} n’est plus là.`,
    isBack: (who, term) => `${who} est de retour et attend un leader, mandat ${term}.`,
    handsOver: (who, to) => `${who} demande à ${to} d’être le prochain leader.`,
    asksForVotes: (who, reason, term) => `${why(who, reason)} Ce nœud demande des votes, mandat ${term}.`,
    asksWhether: (who, reason, term) => `${why(who, reason)} Ce nœud demande s’il pourrait gagner le mandat ${term}.`,
    asksAgain: (who, term) =>
      `${who} n’a pas reçu de oui d’une majorité et redemande s’il pourrait gagner le mandat ${term}.`,
    votes: (who, areMany, candidate, term) =>
      `${who} ${areMany ? 'votent' : 'vote'} pour ${candidate}, mandat ${term}.`,
    learnerVotes: (who, areMany, candidate) =>
      `${who} ${areMany ? 'votent' : 'vote'} pour ${candidate}, mais ${areMany ? 'les votes d’apprentis ne comptent' : 'le vote d’un apprenti ne compte'} pas.`,
    refuses: (who, candidate, reason) => `${who} ne vote pas pour ${candidate} : ${whyNot(reason)}.`,
    leads: (who, votes, voters, term, unled) =>
      `${who} a ${votes} votes sur ${voters} et devient leader du mandat ${term}.${unled === null ? '' : ` Il n’y avait pas eu de leader pendant ${unled} ms.`}`,
    stepsDown: (who, why) => {
      const reason = {
        unanswered: 'n’a pas reçu de réponse d’une majorité',
        removed: 'ne fait plus partie des votants',
      }
      return `${who} ${typeof why === 'number' ? `a entendu parler du mandat ${why}` : reason[why]} et n’est plus leader.`
    },
    givesUp: (who, term) => `${who} a entendu parler du mandat ${term} et ne demande plus de votes.`,
    follows: (who, areMany, leader, term) => `${who} ${areMany ? 'suivent' : 'suit'} ${leader}, mandat ${term}.`,
    heartbeats: (who, deaf, later) => {
      if (deaf === '' && later === '') return `${who} envoie des battements, et les autres relancent leur minuteur.`
      const ends = [
        deaf === '' ? '' : ` Ils n’atteignent pas ${deaf}.`,
        later === '' ? '' : ` Refus à cause d’un mandat plus récent : ${later}.`,
      ]
      return `${who} envoie des battements.${ends.join('')}`
    },
  },

  log: {
    given: (who, count, edits) =>
      `${who} reçoit ${count === 1 ? 'une modification' : `${count} modifications`}${edits === null ? '' : ` : ${edits}`}.`,
    passesOn: (who, edits, leader) => `${who} envoie ${edits} au leader, ${leader}.`,
    drops: (who, edits) =>
      `${who} retire son ancienne copie, jamais validée, pour ${edits}. Un renvoi crée une nouvelle entrée.`,
    writes: (who, edits, sends) =>
      `${who} écrit ${edits} dans son journal${sends ? ' et l’envoie à tous les autres' : ''}.`,
    stored: (who, areMany, edits) => `${who} ${areMany ? 'ont' : 'a'} enregistré ${edits}.`,
    commits: (who, entries) => `${who} sait qu’une majorité a enregistré ${entries}. C’est validé, et cela reste.`,
    commitsEarlier: (who, entries) =>
      `${who} sait qu’une majorité a enregistré une entrée de son propre mandat. Elle est validée, et tout ce qui la précède aussi : ${entries}.`,
    hearsCommitted: (who, areMany, edits, count) =>
      `${who} ${areMany ? 'apprennent' : 'apprend'} que ${edits} ${count > 1 ? 'sont validés' : 'est validé'}.`,
  },

  actions: {
    cutLink: (one, other) => `Le lien entre ${one} et ${other} est coupé.`,
    cutNetwork: (some, others) => `Le réseau est coupé. D’un côté : ${some} ; de l’autre : ${others}.`,
    mend: 'Le réseau est réparé.',
    slow: (who, ms) => `Les messages de ${who} et vers ${who} prennent ${ms} ms de plus.`,
    quick: (who) => `${who} retrouve sa vitesse normale.`,
    lose: (percent) => `${percent} % des messages se perdent.`,
    loseNone: 'Plus aucun message ne se perd.',
    pause: (who) => `${who} est en pause : ce nœud n’envoie et ne reçoit rien.`,
    resume: (who) => `${who} reprend.`,
    crash: (who) => `${who} plante.`,
    leave: (who) => `${who} part et prévient les autres.`,
    open: (who) => `${who} redémarre.`,
  },

  offers: {
    add: (text) => `Ajouter « ${text} »`,
    addBoth: (one, other) => `Ajouter « ${one} » et « ${other} »`,
    crash: (who) => `Faire planter ${who}`,
    cut: 'Couper',
    mend: 'Réparer',
    pause: (who) => `Endormir ${who}`,
    resume: (who) => `Faire reprendre ${who}`,
    open: (who) => `Redémarrer ${who}`,
  },

  titles: {
    election: 'Élection',
    'one-edit': 'Une modification',
    'leader-gone': 'Panne du leader',
    'split-vote': 'Votes partagés',
    'cut-in-two': 'Partition réseau',
    'kept-list': 'Sur un serveur',
    'log-repair': 'Réparation du journal',
    'figure-8': 'Figure 8',
    membership: 'Changement de membres',
    snapshot: 'Instantané',
  },
  logRepair,
  figure8,
  membership,
  snapshot,
  questions,
  interrupted: {
    changed:
      'Le déroulement a changé : il ne suit peut-être plus ce scénario. Vous pouvez continuer à regarder, ou recommencer.',
    free: 'Le scénario est terminé : essayez ce que vous voulez. La narration dit ce qui se passe.',
    startOver: 'Recommencer',
  },
  election: {
    purpose:
      'Chaque bateau est un onglet avec une copie de la même liste. Ils choisissent un leader, pour s’accorder sur chaque modification, dans un seul ordre. Au début, tous sont suiveurs.',
    timers:
      'Chacun attend un leader jusqu’à la fin de son délai d’élection : 150 à 300 ms, au hasard à chaque fois. L’anneau autour d’un bateau est le temps qui lui reste.',
    candidate: (who, term) =>
      `Le minuteur ${of(who)} s’est écoulé en premier. Candidat, ce nœud commence le mandat ${term}, vote pour lui-même et demande leur vote à tous les autres.`,
    votes:
      'Un nœud a un vote par mandat, jamais pour un journal plus ancien que le sien. Il faut trois votes sur cinq, donc aucun mandat n’a deux leaders.',
    leader: (who) =>
      `${who} est leader. Un message AppendEntries avec sa première entrée l’annonce aux autres. Les suivants, sans entrées, sont ses battements.`,
    heartbeats:
      'Un nœud qui entend un battement relance son minuteur. Tant qu’ils arrivent à temps, personne d’autre ne devient candidat.',
  },
  oneEdit: {
    add: 'Toutes les modifications passent par le leader. Ajoutez un élément chez un suiveur.',
    sends: (who, leader) =>
      `${who} est suiveur et n’écrit rien de lui-même dans son journal. La modification part vers le leader, ${leader}.`,
    written: (who) => `${who} l’a écrit dans son journal. Ce n’est pas encore validé : la case est hachurée.`,
    committed: (who) =>
      `${who} l’a écrit et sait qu’une majorité l’a. C’est donc validé : cela reste, quel que soit le leader. ${who} le dit aux autres.`,
    known: 'Chaque nœud sait que c’est validé. C’est maintenant sur toutes les listes.',
  },
  leaderGone: {
    stop: (who) => `${who} est leader tant que les autres entendent ses battements. Arrêtez-le.`,
    farewell: (who) => `${who} a nommé un successeur avant de partir. Ce nœud n’a pas besoin d’attendre son minuteur.`,
    silence:
      'Les autres ne reçoivent pas de battements, donc rien ne relance leurs minuteurs. L’un d’eux va s’écouler.',
    asks: (who, term) =>
      `${who} demande des votes, mandat ${term}. Il en faut toujours trois sur cinq : le nœud absent compte.`,
    bringBack: (who, term, old) => `${who} est leader du mandat ${term}. Faites revenir ${old}.`,
    follows: (who) =>
      `${who} suit maintenant le leader et reçoit ce qui lui manque. Cinq nœuds continuent tant que trois sont connectés.`,
  },
  splitVote: {
    together: 'Quatre nœuds : la majorité est de trois. Deux minuteurs vont s’écouler ensemble.',
    both: 'Les deux demandent des votes. Un nœud a un vote par mandat et le donne au premier candidat qui le demande.',
    nobody:
      'Deux votes chacun, et il n’y en a plus dans ce mandat : personne ne gagne. Ils attendent de nouveaux délais aléatoires.',
    won: (who, term) =>
      `Cette fois, ${who} a été plus rapide et devient leader du mandat ${term}. Les délais sont aléatoires pour que cela dure rarement.`,
  },
  cutInTwo: {
    cut: 'Coupez le réseau : le leader et un suiveur ici, trois là-bas.',
    silence: (others, old) =>
      `${others} ne reçoivent pas de battements ${of(old)}. L’un de leurs minuteurs va s’écouler.`,
    twoLeaders: 'Deux leaders, dans des mandats différents. Ajoutez un élément de chaque côté.',
    onlyOne: (agreed, waiting) =>
      `« ${agreed} » est validé : une majorité de cinq l’a enregistré. « ${waiting} » ne l’est pas : 2 sur 5 ne font pas une majorité. Réparez le réseau.`,
    laterTerm: (old) =>
      `${old} a entendu parler d’un mandat plus récent et n’est plus leader. Son journal doit correspondre à celui du nouveau leader.`,
    rolledBack: (text) =>
      `L’ancienne entrée pour « ${text} », jamais validée, a été annulée. Son onglet renvoie la modification, qui devient une nouvelle entrée.`,
    onEveryList: 'Les deux sont sur chaque liste, une fois et dans le même ordre.',
  },
  keptList: {
    leads: (server, phone) =>
      `${server}, le phare, est un serveur : toujours allumé, il est leader. Les bateaux sont des téléphones. Laissez ${phone} s’endormir.`,
    noVote: (phone, next) =>
      `Un téléphone endormi n’a pas de vote. Personne n’attend donc ${phone}. Laissez aussi ${next} s’endormir.`,
    add: (phone) => `Seul le téléphone de ${phone} est éveillé. Ajoutez-y un élément.`,
    agreed: (text) => `« ${text} » est accepté malgré tout, car le serveur l’a enregistré. Réveillez les téléphones.`,
    woken: 'Les téléphones sont réveillés et l’ont aussi.',
  },
}

const ENTRY = {
  noop: 'la première entrée de son leader',
  configuration: 'la liste des membres',
  level: 'la version que tous les onglets comprennent',
  checksum: 'une somme de contrôle',
  command: '',
} as const
const nodes = (n: number): string => (n === 1 ? 'Un nœud' : `${n} nœuds`)

export const fr: VisualizerTexts = {
  narration,
  inspector,
  reasons,
  viewer: {
    back: 'Retour',
    play: 'Lire',
    stop: 'Arrêt',
    next: 'Suite',
    tools: 'Outils',
    shownAs: 'Affichage',
    picture: 'Schéma',
    text: 'Texte',
    now: 'Maintenant',
    clock: 'Horloge',
    fullSpeed: 'vitesse réelle',
    moment: 'Position de lecture',
    viewer: 'Visionneuse',
    mesh: 'Réseau',
    logs: 'Journaux',
    timeline: 'Chronologie',
    sentences: 'Événements',
  },
  real: {
    cluster: 'Cluster',
    close: 'Fermer le cluster',
    election: 'Dernière élection',
    beside: 'À côté de la liste',
    save: 'Exporter l’enregistrement',
    saved: 'Enregistrement d’un cluster',
    adopted: (host) => `Fermé ; ${host} exécute son nœud`,
    earlier: 'Les modifications faites avant l’ouverture de ce panneau apparaissent sans leur heure.',
    practiceOnly: 'Les outils ne fonctionnent que dans l’entraînement, pour ne pas perturber une vraie liste.',
    practice: 'Ouvrir l’entraînement',
    practiceList: 'Créer une liste d’entraînement',
    nameOfPractice: 'Entraînement',
    practiceListHelp:
      'C’est une liste d’entraînement : ouvrez-la dans plusieurs onglets, et ce que vous faites ici leur arrive. Pour faire planter un onglet, fermez-le.',
  },
  roles: {
    follower: 'Suiveur',
    candidate: 'Candidat',
    leader: 'Leader',
    learner: 'Apprenti',
    gone: 'Absent',
    paused: 'En pause',
    unknown: 'Inconnu',
  },
  status: {
    after: (role, more) => `${role}, ${more}`,
    preVote: (term) => `prévote, mandat ${term}`,
    term: (term) => `mandat ${term}`,
    noVote: 'sans vote',
    votedFor: (name) => `a voté pour ${name}`,
    left: (ms) => `encore ${ms} ms`,
  },
  outline: {
    leads: (name, term) => `${name} est leader du mandat ${term}.`,
    campaigns: (name, term, votes, voters) =>
      `${name} se présente au mandat ${term} et a ${votes} votes sur ${voters}.`,
    noLeader: 'Il n’y a pas de leader.',
    nobody: 'Personne n’est encore là.',
    count: (n) => `${nodes(n)}.`,
    followers: (n, term) => `${nodes(n)} ${n === 1 ? 'est suiveur' : 'sont suiveurs'} au mandat ${term}.`,
  },
  edits: {
    committed: '✓ validé',
    waits: 'pas encore de réponse',
    entry: (index, term, kind, text, stored, all, isCommitted) => {
      const what = text === '' ? ENTRY[kind] : `« ${text} »`
      return `Entrée ${index}, mandat ${term}${what === '' ? '' : ` : ${what}`}. Dans ${stored} journaux sur ${all}, ${isCommitted ? 'validée' : 'pas encore validée ici'}`
    },
    side: (there, all, can) => `${there} sur ${all} ${can ? 'peuvent valider' : 'ne peuvent pas'}`,
  },
  table: {
    name: 'Nom',
    role: 'Rôle',
    term: 'Mand.',
    log: 'Log',
    commit: 'Commit',
    cut: 'coupé',
    entry: 'entrée, avec son mandat',
    open: 'non validée',
    committed: 'validé jusqu’ici',
    early: 'Entrées précédentes',
  },
  tools: {
    toolbar: 'Outils',
    hint: 'Choisissez des bateaux, puis un outil',
    partition: 'Séparer',
    cut: 'Couper un lien',
    pause: 'Pause',
    resume: 'Reprendre',
    slow: 'Ralentir',
    normalSpeed: 'Vitesse normale',
    crash: 'Planter',
    restart: 'Redémarrer',
    leave: 'Partir',
    add: 'Ajouter',
    dropMessages: 'Perte de messages',
    stopDropping: 'Aucune perte',
    repairAll: 'Tout réparer',
  },
  legend: {
    preVoteRequest: 'demande de prévote',
    yes: 'oui',
    no: 'non',
    voteRequest: 'demande de vote',
    granted: 'accordé',
    denied: 'refusé',
    heartbeat: 'battement',
    entries: 'entrées',
    response: 'réponse',
    edit: 'modification',
    other: 'autre message',
    lost: 'perdu',
  },
  marks: {
    cut: 'coupure',
    mend: 'réparé',
    pause: 'pause',
    crash: 'plantage',
    leave: 'départ',
    open: 'redémarrage',
    slow: 'lent',
    lose: 'pertes',
  },
  guide: {
    practice: 'Entraînement',
    soon: 'Cinq onglets s’ouvrent…',
    close: 'Fermer l’entraînement',
    scenario: 'Scénario',
    scenarios: 'Scénarios',
    others: (title) => `${title} : autres scénarios`,
    ownTabs:
      'À vous, avec vos onglets : ouvrez une liste dans cinq d’entre eux, appuyez sur les bateaux en haut, et fermez l’onglet du leader.',
    fullSpeed: 'Vitesse réelle',
    rules: 'Règles :',
    paper: 'Article sur Raft',
    ours: 'Vrais onglets',
    aboutPaper: 'Un nœud dont le minuteur s’écoule demande aussitôt des votes.',
    aboutOurs:
      'Un nœud demande d’abord s’il pourrait gagner, et attend moins s’il apprend que le leader n’est plus là.',
  },
  files: {
    save: 'Exporter l’enregistrement',
    open: 'Ouvrir un enregistrement…',
    saved: 'Enregistrement de l’entraînement',
    recording: 'Enregistrement',
    back: 'Retour à l’entraînement',
    about: (n, time) =>
      `Un enregistrement de ${n} nœuds, long de ${time}. Avancez pas à pas, ou faites glisser la chronologie.`,
  },
}
