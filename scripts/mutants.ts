// `npm run mutants`: injects every mutant of tests/mutants, and reports the first test that kills it and how many
// simulations that takes. Writes tests/mutants/kills.jsonl, and renders it as artefacts/kills.md.
//
//   npm run mutants                       the checkers' self-tests, then all mutants, with up to 20 seeds each
//   npm run mutants -- vote               those whose name contains this; the rest of the table stays
//   npm run mutants -- --seeds 200        this many simulations each, even if a test kills it and they missed it before
//   npm run mutants -- --new              those that are not in the table yet
//   npm run mutants -- --since 1a2b3c4    those in files that have changed since that commit
//   npm run mutants -- --on               continues unfinished searches after their last seed
//   npm run mutants -- --only tests       tests only; `--only swarm` full-stack and `--only bare` core-only simulations
//   npm run mutants -- --only checkers    only the self-tests of the simulations, the specification and the model checker
//   npm run mutants -- --only table       rewrites the tables and injects nothing
import { execFileSync, fork, spawnSync } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { isCaught, isCaughtInGate, KILLS, PAGE, pageOf, readKills } from '../tests/mutants/kills.ts'
import type { Kill } from '../tests/mutants/kills.ts'
import { MUTANTS } from '../tests/mutants/list.ts'
import { stalePatches } from '../tests/mutants/stale-patches.ts'
import type { Mutant } from '../tests/mutants/mutant.ts'
import { SURVIVORS } from '../tests/mutants/survivors.ts'
import { isInCore, isInSimulations, searchSeeds } from '../tests/mutants/simulations.ts'
import type { SeedSearch, Simulations } from '../tests/mutants/simulations.ts'
import { NOT_LOADED, unitTests } from '../tests/mutants/units.ts'
import type { CaughtByTest } from '../tests/mutants/units.ts'

type Job =
  | { readonly type: 'test'; readonly mutant: Mutant }
  | {
      readonly type: 'swarm'
      readonly mutant: Mutant
      readonly simulations: Simulations
      readonly from: number
      readonly to: number
    }
type Answer =
  /** A heartbeat: a test or a simulation began or ended, so the child is not stuck. */
  | { readonly type: 'goes on'; readonly title?: string }
  | { readonly type: 'tested'; readonly test: CaughtByTest | null }
  | { readonly type: 'swarmed'; readonly swarm: SeedSearch }

/**
 * After this many seconds without a message, the mutant is assumed to loop for ever. Only seconds in which the parent
 * ran count, because it may be suspended too.
 */
const STUCK_AFTER = 90
const JOBS_MAX = 40
const SEEDS = 20
/** About how many core-only simulations run in the time of one full-stack simulation. */
const BARE_TIMES = 5

/** Mutants run in a child process, because one may loop for ever. The parent is its watchdog. */
function serve(): void {
  const reply = (answer: Answer): void => void process.send!(answer)
  const units = unitTests((title) => reply({ type: 'goes on', title }))
  process.on('message', (job: Job) => {
    if (job.type === 'test') {
      void units.then(async (tests) => reply({ type: 'tested', test: await tests.run(job.mutant.patches) }))
    } else {
      void searchSeeds(job.mutant, job.simulations, job.from, job.to, () => reply({ type: 'goes on' })).then((swarm) =>
        reply({ type: 'swarmed', swarm }),
      )
    }
  })
}

class MutantProcess {
  #child: ChildProcess | null = null
  #asked = 0

  /** Returns the answer, or what the child was doing when it got stuck. */
  ask(job: Job): Promise<Answer | { readonly type: 'stuck'; readonly title: string; readonly count: number }> {
    // Mutated modules are never unloaded, so the child is replaced periodically.
    if (++this.#asked % JOBS_MAX === 0) this.stop()
    this.#child ??= fork(fileURLToPath(import.meta.url), { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] })
    const child = this.#child
    return new Promise((resolve) => {
      let [title, count] = ['', 0]
      const end = (answer: Awaited<ReturnType<MutantProcess['ask']>>): void => {
        clearInterval(ticking)
        child.off('message', handleAnswer)
        child.off('exit', stuck)
        resolve(answer)
      }
      const stuck = (): void => {
        this.stop()
        end({ type: 'stuck', title, count })
      }
      let silent = 0
      const ticking = setInterval(() => ++silent >= STUCK_AFTER && stuck(), 1_000)
      const handleAnswer = (answer: Answer): void => {
        if (answer.type !== 'goes on') return end(answer)
        silent = 0
        title = answer.title ?? title
        count++
      }
      child.on('message', handleAnswer)
      child.on('exit', stuck)
      child.send(job)
    })
  }

  stop(): void {
    this.#child?.kill('SIGKILL')
    this.#child = null
  }
}

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    options: {
      seeds: { type: 'string' },
      only: { type: 'string' },
      on: { type: 'boolean', default: false },
      new: { type: 'boolean', default: false },
      since: { type: 'string' },
    },
    allowPositionals: true,
  })
  const isChosen = positionals.length > 0 || values.new || values.since !== undefined
  const isEverything = values.only === undefined && !isChosen && !values.on
  if ((isEverything || values.only === 'checkers') && !selfTestsPass()) process.exitCode = 1
  if (values.only === 'checkers') return
  const stale = stalePatches(MUTANTS)
  for (const problem of stale) console.log(`DOES NOT FIT: ${problem}`)
  if (stale.length > 0) process.exitCode = 1
  const kills = new Map(existsSync(KILLS) ? readKills() : [])
  const wanted =
    values.only === 'table'
      ? []
      : mutantsChangedSince(values.since).filter(
          ({ name }) => positionals.every((part) => name.includes(part)) && !(values.new && kills.has(name)),
        )
  const seeds = Number(values.seeds ?? SEEDS)
  const repeatsMisses = values.seeds !== undefined || values.only !== undefined || values.on
  const startedAt = performance.now()
  let finished = 0
  await onAllCores(wanted, async (runner, mutant) => {
    let kill: Kill = kills.get(mutant.name) ?? { name: mutant.name, test: null, swarm: null }
    const asks = (what: string): boolean => values.only === undefined || values.only === what
    const [whole, bare] = values.on ? [kill.swarm, kill.bare ?? null] : [null, null]
    if (asks('tests') && !(values.on && kill.test !== null)) kill = { ...kill, test: await test(runner, mutant) }
    // Repeating a search that found nothing takes hours in total, and cannot change the verdict on a killed mutant.
    const skips = (stored: SeedSearch | null | undefined): boolean =>
      !repeatsMisses && kill.test !== null && stored?.invariant === null
    if (asks('swarm') && isInSimulations(mutant) && !skips(kill.swarm)) {
      kill = { ...kill, swarm: await search(runner, mutant, 'whole', seeds, whole) }
    }
    if (asks('bare') && isInCore(mutant) && !skips(kill.bare)) {
      kill = { ...kill, bare: await search(runner, mutant, 'bare', BARE_TIMES * seeds, bare) }
    }
    kills.set(mutant.name, kill)
    write(kills)
    console.log(
      `${++finished}/${wanted.length} ${Math.round((performance.now() - startedAt) / 1_000)} s: ${describe(kill)}`,
    )
  })
  write(kills)
  const missed = wanted.filter(({ name }) => !isCaught(kills.get(name)!) && SURVIVORS[name] === undefined)
  const killed = wanted.filter(({ name }) => isCaught(kills.get(name)!) && SURVIVORS[name] !== undefined)
  for (const { name } of wanted.filter(({ name }) => kills.get(name)!.test?.title === NOT_LOADED)) {
    console.log(`DOES NOT FIT: ${name}`)
  }
  for (const { name } of missed) console.log(`SURVIVED: ${name}`)
  const late = [...kills.values()].filter((kill) => isCaught(kill) && !isCaughtInGate(kill))
  for (const { name } of late) console.log(`NOT KILLED BY npm test -- --all: ${name}`)
  console.log(`${late.length} of ${kills.size} mutants are killed only by the long searches.`)
  for (const { name } of killed) console.log(`LISTED AS A SURVIVOR, BUT KILLED: ${name}`)
  if (missed.length + killed.length > 0) process.exitCode = 1
}

/** The mutants that patch a file which differs from `commit`, or all without one. */
function mutantsChangedSince(commit: string | undefined): readonly Mutant[] {
  if (commit === undefined) return MUTANTS
  const changed = new Set(execFileSync('git', ['diff', '--name-only', commit, '--'], { encoding: 'utf8' }).split('\n'))
  return MUTANTS.filter(({ patches }) => patches.some(({ file }) => changed.has(file)))
}

/** Distributes the mutants over one child process per core. */
async function onAllCores(
  mutants: readonly Mutant[],
  inject: (runner: MutantProcess, mutant: Mutant) => Promise<void>,
): Promise<void> {
  const queue = mutants.values()
  const work = async (): Promise<void> => {
    const runner = new MutantProcess()
    for (const mutant of queue) await inject(runner, mutant)
    runner.stop()
  }
  await Promise.all(Array.from({ length: availableParallelism() }, work))
}

/** Runs the files `*.self.test.ts`, which check that each checker finds injected bugs. */
function selfTestsPass(): boolean {
  const runner = fileURLToPath(new URL('test.mjs', import.meta.url))
  return spawnSync(process.execPath, [runner, '.self.test.ts'], { stdio: 'inherit' }).status === 0
}

async function test(runner: MutantProcess, mutant: Mutant): Promise<CaughtByTest | null> {
  const answer = await runner.ask({ type: 'test', mutant })
  if (answer.type === 'stuck') {
    return { file: '', title: answer.title === '' ? 'never ends' : `never ends: ${answer.title.split(' > ').at(-1)}` }
  }
  return answer.type === 'tested' ? answer.test : null
}

async function search(
  runner: MutantProcess,
  mutant: Mutant,
  simulations: Simulations,
  to: number,
  known: SeedSearch | null,
): Promise<SeedSearch> {
  if (known !== null && (known.invariant !== null || known.seeds >= to)) return known
  const from = (known?.seeds ?? 0) + 1
  const answer = await runner.ask({ type: 'swarm', mutant, simulations, from, to })
  if (answer.type === 'stuck') return { seeds: from + answer.count, invariant: 'never ends' }
  return answer.type === 'swarmed' ? answer.swarm : { seeds: 0, invariant: null }
}

/** Writes the results in the order of `MUTANTS`, without those of removed mutants. */
function write(kills: ReadonlyMap<string, Kill>): void {
  const inOrder = MUTANTS.flatMap(({ name }) => kills.get(name) ?? [])
  writeFileSync(KILLS, inOrder.map((kill) => `${JSON.stringify(kill)}\n`).join(''))
  mkdirSync(dirname(PAGE), { recursive: true })
  writeFileSync(PAGE, pageOf(new Map(inOrder.map((kill) => [kill.name, kill]))))
}

function describe({ name, test, swarm, bare }: Kill): string {
  const tested = test === null ? 'no test' : `${test.file} ${test.title.split(' > ').at(-1)}`
  const found = (what: string, swarmed: SeedSearch | null | undefined): string => {
    if (swarmed == null) return ''
    return swarmed.invariant === null
      ? `; not in ${swarmed.seeds} ${what}`
      : `; ${what} ${swarmed.seeds}: ${swarmed.invariant}`
  }
  return `${name}: ${tested}${found('full-stack runs', swarm)}${found('core-only runs', bare)}`
}

if (process.send === undefined) await main()
else serve()
