// `npm run check`: all checks that do not run the code.
import './node-version.mjs'
import { fileURLToPath } from 'node:url'
import { install } from './install.mjs'
import { inParallel, run, tool } from './run.mjs'

const WIDTH = 2
const LIMIT_MS = 3 * 60_000

/**
 * The slowest first, so that the others run beside it. TypeScript 7 is the fast compiler. svelte-check finds it by this
 * name.
 */
const CHECKS = [
  [
    'types of client',
    'svelte-check',
    ['--tsconfig', 'client/tsconfig.json', '--tsgo-experimental-api', '--fail-on-warnings', '--output', 'human'],
  ],
  [
    'types of tests',
    'tsc',
    ['-p', 'tests', '--incremental', '--tsBuildInfoFile', 'node_modules/.cache/tests.tsbuildinfo'],
    '@typescript/native',
  ],
  ['unused code', 'knip', []],
  ['types of server', 'tsc', ['-p', 'server'], '@typescript/native'],
  ['types of shared', 'tsc', ['-p', 'shared'], '@typescript/native'],
  ['types of library', 'tsc', ['-p', 'library'], '@typescript/native'],
  ['format', 'oxfmt', ['--check']],
]

/**
 * Runs every check, prints the output of those that fail, and returns the counts. With `quiet`, checks that pass print
 * nothing. The `typeAware` lint rules take about as long as all other checks together.
 */
export async function check({ quiet = false, typeAware = true } = {}) {
  const lint = ['lint', 'oxlint', ['--deny-warnings', ...(typeAware ? ['--type-aware'] : [])]]
  const jobs = [lint, ...CHECKS].map(([name, ...command]) => async () => {
    const result = await run(tool(...command), { capture: true, limitMs: LIMIT_MS })
    if (!quiet || result.code !== 0) report(name, result)
    return result.code === 0
  })
  const results = await inParallel(jobs, WIDTH)
  const passed = results.filter(Boolean).length
  return { passed, failed: results.length - passed, skipped: 0 }
}

function report(name, { code, late, output, seconds }) {
  const verdict = code === 0 ? 'ok' : late ? 'TOOK TOO LONG' : 'FAILED'
  console.log(`  ${name.padEnd(16)} ${verdict} (${seconds.toFixed(1)} s)`)
  if (code !== 0) console.log(`\n${output.trimEnd()}\nTo repeat: npm run check\n`)
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  if (!(await install())) process.exit(1)
  const { failed } = await check()
  if (failed > 0) {
    console.log(failed === 1 ? 'One check failed.' : `${failed} checks failed.`)
    process.exitCode = 1
  }
}
