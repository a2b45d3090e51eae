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

type Request = Omit<KeepRequest, 'secret'> & {
  /** On a Stop: it deletes a room, although the store may have no record that says so. */
  readonly isRoom?: boolean
}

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
    const pending: PendingDecision = {
      request: { ...request, ...(known?.at === FINAL_STOP && { isFinal: true }) },
      known,
      address,
      publish: (decision) => this.others?.decided(tx.id, decision),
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
    await saveStop(tx, decision, this.#now(), decision.at === FINAL_STOP ? STOP_FOR_GOOD : {})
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

  /**
   * Runs the Keep of a list that replaces the list `predecessor`, and tells it whether it has that list's place (K22b).
   * The place is taken first, so that only one Keep on any server gets it, and is given back if that Keep fails.
   */
  async succeed(predecessor: string, address: string | null, keep: (hasPlace: boolean) => KeepOutcome): KeepOutcome {
    const { store, growth } = this.#context
    const swapPlace = (bytes: number | undefined): Promise<number | undefined> =>
      store.catalog.transact(predecessor, async (tx) => {
        if (tx.entry.decision?.on !== false) return undefined
        const { vacatedBytes, ...stop } = tx.entry.decision
        if (bytes !== vacatedBytes) await tx.saveDecision(bytes === undefined ? stop : { ...stop, vacatedBytes: bytes })
        return vacatedBytes
      })
    // The Keep reports a failure of the store.
    const bytes = await swapPlace(undefined).catch(() => undefined)
    if (bytes === undefined) return keep(false)
    // Otherwise today's allowance might not suffice for the upload (K56).
    growth.lists.add(address, -bytes)
    const refusal = await keep(true)
    if (refusal !== null) await swapPlace(0).catch(() => {})
    return refusal
  }

  /** Deletes the Stops of lists that are too old or too many. */
  async dropSurplusStops(): Promise<void> {
    const { store, limits } = this.#context
    const storedBy = store.expiryClock.cutoff(STOP_TTL) ?? 0
    for (const [id, at] of await store.catalog.surplusStops(limits.stops, storedBy)) {
      await transact(this.#context, 'not-forgotten', id, async (tx) => {
        const { decision } = tx.entry
        const isSame = decision?.on === false && decision.at === at && decision.remains !== 'pending'
        if (isSame && !decision.isRoomDeleted) await tx.saveDecision(null)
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
    if (isUnknown && request.isRoom !== true) {
      if (this.others === null) return null
      // Beside other servers it is stored anyway, because one of them may keep the list while Redis is unreachable.
      if (address !== null && !(await this.#unknownStops.take(address))) return 'too-fast'
    }

    if (kept !== null && (isFinal || request.repeats !== undefined)) {
      const why = isFinal ? 'its link was replaced' : 'a browser has repeated an earlier Stop'
      this.#context.log('forgotten', { why })
    }
    await saveStop(tx, stop, this.#now(), request)
    publish(stop)
    return this.finishStop(tx, isFinal)
  }

  #now(): Millis {
    return this.#context.store.expiryClock.now()
  }
}

async function saveStop(
  tx: CatalogTransaction,
  stop: KeepDecision,
  now: Millis,
  { isFinal, isRoom }: Pick<Request, 'isFinal' | 'isRoom'>,
): Promise<void> {
  const { kept, decision } = tx.entry
  const isReplacedList = isFinal === true && kept !== null && kept.kind !== 'room'
  const vacatedBytes = isReplacedList ? tx.logBytes : decision?.vacatedBytes
  await tx.saveDecision({
    ...toStore(tx, stop, now),
    remains: (await mayHaveData(tx)) ? 'pending' : (decision?.remains ?? 'none'),
    ...(kept?.kind === 'readable' && { hadLink: true }),
    ...((isRoom === true || kept?.kind === 'room') && { isRoomDeleted: true }),
    ...(vacatedBytes !== undefined && { vacatedBytes }),
  })
}

function toStore({ entry }: CatalogTransaction, { on, at }: KeepDecision, now: Millis): StoredDecision {
  const { hadLink, isRoomDeleted } = entry.decision ?? {}
  return { on, at, storedAt: now, ...(hadLink && { hadLink }), ...(isRoomDeleted && { isRoomDeleted }) }
}

/** Also true if the list's record is damaged, and its secret therefore unknown. */
async function mayHaveData(tx: CatalogTransaction): Promise<boolean> {
  const { kept, decision, isDamaged } = tx.entry
  if (kept !== null || isDamaged) return true
  return decision === null ? tx.hasRecords() : decision.on || decision.remains === 'pending'
}
