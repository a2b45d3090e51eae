/** The text of each notice. */
import type { GoingOnNotice, Millis, Notice, Person } from '../../view.ts'
import { textsOf } from '../../i18n/language.svelte.ts'
import { isKnown } from '../list/offline-status.ts'
import { listed, named, nameOf, sentences, WORDS } from './general.ts'
import { awayWords, backWords, nameOfDevice, newcomerWords } from './recovery.ts'
import { obstacleWords } from './ice-problems.ts'
import { theirs } from './user-text.ts'

type ShownNotice = Notice | GoingOnNotice
type NoticeWords = {
  readonly [is in ShownNotice['is']]: (notice: Extract<ShownNotice, { is: is }>, now: Millis) => readonly [string, string]
}

const SAYS = textsOf('notices')

const NOTICES: NoticeWords = {
  stopped: ({ lend }) => [SAYS.stopped, sentences(SAYS.doesNotAddUp, lend ? SAYS.othersAreFine : '')],
  'no-room': ({ lacks }) => [SAYS.noRoom, SAYS.noRoomFor[lacks]],
  'too-old': () => SAYS.tooOld,
  lab: ({ by }) => SAYS.lab(nameOf({ name: by })),
  'too-few': ({ missing, kept, whom: tabs }) => {
    const areKnown = tabs.length > 0 && tabs.every(isKnown)
    if (!areKnown) return [SAYS.waitingForMore(missing), sentences(whereEditsAre(kept === null), SAYS.askThem)]
    const people = tabs.map(({ person }) => person)
    return [SAYS.waitingFor(whom(people, missing, tabs.map(nameOfDevice))), kept === null ? SAYS.held : SAYS.keptUntil(kept)]
  },
  'read-along': ({ missing, needed }) => [SAYS.readAlong, SAYS.toWrite(whom(missing, needed))],
  newcomer: ({ missing }) => newcomerWords(missing),
  'go-on': ({ missing, kept }, now) => awayWords(missing, kept, now),
  back: ({ back, device, conflicts }) => backWords(back, device, conflicts),
  apart: ({ unstored, obstacle }) => [
    WORDS.apart,
    sentences(obstacle === undefined ? SAYS.theLongWay : obstacleWords(obstacle), whereEditsAre(unstored)),
  ],
  'no-links': ({ unstored }) => [WORDS.noLinks, sentences(whereEditsAre(unstored), SAYS.noWebRtc)],
  guest: () => SAYS.guest,
  'no-storage': () => SAYS.noStorage,
  'private-window': () => SAYS.privateWindow,
  'no-introductions': ({ others }) => [SAYS.noIntroductions, SAYS.goOnAsUsual(others + 1)],
  newer: () => SAYS.newer,
  'own-tabs': (notice) => {
    if (notice.step === 'open') return SAYS.ownTabs.open(notice.more)
    if (notice.step === 'close') return SAYS.ownTabs.close(notice.isThis)
    return SAYS.ownTabs[notice.step]
  },
  twin: () => SAYS.twin,
  opened: ({ me, by }) => {
    const [youAreOnIt, calledSo] = SAYS.opened(theirs(me.name))
    return [by === null ? youAreOnIt : SAYS.isHereToo(nameOf(by)), calledSo]
  },
}

const whereEditsAre = (isOnlyHeld = false): string => (isOnlyHeld ? SAYS.held : SAYS.kept)

/** "Ben", "Ben and Chi", "Ben, Chi or Dov", "two tabs of Ben, Chi and Dov". `names`: what to call each of them. */
function whom(people: readonly Person[], needed: number, names = people.map(nameOf)): string {
  if (needed >= people.length) return listed(names)
  if (new Set(people.map(({ id }) => id)).size === 1) return named(people)
  return needed === 1 ? listed(names, 'or') : SAYS.tabsOf(needed, named(people))
}

/** The bold line of a notice, and its sentence. */
export function noticeWords(notice: ShownNotice, now: Millis): readonly [string, string] {
  // The table has an entry for each kind of notice, but TypeScript cannot match the two.
  return (NOTICES[notice.is] as (notice: ShownNotice, now: Millis) => readonly [string, string])(notice, now)
}
