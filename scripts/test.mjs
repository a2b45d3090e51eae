// `npm test`: installs what it needs, runs the checks and the quick tests, and ends with one line that counts them. It prints one line for
// each stage, and every failure. Vitest's own output goes to artefacts/test.log.
//
//   npm test -- --all                 also the files *.long.test.ts, and more simulations and fuzz inputs
//   npm test -- --only unit,sim       some stages: checks, unit, contract, sim, e2e
//   npm test -- --only unit raft/     only test files whose path contains this, long ones included
//   npm test -- --bail                stops after the first stage that fails
//   npm test -- --verbose             prints Vitest's output, too
import './node-version.mjs'
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import util from 'node:util'
import { HOW_TO_GET_CHROMIUM, findBrowsers } from './browsers.mjs'
import { build } from './build.mjs'
import { check } from './check.mjs'
import { install } from './install.mjs'
import { ROOT, run, tool } from './run.mjs'

const STAGES = ['checks', 'unit', 'contract', 'sim', 'e2e']
/** Far more than a stage needs. A stage that hangs must fail. */
const LIMIT_MS = 75 * 60_000

/**
 * The tests of these folders keep no global state, so they can share loaded modules, which saves more time than most of them take. They use
 * no real clock, so they can also run at a low priority.
 */
const PURE = [
  ...'raft autopilot replica list wire host supervisor recovery list-client keeper mesh tab state visualizer text import'.split(' '),
  ...'scenes mutants fuzz calibration'.split(' '),
]
/** For those folders and for the simulations. */
const SHARING = ['--no-isolate']
/** How many simulations (tests/sim/full-stack.ts) and fuzz inputs of each kind (tests/fuzz/rounds.ts) are run. */
const QUICK = { WORLDS: '100', FUZZ: '20000' }
const ALL = { WORLDS: '2000', FUZZ: '200000' }
const LONG = '**/*.long.test.ts'
const LOG = join(ROOT, 'artefacts', 'test.log')

const NOTHING = { passed: 0, failed: 0, skipped: 0 }
const ONE_PASSED = { passed: 1, failed: 0, skipped: 0 }
const ONE_FAILED = { passed: 0, failed: 1, skipped: 0 }

const cli = readOptions()
const startedAt = performance.now()
const notes = []
/** Printed together at the end. */
const failures = []
mkdirSync(dirname(LOG), { recursive: true })
writeFileSync(LOG, '')
const total = await runAll()
for (const failure of failures) console.log(`\nFAILED: ${failure}`)
if (failures.length > 0) console.log(`\nThe full output is in ${LOG}.`)
for (const note of notes) console.log(`\n${note}`)
const minutes = (performance.now() - startedAt) / 60_000
const which = cli.files.length > 0 ? 'the chosen files' : cli.all ? 'everything' : 'the quick tests; `npm test -- --all` runs everything'
console.log(`\n${minutes.toFixed(1)} minutes for ${which}`)
console.log(`\n${closingLine(total)}`)
process.exitCode = total.failed > 0 || total.passed === 0 ? 1 : 0

async function runAll() {
  if (!(await install())) return ONE_FAILED
  const browsers = await findBrowsers({ fetch: cli.stages.has('e2e') })
  const env = {
    CHROMIUM_PATH: browsers.chromium ?? '',
    CHROMIUM_SHELL_PATH: browsers.shell ?? '',
    FIREFOX_PATH: browsers.firefox ?? '',
    ...(cli.all ? ALL : QUICK),
    ...variablesSet(Object.keys(ALL)),
  }
  if (cli.stages.has('e2e')) noteMissing(browsers)

  let sum = NOTHING
  for (const { name, stage } of plan(browsers, env)) {
    const startedAt = performance.now()
    console.log(`${name} ...`)
    const counts = await stage()
    console.log(`  ${closingLine(counts)} (${((performance.now() - startedAt) / 1_000).toFixed(1)} s)`)
    sum = add(sum, counts)
    if (cli.bail && counts.failed > 0) break
  }
  return sum
}

/**
 * Quick stages come first, and real browsers last, two at a time. Tests without a real clock run beside them at a low priority, because a
 * browser often waits and a core would be idle.
 */
function plan(browsers, env) {
  const { stages } = cli
  let isBuilt = false
  let last = Promise.resolve()
  const beside = (work) => (last = last.then(work))
  let simulated = null
  const simBeside = () => (simulated ??= beside(() => inNode('sim', { patient: true }, SHARING)))

  const buildPage = async () => {
    isBuilt = await build()
    // Otherwise each test file would check whether the build is up to date.
    if (isBuilt) env.DIST = join(ROOT, 'dist')
    return isBuilt ? ONE_PASSED : ONE_FAILED
  }
  const inNode = (name, options, more = []) => vitest([name], ['--maxWorkers=2', ...more, ...cli.files], env, options)
  const unit = async () => {
    if (cli.files.length > 0) return chosen()
    const gallery = await buildGallery()
    const files = pureFiles()
    const options = ['--maxWorkers=2', ...SHARING, `--testTimeout=${10 * 60_000}`, ...files]
    const pure = beside(() => vitest(['unit'], options, env, { patient: true }))
    // Start the simulations now, to overlap them with the unit tests. With `--bail` they wait, because they may never be needed.
    if (stages.has('sim') && stages.has('e2e') && !cli.bail) void simBeside()
    const others = ['--maxWorkers=2', ...excluding(files)]
    const sum = add(await vitest(['unit'], others, { ...env, GALLERY: gallery }), await pure)
    rmSync(gallery, { recursive: true })
    return sum
  }
  const chosen = async () => {
    const isChosen = (file) => cli.files.some((part) => file.includes(part))
    const pure = pureFiles().filter(isChosen)
    const shared = pure.length > 0 ? await vitest(['unit'], ['--maxWorkers=2', ...SHARING, ...pure], env) : NOTHING
    if (pure.length > 0 && !testFiles('.').some((file) => isChosen(file) && !pure.includes(file))) return shared
    const others = ['--maxWorkers=2', ...cli.files, ...excluding(pure), '--passWithNoTests']
    return add(shared, await vitest(['unit'], others, env, { mayBeEmpty: pure.length > 0 }))
  }
  const endToEnd = async () => {
    if (browsers.chromium !== null && isBuilt) return vitest(['e2e'], ['--maxWorkers=2', ...cli.files], env)
    console.log(isBuilt ? 'Not run: there is no Chromium.' : 'Not run: the page could not be built.')
    return ONE_FAILED
  }
  const endToEndAndSim = async () => {
    const sim = simBeside()
    return add(await endToEnd(), await sim)
  }
  return [
    { name: 'checks', wanted: stages.has('checks'), stage: () => check({ quiet: !cli.verbose }) },
    { name: 'page', wanted: stages.has('e2e'), stage: buildPage },
    { name: 'unit', wanted: stages.has('unit'), stage: unit },
    // The unit project includes the contract tests.
    { name: 'contract', wanted: stages.has('contract') && !stages.has('unit'), stage: () => vitest(['unit'], ['tests/contract/'], env) },
    { name: 'sim', wanted: stages.has('sim') && !stages.has('e2e'), stage: () => inNode('sim', {}, SHARING) },
    { name: 'e2e', wanted: stages.has('e2e') && !stages.has('sim'), stage: endToEnd },
    { name: 'e2e, and sim beside it', wanted: stages.has('e2e') && stages.has('sim'), stage: endToEndAndSim },
  ].filter(({ wanted }) => wanted)
}

/** Leaves out files that mock a module, because the mock would leak into the files that share it. */
function pureFiles() {
  return PURE.flatMap(testFiles).filter((file) => !readFileSync(join(ROOT, file), 'utf8').includes('vi.mock('))
}

function testFiles(folder) {
  const names = readdirSync(join(ROOT, 'tests', folder), { recursive: true })
  return names.map((name) => join('tests', folder, name).replaceAll('\\', '/')).filter((file) => file.endsWith('.test.ts'))
}

function excluding(files) {
  return files.map((file) => `--exclude=${file}`)
}

/** Runs projects in one Vitest. A crash, an error outside a test, and a project without tests count as failures. */
async function vitest(projects, more, env, { mayBeEmpty = false, ...options } = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-'))
  const file = join(folder, 'tally.json')
  const args = ['run', ...projects.flatMap((name) => ['--project', name]), '--allowOnly=false', '--reporter=default']
  if (!cli.all) args.push(`--exclude=${LONG}`)
  const command = tool('vitest', [...args, `--reporter=${join(ROOT, 'scripts', 'tally.mjs')}`, ...more])
  const onOutput = (chunk) => {
    appendFileSync(LOG, chunk)
    if (cli.verbose) process.stdout.write(chunk)
  }
  const settings = { env: { ...env, FLOTILLA_TALLY: file }, limitMs: LIMIT_MS, capture: true, onOutput }
  const { code, late, output } = await run(command, { ...settings, ...options })
  const tally = readTally(file)
  rmSync(folder, { recursive: true })
  failures.push(...(tally?.failures ?? []))

  let sum = NOTHING
  const fail = (why) => {
    failures.push(why)
    sum = add(sum, ONE_FAILED)
  }
  for (const name of projects) {
    const counts = tally?.projects[name] ?? NOTHING
    sum = add(sum, counts)
    if (counts.passed + counts.failed === 0 && !mayBeEmpty) fail(`project ${name} ran no test.`)
  }
  for (const error of tally?.unhandled ?? []) fail(error)
  if (tally === null) failures.push(`Vitest reported no results. Its last output:\n${output.slice(-2_000)}`)
  if (late) fail(`still running after ${LIMIT_MS / 60_000} minutes.`)
  else if (code !== 0 && sum.failed === 0) fail(`Vitest ended with ${code}.`)
  return sum
}

/** Builds the gallery (the page with a fake list) once for all test files, with Svelte's development checks. */
async function buildGallery() {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-gallery-'))
  const options = ['--config', 'tests/ui/gallery/vite.config.ts', '--outDir', folder, '--logLevel', 'error']
  await run(tool('vite', ['build', ...options]), { env: { NODE_ENV: 'test' } })
  return folder
}

function variablesSet(names) {
  return Object.fromEntries(names.flatMap((name) => (process.env[name] === undefined ? [] : [[name, process.env[name]]])))
}

function readTally(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    return null
  }
}

function noteMissing({ chromium, firefox }) {
  if (chromium === null) notes.push(HOW_TO_GET_CHROMIUM)
  if (firefox === null) notes.push('!!! NO FIREFOX HERE: the tests that need it were SKIPPED. Install firefox-esr or set FIREFOX_PATH. !!!')
}

function closingLine({ passed, failed, skipped }) {
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`
}

function add(a, b) {
  return { passed: a.passed + b.passed, failed: a.failed + b.failed, skipped: a.skipped + b.skipped }
}

function readOptions() {
  const flag = { type: 'boolean', default: false }
  const options = { only: { type: 'string', multiple: true }, bail: flag, all: flag, verbose: flag }
  const { values, positionals } = util.parseArgs({ options, allowPositionals: true })
  const stages = new Set(values.only?.flatMap((names) => names.split(',')) ?? STAGES)
  const unknown = [...stages].filter((name) => !STAGES.includes(name))
  if (unknown.length > 0) {
    console.error(`There is no stage ${unknown.join(', ')}. Stages: ${STAGES.join(', ')}.`)
    process.exit(2)
  }
  return { stages, files: positionals, bail: values.bail, verbose: values.verbose, all: values.all || positionals.length > 0 }
}
