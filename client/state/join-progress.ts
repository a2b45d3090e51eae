/** Tracks how far this tab is in joining a list: searching for a peer that has it, waiting, copying, or done. */
import type { NodeId } from '../../shared/host/ports.ts'
import { connectedTabsOf, hasRefusedOlder, missingVoters, ownCopy } from '../../shared/list-client/queries.ts'
import type { ListClientApi, CopyProgress, Voter } from '../../shared/list-client/queries.ts'
import type { OpenList } from '../tab/open-list.ts'
import type { SilentTabDetector } from '../tab/silent-tab.ts'
import type { Person } from '../../shared/supervisor/ports.ts'
import type { WaitReason, Notice } from '../view.ts'

/** After this time without an answer, the page reports that no peer with this list is online. */
const WAITING_AFTER_MS = 4_000
/**
 * Time before the page reports the signaling server as unreachable. On a slow network, connecting takes five round
 * trips plus loading the mesh code.
 */
const NO_SERVER_AFTER_MS = 8_000

export type JoinStage =
  | { readonly at: 'looking' }
  | { readonly at: 'waiting'; readonly why: WaitReason }
  | { readonly at: 'here' }
  /** `share` is the copied fraction, from 0 to 1. */
  | { readonly at: 'copying'; readonly from: Person; readonly share: number }

export class JoinProgress {
  readonly #client: ListClientApi
  readonly #reach: OpenList['reach']
  /** The mesh's connection state at the last `update`. */
  #reached: ReturnType<OpenList['reach']> = 'linked'
  readonly #createdAt: number
  readonly #silentTabs: SilentTabDetector | undefined
  #awaitsSilentTab = false
  #isHere = false

  constructor(
    { client, reach }: Pick<OpenList, 'reach'> & { readonly client: ListClientApi },
    now: number,
    silentTabs?: SilentTabDetector,
  ) {
    this.#silentTabs = silentTabs
    this.#client = client
    this.#reach = reach
    this.#createdAt = now
  }

  /** While this tab has no copy: the absent voters that prevent an election. */
  get missing(): readonly Voter[] {
    return this.#isHere ? [] : missingVoters(this.#client)
  }

  /** Whether the tab has the list, as of the last `update`. Once true, it stays true. */
  get isHere(): boolean {
    return this.#isHere
  }

  update(now: number, isKeeperStarting = false): JoinStage {
    const copy = ownCopy(this.#client)
    this.#reached = this.#reach()
    this.#isHere ||= copy !== null && this.#isCaughtUp(copy)
    this.#awaitsSilentTab = this.#silentTabs?.update(this.#awaitedNodes(copy)) === true
    if (this.#isHere) return { at: 'here' }
    const from = this.#lender()
    if (copy === null || from === null) return isKeeperStarting ? { at: 'looking' } : this.#stageWithoutSource(now)
    const target = copy.committedElsewhere
    return { at: 'copying', from, share: target === 0 ? 0 : Math.min(this.#client.replica.lastApplied / target, 1) }
  }

  /** True if the message on the page can change without any event, just because time passes. */
  get needsPolling(): boolean {
    return !this.#isHere || this.#reached === 'trying' || this.#reached === 'apart' || this.#reach() === 'trying'
  }

  /**
   * The stage while there is no peer to copy from. The reason is 'nobody' only if the signaling server knows no other
   * peer, or the connected tabs have no copy.
   */
  #stageWithoutSource(now: number): JoinStage {
    if (this.#awaitsSilentTab && this.#lender() === null) return { at: 'waiting', why: 'other-tab' }
    if (this.#reached === 'impossible') return { at: 'waiting', why: 'browser' }
    if (this.#reached === 'apart') return { at: 'waiting', why: 'networks' }
    if (this.#reached === 'full') return { at: 'waiting', why: 'full' }
    const isSoon = this.#reached === 'trying' || this.#lender() !== null
    const isSignalingUp = this.#client.status.signaling === 'up'
    if (now - this.#createdAt < (isSignalingUp ? WAITING_AFTER_MS : NO_SERVER_AFTER_MS) || isSoon) {
      return { at: 'looking' }
    }
    if (!isSignalingUp) return { at: 'waiting', why: 'server' }
    return { at: 'waiting', why: hasRefusedOlder(this.#client) ? 'older' : 'nobody' }
  }

  /** The notices that follow from this stage. */
  notices(stage: JoinStage): readonly Notice[] {
    if (stage.at === 'here' && this.#awaitsSilentTab) return [{ is: 'other-tab' }]
    if (stage.at === 'here' && this.#reached === 'apart') return [{ is: 'unreachable' }]
    if (stage.at === 'here' && this.#reached === 'impossible') return [{ is: 'no-webrtc' }]
    return []
  }

  /**
   * A stored list is shown at once, a new copy only when it is complete. If there is a leader, this tab must also have
   * become a member.
   */
  #isCaughtUp({ isLed, isMember, committedElsewhere }: CopyProgress): boolean {
    const { replica, hadStored } = this.#client
    if (replica.lastApplied === 0) return false
    return hadStored || ((!isLed || (isMember && committedElsewhere > 0)) && replica.lastApplied >= committedElsewhere)
  }

  #awaitedNodes(copy: CopyProgress | null): readonly NodeId[] | 'any' {
    if (copy === null) return 'any'
    const { majority, voters } = this.#client.status
    return majority ? [] : voters
  }

  #lender(): Person | null {
    return connectedTabsOf(this.#client).tabs.find(({ nodes }) => nodes.length > 0)?.person ?? null
  }
}
