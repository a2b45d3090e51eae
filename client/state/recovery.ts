/**
 * The page's view of recovery: the offer to force a new cluster without a lost device, and the conflicts after
 * reconciling.
 */
import type { Status } from '../../shared/host/status.ts'
import type { ListClient } from '../../shared/list-client/list-client.ts'
import { connectedTabsOf, hasMet } from '../../shared/list-client/queries.ts'
import type { AppliedUnion } from '../../shared/list-client/applied-reporter.ts'
import type { Conflict } from '../../shared/list/conflicts.ts'
import type { List } from '../../shared/list/list.ts'
import { isSessionOf } from '../../shared/replica/session-name.ts'
import type { DeviceBack, RecoveryView, RecoveryAction, Offer, ShownConflict, ClusterView, Tab } from '../view.ts'
import type { Edits } from './edits.ts'
import type { People } from './people.ts'

const LEADERLESS_MS = 1_500
const DAY_MS = 24 * 60 * 60 * 1_000
/** If forcing a new cluster has had no effect after this time, the button is enabled again. */
const IN_PROGRESS_MS = 10_000

/**
 * The notice for edits of this browser that another tab reconciled. The user needs one, because a conflict's row may be
 * collapsed or off screen.
 */
const RECONCILED_BY_OTHERS: DeviceBack = { who: null, me: true, changes: 0 }

export interface RecoveryInput {
  readonly status: Status
  readonly clusterView: ClusterView
  /** For a tab without a copy: the voters that are not connected. */
  readonly missing: readonly Tab[]
  /** Since when no majority has been connected. Null while one is. */
  readonly leaderlessSince: number | null
  /** An encrypted keeper is about to connect, so nothing has to be recovered. */
  readonly isKeeperStarting?: boolean
  readonly people: Pick<People, 'cameOnce'>
  readonly hasList: boolean
  readonly agreedAt: number | null
  readonly now: number
  readonly wall: number
}

export class RecoveryState {
  readonly #client: ListClient
  readonly #edits: Edits
  readonly #now: () => number
  #pressedAt = -Infinity
  #back: DeviceBack | null = null
  /** The conflicts that were shown when the user last dismissed the notice. */
  #noticed: ReadonlySet<string> = new Set()

  /** `now` must use the same clock as `RecoveryInput.now`. */
  constructor(client: ListClient, edits: Edits, now: () => number) {
    this.#client = client
    this.#edits = edits
    this.#now = now
  }

  /** Takes over from the suspended state of the same list. */
  continueFrom(before: RecoveryState): void {
    this.#back = before.#back
    this.#noticed = before.#noticed
  }

  /** Handles an applied union: a lost device is back, and the changes that only it had were merged. */
  handleUnion({ session, changes }: AppliedUnion, me: string, people: People): void {
    this.#back = { who: people.ofSession(session), me: isSessionOf(me, session), changes: changes.length }
  }

  view(input: RecoveryInput): RecoveryView {
    const { status, clusterView, missing, leaderlessSince, isKeeperStarting, hasList, agreedAt, now } = input
    const lost = hasList ? clusterView.tabs.filter(({ reach, voter }) => voter && reach !== 'up') : missing
    // Shorter times without a majority are caused by elections and slow links.
    const isLeaderless = status.leader === null && (status.majority || now - (leaderlessSince ?? now) >= LEADERLESS_MS)
    const canForce = isLeaderless && isKeeperStarting !== true && this.#client.canForceNewCluster
    const isStuck = isLeaderless && (canForce || !status.majority)
    const isUnderWay = now - this.#pressedAt < IN_PROGRESS_MS && (isStuck || this.#client.isSwitching)
    const hasNewConflict = this.#client.conflicts.some(({ id, isOwn }) => isOwn && !this.#noticed.has(id))
    return {
      copy: isStuck && hasList ? { asOf: agreedAt, waitsFor: lost } : null,
      offer: canForce && !isUnderWay ? this.#offer(lost, input) : null,
      isUnderWay,
      conflicts: this.#conflicts(),
      back: this.#back ?? (hasNewConflict ? RECONCILED_BY_OTHERS : null),
    }
  }

  action(action: Exclude<RecoveryAction, { do: 'keep-on-server' | 'answer-stop' }>): void {
    switch (action.do) {
      case 'force-cluster':
        this.#pressedAt = this.#now()
        return void this.#client.forceNewCluster()
      case 'use-conflicting': {
        const conflict = this.#client.conflicts.find(({ id }) => id === action.conflict)
        if (conflict !== undefined) this.#edits.submitAsOneStep(conflict.use)
        return void this.#client.decide(action.conflict, conflict !== undefined)
      }
      case 'dismiss-conflict':
        return void this.#client.decide(action.conflict)
      case 'dismiss-device-back':
        this.#back = null
        this.#noticed = new Set(this.#client.conflicts.map(({ id }) => id))
    }
  }

  #offer(missing: readonly Tab[], { hasList, people, wall }: RecoveryInput): Offer {
    const isAwaited = connectedTabsOf(this.#client).tabs.some(({ reports }) =>
      reports.every(({ logLength }) => logLength === 0),
    )
    const isLong = ({ lastHere }: Tab): boolean => lastHere !== null && wall - lastHere >= DAY_MS
    // A mail scanner or a messenger's preview opens the link once, may be left with the only vote, and never returns.
    // A device that this page has met is more likely cut off for a moment.
    const isScanner = ({ id, person, mine }: Tab): boolean =>
      !mine && !hasMet(this.#client, id) && people.cameOnce(id) && !this.#hasEdited(person.id)
    const areGone = missing.length > 0 && missing.every((tab) => isLong(tab) || isScanner(tab))
    return { missing, isDue: !hasList || isAwaited || areGone }
  }

  #hasEdited(person: string): boolean {
    return this.#client.replica.table.sessions.some(([session]) => isSessionOf(person, session))
  }

  #conflicts(): readonly ShownConflict[] {
    const { agreed } = this.#client.replica
    return this.#client.conflicts.flatMap((conflict) => {
      const shown = describeConflict(conflict, agreed)
      return shown === null ? [] : { ...shown, isOfOthers: !conflict.isOwn }
    })
  }
}

/** Describes a conflict by the first of its commands that would still change the list. Null if none would. */
function describeConflict({ id, what, use: [command, ...more] }: Conflict, list: List): ShownConflict | null {
  const next = (): ShownConflict | null => describeConflict({ id, what, use: more }, list)
  switch (command?.type) {
    case 'rename':
      return command.name === list.name ? null : { id, is: 'name', had: command.name }
    case 'add':
      return { id, is: 'gone', had: command.text }
    case 'edit':
    case 'check':
    case 'convert':
    case 'move':
    case 'delete':
    case 'take':
    case 'restore': {
      const slot = list.order.find(command.id)
      const { text, done } = slot?.item ?? { text: '', done: false }
      const isThere = slot !== null && !slot.deleted
      if (command.type === 'restore') {
        return isThere ? next() : { id, is: 'gone', had: more.find((one) => one.type === 'edit')?.text ?? text }
      }
      if (!isThere) return null
      if (command.type === 'take') {
        return { id, is: 'taken', item: command.id, text, isFree: slot.item.holder === undefined }
      }
      if (command.type === 'edit') {
        return command.text === text ? next() : { id, is: 'text', item: command.id, had: command.text }
      }
      if (command.type === 'check') {
        return command.done === done ? next() : { id, is: 'done', item: command.id, text, had: command.done }
      }
      if (command.type === 'convert') {
        return command.heading === (slot.item.heading === true)
          ? next()
          : { id, is: 'heading', item: command.id, text, had: command.heading }
      }
      return { id, is: what === 'place' ? 'place' : 'deleted', item: command.id, text }
    }
    case 'sort':
    case 'clear':
    case 'skip':
    case undefined:
      return null
  }
}
