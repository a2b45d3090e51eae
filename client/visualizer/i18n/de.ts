/** The texts of the viewer in German. */
import type { NarrationTexts, CampaignReason, VoteRefusalReason } from '../playback/narration-en.ts'
import type { VisualizerTexts } from './en.ts'
import { figure8 } from './figure-8/de.ts'
import { inspector, reasons } from './inspector/de.ts'
import { logRepair } from './log-repair/de.ts'
import { membership } from './membership/de.ts'
import { questions } from './questions/de.ts'
import { snapshot } from './snapshot/de.ts'

const list = (parts: readonly string[]): string =>
  parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} und ${parts.at(-1)}`

function why(who: string, reason: CampaignReason): string {
  switch (reason.is) {
    case 'no-leader':
      return `${who} wartet auf einen Leader.`
    case 'never-heard':
      return `${who} hat bis zum Ablauf des Wahl-Timers keinen Leader gehört.`
    case 'transfer':
      return `${who} soll als Nächstes führen.`
    case 'would-win':
      return `${who} erfährt, dass eine Mehrheit zustimmen würde.`
    case 'did-not-win':
      return `${who} hat Term ${reason.term} nicht innerhalb von ${reason.ms} ms gewonnen.`
    case 'silence':
      return `${who} hat ${reason.ms} ms lang keinen Leader gehört.`
    case 'leader-gone':
      return `${who} hat erfahren, dass ${reason.name} weg ist.`
  }
}

function whyNot(reason: VoteRefusalReason): string {
  switch (reason.is) {
    case 'later-term':
      return `Dort gilt schon Term ${reason.term}`
    case 'own-vote':
      return `Die eigene Stimme in Term ${reason.term} ging an sich selbst`
    case 'other-vote':
      return `Die Stimme in Term ${reason.term} ging schon an ${reason.name}`
    case 'newer-log':
      return 'Das eigene Log ist neuer'
  }
}

const UNTYPED = {
  noop: 'den ersten, leeren Eintrag',
  configuration: 'die neue Mitgliederliste',
  level: 'die Version, die alle Tabs verstehen',
  checksum: 'eine Prüfsumme der Liste',
  command: 'eine Änderung',
} as const

const narration: NarrationTexts = {
  space: ' ',
  list,
  node: (nth) => `Knoten ${nth}`,
  somebody: 'Jemand',
  nobody: 'Niemand',
  edit: (text, count) => {
    if (count === 1) return text === '' ? 'eine Änderung' : `„${text}“`
    return text === '' ? `${count} Änderungen` : `„${text}“ und ${count - 1} weitere`
  },
  untyped: (kind) => UNTYPED[kind],
  entry: (index) => `Eintrag ${index}`,

  turns: {
    isGone: (who) => `${who} ist weg.`,
    isBack: (who, term) => `${who} ist zurück, als Follower in Term ${term}.`,
    handsOver: (who, to) => `${who} bittet ${to}, als Nächstes zu führen.`,
    asksForVotes: (who, reason, term) => `${why(who, reason)} Es folgt die Bitte um Stimmen für Term ${term}.`,
    asksWhether: (who, reason, term) => `${why(who, reason)} Es folgt die Frage, ob Term ${term} zu gewinnen wäre.`,
    asksAgain: (who, term) =>
      `${who} bekam von keiner Mehrheit ein Ja und fragt noch einmal, ob Term ${term} zu gewinnen wäre.`,
    votes: (who, areMany, candidate, term) =>
      `${who} ${areMany ? 'stimmen' : 'stimmt'} für ${candidate}, Term ${term}.`,
    learnerVotes: (who, areMany, candidate) =>
      `${who} ${areMany ? 'stimmen' : 'stimmt'} für ${candidate}, aber ${areMany ? 'Stimmen von Learnern zählen' : 'die Stimme eines Learners zählt'} nicht.`,
    refuses: (who, candidate, reason) => `${who} stimmt nicht für ${candidate}: ${whyNot(reason)}.`,
    leads: (who, votes, voters, term, unled) =>
      `${who} hat ${votes} von ${voters} Stimmen und führt in Term ${term}.${unled === null ? '' : ` ${unled} ms lang gab es keinen Leader.`}`,
    stepsDown: (who, why) => {
      const reason = { unanswered: 'bekam von keiner Mehrheit Antwort', removed: 'ist nicht mehr stimmberechtigt' }
      return `${who} ${typeof why === 'number' ? `hat von Term ${why} gehört` : reason[why]} und wird Follower.`
    },
    givesUp: (who, term) => `${who} hat von Term ${term} gehört und bittet nicht mehr um Stimmen.`,
    follows: (who, areMany, leader, term) => `${who} ${areMany ? 'folgen' : 'folgt'} ${leader}, Term ${term}.`,
    heartbeats: (who, deaf, later) => {
      if (deaf === '' && later === '') return `${who} sendet Heartbeats, und die anderen starten ihre Timer neu.`
      const ends = [
        deaf === '' ? '' : ` Nicht erreicht: ${deaf}.`,
        later === '' ? '' : ` Abgelehnt, weil dort ein späterer Term gilt: ${later}.`,
      ]
      return `${who} sendet Heartbeats.${ends.join('')}`
    },
  },

  log: {
    given: (who, count, edits) =>
      `${who} bekommt ${count === 1 ? 'eine Änderung' : `${count} Änderungen`}${edits === null ? '' : `: ${edits}`}.`,
    passesOn: (who, edits, leader) => `${who} schickt ${edits} an den Leader, ${leader}.`,
    drops: (who, edits) =>
      `${who} verwirft die alte, nie committete Kopie von ${edits}. Neu Gesendetes wird ein neuer Eintrag.`,
    writes: (who, edits, sends) =>
      `${who} schreibt ${edits} ins eigene Log${sends ? ' und schickt es an alle anderen' : ''}.`,
    stored: (who, areMany, edits) => `${who} ${areMany ? 'haben' : 'hat'} ${edits} gespeichert.`,
    commits: (who, entries, count) =>
      `${who} weiß, dass eine Mehrheit ${entries} gespeichert hat. Damit ${count > 1 ? 'sind sie committet und bleiben' : 'ist das committet und bleibt'}.`,
    commitsEarlier: (who, entries) =>
      `${who} weiß, dass eine Mehrheit einen Eintrag aus dem eigenen Term gespeichert hat. Er ist damit committet, und alle davor auch: ${entries}.`,
    hearsCommitted: (who, areMany, edits, count) =>
      `${who} ${areMany ? 'erfahren' : 'erfährt'}, dass ${edits} committet ${count > 1 ? 'sind' : 'ist'}.`,
  },

  actions: {
    cutLink: (one, other) => `Die Verbindung zwischen ${one} und ${other} ist getrennt.`,
    cutNetwork: (some, others) => `Das Netz ist getrennt. Auf der einen Seite: ${some}; auf der anderen: ${others}.`,
    mend: 'Das Netz ist repariert.',
    slow: (who, ms) => `Nachrichten von und an ${who} brauchen ${ms} ms länger.`,
    quick: (who) => `${who} hat wieder normales Tempo.`,
    lose: (percent) => `${percent} % aller Nachrichten gehen verloren.`,
    loseNone: 'Es gehen keine Nachrichten mehr verloren.',
    pause: (who) => `${who} ist pausiert: sendet und empfängt nichts.`,
    resume: (who) => `${who} macht weiter.`,
    crash: (who) => `${who} stürzt ab.`,
    leave: (who) => `${who} meldet sich ab.`,
    open: (who) => `${who} startet neu.`,
  },

  offers: {
    add: (text) => `„${text}“ hinzufügen`,
    addBoth: (one, other) => `„${one}“ und „${other}“ hinzufügen`,
    crash: (who) => `${who} abstürzen lassen`,
    cut: 'Trennen',
    mend: 'Reparieren',
    pause: (who) => `${who} schlafen lassen`,
    resume: (who) => `${who} fortsetzen`,
    open: (who) => `${who} neu starten`,
  },

  titles: {
    election: 'Wahl',
    'one-edit': 'Eine Änderung',
    'leader-gone': 'Leader-Ausfall',
    'split-vote': 'Geteilte Stimmen',
    'cut-in-two': 'Netzpartition',
    'kept-list': 'Auf einem Server',
    'log-repair': 'Log-Reparatur',
    'figure-8': 'Abbildung 8',
    membership: 'Mitgliedschaft',
    snapshot: 'Snapshot',
  },
  logRepair,
  figure8,
  membership,
  snapshot,
  questions,
  interrupted: {
    changed:
      'Der Ablauf hat sich geändert und folgt diesem Szenario vielleicht nicht mehr. Du kannst weiter zusehen oder neu beginnen.',
    free: 'Das Szenario ist zu Ende. Probier aus, was du willst: Der Begleittext sagt, was geschieht.',
    startOver: 'Neu beginnen',
  },
  election: {
    purpose:
      'Jedes Boot ist ein Tab mit einer Kopie derselben Liste. Sie wählen einen Leader, damit für alle jede Änderung gilt, in einer Reihenfolge. Am Anfang sind alle Follower.',
    timers:
      'Jeder wartet auf einen Leader, bis sein Wahl-Timeout endet: 150 bis 300 ms, jedes Mal zufällig gewählt. Der Ring um ein Boot ist die Zeit, die ihm bleibt.',
    candidate: (who, term) =>
      `Der Timer von ${who} ist zuerst abgelaufen. Als Kandidat beginnt er Term ${term}, mit einer Stimme für sich selbst und der Bitte an alle anderen um ihre.`,
    votes:
      'Ein Knoten hat je Term eine Stimme, und keine für ein Log, das älter ist als das eigene. Drei von fünf gewinnen, also hat kein Term zwei Leader.',
    leader: (who) =>
      `${who} führt. Eine AppendEntries-Nachricht mit dem ersten Eintrag sagt es den anderen. Spätere ohne Einträge sind die Heartbeats.`,
    heartbeats:
      'Wer einen Heartbeat empfängt, startet den eigenen Timer neu. Solange sie rechtzeitig kommen, wird niemand sonst Kandidat.',
  },
  oneEdit: {
    add: 'Alle Änderungen gehen über den Leader. Füge bei einem Follower einen Eintrag hinzu.',
    sends: (who, leader) =>
      `${who} ist Follower und schreibt von sich aus nichts ins Log. Die Änderung geht an den Leader, ${leader}.`,
    written: (who) => `${who} hat ihn ins Log geschrieben. Er ist noch nicht committet: Die Zelle ist schraffiert.`,
    committed: (who) =>
      `${who} schrieb ihn und weiß, dass eine Mehrheit ihn hat. Damit ist er committet: Er bleibt, wer auch immer führt. ${who} sagt es den anderen.`,
    known: 'Jeder Knoten weiß, dass er committet ist. Jetzt steht er auf jeder Liste.',
  },
  leaderGone: {
    stop: (who) => `${who} führt, solange die anderen die Heartbeats empfangen. Halte das an.`,
    farewell: (who) =>
      `${who} hat sich abgemeldet und einen Nachfolger benannt. Dieser Knoten muss nicht auf seinen Timer warten.`,
    silence: 'Die anderen empfangen keine Heartbeats, also startet nichts ihre Timer neu. Einer wird ablaufen.',
    asks: (who, term) =>
      `${who} bittet um Stimmen, Term ${term}. Nötig sind weiter drei von fünf: Der fehlende Knoten zählt mit.`,
    bringBack: (who, term, old) => `${who} führt in Term ${term}. Hol ${old} zurück.`,
    follows: (who) =>
      `${who} ist jetzt Follower und bekommt, was fehlt. Fünf Knoten arbeiten weiter, solange drei verbunden sind.`,
  },
  splitVote: {
    together: 'Vier Knoten: Eine Mehrheit sind drei. Zwei Timer laufen gleich zusammen ab.',
    both: 'Beide bitten um Stimmen. Ein Knoten hat in jedem Term eine Stimme und gibt sie dem Kandidaten, der zuerst fragt.',
    nobody:
      'Zwei Stimmen für jeden, und mehr gibt es in diesem Term nicht: Niemand gewinnt. Sie warten auf neue, zufällige Timeouts.',
    won: (who, term) =>
      `${who} war diesmal schneller und führt in Term ${term}. Timeouts sind zufällig, damit das selten lange dauert.`,
  },
  cutInTwo: {
    cut: 'Trenne das Netz: der Leader und ein Follower hier, drei dort.',
    silence: (others, old) => `${others} empfangen keine Heartbeats von ${old}. Einer ihrer Timer wird ablaufen.`,
    twoLeaders: 'Zwei Leader in verschiedenen Terms. Füge auf jeder Seite einen Eintrag hinzu.',
    onlyOne: (agreed, waiting) =>
      `„${agreed}“ ist committet: Eine Mehrheit von fünf hat es gespeichert. „${waiting}“ nicht: 2 von 5 sind keine Mehrheit. Repariere das Netz.`,
    laterTerm: (old) =>
      `${old} hat von einem späteren Term gehört und ist jetzt Follower. Das Log muss zu dem des neuen Leaders passen.`,
    rolledBack: (text) =>
      `Der alte Eintrag für „${text}“ war nie committet und wurde zurückgenommen. Sein Tab schickt die Änderung noch einmal, als neuen Eintrag.`,
    onEveryList: 'Beide stehen auf jeder Liste, einmal und in derselben Reihenfolge.',
  },
  keptList: {
    leads: (server, phone) =>
      `${server}, der Leuchtturm, ist ein Server: immer an, und er führt. Die Boote sind Handys. Lass ${phone} einschlafen.`,
    noVote: (phone, next) =>
      `Ein Handy, das schläft, hat keine Stimme. Also wartet niemand auf ${phone}. Lass auch ${next} einschlafen.`,
    add: (phone) => `Nur ${phone} ist noch wach. Füge dort einen Eintrag hinzu.`,
    agreed: (text) => `„${text}“ gilt trotzdem, denn der Server hat es gespeichert. Weck die Handys.`,
    woken: 'Die Handys sind wach und haben es auch.',
  },
}

const ENTRY = {
  noop: 'der erste Eintrag seines Leaders',
  configuration: 'die Mitgliederliste',
  level: 'die Version, die alle Tabs verstehen',
  checksum: 'eine Prüfsumme',
  command: '',
} as const
const nodes = (n: number): string => (n === 1 ? 'Ein Knoten' : `${n} Knoten`)

export const de: VisualizerTexts = {
  narration,
  inspector,
  reasons,
  viewer: {
    back: 'Zurück',
    play: 'Start',
    stop: 'Stopp',
    next: 'Weiter',
    tools: 'Tools',
    shownAs: 'Darstellung',
    picture: 'Grafik',
    text: 'Text',
    now: 'Jetzt',
    clock: 'Uhr',
    fullSpeed: 'volles Tempo',
    moment: 'Wiedergabeposition',
    viewer: 'Ansicht',
    mesh: 'Netz',
    logs: 'Logs',
    timeline: 'Zeitachse',
    sentences: 'Ereignisse',
  },
  real: {
    cluster: 'Cluster',
    close: 'Cluster schließen',
    election: 'Letzte Wahl',
    beside: 'Neben der Liste zeigen',
    save: 'Aufnahme speichern',
    saved: 'Aufnahme eines Clusters',
    adopted: (host) => `Geschlossen; ${host} führt seinen Knoten aus`,
    earlier: 'Änderungen vor dem Öffnen dieser Ansicht haben keinen Zeitstempel.',
    practiceOnly: 'Die Werkzeuge wirken nur in der Übung, damit sie keine echte Liste stören.',
    practice: 'Übung öffnen',
    practiceList: 'Übungsliste erstellen',
    nameOfPractice: 'Übung',
    practiceListHelp:
      'Das ist eine Übungsliste: Öffne sie in mehreren Tabs, und was du hier tust, geschieht dort. Zum Abstürzen schließe einen Tab.',
  },
  roles: {
    follower: 'Follower',
    candidate: 'Kandidat',
    leader: 'Leader',
    learner: 'Learner',
    gone: 'Weg',
    paused: 'Pause',
    unknown: 'Unbekannt',
  },
  status: {
    after: (role, more) => `${role}, ${more}`,
    preVote: (term) => `Pre-Vote, Term ${term}`,
    term: (term) => `Term ${term}`,
    noVote: 'ohne Stimme',
    votedFor: (name) => `Stimme für ${name}`,
    left: (ms) => `noch ${ms} ms`,
  },
  outline: {
    leads: (name, term) => `${name} führt in Term ${term}.`,
    campaigns: (name, term, votes, voters) =>
      `${name} kandidiert in Term ${term} und hat ${votes} von ${voters} Stimmen.`,
    noLeader: 'Es gibt keinen Leader.',
    nobody: 'Noch ist niemand da.',
    count: (n) => `${nodes(n)}.`,
    followers: (n, term) => `${nodes(n)} ${n === 1 ? 'ist' : 'sind'} Follower in Term ${term}.`,
  },
  edits: {
    committed: '✓ committet',
    waits: 'noch keine Antwort',
    entry: (index, term, kind, text, stored, of, isCommitted) => {
      const what = text === '' ? ENTRY[kind] : `„${text}“`
      return `Eintrag ${index}, Term ${term}${what === '' ? '' : `: ${what}`}. In ${stored} von ${of} Logs, ${isCommitted ? 'committet' : 'hier noch nicht committet'}`
    },
    side: (there, of, can) => `${there} von ${of} ${can ? 'können committen' : 'können es nicht'}`,
  },
  table: {
    name: 'Name',
    role: 'Rolle',
    term: 'Term',
    log: 'Log',
    commit: 'Commit',
    cut: 'getrennt',
    entry: 'Eintrag mit seinem Term',
    open: 'nicht committet',
    committed: 'bis hier committet',
    early: 'Frühere Einträge',
  },
  tools: {
    toolbar: 'Werkzeuge',
    hint: 'Wähle Boote, dann ein Werkzeug',
    partition: 'Netz trennen',
    cut: 'Link trennen',
    pause: 'Pause',
    resume: 'Weiter',
    slow: 'Bremsen',
    normalSpeed: 'Normaltempo',
    crash: 'Absturz',
    restart: 'Neu starten',
    leave: 'Verlassen',
    add: 'Neuer Eintrag',
    dropMessages: 'Paketverlust',
    stopDropping: 'Kein Verlust',
    repairAll: 'Alles reparieren',
  },
  legend: {
    preVoteRequest: 'Pre-Vote-Anfrage',
    yes: 'Ja',
    no: 'Nein',
    voteRequest: 'Stimmanfrage',
    granted: 'erteilt',
    denied: 'abgelehnt',
    heartbeat: 'Heartbeat',
    entries: 'Einträge',
    response: 'Antwort',
    edit: 'Änderung',
    other: 'andere Nachricht',
    lost: 'verloren',
  },
  marks: {
    cut: 'getrennt',
    mend: 'repariert',
    pause: 'Pause',
    crash: 'Absturz',
    leave: 'gegangen',
    open: 'Neustart',
    slow: 'langsam',
    lose: 'Verluste',
  },
  guide: {
    practice: 'Übung',
    soon: 'Fünf Tabs werden geöffnet…',
    close: 'Übung schließen',
    scenario: 'Szenario',
    scenarios: 'Szenarien',
    others: (title) => `${title}: andere Szenarien`,
    ownTabs:
      'Jetzt mit eigenen Tabs: Öffne eine Liste in fünf davon, drück auf die Boote darüber, und schließ den Tab des Leaders.',
    fullSpeed: 'Volles Tempo',
    rules: 'Regeln:',
    paper: 'Raft-Paper',
    ours: 'Echte Tabs',
    aboutPaper: 'Ein Knoten, dessen Timer abläuft, bittet sofort um Stimmen.',
    aboutOurs:
      'Ein Knoten fragt erst, ob er gewinnen könnte, und wartet kürzer, wenn er erfährt, dass der Leader weg ist.',
  },
  files: {
    save: 'Aufnahme speichern',
    open: 'Aufnahme öffnen…',
    saved: 'Aufnahme der Übung',
    recording: 'Aufnahme',
    back: 'Zurück zur Übung',
    about: (n, time) =>
      `Eine Aufnahme von ${n} Knoten, ${time} lang. Geh Schritt für Schritt durch, oder zieh an der Zeitachse.`,
  },
}
