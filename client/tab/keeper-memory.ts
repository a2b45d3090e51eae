/**
 * What this browser remembers about how a server keeps a list. It decides whether the secret may be sent, because the
 * server's own report may be false (K49).
 */
import type { ListRecord } from '../../shared/supervisor/ports.ts'
import { SharedValue } from '../storage/web-storage.ts'

interface KeeperFacts {
  /** The list is kept encrypted, or was when it was last kept. */
  readonly isEncrypted?: boolean
  /** Stands in for `ListRecord.isKept` unless the list is readable. */
  readonly isKept?: boolean
  /** This browser has sent the link, or has met a keeper that runs in the server. */
  readonly wasLinkSent?: boolean
  /** A server may have had the link. This includes guesses from the records of older builds. */
  readonly isLinkKnown?: boolean
  /** A server or a member has said that a server has had the link. That is no reason to send it. */
  readonly isLinkReported?: boolean
  /** The list has lost the privacy that this browser knew it to have, and the user has not acknowledged that. */
  readonly isWarningDue?: boolean
}

export const LINK_SENT: KeeperFacts = { wasLinkSent: true, isLinkKnown: true }
export const LINK_REPORTED: KeeperFacts = { isLinkReported: true, isLinkKnown: true }

export class KeeperMemory {
  readonly #stored: SharedValue<KeeperFacts>
  /** Whether the server kept the list when it was last connected. Undefined if unknown. */
  isKept: boolean | undefined
  /** Whether the list's record names a keeper of any kind among its members. */
  hadKeeper = false

  constructor(room: string) {
    this.#stored = new SharedValue<KeeperFacts>(`flotilla:keeper:${room}`, Object)
  }

  get facts(): KeeperFacts {
    return this.#stored.value
  }

  /** True if the server provably has the link, and the list has not been encrypted since. */
  get isReadable(): boolean {
    const { wasLinkSent, isEncrypted } = this.facts
    return wasLinkSent === true && isEncrypted !== true
  }

  /** What this browser tells the other members (K50). A guess must not spread, because nothing ever retracts it. */
  get isLinkExposed(): boolean {
    const { wasLinkSent, isLinkReported } = this.facts
    return wasLinkSent === true || isLinkReported === true
  }

  /** The value for `ListRecord.isKept`. If it is true, a 0.4.0 page sends both links after Replace link. */
  get isKeptReadable(): boolean | undefined {
    return this.isReadable && this.isKept
  }

  /** Adds what the list's record says, which an older build may have written. */
  restore({ isKept, members = [] }: Pick<ListRecord, 'isKept' | 'members'> = {}): void {
    this.hadKeeper = members.some(({ device }) => device === 'server')
    this.isKept = this.facts.isKept === true || isKept
    if (isKept === true) this.remember(LINK_SENT)
    // A record of 0.3.0 does not say which kind of keeper it names.
    else if (isKept === undefined && this.hadKeeper) this.remember({ isLinkKnown: true })
  }

  /** Remembers what others have done, and warns if an encrypted list is less private for it. */
  learn(news: KeeperFacts): void {
    const { isEncrypted, isLinkKnown } = this.facts
    const isLoss = news.isEncrypted === false || (news.isLinkKnown === true && isLinkKnown !== true)
    this.remember(isEncrypted === true && isLoss ? { ...news, isWarningDue: true } : news)
  }

  /** Writes only if a fact changes. */
  remember(news: KeeperFacts): void {
    const { facts } = this
    if (Object.entries(news).some(([fact, value]) => value !== (Reflect.get(facts, fact) === true))) {
      this.#stored.value = { ...facts, ...news }
    }
  }
}
