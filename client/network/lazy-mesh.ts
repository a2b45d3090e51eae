/**
 * A mesh whose code is loaded lazily. A stored list can be shown without a connection, so the mesh code loads while the
 * disk is read. Until it has loaded, no peers are known.
 */
import type { Clock, TabId, Transport, TransportListener } from '../../shared/host/ports.ts'
import type { IceServer, KeepFailure, KeepRequest, KeepStatus } from '../../shared/signaling.ts'
import type { ListKeys } from '../../shared/wire/keys.ts'
import type { LinkMarker, MarkerPort, MarkerWatcher } from '../../shared/wire/link-marker.ts'
import type { Mesh } from '../../shared/mesh/mesh.ts'
import type { OpenMeshOptions } from './open-mesh.ts'
import type { Reach } from '../../shared/mesh/options.ts'
import { generateTabId } from '../../shared/mesh/tab-id.ts'
import { retryDelay } from '../../shared/mesh/backoff.ts'
import type { PeerPath } from '../../shared/mesh/types.ts'

export type OpenMesh = (options: OpenMeshOptions) => Promise<Mesh>

/**
 * Opens the page's mesh, and retries connections at once when the browser comes back online or the page becomes
 * visible.
 */
export function openLazyMesh(options: OpenMeshOptions, open: OpenMesh): LazyMesh {
  const listeners = new AbortController()
  const mesh = new LazyMesh(
    () => open(options),
    options.clock,
    () => listeners.abort(),
  )
  const retryNow = () => mesh.retryNow()
  const { signal } = listeners
  addEventListener('online', retryNow, { signal })
  addEventListener('pageshow', retryNow, { signal })
  document.addEventListener('visibilitychange', () => document.visibilityState === 'visible' && retryNow(), { signal })
  return mesh
}

export class LazyMesh implements Transport, MarkerPort {
  onKeepStatus = (): void => {}
  readonly #load: () => Promise<Mesh>
  readonly #clock: Clock
  readonly #onClosed: () => void
  #mesh: Mesh | null = null
  #hello: Uint8Array | null = null
  #listener: TransportListener | null = null
  /** Calls to replay once the mesh has loaded. */
  readonly #deferred: ((mesh: Mesh) => void)[] = []
  #votes = false
  #failures = 0
  #cancelRetry: (() => void) | null = null
  #isClosed = false

  /**
   * `load` is retried if it fails, because the server may be unavailable. `onClosed` is called when the mesh is closed.
   */
  constructor(load: () => Promise<Mesh>, clock: Clock, onClosed = (): void => {}) {
    this.#load = load
    this.#clock = clock
    this.#onClosed = onClosed
    this.#tryLoad()
  }

  get counts(): Mesh['counts'] {
    return this.#mesh?.counts ?? {}
  }
  links(): ReturnType<Mesh['links']> {
    return this.#mesh?.links() ?? []
  }
  get ice(): readonly IceServer[] {
    return this.#mesh?.joined.ice ?? []
  }
  get keepStatus(): KeepStatus {
    return this.#mesh?.keepStatus ?? {}
  }
  keep(request: KeepRequest): Promise<KeepFailure | null> {
    return this.#mesh?.keep(request) ?? Promise.resolve('no-keeper')
  }
  get store(): Mesh['store'] {
    return this.#mesh?.store
  }
  get push(): Mesh['push'] {
    return this.#mesh?.push
  }
  watchMarker(watcher: MarkerWatcher): void {
    this.#whenLoaded((mesh) => mesh.watchMarker(watcher))
  }
  publishMarkers(markers: readonly LinkMarker[]): void {
    this.#mesh?.publishMarkers(markers)
  }
  pathTo(tab: TabId): PeerPath {
    return this.#mesh?.pathTo(tab) ?? 'straight'
  }
  get awaitsTabs(): boolean {
    return this.#mesh?.awaitsTabs ?? false
  }
  get isConnecting(): boolean {
    return this.#mesh?.isConnecting ?? this.#failures === 0
  }
  get isUnauthorized(): boolean {
    return this.#mesh?.isUnauthorized ?? false
  }
  get reach(): Reach {
    return this.#mesh?.reach ?? 'linked'
  }

  setHello(hello: Uint8Array, canWait = false): void {
    this.#hello = hello
    this.#mesh?.setHello(hello, canWait)
  }
  listen(listener: TransportListener): void {
    this.#listener = listener
    this.#mesh?.listen(listener)
  }
  cut(tabs: readonly TabId[]): void {
    this.#whenLoaded((mesh) => mesh.cut(tabs))
  }
  part(tabs: readonly TabId[]): void {
    this.#whenLoaded((mesh) => mesh.part(tabs))
  }
  heal(): void {
    this.#whenLoaded((mesh) => mesh.heal())
  }

  send(tab: TabId, message: Uint8Array, mayBeLost = false): void {
    this.#mesh?.send(tab, message, mayBeLost)
  }
  broadcastEarly(message: Uint8Array): readonly TabId[] {
    return this.#mesh?.broadcastEarly(message) ?? []
  }
  sendLowPriority(tab: TabId, message: Uint8Array): boolean {
    return this.#mesh?.sendLowPriority(tab, message) === true
  }
  fragmentsFrom(tab: TabId): number {
    return this.#mesh?.fragmentsFrom(tab) ?? 0
  }
  sendEarly(message: Uint8Array, except?: ReadonlySet<TabId>): TabId | null {
    return this.#mesh?.sendEarly(message, except) ?? null
  }
  refuse(tab: TabId, reason: string): void {
    this.#mesh?.refuse(tab, reason)
  }
  rest(tabs: readonly TabId[]): void {
    this.#mesh?.rest(tabs)
  }
  vote(votes: boolean, leads?: boolean): void {
    this.#votes = votes
    this.#mesh?.vote(votes, leads)
  }

  farewell(frames: Parameters<Mesh['farewell']>[0]): void {
    this.#isClosed = true
    this.#cancelRetry?.()
    this.#mesh?.farewell(frames)
    this.#onClosed()
  }
  close(): void {
    this.farewell([])
  }

  retryNow(): void {
    if (this.#mesh !== null) this.#mesh.retryNow()
    else if (this.#cancelRetry !== null) this.#tryLoad()
  }

  #whenLoaded(call: (mesh: Mesh) => void): void {
    if (this.#mesh === null) this.#deferred.push(call)
    else call(this.#mesh)
  }

  #tryLoad(): void {
    this.#cancelRetry?.()
    this.#cancelRetry = null
    this.#load().then(
      (mesh) => {
        if (this.#isClosed) return
        this.#mesh = mesh
        mesh.onKeepStatus = () => this.onKeepStatus()
        for (const call of this.#deferred) call(mesh)
        if (this.#votes) mesh.vote(true)
        if (this.#hello !== null) mesh.setHello(this.#hello)
        if (this.#listener !== null) mesh.listen(this.#listener)
      },
      () => {
        if (this.#isClosed) return
        this.#cancelRetry = this.#clock.wake(
          this.#clock.now() + retryDelay(this.#failures++, this.#clock.random()),
          () => this.#tryLoad(),
        )
      },
    )
  }
}

/** Generates this page's tab id for a signaling room. */
export function newTab({ signalKey }: ListKeys): TabId {
  return generateTabId(signalKey, crypto.getRandomValues(new Uint8Array(12)))
}

/** Some browsers are built without WebRTC, and in others a privacy setting disables it. */
export function supportsWebRtc(): boolean {
  // simple-peer accepts both names.
  return ['RTCPeerConnection', 'webkitRTCPeerConnection'].some(
    (name) => typeof Reflect.get(globalThis, name) === 'function',
  )
}
