/** Orders Keep and Stop, and carries them out (K11). A decision is stored before it takes effect. */
import type { Millis } from '../../shared/host/ports.ts'
import { decideOn, FINAL_STOP, isNewer, newest, type KeepDecision } from '../../shared/keeper/decision.ts'
import { HAND_OVER_WITHIN, STOP_WITHIN } from '../../shared/keeper/headless-member.ts'
import type { KeepRequest } from '../../shared/signaling.ts'
import type { AddressRate } from '../signaling/limits.ts'
import { STOP_TTL, type SharedDecisions } from '../signaling/virtual-peers.ts'
import { hourlyRate, type AdmissionControl } from './admission.ts'
import { transact, type KeeperContext, type KeepOutcome } from './context.ts'
import { forgetIf } from './forget.ts'
import type { CatalogTransaction, NewList, StoredDecision } from './store.ts'

export const STOP_FOR_GOOD = { on: false, isFinal: true } as const

type Request = Omit<KeepRequest, 'secret'>

interface PendingDecision {
  /** It is final, too, if an earlier Stop was. */
  readonly request: Request
  /** The newest decision of any server. */
  readonly known: KeepDecision | null
  readonly address: string | null
  readonly publish: (decision: KeepDecision) => void
}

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
  async decide(tx: CatalogTransaction, request: Request, list: NewList | null, address: string | null): KeepOutcome {
    const known = newest((await this.others?.newest(tx.id)) ?? null, tx.entry.decision)
    const secret = (list ?? tx.entry.kept)?.secret ?? null
    const pending: PendingDecision = {
      request: { ...request, ...(known?.at === FINAL_STOP && { isFinal: true }) },
      known,
      address,
      publish: (decision) => this.others?.decided(tx.id, decision, secret),
    }
    return request.on ? this.#decideKeep(tx, pending, list) : this.#decideStop(tx, pending)
  }

  /** Follows another server's decision, unless this one knows a newer one. */
  async adopt(tx: CatalogTransaction, decision: KeepDecision, list: NewList | null): KeepOutcome {
    const { kept, decision: known } = tx.entry
    if (known !== null && isNewer(known, decision)) return null
    const isKnown = known !== null && !isNewer(decision, known)
    if (decision.on) return isKnown && kept !== null ? null : this.keep(tx, decision, list, null)
    if (known === null || isKnown) return null
    if (kept !== null) this.#context.log('forgotten', { why: 'it was stopped on another server' })
    await saveStop(tx, decision, this.#now())
    return this.finishStop(tx)
  }

  /** `list` is null for another server's Keep that came without the secret. */
  async keep(
    tx: CatalogTransaction,
    decision: KeepDecision,
    list: NewList | null,
    address: string | null,
  ): KeepOutcome {
    await this.finishStop(tx)
    const isKept = tx.entry.kept !== null
    if (isKept || list === null) {
      // Without the list, only the stored Stop goes, because other servers keep the list again.
      await tx.saveDecision(isKept ? toStore(tx, decision, this.#now()) : null)
      return null
    }
    const refusal = await this.#admission.admit(tx, list, toStore(tx, decision, this.#now()), address)
    if (refusal !== null) return refusal
    this.#onKept(list)
    if (list.kind !== 'readable' || (await this.#context.store.readable!.open(tx.id, address))) return null
    const isEmpty = async (): Promise<boolean> => !(await tx.hasData())
    return (await forgetIf(this.#context, tx, 'it could not be opened', isEmpty)) ? 'not-stored' : null
  }

  /** Hands the list over to its tabs and erases it, if its Stop is stored and the deletion is still pending. */
  async finishStop(tx: CatalogTransaction, isReplaced = false): Promise<null> {
    const { store, logs } = this.#context
    const stop = tx.entry.decision
    if (stop?.remains !== 'pending') return null
    const timeout = isReplaced || stop.at === FINAL_STOP ? HAND_OVER_WITHIN : STOP_WITHIN
    await store.readable?.close(tx.id, timeout)
    await logs.close(tx.id, timeout)
    await tx.awaitRelease(timeout)
    await tx.erase()
    return null
  }

  /** Deletes the Stops that are too old or too many. */
  async dropSurplusStops(): Promise<void> {
    const { store, limits } = this.#context
    const storedBy = store.expiryClock.cutoff(STOP_TTL) ?? 0
    for (const [id, at] of await store.catalog.surplusStops(limits.stops, storedBy)) {
      await transact(this.#context, 'not-forgotten', id, async (tx) => {
        const { decision } = tx.entry
        const isSame = decision?.on === false && decision.at === at && decision.remains !== 'pending'
        if (isSame) await tx.saveDecision(null)
        return null
      })
    }
  }

  async #decideKeep(
    tx: CatalogTransaction,
    { request, known, address, publish }: PendingDecision,
    list: NewList | null,
  ): KeepOutcome {
    if (request.isFinal === true) return 'not-stored'
    const decision = decideOn(request, known, this.#now())
    if (decision === null) return null
    const refusal = await this.keep(tx, decision, list, address)
    if (refusal === null) publish(decision)
    return refusal
  }

  async #decideStop(tx: CatalogTransaction, { request, known, address, publish }: PendingDecision): KeepOutcome {
    const { kept, decision: stored } = tx.entry
    const isFinal = request.isFinal === true
    // Anyone who knows an id can keep it encrypted under an invented token, so that must not lead to a ban.
    const isBan = isFinal && (kept === null || kept.kind === 'readable')
    const stop = isBan ? { on: false, at: FINAL_STOP } : decideOn(request, known, this.#now())
    if (stop === null) return null

    const isUnknown = known?.on !== true && stored === null && !(await mayHaveData(tx))
    if (isUnknown && this.others === null) return null
    // Beside other servers it is stored anyway, because one of them may keep the list while Redis is unreachable.
    if (isUnknown && address !== null && !(await this.#unknownStops.take(address))) return 'too-fast'

    if (kept !== null && (isFinal || request.repeats !== undefined)) {
      const why = isFinal ? 'its link was replaced' : 'a browser has repeated an earlier Stop'
      this.#context.log('forgotten', { why })
    }
    await saveStop(tx, stop, this.#now())
    publish(stop)
    return this.finishStop(tx, isFinal)
  }

  #now(): Millis {
    return this.#context.store.expiryClock.now()
  }
}

async function saveStop(tx: CatalogTransaction, stop: KeepDecision, now: Millis): Promise<void> {
  const { kept, decision } = tx.entry
  await tx.saveDecision({
    ...toStore(tx, stop, now),
    remains: (await mayHaveData(tx)) ? 'pending' : (decision?.remains ?? 'none'),
    ...(kept?.kind === 'readable' && { hadLink: true }),
  })
}

function toStore({ entry }: CatalogTransaction, { on, at }: KeepDecision, now: Millis): StoredDecision {
  return { on, at, storedAt: now, ...(entry.decision?.hadLink === true && { hadLink: true }) }
}

/** Also true if the list's record is damaged, and its secret therefore unknown. */
async function mayHaveData(tx: CatalogTransaction): Promise<boolean> {
  const { kept, decision, isDamaged } = tx.entry
  if (kept !== null || isDamaged) return true
  return decision === null ? tx.hasRecords() : decision.on || decision.remains === 'pending'
}
