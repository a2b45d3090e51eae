import { spawnSync } from 'node:child_process'
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

const SCRIPTS = join(import.meta.dirname, '../scripts')
const ENTRY_POINTS = ['start.mjs', 'test.mjs', 'flotilla.mjs']

/** Runs a script with `--help` in a process that reports `version` as Node's. */
function helpOn(version: string, script: string) {
  const pretend = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${version}' })`
  return spawnSync(process.execPath, ['--import', pretend, script, '--help'], { encoding: 'utf8' })
}

test.each(['26.0.0', '27.1.0'])('the command runs without a warning on Node %s', (version) => {
  const result = helpOn(version, join(SCRIPTS, 'flotilla.mjs'))
  expect(result).toMatchObject({ status: 0, stderr: '', stdout: expect.stringContaining('flotilla') })
})

test.each(ENTRY_POINTS)('%s asks for Node 26 on Node 25, and exits before it loads any other script', (script) => {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-scripts-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const file of [script, 'node-version.mjs']) copyFileSync(join(SCRIPTS, file), join(folder, file))
  expect(helpOn('25.9.0', join(folder, script))).toMatchObject({
    status: 1,
    stdout: '',
    stderr: expect.stringContaining('needs Node 26 or later. This is Node 25.9.0.'),
  })
})

test.each([...ENTRY_POINTS, 'node-version.mjs'])(
  '%s has no `await`, `?.`, `??` or `||=`, which Node 12 cannot parse',
  (script) => {
    const code = readFileSync(join(SCRIPTS, script), 'utf8').replaceAll(/^\/\/.*$/gm, '')
    expect(code).not.toMatch(/\bawait\b|\?[.?]|(?:\|\||&&)=/)
  },
)
