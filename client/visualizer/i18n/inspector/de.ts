/** The inspector’s texts in German. */
import type * as english from './en.ts'

export const inspector: typeof english.inspector = {
  title: 'Inspektor',
  close: 'Inspektor schließen',
  shows: (name) => `Der Inspektor zeigt ${name}.`,
  messages: 'Nachrichten',
  allMessages: 'Alle Nachrichten',
  noMessages: 'Noch keine Nachrichten.',
  inFlight: 'Unterwegs',
  delivered: 'Zugestellt',
  lost: 'Nicht zugestellt',
  unknown: 'Ankunft nicht aufgezeichnet',
  notSent: 'Noch nicht gesendet',
  route: (from, to) => `${from} an ${to}`,
  onArrival: (sentence) => `Bei Ankunft: ${sentence}`,
  withheld: 'Das Ergebnis steht nach der Frage hier.',
  timer: 'Wahl-Timer',
  noTimer: 'läuft nicht',
  lastKnown: 'Das sind die zuletzt aufgezeichneten Werte.',
  unknownNode: 'Die Aufzeichnung zeigt den Zustand dieses Knotens zu diesem Zeitpunkt nicht.',
  entry: (index, term) => `Index ${index}, Term ${term}`,
  more: (count) => `${count} weitere`,
  bytes: (count) => `${count} Bytes`,
}

export const reasons: typeof english.reasons = {
  lost: (who) => `Diese Nachricht erreicht ${who} in der Aufzeichnung nicht.`,
  unknown: (who) => `Die Aufzeichnung zeigt nicht, warum ${who} sie annimmt oder ablehnt.`,
  staleTerm: (who, term) => `${who} lehnt ab, weil der eigene currentTerm schon ${term} ist.`,
  granted: (who) =>
    `${who} gibt die Stimme: Sie ging in diesem Term an niemand anderen, und das Log des Kandidaten ist mindestens so aktuell wie das eigene.`,
  wouldGrant: (who) =>
    `${who} würde für den Absender stimmen, dessen Log mindestens so aktuell ist wie das eigene; ein Pre-Vote verspricht nichts.`,
  alreadyVoted: (who, other) => `${who} verweigert die Stimme, weil sie in diesem Term schon an ${other} ging.`,
  logBehind: (who, index, term) =>
    `${who} verweigert die Stimme, weil das eigene Log aktueller ist: Es endet bei Index ${index} mit Term ${term}.`,
  hasLeader: (who) => `${who} gibt die Stimme nicht, weil es aus eigener Sicht noch einen Leader gibt.`,
  noEntry: (who, index, last) =>
    `${who} lehnt ab: Das eigene Log endet bei Index ${last}, hat also keinen Eintrag bei prevLogIndex ${index}.`,
  otherTerm: (who, index, term) =>
    `${who} lehnt ab: Der eigene Eintrag bei Index ${index} hat Term ${term}, nicht prevLogTerm.`,
  heartbeat: (who) => `${who} nimmt den Heartbeat an, weil das eigene Log bei prevLogIndex übereinstimmt.`,
  appended: (who, index) =>
    `${who} nimmt an, weil das eigene Log bei prevLogIndex übereinstimmt, und hängt die Einträge bis Index ${index} an.`,
  proposed: (who, index) => `${who} ist Leader und hängt die Befehle deshalb bis Index ${index} an das Log an.`,
  overwrote: (who, index) =>
    `${who} nimmt an, weil das eigene Log bei prevLogIndex übereinstimmt, und ersetzt die widersprechenden Einträge ab Index ${index} durch die des Leaders.`,
  hadEntries: (who) => `${who} nimmt an und hat diese Einträge schon.`,
  snapshotInstalled: (who, index) =>
    `${who} fehlt der Eintrag des Leaders bei Index ${index}, deshalb ersetzt der Snapshot Log und Zustand.`,
  snapshotNotNeeded: (who) => `${who} braucht den Snapshot nicht, weil dessen letzter Eintrag schon vorliegt.`,
  snapshotIncomplete: (who, bytes) => `${who} hat ${bytes} Bytes des Snapshots und wartet auf den Rest.`,
  snapshotContinues: (who, bytes) => `${who} erfährt, dass der Follower ${bytes} Bytes des Snapshots hat.`,
  steppedDown: (who, term) => `${who} erfährt vom späteren Term ${term}, übernimmt ihn und ist jetzt Follower.`,
  outdated: (who) => `${who} ignoriert die Antwort, weil die Anfrage dazu überholt ist.`,
  voteRefused: (who) => `${who} bekommt keine Stimme, weil voteGranted false ist.`,
  voteCounted: (who, votes, needed) => `${who} hat jetzt ${votes} der ${needed} Stimmen, die eine Mehrheit ergeben.`,
  elected: (who, votes) => `${who} hat jetzt mit ${votes} Stimmen die Mehrheit und wird Leader.`,
  preVoteWon: (who, votes) => `${who} hat jetzt mit ${votes} Pre-Votes die Mehrheit und beginnt eine Wahl.`,
  matched: (who, index) =>
    `${who} erhöht den matchIndex dieses Followers auf ${index}, weil er das Log bis dahin gespeichert hat.`,
  committed: (who, index, commit) =>
    `${who} erhöht den matchIndex dieses Followers auf ${index} und commitIndex auf ${commit}: Eine Mehrheit hat diesen Eintrag des aktuellen Terms.`,
  earlierTerm: (who, index, term) =>
    `${who} weiß, dass eine Mehrheit Eintrag ${index} hat, committet ihn aber nicht: Er stammt aus Term ${term}, und ein Leader zählt Kopien nur für Einträge des eigenen Terms.`,
  confirmed: (who, index) =>
    `${who} weiß schon, dass das Log dieses Followers bis Index ${index} übereinstimmt; die Antwort zeigt nur, dass er läuft.`,
  steppedBack: (who, index) =>
    `Das Log des Followers stimmte nicht überein, deshalb setzt ${who} dessen nextIndex auf ${index} und versucht es erneut.`,
  rejectionIgnored: (who) =>
    `${who} geht nicht zurück, weil Einträge oder ein Snapshot schon zu diesem Follower unterwegs sind.`,
  refused: (who) => `${who} kann diese Anfrage nicht erfüllen und antwortet mit einer Ablehnung.`,
  campaigned: (who) => `${who} beginnt sofort eine Wahl, weil der Leader dazu auffordert.`,
  received: (who) =>
    `${who} empfängt sie; das Paper hat keine Regel, nach der diese Nachricht angenommen oder abgelehnt wird.`,
}
