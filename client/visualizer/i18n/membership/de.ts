/** The texts of the membership scenario in German. */
import type { membership as english } from './en.ts'

export const membership: typeof english = {
  open: (majority, voters, who) =>
    `Drei Tabs stimmen ab, die Mehrheit ist also ${majority} von ${voters}. Öffne die Liste in einem vierten Tab, ${who}.`,
  openButton: (who) => `${who} öffnen`,
  notMember: (who) =>
    `${who} hat ein leeres Log und ist noch kein Mitglied. Die Mitgliederliste, Konfiguration genannt, ändert sich nur durch einen Eintrag im Log.`,
  learner: (who, majority, voters) =>
    `Der Leader hat ${who} als Learner aufgenommen: mit Einträgen, aber ohne Stimme. Die Mehrheit ist ${majority} von ${voters}, also wartet kein Commit, bis ${who} aufholt.`,
  caughtUp: (who) =>
    `${who} hat aufgeholt. Als Nächstes hängt der Leader eine Konfiguration an, die ${who} eine Stimme gibt.`,
  question: 'Wie viele Knoten müssen diesen Eintrag für den Commit speichern?',
  someOf: (some, of) => `${some} von ${of}`,
  appended: (majority, voters) =>
    `Eine Konfiguration gilt ab dem Anhängen, nicht erst ab dem Commit: Schon dieser Eintrag braucht ${majority} von ${voters}. Die nächste Änderung muss auf diesen Commit warten.`,
  leave: (who, leaver) => `Die Änderung ist committet, und ${who} stimmt mit ab. Lass jetzt ${leaver} gehen.`,
  leaveButton: (who) => `${who} gehen lassen`,
  removed: (who, majority, voters) =>
    `${who} ist entfernt, die Mehrheit ist ${majority} von ${voters}. Es ändert sich immer nur eine Stimme, also überschneiden sich alte und neue Mehrheiten, und kein Term hat zwei Leader.`,

  opens: (who) => `${who} öffnet die Liste zum ersten Mal.`,
  appends: (who, majority, voters) =>
    `${who} hängt eine neue Mitgliederliste an, in der die Mehrheit ${majority} von ${voters} ist.`,
  joining: 'Tritt bei',
  openedMark: 'geöffnet',
}
