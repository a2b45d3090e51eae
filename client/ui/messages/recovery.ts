/** UI texts about missing devices, forcing a new cluster without them, and reconciling when they return. */
import type { DeviceBack, ShownConflict, Offer, OwnCopy, Millis, Person, Tab } from '../../view.ts'
import { textsOf } from '../../i18n/language.svelte.ts'
import { listNames, nameOf, sentences, since, when, GENERAL } from './general.ts'
import { TAKING } from './taking.ts'
import { isolate } from './user-text.ts'

export const RECOVERY = textsOf('recovery')
const MISSING = textsOf('missing')
const BACK = textsOf('back')
const OTHER_COPY = textsOf('otherCopy')
const NOTICES = textsOf('notices')
const PEOPLE = textsOf('people')
const SERVER = textsOf('server')
const SERVER_COPY = textsOf('serverCopy')

/** The most name characters that fit below the title, where a phone has two lines. */
const NAMES_MAX = 26
/** The lower limit for names that follow the "Your copy from …" sentence. */
const SHORT_NAMES_MAX = 10

/** "Ben’s phone", or "Ben" if the device is unknown. A keeper is shown by its name alone. */
export function nameOfDevice({ person, device, mine }: Pick<Tab, 'person' | 'device' | 'mine'>): string {
  return mine ? MISSING.yours : ownedBy(person, device)
}

function ownedBy(person: Person, device: string | null): string {
  return device === null || device === 'server' ? nameOf(person) : PEOPLE.device(nameOf(person), device)
}

/** "Ben’s phone, Chi’s tablet and Dov", or "the others" if the missing members are unknown. */
function whoIsMissing(missing: readonly Tab[]): string {
  return missing.length === 0 ? MISSING.others : listNames(missing.map(nameOfDevice))
}

/** The count for choosing a plural form. Unknown members are treated as several. */
function pluralCount(missing: readonly Tab[]): number {
  return missing.length === 0 ? 2 : missing.length
}

/** Whether to refer to the missing as "it" (one device) rather than "them" (a person, or several devices). */
function isSingleDevice([first, ...more]: readonly Tab[]): boolean {
  return first !== undefined && more.length === 0 && (first.mine || first.device !== null)
}

export function forceClusterLabel(missing: readonly Tab[]): string {
  return MISSING.goOn(isSingleDevice(missing))
}

/** The title and text of the dialog that confirms forcing a new cluster. After a Stop, the keeper does not return. */
export function forceClusterQuestion({ missing }: Offer, isStopped = false): readonly [string, string] {
  if (isStopped) return [SERVER.goOnQuestion, SERVER.goOnConsequence]
  const [first] = missing
  const device = first !== undefined && isSingleDevice(missing) ? (first.mine ? 'tab' : first.device) : null
  return [MISSING.question(whoIsMissing(missing)), MISSING.consequence(device)]
}

/** When any of the missing tabs was last connected. Null if none ever was connected to this browser. */
function lastHere(missing: readonly Tab[]): Millis | null {
  const seen = missing.flatMap((tab) => tab.lastHere ?? [])
  return seen.length === 0 ? null : Math.max(...seen)
}

/** The notice that offers to force a new cluster. It appears unprompted after a day, or when a user is waiting. */
export function awayTexts(missing: readonly Tab[], pendingEdits: number, now: Millis): readonly [string, string] {
  const who = whoIsMissing(missing)
  const last = lastHere(missing)
  return [
    last === null ? NOTICES.waitingFor(who) : MISSING.awaySince(who, pluralCount(missing), since(last, now)),
    sentences(pendingEdits === 0 ? '' : MISSING.editsKept(pendingEdits), MISSING.waitOrGoOn(isSingleDevice(missing))),
  ]
}

/** The texts of the cluster panel's card about missing devices. */
export function missingTexts(missing: readonly Tab[], pendingEdits: number, now: Millis): readonly [string, string] {
  const who = whoIsMissing(missing)
  const last = lastHere(missing)
  return [
    last === null
      ? MISSING.disconnected(who, pluralCount(missing))
      : MISSING.lastSeen(who, pluralCount(missing), when(last, now)),
    MISSING.goesToThem(pendingEdits, isSingleDevice(missing)),
  ]
}

/** The line below the title while nothing can be committed. `away`: the other users, if this tab is offline. */
export function ownCopyText(copy: OwnCopy | null, away: readonly Person[] | null, now: Millis): string | null {
  const asOf = copy?.asOf ?? null
  const own = asOf === null ? null : MISSING.yourCopy(when(asOf, now))
  if (away === null) return own
  return own === null
    ? newerChangesText(away)
    : sentences(`${own}${GENERAL.stop}`, newerChangesText(away, SHORT_NAMES_MAX))
}

/**
 * Warns that these users, who are not online when this browser is, may have newer changes. A server cannot be asked to
 * open the list.
 */
export function newerChangesText(away: readonly Person[], max = NAMES_MAX): string {
  const users = away.filter(({ isServer }) => isServer !== true)
  if (users.length === 0 && away.length > 0) return SERVER_COPY.notConnected
  return MISSING.mayHaveNewer(whomItWaitsFor(users, max), users.length)
}

/** "waits for Ben", "2 wait for Ben" */
export function waitsFor(away: readonly Person[], edits?: number): string {
  if (away.length > 0 && away.every(({ isServer }) => isServer === true)) {
    return edits === undefined ? SERVER_COPY.waits : SERVER_COPY.editsWait(edits)
  }
  const who = whomItWaitsFor(away)
  return edits === undefined ? MISSING.waits(who) : MISSING.editsWait(edits, who)
}

function whomItWaitsFor(away: readonly Person[], max = NAMES_MAX): string {
  const letters = away.reduce((sum, { name }) => sum + name.length, 0)
  return away.length === 0 || away.length > 2 || letters > max ? MISSING.others : listNames(away.map(nameOf))
}

/**
 * The notice after reconciliation. `device`: the type of device that returned. `conflicts`: how many of its changes
 * conflict.
 */
export function deviceBackTexts(
  { who, me, changes }: DeviceBack,
  device: string | null,
  conflicts: number,
): readonly [string, string] {
  const conflictSummary = conflicts === 0 ? '' : BACK.conflicts(conflicts)
  if (me) return [BACK.wentOn(device), sentences(BACK.allMerged, conflictSummary)]
  return [
    BACK.isBack(who === null ? BACK.aDevice : ownedBy(who, device)),
    changes === 0 ? BACK.nothingNew : sentences(BACK.merged(changes), conflictSummary),
  ]
}

/**
 * Describes the version that lost a conflict, and labels the button that restores it. Another user's take has no
 * button, since a user can only take items for themselves.
 */
export function conflictTexts(
  conflict: ShownConflict,
  device: string | null,
): readonly [text: string, use: string | null] {
  const isOwn = conflict.isOfOthers !== true
  const useVersion = isOwn ? RECOVERY.useMine : RECOVERY.useOther
  switch (conflict.is) {
    case 'name':
    case 'text':
      return [isOwn ? BACK.had(device, isolate(conflict.had)) : OTHER_COPY.had(isolate(conflict.had)), useVersion]
    case 'done':
      return [isOwn ? BACK.hadDone(device, conflict.had) : OTHER_COPY.hadDone(conflict.had), useVersion]
    case 'heading':
      return [isOwn ? BACK.hadHeading(device, conflict.had) : OTHER_COPY.hadHeading(conflict.had), useVersion]
    case 'place':
      return [isOwn ? BACK.hadElsewhere(device) : OTHER_COPY.hadElsewhere, BACK.moveIt]
    case 'taken':
      if (!isOwn) return [OTHER_COPY.taken, null]
      return conflict.isFree === true ? [TAKING.lostAndFree, TAKING.take] : [TAKING.lost, TAKING.takeOver]
    case 'deleted':
      return [isOwn ? BACK.youDeleted : OTHER_COPY.deleted, BACK.deleteIt]
    case 'gone':
      return [
        isOwn ? BACK.somebodyDeleted(isolate(conflict.had)) : OTHER_COPY.had(isolate(conflict.had)),
        GENERAL.addAgain,
      ]
  }
}

/** Labels the button that dismisses a conflict. A deleted item or a lost take has no version to keep. */
export function keepLabel({ is }: ShownConflict): string {
  return is === 'gone' || is === 'taken' ? GENERAL.acknowledge : RECOVERY.keepThis
}
