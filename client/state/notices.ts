/** Computes the notices that apply to the list's current state. The page shows the highest-ranked one. */
import { canOthersAgree, connectedTabsOf, isBehind, type ListClientApi } from '../../shared/list-client/queries.ts'
import type { Phase } from '../../shared/supervisor/options.ts'
import type { Status } from '../../shared/host/status.ts'
import { majorityOf } from '../../shared/raft/quorum.ts'
import { currentAddress } from '../tab/print-address.ts'
import type { AccessProblem } from '../tab/server-access.ts'
import type { ClusterView, Notice, PracticeGuideStep, Person } from '../view.ts'
import { read, write } from '../storage/web-storage.ts'

/** Shorter times without a majority are caused by elections and slow links, and are not worth a notice. */
const NO_MAJORITY_AFTER_MS = 1_500

export interface NoticeInput {
  /** The link is an app's, so there is no list that a notice could be about. */
  readonly isRoom?: boolean
  readonly client: ListClientApi
  readonly status: Status
  readonly clusterView: ClusterView
  readonly now: number
  /** Since when there has been no majority, by the same clock as `now`. Null while there is one. */
  readonly withoutMajoritySince: number | null
  /** The storage quota was exhausted when the page opened. */
  readonly isWithoutRoom: boolean
  readonly isPrivate: boolean
  readonly isOutdated: boolean
  readonly hasList: boolean
  readonly isTooOld: boolean
  /** The name of the person who is injecting practice faults into this tab. */
  readonly heldBy: string | null
  /** The user, if they have no name and are therefore called by their flag. */
  readonly unnamed: Person | null
  /** Null unless it is a practice list. */
  readonly ownTabs: PracticeGuideStep | null
  /** Notices about opening the list. */
  readonly arriving: readonly Notice[]
  /** Why the server cannot be used at this address, if that is known. */
  readonly access?: AccessProblem | null
  /** Set while the user must be told that an encrypted list is no longer private. */
  readonly exposure?: { readonly isEncrypted: boolean } | null
  readonly isUnkeptDuplicate?: boolean
  /** localStorage did not take the user's refused or overwritten texts. */
  readonly hasUnsavedTexts?: boolean
  readonly dismissed: ReadonlySet<Notice['is']>
}

export function noticesOf(input: NoticeInput): readonly Notice[] {
  if (input.isRoom === true) return []
  const { iceProblem } = input.clusterView
  const arriving = input.arriving.map((notice) =>
    notice.is === 'unreachable' && iceProblem ? { ...notice, iceProblem } : notice,
  )
  const notices = [
    ...persistentNotices(input),
    ...arriving,
    ...dismissibleNotices(input).filter(({ is }) => !input.dismissed.has(is)),
  ]
  if (!isGuest(input.client)) return notices
  const byHttps = secureLink()
  return notices.map((notice) => {
    if (notice.is === 'no-majority') return { ...notice, kept: null, ...(byHttps === null ? {} : { byHttps }) }
    return notice.is === 'unreachable' || notice.is === 'no-webrtc' || notice.is === 'sign-in' || notice.is === 'moved'
      ? { ...notice, unstored: true }
      : notice
  })
}

/** Notices that cannot be dismissed: they stay until their cause is gone. */
function persistentNotices({
  client,
  status,
  clusterView,
  now,
  withoutMajoritySince,
  isTooOld,
  heldBy,
  isWithoutRoom,
  hasList,
  hasUnsavedTexts,
}: NoticeInput): readonly Notice[] {
  const notices: Notice[] = []
  const { phase } = client
  const isFull = isQuotaExceeded(phase)
  const isLost =
    client.storageError === 'lost' ||
    (phase.at === 'stopped' && phase.why.why === 'storage' && phase.why.error.type === 'lost')
  if (isLost) notices.push({ is: 'no-storage' })
  else if (phase.at === 'stopped' && !isFull) {
    const byStorage = phase.why.why === 'storage'
    notices.push({ is: 'stopped', canRefetch: !byStorage && !isCloned(phase) && canOthersAgree(client), byStorage })
  }
  if (isWithoutRoom) notices.push({ is: 'storage-full', lacks: hasList ? 'copy' : 'list' })
  else if (isFull || client.storageError === 'full') {
    notices.push({ is: 'storage-full', lacks: 'edits', isStopped: isFull })
  }
  if (hasUnsavedTexts === true) notices.push({ is: 'unsaved-texts' })
  if (withoutMajoritySince !== null && now - withoutMajoritySince >= NO_MAJORITY_AFTER_MS) {
    notices.push(noMajority(clusterView, status))
  }
  if (isTooOld || isBehind(client)) notices.push({ is: 'too-old' })
  if (heldBy !== null) notices.push({ is: 'injected-fault', by: heldBy })
  return notices
}

function dismissibleNotices(input: NoticeInput): readonly Notice[] {
  const { client, status, clusterView, isWithoutRoom, isPrivate, isOutdated, hasList, unnamed, ownTabs, access } = input
  const notices: Notice[] = []
  if (access) notices.push(access.is === 'moved' && !hasList ? { ...access, unstored: true } : access)
  // In a secure context, a tab is a guest only if a browser setting blocks storage.
  if (isGuest(client) && !isWithoutRoom) {
    notices.push(globalThis.isSecureContext ? { is: 'no-storage' } : { is: 'guest', byHttps: secureLink() })
  }
  if (input.exposure) notices.push({ is: 'exposed', isEncrypted: input.exposure.isEncrypted })
  if (isPrivate) notices.push({ is: 'private-window' })
  if (status.signaling === 'down' && status.peers.length > 0) {
    notices.push({ is: 'signaling-down', others: status.peers.length })
  }
  if (isOutdated) notices.push({ is: 'newer' })
  if (!hasList) return notices
  if (input.isUnkeptDuplicate === true) notices.push({ is: 'unkept-duplicate' })
  if (ownTabs !== null) return [...notices, { is: 'own-tabs', ...ownTabs }]
  const hasSibling = connectedTabsOf(client).tabs.some(({ isHere }) => isHere)
  if (hasSibling && !wasDismissed('sibling-tab')) notices.push({ is: 'sibling-tab' })
  if (unnamed === null || wasDismissed('name-prompt')) return notices
  // A user who is alone with a list, or only with its keeper, needs no name.
  const by =
    clusterView.tabs.find(({ mine, device, reach }) => !mine && device !== 'server' && reach === 'up')?.person ?? null
  if (!client.hadStored && !hasSibling) notices.push({ is: 'name-prompt', me: unnamed, by: null })
  else if (by !== null) notices.push({ is: 'name-prompt', me: unnamed, by })
  return notices
}

function noMajority({ tabs }: ClusterView, { voters, hosted, peers, pending }: Status): Notice {
  const lost = tabs.filter(({ voter, reach }) => voter && reach !== 'up')
  const linked = [...hosted, ...peers.flatMap(({ nodes }) => nodes)]
  const there = voters.filter((voter) => linked.includes(voter)).length
  const missing = Math.max(majorityOf(voters.length) - there, 1)
  return { is: 'no-majority', missing, kept: pending, whom: lost }
}

export function isQuotaExceeded(phase: Phase): boolean {
  return phase.at === 'stopped' && phase.why.why === 'storage' && phase.why.error.type === 'full'
}

/**
 * True if the profile was cloned or restored from a backup. The next page load continues from the stored data with a
 * new node.
 */
function isCloned(phase: Phase): boolean {
  if (phase.at !== 'stopped') return false
  return phase.why.why === 'copied' || (phase.why.why === 'damaged' && phase.why.damage.type === 'rolled-back')
}

const isGuest = (client: ListClientApi): boolean => !connectedTabsOf(client).own.votes

/**
 * The https URL of this page, from the server's `secure` meta tag. Null if there is none, or if this is already a
 * secure context.
 */
function secureLink(): string | null {
  if (globalThis.isSecureContext) return null
  const advertised = document.querySelector<HTMLMetaElement>('meta[name=secure]')?.content
  if (advertised === undefined) return null
  // The server names either a port of the same host or the address of a proxy.
  const folder = /^\d+$/.test(advertised) ? `https://${location.hostname}:${advertised}/` : advertised
  return folder + currentAddress().hash
}

// localStorage keys of the notices that a browser shows only until they are dismissed once.

const KEYS: { readonly [is in Notice['is']]?: string } = {
  'sibling-tab': 'flotilla:twin-seen',
  'name-prompt': 'flotilla:name-seen',
}

function wasDismissed(notice: Notice['is']): boolean {
  const key = KEYS[notice]
  return key !== undefined && read('localStorage', key) !== null
}

export function storeDismissal(notice: Notice['is']): void {
  const key = KEYS[notice]
  if (key !== undefined) write('localStorage', key, 'yes')
}
