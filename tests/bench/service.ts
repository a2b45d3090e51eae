/** A server with many encrypted logs, at several sizes: whether its work grows with what it keeps. */
import { randomBytes } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { hasPostgres, TestPostgres } from '../support/postgres.ts'
import { spawnStoreServer, StoreClient, type StoreServer } from '../support/store-client.ts'
import { p50, prefixed, round, type Figures } from './figures.ts'
import { anonymousMemoryOf, memoryOf } from './server-cost.ts'
import { CHECKPOINT_BYTES, seedFolder } from './service-folder.ts'
import { slowSyncs } from './slow-sync.ts'

/** KEEP_ROOMS_DAYS at each start. Each value expires further rooms. */
const EXPIRY_DAYS = [92, 91, 90]
const EXPIRED_A_SWEEP = 48
const SWEEP_TIMEOUT_MS = 60_000
const SAMPLES = 50
const HOLDERS = [1, 100]
const RECORD_BYTES = 300
const WARM_UP_MS = 1_000
const APPEND_MS = 3_000
const SYNC_DELAY_MS = 5
/** NaN appears in the tables as "not measured". */
const SKIPPED = Object.fromEntries(HOLDERS.map((holders) => [`appends_${holders}_per_s`, Number.NaN]))

export async function service(sizes: readonly number[]): Promise<Figures> {
  let all: Figures = {}
  for (const logs of sizes) {
    const parent = mkdtempSync(join(tmpdir(), 'service-'))
    const figures = await folderFigures(parent, logs).finally(() => rmSync(parent, { recursive: true }))
    all = { ...all, ...prefixed(`service_${logs}_`, figures) }
  }
  return { ...all, ...prefixed('service_postgres_', await databaseFigures()) }
}

/** PostgreSQL runs on the same computer, with its default settings. */
async function databaseFigures(): Promise<Figures> {
  if (!hasPostgres) return SKIPPED
  const postgres = await TestPostgres.start()
  return postgres
    .newDatabase()
    .then(appends)
    .finally(() => postgres.close())
}

async function folderFigures(parent: string, logs: number): Promise<Figures> {
  const keep = join(parent, 'lists')
  const idleDays = EXPIRY_DAYS.flatMap((days) => Array.from({ length: EXPIRED_A_SWEEP }, () => days + 0.5))
  const lists = await seedFolder(keep, logs, idleDays)
  const slow = slowSyncs(parent, SYNC_DELAY_MS)
  return {
    ...(await starts(keep)),
    ...(await withServer(keep, {}, (server) => keepsAndStops(server, lists))),
    ...(await appends(keep)),
    ...prefixed('slow_', slow === null ? SKIPPED : await appends(keep, slow)),
  }
}

async function withServer<T>(
  keep: string,
  settings: Readonly<Record<string, string>>,
  use: (server: StoreServer) => Promise<T>,
): Promise<T> {
  const server = await spawnStoreServer(keep, settings)
  return use(server).finally(() => server.kill())
}

async function starts(keep: string): Promise<Figures> {
  const runs: Figures[] = []
  for (const days of EXPIRY_DAYS) {
    const startedAt = performance.now()
    const run = await withServer(keep, { KEEP_ROOMS_DAYS: String(days) }, async (server) => ({
      start_ms: performance.now() - startedAt,
      expiry_ms: (await firstSweep(server)) / EXPIRED_A_SWEEP,
      mb: memoryOf(server.child),
      anonymous_mb: anonymousMemoryOf(server.child),
    }))
    runs.push(run)
  }
  return Object.fromEntries(Object.keys(runs[0]!).map((name) => [name, round(p50(runs.map((run) => run[name]!)))]))
}

/** The time from listening until the last room has expired, by the server's own log. */
async function firstSweep(server: StoreServer): Promise<number> {
  const timesOf = (event: string): readonly number[] =>
    [...server.output().matchAll(new RegExp(`"at":"([^"]+)","event":"${event}"`, 'g'))].map(([, at]) => Date.parse(at!))
  const deadline = performance.now() + SWEEP_TIMEOUT_MS
  while (timesOf('forgotten').length < EXPIRED_A_SWEEP) {
    if (performance.now() > deadline) throw new Error('the first sweep did not expire its rooms')
    await sleep(50)
  }
  return timesOf('forgotten').at(-1)! - timesOf('listening')[0]!
}

async function keepsAndStops(server: StoreServer, lists: readonly string[]): Promise<Figures> {
  const timed = async (id: string | undefined, request: (client: StoreClient) => Promise<void>): Promise<number> => {
    const client = await StoreClient.connect(server, id)
    const startedAt = performance.now()
    await request(client)
    const ms = performance.now() - startedAt
    client.close()
    return ms
  }
  const [keeps, stops]: [number[], number[]] = [[], []]
  for (const list of lists.slice(0, SAMPLES)) {
    keeps.push(await timed(undefined, (client) => client.keep('room', randomBytes(CHECKPOINT_BYTES))))
    stops.push(await timed(list, (client) => client.stop()))
  }
  return { keep_ms_p50: round(p50(keeps)), stop_ms_p50: round(p50(stops)) }
}

/** `keep` is the setting KEEP. The holders keep their own rooms, so this works with any store. */
function appends(keep: string, settings: Readonly<Record<string, string>> = {}): Promise<Figures> {
  return withServer(keep, settings, async (server) => {
    let all: Figures = {}
    for (const count of HOLDERS) {
      const holders = await Promise.all(Array.from({ length: count }, () => roomHolder(server)))
      await appendFor(holders, WARM_UP_MS)
      all = { ...all, ...prefixed(`appends_${count}_`, await appendFor(holders, APPEND_MS)) }
      for (const holder of holders) holder.close()
    }
    return all
  })
}

async function roomHolder(server: StoreServer): Promise<StoreClient> {
  const client = await StoreClient.connect(server)
  await client.keep('room', randomBytes(CHECKPOINT_BYTES))
  await client.acquire()
  return client
}

async function appendFor(holders: readonly StoreClient[], duration: number): Promise<Figures> {
  const latencies: number[] = []
  const [startedAt, usage] = [performance.now(), process.cpuUsage()]
  const append = async (holder: StoreClient): Promise<void> => {
    for (let sentAt = performance.now(); sentAt < startedAt + duration; sentAt = performance.now()) {
      // New bytes each time, because LevelDB would compress repeated ones.
      await holder.append(randomBytes(RECORD_BYTES))
      latencies.push(performance.now() - sentAt)
    }
  }
  await Promise.all(holders.map(append))
  const [seconds, { user, system }] = [(performance.now() - startedAt) / 1_000, process.cpuUsage(usage)]
  return {
    per_s: Math.round(latencies.length / seconds),
    ms_p50: round(p50(latencies)),
    client_cores: round((user + system) / 1e6 / seconds),
  }
}
