/**
 * Virtual peers are room members without a socket on this server: keepers in this process, and tabs on other servers.
 * No limits apply to them.
 */
import type { KeepDecision } from '../../shared/keeper/decision.ts'
import type { PeekedPart, PeekRequest } from '../../shared/keeper/encrypted/peek-protocol.ts'
import type {
  AcquireRequest,
  DecisionRequest,
  HolderRequest,
  LogGrant,
  StoreEvent,
} from '../../shared/keeper/encrypted/protocol.ts'
import type {
  Answer,
  DeleteRequest,
  Deletion,
  Joined,
  JoinRequest,
  KeepRequest,
  KeepStatus,
  SignalingRefusal,
  ServerToClient,
} from '../../shared/signaling.ts'
import type { RoomAccess } from './room-consent.ts'

/** A virtual peer's handle on its room slot. */
export interface VirtualPeerSlot {
  readonly joined: Joined
  signal(to: string, bytes: Uint8Array): void
  publishMarkers?(markers: readonly string[]): void
  leave(): void
}
export type TakeSeat = (request: JoinRequest, listener: ServerToClient) => VirtualPeerSlot

/** A socket that sends `store` requests. The same object stands for it as long as it is connected. */
export interface StoreClient {
  readonly address: string
  emit(event: StoreEvent): void
}

/** The encrypted logs of a server's keeper. */
export interface EncryptedLogs {
  acquire(room: string, client: StoreClient, request: AcquireRequest): Promise<Answer<LogGrant>>
  peek(request: PeekRequest): Promise<Answer<PeekedPart>>
  /** Undefined until a tab has asked for the room's log. */
  lockOf(room: string): HolderPort | undefined
}

/** See `LogLock`. */
interface HolderPort {
  request(client: StoreClient, request: HolderRequest | { readonly type: 'alive' }): Promise<Answer<object>>
  fence(client: StoreClient, refusal: SignalingRefusal): void
  disconnected(client: StoreClient): void
}

/** A signaling server in this process. */
export interface SignalingHere {
  readonly takeSeat: TakeSeat
  /** For `readRoom`. No limits apply. */
  readonly peek?: (request: PeekRequest) => Promise<Answer<PeekedPart>>
  /** For `deleteRoom`. No limits apply. */
  readonly deleteRoom?: (request: DeleteRequest) => Promise<Answer<Deletion>>
}

/** How long a list's Stop is stored, in milliseconds. A server that was down for less than this still learns of the Stop. */
export const STOP_TTL = 90 * 24 * 60 * 60 * 1_000

/** The decisions of the other servers behind the same address. */
export interface SharedDecisions {
  /** The room's newest decision. Null if there is none or Redis does not answer. */
  newest(room: string): Promise<KeepDecision | null>
  /** Publishes a decision that this server has made and stored. `secret` is null if this server does not know it. */
  decided(room: string, decision: KeepDecision): void
}

/** Between servers that share a database (K62). `holder` is the id of a keeper. */
export type LogMessage = { readonly room: string; readonly holder: string } & (
  | { readonly is: 'log-wanted'; readonly isHidden: boolean }
  | { readonly is: 'log-answer'; readonly stays: boolean }
)

/** What a keeper needs if other servers share its store (K60). */
export interface SharedLogs {
  /** Fetches the room's status, so that a join can report it. Waits for a limited time (K60c), and never rejects. */
  prepare(room: string): Promise<void>
  /** Call when a keeper on another server has joined or left the room. */
  keeperMoved(room: string): void
  handle(message: LogMessage): void
}

/** Keeps lists on this server (K10). */
export interface ListKeeper {
  /** Null with a folder. */
  readonly shared: SharedLogs | null
  /** The secret of each readable list, by room id. */
  readonly lists: ReadonlyMap<string, string>
  readonly logs: EncryptedLogs
  /** The newest Keep or Stop that this server knows, by room id. Every kept list has one. */
  readonly decisions: ReadonlyMap<string, KeepDecision>
  keeps(room: string): boolean
  /** True if what is kept under this id is an app's room, and no list. */
  keepsRoom(room: string): boolean
  /** `store.rooms` does not yet take the connection into account. */
  statusOf(room: string): KeepStatus
  /** `listener` is called when the room's status changes, until the returned function is called. */
  watch(room: string, listener: (status: KeepStatus) => void): () => void
  /** Called when a tab joins the room. */
  entered(room: string, address: string | null): void
  /**
   * Handles a Keep or Stop, and resolves to null on success. `room` and `address` are the requesting tab's. A null
   * address means that another server has already rate-limited the request. Without `access`, no new room is kept.
   */
  keep(
    request: KeepRequest | DecisionRequest,
    room: string,
    address: string | null,
    access?: RoomAccess,
  ): Promise<SignalingRefusal | null>
  /** Erases a room, and refuses it from then on (K58). Answers once both are durable. A null address has no limit. */
  deleteRoom(request: DeleteRequest, address: string | null, access: RoomAccess): Promise<Answer<Deletion>>
  /**
   * Adopts another server's decision, unless this server knows a newer one. Starting to keep a list requires `secret`.
   */
  adopt(room: string, decision: KeepDecision, secret: string | null): Promise<SignalingRefusal | null>
  shareDecisions(others: SharedDecisions): void
}
