// Runs the stages of `npm test`. test.mjs loads it, and lists the options.
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import util from 'node:util'
import { build } from './build.mjs'
import { check } from './check.mjs'
import { allDurations, overBudget, processorSeconds, slowestFiles } from './durations.mjs'
import { install } from './install.mjs'
import { describeMissing, findPrograms, lacksChromium, notesOnPrograms } from './programs.mjs'
import { ROOT, run, tool } from './run.mjs'

const STAGES = ['checks', 'unit', 'contract', 'sim', 'e2e']
/** Far more than a stage needs. A stage that hangs must fail. */
const LIMIT_MS = 75 * 60_000

/**
 * The numbers of core-only simulations (tests/sim/full-stack.ts) and of fuzz inputs of each kind
 * (tests/fuzz/rounds.ts), by depth.
 */
const WORLDS = JSON.parse(readFileSync(join(ROOT, 'tests/sim/seed-counts.json'), 'utf8'))
const FUZZ = { quick: 2_000, all: 40_000, search: 200_000 }
const LONG = '**/*.long.test.ts'
const SEARCH = '**/*.search.test.ts'
/** The checkers' self-tests, which `npm run mutants` runs. */
const SELF_TEST = '**/*.self.test.ts'
const LEFT_OUT = { quick: [LONG, SEARCH, SELF_TEST], all: [SEARCH, SELF_TEST], search: [SELF_TEST] }
/** The files of `--search`, unless others are chosen. */
const SEARCHED = ['tests/sim/', 'tests/fuzz/', '.search.test.ts']
/** Workers for two cores. Long tests of servers and browsers often wait for real timers; simulations never do. */
const LONG_WORKERS = { unit: 4, sim: 2, e2e: 3 }
const LOG = join(ROOT, 'artefacts', 'test.log')

const NOTHING = { passed: 0, failed: 0, skipped: 0 }
const ONE_PASSED = { passed: 1, failed: 0, skipped: 0 }
const ONE_FAILED = { passed: 0, failed: 1, skipped: 0 }

const cli = readOptions()
/** Each is a title and, on further lines, details. */
const failures = []
const missingPrograms = []
const durations = []
mkdirSync(dirname(LOG), { recursive: true })
writeFileSync(LOG, '')

const environment = (await install()) ? await prepareEnvironment() : null
if (environment === null) finish(ONE_FAILED)
else {
  const [startedAt, processorBefore] = [performance.now(), processorSeconds()]
  const total = await runStages(plan(environment))
  report(total, { wall: (performance.now() - startedAt) / 1_000, processor: processorSeconds() - processorBefore })
  finish(total)
}

/**
 * Finds or installs the programs that the tests need, and returns the variables that tell the tests about them. With
 * `--strict`, returns null if one is missing.
 */
async function prepareEnvironment() {
  const needs = !cli.stages.has('e2e') ? 'nothing' : cli.depth === 'quick' ? 'headless' : 'everything'
  const { chromium, shell, firefox, missing } = await findPrograms(cli.strict ? 'everything' : needs)
  if (cli.strict && missing.length > 0) {
    console.error(`${describeMissing(missing)} They could not be installed, so no test was run.`)
    return null
  }
  missingPrograms.push(...missing)
  return {
    FLOTILLA_STRICT: cli.strict ? '1' : '',
    FLOTILLA_RELEASE: cli.isRelease ? '1' : '',
    CHROMIUM_PATH: chromium ?? '',
    CHROMIUM_SHELL_PATH: shell ?? '',
    FIREFOX_PATH: firefox ?? '',
    WORLDS: process.env.WORLDS ?? String(WORLDS[cli.depth]),
    FUZZ: process.env.FUZZ ?? String(FUZZ[cli.depth]),
  }
}

/** The stages in order, quick ones first. `--repeat` repeats those that run tests. */
function plan(env) {
  const { stages, files } = cli
  const buildPage = async () => {
    if (!(await build())) return ONE_FAILED
    // Otherwise each test file would check whether the build is up to date.
    env.DIST = join(ROOT, 'dist')
    return ONE_PASSED
  }
  const unit = () => {
    const runWith = (more) => vitest(['unit', 'pure', 'gallery', 'unit-serial'], files, { ...env, ...more })
    return files.length > 0 ? runWith({}) : withGallery((folder) => runWith({ GALLERY: folder }))
  }
  const endToEnd = async () => {
    if (env.CHROMIUM_SHELL_PATH !== '' && env.DIST !== undefined) return vitest(['e2e', 'e2e-serial'], files, env)
    console.log(env.DIST === undefined ? 'Not run: the page could not be built.' : 'Not run: there is no Chromium.')
    // Reported like a test without Chromium, so that the run ends with the note on how to get it.
    if (env.CHROMIUM_SHELL_PATH === '') failures.push('the stage e2e\nNo Chromium')
    return ONE_FAILED
  }
  // Long unit tests serve the page too, and must not build it while another one reads it.
  const needsPage = stages.has('e2e') || (stages.has('unit') && cli.depth === 'all' && !cli.isChosen)
  const once = [
    stages.has('checks') && ['checks', () => check({ quiet: !cli.verbose, typeAware: cli.depth !== 'quick' })],
    needsPage && ['page', buildPage],
  ].filter(Boolean)
  const tests = [
    stages.has('unit') && ['unit', unit],
    // The unit stage includes the contract tests.
    stages.has('contract') && !stages.has('unit') && ['contract', () => vitest(['unit'], ['tests/contract/'], env)],
    stages.has('sim') && ['sim', () => vitest(['sim'], files, env)],
    stages.has('e2e') && ['e2e', endToEnd],
  ].filter(Boolean)
  const round = (k) => tests.map(([name, stage]) => [k === 0 ? name : `${name}, run ${k + 1}`, stage])
  return [...once, ...Array.from({ length: cli.repeat }, (_, k) => round(k)).flat()]
}

async function runStages(stages) {
  let sum = NOTHING
  for (const [name, stage] of stages) {
    const [startedAt, failedBefore] = [performance.now(), failures.length]
    console.log(`${name} ...`)
    const counts = await stage()
    console.log(`  ${closingLine(counts)} (${((performance.now() - startedAt) / 1_000).toFixed(1)} s)`)
    // Printed now, because a run that CI stops at its time limit never reaches the report.
    for (const failure of exceptMissingChromium(failures.slice(failedBefore))) console.log(`\nFAILED: ${failure}\n`)
    sum = add(sum, counts)
    if (cli.bail && counts.failed > 0) break
  }
  return sum
}

/** Runs one Vitest. A crash, an error outside a test, and a run without tests count as failures. */
async function vitest(projects, files, env) {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-'))
  const file = join(folder, 'tally.json')
  const args = [
    ...projects.map((name) => `--project=${name}`),
    ...(cli.isChosen ? [] : LEFT_OUT[cli.depth].map((pattern) => `--exclude=${pattern}`)),
    `--maxWorkers=${cli.depth === 'quick' ? 2 : LONG_WORKERS[projects[0]]}`,
    '--allowOnly=false',
    '--reporter=default',
    `--reporter=${join(ROOT, 'scripts', 'tally.mjs')}`,
  ]
  const { code, late, output } = await run(tool('vitest', ['run', ...args, ...files]), {
    env: { ...env, FLOTILLA_TALLY: file },
    limitMs: LIMIT_MS,
    capture: true,
    onOutput: (chunk) => {
      appendFileSync(LOG, chunk)
      if (cli.verbose) process.stdout.write(chunk)
    },
  })
  const tally = readTally(file)
  rmSync(folder, { recursive: true })
  failures.push(...(tally?.failures ?? []))
  durations.push(...(tally?.durations ?? []))

  let sum = tally?.counts ?? NOTHING
  const fail = (why) => {
    failures.push(why)
    sum = add(sum, ONE_FAILED)
  }
  if (tally === null) fail(`Vitest reported no results. Its last output:\n${output.slice(-2_000)}`)
  else if (sum.passed + sum.failed === 0) fail(`project ${projects[0]} ran no test.`)
  for (const error of tally?.unhandled ?? []) fail(error)
  if (late) fail(`still running after ${LIMIT_MS / 60_000} minutes.`)
  else if (code !== 0 && sum.failed === 0) fail(`Vitest ended with ${code}.`)
  return sum
}

/** Builds the gallery (the page with a fake list) once for all test files, with Svelte's development checks. */
async function withGallery(use) {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-gallery-'))
  const options = ['--config', 'tests/ui/gallery/vite.config.ts', '--outDir', folder, '--logLevel', 'error']
  await run(tool('vite', ['build', ...options]), { env: { NODE_ENV: 'test' } })
  return use(folder).finally(() => rmSync(folder, { recursive: true }))
}

function readTally(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    return null
  }
}

/** `wall` and `processor` are seconds, without the installation. */
function report({ skipped }, { wall, processor }) {
  appendFileSync(LOG, `\n${allDurations(durations)}\n`)
  const warning = cli.depth === 'quick' ? overBudget(processor) : null
  if ((cli.depth !== 'quick' || warning !== null) && durations.length > 0) console.log(`\n${slowestFiles(durations)}`)
  for (const failure of exceptMissingChromium(failures)) console.log(`\nFAILED: ${failure.split('\n')[0]}`)
  if (failures.length > 0) console.log(`\nThe full output is in ${LOG}.`)
  const notes = notesOnPrograms({ missing: missingPrograms, failures, skipped })
  for (const note of warning === null ? notes : [...notes, warning]) console.log(`\n${note}`)
  const scopes = {
    quick: 'the quick tests; `npm test -- --all` runs the long ones too',
    all: 'all tests',
    search: 'the long searches',
  }
  const which = cli.isChosen ? 'the chosen files' : scopes[cli.depth]
  console.log(`\n${(wall / 60).toFixed(1)} minutes and ${processor.toFixed(0)} s of processor time for ${which}`)
}

/** Every test that needs a browser fails without one. A note says so once, so that other failures stay visible. */
function exceptMissingChromium(reported) {
  return reported.filter((failure) => !lacksChromium(failure))
}

function finish(total) {
  console.log(`\n${closingLine(total)}`)
  process.exitCode = total.failed > 0 || total.passed === 0 ? 1 : 0
}

function closingLine({ passed, failed, skipped }) {
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`
}

function add(a, b) {
  return { passed: a.passed + b.passed, failed: a.failed + b.failed, skipped: a.skipped + b.skipped }
}

function readOptions() {
  const flag = { type: 'boolean', default: false }
  const options = {
    only: { type: 'string', multiple: true },
    repeat: { type: 'string' },
    bail: flag,
    all: flag,
    release: flag,
    strict: flag,
    search: flag,
    verbose: flag,
  }
  const { values, positionals } = parseOrRefuse(options)
  const isChosen = positionals.length > 0
  const files = isChosen
    ? positionals.map((part) => part.replaceAll('\\', '/').replace(/^\.\//, ''))
    : values.search
      ? SEARCHED
      : []
  const stages = new Set(
    values.only?.flatMap((names) => names.split(',')) ?? (files.length > 0 ? stagesOf(files) : STAGES),
  )
  const unknown = [...stages].filter((name) => !STAGES.includes(name))
  if (unknown.length > 0) refuse(`There is no stage ${unknown.join(', ')}. Stages: ${STAGES.join(', ')}.`)
  if (stages.size === 0) refuse(`No test file of \`npm test\` has ${files.join(' or ')} in its path.`)
  const repeat = Number(values.repeat ?? 1)
  if (!Number.isInteger(repeat) || repeat < 1) refuse('--repeat needs a whole number of at least 1.')
  if (repeat > 1 && !isChosen) {
    refuse('--repeat needs a file: npm test -- --repeat 10 tests/e2e/readme-steps.test.ts')
  }
  const isRelease = values.release || isChosen
  const depth = values.search ? 'search' : values.all || isRelease ? 'all' : 'quick'
  const { bail, strict, verbose } = values
  return { stages, files, isChosen, isRelease, depth, repeat, bail, strict, verbose }
}

function parseOrRefuse(options) {
  if (process.argv.some((argument) => argument.startsWith('--shard'))) {
    refuse('There is no --shard. Split a run by stages: --only e2e, and --only checks,unit,sim.')
  }
  try {
    return util.parseArgs({ options, allowPositionals: true })
  } catch (error) {
    return refuse(error.message)
  }
}

/** The stages that have a test file whose path contains one of these parts. Mirrors the projects of vite.config.ts. */
function stagesOf(parts) {
  const stageOfFolder = { sim: 'sim', spec: 'sim', explore: 'sim', e2e: 'e2e' }
  const files = readdirSync(join(ROOT, 'tests'), { recursive: true })
    .map((name) => `tests/${name.replaceAll('\\', '/')}`)
    .filter((file) => file.endsWith('.test.ts') && parts.some((part) => file.includes(part)))
  const folders = files.map((file) => file.split('/')[1]).filter((folder) => folder !== 'machines' && folder !== 'soak')
  return folders.map((folder) => stageOfFolder[folder] ?? 'unit')
}

function refuse(why) {
  console.error(why)
  process.exit(2)
}
