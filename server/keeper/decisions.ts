/**
 * Orders Keep and Stop, and carries them out (K11). A decision is stored before it takes effect. Except for
 * `dropSurplusStops`, call these methods inside a transaction.
 */
import { decideOn, FINAL_STOP, isNewer, newest, type KeepDecision } from '../../shared/keeper/decision.ts'
import { HAND_OVER_WITHIN, STOP_WITHIN } from '../../shared/keeper/headless-member.ts'
import type { KeepRequest } from '../../shared/signaling.ts'
import type { AddressRate } from '../signaling/limits.ts'
import { STOP_TTL, type SharedDecisions } from '../signaling/virtual-peers.ts'
import { hourlyRate, type AdmissionControl } from './admission.ts'
import { transact, type KeeperContext, type KeepOutcome } from './context.ts'
import { forgetIf } from './forget.ts'
import type { CatalogEntry, NewList, StoredDecision } from './store.ts'

export const STOP_FOR_GOOD = { on: false, isFinal: true } as const

export class Decisions {
  /** The other servers with folders behind the same address. */
  others: SharedDecisions | null = null
  readonly #context: KeeperContext
  readonly #admission: AdmissionControl
  /** Rate-limits Stops for lists that no server is known to keep. */
  readonly #unknownStops: AddressRate
  readonly #onKept: (list: NewList) => void

  /** `onKept` is called when a list is kept that was not before. */
  constructor(context: KeeperContext, admission: AdmissionControl, onKept: (list: NewList) => void) {
    this.#context = context
    this.#admission = admission
    this.#unknownStops = hourlyRate('unknown-stops', context.limits.newAnHour, context.redis)
    this.#onKept = onKept
  }

  /** Turns a Keep or Stop request into a decision, carries it out, and publishes it to the other servers. */
  async decide(
    id: string,
    request: Omit<KeepRequest, 'secret'>,
    list: NewList | null,
    address: string | null,
  ): KeepOutcome {
    const known = newest((await this.others?.newest(id)) ?? null, this.#entry(id).decision)
    const { kept } = this.#entry(id)
    const isFinal = request.isFinal === true || known?.at === FINAL_STOP
    if (isFinal && request.on) return 'not-stored'
    // Anyone who knows an id can keep it encrypted under an invented token, so that must not lead to a ban.
    const isBan = isFinal && (kept === null || kept.kind === 'readable')
    const decision = isBan ? { on: false, at: FINAL_STOP } : decideOn(request, known, Date.now())
    if (decision === null) return null
    const publish = (): void => this.others?.decided(id, decision, (list ?? kept)?.secret ?? null)
    if (decision.on) {
      const refusal = await this.keep(id, decision, list, address)
      if (refusal === null) publish()
      return refusal
    }
    if (known?.on !== true && this.#entry(id).decision === null && !(await this.#mayHaveData(id))) {
      if (this.others === null) return null
      // Store the Stop anyway: another server may keep the list while Redis is unreachable.
      if (address !== null && !(await this.#unknownStops.take(address))) return 'too-fast'
    }
    if (kept !== null && (isFinal || request.repeats !== undefined)) {
      const why = isFinal ? 'its link was replaced' : 'a browser has repeated an earlier Stop'
      this.#context.log('forgotten', { why })
    }
    await this.#saveStop(id, decision)
    publish()
    return this.finishStop(id, isFinal)
  }

  /** Follows another server's decision, unless this one knows a newer one. */
  async adopt(id: string, decision: KeepDecision, list: NewList | null): KeepOutcome {
    const { kept, decision: known } = this.#entry(id)
    if (known !== null && isNewer(known, decision)) return null
    const isKnown = known !== null && !isNewer(decision, known)
    if (decision.on) return isKnown && kept !== null ? null : this.keep(id, decision, list, null)
    if (known === null || isKnown) return null
    if (kept !== null) this.#context.log('forgotten', { why: 'it was stopped on another server' })
    await this.#saveStop(id, decision)
    return this.finishStop(id)
  }

  /** `list` is null for another server's Keep that came without the secret. */
  async keep(id: string, decision: KeepDecision, list: NewList | null, address: string | null): KeepOutcome {
    const { catalog, readable } = this.#context.store
    await this.finishStop(id)
    const isKept = this.#entry(id).kept !== null
    if (isKept || list === null) {
      // Without the list, only the stored Stop goes, because other servers keep the list again.
      await catalog.saveDecision(id, isKept ? this.#toStore(id, decision) : null)
      return null
    }
    const refusal = await this.#admission.admit(id, list, this.#toStore(id, decision), address)
    if (refusal !== null) return refusal
    this.#onKept(list)
    if (list.kind !== 'readable' || (await readable!.open(id, address))) return null
    const isEmpty = async (): Promise<boolean> => !(await catalog.hasData(id))
    return (await forgetIf(this.#context, id, 'it could not be opened', isEmpty)) ? 'not-stored' : null
  }

  /** Hands the list over to its tabs and erases it, if its Stop is stored and the deletion is still pending. */
  async finishStop(id: string, isReplaced = false): Promise<null> {
    const { store, logs } = this.#context
    const stop = this.#entry(id).decision
    if (stop?.remains !== 'pending') return null
    const timeout = isReplaced || stop.at === FINAL_STOP ? HAND_OVER_WITHIN : STOP_WITHIN
    await store.readable?.close(id, timeout)
    await logs.close(id, timeout)
    await store.shared?.awaitRelease(id, timeout)
    await store.catalog.erase(id)
    return null
  }

  /** Deletes the Stops that are too old or too many. */
  async dropSurplusStops(): Promise<void> {
    const { store, limits } = this.#context
    for (const [id, at] of await store.catalog.surplusStops(limits.stops, Date.now() - STOP_TTL)) {
      await transact(this.#context, 'not-forgotten', id, async () => {
        const { decision } = this.#entry(id)
        const isSame = decision?.on === false && decision.at === at && decision.remains !== 'pending'
        if (isSame) await store.catalog.saveDecision(id, null)
        return null
      })
    }
  }

  #entry(id: string): CatalogEntry {
    return this.#context.store.catalog.entry(id)!
  }

  async #saveStop(id: string, stop: KeepDecision): Promise<void> {
    const { kept, decision } = this.#entry(id)
    await this.#context.store.catalog.saveDecision(id, {
      ...this.#toStore(id, stop),
      remains: (await this.#mayHaveData(id)) ? 'pending' : (decision?.remains ?? 'none'),
      ...(kept?.kind === 'readable' && { hadLink: true }),
    })
  }

  #toStore(id: string, { on, at }: KeepDecision): StoredDecision {
    return { on, at, storedAt: Date.now(), ...(this.#entry(id).decision?.hadLink === true && { hadLink: true }) }
  }

  /** Also true if the list's record is damaged, and its secret therefore unknown. */
  async #mayHaveData(id: string): Promise<boolean> {
    const { kept, decision, isDamaged } = this.#entry(id)
    if (kept !== null || isDamaged) return true
    return decision === null
      ? this.#context.store.catalog.hasRecords(id)
      : decision.on || decision.remains === 'pending'
  }
}
