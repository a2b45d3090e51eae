/** The cost of idle tabs, and the latency of the first edit after an idle period. */
import type { BrowserContext, Page } from 'playwright-core'
import { startServer } from '../../server/server.ts'
import type { Machine } from '../support/browser.ts'
import { killMachine } from '../support/kill.ts'
import { round, wideSpread } from './figures.ts'
import type { Figures } from './figures.ts'
import { usageOf } from './machine-cost.ts'
import type { ResourceUsage } from './machine-cost.ts'
import { openCluster, openTab, pause, settled, startMachine } from './tabs.ts'

declare global {
  interface Window {
    said: { count: number; bytes: number }
    connections: Set<RTCPeerConnection>
  }
}

const TABS = [1, 3, 5, 10]
/** Long enough for a cluster to go idle after its last use. */
const STILL_MS = 13_000
const MEASURED_MS = 20_000
const VOTERS = 3

export async function rest(base: string): Promise<Figures> {
  let all = await baselineCost(base)
  for (const count of TABS) all = { ...all, ...(await costOf(count, base)) }
  return all
}

/** The baseline: the browser's own cost with an empty page. */
async function baselineCost(base: string): Promise<Figures> {
  const machine = await startMachine()
  try {
    const page = await machine.context.newPage()
    await page.goto(`${base}healthz`)
    await pause(STILL_MS)
    const { processor, wakes } = await usagePerSecond(machine.profile)
    return { rest_empty_cores: round(processor, 3), rest_empty_wakes: round(wakes, 3) }
  } finally {
    await machine.discard()
  }
}

async function costOf(count: number, base: string): Promise<Figures> {
  const machine = await startMachine()
  try {
    await machine.context.addInitScript(countFrames)
    const contexts = Array.from({ length: count }, () => machine.context)
    const pages = await openCluster(contexts, base)
    await pause(STILL_MS)
    const before = await sentBy(pages)
    const { processor, wakes, seconds } = await usagePerSecond(machine.profile)
    const after = await sentBy(pages)
    return {
      [`rest_${count}_cores_a_tab`]: round(processor / count, 3),
      [`rest_${count}_wakes_a_tab`]: round(wakes / count, 1),
      [`rest_${count}_messages_a_tab`]: round((after.count - before.count) / seconds / count, 2),
      [`rest_${count}_bytes_a_tab`]: round((after.bytes - before.bytes) / seconds / count, 1),
      [`rest_${count}_wire_bytes_a_tab`]: round((after.wire - before.wire) / seconds / count, 0),
    }
  } finally {
    await machine.discard()
  }
}

/** Resource usage per second, averaged over the measurement. */
async function usagePerSecond(profile: string): Promise<ResourceUsage & { readonly seconds: number }> {
  const [before, startedAt] = [usageOf(profile), performance.now()]
  await pause(MEASURED_MS)
  const [after, seconds] = [usageOf(profile), (performance.now() - startedAt) / 1_000]
  return {
    processor: (after.processor - before.processor) / seconds,
    wakes: (after.wakes - before.wakes) / seconds,
    seconds,
  }
}

/** An init script that counts the frames a page sends on data channels. */
export function countFrames(): void {
  window.said = { count: 0, bytes: 0 }
  window.connections = new Set()
  const connection = RTCPeerConnection.prototype
  const open = Object.getOwnPropertyDescriptor(connection, 'setLocalDescription')!
    .value as RTCPeerConnection['setLocalDescription']
  connection.setLocalDescription = function (this: RTCPeerConnection, ...description: Parameters<typeof open>) {
    window.connections.add(this)
    return open.apply(this, description)
  } as typeof open
  const channel = RTCDataChannel.prototype
  const send = Object.getOwnPropertyDescriptor(channel, 'send')!.value as (
    this: RTCDataChannel,
    frame: Uint8Array,
  ) => void
  channel.send = function (this: RTCDataChannel, frame: unknown): void {
    window.said.count++
    window.said.bytes += (frame as Uint8Array).byteLength
    send.call(this, frame as Uint8Array)
  }
}

interface SentTotals {
  readonly count: number
  readonly bytes: number
  /** Including the overhead of SCTP and DTLS. */
  readonly wire: number
}

export async function sentBy(pages: readonly Page[]): Promise<SentTotals> {
  const all = await Promise.all(pages.map((page) => page.evaluate(readSentTotals)))
  return all.reduce((sum, { count, bytes, wire }) => ({
    count: sum.count + count,
    bytes: sum.bytes + bytes,
    wire: sum.wire + wire,
  }))
}

async function readSentTotals(): Promise<SentTotals> {
  let wire = 0
  for (const connection of window.connections) {
    const stats = await connection.getStats()
    stats.forEach((stat: { readonly type: string; readonly bytesSent?: number }) => {
      if (stat.type === 'transport') wire += stat.bytesSent ?? 0
    })
  }
  return { ...window.said, wire }
}

/**
 * One tab for each browser. During every second idle period, the signaling server is stopped so that it cannot report
 * the loss, and the leader's browser is killed.
 */
export async function firstEdits(closings: number, dist: string): Promise<Figures> {
  // A round takes half a minute, so there are fewer rounds than closings.
  const rounds = Math.ceil(closings / 4)
  let server = await startServer({ port: 0, dist })
  const { port } = server
  const machines = new Map<BrowserContext, Machine>()
  const start = async (profile?: string): Promise<BrowserContext> => {
    const machine = await startMachine(profile)
    machines.set(machine.context, machine)
    return machine.context
  }
  const [withLeader, leaderless]: [number[], number[]] = [[], []]
  try {
    const contexts: BrowserContext[] = []
    for (let k = 0; k < VOTERS; k++) contexts.push(await start())
    let pages = await openCluster(contexts, `http://localhost:${port}/`)
    const url = pages[0]!.url()
    for (let k = 0; k < rounds; k++) {
      const { others } = await settled(pages)
      await pause(STILL_MS)
      withLeader.push(await firstEdit(others[0]!))
      const { leader, others: left } = await settled(pages)
      await server.close()
      await pause(STILL_MS)
      const machine = machines.get(leader.context())!
      await killMachine(machine)
      leaderless.push(await firstEdit(left[0]!))
      server = await startServer({ port, dist })
      machines.delete(machine.context)
      pages = [...left, await openTab(await start(machine.profile), url)]
    }
  } finally {
    for (const machine of machines.values()) await machine.discard()
    await server.close()
  }
  return { ...wideSpread('rest_edit_ms', withLeader), ...wideSpread('rest_edit_crash_ms', leaderless) }
}

/** The time from the first touch until the edit that follows immediately is agreed. */
async function firstEdit(page: Page): Promise<number> {
  return page.evaluate(async () => {
    const startedAt = performance.now()
    dispatchEvent(new Event('pointerdown'))
    const result = await window.flotilla.add('after a rest')
    if (!result.ok) throw new Error(result.reason)
    return performance.now() - startedAt
  })
}
