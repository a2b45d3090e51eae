/** Chooses the one notice to show, with its appearance and buttons. */
import { offersChoice, willEncrypt } from './encryption-default.ts'
import { isAlone } from './offline-status.ts'
import type { RecoveryNotice, Notice, PracticeGuideStep, Tab, View } from '../../view.ts'
import { textsOf } from '../../i18n/language.svelte.ts'
import { GENERAL } from '../messages/general.ts'
import { RECOVERY, forceClusterLabel } from '../messages/recovery.ts'

/** `keeper`: the keeper's part in the wait that the notice reports. */
export type ShownNotice = (Notice | RecoveryNotice) & { readonly keeper?: KeeperProblem }
type KeeperProblem = 'stuck' | 'away' | 'unavailable'

const SIGN_IN = textsOf('signIn')
const SERVER = textsOf('server')
const MISSING = textsOf('missing')
const MOVED = textsOf('moved')
const REPLACE_LINK = textsOf('replaceLink')

/** Highest priority first: risks of losing edits, then delays, then information. */
const PRIORITY: readonly ShownNotice['is'][] = [
  'replaced',
  'stopped',
  'storage-full',
  'no-storage',
  'unsaved-texts',
  'too-old',
  'sign-in',
  'moved',
  'injected-fault',
  'keeper-lost',
  'keeper-stopped',
  'keeper-refused',
  'exposed',
  'other-tab',
  'force-cluster',
  'unreachable',
  'no-majority',
  'old-changes',
  'back',
  'new-link',
  'unkept-duplicate',
  'no-webrtc',
  'own-tabs',
  'guest',
  'private-window',
  'signaling-down',
  'newer',
  'name-prompt',
  'sibling-tab',
]

export function topNotice(notices: readonly ShownNotice[]): ShownNotice | null {
  for (const is of PRIORITY) {
    const found = notices.find((notice) => notice.is === is)
    if (found !== undefined) return found
  }
  return null
}

/**
 * The view's notices plus the recovery notices. A tab that is offline with its own copy shows that below the title
 * instead. `encrypt` is the user's choice in the notice that offers a Keep.
 */
export function noticesIn(view: View, encrypt: boolean | null = null): readonly ShownNotice[] {
  const { notices, list, clusterView, recovery } = view
  const keeper = keeperProblem(view)
  const isOffline = list.at === 'here' && isAlone(clusterView) && keeper === null
  const isSettled = isOffline || recovery?.isUnderWay === true
  // Keep the notice if edits are not stored, because they would be lost with the tab.
  const remaining = notices.filter((notice) => !(notice.is === 'no-majority' && notice.kept !== null && isSettled))
  const all = [...keeperNotices(view, encrypt), ...recoveryNotices(view), ...remaining]
  return all.map((notice) => (keeper !== null && isAboutWaiting(notice) ? { ...notice, keeper } : notice))
}

function keeperProblem({ onServer, elsewhere, clusterView }: View): KeeperProblem | null {
  if (!onServer) {
    // A server that cannot open its store answers like one that keeps no lists.
    const isMissing = clusterView.tabs.some(({ device, reach }) => device === 'server' && reach === 'lost')
    return isMissing && elsewhere.serverCopy === 'present' ? 'unavailable' : null
  }
  // If the server cannot be reached either, this device is probably just offline.
  return onServer.is === 'stuck' || (onServer.is === 'away' && onServer.isReadOnly !== true) ? onServer.is : null
}

const isAboutWaiting = ({ is }: ShownNotice): boolean => ['no-majority', 'force-cluster'].includes(is)

function keeperNotices(
  { onServer, list, notices, elsewhere, recovery }: View,
  encrypt: boolean | null,
): readonly RecoveryNotice[] {
  // The waiting screen shows the keeper's status itself.
  if (!onServer || list.at === 'waiting') return []
  const { is, problem, canEncrypt } = onServer
  const { privacy = {} } = elsewhere
  const { isEncrypted = false, isLinkKnown = false } = privacy
  const keep = willEncrypt(onServer, privacy, encrypt) ? 'encrypted' : isEncrypted && !canEncrypt ? 'ask' : 'readable'
  // The notices about waiting are delayed, which gives the keeper of another server at this address time to connect.
  const isLost = is === 'lost' && notices.some(isAboutWaiting)
  if (isLost && onServer.isStopped && problem === null) {
    return recovery?.isUnderWay ? [] : [{ is: 'keeper-stopped', canGoOn: Boolean(recovery?.offer) }]
  }
  if (isLost && !onServer.isStopped) {
    return [{ is: 'keeper-lost', problem, keep, hasChoice: offersChoice(onServer), isLinkKnown }]
  }
  return problem === null ? [] : [{ is: 'keeper-refused', problem }]
}

function recoveryNotices({ recovery, list, clusterView }: View): readonly RecoveryNotice[] {
  const { offer = null, back = null, conflicts = [] } = recovery ?? {}
  const notices: RecoveryNotice[] = []
  if (offer?.isDue === true && list.at === 'here') {
    notices.push({ is: 'force-cluster', missing: offer.missing, kept: clusterView.sending })
  }
  if (back !== null) {
    const tabs = clusterView.tabs.filter(({ me, person, reach }) =>
      back.me ? me : person.id === back.who?.id && reach === 'up',
    )
    const devices = new Set(tabs.map(({ device }) => device))
    notices.push({
      is: 'back',
      back,
      device: devices.size === 1 ? [...devices][0]! : null,
      conflicts: conflicts.length,
    })
  }
  return notices
}

export type NoticeAction = keyof ReturnType<typeof labels>
const labels = () => ({
  who: GENERAL.who,
  options: REPLACE_LINK.options,
  keep: SERVER.keepHere,
  'offer-keep': SERVER.keepDuplicate,
  save: GENERAL.saveACopy,
  'fresh-copy': GENERAL.freshCopy,
  reload: GENERAL.reload,
  'sign-in': SIGN_IN.button,
  'move-lists': MOVED.moveLists,
  'new-address': MOVED.go,
  'got-it': GENERAL.gotIt,
  later: GENERAL.later,
  'by-https': GENERAL.openByHttps,
  'end-faults': GENERAL.endIt,
  'force-cluster': null,
  ok: GENERAL.acknowledge,
  'set-name': GENERAL.setName,
  look: RECOVERY.review,
  'another-tab': GENERAL.openAnotherTab,
})

export function labelOf(act: NoticeAction, notice: ShownNotice): string {
  if (notice.is === 'keeper-stopped') return MISSING.goOn(true)
  return labels()[act] ?? forceClusterLabel(notice.is === 'force-cluster' ? notice.missing : [])
}

type DeviceIcon = 'phone' | 'tablet' | 'computer'

/** The icon for a single known device type, otherwise the generic tabs icon. */
export function deviceIcon(devices: readonly (string | null)[]): DeviceIcon | 'tabs' {
  const [device, ...more] = new Set(devices)
  return more.length === 0 && (device === 'phone' || device === 'tablet' || device === 'computer') ? device : 'tabs'
}

const iconOf = (missing: readonly Tab[]): NoticeAppearance['icon'] => deviceIcon(missing.map(({ device }) => device))

export interface NoticeAppearance {
  readonly tone: 'pending' | 'trouble' | 'plain'
  readonly icon: 'boat' | 'flag' | 'storage' | 'warning' | 'reload' | 'tabs' | 'info' | DeviceIcon
  /** The primary button comes last, at the outer edge. A phone shows only that one, unless there is trouble. */
  readonly acts: readonly NoticeAction[]
}

const APPEARANCES: { readonly [is in ShownNotice['is']]: NoticeAppearance } = {
  replaced: { tone: 'pending', icon: 'info', acts: ['options'] },
  'old-changes': { tone: 'pending', icon: 'info', acts: ['look'] },
  'new-link': { tone: 'plain', icon: 'info', acts: ['got-it'] },
  'unkept-duplicate': { tone: 'plain', icon: 'info', acts: ['later', 'offer-keep'] },
  stopped: { tone: 'trouble', icon: 'warning', acts: ['save', 'reload'] },
  'no-storage': { tone: 'trouble', icon: 'storage', acts: ['save', 'reload'] },
  'storage-full': { tone: 'trouble', icon: 'storage', acts: ['save'] },
  'unsaved-texts': { tone: 'trouble', icon: 'storage', acts: [] },
  'other-tab': { tone: 'plain', icon: 'info', acts: [] },
  'too-old': { tone: 'plain', icon: 'reload', acts: ['reload'] },
  'sign-in': { tone: 'pending', icon: 'info', acts: ['sign-in'] },
  moved: { tone: 'plain', icon: 'info', acts: ['later', 'move-lists'] },
  'injected-fault': { tone: 'pending', icon: 'info', acts: ['end-faults'] },
  'keeper-lost': { tone: 'pending', icon: 'warning', acts: ['keep'] },
  'keeper-stopped': { tone: 'pending', icon: 'info', acts: [] },
  'keeper-refused': { tone: 'trouble', icon: 'warning', acts: ['got-it'] },
  exposed: { tone: 'pending', icon: 'warning', acts: ['got-it'] },
  'no-majority': { tone: 'pending', icon: 'boat', acts: ['who'] },
  unreachable: { tone: 'plain', icon: 'info', acts: [] },
  'no-webrtc': { tone: 'plain', icon: 'info', acts: ['got-it'] },
  'force-cluster': { tone: 'plain', icon: 'info', acts: ['force-cluster'] },
  back: { tone: 'plain', icon: 'info', acts: ['got-it'] },
  guest: { tone: 'plain', icon: 'info', acts: ['got-it'] },
  'private-window': { tone: 'plain', icon: 'info', acts: ['got-it', 'save'] },
  'signaling-down': { tone: 'plain', icon: 'info', acts: [] },
  newer: { tone: 'plain', icon: 'reload', acts: ['later', 'reload'] },
  'own-tabs': { tone: 'plain', icon: 'tabs', acts: [] },
  'sibling-tab': { tone: 'plain', icon: 'tabs', acts: ['got-it'] },
  'name-prompt': { tone: 'plain', icon: 'flag', acts: ['ok', 'set-name'] },
}

const TUTORIAL_ACTIONS: { readonly [step in PracticeGuideStep['step']]: NoticeAppearance['acts'] } = {
  open: ['later', 'another-tab'],
  look: ['later', 'look'],
  close: ['later'],
  done: ['got-it', 'look'],
}

export function appearanceOf(notice: ShownNotice): NoticeAppearance {
  const appearance = APPEARANCES[notice.is]
  if (notice.is === 'storage-full' && (notice.lacks !== 'edits' || notice.isStopped === true)) {
    return { ...appearance, acts: notice.lacks === 'list' ? ['reload'] : ['save', 'reload'] }
  }
  if (notice.is === 'force-cluster') return { ...appearance, icon: iconOf(notice.missing) }
  if (notice.is === 'keeper-stopped' && notice.canGoOn) return { ...appearance, acts: ['force-cluster'] }
  if (notice.is === 'back') {
    return { ...appearance, icon: deviceIcon([notice.device]), acts: [notice.conflicts > 0 ? 'look' : 'got-it'] }
  }
  if (notice.is === 'moved' && notice.unstored === true) return { ...appearance, acts: ['later', 'new-address'] }
  if (notice.is === 'own-tabs') return { ...appearance, acts: TUTORIAL_ACTIONS[notice.step] }
  if (notice.is === 'guest' && notice.byHttps !== null) return { ...appearance, acts: ['got-it', 'by-https'] }
  if (notice.is === 'no-majority' && notice.byHttps !== undefined) return { ...appearance, acts: ['who', 'by-https'] }
  return notice.is === 'stopped' && notice.canRefetch ? { ...appearance, acts: ['save', 'fresh-copy'] } : appearance
}

/**
 * Sets `data-notice` on the root element. The CSS avoids `html:has()`, which would repeatedly search the whole page.
 */
export function setNoticeAttribute(hasNotice: boolean): void {
  document.documentElement.toggleAttribute('data-notice', hasNotice)
}
