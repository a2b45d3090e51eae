// `npm run sim`: runs seeded simulations.
import { writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { writeRecording } from '../client/visualizer/playback/recording-file.ts'
import { FIRST_DATABASE_SEED } from '../tests/sim/database/server-pair.ts'
import { recordSeed } from '../tests/sim/harness/record.ts'
import { runSeed, scheduleOf } from '../tests/sim/harness/run.ts'
import { asTest, shrink } from '../tests/sim/harness/shrink.ts'
import type { RunOptions } from '../tests/sim/harness/run.ts'
import { runIn, type AnyResult, type SimulationKind } from './sim-kinds.ts'
import { search } from './sim-search.ts'

const USAGE = `Runs seeded simulations. Only full-stack ones, the default, can be shrunk and recorded.

  npm run sim -- --seed 42             one seed, with its trace
  npm run sim -- --seed 42 --shrink    shrinks a failing seed, and prints it as a test
  npm run sim -- --seed 42 --record F  writes a recording to file F for the visualizer; with --shrink, of the shrunk run
  npm run sim -- --seeds 500           seeds 1 to 500 on all cores; stops at the first failure, and shrinks it
  npm run sim -- --seeds 500 --from 9  seeds 9 to 508
  npm run sim -- --seeds 500 --all     continues after a failure, and shrinks none
  npm run sim -- --bare ...            the Raft core only, without tabs, encoding and list
  npm run sim -- --mesh ...            with the real mesh, including relays; from seed 200001 with over nine tabs
  npm run sim -- --parted ...          quorum loss: devices are lost and users force new clusters
  npm run sim -- --sections ...        the same with headings, conversions, section moves, sorts and clears
  npm run sim -- --restore ...         keepers and browsers whose storage is restored, emptied or damaged
  npm run sim -- --restore-encrypted   the same with an encrypted keeper, whose log is rolled back or forked
  npm run sim -- --encrypted ...       the encrypted keeper's real holder, log and lock, with faulty sockets and disks
  npm run sim -- --rooms ...           rooms with forced new clusters and restored or emptied storage
  npm run sim -- --kept-rooms ...      rooms that the server keeps: lone visits, wrong clocks, upgrades and lost logs;
                                       from seed 400001 with 'create' in every page, and without 'goOn'
  npm run sim -- --database ...        beside --encrypted or --kept-rooms: two servers on a database (seeds from 1000000)
  npm run sim -- --links ...           replaced links, with absent devices, an excluded person and a server that restarts`

/** The budget of simulated events for shrinking: about a minute. */
const SHRINK_EVENTS = 1_000_000
const PROGRESS_MS = 5_000

const { values } = parseArgs({
  options: {
    seed: { type: 'string' },
    seeds: { type: 'string' },
    from: { type: 'string' },
    all: { type: 'boolean', default: false },
    bare: { type: 'boolean', default: false },
    mesh: { type: 'boolean', default: false },
    parted: { type: 'boolean', default: false },
    sections: { type: 'boolean', default: false },
    restore: { type: 'boolean', default: false },
    'restore-encrypted': { type: 'boolean', default: false },
    encrypted: { type: 'boolean', default: false },
    rooms: { type: 'boolean', default: false },
    'kept-rooms': { type: 'boolean', default: false },
    database: { type: 'boolean', default: false },
    links: { type: 'boolean', default: false },
    shrink: { type: 'boolean', default: false },
    record: { type: 'string' },
    help: { type: 'boolean', short: 'h', default: false },
  },
})
if (values.help) {
  console.log(USAGE)
  process.exit(0)
}
// An unhandled rejection in the code under test is a bug, although no invariant reports it.
process.on('unhandledRejection', (error) => {
  console.error('a promise was rejected:', error)
  process.exit(1)
})

const kind: SimulationKind =
  (
    [
      'bare',
      'mesh',
      'parted',
      'sections',
      'restore',
      'restore-encrypted',
      'encrypted',
      'rooms',
      'kept-rooms',
      'links',
    ] as const
  ).find((flag) => values[flag]) ?? 'whole'
if (kind !== 'whole' && (values.record !== undefined || values.shrink)) {
  console.error('--record and --shrink are for full-stack simulations only.')
  process.exit(2)
}
if (values.record !== undefined && values.seed === undefined) {
  console.error('--record needs --seed.')
  process.exit(2)
}
const firstSeed = Number(values.seed ?? values.from ?? (values.database ? FIRST_DATABASE_SEED : 1))
if (values.database && ((kind !== 'encrypted' && kind !== 'kept-rooms') || firstSeed < FIRST_DATABASE_SEED)) {
  console.error(`--database needs --encrypted or --kept-rooms, and its seeds begin at ${FIRST_DATABASE_SEED}.`)
  process.exit(2)
}
if (values.seed === undefined) await searchAll(firstSeed, Number(values.seeds ?? 100))
else if (values.shrink) await shrinkSeed(Number(values.seed))
else if (values.record !== undefined) await record({ seed: Number(values.seed) }, values.record)
else await show(Number(values.seed))

async function show(seed: number): Promise<void> {
  const verdict = await runIn[kind]({ seed, trace: (progressLine) => console.log(progressLine) })
  console.log(describe(verdict))
  if (verdict.violation !== null) process.exitCode = 1
}

async function record(options: RunOptions, file: string): Promise<void> {
  const { verdict, recording } = await recordSeed(options)
  writeFileSync(file, writeRecording(recording))
  console.log(
    `${describe(verdict)}\n${file}: the last ${recording.events.length} events, from ${(recording.from.at / 1_000).toFixed(1)} s on`,
  )
  if (verdict.violation !== null) process.exitCode = 1
}

async function shrinkSeed(seed: number): Promise<void> {
  const drawn = scheduleOf(seed)
  const progress = progressLine()
  const small = await shrink(drawn, runSeed, SHRINK_EVENTS, ({ faults }) =>
    progress(`shrinking seed ${seed}: ${faults.length} faults`),
  )
  progress.end()
  if (values.record !== undefined) await record(small?.schedule ?? { seed }, values.record)
  if (small === null) return console.log(`seed ${seed} violates no invariant`)
  process.exitCode = 1
  const { faults } = small.schedule
  console.log(
    `from ${drawn.faults.length} faults to ${faults.length} in ${small.runs} runs: ${small.violation.detail}\n\n${asTest(small, drawn)}\n`,
  )
}

async function searchAll(from: number, count: number): Promise<void> {
  const startedAt = performance.now()
  const rate = (events: number): number => Math.round((events / (performance.now() - startedAt)) * 1_000)
  const broken: number[] = []
  const totals = { clusters: 0, survivors: 0, unions: 0, listed: 0, restored: 0 }
  const progress = progressLine()
  const found = await search({
    from,
    count,
    kind,
    all: values.all,
    failed: (seed, verdict, why) => {
      progress.end()
      console.log(
        `${verdict === null ? `seed ${seed}: ${why}` : describe(verdict)}\nsee: npm run sim -- ${kind === 'whole' ? '' : `--${kind} `}--seed ${seed}\n`,
      )
      if (verdict !== null) broken.push(seed)
    },
    progress: (seeds, events, verdict) => {
      if (verdict !== null && 'unions' in verdict) for (const what of keysOf(totals)) totals[what] += verdict[what]
      progress(`${seeds} of ${count} seeds, ${events} events, ${rate(events)} a second`)
    },
  })
  progress.end()
  const perMinute = Math.round((found.seeds / (performance.now() - startedAt)) * 60_000)
  const summary = `${found.seeds} seeds, ${found.events} events, ${rate(found.events)} events a second, ${perMinute} seeds a minute`
  if (broken.length > 0 && !values.all && kind === 'whole') await shrinkSeed(Math.min(...broken))
  if (found.failures > 0) process.exitCode = 1
  console.log(totals.clusters > 0 ? `${summary}\n${counted(totals)}` : summary)
}

type Totals = Record<'clusters' | 'survivors' | 'unions' | 'listed' | 'restored', number>

function keysOf(totals: Totals): readonly (keyof Totals)[] {
  return Object.keys(totals) as (keyof Totals)[]
}

function counted({ clusters, survivors, unions, listed, restored }: Readonly<Totals>): string {
  return `${clusters} clusters, ${survivors} agreed commands that survived, ${unions} unions seen, ${listed} conflicts, ${restored} storage faults`
}

/** Updates one line in a terminal. In a file, prints a new line now and then. */
function progressLine(): ((text: string) => void) & { end(): void } {
  const isScreen = process.stdout.isTTY
  let printedAt = performance.now()
  let isOpen = false
  const print = (text: string): void => {
    if (!isScreen && performance.now() - printedAt < PROGRESS_MS) return
    printedAt = performance.now()
    isOpen = isScreen
    process.stdout.write(isScreen ? `\r\u{1b}[2K${text}` : `${text}\n`)
  }
  const end = (): void => {
    if (isOpen) process.stdout.write('\r\u{1b}[2K')
    isOpen = false
  }
  return Object.assign(print, { end })
}

function describe(verdict: AnyResult): string {
  const { seed, violation, steps } = verdict
  const numbers = `${steps} events, ${countsOf(verdict)}`
  if (violation === null) return `seed ${seed}: all invariants held; ${numbers}`
  return `seed ${seed} at ${violation.at.toFixed(3)}: ${violation.invariant}: ${violation.detail}\n(${numbers})`
}

function countsOf(verdict: AnyResult): string {
  if ('unions' in verdict) return counted(verdict)
  if ('owed' in verdict) {
    return `${verdict.clusters} clusters, ${verdict.restored} restores, ${verdict.owed} commands to keep`
  }
  if ('declined' in verdict) {
    return `${verdict.links} links, ${verdict.edits} texts, ${verdict.accepted} questions accepted, ${verdict.declined} declined`
  }
  return `${verdict.commits} entries committed, ${verdict.reigns} leaders, ${verdict.answered} answers`
}
