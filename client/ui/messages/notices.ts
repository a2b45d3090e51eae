/** The text of each notice. */
import type { Millis, Person } from '../../view.ts'
import { textsOf } from '../../i18n/language.svelte.ts'
import type { ShownNotice } from '../list/notices.ts'
import { isKnown } from '../list/offline-status.ts'
import { authorName, listNames, listUsers, nameOf, sentences, GENERAL } from './general.ts'
import { awayTexts, deviceBackTexts, nameOfDevice } from './recovery.ts'
import { iceProblemText } from './ice-problems.ts'
import { isolate } from './user-text.ts'

type NoticeFormatters = {
  readonly [is in ShownNotice['is']]: (
    notice: Extract<ShownNotice, { is: is }>,
    now: Millis,
  ) => readonly [string, string]
}

const TEXTS = textsOf('notices')
const SIGN_IN = textsOf('signIn')
const SERVER = textsOf('server')
const MOVED = textsOf('moved')
const REPLACE_LINK = textsOf('replaceLink')
const OLD_CHANGES = textsOf('oldChanges')

const NOTICES: NoticeFormatters = {
  replaced: ({ by, wasLate }) => [
    by === null ? REPLACE_LINK.replaced : REPLACE_LINK.replacedBy(nameOf(by)),
    sentences(wasLate ? REPLACE_LINK.tooLate : '', REPLACE_LINK.readOnly),
  ],
  'new-link': ({ edits }) => [REPLACE_LINK.moved, edits > 0 ? REPLACE_LINK.carried(edits) : REPLACE_LINK.oldIsDead],
  'old-changes': ({ by }) => [
    OLD_CHANGES.title,
    OLD_CHANGES.by(by.every((one) => one !== null) ? listUsers(by) : listNames(by.map(authorName))),
  ],
  stopped: ({ canRefetch, byStorage }) => [
    TEXTS.stopped,
    sentences(
      byStorage === true ? TEXTS.dataDeleted : TEXTS.copyDamaged,
      canRefetch ? TEXTS.freshCopyAvailable : TEXTS.saveAndReload,
    ),
  ],
  'storage-full': ({ lacks, isStopped }) => [
    TEXTS.storageFull,
    sentences(TEXTS.storageFullFor[lacks], isStopped === true ? TEXTS.saveAndReload : ''),
  ],
  'other-tab': () => [GENERAL.otherTab, GENERAL.otherTabMore],
  'too-old': () => TEXTS.tooOld,
  'sign-in': ({ unstored }) => [SIGN_IN.title, whereEditsAre(unstored)],
  moved: ({ to, unstored }) => [MOVED.title(isolate(new URL(to).host)), unstored === true ? '' : TEXTS.kept],
  'injected-fault': ({ by }) => TEXTS.injectedFault(nameOf({ name: by })),
  'keeper-lost': ({ problem, keep, isLinkKnown }) => {
    const whoReads = keep !== 'encrypted' ? 'canRead' : isLinkKnown === true ? 'linkKnown' : 'storedEncrypted'
    return [SERVER.lacksList, sentences(SERVER[problem ?? 'keepAgain'], SERVER[whoReads])]
  },
  'keeper-stopped': ({ canGoOn }) => [SERVER.stopped, canGoOn ? SERVER.waitOrGoOn : TEXTS.askThem],
  exposed: ({ isEncrypted }) =>
    isEncrypted
      ? [SERVER.notPrivate, SERVER.linkKnown]
      : [SERVER.nowReadable, sentences(SERVER.canRead, SERVER.replaceToEncrypt)],
  'unkept-duplicate': () => [SERVER.duplicateNotKept, SERVER.onlyWhileOpen],
  'keeper-refused': ({ problem }) => [SERVER.requestFailed, SERVER[problem]],
  'no-majority': ({ missing, kept, whom: tabs }) => {
    const areKnown = tabs.length > 0 && tabs.every(isKnown)
    if (!areKnown) return [TEXTS.waitingForMore(missing), sentences(whereEditsAre(kept === null), TEXTS.askThem)]
    const people = tabs.map(({ person }) => person)
    const edits = kept === null || areServers(people) ? whereEditsAre(kept === null) : TEXTS.keptUntil(kept)
    return [TEXTS.waitingFor(whom(people, missing, tabs.map(nameOfDevice))), edits]
  },
  'force-cluster': ({ missing, kept }, now) => awayTexts(missing, kept, now),
  back: ({ back, device, conflicts }) => deviceBackTexts(back, device, conflicts),
  unreachable: ({ unstored, iceProblem }) => [
    GENERAL.unreachable,
    sentences(iceProblem === undefined ? TEXTS.tryingIndirect : iceProblemText(iceProblem), whereEditsAre(unstored)),
  ],
  'no-webrtc': ({ unstored }) => [GENERAL.noWebRtc, sentences(whereEditsAre(unstored), TEXTS.noWebRtc)],
  guest: () => TEXTS.guest,
  'no-storage': () => TEXTS.noStorage,
  'unsaved-texts': () => TEXTS.unsavedTexts,
  'private-window': () => TEXTS.privateWindow,
  'signaling-down': ({ others }) => [TEXTS.signalingDown, TEXTS.keepWorking(others + 1)],
  newer: () => TEXTS.newer,
  'own-tabs': (notice) => {
    if (notice.step === 'open') return TEXTS.ownTabs.open(notice.more)
    if (notice.step === 'close') return TEXTS.ownTabs.close(notice.isThis)
    return TEXTS.ownTabs[notice.step]
  },
  'sibling-tab': () => TEXTS.siblingTab,
  'name-prompt': ({ me, by }) => {
    const [youAreOnIt, calledSo] = TEXTS.joined(isolate(me.name))
    return [by === null ? youAreOnIt : TEXTS.isHereToo(nameOf(by)), calledSo]
  },
}

const areServers = (people: readonly Person[]): boolean => people.every(({ isServer }) => isServer === true)

const whereEditsAre = (isOnlyHeld = false): string => (isOnlyHeld ? TEXTS.held : TEXTS.kept)

/**
 * Names the members being waited for: "Ben", "Ben and Chi", "Ben, Chi or Dov", "two tabs of Ben, Chi and Dov". `names`:
 * the label for each.
 */
function whom(people: readonly Person[], needed: number, names = people.map(nameOf)): string {
  if (needed >= people.length) return listNames(names)
  if (new Set(people.map(({ id }) => id)).size === 1) return listUsers(people)
  return needed === 1 ? listNames(names, 'or') : TEXTS.tabsOf(needed, listUsers(people))
}

/** A notice's bold heading and its body. */
export function noticeTexts(notice: ShownNotice, now: Millis): readonly [string, string] {
  // The table has an entry for each kind of notice, but TypeScript cannot correlate the key with the argument.
  const [title, body] = (NOTICES[notice.is] as (notice: ShownNotice, now: Millis) => readonly [string, string])(
    notice,
    now,
  )
  return [title, notice.keeper === undefined ? body : sentences(SERVER[notice.keeper] + GENERAL.stop, body)]
}
