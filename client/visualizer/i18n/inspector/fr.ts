/** The inspector’s texts in French. */
import type * as english from './en.ts'

export const inspector: typeof english.inspector = {
  title: 'Inspecteur',
  close: 'Fermer l’inspecteur',
  shows: (name) => `L’inspecteur affiche ${name}.`,
  messages: 'Messages',
  allMessages: 'Tous les messages',
  noMessages: 'Pas encore de messages.',
  inFlight: 'En transit',
  delivered: 'Reçu',
  lost: 'Non reçu',
  unknown: 'Arrivée non enregistrée',
  notSent: 'Pas encore envoyé',
  route: (from, to) => `de ${from} à ${to}`,
  onArrival: (sentence) => `À l’arrivée : ${sentence}`,
  withheld: 'Le résultat s’affiche ici après la question.',
  timer: 'Minuteur d’élection',
  noTimer: 'arrêté',
  lastKnown: 'Ce sont ses dernières valeurs enregistrées.',
  unknownNode: 'L’enregistrement ne montre pas l’état de ce nœud à cet instant.',
  entry: (index, term) => `index ${index}, mandat ${term}`,
  more: (count) => `${count} de plus`,
  bytes: (count) => `${count} octets`,
}

export const reasons: typeof english.reasons = {
  lost: (who) => `Ce message n’atteint pas ${who} dans l’enregistrement.`,
  unknown: (who) => `L’enregistrement ne montre pas pourquoi ${who} l’accepte ou le rejette.`,
  staleTerm: (who, term) => `${who} le rejette, car son currentTerm vaut déjà ${term}.`,
  granted: (who) =>
    `${who} accorde sa voix : elle n’est allée à personne d’autre dans ce mandat, et le log du candidat est au moins aussi à jour que le sien.`,
  wouldGrant: (who) =>
    `${who} voterait pour l’expéditeur, dont le log est au moins aussi à jour que le sien ; un prévote n’engage à rien.`,
  alreadyVoted: (who, other) => `${who} refuse sa voix, déjà donnée à ${other} dans ce mandat.`,
  logBehind: (who, index, term) =>
    `${who} refuse sa voix, car son log est plus à jour : il finit à l’index ${index}, au mandat ${term}.`,
  hasLeader: (who) => `${who} n’accorde pas sa voix, car il y a encore un leader à sa connaissance.`,
  noEntry: (who, index, last) =>
    `${who} le rejette : son log finit à l’index ${last}, et n’a donc pas d’entrée à prevLogIndex ${index}.`,
  otherTerm: (who, index, term) =>
    `${who} le rejette : son entrée à l’index ${index} est du mandat ${term}, et non de prevLogTerm.`,
  heartbeat: (who) => `${who} accepte le battement, car son log concorde à prevLogIndex.`,
  appended: (who, index) =>
    `${who} l’accepte, car son log concorde à prevLogIndex, et ajoute les entrées jusqu’à l’index ${index}.`,
  proposed: (who, index) => `${who} est leader, et ajoute donc les commandes à son log, jusqu’à l’index ${index}.`,
  overwrote: (who, index) =>
    `${who} l’accepte, car son log concorde à prevLogIndex, et remplace ses entrées en conflit dès l’index ${index} par celles du leader.`,
  hadEntries: (who) => `${who} l’accepte, et a déjà ces entrées.`,
  snapshotInstalled: (who, index) =>
    `${who} n’a pas l’entrée du leader à l’index ${index}, et remplace donc son log et son état par l’instantané.`,
  snapshotNotNeeded: (who) => `${who} n’a pas besoin de l’instantané, car sa dernière entrée est déjà là.`,
  snapshotIncomplete: (who, bytes) => `${who} a ${bytes} octets de l’instantané, et attend la suite.`,
  snapshotContinues: (who, bytes) => `${who} apprend que le suiveur a ${bytes} octets de l’instantané.`,
  steppedDown: (who, term) => `${who} découvre le mandat ${term}, plus récent, l’adopte et est désormais suiveur.`,
  outdated: (who) => `${who} ignore la réponse, car sa demande n’est plus d’actualité.`,
  voteRefused: (who) => `${who} ne gagne aucune voix, car voteGranted vaut false.`,
  voteCounted: (who, votes, needed) => `${who} a maintenant ${votes} des ${needed} voix qui font une majorité.`,
  elected: (who, votes) => `${who} a maintenant ${votes} voix, soit une majorité, et devient leader.`,
  preVoteWon: (who, votes) => `${who} a maintenant ${votes} prévotes, soit une majorité, et lance une élection.`,
  matched: (who, index) =>
    `${who} porte le matchIndex de ce suiveur à ${index}, car celui-ci a stocké le log jusque-là.`,
  committed: (who, index, commit) =>
    `${who} porte le matchIndex de ce suiveur à ${index}, et son commitIndex à ${commit} : une majorité a cette entrée du mandat en cours.`,
  earlierTerm: (who, index, term) =>
    `${who} sait qu’une majorité a l’entrée ${index}, mais ne la valide pas : elle est du mandat ${term}, et un leader ne compte les copies que pour les entrées de son propre mandat.`,
  confirmed: (who, index) =>
    `${who} sait déjà que le log de ce suiveur concorde jusqu’à l’index ${index} ; la réponse montre seulement qu’il est actif.`,
  steppedBack: (who, index) =>
    `Le log du suiveur ne concordait pas : ${who} met donc son nextIndex à ${index} et réessaie.`,
  rejectionIgnored: (who) =>
    `${who} ne recule pas, car des entrées ou un instantané sont déjà en route vers ce suiveur.`,
  refused: (who) => `${who} ne peut pas traiter cette demande, et répond par un refus.`,
  campaigned: (who) => `${who} lance aussitôt une élection, à la demande du leader.`,
  received: (who) => `${who} le reçoit ; l’article n’a pas de règle pour accepter ou rejeter ce message.`,
}
