/** The texts of the snapshot scenario in German. */
import type { snapshot as english } from './en.ts'

export const snapshot: typeof english = {
  crash: (who) =>
    `Ein Log kann nicht ewig wachsen, also verwerfen Knoten alte Einträge. Und wenn ein anderer sie noch braucht? Lass ${who} abstürzen.`,
  away: (who, index) =>
    `${who} ist weg, das Log dort endet bei Eintrag ${index}. Füge drei Dinge hinzu, dann kürzt der Leader sein Log. Das geschieht hier viel früher als in echten Tabs.`,
  addButton: 'Mehrere hinzufügen',
  compacted: (leader, index) =>
    `${leader} hat alle Einträge bis ${index} durch einen Snapshot ersetzt: die Liste, wie sie danach war. Füge noch etwas hinzu.`,
  restart: (who, needed, leader, first) =>
    `${who} braucht als Nächstes Eintrag ${needed}, aber das Log von ${leader} beginnt jetzt bei ${first}. Hol ${who} zurück.`,
  question: (who) => `Wie holt ${who} auf?`,
  answers: {
    entries: 'Eintrag für Eintrag',
    nothing: 'Gar nicht',
    snapshot: 'Snapshot, dann Einträge',
  },
  sends: (leader, index) =>
    `${leader} kann verworfene Einträge nicht senden und sendet deshalb InstallSnapshot. Der Snapshot steht für alle Einträge bis lastIncludedIndex, ${index}.`,
  installed: (who, index) =>
    `${who} hat Log und Liste durch den Snapshot ersetzt. Der commitIndex springt auf ${index}, denn ein Snapshot enthält nur committete Einträge.`,
  caughtUp: (who) =>
    `${who} hat aufgeholt. Einträge nach dem Snapshot kommen in gewöhnlichen AppendEntries-Nachrichten.`,

  takes: (who, index) => `${who} erstellt einen Snapshot bis Eintrag ${index}.`,
  asks: (who, to) => `${who} fragt, wie viel vom Snapshot ${to} schon hat.`,
  transfers: (who, to) => `${who} sendet den Snapshot an ${to}.`,
  installs: (who, index) => `${who} installiert den Snapshot bis Eintrag ${index}.`,
  label: 'Snapshot',
  covers: (index) => `Ein Snapshot ersetzt alle Einträge bis ${index}`,
}
