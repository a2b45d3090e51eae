// `npm run explore`: the bounded model checker, which visits every state of small models.
//
//   npm run explore                                 all of them, to their default bounds
//   npm run explore -- leaving                      those whose name contains this
//   npm run explore -- leaving --states 2000000     farther (a million states take about 2 GB and two minutes)
//   npm run explore -- --rules                      disables each rule in turn, and prints the shortest counterexample
import { parseArgs } from 'node:util'
import { MODEL_MUTANTS } from '../tests/explore/mutants.ts'
import type * as Entry from '../tests/explore/entry.ts'
import { explore } from '../tests/explore/search.ts'
import type { Report } from '../tests/explore/search.ts'
import { MODELS } from '../tests/explore/configurations.ts'
import { buildWithMutant } from '../tests/mutants/inject.ts'

const { values, positionals } = parseArgs({
  options: { states: { type: 'string' }, rules: { type: 'boolean', default: false } },
  allowPositionals: true,
})
const [wanted = ''] = positionals
const bound = values.states === undefined ? {} : { statesMax: Number(values.states) }

if (values.rules) await showRules()
else showModels()

function showModels(): void {
  let all = 0
  const startedAt = performance.now()
  for (const model of MODELS.filter(({ name }) => name.includes(wanted))) {
    const before = performance.now()
    const report = explore(model, bound)
    all += report.states
    show(report, (performance.now() - before) / 1_000)
    if (report.violation !== null) process.exitCode = 1
  }
  const seconds = (performance.now() - startedAt) / 1_000
  console.log(`${all} states in ${seconds.toFixed(1)} s, ${Math.round(all / seconds)} a second`)
}

async function showRules(): Promise<void> {
  for (const { rule, model, patches, invariants } of MODEL_MUTANTS.filter((broken) => broken.model.includes(wanted))) {
    const { exploreModel } = await buildWithMutant<typeof Entry>('tests/explore/entry.ts', patches)
    const before = performance.now()
    console.log(`WITHOUT: ${rule}`)
    show(exploreModel(model, { invariants, ...bound }), (performance.now() - before) / 1_000)
  }
}

function show(
  { name, states, transitions, depth, isComplete, events, waiting, waitingSchedule, violation }: Report,
  seconds: number,
): void {
  const end = violation !== null ? 'VIOLATION' : isComplete ? 'complete' : `cut at depth ${depth}`
  console.log(
    `${name}: ${states} states, ${transitions} transitions, depth ${depth}, ${end}, ${Math.round(states / seconds)} states a second`,
  )
  for (const [event, seen] of Object.entries(events)) console.log(`  ${seen} states: ${event}`)
  if (waitingSchedule !== null) {
    console.log(
      `  ${waiting} states: a live majority waits for a departed node, first after\n${lines(waitingSchedule)}`,
    )
  }
  if (violation !== null) {
    console.log(`  ${violation.invariant}, after ${violation.schedule.length} moves:\n${lines(violation.schedule)}`)
  }
}

function lines(schedule: readonly string[]): string {
  return schedule.map((line) => `    ${line}`).join('\n')
}
