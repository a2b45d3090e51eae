// `npm test`: installs what it needs, runs the checks and the quick tests, and ends with one line that counts them. It
// prints one line for each stage, and every failure. Vitest's own output and each file's duration go to
// artefacts/test.log.
//
//   npm test -- --all                 also the files *.long.test.ts, and more simulations and fuzz inputs; prints the slowest files
//   npm test -- --search              the long searches: many seeds and fuzz inputs, and the files *.search.test.ts
//   npm test -- --only unit,sim       some stages: checks, unit, contract, sim, e2e
//   npm test -- raft/                 only test files whose path contains this, long ones included
//   npm test -- --repeat 10 FILE      those files ten times; any failure fails the run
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
import { allDurations, slowestFiles } from './durations.mjs'
import { install } from './install.mjs'
import { ROOT, run, tool } from './run.mjs'

const STAGES = ['checks', 'unit', 'contract', 'sim', 'e2e']
/** Far more than a stage needs. A stage that hangs must fail. */
const LIMIT_MS = 75 * 60_000

/**
 * The tests of these folders keep no global state, so they can share loaded modules, which saves more time than most of
 * them take. They use no real clock, so they can also run at a low priority.
 */
const PURE = [
  ...'raft autopilot replica list wire host supervisor recovery list-client keeper mesh tab state visualizer text import'.split(
    ' ',
  ),
  ...'scenes mutants fuzz calibration'.split(' '),
]
/** For those folders and for the simulations. */
const SHARING = ['--no-isolate']
/**
 * The numbers of core-only simulations (tests/sim/full-stack.ts) and of fuzz inputs of each kind
 * (tests/fuzz/rounds.ts), by depth.
 */
const WORLDS = JSON.parse(readFileSync(join(ROOT, 'tests/sim/seed-counts.json'), 'utf8'))
const FUZZ = { quick: 10_000, all: 40_000, search: 200_000 }
const LONG = '**/*.long.test.ts'
const SEARCH = '**/*.search.test.ts'
/** The checkers' self-tests, which `npm run mutants` runs. */
const SELF_TEST = '**/*.self.test.ts'
const LEFT_OUT = { quick: [LONG, SEARCH, SELF_TEST], all: [SEARCH, SELF_TEST], search: [SELF_TEST] }
/** The files of `--search`, unless others are chosen. */
const SEARCHED = ['tests/sim/', 'tests/fuzz/', '.search.test.ts']
/** A file at a low priority may get a small share of a core, so only the stage's limit says that it hangs. */
const BACKGROUND_ENV = { FLOTILLA_TIMEOUT_MS: String(LIMIT_MS) }
const LOG = join(ROOT, 'artefacts', 'test.log')

const NOTHING = { passed: 0, failed: 0, skipped: 0 }
const ONE_PASSED = { passed: 1, failed: 0, skipped: 0 }
const ONE_FAILED = { passed: 0, failed: 1, skipped: 0 }

const cli = readOptions()
const startedAt = performance.now()
const notes = []
/** Printed together at the end. */
const failures = []
const durations = []
mkdirSync(dirname(LOG), { recursive: true })
writeFileSync(LOG, '')
const total = await runAll()
appendFileSync(LOG, `\n${allDurations(durations)}\n`)
if (cli.depth !== 'quick' && durations.length > 0) console.log(`\n${slowestFiles(durations)}`)
// Every test that needs a browser fails without one. The note says so once, so that other failures stay visible.
for (const failure of failures) if (!failure.includes('\nNo Chromium')) console.log(`\nFAILED: ${failure}`)
if (failures.length > 0) console.log(`\nThe full output is in ${LOG}.`)
for (const note of notes) console.log(`\n${note}`)
const minutes = (performance.now() - startedAt) / 60_000
const scopes = {
  quick: 'the quick tests; `npm test -- --all` runs the long ones too',
  all: 'all tests',
  search: 'the long searches',
}
const which = cli.isChosen ? 'the chosen files' : scopes[cli.depth]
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
    WORLDS: process.env.WORLDS ?? String(WORLDS[cli.depth]),
    FUZZ: process.env.FUZZ ?? String(FUZZ[cli.depth]),
  }
  if (cli.stages.has('e2e')) noteMissing(browsers)
  else if (browsers.chromium === null) notes.push(HOW_TO_GET_CHROMIUM)

  let sum = NOTHING
  for (const { name, stage } of repeated(plan(browsers, env))) {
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
 * Quick stages come first, and real browsers last, two at a time. Tests without a real clock run beside them at a low
 * priority, because a browser often waits and a core would be idle.
 */
function plan(browsers, env) {
  const { stages } = cli
  let isBuilt = false
  let last = Promise.resolve()
  const beside = (work) => (last = last.then(work))
  let simulated = null
  const simBeside = () => (simulated ??= beside(() => inNode('sim', { background: true }, SHARING)))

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
    const options = ['--maxWorkers=2', ...SHARING, ...files]
    const pure = beside(() => vitest(['unit'], options, env, { background: true }))
    // Start the simulations now, to overlap them with the unit tests. With `--bail` they wait, because they may never
    // be needed.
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
    simulated = null
    return add(await endToEnd(), await sim)
  }
  return [
    { name: 'checks', wanted: stages.has('checks'), stage: () => check({ quiet: !cli.verbose }) },
    { name: 'page', wanted: stages.has('e2e'), stage: buildPage },
    { name: 'unit', wanted: stages.has('unit'), stage: unit },
    // The unit project includes the contract tests.
    {
      name: 'contract',
      wanted: stages.has('contract') && !stages.has('unit'),
      stage: () => vitest(['unit'], ['tests/contract/'], env),
    },
    { name: 'sim', wanted: stages.has('sim') && !stages.has('e2e'), stage: () => inNode('sim', {}, SHARING) },
    { name: 'e2e', wanted: stages.has('e2e') && !stages.has('sim'), stage: endToEnd },
    { name: 'e2e, and sim beside it', wanted: stages.has('e2e') && stages.has('sim'), stage: endToEndAndSim },
  ].filter(({ wanted }) => wanted)
}

/** The stages of `--repeat` further times. The checks and the page's build need no repetition. */
function repeated(stages) {
  const again = stages.filter(({ name }) => name !== 'checks' && name !== 'page')
  const rounds = Array.from({ length: cli.repeat - 1 }, (_, k) =>
    again.map((one) => ({ ...one, name: `${one.name}, run ${k + 2}` })),
  )
  return [...stages, ...rounds.flat()]
}

/** Leaves out files that mock a module, because the mock would leak into the files that share it. */
function pureFiles() {
  return PURE.flatMap(testFiles).filter((file) => !readFileSync(join(ROOT, file), 'utf8').includes('vi.mock('))
}

function testFiles(folder) {
  const names = readdirSync(join(ROOT, 'tests', folder), { recursive: true })
  return names
    .map((name) => join('tests', folder, name).replaceAll('\\', '/'))
    .filter((file) => file.endsWith('.test.ts'))
}

function excluding(files) {
  return files.map((file) => `--exclude=${file}`)
}

/** Runs projects in one Vitest. A crash, an error outside a test, and a project without tests count as failures. */
async function vitest(projects, more, env, { mayBeEmpty = false, ...options } = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-'))
  const file = join(folder, 'tally.json')
  const args = ['run', ...projects.flatMap((name) => ['--project', name]), '--allowOnly=false', '--reporter=default']
  if (!cli.isChosen) args.push(...excluding(LEFT_OUT[cli.depth]))
  const command = tool('vitest', [...args, `--reporter=${join(ROOT, 'scripts', 'tally.mjs')}`, ...more])
  const onOutput = (chunk) => {
    appendFileSync(LOG, chunk)
    if (cli.verbose) process.stdout.write(chunk)
  }
  const settings = {
    env: { ...env, ...(options.background && BACKGROUND_ENV), FLOTILLA_TALLY: file },
    limitMs: LIMIT_MS,
    capture: true,
    onOutput,
  }
  const { code, late, output } = await run(command, { ...settings, ...options })
  const tally = readTally(file)
  rmSync(folder, { recursive: true })
  failures.push(...(tally?.failures ?? []))
  for (const one of tally?.durations ?? []) durations.push({ ...one, isBackground: options.background === true })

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

function readTally(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    return null
  }
}

function noteMissing({ chromium, firefox }) {
  if (chromium === null) notes.push(HOW_TO_GET_CHROMIUM)
  if (firefox === null) {
    notes.push('!!! NO FIREFOX HERE: the tests that need it were SKIPPED. Install firefox-esr or set FIREFOX_PATH. !!!')
  }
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
    search: flag,
    verbose: flag,
  }
  const { values, positionals } = util.parseArgs({ options, allowPositionals: true })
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
    refuse('--repeat needs a file: npm test -- --repeat 10 tests/e2e/cluster-failover.test.ts')
  }
  const depth = values.search ? 'search' : values.all || isChosen ? 'all' : 'quick'
  return { stages, files, isChosen, depth, repeat, bail: values.bail, verbose: values.verbose }
}

/** The stages that have a test file whose path contains one of these parts. Mirrors the projects of vite.config.ts. */
function stagesOf(parts) {
  const stageOfFolder = { sim: 'sim', spec: 'sim', explore: 'sim', e2e: 'e2e' }
  const files = testFiles('.').filter((file) => parts.some((part) => file.includes(part)))
  const folders = files.map((file) => file.split('/')[1]).filter((folder) => folder !== 'machines' && folder !== 'soak')
  return folders.map((folder) => stageOfFolder[folder] ?? 'unit')
}

function refuse(why) {
  console.error(why)
  process.exit(2)
}
