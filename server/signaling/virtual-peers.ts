/** Members of a room that have no socket here: keepers in this process, and tabs on other servers. No limits apply to them. */
import type { KeepDecision } from '../../shared/keeper/decision.ts'
import type { Joined, JoinRequest, KeepRequest, KeepStatus, SignalingRefusal, ServerToClient } from '../../shared/signaling.ts'

/** A place in a room of the signaling server. */
export interface Seated {
  readonly joined: Joined
  signal(to: string, bytes: Uint8Array): void
  leave(): void
}
export type TakeSeat = (request: JoinRequest, hears: ServerToClient) => Seated

/** A signaling server in this process. */
export interface SignalingHere {
  readonly takeSeat: TakeSeat
}

/** How long a Stop is stored, in milliseconds. For so long, a server that was away learns of it. */
export const STOP_LASTS = 90 * 24 * 60 * 60 * 1_000

/** The decisions of the other servers behind the same address. */
export interface SharedDecisions {
  /** Null if there is none, or nobody answers. */
  newest(room: string): Promise<KeepDecision | null>
  /** This server has made a decision and stored it. `secret` is null if it does not know it. */
  decided(room: string, decision: KeepDecision, secret: string | null): void
}

/** Keeps lists on this server (K10). */
export interface ListKeeper {
  /** The secret of each list, by its room. */
  readonly lists: ReadonlyMap<string, string>
  /** The newest Keep or Stop that this server knows, by room. Each list has one. */
  readonly decisions: ReadonlyMap<string, KeepDecision>
  keeps(room: string): boolean
  statusOf(room: string): KeepStatus
  /** `listener` is called when the room's status changes, until the returned function is called. */
  watch(room: string, listener: (status: KeepStatus) => void): () => void
  /** A tab has entered this room. */
  entered(room: string, address: string | null): void
  /** Null if it is done. `room` and `address` are those of the tab that asks; without an address, another server has counted it. */
  keep(request: KeepRequest, room: string, address: string | null): Promise<SignalingRefusal | null>
  /** Follows another server's decision, unless this one knows a newer one. Only with the secret can it begin to keep a list. */
  adopt(room: string, decision: KeepDecision, secret: string | null): Promise<SignalingRefusal | null>
  shareDecisions(others: SharedDecisions): void
}
