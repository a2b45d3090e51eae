// `npm run stryker`: Stryker mutates the code token by token, and reports the mutants that no test kills (docs/testing.md).
//
//   npm run stryker                                shared/raft, shared/replica and shared/supervisor
//   npm run stryker -- shared/raft/log.ts ...      these files or folders
//
// Results are cached until code or tests change. Stryker is installed into artefacts/ on first use: it is rarely needed, and as a
// dependency it would make every installation a fifth larger.
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { pathToFileURL } from 'node:url'
import { ROOT, run } from './run.mjs'

const VERSION = '10.3.0'
const HOME = join(ROOT, 'artefacts/stryker')
const PACKAGES = ['core', 'vitest-runner'].map((name) => `@stryker-mutator/${name}`)

/** Installs Stryker below this repository, so that it resolves the repository's Vitest. */
async function fetchOnce() {
  if (PACKAGES.every((name) => existsSync(join(HOME, `node_modules/${name}/package.json`)))) return true
  mkdirSync(HOME, { recursive: true })
  writeFileSync(join(HOME, 'package.json'), '{ "private": true }\n')
  const versions = PACKAGES.map((name) => `${name}@${VERSION}`)
  const npm = [
    'npm',
    'install',
    '--prefix',
    HOME,
    '--legacy-peer-deps',
    '--ignore-scripts',
    '--no-audit',
    '--no-fund',
    ...versions,
  ]
  return (await run(npm, { shell: process.platform === 'win32' })).code === 0
}

async function main(places) {
  if (!(await fetchOnce())) return process.exit(1)
  const { Stryker } = await import(pathToFileURL(join(HOME, 'node_modules', PACKAGES[0], 'dist/src/index.js')).href)
  const home = relative(ROOT, HOME)
  process.chdir(ROOT)
  await new Stryker({
    mutate: places.map((place) => (place.endsWith('.ts') ? place : `${place}/**/*.ts`)),
    plugins: [PACKAGES[1], './tests/stryker/ignore.mjs'],
    ignorers: ['words'],
    // The compiler refuses most changes of strings, objects and arrow functions. An emptied block is the same as a
    // condition that never holds.
    mutator: { excludedMutations: ['StringLiteral', 'ObjectLiteral', 'ArrowFunction', 'BlockStatement'] },
    testRunner: 'vitest',
    vitest: { configFile: 'tests/stryker/vitest.config.ts', related: false },
    coverageAnalysis: 'perTest',
    concurrency: 2,
    // Stryker detects endless loops by counting. This timeout is for tests that wait on a busy machine.
    timeoutMS: 20_000,
    incremental: true,
    incrementalFile: `${home}/tried.json`,
    tempDirName: `${home}/copy`,
    ignorePatterns: ['artefacts', 'dist', 'docs'],
    reporters: ['clear-text', 'progress-append-only', 'html', 'json'],
    clearTextReporter: { logTests: false, reportTests: false, allowColor: false },
    htmlReporter: { fileName: `${home}/report.html` },
    jsonReporter: { fileName: `${home}/report.json` },
  }).runMutationTest()
}

const places = process.argv.slice(2)
await main(places.length > 0 ? places : ['shared/raft', 'shared/replica', 'shared/supervisor'])
