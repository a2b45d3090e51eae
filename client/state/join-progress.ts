/** How far this tab has come with a list: looks for somebody who has it, waits for them, copies it, has it. */
import { companyOf, ownCopy } from '../../shared/list-client/queries.ts'
import type { ListClientApi, CopyProgress } from '../../shared/list-client/queries.ts'
import type { OpenList } from '../tab/open-list.ts'
import type { Person } from '../../shared/supervisor/ports.ts'
import type { Alone, Notice } from '../view.ts'
import type { People } from './people.ts'
import { Reading, type Missing, type ReadingPage } from './legacy-preview.ts'

/** After this time without an answer, the page says that nobody with this list is here. */
const WAITING_AFTER_MS = 4_000
/** On a slow network it takes five round trips and the code of the links before the signaling server has introduced this tab. */
const NO_SERVER_AFTER_MS = 8_000

export type ArrivalStage =
  | { readonly at: 'looking' }
  | { readonly at: 'waiting'; readonly why: Alone }
  | { readonly at: 'here' }
  /** A tab up to protocol 6 lent what it has, to be shown only. `missing` is null once there is a leader. This ends with protocol 6. */
  | { readonly at: 'reading'; readonly page: ReadingPage; readonly missing: Missing | null }
  /** `share` from 0 to 1. */
  | { readonly at: 'copying'; readonly from: Person; readonly share: number }

export class JoinProgress {
  readonly #client: ListClientApi
  readonly #reach: OpenList['reach']
  readonly #hasMetOlder: OpenList['hasMetOlder']
  /** How far the tab had come when the page was last told. */
  #reached: ReturnType<OpenList['reach']> = 'linked'
  readonly #bornAt: number
  readonly #reading: Reading
  #isHere = false

  constructor({ client, reach, hasMetOlder }: Pick<OpenList, 'reach' | 'hasMetOlder'> & { readonly client: ListClientApi }, now: number) {
    this.#client = client
    this.#reach = reach
    this.#hasMetOlder = hasMetOlder
    this.#bornAt = now
    this.#reading = new Reading(client)
  }

  /** If this tab has no copy: the voters without whom there can be no leader. */
  get missing(): Missing['nodes'] {
    return this.#isHere ? [] : this.#reading.missing.nodes
  }

  /** The result of the last `look`. Once true, it stays true. */
  get isHere(): boolean {
    return this.#isHere
  }

  look(now: number): ArrivalStage {
    const copy = ownCopy(this.#client)
    this.#reached = this.#reach()
    this.#isHere ||= copy !== null && this.#hasWhatOthersAgreed(copy)
    if (this.#isHere) return { at: 'here' }
    const { page, missing } = this.#reading
    // The lent list stays visible until the tab's own copy is complete.
    if (page !== null) return { at: 'reading', page, missing: copy?.isLed === true ? null : missing }
    const from = this.#lender()
    if (copy === null || from === null) return this.#alone(now)
    const target = copy.committedElsewhere
    return { at: 'copying', from, share: target === 0 ? 0 : Math.min(this.#client.replica.lastApplied / target, 1) }
  }

  /** True if the message on the page can change without any event, just because time passes. */
  get isRestless(): boolean {
    return !this.#isHere || this.#reached === 'trying' || this.#reached === 'apart' || this.#reach() === 'trying'
  }

  /** "Nobody is here" is shown only if the signaling server knows nobody else either, or if the connected tabs have nothing. */
  #alone(now: number): ArrivalStage {
    if (this.#reached === 'impossible') return { at: 'waiting', why: 'browser' }
    if (this.#reached === 'apart') return { at: 'waiting', why: 'networks' }
    if (this.#reached === 'full') return { at: 'waiting', why: 'full' }
    const isSoon = this.#reached === 'trying' || this.#lender() !== null
    const isIntroduced = this.#client.status.signaling === 'up'
    if (now - this.#bornAt < (isIntroduced ? WAITING_AFTER_MS : NO_SERVER_AFTER_MS) || isSoon) return { at: 'looking' }
    if (!isIntroduced) return { at: 'waiting', why: 'server' }
    return { at: 'waiting', why: this.#hasMetOlder() ? 'older' : 'nobody' }
  }

  /** The notices that follow from this stage. */
  notices(stage: ArrivalStage, people: People): readonly Notice[] {
    if (stage.at === 'here' && this.#reached === 'apart') return [{ is: 'apart' }]
    if (stage.at === 'here' && this.#reached === 'impossible') return [{ is: 'no-links' }]
    if (stage.at !== 'reading' || stage.missing === null || stage.missing.nodes.length === 0) return []
    const { nodes, needed } = stage.missing
    return [{ is: 'read-along', missing: nodes.map(({ node, person }) => people.person(person ?? { id: node, name: '' })), needed }]
  }

  /** A stored list is shown at once, a new copy when it is complete. If there is a leader, this tab must be a member by then. */
  #hasWhatOthersAgreed({ isLed, isMember, committedElsewhere }: CopyProgress): boolean {
    const { replica, hadStored } = this.#client
    if (replica.lastApplied === 0) return false
    return hadStored || ((!isLed || (isMember && committedElsewhere > 0)) && replica.lastApplied >= committedElsewhere)
  }

  #lender(): Person | null {
    return companyOf(this.#client).tabs.find(({ nodes }) => nodes.length > 0)?.person ?? null
  }
}
