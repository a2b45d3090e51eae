/** What `npm test` prints about failures and missing programs, on a machine without browsers. */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

const NO_CHROMIUM = 'There is no Chromium'
const MISSING = 'These programs are missing'

/** Runs the searches of a clone whose only test file has a passing test and `code`, and returns the output. */
function searchWith(code: string, ...options: readonly string[]): string {
  const clone = mkdtempSync(join(tmpdir(), 'flotilla-clone-'))
  onTestFinished(() => rmSync(clone, { recursive: true }))
  for (const folder of ['examples', 'tests/sim']) mkdirSync(join(clone, folder), { recursive: true })
  for (const path of ['scripts', 'package.json', 'tests/sim/seed-counts.json']) {
    cpSync(path, join(clone, path), { recursive: true })
  }
  symlinkSync(resolve('node_modules'), join(clone, 'node_modules'), 'junction')
  const files = {
    // The clone shares this checkout's packages, and must not reinstall them.
    'scripts/install.mjs': 'export const install = () => true',
    'vitest.config.mjs': "export default { cacheDir: 'cache', test: { name: 'sim', globals: true } }",
    'tests/sim/sample.test.ts': `test('passes', () => {})\n${code}`,
  }
  for (const [path, text] of Object.entries(files)) writeFileSync(join(clone, path), text)
  const absent = join(clone, 'absent')
  const env = { ...process.env, CHROMIUM_PATH: absent, CHROMIUM_SHELL_PATH: absent, FIREFOX_PATH: absent }
  const args = ['scripts/test.mjs', '--search', '--only', 'sim', ...options]
  return spawnSync(process.execPath, args, { cwd: clone, env, encoding: 'utf8' }).stdout
}

test('a run in which no test lacked a program mentions no missing program', () => {
  const output = searchWith('')
  expect(output).toMatch(/\n1 passed, 0 failed\s*$/)
  expect(output).not.toContain(NO_CHROMIUM)
  expect(output).not.toContain(MISSING)
})

test('a run in which a test lacked Chromium says how to get it', () => {
  const output = searchWith("test('browses', () => { throw new Error('No Chromium: install it') })")
  expect(output).toContain(NO_CHROMIUM)
  expect(output).not.toContain(MISSING)
})

test('a run that skipped a test names the missing programs other than Chromium', () => {
  const output = searchWith("test.skip('needs Firefox', () => {})")
  expect(output).toContain(`${MISSING}, by their names in Debian: firefox-esr`)
  expect(output).not.toContain(NO_CHROMIUM)
})

test("a failure's details are printed before the next stage starts, and its title again at the end", () => {
  const output = searchWith("test('breaks', () => { throw new Error('the cause') })", '--repeat', '2', 'sample')
  const [first, second] = output.split('sim, run 2 ...')
  expect(first).toContain('FAILED: tests/sim/sample.test.ts > breaks\nthe cause')
  expect(second!.split('The slowest files')[1]).toContain('FAILED: tests/sim/sample.test.ts > breaks')
})
