/** Three servers on one Redis behind a load balancer are killed in turn while tabs edit. */
import { once } from 'node:events'
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { balance } from '../support/balancer.ts'
import { startRedis } from '../support/redis.ts'
import { emptyPage, spawnServer } from '../support/site.ts'
import { ended } from './fixture.ts'
import { within, WrittenRoom } from './written-room.ts'

/**
 * Set `ROOMS=200 MINUTES=10 EVERY=60 RELAYED=20` for a stress run (docs/benchmarks.md), which prints its progress and
 * results.
 */
const IS_STRESS_RUN = process.env['ROOMS'] !== undefined
const ROOMS = Number(process.env['ROOMS'] ?? 10)
const MINUTES = Number(process.env['MINUTES'] ?? 0.75)
const KILL_EVERY_MS = MINUTES < 5 ? 3_000 : 20_000
export const TIMEOUT_MS = MINUTES * 60_000 + 600_000
const EDIT_EVERY_MS = 1_000 * Number(process.env['EVERY'] ?? 0.5)
/** One in this many rooms has no direct links. */
const RELAYED = Number(process.env['RELAYED'] ?? 1)
const OPENED_AT_ONCE = 10
const REPORT_INTERVAL_MS = 10_000
const LONG_MS = 30_000

const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms))
const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0)

/** Starts three servers behind one load balancer. */
async function startServers() {
  const redis = await startRedis()
  ended.push(() => redis.stop())
  const page = emptyPage()
  const launch = (port: number) => spawnServer(page, port, '127.0.0.1', [], { REDIS_URL: redis.url })
  const servers = await Promise.all([launch(0), launch(0), launch(0)])
  ended.push(() => servers.forEach(({ child }) => child.kill('SIGKILL')))
  const { port, close } = await balance(servers.map((server) => server.port))
  ended.push(close)
  const killed = { count: 0 }
  const kill = async (): Promise<void> => {
    const nth = killed.count % 3
    const { child, port: its } = servers[nth]!
    const exit = once(child, 'exit')
    child.kill('SIGKILL')
    await exit
    killed.count += 1
    servers[nth] = await within(launch(its), () => 'a killed server does not start again')
  }
  return { port, kill, killed }
}

/** Expects every agreed edit in every tab exactly once. A stress run ignores `kills`, and goes on for `MINUTES`. */
export async function expectEditsSurviveServerKills(kills: number): Promise<void> {
  const { port, kill, killed } = await startServers()
  const rooms: WrittenRoom[] = []
  ended.push(() => rooms.forEach((room) => room.close()))
  let doing = 'opening'
  if (IS_STRESS_RUN) {
    ended.push(reportPeriodically(() => ({ doing, killed: killed.count, ...countsOf(rooms), ...slowestOf(rooms) })))
  }

  while (rooms.length < ROOMS) {
    const next = Array.from({ length: Math.min(OPENED_AT_ONCE, ROOMS - rooms.length) }, (_, k) => rooms.length + k)
    rooms.push(...(await Promise.all(next.map((nth) => WrittenRoom.open(`room ${nth}`, port, nth % RELAYED > 0)))))
  }
  doing = 'writing'
  const end = Date.now() + MINUTES * 60_000
  let isOver = false
  const edits: Promise<void>[] = []
  const write = async (): Promise<void> => {
    // Spread the edits over the rooms, as real traffic would be.
    for (let n = 0; ; n++) {
      if (isOver) return
      edits.push(rooms[n % ROOMS]!.write())
      await pause(EDIT_EVERY_MS / ROOMS)
    }
  }
  const killAll = async (): Promise<void> => {
    for (;;) {
      await pause(KILL_EVERY_MS)
      isOver = IS_STRESS_RUN ? Date.now() >= end : killed.count === kills
      if (isOver) return
      await kill()
    }
  }
  await Promise.all([write(), killAll().finally(() => (isOver = true))])
  doing = 'waiting for the last edits'
  await within(Promise.all(edits), () => `edits are pending in ${rooms.find(({ pending }) => pending > 0)?.state}`)
  doing = 'comparing'
  for (const room of rooms) await room.check()
  if (!IS_STRESS_RUN) return
  const waits = rooms.flatMap((room) => room.waits).toSorted((a, b) => a - b)
  console.log({
    minutes: MINUTES,
    killed: killed.count,
    edits: waits.length,
    ...countsOf(rooms),
    median: waits[waits.length >> 1],
    most: waits.at(-1),
  })
}

function countsOf(rooms: readonly WrittenRoom[]): object {
  return {
    rooms: rooms.length,
    agreed: sum(rooms.map(({ agreed }) => agreed)),
    pending: sum(rooms.map(({ pending }) => pending)),
  }
}

/** The room with the oldest pending edit, if that has waited for at least `LONG_MS`. */
function slowestOf(rooms: readonly WrittenRoom[]): object {
  const [slowest] = rooms.toSorted((a, b) => b.waitsFor - a.waitsFor)
  return slowest === undefined || slowest.waitsFor < LONG_MS
    ? {}
    : { waitsMs: Math.round(slowest.waitsFor), in: slowest.state }
}

/** Periodically prints the run's progress and this process's load. Returns a function that stops it. */
function reportPeriodically(progress: () => object): () => void {
  const lag = monitorEventLoopDelay()
  lag.enable()
  let before = process.cpuUsage()
  const timer = setInterval(() => {
    const { user, system } = process.cpuUsage(before)
    before = process.cpuUsage()
    const mb = Math.round(process.memoryUsage().heapUsed / 1024 / 1024)
    console.log(
      JSON.stringify({
        ...progress(),
        cores: (user + system) / 1_000 / REPORT_INTERVAL_MS,
        lagMs: Math.round(lag.percentile(99) / 1e6),
        mb,
      }),
    )
    lag.reset()
  }, REPORT_INTERVAL_MS)
  return () => clearInterval(timer)
}
