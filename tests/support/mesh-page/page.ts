/** A page with only a mesh, which tests control through `probe`. Bytes are passed as base64. */
import { openLazyMesh, type LazyMesh } from '../../../client/network/lazy-mesh.ts'
import { loadAndOpenMesh } from '../../../client/network/load-mesh.ts'
import type { Clock } from '../../../shared/host/ports.ts'
import { keysOf } from '../../../shared/wire/keys.ts'
import { Recorder, type TransportEvent } from '../recorder.ts'

/** Plain timers are enough, because this page is always visible. */
const clock: Clock = {
  now: () => performance.now(),
  wall: () => Date.now(),
  random: () => Math.random(),
  wake(at, callback) {
    const timer = setTimeout(callback, Math.max(0, Math.ceil(at - performance.now())))
    return () => clearTimeout(timer)
  },
}

export interface ProbeOptions {
  readonly tab: string
  readonly secret: string
  readonly signalingUrl?: string
}

// These tests count network links, so tabs must not connect within the browser.
Reflect.deleteProperty(globalThis, 'BroadcastChannel')

let opened: { readonly mesh: LazyMesh; readonly recorder: Recorder } | null = null

const probe = {
  open({ secret, ...options }: ProbeOptions): void {
    const mesh = openLazyMesh({ ...options, keys: keysOf(secret), clock }, loadAndOpenMesh)
    opened = { mesh, recorder: new Recorder(mesh) }
  },
  call: (name: string, args: readonly unknown[]): void => opened!.recorder.call(name, args),
  events: (after: number): Promise<readonly TransportEvent[]> => opened!.recorder.events(after),
  counts: (): Readonly<Record<string, number>> => opened!.mesh.counts,
  links: (): ReturnType<LazyMesh['links']> => opened!.mesh.links(),
}

export type Probe = typeof probe
Object.assign(globalThis, { probe })
