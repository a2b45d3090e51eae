// `npm run mutants`: plants every mistake of tests/mutants and tells which test notices it first, and after how many worlds the
// swarm does. Writes tests/mutants/kills.jsonl, and kills.md beside it.
//
//   npm run mutants                       all of them, 20 seeds each (an hour and a half on one core)
//   npm run mutants -- vote               those whose name contains this; the rest of the table stays as it is
//   npm run mutants -- --seeds 200        more worlds each
//   npm run mutants -- --new               those that are not in the table yet
//   npm run mutants -- --on               asks only for what was not found yet, and goes on after the seeds looked at
//   npm run mutants -- --only tests       the tests alone; `--only swarm` the worlds alone; `--only bare` those of cores alone
//   npm run mutants -- --only table       writes the tables anew and plants nothing
import { fork } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { isCaught, isCaughtSoon, KILLS, PAGE, pageOf, readKills } from '../tests/mutants/kills.ts'
import type { Kill } from '../tests/mutants/kills.ts'
import { MUTANTS } from '../tests/mutants/list.ts'
import { misfits } from '../tests/mutants/stale-patches.ts'
import type { Mutant } from '../tests/mutants/mutant.ts'
import { SURVIVORS } from '../tests/mutants/survivors.ts'
import { isInCore, isInSimulations, swarm } from '../tests/mutants/simulations.ts'
import type { Swarmed, Simulations } from '../tests/mutants/simulations.ts'
import { NOT_LOADED, unitTests } from '../tests/mutants/units.ts'
import type { CaughtByTest } from '../tests/mutants/units.ts'

type Order =
  | { readonly type: 'test'; readonly mutant: Mutant }
  | { readonly type: 'swarm'; readonly mutant: Mutant; readonly simulations: Simulations; readonly from: number; readonly to: number }
type Answer =
  /** A test or a world began or ended, so the process is not stuck. */
  | { readonly type: 'goes on'; readonly title?: string }
  | { readonly type: 'tested'; readonly test: CaughtByTest | null }
  | { readonly type: 'swarmed'; readonly swarm: Swarmed }

/**
 * After this many seconds without a message, the planted mistake has caused an endless loop. Counted in seconds in which this process
 * ran, because it may be suspended too.
 */
const STUCK_AFTER = 90
const ORDERS_MAX = 40
/** About how many bare worlds run in the time of a whole one. */
const BARE_TIMES = 5

/** The child process plants the mistakes, because one may cause an endless loop. The parent watches it. */
function serve(): void {
  const say = (answer: Answer): void => void process.send!(answer)
  const units = unitTests((title) => say({ type: 'goes on', title }))
  process.on('message', (order: Order) => {
    if (order.type === 'test') void units.then(async (tests) => say({ type: 'tested', test: await tests.run(order.mutant.patches) }))
    else
      void swarm(order.mutant, order.simulations, order.from, order.to, () => say({ type: 'goes on' })).then((swarm) =>
        say({ type: 'swarmed', swarm }),
      )
  })
}

class Planter {
  #child: ChildProcess | null = null
  #asked = 0

  /** Returns the answer, or what the child was doing when it got stuck. */
  ask(order: Order): Promise<Answer | { readonly type: 'stuck'; readonly title: string; readonly count: number }> {
    // Planted modules stay in the memory of the process, so it is replaced now and then.
    if (++this.#asked % ORDERS_MAX === 0) this.stop()
    this.#child ??= fork(fileURLToPath(import.meta.url), { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] })
    const child = this.#child
    return new Promise((resolve) => {
      let [title, count] = ['', 0]
      const end = (answer: Awaited<ReturnType<Planter['ask']>>): void => {
        clearInterval(ticking)
        child.off('message', hear)
        child.off('exit', stuck)
        resolve(answer)
      }
      const stuck = (): void => {
        this.stop()
        end({ type: 'stuck', title, count })
      }
      let silent = 0
      const ticking = setInterval(() => ++silent >= STUCK_AFTER && stuck(), 1_000)
      const hear = (answer: Answer): void => {
        if (answer.type !== 'goes on') return end(answer)
        silent = 0
        title = answer.title ?? title
        count++
      }
      child.on('message', hear)
      child.on('exit', stuck)
      child.send(order)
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
      seeds: { type: 'string', default: '20' },
      only: { type: 'string' },
      on: { type: 'boolean', default: false },
      new: { type: 'boolean', default: false },
    },
    allowPositionals: true,
  })
  const stale = MUTANTS.flatMap((mutant) => misfits(mutant).map((why) => `DOES NOT FIT: ${mutant.name}: ${why}`))
  for (const line of stale) console.log(line)
  if (stale.length > 0) process.exitCode = 1
  const kills = new Map(existsSync(KILLS) ? readKills() : [])
  const wanted =
    values.only === 'table'
      ? []
      : MUTANTS.filter(({ name }) => positionals.every((part) => name.includes(part)) && !(values.new && kills.has(name)))
  const planter = new Planter()
  const startedAt = performance.now()
  for (const [at, mutant] of wanted.entries()) {
    let kill: Kill = kills.get(mutant.name) ?? { name: mutant.name, test: null, swarm: null }
    const asks = (what: string): boolean => values.only === undefined || values.only === what
    const [whole, bare] = values.on ? [kill.swarm, kill.bare ?? null] : [null, null]
    if (asks('tests') && !(values.on && kill.test !== null)) kill = { ...kill, test: await test(planter, mutant) }
    if (asks('swarm') && isInSimulations(mutant))
      kill = { ...kill, swarm: await search(planter, mutant, 'whole', Number(values.seeds), whole) }
    const bareSeeds = BARE_TIMES * Number(values.seeds)
    if (asks('bare') && isInCore(mutant)) kill = { ...kill, bare: await search(planter, mutant, 'bare', bareSeeds, bare) }
    kills.set(mutant.name, kill)
    write(kills)
    console.log(`${at + 1}/${wanted.length} ${Math.round((performance.now() - startedAt) / 1_000)} s: ${describe(kill)}`)
  }
  planter.stop()
  write(kills)
  const missed = wanted.filter(({ name }) => !isCaught(kills.get(name)!) && SURVIVORS[name] === undefined)
  const noticed = wanted.filter(({ name }) => isCaught(kills.get(name)!) && SURVIVORS[name] !== undefined)
  for (const { name } of wanted.filter(({ name }) => kills.get(name)!.test?.title === NOT_LOADED)) console.log(`DOES NOT FIT: ${name}`)
  for (const { name } of missed) console.log(`NOBODY NOTICES: ${name}`)
  const late = [...kills.values()].filter((kill) => isCaught(kill) && !isCaughtSoon(kill))
  for (const { name } of late) console.log(`ONLY npm test -- --all NOTICES: ${name}`)
  console.log(`${late.length} of ${kills.size} mistakes are noticed only by npm test -- --all.`)
  for (const { name } of noticed) console.log(`NOTICED AFTER ALL: ${name}`)
  if (missed.length + noticed.length > 0) process.exitCode = 1
}

async function test(planter: Planter, mutant: Mutant): Promise<CaughtByTest | null> {
  const answer = await planter.ask({ type: 'test', mutant })
  if (answer.type === 'stuck')
    return { file: '', title: answer.title === '' ? 'never ends' : `never ends: ${answer.title.split(' > ').at(-1)}` }
  return answer.type === 'tested' ? answer.test : null
}

async function search(planter: Planter, mutant: Mutant, simulations: Simulations, to: number, known: Swarmed | null): Promise<Swarmed> {
  if (known !== null && (known.invariant !== null || known.seeds >= to)) return known
  const from = (known?.seeds ?? 0) + 1
  const answer = await planter.ask({ type: 'swarm', mutant, simulations, from, to })
  if (answer.type === 'stuck') return { seeds: from + answer.count, invariant: 'never ends' }
  return answer.type === 'swarmed' ? answer.swarm : { seeds: 0, invariant: null }
}

/** In the order of the list. Mistakes that are no longer planted are removed. */
function write(kills: ReadonlyMap<string, Kill>): void {
  const inOrder = MUTANTS.flatMap(({ name }) => kills.get(name) ?? [])
  writeFileSync(KILLS, inOrder.map((kill) => `${JSON.stringify(kill)}\n`).join(''))
  mkdirSync(dirname(PAGE), { recursive: true })
  writeFileSync(PAGE, pageOf(new Map(inOrder.map((kill) => [kill.name, kill]))))
}

function describe({ name, test, swarm, bare }: Kill): string {
  const tested = test === null ? 'no test' : `${test.file} ${test.title.split(' > ').at(-1)}`
  const found = (what: string, swarmed: Swarmed | null | undefined): string => {
    if (swarmed == null) return ''
    return swarmed.invariant === null ? `; not in ${swarmed.seeds} ${what}` : `; ${what} ${swarmed.seeds}: ${swarmed.invariant}`
  }
  return `${name}: ${tested}${found('worlds', swarm)}${found('bare worlds', bare)}`
}

if (process.send === undefined) await main()
else serve()
