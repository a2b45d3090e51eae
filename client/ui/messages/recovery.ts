/** The page's texts about missing devices, going on without them, and their return. */
import type { DeviceBack, ShownConflict, Offer, OwnCopy, Millis, Person, Tab } from '../../view.ts'
import { textsOf } from '../../i18n/language.svelte.ts'
import { listed, nameOf, sentences, since, when, WORDS } from './general.ts'
import { TAKING } from './taking.ts'
import { theirs } from './user-text.ts'

export const GO_ON = textsOf('goingOn')
const MISSING = textsOf('missing')
const BACK = textsOf('back')
const OTHER_COPY = textsOf('otherCopy')
const NOTICES = textsOf('notices')
const PEOPLE = textsOf('people')

/** Longer names do not fit in the text under the title, which has two lines on a phone. */
const NAMES_MAX = 26
/** After the words about the own copy. */
const SHORT_NAMES_MAX = 10

/** "Ben’s phone", or "Ben" if the device is unknown. A server has a name of its own. */
export function nameOfDevice({ person, device, mine }: Pick<Tab, 'person' | 'device' | 'mine'>): string {
  return mine ? MISSING.yours : ownedBy(person, device)
}

export function ownedBy(person: Person, device: string | null): string {
  return device === null || device === 'server' ? nameOf(person) : PEOPLE.device(nameOf(person), device)
}

/** "Ben’s phone, Chi’s tablet and Dov", or "the others" if nobody here knows them. */
function whoIsMissing(missing: readonly Tab[]): string {
  return missing.length === 0 ? MISSING.others : listed(missing.map(nameOfDevice))
}

/** Those whom nobody here knows may be several. */
function howMany(missing: readonly Tab[]): number {
  return missing.length === 0 ? 2 : missing.length
}

/** One device is "it". People, and several devices, are "them". */
function isOneThing([first, ...more]: readonly Tab[]): boolean {
  return first !== undefined && more.length === 0 && (first.mine || first.device !== null)
}

export function goOnLabel(missing: readonly Tab[]): string {
  return MISSING.goOn(isOneThing(missing))
}

/** The question, and its consequences. */
export function goOnQuestion({ missing }: Offer): readonly [string, string] {
  const [first] = missing
  const device = first !== undefined && isOneThing(missing) ? (first.mine ? 'tab' : first.device) : null
  return [MISSING.question(whoIsMissing(missing)), MISSING.consequence(device)]
}

/** When one of them was last connected. Null if none ever was connected to this browser. */
function lastHere(missing: readonly Tab[]): Millis | null {
  const seen = missing.flatMap((tab) => tab.lastHere ?? [])
  return seen.length === 0 ? null : Math.max(...seen)
}

/** Shown by itself after a day, or if somebody is waiting. */
export function awayWords(missing: readonly Tab[], kept: number, now: Millis): readonly [string, string] {
  const who = whoIsMissing(missing)
  const last = lastHere(missing)
  return [
    last === null ? NOTICES.waitingFor(who) : MISSING.awaySince(who, howMany(missing), since(last, now)),
    sentences(kept === 0 ? '' : MISSING.editsKept(kept), MISSING.waitOrGoOn(isOneThing(missing))),
  ]
}

/** For somebody who has no copy yet. */
export function newcomerWords(missing: readonly Tab[]): readonly [string, string] {
  return [NOTICES.readAlong, MISSING.toWrite(whoIsMissing(missing), isOneThing(missing))]
}

/** In the cluster panel. */
export function missingWords(missing: readonly Tab[], kept: number, now: Millis): readonly [string, string] {
  const who = whoIsMissing(missing)
  const last = lastHere(missing)
  return [
    last === null ? MISSING.outOfTouch(who, howMany(missing)) : MISSING.lastHere(who, howMany(missing), when(last, now)),
    MISSING.goesToThem(kept, isOneThing(missing)),
  ]
}

/** Below the title while nothing can be agreed. `away`: the others, if this tab is alone. */
export function ownCopy(copy: OwnCopy | null, away: readonly Person[] | null, now: Millis): string | null {
  const asOf = copy?.asOf ?? null
  const own = asOf === null ? null : MISSING.yourCopy(when(asOf, now))
  if (away === null) return own
  return own === null ? outOfStep(away) : sentences(`${own}${WORDS.stop}`, outOfStep(away, SHORT_NAMES_MAX))
}

/** These people have the list, and are not there when this browser is. */
export function outOfStep(away: readonly Person[], max = NAMES_MAX): string {
  return MISSING.outOfStep(whomItWaitsFor(away, max), away.length)
}

/** "waits for Ben", "2 wait for Ben" */
export function waitsFor(away: readonly Person[], edits?: number): string {
  const who = whomItWaitsFor(away)
  return edits === undefined ? MISSING.waits(who) : MISSING.editsWait(edits, who)
}

function whomItWaitsFor(away: readonly Person[], max = NAMES_MAX): string {
  const letters = away.reduce((sum, { name }) => sum + name.length, 0)
  return away.length === 0 || away.length > 2 || letters > max ? MISSING.others : listed(away.map(nameOf))
}

/** `device`: the kind of device that is back. `conflicts`: how many of its changes conflict with others. */
export function backWords({ who, me, changes }: DeviceBack, device: string | null, conflicts: number): readonly [string, string] {
  const met = conflicts === 0 ? '' : BACK.met(conflicts)
  if (me) return [BACK.wentOn(device), sentences(BACK.isOnTheList, met)]
  return [
    BACK.isBack(who === null ? BACK.aDevice : ownedBy(who, device)),
    changes === 0 ? BACK.nothingNew : sentences(BACK.cameIn(changes), met),
  ]
}

/** The version that was not kept, and the label of the button that restores it. Nobody can take an item for somebody else. */
export function conflictWords(conflict: ShownConflict, device: string | null): readonly [words: string, use: string | null] {
  const isOwn = conflict.isOfOthers !== true
  switch (conflict.is) {
    case 'name':
    case 'text':
      return [isOwn ? BACK.had(device, theirs(conflict.had)) : OTHER_COPY.had(theirs(conflict.had)), GO_ON.useThat]
    case 'done':
      return [isOwn ? BACK.hadDone(device, conflict.had) : OTHER_COPY.hadDone(conflict.had), GO_ON.useThat]
    case 'place':
      return [isOwn ? BACK.hadElsewhere(device) : OTHER_COPY.hadElsewhere, BACK.moveIt]
    case 'taken':
      if (!isOwn) return [OTHER_COPY.taken, null]
      return conflict.isFree === true ? [TAKING.lostAndFree, TAKING.take] : [TAKING.lost, TAKING.takeOver]
    case 'deleted':
      return [isOwn ? BACK.youDeleted : OTHER_COPY.deleted, BACK.deleteIt]
    case 'gone':
      return [isOwn ? BACK.somebodyDeleted(theirs(conflict.had)) : OTHER_COPY.had(theirs(conflict.had)), WORDS.addAgain]
  }
}
