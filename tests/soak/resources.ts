/** Measures the resources of a Chromium page: heap, DOM nodes, peer connections, timers, and its origin's storage. */
import type { Page } from 'playwright-core'
import type { Buckets } from '../../client/storage/buckets.ts'

declare global {
  interface Window {
    counted: { readonly connections: WeakRef<RTCPeerConnection>[]; readonly timers: Set<number | undefined> }
  }
}

/** Runs in each page before its own scripts. */
export function beginCounting(): void {
  const counted: Window['counted'] = (window.counted = { connections: [], timers: new Set() })
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(configuration?: RTCConfiguration) {
      super(configuration)
      counted.connections.push(new WeakRef(this))
    }
  }
  const page: Window = window
  const [once, often, clear] = [page.setTimeout.bind(page), page.setInterval.bind(page), page.clearTimeout.bind(page)]
  const track = (timer: number): number => (counted.timers.add(timer), timer)
  page.setInterval = (...args) => track(often(...args))
  page.setTimeout = (run, ms) => {
    const timer = once(() => counted.timers.delete(timer) && (run as () => void)(), ms)
    return track(timer)
  }
  page.clearTimeout = page.clearInterval = (timer) => {
    counted.timers.delete(timer)
    clear(timer)
  }
}

/**
 * Measures the page after a garbage collection. Closed connections count as long as something still references them.
 */
export async function resourcesOf(page: Page) {
  const session = await page.context().newCDPSession(page)
  await session.send('HeapProfiler.collectGarbage')
  const { usedSize, backingStorageSize } = await session.send('Runtime.getHeapUsage')
  const { nodes, jsEventListeners: listeners } = await session.send('Memory.getDOMCounters')
  await session.detach()
  const open = await page.evaluate(() => ({
    connections: window.counted.connections.filter((one) => one.deref() !== undefined).length,
    timers: window.counted.timers.size,
  }))
  return {
    heapKb: Math.round((usedSize + backingStorageSize) / 1_000),
    nodes,
    listeners,
    ...open,
    ...(await page.evaluate(stored)),
  }
}

/** Counts databases and stored bytes. Each Raft node has a database in its own storage bucket. */
async function stored() {
  const buckets = await (navigator as unknown as { storageBuckets: Buckets }).storageBuckets.keys()
  const { usage = 0 } = await navigator.storage.estimate()
  return { databases: buckets.length + (await indexedDB.databases()).length, storedKb: Math.round(usage / 1_000) }
}
