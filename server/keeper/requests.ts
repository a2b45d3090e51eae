/** Checks who may Keep or Stop what: secrets, tokens, and the operator's consent to rooms (K51). */
import type { KeepDecision } from '../../shared/keeper/decision.ts'
import type { DecisionRequest } from '../../shared/keeper/encrypted/protocol.ts'
import type { Answer, DeleteRequest, Deletion, KeepRequest } from '../../shared/signaling.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { isSecret, type EditSecret } from '../../shared/wire/share-link.ts'
import type { RoomAccess } from '../signaling/room-consent.ts'
import type { AdmissionControl } from './admission.ts'
import { offersEncryption, takesNewLogs, transact, type KeeperContext, type KeepOutcome } from './context.ts'
import { STOP_FOR_GOOD, type Decisions } from './decisions.ts'
import { readableOf, type CatalogTransaction, type NewList } from './store.ts'
import { hashToken, matchesHash } from './token-hash.ts'

type TokenKeep = DecisionRequest & { readonly type: 'keep' }
type TokenStop = DecisionRequest & { readonly type: 'stop' }

export class Requests {
  readonly #context: KeeperContext
  readonly #decisions: Decisions
  readonly #admission: AdmissionControl

  constructor(context: KeeperContext, decisions: Decisions, admission: AdmissionControl) {
    this.#context = context
    this.#admission = admission
    this.#decisions = decisions
  }

  /** See `ListKeeper.keep`. */
  async handle(
    request: KeepRequest | DecisionRequest,
    id: string,
    address: string | null,
    access: RoomAccess,
  ): KeepOutcome {
    const { onlyRooms = false, store } = this.#context
    if ('secret' in request) {
      return onlyRooms || store.readable === null ? 'no-keeper' : this.#bySecret(request, id, address)
    }
    if (request.type === 'stop') return this.#stopByToken(request, id, address)
    if (request.isRoom === true) return this.#keepRoom(request, id, address, access)
    return onlyRooms ? 'no-keeper' : this.#keepEncrypted(request, id, address)
  }

  /** See `ListKeeper.adopt`. */
  async adopt(id: string, decision: KeepDecision, secret: string | null): KeepOutcome {
    if (secret !== null && !isSecretOf(id, secret)) return 'malformed'
    const list = secret === null ? null : readableList(secret)
    return this.#transact(decision.on, id, (tx) => this.#decisions.adopt(tx, decision, list))
  }

  /** A Stop that needs no proof: the operator's, or the final one of a list whose link was replaced. */
  stop(id: string, isFinal: boolean, address: string | null = null): KeepOutcome {
    return this.#transact(false, id, (tx) => {
      // A damaged record may have been a room's.
      const stop = isFinal ? STOP_FOR_GOOD : { on: false, isRoom: tx.entry.isDamaged }
      return this.#decisions.decide(tx, stop, null, address)
    })
  }

  /** See `ListKeeper.deleteRoom`. */
  async deleteRoom(
    { room: id, token }: DeleteRequest,
    address: string | null,
    access: RoomAccess,
  ): Promise<Answer<Deletion>> {
    let found: Deletion['found'] = 'nothing'
    const refusal = await this.#transact(false, id, async (tx) => {
      const { kept, decision, isDamaged } = tx.entry
      if (kept !== null && !matchesHash(token, kept.tokenHash)) return null
      if (kept !== null || isDamaged) found = kept === null || kept.kind === 'room' ? 'room' : 'list'
      if (found === 'list') return null
      if (kept === null && decision?.isRoomDeleted) return this.#decisions.finishStop(tx)
      // A room that is not here may have been lost, evicted or refused, and a member's copy would bring it back.
      if (found === 'nothing') {
        if (access === 'refused' || !takesNewLogs(this.#context)) return null
        const overLimit = await this.#admission.admitDeletion(access === 'unlimited' ? null : address)
        if (overLimit !== null) return overLimit
      }
      return this.#decisions.decide(tx, { on: false, isRoom: true }, null, address)
    })
    return refusal === null ? { ok: true, found } : { ok: false, refusal }
  }

  async #bySecret(request: KeepRequest, id: string, address: string | null): KeepOutcome {
    const { secret, replaces } = request
    if (!isSecretOf(id, secret)) return 'malformed'
    const decide = (isSuccessor: boolean): KeepOutcome =>
      this.#transact(request.on, id, async (tx) => {
        const { kept } = tx.entry
        if (kept !== null && kept.kind !== 'readable') return 'not-stored'
        return this.#decisions.decide(tx, request, { ...readableList(secret), isSuccessor }, address)
      })
    if (replaces === undefined || replaces === secret || !isSecret(replaces)) return decide(false)
    const predecessor = keysOf(replaces).room
    await this.stop(predecessor, true, address)
    return this.#decisions.succeed(predecessor, address, decide)
  }

  async #keepEncrypted(request: TokenKeep, id: string, address: string | null): KeepOutcome {
    const { markers } = this.#context
    const { replaces } = request
    const decide = (isSuccessor: boolean): KeepOutcome =>
      this.#transact(true, id, async (tx) => {
        const refusal = this.#checkToken(tx, request.token)
        if (refusal !== null) return refusal
        const { kept } = tx.entry
        const isReplaced = markers?.get(request.markerId) !== undefined
        if (isReplaced || (kept !== null && kept.kind !== 'encrypted')) return 'not-stored'
        return this.#decisions.decide(tx, { on: true }, { ...encryptedList(request), isSuccessor }, address)
      })
    if (replaces === undefined || replaces.room === id) return decide(false)
    await this.#stopByToken({ type: 'stop', token: replaces.token, isFinal: true }, replaces.room, address)
    return this.#decisions.succeed(replaces.room, address, decide)
  }

  #stopByToken({ token, isFinal, repeats }: TokenStop, id: string, address: string | null): KeepOutcome {
    return this.#transact(false, id, async (tx) => {
      const refusal = this.#checkToken(tx, token)
      if (refusal !== null) return refusal
      // Without a list, the token cannot be checked. Such a Stop clears damaged records, but must not ban the list.
      const isChecked = tx.entry.kept !== null
      const stop =
        isFinal === true && isChecked ? STOP_FOR_GOOD : { on: false, ...(repeats !== undefined && { repeats }) }
      return this.#decisions.decide(tx, stop, null, address)
    })
  }

  /**
   * No user has pressed anything, so this Keep overrules no decision, and is not stored as one. A room that was lost or
   * evicted can therefore be kept again, and a deleted one cannot.
   */
  #keepRoom(request: TokenKeep, id: string, address: string | null, access: RoomAccess): KeepOutcome {
    const { store, markers } = this.#context
    return this.#transact(true, id, async (tx) => {
      const { kept, decision } = tx.entry
      if (kept?.kind === 'room') return this.#checkToken(tx, request.token)
      const isDecided = decision !== null || markers?.get(request.markerId) !== undefined
      if (access === 'refused' || !takesNewLogs(this.#context) || isDecided) return 'no-keeper'
      // A readable list whose records are damaged may have no decision.
      if ((await store.readable?.hasRecords(id)) === true) return 'not-stored'
      const limited = access === 'unlimited' ? null : address
      return this.#decisions.keep(tx, { on: true, at: store.expiryClock.now() }, encryptedList(request), limited)
    })
  }

  #checkToken({ entry }: CatalogTransaction, token: string): 'no-keeper' | 'malformed' | null {
    const { kept } = entry
    if (kept === null) return offersEncryption(this.#context, entry) ? null : 'no-keeper'
    return matchesHash(token, kept.tokenHash) ? null : 'malformed'
  }

  #transact(isKeep: boolean, id: string, task: (tx: CatalogTransaction) => KeepOutcome): KeepOutcome {
    return transact(this.#context, isKeep ? 'not-kept' : 'not-forgotten', id, task)
  }
}

const readableList = (secret: EditSecret): NewList => ({ ...readableOf(secret), checkpoint: new Uint8Array() })

const encryptedList = ({ token, isRoom, markerId, checkpoint }: TokenKeep): NewList => ({
  kind: isRoom === true ? 'room' : 'encrypted',
  secret: null,
  tokenHash: hashToken(token),
  markerId,
  checkpoint,
})

const isSecretOf = (id: string, secret: string): secret is EditSecret => isSecret(secret) && keysOf(secret).room === id
